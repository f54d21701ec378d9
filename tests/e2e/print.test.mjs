// A track as one document.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertPrints } from './all-pages.mjs';
import { assertAccessible, assertFits, settled, visit } from './site.mjs';

// Runs in the page: what the document has, and what is wrong with it.
function survey() {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const ids = all('[id]').map(({ id }) => id);
  const incomplete = (lesson) => ['.cell .in', '.cell :is(.out, .preview)', '.cell + .cell-picture svg'].some((part) => !lesson.querySelector(part)?.checkVisibility());
  return {
    title: document.querySelector('h1').textContent,
    contents: all('.track-contents a').map((link) => document.getElementById(link.hash.slice(1)).querySelector('h2').textContent),
    lessons: all('article h2').map((heading) => heading.textContent),
    heads: [...document.adoptedStyleSheets[0].cssRules].filter((rule) => rule instanceof CSSPageRule).map((rule) => JSON.parse(rule.cssRules[0].style.content)),
    faults: [
      ...ids.filter((id, at) => ids.indexOf(id) !== at),
      ...all('a[href^="#"]').map((link) => link.getAttribute('href')).filter((href) => !ids.includes(href.slice(1))),
      ...all('.preview details, .preview ~ .out.scriptless').map((output) => `the full output of ${output.closest('.cell').id}`),
      ...all('.predict').filter((question) => !/：./.test(question.querySelector('.right-answer').textContent)).map(({ id }) => id),
      ...all('article').filter(incomplete).map(({ id }) => id),
    ],
  };
}

test('a track is printed as one document, with its lessons in order, their outputs and their pictures', () =>
  visit('zh/', { width: 320 }, async (page) => {
    const track = page.locator('#track-first-hour');
    const expected = (await track.locator('.track-lesson').allTextContents()).map((title, at) => `${at + 1}. ${title}`);
    await track.locator('summary').click();
    await track.getByRole('link', { name: '打印这条路线' }).click();
    await page.waitForURL(/zh\/print\/\?track=first-hour$/);
    await settled(page);
    assert.deepEqual(await page.evaluate(survey), { title: '新手入门', contents: expected, lessons: expected, heads: expected, faults: [] });
    assert.ok(await page.locator('.track-tools button').isVisible());
    await assertFits(page, 'a track');
    await assertAccessible(page, 'a track');
    await assertPrints(page);
  }));

test('only a failed download is blamed on the connection', () =>
  visit('print/', { expected: [/503/] }, async (page) => {
    for (const [status, words] of [[503, 'Check your connection'], [200, 'could not be prepared']]) {
      await page.route(/lessons\//, (route) => route.fulfill({ status, body: 'no lesson' }));
      await page.goto(new URL('?track=six-algorithms-in-an-hour).', page.url()).href);
      await page.getByText(words).waitFor();
      await page.waitForLoadState('networkidle');
    }
  }));
