// Launches Chromium (from PATH or CHROMIUM) with the flags that it needs in a container, and Firefox (from PATH or FIREFOX).
//
// Chromium's headless shell is preferred: it is the same engine, and opens a page in half the time.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, firefox } from 'playwright-core';

const FLAGS = ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-extensions',
  '--disable-default-apps'];

// A test leaves its page before V8's optimising JavaScript compilers pay off. Benchmarks launch without these flags.
export const SHORT_VISITS = ['--js-flags=--no-turbofan --no-maglev --no-flush-bytecode --single-threaded-gc --min-semi-space-size=32'];

// `more` are additional flags. Only the full browser has a back/forward cache.
export function launch(more = [], { hasBackForwardCache = false } = {}) {
  const cache = hasBackForwardCache ? { executablePath: process.env.CHROMIUM ?? which('chromium'), ignoreDefaultArgs: ['--disable-back-forward-cache'] } : {};
  return chromium.launch({ executablePath: chromiumPath(), args: [...FLAGS, ...more], ...cache });
}

// Drives a stock Firefox over WebDriver BiDi. Playwright's default protocol needs a patched build.
export function launchFirefox() {
  // As root, Firefox refuses to start with another user's HOME, which is what a container on GitHub has.
  const home = mkdtempSync(join(tmpdir(), 'firefox-'));
  process.once('exit', () => rmSync(home, { recursive: true, force: true, maxRetries: 3 }));
  const executablePath = process.env.FIREFOX ?? which('firefox-esr', 'firefox');
  return firefox.launch({ channel: 'moz-firefox', executablePath, env: { ...process.env, HOME: home } });
}

export class Stalled extends Error {}

// Playwright's timeouts do not cover a script that hangs in the page.
export async function within(ms, work) {
  let timer;
  const late = new Promise((_, failed) => {
    timer = setTimeout(() => failed(new Stalled(`not done within ${ms / 1000} s`)), ms);
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}

// Call after the last test. It ends the process even if a browser that failed to start or to close would keep it alive.
export function exitSoon() {
  setTimeout(() => process.exit(), 15_000).unref();
}

export function chromiumPath() {
  return process.env.CHROMIUM ?? which('chromium-headless-shell', 'chromium');
}

// The path of the first of these programs that is installed.
function which(...names) {
  return execFileSync('sh', ['-c', names.map((name) => `command -v ${name}`).join(' || ')], { encoding: 'utf8' }).trim();
}
