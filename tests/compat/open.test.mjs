// Opens everything that earlier releases stored on the built site. open.mjs says what is compared; README.md what the files hold.

import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { chromiumPath } from '../e2e/browser.mjs';
import { serve } from '../e2e/site.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

for (const { name } of readdirSync(here('.'), { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
  test(`what was stored with ${name} opens completely`, async () => {
    const server = await serve();
    // open.mjs takes Playwright from the folder that it runs in.
    const options = { cwd: here('../e2e'), env: { ...process.env, CHROMIUM: chromiumPath() } };
    const [error, report] = await new Promise((ended) => {
      execFile(process.execPath, [here('open.mjs'), here(name), server.url], options, (...result) => ended(result));
    });
    await server.stop();
    assert.match(report, /^[1-9]\d* passed, 0 failed$/m, `${report}${error?.message ?? ''}`);
  });
}
