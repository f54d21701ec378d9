// Failures around the site: a browser that blocks storage or is too old, a program that loads late or not at all, and a new
// deployment. The page must stay readable, and say why it is not interactive.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { host } from './host.mjs';
import { editorOf } from './reader.mjs';
import { LANGUAGES, assertAccessibleInBothThemes, visit } from './site.mjs';

const LESSON = { en: 'lessons/new-leader/', zh: 'zh/lessons/new-leader/' };
const at = (page) => page.locator('.scrubber').getAttribute('aria-valuenow').then(Number);
// The next cell's Run.
const next = (page) => page.locator('.cell .btn.due');
const moves = (page, from) =>
  page.waitForFunction((from) => Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')) > from, from);

// Visits through a dedicated host.
async function on(override, path, options, body) {
  const site = await host(override);
  try {
    await visit(path, { url: site.url, ...options }, (page) => body(page, site));
  } finally {
    await site.stop();
  }
}

const noStorage = () => {
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(window, name, { get() { throw new DOMException('The operation is insecure.', 'SecurityError'); } });
  }
};

test('with storage blocked, the site works and says that work is not saved', async () => {
  await visit(LESSON.en, { init: noStorage }, async (page) => {
    const from = await at(page);
    await next(page).click();
    await moves(page, from);
    const said = page.locator('.about-work', { hasText: 'cannot save your work' });
    await said.waitFor();
    await said.getByRole('button', { name: 'Close' }).click();
    await next(page).click();
    await moves(page, from + 1);
    await page.waitForTimeout(1_000);
    assert.equal(await said.count(), 0, 'the notice appears only once');
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').fill('seed');
    await page.getByRole('option').first().waitFor();
  });
  for (const path of ['', 'glossary/', 'lab/shuffle/']) {
    await visit(path, { init: noStorage }, async (page) => {
      const theme = () => page.evaluate(() => document.documentElement.dataset.theme);
      await page.getByRole('button', { name: 'Switch between light and dark' }).click();
      assert.equal(await theme(), 'dark', path);
      if (!path.startsWith('lab/')) await page.locator('.foot', { hasText: 'stores nothing for this site' }).waitFor();
    });
  }
});

for (const [what, type] of [['with another type', 'application/octet-stream'], ['without a type', null]]) {
  test(`programs served ${what} run, also in a worker`, () =>
    on((path) => path.endsWith('.wasm') && { type }, LESSON.en, {}, async (page, site) => {
      const from = await at(page);
      await next(page).click();
      await moves(page, from);
      await page.goto(`${site.url}lab/shuffle/#trials=10000`);
      await page.locator('.act-run').click();
      await page.locator('.trials-status .state', { hasText: 'done' }).waitFor();
    }));
}

const raft = /assets\/raft-.*\.wasm$/;
for (const [what, override] of [
  ['a part is missing', (path) => raft.test(path) && { status: 404 }],
  ['the program is missing', (path) => /assets\/page-.*\.wasm$/.test(path) && { status: 404 }],
  ['the script is missing', (path) => /assets\/page-.*\.js$/.test(path) && { status: 404 }],
  ['the connection breaks half way', (path) => raft.test(path) && { cut: true }],
  ['a proxy answers with its own page', (path) => raft.test(path) && { type: 'text/html', body: '<h1>Blocked</h1>' }],
]) {
  test(`${what}: the page says so, and falls back to its static form`, async () => {
    // The page looks the same in each case, so one case checks both languages and accessibility.
    const isFirst = what === 'a part is missing';
    for (const lang of isFirst ? LANGUAGES : ['en']) {
      await on(override, LESSON[lang], { expected: [/assets\//, /integrity/], withoutProgram: what === 'the script is missing' }, async (page) => {
        const said = page.locator('.notice', { hasText: lang === 'zh' ? '互动部分没有载入' : 'The interactive part did not load' });
        await said.waitFor();
        assert.equal(await page.locator('.player').getByRole('button').count(), 0, 'the player shows no dead controls');
        assert.ok((await page.locator('article.prose').innerText()).length > 1_000, 'the text is there');
        if (isFirst) await assertAccessibleInBothThemes(page, `${what}, ${lang}`);
        await Promise.all([page.waitForEvent('load'), said.getByText(lang === 'zh' ? '重新载入' : 'Reload', { exact: true }).click()]);
      });
    }
  });
}

test('if a worker cannot download its program, the page blames the connection and not the browser', () =>
  on((path) => /orders_worker-.*\.wasm$/.test(path) && { status: 404 }, 'play/transactions/', { expected: [/orders_worker/, /download failed/] }, async (page) => {
    await page.getByRole('button', { name: 'Try every order of your own transactions' }).click();
    await page.getByRole('button', { name: 'Run all orders' }).click();
    await page.getByRole('status').filter({ hasText: 'A file failed to load. Check your connection' }).waitFor();
  }));

test('a download that fails once is retried silently', () => {
  let times = 0;
  return on((path) => raft.test(path) && times++ === 0 && { cut: true }, LESSON.en, { expected: [/assets\/raft/] }, async (page) => {
    const from = await at(page);
    await next(page).click();
    await moves(page, from);
    assert.equal(times, 2);
  });
});

for (const lang of LANGUAGES) {
  test(`a button pressed before the program loads takes effect once it has, ${lang}`, async () => {
    let release;
    const released = new Promise((resume) => { release = resume; });
    const site = await host();
    try {
      await visit('404.html', { url: site.url }, async (page) => {
        await page.route(raft, async (route) => {
          await released;
          await route.continue();
        });
        await page.goto(site.url + LESSON[lang], { waitUntil: 'load' });
        const from = await at(page);
        const theme = page.locator('.site-head button.switch:not(.add-note)');
        await next(page).click();
        await next(page).click();
        await theme.click();
        assert.equal(await next(page).getAttribute('aria-busy'), 'true');
        await page.locator('.notice', { hasText: lang === 'zh' ? '还在载入' : 'Still loading' }).waitFor();
        assert.equal(await at(page), from);
        await assertAccessibleInBothThemes(page, `while loading, ${lang}`);
        release();
        await moves(page, from);
        await page.waitForFunction(() => document.documentElement.dataset.theme === 'dark');
        assert.equal(await page.locator('.prose > .cell.fresh').count(), 2, 'each control is pressed once');
        assert.equal(await page.locator('.notice, [aria-busy]').count(), 0);
      });
    } finally {
      await site.stop();
    }
  });
}

test('text typed before the program loads is visible at once, and is highlighted afterwards', () =>
  visit('404.html', {}, async (page) => {
    let release;
    const released = new Promise((resume) => { release = resume; });
    await page.route(raft, (route) => released.then(() => route.continue()));
    await page.goto(new URL(LESSON.en, page.url()).href);
    const field = page.locator('#five .field');
    const isTransparent = () => field.locator('textarea').evaluate((it) => getComputedStyle(it).color === 'rgba(0, 0, 0, 0)');
    await field.locator('textarea').fill('# typed early');
    assert.equal(await isTransparent(), false);
    assert.equal(await field.locator('pre').isVisible(), false);
    release();
    await field.locator('pre', { hasText: '# typed early' }).waitFor();
    assert.equal(await isTransparent(), true);
  }));

// Simulates a deployment: the pages have changed, and the old assets are gone.
const replaced = (path) => path.startsWith('assets/')
  ? { status: 404 }
  : /(\/|^)$/.test(path) && { body: '<!doctype html><title>The next version</title>' };
const NEWER = { en: 'A new version is available. Reload the page to get it.', zh: '有新版本了，请重新载入页面。' };

for (const lang of LANGUAGES) {
  const root = lang === 'zh' ? 'zh/' : '';
  const gone = { expected: [/assets\//] };
  test(`a tab left open during a deployment reports the new version in the laboratory, the judge and search, ${lang}`, async () => {
    await on(undefined, `${root}lab/shuffle/`, gone, async (page, site) => {
      site.override = replaced;
      await page.locator('.act-run').click();
      await page.locator('.misread', { hasText: NEWER[lang] }).waitFor();
      await page.keyboard.press('/');
      await page.locator('dialog', { hasText: NEWER[lang] }).waitFor();
    });
    await on(undefined, `${root}lessons/fair-shuffle/`, gone, async (page, site) => {
      site.override = replaced;
      const program = page.locator('#mend');
      await (await editorOf(program)).press('Control+Enter');
      await page.locator('.notice', { hasText: NEWER[lang] }).waitFor();
    });
  });
}

test('a deployment during loading is reported as a new version, not as a blocked download', () =>
  on((path, request) => {
    if (/assets\/page-.*\.wasm$/.test(path)) return { status: 404 };
    // The second request for the page gets the next version.
    return request.headers['sec-fetch-dest'] === 'empty' && replaced(path);
  }, LESSON.en, { expected: [/assets\//] }, async (page) => {
    await page.locator('.notice', { hasText: 'A new version is available.' }).waitFor();
  }));

for (const [what, init] of [
  ['has no WebAssembly', () => { delete window.WebAssembly; }],
  // How Firefox 101 and Safari 15 apply the site's content security policy.
  ['refuses to compile WebAssembly', () => { WebAssembly.Module = function () { throw new WebAssembly.CompileError('blocked by CSP'); }; }],
]) {
  test(`a browser that ${what} shows the text, and explains why the page is not interactive`, async () => {
    for (const lang of LANGUAGES) {
      await visit(LESSON[lang], { init, expected: [/WebAssembly/], withoutProgram: true }, async (page) => {
        await page.locator('.notice', { hasText: lang === 'zh' ? '这个浏览器太旧' : 'This browser is too old' }).waitFor();
        assert.equal(await page.locator('.player').getByRole('button').count(), 0);
      });
    }
  });
}

test('a browser that deletes storage after a week gets a warning and an offer to export', () =>
  visit('', { init: () => Object.defineProperty(Navigator.prototype, 'vendor', { get: () => 'Apple Computer, Inc.' }) }, async (page) => {
    const foot = page.locator('.foot', { hasText: 'deletes your work after seven days without a click' });
    await foot.getByRole('link', { name: 'save it as a file' }).click();
    assert.ok(await page.locator('#mine').isVisible());
  }));
