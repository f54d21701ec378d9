// Types into each kind of field as a person does: key by key, with corrections. `fill` sets a whole value at once,
// and so misses a field that loses its focus or its caret when the page is redrawn.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { editorOf, readOnTo } from './reader.mjs';
import { drawn, reloads, visit } from './site.mjs';

const at = (selector) => (page) => page.locator(selector).first();
const labelled = (label) => (page) => page.getByLabel(label, { exact: true }).first();
const after = (act, find) => async (page) => {
  await act(page);
  return find(page);
};
const pressing = (name) => (page) => page.getByRole('button', { name }).first().click();
const readingTo = (selector) => after((page) => readOnTo(page.locator(selector).first()), at(selector));

const RAFT = readFileSync(new URL('../../crates/algorithms/raft/lab/src/go/example.go', import.meta.url));
const HISTORY = '0 :invoke :write [1 1]\n0 :ok :write [1 1]\n0 :invoke :read [2 nil]\n0 :ok :read [2 7]';
async function checkHistory(page) {
  await page.locator('#tv-paste').fill(HISTORY);
  await page.locator('#tv-paste').press('Enter');
}

// `key` submits the text. With `isKept`, or with another way to find the field again, a reload must keep it.
const FIELDS = [
  { name: 'a cell', path: 'lessons/revisions/', find: readingTo('#past textarea'), text: 'get limit', isKept: true },
  { name: 'an answer', path: 'lessons/fair-shuffle/', find: (page) => editorOf(page.locator('#mend')), text: 'swap(a, 0, 1);', isKept: true },
  { name: 'a predicted number', path: 'lessons/backpressure/', find: readingTo('.predict input[type=text]'), text: '1250' },
  { name: 'an exercise', path: 'lessons/build-timers/', find: at('#heap .bench-code textarea'), text: 'package heap', isKept: true },
  {
    name: 'a note', path: 'lessons/fair-shuffle/', text: 'ask Bo 张三', key: 'Escape', kept: (page) => page.locator('.my-note').filter({ hasText: 'ask Bo 张三' }).waitFor(),
    find: after(async (page) => { await page.locator('button:visible', { hasText: 'Add a note' }).first().click(); await page.locator('.note-here').first().click(); }, at('.my-note textarea')),
  },
  {
    name: 'the name of a run', path: 'lessons/revisions/', text: 'my run', key: 'Enter', kept: (page) => page.locator('.runs').filter({ hasText: 'my run' }).waitFor({ state: 'attached' }),
    find: after(async (page) => {
      await page.locator('#writes textarea').fill('put a 1');
      await page.locator('#writes textarea').press('Control+Enter');
      await page.locator('.runs summary').click();
      await pressing('Rename “Your run 1”')(page);
    }, labelled('Name of this run')),
  },
  { name: 'the prompt', path: 'play/etcd/', find: at('#prompt-line'), text: 'put pear 12', key: 'Enter', kept: (page) => page.locator('#terminal-screen').filter({ hasText: 'put pear 12' }).waitFor() },
  { name: 'a picture’s field', path: 'play/crawler/', find: at('input[data-example]'), text: 'green tea' },
  { name: 'a width of bits', path: 'lessons/snowflake-layout/', options: { details: true }, find: at('.stage .budget input'), text: '10' },
  { name: 'a session’s statement', path: 'play/transactions/', find: after(pressing('Open the sessions side by side'), at('.pic > .txn-picture textarea')), text: 'SELECT 12' },
  { name: 'a scenario', path: 'play/transactions/', find: after(pressing('Try every order of your own'), at('.orders dialog textarea')), text: '-- my own', isKept: true },
  { name: 'a shared text', path: 'play/crdt/', find: after(pressing(/editors/i), at('.pic textarea')), text: 'hello' },
  { name: 'your own text', path: 'play/search/', find: after((page) => page.getByText('Add your documents').click(), at('.own-text')), text: 'a red fox' },
  { name: 'a number in practice', path: 'practice/ids/?case=layout-l3-77-v1', find: at('.predict input[type=text]'), text: '41' },
  { name: 'the search', path: '', find: after((page) => page.keyboard.press('/'), at('dialog [role=combobox]')), text: 'raft log' },
  { name: 'the filter of lessons', path: 'lessons/', find: at('#filter'), text: 'clock roll' },
  { name: 'the filter of a reference', path: 'play/etcd/reference/', find: labelled('Filter'), text: 'lease' },
  { name: 'a shuffle’s code', path: 'lab/shuffle/#trials=100', find: at('.first-program textarea'), text: 'a.sort();', isKept: true },
  { name: 'a slider’s number', path: 'lab/shuffle/#trials=100', find: at('#n-number'), text: '52', key: 'Enter', isKept: true },
  { name: 'a count', path: 'lab/shuffle/#side=table&rows=a:1,b:2', find: labelled('Count, row 3'), text: '3283', isKept: true },
  { name: 'a tolerance', path: 'lab/shuffle/#side=table&rows=a:1,b:2', find: at('.table-input .option input'), text: '2.5%', isKept: true },
  { name: 'a trace', path: 'lab/trace/', find: at('#tv-paste'), text: '{"data": []}' },
  { name: 'a history', path: 'lab/history/', find: at('#tv-paste'), text: '0 :invoke :read nil' },
  { name: 'a history’s key', path: 'lab/history/', find: after(checkHistory, labelled('Key')), text: '12' },
  { name: 'its initial value', path: 'lab/history/', find: after(checkHistory, labelled('Initial value')), text: '17' },
  { name: 'a client’s code', path: 'lab/clients/', find: (page) => page.getByLabel('Your code'), text: 'package main', isKept: true },
  { name: 'its runs', path: 'lab/clients/', find: after((page) => page.getByText('Options').click(), labelled('Runs')), text: '125' },
  { name: 'the seeds of a Raft', path: 'lab/raft/', find: after((page) => page.locator('input[type=file]:not([webkitdirectory])').first().setInputFiles({ name: 'raft.go', mimeType: 'text/plain', buffer: RAFT }), labelled('Seeds')), text: '125' },
];

// Leaves out the second character, adds a wrong one at the end, and then mends both.
async function typeWithCorrections(page, field, text) {
  await field.click();
  await page.keyboard.press('Control+a');
  const key = async (name) => {
    await page.keyboard.press(name);
    await drawn(page);
  };
  const type = async (letters) => {
    for (const letter of letters) {
      await page.keyboard.type(letter);
      await drawn(page);
    }
  };
  await type(`${text[0]}${text.slice(2)}9`);
  await key('Backspace');
  for (let left = text.length - 2; left > 0; left--) await page.keyboard.press('ArrowLeft');
  await type(`9${text[1]}`);
  for (const name of ['ArrowLeft', 'Backspace']) await key(name);
}

for (const { name, path, options = {}, find, text, key, isKept, kept } of FIELDS) {
  test(`${name} takes its text key by key`, () =>
    visit(path, options, async (page) => {
      const field = await find(page);
      await typeWithCorrections(page, field, text);
      assert.equal(await field.inputValue(), text);
      assert.ok(await field.evaluate((field) => field === document.activeElement), 'it has the focus');
      if (key) await page.keyboard.press(key);
      if (!isKept && !kept) return;
      await drawn(page);
      await page.locator('html:not([data-unsaved])').waitFor();
      await reloads(page, () => page.evaluate(() => location.reload()));
      if (kept) return kept(page);
      await page.waitForFunction(([field, text]) => field.value === text, [await (await find(page)).elementHandle(), text]);
    }));
}
