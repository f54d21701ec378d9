// Offline use: after one visit the whole site works without a network, and updates are offered and applied cleanly.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { host, serviceWorkerFor } from './host.mjs';
import { current, reloads, serve, settled, source, visit } from './site.mjs';

const controlled = (page) => page.evaluate(async () => {
  await navigator.serviceWorker.ready;
  if (!navigator.serviceWorker.controller) {
    await new Promise((resolve) => navigator.serviceWorker.addEventListener('controllerchange', resolve, { once: true }));
  }
});

// Runs in the page: which of these pages, or of the files that they reference, cannot be fetched.
async function lost(pages) {
  const has = (url) => fetch(url).then((response) => (response.ok ? response : undefined), () => undefined);
  const gone = [];
  const asked = new Set();
  for (const page of pages) {
    const html = await has(page).then((response) => response?.text());
    if (!html?.includes('<h1')) gone.push(page);
    const named = new DOMParser().parseFromString(html ?? '', 'text/html').querySelectorAll('head link[href], script[src], img[src]');
    for (const element of named) {
      const url = new URL(element.getAttribute('href') ?? element.getAttribute('src'), page).href;
      if (asked.has(url) || element.matches('[rel=canonical], [rel=alternate]')) continue;
      asked.add(url);
      if (!(await has(url))) gone.push(url);
    }
  }
  return gone;
}

test('every page of both languages opens without a network, as do search, redirects and the 404 page', async (t) => {
  const server = await serve();
  t.after(server.stop);
  await visit('', { serviceWorkers: 'allow', url: server.url, expected: [/no-such-page/], patience: 240_000 }, async (page) => {
    await controlled(page);
    assert.equal(await page.locator('.notice').count(), 0, 'a first visit shows no update notice');
    await server.stop();
    await page.context().setOffline(true);
    // Every page's files are cached. Every tenth page is also opened, to show that it needs nothing else.
    assert.deepEqual(await page.evaluate(lost, current().map((path) => new URL(path, server.url).href)), []);
    for (const path of current().filter((_, i) => i % 10 === 0)) {
      await page.goto(new URL(path, server.url).href);
      await settled(page);
      assert.equal(await page.evaluate(() => document.querySelectorAll('h1').length), 1, path);
    }
    await page.goto(server.url);
    await settled(page);
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').fill('seed');
    await page.getByRole('option').first().waitFor();

    // An address without its trailing slash redirects, and an unknown one shows the 404 page.
    await page.goto(new URL('glossary', server.url).href);
    assert.equal(page.url(), new URL('glossary/', server.url).href);
    await settled(page);
    const missing = await page.goto(new URL('no-such-page', server.url).href);
    assert.ok(missing.fromServiceWorker());
    assert.match(await missing.text(), /<h1/);
  });
});

test('a newer version is offered, and a reload installs it and deletes the old one', async (t) => {
  const worker = serviceWorkerFor(['lab/']);
  const site = await host((path) => path === 'sw.js' && { body: worker });
  t.after(site.stop);
  await visit('lab/', { serviceWorkers: 'allow', url: site.url }, async (page) => {
    await controlled(page);
    const next = {
      'lab/': source('lab/').replace(/<title>.*?<.title>/, '<title>The next</title>'),
      'sw.js': worker.replace(/VERSION = '[^']*'/, "VERSION = 'the-next'"),
    };
    site.override = (path) => ({ body: next[path] });
    await page.reload();
    await settled(page);
    assert.notEqual(await page.title(), 'The next', 'the old version stays until the reader agrees');
    await page.getByText('A new version is available').waitFor();
    await reloads(page, () => page.locator('.notice').getByRole('button', { name: 'Reload' }).click());
    assert.equal(await page.title(), 'The next');
    const kept = await page.evaluate(() => caches.keys());
    assert.equal(kept.length, 1, `the old cache is gone: ${kept}`);
    assert.match(kept[0], /the-next/);
    assert.equal(await page.locator('.notice').count(), 0);
  });
});
