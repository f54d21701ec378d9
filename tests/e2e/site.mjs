// The harness of the browser tests: serves the built site on loopback below a sub-path, starts a browser, and fails a visit
// on any error.
//
//   await visit('lessons/fair-shuffle/', { theme: 'dark', width: 390 }, async (page) => { .. });
//
// A visit starts with empty storage and passes Playwright's page to the test. It fails if the page
// logged an error or a warning, threw, had a request fail, or contacted another origin. A failed visit saves a screenshot
// in target/e2e.
//
// The server is xtask's own; the program is taken from XTASK, as `cargo xtask test` sets it, else run through cargo.

import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { after } from 'node:test';
import assert from 'node:assert/strict';
import { violationsOf } from './axe.mjs';
import { launch, SHORT_VISITS, within } from './browser.mjs';
import { endVisit, printTimes, startVisit, timed } from './times.mjs';
import { openWindow, paint, pendingRequests, releaseWindow } from './windows.mjs';

export { resize } from './windows.mjs';

const ROOT = resolve(dirname(fileURLToPath(import.meta.url)), '../..');

// The folder that is tested, and the path that it is served below: never the root, so that an absolute URL is found.
export const DIST = process.env.SITE_DIR ?? join(ROOT, 'dist');
const PREFIX = '/some/sub/path/';

export const LANGUAGES = ['en', 'zh'];
export const THEMES = ['light', 'dark'];
export const WIDTHS = [320, 768, 1280];
// The part of a phone's screen that its browser leaves to the page.
export const PHONE = { width: 390, height: 664 };

// The paths of all pages, from the site's root: '', 'zh/', 'lessons/fair-shuffle/'; '404.html' stands for itself.
export function pages() {
  return files().filter((path) => /(^|\/|\.html)$/.test(path) && !path.startsWith('assets/'));
}

// The paths of all files of the site. A folder's path stands for its `index.html`.
let paths;
export function files() {
  paths ??= readdirSync(DIST, { recursive: true })
    .filter((file) => !/(^|[/\\])\./.test(file) && statSync(join(DIST, file)).isFile())
    .map((file) => file.split(sep).join('/').replace(/(^|\/)index\.html$/, '$1'))
    .sort();
  return paths;
}

// The HTML of a page, as built.
export function source(path) {
  return readFileSync(join(DIST, path.replace(/(^|\/)$/, '$1index.html')), 'utf8');
}

// The current lessons, in the curriculum's order: `lessons/fair-shuffle/`. Retired lessons keep their pages, but are not listed.
export function lessons() {
  const listed = [...source('lessons/').matchAll(/href="\.\.\/(lessons\/[a-z0-9-]+\/)"/g)].map(([, path]) => path);
  return [...new Set(listed)];
}

// The IDs of the retired lessons.
export function retiredLessons() {
  const listed = lessons();
  return pages().filter((path) => !listed.includes(path)).flatMap((path) => path.match(/^lessons\/([^/]+)\/$/)?.[1] ?? []);
}

// All pages except those of retired lessons.
export function current() {
  const listed = lessons();
  return pages().filter((path) => !/lessons\/./.test(path) || listed.includes(path.replace(/^zh\//, '')));
}

// Call before the first visit to measure speed: the browser then runs with V8's default settings, and the server compresses
// as a host would. Tests use a low level, because each of their servers compresses the whole site again.
let isTimed = false;
export function useRealisticSettings() {
  isTimed = true;
}

// Starts a server of a folder; `stop()` ends it. `port` lets a server come back at the same address.
export async function serve(folder = DIST, port = 0) {
  const args = ['serve', '--no-build', '--dir', folder, '--prefix', PREFIX, '--port', String(port), ...(isTimed ? [] : ['--brotli', '1'])];
  const [program, ...before] = process.env.XTASK ? [process.env.XTASK] : ['cargo', 'run', '-q', '-p', 'xtask', '--'];
  const server = spawn(program, [...before, ...args], { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] });
  const url = await new Promise((found, failed) => {
    let text = '';
    server.stdout.on('data', (data) => {
      text += data;
      const match = text.match(/serving (http:\S+)\n/);
      if (match) found(match[1]);
    });
    server.on('error', failed);
    server.on('exit', (code) => failed(new Error(`the server ended with ${code}: ${text}`)));
  });
  const ended = new Promise((resume) => server.on('exit', resume));
  return {
    url,
    port: Number(new URL(url).port),
    async stop() {
      server.kill();
      await ended;
    },
  };
}

// One server and one browser per process, each started on demand. A visit of another server needs no built site.
const started = {};

// Runs even if one of the two failed to start, since the other would keep the process alive.
after(async () => {
  printTimes();
  await started.browser?.then((browser) => browser.close(), () => {});
  await started.server?.then((server) => server.stop(), () => {});
});

// The address of a path below the site's root.
export async function address(path = '') {
  started.server ??= serve();
  return new URL(path, (await started.server).url).href;
}

// Opens a page of the site, runs `body`, and fails if the page reported any error.
//
// Options: theme 'light' or 'dark'; width and height in px; javascript false; language of the browser; touch true;
// motion true; stored: initial localStorage entries; init: a script to run before the page's own; serviceWorkers
// 'allow', only to test them, since they keep files between pages; expected: patterns of errors that this test provokes;
// url: the site's address on another server; patience: the timeout of `body`, in ms; fresh true: use a new browser
// context, for a `body` that leaves state behind; withoutProgram true: see `settled`; details true: show the stage's complete
// drawing instead of a panel; painted true: for a `body` that takes screenshots; mustFail true: the failure is expected, so save no screenshot.
export async function visit(path, options, body) {
  startVisit();
  started.browser ??= launch(isTimed ? [] : SHORT_VISITS);
  const [browser, site] = await Promise.all([started.browser, options.url ?? address()]);
  const complaints = [];
  // Playwright's script that blocks service workers throws in a sandboxed frame. It has no file name, unlike ours.
  const inSandbox = /read the 'serviceWorker' property.*\n +at <anonymous>/;
  const expected = [/Service Worker registration blocked by Playwright/, inSandbox, ...(options.expected ?? [])];
  const complain = (text) => {
    if (!expected.some((pattern) => pattern.test(text))) complaints.push(text);
  };
  const window = await openWindow(browser, new URL(site).origin, { painted: isTimed, ...options }, complain);
  const { context, page } = window;
  try {
    await page.goto(new URL(path, site).href, { waitUntil: 'load' });
    if (options.javascript ?? true) await settled(page, options);
    if (options.details) await showView(page);
    const result = await timed('other', () => within(options.patience ?? 60_000, body(page)));
    // A round trip delivers the page's pending console messages.
    if (options.javascript ?? true) await page.evaluate(() => 0);
    assert.deepEqual(complaints, [], `complaints of ${path || 'the first page'}`);
    assert.deepEqual(await context.cookies(), [], 'cookies');
    await releaseWindow(window);
    return result;
  } catch (error) {
    if (!options.mustFail) await saveScreenshot(page, path);
    if (complaints.length > 0) error.message += `\ncomplaints: ${complaints.join('\n  ')}`;
    // An expected failure leaves a working window.
    await (options.mustFail ? releaseWindow(window) : context.close());
    throw error;
  } finally {
    endVisit();
  }
}

// Advances with a player key, past any questions, each of which stops the run once. Returns the number of stops.
export async function goOn(page, key = 'ArrowRight') {
  const slider = page.locator('.scrubber');
  const at = () => page.evaluate(() => [document.querySelector('.scrubber').getAttribute('aria-valuenow'), document.querySelector('.predict.asked')?.id]);
  const [from] = await at();
  for (let stops = 0; ; stops += 1) {
    const [, asked] = await at();
    await slider.press(key);
    await page.waitForFunction(([from, asked]) =>
      document.querySelector('.scrubber').getAttribute('aria-valuenow') !== from || document.querySelector('.predict.asked')?.id !== asked, [from, asked]);
    if ((await at())[0] !== from) return stops;
  }
}

// Chooses a view of the stage by its label; by default the last, which is the complete drawing.
export async function showView(page, label) {
  await page.evaluate(async (label) => {
    const more = document.querySelector('#more-button');
    // On a busy machine, a render can take several tasks.
    const toggle = async (isOpen) => {
      more.click();
      while (Boolean(document.querySelector('.popup')) !== isOpen) await new Promise((resolve) => setTimeout(resolve));
    };
    await toggle(true);
    const select = document.querySelector('.popup select');
    select.selectedIndex = label ? [...select.options].findIndex((option) => option.label === label) : select.length - 1;
    select.dispatchEvent(new Event('change', { bubbles: true }));
    await toggle(false);
  }, label);
  await drawn(page);
}

// Waits until the program is ready or has failed, no request is pending, and two frames have been drawn. Needs JavaScript.
export async function settled(page, { withoutProgram = false, patience = 30_000 } = {}) {
  // The program loads after the first paint, and is ready once it has hydrated. A test that blocks it passes `withoutProgram`.
  const started = within(withoutProgram ? 5_000 : Math.max(patience, 30_000), programSettled(page));
  await (withoutProgram ? started.catch(() => {}) : started);
  const underway = pendingRequests(page);
  const deadline = Date.now() + 30_000;
  do {
    while (underway.size > 0) {
      assert.ok(Date.now() < deadline, `still pending after 30 s: ${[...underway].map((request) => request.url()).join(', ')}`);
      await new Promise((resume) => setTimeout(resume, 10));
    }
    await drawn(page);
  } while (underway.size > 0);
}

// Follows redirects. `waitForFunction` would too, but it first compiles Playwright's selector engine in the page.
async function programSettled(page) {
  try {
    await page.evaluate(() => globalThis.programSettled);
  } catch (error) {
    if (!/Execution context was destroyed/.test(error.message)) throw error;
    await programSettled(page);
  }
}

// `page.route` for a page that is already open. Chromium tells the page of a route later than it answers, so on a busy machine
// the next request could slip past.
export async function routeNow(page, pattern, handler) {
  await page.route(pattern, handler);
  await page.route(/\?routed$/, (route) => route.fulfill({ body: 'routed' }));
  await page.evaluate(async () => {
    while (await (await fetch('?routed')).text() !== 'routed');
  });
}

// Makes the downloads that match fail, until `page.unrouteAll`.
export const failDownloads = (page, pattern) => routeNow(page, pattern, (route) => route.abort());

// Runs `act`, which reloads the page, and waits for the new page. A load event would not tell the two loads apart.
export async function reloads(page, act) {
  await page.evaluate(() => { globalThis.isFormer = true; });
  await act();
  await page.waitForFunction(() => !globalThis.isFormer && document.readyState === 'complete');
  await settled(page);
}

// Waits for fonts, the stage's drawing and two frames, after a change of size or theme.
export async function drawn(page) {
  await page.evaluate(async () => {
    await document.fonts.ready;
    // This sentence stands in for a drawing that is being downloaded.
    while (document.querySelector('.pic > p.ui')) await new Promise(requestAnimationFrame);
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  });
}

async function saveScreenshot(page, path) {
  const folder = join(ROOT, 'target/e2e');
  mkdirSync(folder, { recursive: true });
  const name = (path || 'first-page').replace(/[^a-z0-9]+/gi, '-');
  // A page that hangs does not answer.
  await within(30_000, paint(page).then(() => page.screenshot({ path: join(folder, `${name}.png`), fullPage: true }))).catch(() => {});
}

// The rules of axe whose result depends on the theme, and on the width.
export const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];
export const LAYOUT_RULES = ['scrollable-region-focusable', 'target-size'];

// Fails if axe-core finds a violation. `what` labels the failure.
// `rules` limits the run to those rules.
export async function assertAccessible(page, what, rules) {
  const violations = await timed('axe', () => violationsOf(page, rules));
  assert.equal(violations.length, 0, `axe: ${what}\n${violations.join('\n')}`);
}

// Runs all rules in the light theme, and the colour rules in the dark one. Ends in the light theme.
export async function assertAccessibleInBothThemes(page, what) {
  await page.emulateMedia({ colorScheme: 'dark' });
  await assertAccessible(page, `${what}, dark`, COLOUR_RULES);
  await page.emulateMedia({ colorScheme: 'light' });
  await assertAccessible(page, `${what}, light`);
}

// Fails if the page has to be scrolled sideways.
export async function assertFits(page, what) {
  const { content, window } = await page.evaluate(() => ({
    content: document.scrollingElement.scrollWidth,
    window: document.documentElement.clientWidth,
  }));
  assert.ok(content <= window, `${what}: content is ${content} px wide in a window of ${window} px`);
}
