// Touch targets get their size from CSS. Noto Sans CJK, which the style sheet prefers, has shorter inline boxes than other fonts.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertAccessible, visit } from './site.mjs';

const SAMPLE = ['lessons/compaction/', 'lessons/first-choice/', 'lessons/interval-tree/', 'lessons/write-path/'];

for (const lesson of SAMPLE) {
  test(`${lesson}: the links to unfinished items are large enough in Chinese`, () =>
    visit(`zh/${lesson}`, { width: 768 }, async (page) => {
      await page.locator('.finish details').evaluateAll((all) => all.forEach((details) => { details.open = true; }));
      const heights = await page.locator('.finish li a').evaluateAll((links) => links.map((link) => link.offsetHeight));
      assert.ok(heights.length > 0 && heights.every((height) => height >= 24), `${heights}`);
      await assertAccessible(page, lesson, ['target-size']);
    }));
}
