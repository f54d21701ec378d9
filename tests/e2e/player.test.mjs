// The lesson page has one player, and its picture can be touched.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { fromMenu, openMenu } from './menu.mjs';
import { editorOf, followed } from './reader.mjs';
import { assertAccessible, drawn, visit } from './site.mjs';

const LESSON = 'lessons/new-leader/';
// Its opening has no running clock.
const RESTING = 'lessons/log-replication/';
const LAPTOP = { width: 1366, height: 657 };

const box = (page, selector) => page.locator(selector).boundingBox();
const position = async (page) => Number(await page.locator('.scrubber').getAttribute('aria-valuenow'));
const caption = (page) => page.locator('.description [role=status]').innerText();
const node = (page, name) => page.locator(`#stage-panel [data-point="${name}"]`);

test('on a laptop the wide picture gets a third of the window, with five controls, and no solid button', () =>
  visit(RESTING, LAPTOP, async (page) => {
    const picture = await page.locator('.scene.wide-box').evaluate((scene) => 716 * 560 * scene.getScreenCTM().a ** 2);
    assert.ok(picture >= (LAPTOP.width * LAPTOP.height) / 3, `${picture} px²`);
    assert.equal(await page.locator('.stage :is(button, select, summary, a, [role=slider]):visible').count(), 5);
    const player = await box(page, '.player');
    assert.ok(player.y + player.height <= LAPTOP.height);
    assert.equal(await page.locator('.btn.solid:not(.challenge *, .finish *)').count(), 0);
    assert.equal(await page.locator('[data-hint]').count(), 1);
  }));

test('the scrubber, the caption, the numbers, the trace and the timeline show one moment, within the cells that have run', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const end = await position(page);
    const last = await caption(page);
    const cells = await page.locator('.prose > .cell').count();
    // The scrubber widens when the controls beside it go, so each click measures it again.
    const scrubTo = async (share) => {
      const { width } = await box(page, '.scrubber');
      await page.locator('.scrubber').click({ position: { x: Math.min(width * share, width - 2), y: 16 } });
    };
    await fromMenu(page, 'Timeline');
    await page.locator('.timeline').waitFor();
    await fromMenu(page, 'Table');
    const numbers = await page.locator('.drawer .numbers').innerText();
    // Inside the first cell's last command, the old leader is gone and there is no new one yet.
    await scrubTo((end - 0.85) / end / cells);
    await page.locator('.scrubber[aria-valuetext^=frame]').waitFor();
    assert.notEqual(await caption(page), last);
    assert.notEqual(await page.locator('.drawer .numbers').innerText(), numbers);
    await scrubTo((end - 1.5) / end / cells);
    await fromMenu(page, 'Commands');
    assert.equal(await position(page), end - 1);
    assert.equal(await page.locator('.timeline').getAttribute('aria-valuenow'), String(end - 1));
    assert.equal(await page.locator('.trace li').evaluateAll((lines) => lines.findIndex((line) => line.matches('.now'))), end - 2);

    await scrubTo(1);
    assert.deepEqual([await position(page), await caption(page)], [end, last], 'a drag runs no new cell');
    await assertAccessible(page, 'with the timeline and the trace');
  }));

test('Play goes on to the end of what has run, and then offers a replay', () =>
  visit(RESTING, LAPTOP, async (page) => {
    const end = await position(page);
    await page.locator('.scrubber').press('ArrowLeft');
    await page.locator('#play-button[aria-label=Play]').click();
    await page.locator('#play-button[aria-label=Replay]').waitFor();
    assert.equal(await position(page), end);
  }));

test('the menu has at most seven rows', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const controls = (await openMenu(page)).locator('button, select');
    const middles = await controls.evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).map(({ top, bottom }) => (top + bottom) / 2));
    const rows = middles.filter((middle, at) => at === 0 || middle - middles[at - 1] > 8);
    assert.ok(rows.length <= 7, `${rows.length} rows`);
  }));

test('the keyboard crashes the leader through its menu, without a banner, and Reset takes that back', () =>
  visit(LESSON, LAPTOP, async (page) => {
    await page.locator('.cell .btn.due').evaluate((button) => button.focus({ preventScroll: true }));
    const before = [await position(page), await caption(page)];
    await page.keyboard.press('F6');
    await page.locator('[data-point="n1"]:focus').press('F6');
    await page.locator('.cell .btn.due:focus').waitFor();
    await node(page, 'n2').press('Enter');
    assert.match(await page.locator('.popup .item:focus').innerText(), /^Crash n2\s+crash 2\s+run \d+$/);
    await assertAccessible(page, 'the actions of a node');
    await page.keyboard.press('Escape');
    await page.locator('[data-point="n2"]:focus').waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.popup .item:focus').press('Enter');
    await page.locator('.reset-figure').waitFor();
    assert.match(await caption(page), /n[345]/, 'the consequence is a new leader');
    assert.equal(await page.locator('.stage-head, [data-hint]').count(), 0);
    await page.locator('.reset-figure').press('Enter');
    await page.locator('#play-button:focus').waitFor();
    assert.deepEqual([await position(page), await caption(page)], before);
  }));

test('"Why?" selects an element until the next cell runs', () =>
  visit(LESSON, LAPTOP, async (page) => {
    await node(page, 'n2').click();
    await page.locator('.popup .item', { hasText: 'Why' }).click();
    assert.match(await page.locator('.drawer h2').innerText(), /n2/);
    await page.locator('.cell .btn.due').click();
    await page.locator('.drawer').waitFor({ state: 'detached' });
    assert.equal(await page.locator('.pointed').count(), 0);
  }));

test('a click answers a pointing question once you can see the question', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const question = page.locator('.predict:has(.by-name)').first();
    await question.locator('xpath=preceding::*[contains(@class, "cell")][@id][1]').locator('header button').dispatchEvent('click');
    await followed(page);
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    await followed(page);
    await node(page, 'n1').click();
    await page.locator('.popup .item:focus').press('Escape');
    assert.match(await question.locator('.tag').innerText(), /not answered/);
    await question.scrollIntoViewIfNeeded();
    await followed(page);
    await node(page, 'n1').click();
    await question.locator('.tag', { hasText: 'answered, incorrect' }).waitFor();
  }));

test('the keyboard points at an answer, and the focus returns to the question', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const question = page.locator('.predict:has(.by-name)').first();
    await question.locator('xpath=preceding::*[contains(@class, "cell")][@id][1]').locator('header button').dispatchEvent('click');
    await followed(page);
    await question.locator('.by-name > summary').press('Enter');
    await question.locator('button[aria-pressed]').press('Enter');
    await page.locator('[data-point="n1"]:focus').press('ArrowDown');
    await page.locator('[data-point="n2"]:focus').press('Enter');
    await page.locator('.predict:focus .tag', { hasText: 'answered,' }).waitFor();
  }));

test('a verdict that begins below the window scrolls into sight', () =>
  visit(LESSON, LAPTOP, async (page) => {
    const editor = await editorOf(page.locator('.challenge').first());
    await editor.fill('crash 1');
    await editor.evaluate((field) => scrollBy(0, field.getBoundingClientRect().bottom - innerHeight + 20));
    await page.keyboard.press('Control+Enter');
    await page.locator('.challenge .printed').waitFor();
    await drawn(page);
    assert.ok((await box(page, '.challenge .printed')).y < LAPTOP.height - 40);
  }));

test('a skipped question leads back to its moment, the menu has only the lesson\'s views, and the stage keeps the focus', () =>
  visit('lessons/log-replication/', LAPTOP, async (page) => {
    await page.locator('#answered header button').click();
    await page.locator('#recap summary').click();
    await page.locator('#waits .by-name > summary').click();
    await page.locator('#waits').getByRole('button', { name: 'Point at it' }).click();
    await node(page, '2->1').waitFor();
    await page.locator('.pointing button').click();

    await openMenu(page);
    const views = await page.locator('.popup option').allInnerTexts();
    assert.ok(views.length > 2 && !views.includes('Election'), `${views}`);
    await page.locator('.popup select').selectOption('All details');
    await page.keyboard.press('Escape');
    await node(page, '2->1').first().focus();
    await page.keyboard.press('End');
    await page.locator('#stage-panel:focus').waitFor();
  }));
