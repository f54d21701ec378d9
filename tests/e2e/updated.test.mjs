// Work from before an update. The native tests `released` and `migrated` prove the rules; these prove that the page has their data.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { address, assertAccessible, settled, visit } from './site.mjs';

async function open(page, path) {
  await page.goto(await address(path));
  await settled(page);
}

const store = (page, work) => page.evaluate((work) => {
  localStorage[`lockstep.work.${work.lesson}`] = JSON.stringify(work);
}, { version: 'earlier', cells: [], answers: [], attempts: [], branches: [], branch: 0, position: 0, ...work });

const solved = (id, text) => [{ id, text, accepted: text, solved: true, tries: 1, hints: 0 }];

test('a count of commands from an earlier release opens at its cell', () =>
  visit('404.html', {}, async (page) => {
    await store(page, { lesson: 'hashed-wheel', version: '31e9f721c4820f7d', position: 8 });
    await open(page, 'lessons/hashed-wheel/');
    await page.waitForFunction(() => /"at:\d+:passed:/.test(localStorage['lockstep.work.hashed-wheel']));
    assert.equal(await page.locator('.about-work').count(), 0);
  }));

test('accepted answers are judged again, and both exports warn of those that fail', () =>
  visit('404.html', {}, async (page) => {
    await store(page, { lesson: 'shortest-first', attempts: solved('within', 'intersect gallop threes rare twos\n') });
    await store(page, { lesson: 'build-timers', attempts: solved('heap', 'package main\n') });
    await store(page, { lesson: 'revisions', attempts: solved('restore', 'put limit 5\nput owner ann\ndel notice\n') });
    await store(page, { lesson: 'fair-shuffle', attempts: solved('mend', '// not opened\n') });
    for (const [lesson, fails] of [['revisions', false], ['build-timers', true], ['shortest-first', true]]) {
      await open(page, `lessons/${lesson}/`);
      await page.waitForFunction((lesson) => / [+-]\d/.test(localStorage[`lockstep.rechecked.${lesson}`]), lesson);
      assert.equal(await page.locator(':is(.challenge, .take) > .lost-mark').count(), fails ? 2 : 0, lesson);
    }
    assert.match(await page.locator('#within > .tag').textContent(), /solved, 1 attempt/);
    await assertAccessible(page, 'a lost mark');

    await open(page, '');
    const warnings = page.locator('.all-work .lost-mark');
    assert.match(await warnings.first().textContent(), /fails today’s judge[^;]*;[^;]*$/, 'two lessons fail');
    assert.match(await warnings.last().textContent(), /open these lessons first[^;]*$/, 'one was not opened');
  }));
