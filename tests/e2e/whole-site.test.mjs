// With `offline = "whole-site"`, the service worker downloads the site when the page is idle, a few files at a time, and not with Save-Data.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { host } from './host.mjs';
import { wholeSite } from './offline.mjs';
import { reloads, settled, visit } from './site.mjs';

const registrations = (page) => page.evaluate(() => navigator.serviceWorker.getRegistrations().then((all) => all.length));

test('the download starts when the browser is idle, with at most three requests in flight', async (t) => {
  const site = await host(wholeSite(['lab/']));
  t.after(site.stop);
  const init = () => {
    globalThis.requestIdleCallback = (callback) => {
      globalThis.becomeIdle = callback;
      return 1;
    };
  };
  await visit('lab/', { serviceWorkers: 'allow', init, url: site.url }, async (page) => {
    await page.waitForFunction(() => globalThis.becomeIdle);
    assert.equal(await registrations(page), 0);
    const starting = page.context().waitForEvent('serviceworker');
    await page.evaluate(() => globalThis.becomeIdle());
    const worker = await starting;
    await page.evaluate(() => navigator.serviceWorker.ready);
    // Install once more, against a `fetch` that counts and a cache that is empty.
    const { most, total, files } = await worker.evaluate(`(async () => {
      let inFlight = 0, most = 0, total = 0;
      await caches.delete(CACHE);
      const send = self.fetch;
      self.fetch = async (...request) => {
        total += 1;
        most = Math.max(most, ++inFlight);
        const response = await send(...request);
        inFlight -= 1;
        return response;
      };
      await install();
      return { most, total, files: FILES.length };
    })()`);
    assert.ok(files > 3, `${files} files`);
    assert.equal(total, files);
    assert.ok(most <= 3, `${most} requests in flight`);
  });
});

test('with Save-Data nothing is downloaded in advance', () => {
  const init = () => Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
  return visit('lab/', { serviceWorkers: 'allow', init }, async (page) => {
    // The page's own idle callback would have run before this one. Headless Chromium may report no idle time until it draws a frame.
    await page.evaluate(() => new Promise((resume) => {
      requestIdleCallback(() => setTimeout(resume, 500), { timeout: 10_000 });
      requestAnimationFrame(() => {});
    }));
    assert.equal(await registrations(page), 0);
  });
});

test('a newer version is offered, and a reload installs it and deletes the old one; a removed site says so', async (t) => {
  const site = await host(wholeSite(['lab/']));
  t.after(site.stop);
  await visit('lab/', { serviceWorkers: 'allow', url: site.url, expected: [/404/] }, async (page) => {
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    const next = wholeSite(['lab/'], 'the-next');
    site.override = (path) => ({ body: next(path).body?.replace(/<title>.*?<.title>/, '<title>The next</title>') });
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
    site.override = () => ({ status: 404, body: '' });
    await page.reload();
    await page.locator('.notice', { hasText: 'no longer at this address' }).getByRole('button', { name: 'Export my work' }).waitFor();
  });
});
