// The site in Safari's engine: a sample of the worlds, including the one that needs WebAssembly SIMD, and a download.
// Chromium covers every world.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { exitSoon } from './browser.mjs';
import { host } from './host.mjs';
import { objectOnItsWay } from './travel.mjs';
import { launchWebkit } from './webkit.mjs';

let browser;
let site;
before(async () => {
  [browser, site] = await Promise.all([launchWebkit(), host()]);
  console.log(browser.version);
});
after(async () => {
  exitSoon();
  await browser?.close();
  await site?.stop();
});

const position = () => Number(document.querySelector('.scrubber').getAttribute('aria-valuenow'));
const press = (key) => document.querySelector('.scrubber').dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));

// Steps back by a command, which no question can block.
async function stepBack() {
  const from = await browser.run(position);
  assert.ok(from > 0, 'the page starts after its first command');
  await browser.run(press, 'ArrowLeft');
  await browser.until((from) => Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')) === from - 1, from);
}

// The tests share the browser's storage, so each needs its own page: a saved position would replace the one that it read.
const opened = new Set();
function open(path) {
  assert.ok(!opened.has(path), `another test has opened ${path}`);
  opened.add(path);
  return browser.open(`${site.url}${path}`);
}

const SAMPLE = ['lessons/majority-ok/', 'lessons/inverted-index/', 'lessons/two-leaders/', 'lessons/fair-shuffle/', 'lessons/redis-lock/'];

for (const lesson of SAMPLE) {
  test(`${lesson}, as a sample, steps back`, async () => {
    await open(lesson);
    await stepBack();
  });
}

test('an object of a film travels', async () => {
  await open('lessons/log-replication/');
  await browser.until(() => document.querySelector('.scene'));
  await stepBack();
  await browser.run(press, 'ArrowRight');
  assert.ok(await browser.run(objectOnItsWay));
});

test('a table is downloaded completely', async () => {
  await open('lessons/clock-back/');
  await stepBack();
  await browser.run(() => document.querySelector('.export-button').click());
  await browser.until(() => document.querySelector('.export-menu'));
  await browser.run(() => [...document.querySelectorAll('.take button')].find((button) => button.textContent.trim() === 'CSV').click());
  // The file is there before its text is.
  const downloaded = () => {
    const file = readdirSync(browser.home, { recursive: true }).find((file) => file.endsWith('clock-back.csv'));
    return file ? readFileSync(join(browser.home, file), 'utf8') : '';
  };
  for (let tries = 0; !downloaded() && tries < 100; tries++) await new Promise((over) => setTimeout(over, 100));
  const table = downloaded();
  assert.match(table, /^\ufeffno\.,process,/);
  assert.ok(table.endsWith('\n'), table);
});

test('the etcd playground runs a command from its terminal', async () => {
  await open('lab/etcd/');
  await stepBack();
  await browser.run(() => {
    const line = document.querySelector('#prompt-line');
    line.value = 'put fruit pear';
    line.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
  });
  await browser.until(() => document.querySelector('.terminal .screen').innerText.includes('put fruit pear'));
});

test('in a narrow window, the stage goes to the figure that you scroll to', async () => {
  await browser.resize({ width: 500, height: 700 });
  await open('lessons/revisions/');
  await browser.run(() => document.querySelector('[data-slot=deleted]').scrollIntoView({ block: 'center' }));
  await browser.until(() => document.querySelector('[data-slot=deleted] .stage .scene')?.getScreenCTM().a > 0.95);
});
