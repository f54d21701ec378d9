// Opens what earlier releases stored on the built site. sample.mjs chooses what tests/stored_work cannot check natively.
// COMPAT_ALL=1 opens every entry. open.mjs says what is compared; README.md what the files hold.

import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { launch, SHORT_VISITS } from '../e2e/browser.mjs';
import { serve } from '../e2e/site.mjs';
import { newTab, openAll } from './open.mjs';
import { sample, writeEntries } from './sample.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

const RELEASES = readdirSync(here('.'), { withFileTypes: true }).filter((entry) => entry.isDirectory()).map(({ name }) => name);
const SAMPLE = process.env.COMPAT_ALL === '1' ? undefined : sample(RELEASES.map(here));
// Beside the checkout's other build products, because a notebook's path must be relative.
const SAMPLE_FOLDER = here('../../target/compat');

// The releases share the tabs, because each tab compiles the program for itself. One works while the other waits for its page.
let browser;
let server;
let tabs;
before(async () => {
  server = await serve();
  browser = await launch(SHORT_VISITS);
  tabs = [await newTab(browser), await newTab(browser)];
});
after(async () => {
  await browser?.close();
  await server?.stop();
});

for (const name of RELEASES) {
  test(`what was stored with ${name} opens`, async (t) => {
    const folder = SAMPLE ? join(SAMPLE_FOLDER, name) : here(name);
    const entries = SAMPLE?.filter(({ folder }) => folder === here(name));
    if (entries) writeEntries(entries, folder);
    const only = entries?.map(({ file }) => basename(file, '.json')) ?? [];
    const failures = [];
    const { passed } = await openAll(tabs, folder, server.url, (failure) => failures.push(failure), only);
    assert.deepEqual(failures, []);
    assert.ok(passed > 0);
    t.diagnostic(`${passed} pages, of ${only.join(', ') || 'every entry'}`);
  });
}
