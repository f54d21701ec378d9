// Pages without JavaScript. all-pages.mjs checks that each is readable and shows no control that needs it.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertReadable } from './no-script.mjs';
import { LANGUAGES, THEMES, visit } from './site.mjs';

for (const lang of LANGUAGES) {
  test(`${lang}: a lesson says what JavaScript would add, also on a phone, and shows its cells with their output`, () =>
    visit(lang === 'zh' ? 'zh/lessons/fair-shuffle/' : 'lessons/fair-shuffle/', { javascript: false, width: 390, height: 664 }, async (page) => {
      assert.match(await page.locator('.still-figure').innerText(), /^(Enable|没有) JavaScript/);
      assert.match(await page.locator('#million').innerText(), /run 1000000[^]*0\.224360/);
      assert.ok(await page.locator('.still-figure .numbers').isVisible());
      assert.equal(await page.locator('.figure-slot:visible').count(), 1, 'no empty boxes');
      await assertReadable(page);
    }));
}

for (const lang of LANGUAGES) {
  test(`${lang}: the home page shows its cluster and the description, and leads to the lessons`, () =>
    visit(lang === 'zh' ? 'zh/' : '', { javascript: false }, async (page) => {
      assert.ok(await page.locator('.sheet > svg').isVisible());
      assert.match(await page.locator('.description-line').innerText(), /n\d (is the leader|是领导者)/);
      await assertReadable(page);
      // Without JavaScript the list would load all its thumbnails at once, so one language will do.
      if (lang !== 'en') return;
      await page.getByRole('link', { name: /^All \d+ lessons$/ }).click();
      assert.match(await page.locator('h1').innerText(), /\d+ lessons/);
      const row = page.locator('.part li', { has: page.locator('a.row[href$="/hierarchical-wheel/"]') });
      assert.ok((await row.locator('.row-summary').innerText()).length > 20);
      assert.match(await row.locator('.row-facts').innerText(), /^\d+ min · Prerequisite: Hashed timing wheels$/);
    }));
}

test('the theme follows the system', async () => {
  const backgrounds = [];
  for (const theme of THEMES) {
    // A page without images.
    await visit('lab/', { javascript: false, theme }, async (page) => {
      backgrounds.push(await page.locator('body').evaluate((body) => getComputedStyle(body).backgroundColor));
    });
  }
  assert.equal(new Set(backgrounds).size, 2, backgrounds.join(' and '));
});
