// Opens everything that earlier releases stored on the built site. open.mjs says what is compared; README.md what the files hold.

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { launch, SHORT_VISITS } from '../e2e/browser.mjs';
import { serve } from '../e2e/site.mjs';
import { newTab, openAll } from './open.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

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

for (const { name } of readdirSync(here('.'), { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
  test(`what was stored with ${name} opens completely`, async (t) => {
    const failures = [];
    const { passed } = await openAll(tabs, here(name), server.url, (failure) => failures.push(failure));
    assert.deepEqual(failures, []);
    assert.ok(passed > 0);
    t.diagnostic(`${passed} pages`);
  });
}
