// Work that is not being saved is reported wherever the learner is looking, and no control discards it without asking.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { assertAccessible, assertFits, reloads, settled, showView, visit } from './site.mjs';

const alert = (page, text) => page.locator('.save-alerts', { hasText: text });

async function enter(page, text) {
  await page.locator('#prompt-line').fill(text);
  await page.locator('#prompt-line').press('Enter');
}

// The element is within the window, and nothing covers its middle.
async function assertSeen(locator) {
  assert.ok(await locator.evaluate((it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    return it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }));
}

// Runs `act`, which must ask a question, and declines it.
async function declines(page, question, act) {
  const asked = page.waitForEvent('dialog').then(async (dialog) => {
    await dialog.dismiss();
    return `${dialog.type()}: ${dialog.message()}`;
  });
  await act();
  assert.match(await asked, question);
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();
const switchLanguage = (page) => page.locator('a.switch[hreflang]').click();

// The storage refuses every write while `isFull` is set.
function fullStorage() {
  const setItem = Storage.prototype.setItem;
  globalThis.isFull = true;
  Storage.prototype.setItem = function (key, value) {
    if (globalThis.isFull) throw new DOMException('full', 'QuotaExceededError');
    setItem.call(this, key, value);
  };
}

test('a failed save is reported beside another notice, stays marked, and is cleared when saving works again', () =>
  visit('play/redis/#v1.redis.1.SET+a+1.1', { init: fullStorage, width: 320, height: 640 }, async (page) => {
    await page.getByText('This is the run that was shared with you.').waitFor();
    await enter(page, 'SET b 2');
    await assertSeen(alert(page, 'cannot save your work'));
    await assertAccessible(page, 'a failed save');
    await alert(page).getByRole('button', { name: 'Close' }).press('Enter');
    await assertSeen(page.locator('#unsaved:focus'));
    await assertFits(page, 'with the mark');

    await page.evaluate(() => { globalThis.isFull = false; });
    await enter(page, 'SET c 3');
    await page.locator('#unsaved').waitFor({ state: 'detached' });
    assert.match(await page.evaluate(() => localStorage['lockstep.work.play-redis']), /b 2/);
  }));

test('an expanded terminal hides no notice', () =>
  visit('lab/etcd/', { fresh: true }, async (page) => {
    await page.getByRole('button', { name: 'Expand' }).click();
    await page.evaluate(() => { location.hash = '#v1.etcd.x'; });
    await assertSeen(page.locator('.prose > .about-work'));

    await page.evaluate(fullStorage);
    await enter(page, 'put a 1');
    await assertSeen(alert(page, 'cannot save your work'));
    await assertSeen(page.locator('#unsaved'));
  }));

test('the client laboratory keeps its code in either language, asks before what is set aside is lost, and no key reverses its sentences', () =>
  visit('lab/clients/', {}, async (page) => {
    const bug = readFileSync(new URL('../../crates/systems/clients/lab/src/go/mains/bug-unlock-any.go', import.meta.url), 'utf8');
    const code = page.getByLabel('Your code');
    await code.fill(bug.replaceAll('lock:export', 'lock\\u202eab'));
    for (const expected of ['zh', 'en']) {
      await page.locator('html:not([data-unsaved])').waitFor();
      await reloads(page, () => switchLanguage(page));
      await page.waitForFunction((lang) => document.documentElement.lang.startsWith(lang) && document.querySelector('#cl-code').value.includes('u202e'), expected);
    }
    await page.getByText('Options').click();
    await page.getByLabel('Runs', { exact: true }).fill('6');
    await press(page, 'Run');
    await page.locator('.cl-caption', { hasText: 'lock\\u{202e}ab' }).waitFor({ timeout: 50_000 });
    assert.doesNotMatch(await page.locator('main').textContent(), /\u202e/);
    await press(page, 'Clear');
    await declines(page, /^beforeunload/, () => page.evaluate(() => { setTimeout(() => location.reload()); }));
    await press(page, 'Bring it back');
    assert.match(await code.inputValue(), /func main/);
  }));

test('a run that is not saved is not left without a question, and a saved one is', () =>
  visit('play/crdt/', { init: fullStorage }, async (page) => {
    await press(page, 'Open the editors');
    await page.locator('.crdt-editor textarea').first().pressSequentially('hello');
    await declines(page, /not saved/, () => switchLanguage(page));
    await page.locator('.export-button').click();
    await declines(page, /not saved.*Replace it anyway/, () => press(page, 'Start over'));
    await page.evaluate(() => { globalThis.isFull = false; });
    await page.locator('#prompt-line').fill('unfinished');
    await declines(page, /not saved/, () => switchLanguage(page));
    await page.locator('#prompt-line').fill('');
    await switchLanguage(page);
    await page.waitForURL(/zh\/play/);
    await settled(page);
  }));

test('a lesson asks before it discards a cell, and its picture keeps an unsent statement', () =>
  visit('lessons/row-locks/', { details: true }, async (page) => {
    const statement = page.locator('.txn-terminal textarea').first();
    await statement.fill('SELECT 1');
    await showView(page, 'Automatic');
    await statement.waitFor({ state: 'detached' });
    await showView(page);
    assert.equal(await statement.inputValue(), 'SELECT 1');

    await press(page, 'Add a cell');
    const cell = page.getByRole('textbox', { name: 'Your cell' });
    await cell.fill('-- mine');
    await declines(page, /Remove this cell/, () => press(page, 'Remove'));
    assert.equal(await cell.inputValue(), '-- mine');
  }));

test('a dialog shows that its text is not saved, with buttons that work', () =>
  visit('play/transactions/', { init: fullStorage }, async (page) => {
    const dialog = page.locator('.orders dialog');
    await page.locator('.orders > button').first().click();
    await dialog.getByRole('textbox').fill('-- mine');
    await assertSeen(dialog.locator('.save-alerts', { hasText: 'cannot save your work' }));
    await dialog.locator('.save-alerts').getByRole('button', { name: 'Close' }).click();
    await dialog.locator('.save-alerts').waitFor({ state: 'detached' });
    await dialog.getByText('Your text is not being saved').waitFor();
  }));
