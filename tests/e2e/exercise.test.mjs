// Listings, exercises and the workbench in the page. The native tests prove the verdicts, the steps and the pictures.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { exportItem } from './menu.mjs';
import { assertAccessible, assertAccessibleInBothThemes, assertFits, reloads, visit } from './site.mjs';

const place = (body) => `package mine\n\nfunc Place(now, due int) (int, int) {\n${body}\n}`;
const RIGHT = place('\tlevel, span := 1, 1\n\tfor ; due-now >= span*8; span *= 8 {\n\t\tlevel++\n\t}\n\treturn level, due / span % 8');
const FROM_DELAY = RIGHT.replace('due / span', '(due - now) / span');
const WITHOUT_RIGHT_CHILD = `package mine

type Heap struct{ due []int }

func NewHeap() *Heap { return &Heap{} }

func (h *Heap) Pop() int {
	first, last := h.due[0], len(h.due)-1
	h.due[0] = h.due[last]
	h.due = h.due[:last]
	for i := 0; 2*i+1 < last && h.due[i] > h.due[2*i+1]; i = 2*i + 1 {
		h.due[i], h.due[2*i+1] = h.due[2*i+1], h.due[i]
	}
	return first
}

func (h *Heap) Push(due int) {
	h.due = append(h.due, due)
	for i := len(h.due) - 1; h.due[i] < h.due[(i-1)/2]; i = (i - 1) / 2 {
		h.due[i], h.due[(i-1)/2] = h.due[(i-1)/2], h.due[i]
	}
}`;

const editor = (page, id = 'place') => page.locator(`#${id} .bench-code textarea`);
const calls = (page) => page.locator('.bench-calls textarea');
const button = (page, name) => page.locator('.bench.open').getByRole('button', { name, exact: true });
const caption = (page, text) => page.locator('.bench-caption > :first-child', { hasText: text }).waitFor();
const noted = (page, note) => page.locator(`.bench.open [data-note="${note}"]`).waitFor();

// Checks a program, and returns the first sentence of its verdict.
async function check(page, program, id = 'place') {
  await editor(page, id).fill(program);
  // The old report goes in the same task.
  await editor(page, id).press('Control+Enter');
  return page.locator(`#${id} .report strong`).innerText();
}

test('a listing follows the film, and moves nothing below it', () =>
  visit('lessons/hierarchical-wheel/', { width: 1366, height: 657 }, async (page) => {
    const height = () => page.locator('#place').evaluate((listing) => listing.offsetHeight);
    const before = await height();
    await page.locator('#place ~ .cell header button').first().click();
    const running = page.locator('#place .running');
    const values = (await running.getAttribute('data-values')).trim();
    assert.ok((await page.locator('.description [role=status]').textContent()).includes(values), 'a screen reader gets the line');
    assert.equal(await height(), before);
    assert.equal(await page.locator('#place .go-k').first().textContent(), 'func');
    await assertAccessibleInBothThemes(page, 'a running line');
    await page.locator('.scrubber').press('Home');
    await running.waitFor({ state: 'detached' });
    assert.equal(await height(), before);
  }));

test('a failing case can be stepped through on one screen, and calls of your own are saved', () =>
  visit('lessons/build-timers/', { width: 1366, height: 657 }, async (page) => {
    const parts = () => page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => /workbench-/.test(name)).length);
    assert.equal(await parts(), 0, 'the workbench is loaded on first use');
    await editor(page, 'heap').scrollIntoViewIfNeeded();
    const top = await page.evaluate(() => scrollY);
    await editor(page, 'heap').click();
    await page.locator('.bench.open textarea:focus').waitFor();
    await caption(page, 'Pop returns');
    const own = 'h := NewHeap(); h.Push(4)\nfmt.Println("<b>", h.Pop())';
    await calls(page).fill(own);
    await noted(page, 'prints <b> 4');

    assert.match(await check(page, WITHOUT_RIGHT_CHILD, 'heap'), /waits behind/);
    await noted(page, '2, but ours returns 1');
    await caption(page, 'Pop returns 2.');
    const room = await page.evaluate(() => {
      const box = (selector) => document.querySelector(`.bench.open ${selector}`).getBoundingClientRect();
      const parts = ['.bench-task', '.check', '.report', '.bench-calls', '.bench-data', '.bench-player'];
      return { lines: box('.code-editor').height / 18, columns: box('.source').width / 7.9, hidden: parts.filter((part) => box(part).bottom > innerHeight) };
    });
    assert.ok(room.lines >= 22 && room.columns >= 80 && room.hidden.length === 0, JSON.stringify(room));
    await button(page, 'Previous call').click();
    await caption(page, 'Pop returns 1.');
    await button(page, 'h.due[0] = 2').first().click();
    await caption(page, 'Line 9 changes h.due[0] from 1 to 2.');
    assert.equal(await page.locator('.bench-code .running').getAttribute('data-note'), 'h.due[0] = 2');
    assert.equal(await page.locator('.bench-values').innerText(), 'Line 9: h.due[0] = 2');
    await assertAccessibleInBothThemes(page, 'the workbench');
    await page.locator('.bench-data').press('ArrowLeft');
    await caption(page, 'Line 8 sets first to 1, and sets last to 3.');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await caption(page, 'Line 8');
    await page.locator('.bench.open .bench-code .gutter pre').click({ position: { x: 10, y: 10.5 * 18 } });
    await noted(page, 'i = 0, 1 < 3 is true, 2 > 2 is false');

    await calls(page).fill('h := NewHeap()\nfor { h.Push(1); h.Pop() }');
    await page.locator('.problem', { hasText: 'The editor stopped these calls' }).waitFor();
    assert.match(await check(page, `${WITHOUT_RIGHT_CHILD}\n`, 'heap'), /waits behind/);
    await page.locator('.bench-calls .earlier summary').click();
    assert.match(await page.locator('.bench-calls .earlier pre').first().textContent(), /for \{ h\.Push/, 'the edited case is kept');

    // A verdict leaves alone the calls that have the focus.
    const failing = await calls(page).inputValue();
    await button(page, 'Your calls').click();
    await calls(page).press('Control+Enter');
    await page.locator('#heap .report strong').waitFor();
    assert.equal(await page.locator('.bench-calls textarea:focus').inputValue(), own);
    await button(page, 'Failing case').click();
    await calls(page).fill('NewHeap()');
    await calls(page).press('Control+Enter');
    await button(page, 'Show the new failing case').waitFor();
    assert.equal(await page.locator('.bench-calls textarea:focus').inputValue(), 'NewHeap()');
    await button(page, 'Show the new failing case').click();
    await noted(page, '2, but ours returns 1');
    assert.equal(await calls(page).inputValue(), failing);

    await page.goBack();
    await page.locator('.bench.open').waitFor({ state: 'detached' });
    assert.equal(await page.evaluate(() => [scrollY, document.querySelectorAll('[inert]').length].join()), `${top},0`);
    await reloads(page, () => page.reload());
    await page.locator('#heap .open-bench').click();
    await noted(page, '2, but ours returns 1');
    await button(page, 'Your calls').click();
    assert.equal(await calls(page).inputValue(), own);
    await editor(page, 'heap').press('Space');
    const typed = await editor(page, 'heap').inputValue();
    await calls(page).press('Control+z');
    assert.equal(await editor(page, 'heap').inputValue(), typed, 'undo stays in its own editor');
    await button(page, 'Cascades').click();
    assert.ok(await page.locator('#cascade .bench-task > div').evaluate((task) => task.scrollHeight <= task.clientHeight), 'the whole task is in sight');

    await button(page, 'Back to the lesson').click();
    await page.locator('.bench.open').waitFor({ state: 'detached' });
    await (await exportItem(page, 'Start over')).click();
    await page.waitForFunction(() => localStorage['lockstep.work.build-timers'].includes('"pages":[{'));
    await reloads(page, () => page.reload());
    await page.locator('#heap .open-bench').click();
    await button(page, 'Failing case').click();
    await page.locator('.bench-calls .earlier summary').click();
    await page.locator('.bench-calls .earlier pre', { hasText: 'for { h.Push' }).waitFor({ state: 'attached' });
  }));

test('a right program plays the lesson’s example, goes on to the next exercise and is saved', () =>
  visit('lessons/build-timers/', {}, async (page) => {
    assert.equal(await editor(page, 'cascade').isVisible(), false, 'a later exercise does not give away our answer');
    await page.evaluate(() => {
      globalThis.requests = 0;
      navigator.storage.persist = async () => { globalThis.requests += 1; };
    });
    assert.equal(await check(page, FROM_DELAY), 'A timer fires 7 ticks late.');
    await button(page, 'Cascades').click();
    await button(page, 'Go to exercise 3').waitFor();
    assert.equal(await page.locator('#cascade .bench-run').count(), 0, 'hidden code does not run');
    await button(page, 'Go to exercise 3').click();
    await button(page, 'The judge’s picture').click();
    assert.match(await page.locator('.bench-data [role=img]').getAttribute('aria-label'), /1 \[yours 2\], 2 \[expected 2\]/);
    await page.getByText('Where to look').click();
    await button(page, 'Run this case on the engine').click();
    await page.locator('.bench.open').waitFor({ state: 'detached' });
    assert.equal(await page.locator('.scrubber').getAttribute('aria-valuenow'), '3');

    assert.match(await check(page, place('\tfor {\n\t}')), /did not return.* line 4/);
    assert.equal(await page.locator('#place .bench-code :is(.faulty, .running)').textContent(), '\tfor {');
    assert.equal(await check(page, RIGHT), 'Your code passed every case.');
    await page.locator('#place .work meter').first().waitFor();
    await page.locator('#place .bench-verdict > div.why').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download with tests').click()]);
    assert.equal(download.suggestedFilename(), 'timers-place.zip');
    assert.ok((await readFile(await download.path(), 'utf8')).includes(RIGHT));
    await button(page, 'Next exercise').click();
    await page.locator('#cascade .bench.open:focus').waitFor();
    const carried = await editor(page, 'cascade').inputValue();
    assert.ok(carried.startsWith(RIGHT) && carried.includes('func NewWheel()'), carried);

    // Typed text is not replaced when an earlier exercise passes again.
    await editor(page, 'cascade').fill('// mine');
    await button(page, 'Back to the lesson').click();
    await page.waitForFunction(() => Math.abs(document.getElementById('cascade').getBoundingClientRect().top - 100) < 50);
    await page.locator('#place > .tag .chip.ok').waitFor();
    assert.equal(await check(page, `${RIGHT}\n// again`), 'Your code passed every case.');
    assert.equal(await editor(page, 'cascade').inputValue(), '// mine');

    assert.equal(await page.evaluate(() => globalThis.requests), 1, 'persistence is requested once');

    // A saved verdict says that it is about other code, which can be brought back.
    await editor(page).fill('garbage');
    await reloads(page, () => page.reload());
    await page.locator('#place .bench.open .verdict-note', { hasText: 'edited the code since' }).waitFor();
    assert.equal(await page.locator('#place .report.passed strong').innerText(), 'Your code passed every case.');
    await page.locator('#place .bench-code .earlier summary').click();
    await page.locator('#place .earlier li:has(.chip.ok) button').first().click();
    assert.equal(await editor(page).inputValue(), `${RIGHT}\n// again`);
    assert.equal(await page.locator('#place .verdict-note').count(), 0);

    // The judge never gets this program, so Stop stays until it is pressed.
    await page.evaluate(() => { Worker.prototype.postMessage = () => {}; });
    await editor(page).press('Control+Enter');
    await button(page, 'Stop').press('Enter');
    await page.locator('#place .check:focus').waitFor();
  }));

test('the editor indents, undoes and lets the keyboard go, on a small Chinese screen', () =>
  visit('zh/lessons/build-timers/', { width: 390 }, async (page) => {
    await page.locator('#cascade .skipping > summary').click();
    await editor(page, 'cascade').press('x');
    await page.keyboard.press('Backspace');
    assert.ok(await page.locator('#cascade textarea:focus').isVisible(), 'the editor does not fold away');

    await editor(page).fill('');
    await page.keyboard.type('switch "好" {\ncase x:\ny\n}');
    await page.keyboard.press('Control+/');
    assert.equal(await editor(page).inputValue(), 'switch "好" {\ncase x:\n\ty\n// }');
    await page.keyboard.press('Control+z');
    assert.ok(!(await editor(page).inputValue()).includes('//'), 'the comment is undone');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    assert.ok(await page.locator('#place .check').evaluate((button) => button === document.activeElement));
    assert.equal(await check(page, place('\tx := 1\n\treturn y, 0')), '有 2 行无法编译。');
    assert.equal(await page.locator('#place .bench-code .faulty').count(), 2);
    await editor(page).fill(FROM_DELAY.replaceAll('\t', ''));
    await button(page, '格式化').click();
    assert.equal(await editor(page).inputValue(), FROM_DELAY);
    assert.equal(await check(page, FROM_DELAY), '定时器晚了 7 个刻度才触发。');
    await caption(page, 'Place 返回');

    // The storage has space only without the first check's text.
    await page.evaluate(() => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        if (value.includes('return y, 0')) throw new DOMException('full', 'QuotaExceededError');
        setItem.call(this, key, value);
      };
    });
    await editor(page).fill(RIGHT.replaceAll('level', 'row'));
    await page.locator('.save-alerts', { hasText: '存储快满了' }).getByRole('button', { name: '关闭' }).click();
    await page.locator('.bench.open .unsaved:focus').waitFor();
    await assertFits(page, 'the workbench');
    await assertAccessible(page, 'the workbench');
  }));
