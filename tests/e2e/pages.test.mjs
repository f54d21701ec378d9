// The site's pages as a whole: languages, titles and links, checked on the files; the coverage of the per-page tests; and the 404 pages.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { COMBINATIONS, combinationOf } from './combinations.mjs';
import { isBroken, linksOf } from './links.mjs';
import { address, lessons, pages, retiredLessons, source, visit } from './site.mjs';
import { ALL_WORLDS, worldOf } from './worlds.mjs';

const all = pages();
const isChinese = (path) => path.startsWith('zh/');

// Only used to resolve links. It has a sub-path, so that an absolute link misses the site.
const ROOT = new URL('http://site.invalid/sub/path/');

test('every page exists in both languages', () => {
  const chinese = all.filter(isChinese).map((path) => path.slice('zh/'.length));
  assert.notEqual(chinese.length, 0);
  assert.deepEqual(all.filter((path) => !isChinese(path)), chinese);
});

test('every page declares its language, and has a title and one h1', () => {
  for (const path of all) {
    const html = source(path);
    assert.equal(html.match(/<html lang="([^"]*)"/)?.[1], isChinese(path) ? 'zh-CN' : 'en', path);
    assert.ok(/<title>[^<]+<\/title>/.test(html.split('</head>')[0]), `${path} has no title`);
    assert.equal(html.match(/<h1[\s>]/g)?.length, 1, `number of h1 in ${path}`);
  }
});

test('every internal link leads to a file without a redirect, and every #id to an element', () => {
  const broken = all.flatMap((path) => {
    const links = linksOf(path);
    assert.notEqual(links.length, 0, `${path} has no links`);
    return links.filter((href) => isBroken(new URL(href, ROOT + path), ROOT)).map((href) => `${path}: ${href}`);
  });
  assert.deepEqual(broken, []);
});

test('the link check finds a missing page, a missing element, a redirect and an absolute path', () => {
  const links = ['glossary/', 'glossary/#main', '#main', 'lab/clients/#example=etcd-lock', 'lab/clients/#example=timeouts', 'no-such-page/', 'glossary/#no-such-id', '#no-such-id', 'glossary', '/glossary/'];
  assert.deepEqual(links.filter((href) => !isBroken(new URL(href, ROOT), ROOT)), links.slice(0, 4));
});

test('every world has a lesson, and every lesson has a world with a playground', () => {
  assert.deepEqual(lessons().filter((path) => !worldOf(path)), []);
  assert.deepEqual(new Set(lessons().map(worldOf)), new Set(ALL_WORLDS));
});

test('the lessons are spread over all combinations of language, theme and width', () => {
  assert.equal(new Set(lessons().map(combinationOf)).size, COMBINATIONS.length);
});

// Finds a lesson's path or its key in the storage.
const namedLessons = (code) => [...code.matchAll(/(?:lessons\/|lockstep\.\w+\.)([a-z0-9-]+)/g)].map(([, id]) => id);

test('no browser test names a retired lesson', () => {
  const retired = retiredLessons();
  const files = ['./', '../lighthouse/', '../package/'].map((path) => new URL(path, import.meta.url))
    .flatMap((folder) => readdirSync(folder).filter((name) => /^\w.*\.mjs$/.test(name)).map((name) => new URL(name, folder)));
  const named = files.flatMap((file) => namedLessons(readFileSync(file, 'utf8')).map((id) => ({ file: file.pathname, id })));
  assert.ok(retired.length > 0 && named.length > 40, `${retired.length} retired lessons, and ${named.length} names in the tests`);
  assert.deepEqual(named.filter(({ id }) => retired.includes(id)), []);
});

test('an unknown address shows the 404 page', () =>
  visit('no-such-page', { expected: [/404/] }, async (page) => {
    assert.equal(await page.locator('h1').count(), 1);
    assert.equal(page.url(), await address('no-such-page'));
  }));

for (const [path, shown] of [['lessons/no-such/deep/page', '404.html'], ['zh/no-such/page/', 'zh/404.html']]) {
  // The address itself and the search for the root get 404, and the page's assets fail to load until it redirects.
  const expected = [/404/, /MIME type/, /failed request/];

  test(`the 404 page finds the site's root from ${path}`, () =>
    visit(path, { expected }, async (page) => {
      await page.waitForURL(await address(shown));
      const root = new URL(await address());
      const links = await page.locator('a[href]').evaluateAll((links) => links.map((link) => link.href));
      assert.deepEqual(links.filter((link) => isBroken(new URL(link), root)), []);
    }));
}
