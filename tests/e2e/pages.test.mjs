// The English pages, one by one; that each has its like in Chinese; and the pages for unknown addresses.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertLinked, holdsForEvery } from './all-pages.mjs';
import { address, current, pages, visit } from './site.mjs';

const all = pages();
const isChinese = (path) => path.startsWith('zh/');

test('every page is there in both languages', () => {
  const chinese = all.filter(isChinese).map((path) => path.slice('zh/'.length));
  assert.notEqual(chinese.length, 0);
  assert.deepEqual(all.filter((path) => !isChinese(path)), chinese);
});

holdsForEvery(current().filter((path) => !isChinese(path)));

test('an unknown address shows the page that says so', () =>
  visit('no-such-page', { expected: [/404/] }, async (page) => {
    assert.equal(await page.locator('h1').count(), 1);
    assert.equal(page.url(), await address('no-such-page'));
  }));

for (const [path, shown] of [['lessons/no-such/deep/page', '404.html'], ['zh/no-such/page/', 'zh/404.html']]) {
  // The wrong address itself, and the looks for the root, get 404; what the page loads before it moves on fails too.
  const expected = [/404/, /MIME type/, /failed request/];

  test(`the page for unknown addresses finds the site's root from ${path}`, () =>
    visit(path, { expected }, async (page) => {
      await page.waitForURL(await address(shown));
      await assertLinked(page);
    }));
}
