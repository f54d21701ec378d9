// Search: by keyboard alone, over both languages, from any page.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertAccessibleInBothThemes, assertFits, failDownloads, settled, visit } from './site.mjs';

async function ask(page, question) {
  await page.keyboard.press('/');
  // The laboratory has lists of its own behind the dialog.
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').fill(question);
  await dialog.getByRole('option').first().waitFor();
  return dialog.getByRole('option').allInnerTexts();
}

test('two Chinese characters find their lesson, and Enter goes there', () =>
  visit('zh/', { language: 'zh' }, async (page) => {
    const [first] = await ask(page, '洗牌');
    assert.match(first, /洗/);
    const options = await page.getByRole('option').allInnerTexts();
    const lesson = options.findIndex((text) => text.includes('课程'));
    assert.ok(lesson >= 0, `no lesson among ${options}`);
    for (let at = 0; at < lesson; at++) await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/zh\/lessons\/(fair-shuffle|same-order)\/$/);
    await settled(page);
  }));

test('the Enter that commits a word of an input method stays in the field, in Safari too', () =>
  visit('zh/lab/', { language: 'zh' }, async (page) => {
    await ask(page, '选举');
    const before = page.url();
    const field = page.getByRole('dialog').getByRole('combobox');
    // Safari ends the composition first, then sends an Enter that only its key code distinguishes from a real one.
    const taken = await field.evaluate((field) => {
      field.dispatchEvent(new CompositionEvent('compositionend', { data: '选举', bubbles: true }));
      return !field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 229, bubbles: true, cancelable: true }));
    });
    assert.equal(taken, false);
    await page.waitForTimeout(200);
    assert.equal(page.url(), before);
    assert.ok(await field.isVisible());
    await field.press('Enter');
    await page.waitForURL((url) => url.href !== before);
    await settled(page);
  }));

test('a synonym finds the lesson first, and the term too', () =>
  visit('zh/lab/', { language: 'zh' }, async (page) => {
    const options = await ask(page, '选主');
    assert.match(options[0], /领导者选举[^]*课程/);
    assert.ok(options.some((text) => /^选举[^]*术语/.test(text)), options.join('\n'));
  }));

test('a Chinese query finds results on an English page too', () =>
  visit('lab/', {}, async (page) => {
    const options = await ask(page, '洗牌');
    assert.ok(options.some((text) => text.includes('Shuffle bias and Fisher–Yates')), options.join('\n'));
  }));

test('a term is found by prefix and shown in the glossary', () =>
  visit('lab/shuffle/', {}, async (page) => {
    const [first] = await ask(page, 'chi-sq');
    assert.match(first, /chi-squared/);
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/glossary\/#chi-squared$/);
    await settled(page);
    assert.ok(await page.locator('#chi-squared').isVisible());
  }));

test('the arrow keys wrap around, and Escape closes the dialog and restores the focus', () =>
  visit('lab/', {}, async (page) => {
    await page.getByRole('button', { name: 'Search' }).focus();
    const options = await ask(page, 'log');
    assert.ok(options.length > 1);
    const field = page.getByRole('dialog').getByRole('combobox');
    const chosen = () => field.getAttribute('aria-activedescendant');
    const first = await chosen();
    await page.keyboard.press('ArrowUp');
    assert.equal(await page.locator(`#${await chosen()}`).getAttribute('aria-selected'), 'true');
    await page.keyboard.press('ArrowDown');
    assert.equal(await chosen(), first);
    await page.keyboard.press('Escape');
    assert.equal(await page.getByRole('dialog').getByRole('combobox').count(), 0);
    assert.equal(await page.evaluate(() => document.activeElement.className), 'search needs-script');
  }));

test('a search without results says so', () =>
  visit('lab/', {}, async (page) => {
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').fill('xyzzy');
    await page.getByText('Nothing found for “xyzzy”').waitFor();
    assert.equal(await page.getByRole('option').count(), 0);
  }));

test('a slash typed in a field does not open search', () =>
  visit('lab/', {}, async (page) => {
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').pressSequentially('a/b');
    assert.equal(await page.getByRole('dialog').getByRole('combobox').inputValue(), 'a/b');
  }));

// Between Escape and the next frame the closed field still has the focus, and must not take the slash as text.
test('a slash right after Escape reopens search', () =>
  visit('lab/', {}, async (page) => {
    await ask(page, 'seed');
    for (let time = 0; time < 5; time++) {
      await Promise.all([page.keyboard.press('Escape'), page.keyboard.press('/')]);
      await page.getByRole('option').first().waitFor();
      assert.equal(await page.getByRole('dialog').getByRole('combobox').inputValue(), 'seed');
    }
  }));

test('the shortcut can be disabled, and stays disabled', () =>
  visit('lab/', {}, async (page) => {
    await page.keyboard.press('/');
    const box = page.getByRole('checkbox', { name: 'Open search with the / key' });
    await box.uncheck();
    await page.keyboard.press('Escape');
    await page.reload();
    await settled(page);
    const button = page.getByRole('button', { name: 'Search' });
    await page.locator('.search kbd').waitFor({ state: 'detached' });
    assert.equal(await button.getAttribute('aria-keyshortcuts'), null);
    await page.keyboard.press('/');
    assert.equal(await page.getByRole('dialog').count(), 0);
    await button.click();
    await box.check();
    await page.keyboard.press('Escape');
    await page.keyboard.press('/');
    await page.getByRole('dialog').waitFor();
  }));

test('an index that fails to load is reported, and requested again', () =>
  visit('lab/', { expected: [/search-/, /Failed to load/, /Service Worker registration blocked/] }, async (page) => {
    await failDownloads(page, /search-.*json/);
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').fill('seed');
    await page.getByText('failed to load').waitFor();
    await page.unrouteAll();
    await page.keyboard.press('Escape');
    // A slash typed before the dialog has closed would go into its field.
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await page.keyboard.press('/');
    await page.getByRole('option').first().waitFor();
  }));

test('the open dialog is accessible in both themes, and fits a narrow window', () =>
  visit('zh/lab/', { width: 320 }, async (page) => {
    await ask(page, '选举');
    await assertAccessibleInBothThemes(page, 'search');
    await assertFits(page, 'search, 320 px');
  }));

test('a digression is folded, and opens for print and for a match', () =>
  visit('lessons/fair-shuffle/', {}, async (page) => {
    const states = await page.locator('#fair-draws').evaluate((aside) =>
      [aside.open, ...['beforeprint', 'afterprint'].map((name) => dispatchEvent(new Event(name)) && aside.open)]);
    assert.deepEqual(states, [false, true, false]);
    await ask(page, 'rand5');
    await page.getByRole('option', { name: 'Fair draws from' }).click();
    await page.locator('#fair-draws[open]').waitFor();
  }));
