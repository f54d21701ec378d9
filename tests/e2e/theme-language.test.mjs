// Themes and languages: the reader's choice is saved. Until there is one, the browser's preference is used or offered.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { address, assertAccessible, settled, visit } from './site.mjs';

const ground = (page) => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
const theme = (page) => page.locator('html').getAttribute('data-theme');

test('the switch changes the theme, and a reload keeps it', () =>
  visit('', { theme: 'light' }, async (page) => {
    const light = await ground(page);
    await page.getByRole('button', { name: 'Switch between light and dark' }).click();
    assert.equal(await theme(page), 'dark');
    const dark = await ground(page);
    assert.notEqual(dark, light);
    await page.reload();
    assert.equal(await ground(page), dark, 'before the program loads');
    await settled(page);
    assert.equal(await ground(page), dark);
    await page.getByRole('button', { name: 'Switch between light and dark' }).click();
    assert.equal(await theme(page), null, 'back to the system theme');
    await page.emulateMedia({ colorScheme: 'dark' });
    assert.equal(await ground(page), dark, 'and it follows the system again');
  }));

test('the language switch leads to the same page, with its hash', () =>
  visit('glossary/#seed', {}, async (page) => {
    await page.locator('.site-head a[hreflang=zh-CN]').click();
    await page.waitForURL(/\/zh\/glossary\/#seed$/);
    await settled(page);
    assert.equal(await page.locator('html').getAttribute('lang'), 'zh-CN');
    await page.locator('.site-head a[hreflang=en]').click();
    await page.waitForURL(/path\/glossary\/#seed$/);
    await settled(page);
  }));

test('a Chinese reader is offered Chinese once, and is not redirected', () =>
  visit('', { language: 'zh' }, async (page) => {
    const offer = page.getByText('这个页面有中文版');
    await offer.waitFor();
    assert.ok(!page.url().includes('/zh/'));
    await assertAccessible(page, 'the offer');
    await page.getByRole('button', { name: '继续看英文' }).click();
    await offer.waitFor({ state: 'detached' });
    await page.reload();
    await settled(page);
    assert.equal(await offer.count(), 0, 'a declined offer is not repeated');
  }));

test('the offer leads to the Chinese page, which does not offer English back', () =>
  visit('', { language: 'zh' }, async (page) => {
    await page.getByRole('link', { name: '看中文版' }).click();
    await page.waitForURL(/\/zh\/$/);
    await settled(page);
    assert.equal(await page.locator('.notice').count(), 0);
  }));

test('an English reader is offered nothing on the English page', () =>
  visit('', { language: 'en' }, async (page) => {
    assert.equal(await page.locator('.notice').count(), 0);
  }));

test('the home page opens in the chosen language, and English stays reachable', () =>
  visit('', {}, async (page) => {
    await page.locator('.site-head a[hreflang=zh-CN]').click();
    await page.waitForURL(/\/zh\/$/);
    const later = await page.context().newPage();
    await later.goto(await address());
    await later.waitForURL(/\/zh\/$/);
    await settled(later);
    assert.equal(await later.locator('.notice', { hasText: /English|英文/ }).count(), 0, 'English is not offered');
    // Like a click on the switch before the program loads: only the address carries the choice.
    await later.evaluate(() => location.assign('../'));
    await later.waitForURL(/path\/$/);
    await settled(later);
    await later.reload();
    await settled(later);
    assert.equal(await later.locator('html').getAttribute('lang'), 'en');
    await later.getByRole('button', { name: '继续看英文' }).click();
    await later.goto('about:blank');
    await later.goto(await address());
    await settled(later);
    assert.equal(await later.locator('html').getAttribute('lang'), 'en', 'the last choice applies');
  }));

test('a lesson opens in the language of its address, and offers the one that was chosen', () =>
  visit('zh/', { language: 'zh' }, async (page) => {
    await page.evaluate(() => localStorage.setItem('lockstep.lang', '"zh"'));
    await page.goto(await address('lessons/fair-shuffle/#v1.shuffle.42.new+5;swap+0+1.2'));
    await page.getByRole('link', { name: '看中文版' }).click();
    await page.waitForURL(/\/zh\/lessons\/fair-shuffle\/#v1\.shuffle/);
    await settled(page);
    assert.equal(await page.locator('.notice').count(), 0);
  }));
