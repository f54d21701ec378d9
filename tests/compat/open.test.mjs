// Opens what earlier releases stored on the built site: one entry of each kind, and all that tests/stored_work cannot check natively.
// COMPAT_ALL=1 opens every entry. open.mjs says what is compared; README.md what the files hold.

import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { after, before, test } from 'node:test';
import assert from 'node:assert/strict';
import { launch, SHORT_VISITS } from '../e2e/browser.mjs';
import { serve } from '../e2e/site.mjs';
import { newTab, openAll } from './open.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

const isPlayground = (path) => /^(zh\/)?play\//.test(path);

// Whether a recorded page has facts that only a browser shows: home and the laboratories, which have no cells; the timeline's axis;
// the tabs of forks; "Try every order"; the editors in a playground's picture; exercises and notes, which load optional parts;
// the workbench's calls and earlier versions; and "Follow the text".
const needsBrowser = ([path, was]) =>
  !was.cells || was.byTime || was.runs || was.orders || was.exercises || was.notes || was.calls || was.earlier || was.still
  || (isPlayground(path) && was.cells.length > 0);

// What an entry is an example of: each form of stored work, on its kind of page. An embedded run looks the same on every kind.
function kindsOf(entry) {
  const paths = Object.keys(entry.shown);
  if (paths.length > 1) return [];
  const [path] = paths;
  const page = isPlayground(path) ? 'playground' : path.replace(/lessons\/.*/, 'lessons');
  const kinds = ['link', 'stored', 'notebook'].filter((form) => entry[form]).map((form) => `${page} ${form}`);
  return entry.embed ? [...kinds, 'embed'] : kinds;
}

// The kinds that the releases so far have covered. The native test opens every release's form of each; a browser adds only that the
// page reads its link, storage or file, which does not depend on who wrote them.
const covered = new Set();

// The names of the entries that need a browser, and then of one for each kind that is still missing.
function sample(folder) {
  const entries = readdirSync(folder).filter((file) => file.endsWith('.json') && !file.includes('.notebook.')).sort().map((file) => {
    const entry = JSON.parse(readFileSync(join(folder, file), 'utf8'));
    return { name: basename(file, '.json'), kinds: kindsOf(entry), isNeeded: Object.entries(entry.shown).some(needsBrowser) };
  });
  const chosen = entries.filter(({ isNeeded }) => isNeeded);
  const isMissing = (kind) => !covered.has(kind) && !chosen.some(({ kinds }) => kinds.includes(kind));
  // An entry with more kinds goes first, since it may save another.
  for (const entry of entries.toSorted((a, b) => b.kinds.length - a.kinds.length)) {
    if (entry.kinds.some(isMissing)) chosen.push(entry);
  }
  for (const kind of chosen.flatMap(({ kinds }) => kinds)) covered.add(kind);
  return chosen.map(({ name }) => name);
}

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
  test(`what was stored with ${name} opens`, async (t) => {
    const only = process.env.COMPAT_ALL === '1' ? [] : sample(here(name));
    const failures = [];
    const { passed } = await openAll(tabs, here(name), server.url, (failure) => failures.push(failure), only);
    assert.deepEqual(failures, []);
    assert.ok(passed > 0);
    t.diagnostic(`${passed} pages, of ${only.join(', ') || 'every entry'}`);
  });
}
