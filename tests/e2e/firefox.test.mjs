// The site in Firefox: one lesson of each sampled world, the laboratories, and failures to start. Everything else is tested in
// Chromium.

import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { chownSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exitSoon } from './browser.mjs';
import { supervisedFirefox } from './firefox.mjs';
import { host } from './host.mjs';
import { deployment, studyOffline } from './offline.mjs';
import { assertContained } from './sandbox.mjs';
import { objectOnItsWay } from './travel.mjs';
import { lessonOf, SAMPLED_WORLDS } from './worlds.mjs';

const firefox = supervisedFirefox();
let site;
before(async () => { site = await host(); });
after(async () => {
  await firefox.close();
  exitSoon();
  await site?.stop();
});

// It comes first, because the first test launches the browser that the others share.
test('Firefox starts with another user’s HOME, as in a container on GitHub', async () => {
  using foreign = mkdtempDisposableSync(join(tmpdir(), 'foreign-'));
  if (process.getuid?.() === 0) chownSync(foreign.path, 1001, 1001);
  const { HOME } = process.env;
  process.env.HOME = foreign.path;
  try {
    assert.ok(await firefox.run((browser) => browser.isConnected()));
  } finally {
    process.env.HOME = HOME;
  }
});

// One window of a browser goes from page to page, as a learner's does. Each new one costs seconds.
const shared = new Map();
const open = (path, body) => firefox.run(async (browser) => {
  if (!shared.has(browser)) shared.set(browser, await browser.newPage());
  await load(shared.get(browser), path, body);
});

// A first visit: in a window that has cached nothing.
const openFresh = (path, body, init) => firefox.run(async (browser) => {
  const page = await browser.newPage();
  try {
    if (init) await page.addInitScript(init);
    await load(page, path, body);
  } finally {
    await page.close();
  }
});

// Opens a page; fails if it threw.
async function load(page, path, body) {
  const thrown = [];
  // Firefox reports each request that the sandbox's test has tried in vain.
  const note = (error) => error.message.includes(`${site.url}out/`) || thrown.push(error.message);
  page.on('pageerror', note);
  try {
    await page.goto(site.url + path);
    await body(page);
    assert.deepEqual(thrown, [], path);
  } finally {
    page.off('pageerror', note);
  }
}

// Steps forward by a command, or back if the run is at its end. Does not wait for the program: the page replays
// an early key press once it has loaded.
async function moves(page) {
  const [from, end] = await page.evaluate(() => ['now', 'max'].map((name) => Number(document.querySelector('.scrubber').getAttribute(`aria-value${name}`))));
  const state = () => page.evaluate(() => [Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')), document.querySelector('.predict.asked')?.id]);
  // Each question that is open stops the run once.
  for (let [at, asked] = await state(); at === from; [at, asked] = await state()) {
    await page.locator('.scrubber').press(from < end ? 'ArrowRight' : 'ArrowLeft');
    await page.waitForFunction(([at, asked]) =>
      Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')) !== at || document.querySelector('.predict.asked')?.id !== asked, [at, asked ?? undefined]);
  }
}

for (const world of SAMPLED_WORLDS) {
  test(`${world}: a lesson steps forward, and a cell runs`, () =>
    open(lessonOf(world), async (page) => {
      await moves(page);
      const cell = page.locator('.prose > .cell').first();
      await cell.locator('textarea').press('Control+Enter');
      await cell.locator('header .chip', { hasText: /^done/ }).waitFor();
    }));
}

test('the shuffle laboratory finishes a run', () =>
  open('lab/shuffle/#trials=100000', async (page) => {
    await page.locator('.act-run').click();
    await page.locator('.trials-status .state', { hasText: /^done$/ }).waitFor({ timeout: 90_000 });
  }));

test('pasted JavaScript reaches neither stored work nor the server', () => open('lab/shuffle/?sandbox#trials=1000', (page) => assertContained(page, site)));

test('raising the utilisation in the load laboratory more than doubles the p99 latency', () =>
  open('lab/load/', async (page) => {
    const slowest = () => page.locator('.measured td b').nth(1).innerText().then((text) => Number(text.replace(',', '')));
    const before = await slowest();
    await page.getByRole('button', { name: 'Raise to 99% utilisation' }).click();
    await page.waitForFunction((before) => Number(document.querySelectorAll('.measured td b')[1].innerText.replace(',', '')) > 2 * before, before);
  }));

// This waits for animation frames, so it runs before another window can put its own in the background.
test('an object of a film travels', () =>
  open('lessons/two-leaders/', async (page) => {
    assert.ok(await page.evaluate(objectOnItsWay));
  }));

test('a page is interactive with storage blocked', () =>
  openFresh('lessons/new-leader/', moves, () => {
    Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('The operation is insecure.', 'SecurityError'); } });
  }));

test('programs without a content type run, and a missing one is reported', async () => {
  site.override = (path) => path.endsWith('.wasm') && { type: null };
  await openFresh('lessons/heap/', moves);
  site.override = (path) => /timers-.*\.wasm$/.test(path) && { status: 404 };
  await openFresh('lessons/heap/', (page) => page.locator('.notice', { hasText: 'The interactive part did not load' }).waitFor());
  site.override = () => undefined;
});

test('if the content security policy blocks WebAssembly, the page says that the browser is too old', () =>
  openFresh('lessons/new-leader/', (page) => page.locator('.notice', { hasText: 'This browser is too old' }).waitFor(), () => {
    WebAssembly.Module = function () { throw new WebAssembly.CompileError('blocked by CSP'); };
  }));

test('a saved track works with the server stopped', () => firefox.run(async (browser) => {
  const [page, own] = await Promise.all([browser.newPage(), host(deployment())]);
  await studyOffline(page, own).finally(() => Promise.all([page.close(), own.stop()]));
}));
