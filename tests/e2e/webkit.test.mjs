// The site in Safari's engine: a few worlds, including the one that needs WebAssembly SIMD, and a complete
// download.

import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { host } from './host.mjs';
import { launchWebkit } from './webkit.mjs';

let browser;
let site;
before(async () => {
  [browser, site] = await Promise.all([launchWebkit(), host()]);
  console.log(browser.version);
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

const place = () => Number(document.querySelector('.timeline').getAttribute('aria-valuenow'));

// Steps back by a command, which no question can block.
async function moves() {
  const from = await browser.run(place);
  assert.ok(from > 0, 'the page begins behind a command');
  await browser.run(() => document.querySelector('button[aria-label="Previous command"]').click());
  await browser.until((from) => Number(document.querySelector('.timeline').getAttribute('aria-valuenow')) === from - 1, from);
}

for (const lesson of ['majority-ok', 'inverted-index', 'elections', 'fair-shuffle', 'redis-lock']) {
  test(`${lesson} steps back`, async () => {
    await browser.open(`${site.url}lessons/${lesson}/`);
    await moves();
  });
}

test('a table is downloaded whole', async () => {
  await browser.open(`${site.url}lessons/snowflake/`);
  await moves();
  await browser.run(() => [...document.querySelectorAll('.take button')].find((button) => button.textContent.trim() === 'CSV').click());
  const found = () => readdirSync(browser.home, { recursive: true }).find((file) => file.endsWith('snowflake.csv'));
  for (let tries = 0; !found() && tries < 100; tries++) await new Promise((over) => setTimeout(over, 100));
  const table = readFileSync(join(browser.home, found()), 'utf8');
  assert.match(table, /^\ufeffno\.,process,/);
  assert.ok(table.endsWith('\n'), table);
});

test('the etcd playground answers at its terminal', async () => {
  await browser.open(`${site.url}lab/etcd/`);
  await moves();
  await browser.run(() => {
    const line = document.querySelector('#prompt-line');
    line.value = 'put fruit pear';
    line.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
  });
  await browser.until(() => document.querySelector('.terminal .screen').innerText.includes('put fruit pear'));
});
