// The stage follows a reader who only scrolls, and a frame renders only what it changes.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { fromMenu, pictureItem } from './menu.mjs';
import { editorOf, followed } from './reader.mjs';
import { address, assertAccessibleInBothThemes, reloads, settled, visit } from './site.mjs';

const LESSON = 'lessons/hierarchical-wheel/';
const LAPTOP = { width: 1366, height: 657 };

// Puts the top of an element this far below the top of the visible text.
const scrollTo = (page, selector, offset = 100) => page.locator(selector).first().evaluate((element, offset) => {
  scrollBy(0, element.getBoundingClientRect().top - document.querySelector('.stage').getBoundingClientRect().top - offset);
}, offset);

// A folded cell is one line, so it must stand just above the reading line.
async function read(page, cell) {
  await scrollTo(page, `#${cell}`, 200);
  await page.locator(`#${cell}.staged`).waitFor();
}

const cellsOf = (page) => page.locator('.prose > .cell').evaluateAll((cells) => cells.map(({ id }) => id));
const picture = (page) => page.locator('#stage-panel').textContent();
const stored = (page) => page.evaluate(() => {
  dispatchEvent(new Event('lockstep-leaving'));
  return { ...localStorage };
});

test('scrolling shows what running shows, moves no text and stores nothing', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const layout = () => page.locator('.prose > *').evaluateAll((blocks) => blocks.map((block) => block.offsetTop));
    const before = [await layout(), await stored(page)];
    const seen = new Map();
    for (const cell of (await cellsOf(page)).slice(1)) {
      assert.ok(!(await page.locator(`#${cell} .preview`).isVisible()));
      await read(page, cell);
      // A cell whose commands are all folded stays one line.
      const shown = await page.locator(`#${cell} .of-all`).count() ? '.of-all' : '.preview';
      assert.ok(await page.locator(`#${cell}:not([data-veiled]) ${shown}`).isVisible(), cell);
      seen.set(cell, await picture(page));
    }
    assert.deepEqual([await layout(), await stored(page)], before);
    assert.equal(await page.locator(':focus, .stage [role=status]:not([aria-live=off])').count(), 0);
    assert.ok(new Set(seen.values()).size > 2);
    for (const [cell, shown] of seen) {
      await page.locator(`#${cell} header button`).click();
      await page.locator(`#${cell}.fresh.staged`).waitFor();
      assert.equal(await picture(page), shown, cell);
    }
    await page.goto(await address(`${LESSON}?later`));
    await page.locator('.resumed button', { hasText: 'Go to its text' }).click();
    await followed(page);
    assert.equal(await picture(page), [...seen.values()].at(-1), 'a later visit leads to where you stopped');
    assert.ok((await page.locator('.cell.staged').boundingBox()).y < LAPTOP.height / 2);
  }));

test('a challenge takes the stage before it reaches the reading line, once you have read the text above it', () =>
  visit('lessons/new-leader/', LAPTOP, async (page) => {
    for (const [offset, count] of [[560, 0], [420, 1]]) {
      await scrollTo(page, '#crown', offset);
      await followed(page);
      assert.equal(await page.locator('.stage').getByText('No other node wins').count(), count);
    }
  }));

test('an object’s menu stays open over a short scroll, and closes when its picture goes', () =>
  visit('lessons/new-leader/', LAPTOP, async (page) => {
    await page.locator('.stage [data-point=n4]').dispatchEvent('click');
    await page.locator('.popup').waitFor();
    await page.evaluate(() => scrollBy(0, 14));
    await followed(page);
    assert.equal(await page.locator('.popup').count(), 1);
    await read(page, 'votes');
    assert.equal(await page.locator('.popup').count(), 0);
  }));

test('a scroll just before a key does not take the stage back, even if the page has yet to render', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const scrubber = page.locator('.scrubber');
    await scrubber.evaluate(async (scrubber) => {
      const [timers, realTimeout] = [[], setTimeout];
      globalThis.setTimeout = (act) => timers.push(act);
      scrollBy(0, 14);
      await new Promise((resume) => addEventListener('scroll', resume, { once: true }));
      globalThis.setTimeout = realTimeout;
      scrubber.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true }));
      for (const act of timers) act();
    });
    await followed(page);
    assert.equal(await scrubber.getAttribute('aria-valuenow'), await scrubber.getAttribute('aria-valuemax'));
  }));

test('a section without a cell does not show the picture of the next section', () =>
  visit('lessons/build-timers/', LAPTOP, async (page) => {
    await read(page, 'three-levels');
    await scrollTo(page, '#section-cascades');
    await followed(page);
    assert.equal(await page.locator('.cell.staged').getAttribute('id'), 'three-levels');
  }));

test('a question holds the stage until its answer reaches the reading line, and Show me plays its outcome', () =>
  visit('lessons/revisions/', LAPTOP, async (page) => {
    await scrollTo(page, '#delete');
    await followed(page);
    const asked = await picture(page);
    assert.ok(await page.locator('#deleted').evaluate((cell) => !cell.matches('.read')));
    await page.locator('#delete .show-me').click();
    await page.locator('#delete [role=status] > .why').waitFor();
    assert.notEqual(await picture(page), asked);
    assert.deepEqual(await stored(page), {});
    await assertAccessibleInBothThemes(page, 'an outcome');
    await scrollTo(page, '#between', -2_000);
    await followed(page);
    await scrollTo(page, '#why-one-counter + p', 150);
    await page.locator('#why-one-counter:not([data-open]) + p:not([data-veiled])').waitFor();
    assert.ok(await page.locator('#why-one-counter [type=submit]').isVisible(), 'you can still answer');
  }));

test('your run is as you left it after you read on, come back and reload', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const cells = await cellsOf(page);
    await read(page, cells.at(-1));
    const original = await picture(page);
    const editor = page.locator(`#${cells[0]} textarea`);
    await editor.fill((await editor.inputValue()).replace('\n', '\nadd 99 7\n'));
    await editor.press('Control+Enter');
    await page.locator('.whose').waitFor({ state: 'attached' });
    const mine = [await picture(page), await stored(page)];
    await followed(page);
    await read(page, cells.at(-1));
    assert.deepEqual([await picture(page), await stored(page)], [original, mine[1]]);
    await reloads(page, () => page.reload());
    await page.getByText('This is the lesson’s run.').waitFor();
    await read(page, cells[0]);
    assert.equal(await picture(page), mine[0]);

    // An attempt takes the stage, but your fork stays with its cell.
    const answer = await editorOf(page.locator('.challenge').first());
    await answer.fill('new');
    await answer.press('Control+Enter');
    await followed(page);
    await read(page, cells[0]);
    assert.equal(await picture(page), mine[0]);

    await page.locator(`#${cells[0]} header button`).click();
    await fromMenu(page, 'Follow the text');
    await scrollTo(page, `#${cells.at(-1)}`);
    await followed(page);
    assert.equal(await picture(page), mine[0]);
  }));

test('scrolling down plays a film that renders only the stage, and a step renders one cell', () =>
  visit(LESSON, { ...LAPTOP, motion: true }, async (page) => {
    const cells = await cellsOf(page);
    const counted = async (act) => {
      await page.evaluate(() => { globalThis.renders = []; });
      await act();
      return page.evaluate(() => globalThis.renders.filter((part) => part !== 'live').sort());
    };
    await scrollTo(page, `#${cells[1]}`, 300);
    await followed(page);
    await read(page, cells[1]);
    await page.locator('.previous-frame').waitFor();
    const film = await counted(() => page.locator('#play-button[aria-label=Replay]').waitFor());
    // The last frame also resets the player's button.
    assert.deepEqual(film.filter((part) => part !== 'stage'), ['body']);
    assert.ok(film.length > 2, `${film}`);

    await read(page, cells[0]);
    assert.equal(await page.locator('.previous-frame').count(), 0, 'scrolling up plays nothing');
    await page.locator('.scrubber').press('Home');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.locator('.scrubber').press('ArrowRight');
    assert.deepEqual(await counted(() => page.locator('.scrubber').press('ArrowRight')), ['body', 'cell', 'stage']);
  }));

test('a reload, a link and an image have the dragged figure, and the next cell does not', () =>
  visit('lessons/revisions/', LAPTOP, async (page) => {
    await read(page, 'deleted');
    await page.locator('#dragged-number').press('ArrowLeft');
    await page.locator('.reset-figure').waitFor();
    const [dragged, top] = [await picture(page), await page.evaluate(() => scrollY)];
    // Playwright's own click would scroll the button clear of the window's edge.
    await page.locator('.more-button').dispatchEvent('click');
    const [download] = await Promise.all([page.waitForEvent('download'), (await pictureItem(page, 'SVG')).click()]);
    const words = (await readFile(await download.path(), 'utf8')).replace(/<title>.*<\/title>|<[^>]*>/g, '');
    assert.ok(words.includes(await page.locator('.description [role=status] b').textContent()), words);
    const link = page.evaluate(() => new Promise((resolve) => { navigator.clipboard.writeText = async (text) => resolve(text); }));
    await (await pictureItem(page, 'Copy link')).click();
    assert.equal(await page.evaluate(() => scrollY), top);
    const isShown = async () => {
      await page.locator('#deleted.staged').waitFor();
      await page.locator('.handle-knob').waitFor();
      assert.deepEqual([await picture(page), (await page.locator('#deleted textarea').inputValue()).at(-1)], [dragged, '3']);
    };
    const copied = await link;
    await reloads(page, () => page.reload());
    await isShown();
    await scrollTo(page, '#others', 200);
    await page.locator('.stage .goals').waitFor();
    assert.equal(await page.locator('.reset-figure, .stage-head, .lesson-run').count(), 0);
    await page.goto(await address('icon.svg'));
    await page.evaluate(() => localStorage.clear());
    await page.goto(copied);
    await settled(page);
    await followed(page);
    await isShown();
    assert.ok((await page.locator('#deleted').boundingBox()).y < LAPTOP.height / 2, 'the link has its place in the text');
  }));

test('a challenge draws the learner’s own shuffle, which a link carries and a broken program leaves', () =>
  visit('lessons/fair-shuffle/', LAPTOP, async (page) => {
    await editorOf(page.locator('#mend'));
    await scrollTo(page, '#mend');
    await page.locator('#mend select').first().selectOption('next');
    const caption = page.locator('.description [role=status]', { hasText: 's0 comes first 0.0%' });
    await caption.waitFor();
    const link = page.evaluate(() => new Promise((resolve) => { navigator.clipboard.writeText = async (text) => resolve(text); }));
    await (await pictureItem(page, 'Copy link')).click();
    const copied = await link;
    await page.locator('#mend textarea').fill('for');
    await followed(page);
    assert.deepEqual([await caption.count(), await page.locator('#mend .printed').count()], [1, 0]);
    await page.goto(await address('icon.svg'));
    await page.goto(copied);
    await caption.waitFor();
    assert.match(await page.locator('#mend .shared-answer').innerText(), /let low = next;/);
  }));

test('a printed picture stands in until the program has arrived', () =>
  visit('404.html', LAPTOP, async (page) => {
    let arrive;
    const arrival = new Promise((resume) => { arrive = resume; });
    await page.route(/\.wasm$/, (route) => arrival.then(() => route.continue()));
    await page.goto(await address(LESSON), { waitUntil: 'domcontentloaded' });
    const last = (await cellsOf(page)).at(-1);
    await scrollTo(page, `#${last}`);
    const caption = await page.locator('.stand-in figcaption').textContent();
    arrive();
    await page.locator(`#${last}.staged`).waitFor();
    assert.equal(await page.locator('.description [role=status] b').textContent(), caption);
    assert.equal(await page.locator('.stand-in').count(), 0);
  }));

test('a drag on a followed picture keeps what another tab has typed', () =>
  visit('lessons/revisions/', LAPTOP, async (page) => {
    await read(page, 'deleted');
    const other = await page.context().newPage();
    await other.goto(page.url());
    await settled(other);
    const editor = other.locator('#deleted textarea');
    await editor.fill(`${await editor.inputValue()}\n# mine`);
    await stored(other);
    await page.locator('#deleted .field', { hasText: '# mine' }).waitFor();
    await page.locator('#dragged-number').press('ArrowLeft');
    await page.locator('.reset-figure').waitFor();
    assert.match(await page.locator('#deleted textarea').inputValue(), /--rev=3\n# mine$/);
  }));
