// The "Embed" button, and its frame in a page of another origin.

import { createServer } from 'node:http';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { pictureItem } from './menu.mjs';
import { assertAccessible, assertFits, drawn, resize, visit } from './site.mjs';

async function embedCode(page, button = 'Embed', label = 'Embed code') {
  await (await pictureItem(page, button)).click();
  return page.getByLabel(label).inputValue();
}

// Shows a snippet below the fold of a blog on another origin, and gives its frame to `body`.
async function inBlog(page, code, body, ready = '.embedded') {
  const html = `<!doctype html><link rel="icon" href="data:,"><input autofocus><div style="height: 1000px"></div>${code}`;
  const blog = createServer((_, response) => response.setHeader('content-type', 'text/html; charset=utf-8').end(html));
  await new Promise((listening) => blog.listen(0, '127.0.0.1', listening));
  try {
    await page.goto(`http://127.0.0.1:${blog.address().port}/`);
    const frame = await (await page.locator('iframe').elementHandle()).contentFrame();
    await frame.locator(ready).waitFor();
    await body(frame);
  } finally {
    blog.close();
    blog.closeAllConnections();
  }
}

const position = (frame) => frame.locator('.scrubber').getAttribute('aria-valuenow').then(Number);

// In a frame, records every use of storage and of the service worker, and refuses it as a strict browser does.
function blockInFrames() {
  if (window === top) return;
  globalThis.touched = [];
  for (const [owner, name] of [[window, 'localStorage'], [window, 'sessionStorage'], [navigator, 'serviceWorker']]) {
    Object.defineProperty(owner, name, {
      get() {
        globalThis.touched.push(name);
        throw new DOMException('blocked', 'SecurityError');
      },
    });
  }
}

test('a lesson plays in a frame on another origin, without storage, and leaves focus and scrolling to the page around it', () =>
  visit('lessons/new-leader/', { init: blockInFrames, expected: [/^foreign request: http:\/\/127\.0\.0\.1:\d+\/$/] }, async (page) => {
    const code = await embedCode(page);
    const [shared, title] = [await position(page), await page.locator('h1').textContent()];
    assert.match(code, /^<iframe src="http:[^"]+\/lessons\/new-leader\/\?embed#v1\.raft\.[^"]+" title=".+" width="100%" height="600" loading="lazy"><\/iframe>$/);
    await assertAccessible(page, 'the embed code');
    await inBlog(page, code, async (frame) => {
      assert.equal(await page.locator('iframe').getAttribute('title'), title);
      assert.equal(await position(frame), shared);
      assert.deepEqual(await page.evaluate(() => [document.activeElement.tagName, scrollY]), ['INPUT', 0]);
      assert.equal(await frame.locator('.prose, .site-head, .notice:visible').count(), 0);
      await page.locator('iframe').scrollIntoViewIfNeeded();
      const scrolled = await page.evaluate(() => scrollY);
      // The lesson would pause at its questions, which the frame does not show.
      const slider = frame.locator('.scrubber');
      const end = Number(await slider.getAttribute('aria-valuemax'));
      await slider.press('Home');
      for (let at = 0; at < end; at += 1) await slider.press('ArrowRight');
      assert.equal(await position(frame), end);
      assert.equal(await page.evaluate(() => scrollY), scrolled);
      assert.deepEqual(await frame.evaluate(() => globalThis.touched), []);
      const link = await frame.getByRole('link', { name: /^Open in Lockstep/ }).evaluate((a) => [a.href, a.target]);
      assert.deepEqual(link, [frame.url().replace('?embed', ''), '_blank']);
    });
  }));

test('a blogger embeds a turned wheel, which a reader turns further', () =>
  visit('lessons/hashed-wheel/', { expected: [/^foreign request: http:\/\/127\.0\.0\.1:\d+\/$/] }, async (page) => {
    await page.locator('#dragged-number').press('ArrowRight');
    await inBlog(page, await embedCode(page), async (frame) => {
      await frame.locator('.handle-knob').waitFor();
      await frame.locator('.current-command', { hasText: 'advance 4' }).waitFor();
      await frame.locator('#dragged-number').press('ArrowRight');
      await frame.locator('.current-command', { hasText: 'advance 5' }).waitFor();
    });
  }));

test('a playground run fits frames from a phone to a slide, and saved work stays untouched', () =>
  visit('zh/play/etcd/', { theme: 'dark' }, async (page) => {
    const type = async (line) => {
      await page.locator('.terminal textarea').fill(line);
      await page.keyboard.press('Enter');
    };
    await type('put greeting hello');
    await type('get greeting');
    const address = (await embedCode(page, '嵌入', '嵌入代码')).match(/src="([^"]+)"/)[1];
    await page.keyboard.press('Escape');
    await type('put private 1');
    await page.goto(address);
    await page.locator('.current-command', { hasText: /get greeting\s*greeting\s*hello/ }).waitFor();
    const stored = () => page.evaluate(() => JSON.stringify({ ...localStorage }));
    const before = await stored();
    assert.match(before, /put private 1/);
    assert.doesNotMatch(await page.locator('#app').textContent(), /private/);
    for (const [width, height] of [[320, 480], [700, 600], [1280, 720]]) {
      await resize(page, { width, height });
      await drawn(page);
      await assertFits(page, `${width} px`);
      assert.ok(await page.evaluate(() => document.scrollingElement.scrollHeight <= innerHeight), `${height} px high`);
      await assertAccessible(page, `${width} px`);
    }
    await page.locator('.scrubber').press('ArrowLeft');
    await page.reload();
    assert.equal(await stored(), before);
  }));

// Thrown by the script with which Playwright blocks service workers.
const SANDBOXED_WORKER = /Failed to read the 'serviceWorker' property/;

test('a sandboxed frame that gets no styles and no program links to the run', () =>
  visit('lessons/new-leader/', { expected: [/^foreign request: http:\/\/127\.0\.0\.1:\d+\/$/, /CORS|ERR_FAILED|[Mm]anifest/, SANDBOXED_WORKER] }, async (page) => {
    const code = (await embedCode(page)).replace('<iframe', '<iframe sandbox="allow-scripts"');
    await inBlog(page, code, async (frame) => {
      assert.equal(await frame.getByRole('link').first().getAttribute('href'), frame.url().replace('?embed', ''));
    }, 'body > #unstyled');
  }));

test('until its program arrives, an embedded page shows nothing of the lesson', () =>
  visit('', {}, async (page) => {
    await page.route('**/*.wasm', () => {});
    await page.goto(`${page.url()}lessons/new-leader/?embed`);
    assert.equal(await page.locator('.prose').count(), 1);
    assert.equal(await page.locator('body').innerText(), '');
  }));
