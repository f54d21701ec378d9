// What a lesson saves in the browser, and when. worlds.test.mjs checks in several worlds that a reload loses nothing.

import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { exportItem } from './menu.mjs';
import { goOn, settled, visit } from './site.mjs';

const slider = (page) => page.locator('.scrubber');
const now = async (page) => Number(await slider(page).getAttribute('aria-valuenow'));
const standsAt = (page, position) =>
  page.waitForFunction((position) => Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')) === position, position);
const text = (page, cell) => page.locator('.prose > .cell textarea').nth(cell);

test('an edited run, its fork and the position in it survive a reload', () =>
  visit('lessons/revisions/', {}, async (page) => {
    await text(page, 1).press('Control+Enter');
    const own = `${await text(page, 1).inputValue()}\nput mine 1`;
    await text(page, 1).fill(own);
    await text(page, 1).press('Control+Enter');
    await page.locator('.runs summary').waitFor();
    const position = await now(page);
    await page.reload();
    await settled(page);
    await page.locator('.runs summary', { hasText: 'Your run 1' }).waitFor();
    assert.equal(await now(page), position);
    assert.match(await page.locator('.prose > .cell').nth(1).locator('header .chip').first().innerText(), /^done/);
  }));

// Runs in the page before its scripts.
function recordWrites() {
  window.written = [];
  const set = Storage.prototype.setItem;
  Storage.prototype.setItem = function (key, value) {
    if (key.startsWith('lockstep.work')) window.written.push(value);
    return set.call(this, key, value);
  };
}

test('unchanged work is not written, and writes are throttled while stepping', () =>
  visit('lessons/new-leader/', { init: recordWrites }, async (page) => {
    const written = () => page.evaluate(() => window.written.length);
    await page.waitForTimeout(600);
    assert.equal(await written(), 0, 'nothing is written before a change');
    const start = Date.now();
    await slider(page).focus();
    await page.keyboard.press('Home');
    await standsAt(page, 0);
    for (let step = 0; step < 20; step++) await goOn(page);
    await standsAt(page, 20);
    await page.waitForFunction(() => window.written.at(-1)?.includes('"position":20'));
    const most = (Date.now() - start) / 400 + 1;
    assert.ok(await written() <= most, `${await written()} writes, but ${most} are enough`);
    const before = await written();
    await page.waitForTimeout(600);
    assert.equal(await written(), before);
    assert.equal(new Set(await page.evaluate(() => window.written)).size, before, 'the entries are distinct');
  }));

test('text typed before the program loads stays in the cell', () =>
  visit('lessons/fair-shuffle/', { serviceWorkers: 'block', expected: [/Service Worker registration blocked/] }, async (page) => {
    let come;
    const coming = new Promise((resume) => { come = resume; });
    await page.route(/\.wasm$/, async (route) => {
      await coming;
      await route.continue();
    });
    await page.reload({ waitUntil: 'domcontentloaded' });
    await text(page, 1).fill('swap 0 1');
    await text(page, 1).press('ArrowLeft');
    come();
    await settled(page);
    assert.equal(await text(page, 1).evaluate((field) => field.selectionStart), 7, 'the caret stays where it was');
    assert.equal(await text(page, 1).inputValue(), 'swap 0 1');
    await page.locator('.prose > .cell').nth(1).getByText('edited', { exact: true }).waitFor();
    await text(page, 1).press('Control+Enter');
    await page.locator('.prose > .cell').nth(1).getByText('swap 0 1', { exact: false }).first().waitFor();
  }));

test('two tabs merge their work without a question, and each shows the run of the other', () =>
  visit('lessons/revisions/', {}, async (page) => {
    const other = await page.context().newPage();
    await other.goto(page.url());
    await settled(other);
    await text(page, 1).fill('put a 1');
    await text(other, 2).fill('put b 2');
    await text(other, 2).press('Control+Enter');
    for (const tab of [page, other]) {
      await tab.waitForFunction(() => ['put a 1', 'put b 2'].every((own, at) => document.querySelectorAll('.prose > .cell textarea')[at + 1].value === own));
      // A tab that shows a figure of the lesson keeps it, and offers the other run.
      await tab.locator('.runs summary, .lesson-run').waitFor();
      assert.equal(await tab.locator('.about-work, #unsaved').count(), 0);
    }
  }));

test('opening a file keeps the previous work restorable, and a truncated one is refused', () =>
  visit('lessons/revisions/', {}, async (page) => {
    await text(page, 1).fill('put a 1');
    const download = page.waitForEvent('download');
    await (await exportItem(page, 'Your work (Markdown)')).click();
    const file = readFileSync(await (await download).path());
    const open = (buffer) => page.locator('.take input[type=file]').setInputFiles({ name: 'mine.md', mimeType: 'text/markdown', buffer });
    const notice = page.locator('.about-work');
    await text(page, 1).fill('put mine 2');
    await open(file.subarray(0, 900));
    await notice.getByText('the file is truncated').waitFor();
    assert.equal(await text(page, 1).inputValue(), 'put mine 2');
    await open(file);
    await notice.getByRole('button', { name: 'Restore my previous work' }).waitFor();
    assert.equal(await text(page, 1).inputValue(), 'put a 1');
    await notice.getByRole('button', { name: 'Restore my previous work' }).click();
    assert.equal(await text(page, 1).inputValue(), 'put mine 2');
  }));
