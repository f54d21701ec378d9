// Run plays a film, which never changes the run. The tests set the film's time, and never wait for it.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { openMenu } from './menu.mjs';
import { assertAccessible, drawn, reloads, showView, visit } from './site.mjs';
import { objectOnItsWay } from './travel.mjs';

const LESSON = 'lessons/new-leader/';
// Its opening comes to rest, while the clock of the other one runs on.
const RESTING = 'lessons/log-replication/';

// Runs in the page before its scripts. The page's clock stands still until a test moves it, and so does any film.
function stopClock() {
  const now = performance.now.bind(performance);
  performance.now = () => globalThis.clock ?? now();
}
const MOVING = { motion: true, init: stopClock };

const button = (page, name) => page.locator(`button[aria-label="${name}"]`);
const firstCell = (page) => page.locator('.cell header button').first();
const advance = (page, ms) => page.evaluate((ms) => { globalThis.clock += ms; }, ms);

// Runs the first cell, and waits until its objects begin to travel.
async function run(page) {
  await page.evaluate(() => { globalThis.clock ??= 0; });
  await firstCell(page).click();
  await page.waitForFunction(() => {
    globalThis.clock += 1;
    return document.querySelector('.previous-frame');
  });
}

// What is left when no film plays. Attributes are sorted, since their order depends on the earlier frames.
async function atRest(page) {
  await page.locator('#play-button:not([aria-label=Pause])').waitFor();
  await drawn(page);
  return page.evaluate(() => ({
    picture: [...document.querySelectorAll('#stage-panel *')].map((element) =>
      [element.tagName, ...[...element.attributes].filter(({ name }) => name !== 'data-hint').map(({ name, value }) => `${name}=${value}`).sort(), element.children.length || element.textContent].join(' ')),
    caption: document.querySelector('.description [role=status]').textContent,
    position: document.querySelector('.scrubber').ariaValueNow,
    animations: document.querySelector('.stage').getAnimations({ subtree: true }).filter((it) => !(it instanceof CSSTransition)).length,
  }));
}

test('playing, skipping and reduced motion end in the same picture and the same saved work', async () => {
  const endings = {
    playing: (page) => advance(page, 16_000),
    'the cell’s Skip': (page) => firstCell(page).filter({ hasText: 'Skip' }).click(),
    'a pause, and playing on': async (page) => {
      await button(page, 'Pause').click();
      await button(page, 'Play').click();
      await button(page, 'Pause').waitFor();
      await advance(page, 16_000);
    },
    Escape: (page) => page.keyboard.press('Escape'),
    'a click on the stage': (page) => page.locator('#stage-panel').click({ position: { x: 2, y: 2 } }),
    printing: (page) => page.evaluate(() => dispatchEvent(new Event('beforeprint'))),
  };
  const saved = async (page) => {
    await reloads(page, () => page.reload());
    const entries = await page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.includes('log-replication')).sort());
    // The epoch is the time at which the entry was created.
    return entries.map(([key, text]) => [key, text.replace(/"epoch":\d+/, '')]);
  };
  const [still, work] = await visit(RESTING, {}, async (page) => {
    await firstCell(page).click();
    assert.equal(await page.locator('.previous-frame').count(), 0);
    return [await atRest(page), await saved(page)];
  });
  assert.equal(still.animations, 0);
  assert.notDeepEqual(work, []);
  await visit(RESTING, MOVING, async (page) => {
    for (const [name, end] of Object.entries(endings)) {
      await run(page);
      await end(page);
      assert.deepEqual(await atRest(page), still, name);
    }
    assert.deepEqual(await saved(page), work);
  });
});

test('while a film plays, the output is there, screen readers hear only the result, and input does not wait', () =>
  visit(RESTING, MOVING, async (page) => {
    const { caption, position } = await atRest(page);
    await run(page);
    assert.match(await page.locator('.cell .chip').first().innerText(), /done/);
    assert.equal(await page.locator('.description [role=status]').textContent(), caption);
    assert.notEqual(await page.locator('.description p[aria-hidden]').textContent(), caption);
    await assertAccessible(page, 'during a film');
    await page.locator('.scrubber').press('ArrowLeft');
    assert.equal((await atRest(page)).position, String(position - 1));
  }));

test('scrubbing shows an object between its two places', () =>
  visit(RESTING, { motion: true }, async (page) => {
    assert.ok(await page.evaluate(objectOnItsWay));
  }));

test('a drag takes over a film that is still being built', () =>
  visit(RESTING, { motion: true }, async (page) => {
    await page.locator('.scrubber').press('ArrowLeft');
    await page.locator('.scrubber').evaluate((slider) => {
      const { left, width } = slider.getBoundingClientRect();
      const step = width / (slider.querySelectorAll('.gap').length + 1);
      slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      for (const share of [0.9, 0.8]) slider.dispatchEvent(new PointerEvent('pointerdown', { clientX: left + share * step, bubbles: true }));
    });
    await page.locator('.scrubber[aria-valuetext^=frame][aria-valuenow="3"]').waitFor();
  }));

test('while objects travel, a label stays until its replacement appears', () =>
  visit(RESTING, MOVING, async (page) => {
    await run(page);
    const found = await page.evaluate(async () => {
      const found = { travels: 0, hidden: [] };
      const wording = (label) => label.textContent.replace(/\d+/g, '#');
      while (document.querySelector('#play-button').ariaLabel === 'Pause') {
        globalThis.clock += 130;
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        const overlay = document.querySelector('.previous-frame');
        const fade = overlay?.getAnimations()[0];
        const share = fade?.currentTime / fade?.effect.getTiming().delay;
        if (!(share > 0.35 && share < 1)) continue;
        found.travels += 1;
        const coming = [...document.querySelectorAll('.pic > .scenes text')].map(wording);
        const hidden = [...overlay.querySelectorAll('.scene:not([data-replaced]) text')].filter((label) => getComputedStyle(label).opacity === '0');
        found.hidden.push(...hidden.map(wording).filter((words) => coming.includes(words) && !/n#/.test(words)));
      }
      return found;
    });
    assert.ok(found.travels > 3);
    assert.deepEqual(found.hidden, []);
  }));

test('a click writes the answer to a challenge, whose verdict arrives with the last frame', () =>
  visit(LESSON, MOVING, async (page) => {
    await page.evaluate(() => { location.hash = 'fourth'; });
    await page.locator('#fourth textarea').waitFor();
    await page.locator('#fourth').evaluate((challenge) => scrollBy(0, challenge.getBoundingClientRect().top - 100));
    await page.locator('.stage .goals').waitFor();
    await page.evaluate(() => { globalThis.clock = 0; });
    await page.locator('[data-point="n2"]').click();
    assert.doesNotMatch(await page.locator('.popup').innerText(), /campaign/, 'the rules forbid it');
    await page.locator('.popup .item').first().click();
    await page.locator('#fourth button', { hasText: 'Skip' }).waitFor();
    assert.match(await page.locator('#fourth textarea').inputValue(), /^crash 2\n/);
    assert.match(await page.locator('#fourth .tag').first().innerText(), /not solved/);
    await page.waitForFunction(() => {
      globalThis.clock += 2_000;
      return document.querySelector('#fourth .success');
    });
  }));

test('with reduced motion you step through the frames, and nothing travels', () =>
  visit(LESSON, {}, async (page) => {
    const last = await atRest(page);
    const slider = page.locator('.scrubber');
    await slider.press(',');
    const count = Number((await page.locator('.scrubber[aria-valuetext^=frame]').getAttribute('aria-valuetext')).match(/of (\d+)/)[1]);
    assert.ok(count >= 5, `${count} frames`);
    const captions = new Set();
    for (let frame = count - 2; frame >= 1; frame -= 1) {
      await slider.press(',');
      await page.locator(`.scrubber[aria-valuetext^="frame ${frame} of"]`).waitFor();
      captions.add(await page.locator('.description [role=status]').textContent());
      assert.equal(await page.locator('.previous-frame').count(), 0);
    }
    assert.ok(captions.size >= 3, 'each frame is announced');
    assert.ok(Number(await slider.getAttribute('aria-valuenow')) < Number(last.position), 'the position is that of the frame');
    for (let frame = 1; frame < count; frame += 1) await button(page, 'Step forward').click();
    assert.deepEqual(await atRest(page), last);
  }));

test('you can choose a panel or the complete drawing, and go back to the lesson’s', () =>
  visit(LESSON, {}, async (page) => {
    const own = await atRest(page);
    await showView(page, 'All details');
    assert.equal(await page.locator('.scene').count(), 0);
    await page.locator('.stage-picture .acts').waitFor();
    const views = (await openMenu(page)).locator('select');
    await views.selectOption({ index: 1 });
    assert.equal(await page.locator('.scene').getAttribute('aria-label'), await views.locator('option').nth(1).textContent());
    await page.keyboard.press('Escape');
    await showView(page, 'Automatic');
    assert.deepEqual(await atRest(page), own);
  }));
