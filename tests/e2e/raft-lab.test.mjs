// The Raft laboratory: the search, the replay, the ways to open files, refusals, stopping and privacy.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assertAccessible, assertFits, routeNow, visit } from './site.mjs';

const PATH = 'lab/raft/';
const CORRECT = readFileSync(new URL('../../crates/algorithms/raft/lab/src/go/example.go', import.meta.url), 'utf8');
// The example `forgets-vote`: the line that saves the vote is gone.
const BUGGY = CORRECT.replace(/(rf\.votedFor = args\.From\n).*/, '$1');

const choose = (page, content, name = 'raft.go') =>
  page.getByLabel('Choose files').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
const shows = (page, selector, hasText) => page.locator(selector).filter({ hasText }).first().waitFor({ timeout: 50_000 });
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const withCores = (count) => ({ init: `Object.defineProperty(navigator, 'hardwareConcurrency', { value: ${count} })` });

test('the example fails at the same case on any number of workers, and one timeline drives its replay', async () => {
  const search = async (page) => {
    await press(page, 'Does not persist its vote');
    await page.locator('.rl-timeline').waitFor({ timeout: 50_000 });
    return [new URL(page.url()).hash, await page.locator('.rl-scenarios').innerText(), await page.locator('.rl-faults').innerText()];
  };
  const alone = await visit(PATH, withCores(1), search);
  assert.match(alone[0], /^#example=forgets-vote&scenario=[a-z-]+&seed=\d+$/);

  await visit(PATH, { ...withCores(3), motion: true }, async (page) => {
    assert.deepEqual(await search(page), alone);
    await shows(page, '.rl-replay h3', 'Election Safety');
    await shows(page, '.rl-command', `--seed ${alone[0].split('=').at(-1)}`);
    assert.equal(await page.locator('.rl-replay a[href*="lessons/new-leader/"]').count(), 1);
    await page.locator('.rl-found[aria-current]').waitFor();
    await assertAccessible(page, 'the violation');

    await press(page, 'Previous fault');
    await page.locator('.rl-fault[aria-current]').waitFor();
    await press(page, 'Next event');
    await page.locator('.rl-picture .previous-frame').waitFor();
    await page.getByRole('combobox', { name: 'Show' }).selectOption('Messages');
    await page.getByRole('slider', { name: 'Timeline' }).focus();
    await page.keyboard.press('Home');
    for (let steps = 0; steps < 20 && (await page.locator('.rl-details dt').count()) === 0; steps++) await page.keyboard.press('ArrowRight');
    await shows(page, '.rl-details dt', 'Term');
    await shows(page, '.rl-source [aria-current]', 'Call(');
    await press(page, 'Go to the finding');
    await page.locator('.rl-found[aria-current]').waitFor();
    await shows(page, '.rl-variables th', 'votedFor');
  });
});

test('your own code stays private and stays text, and its failing case runs first after a fix', () =>
  visit(PATH, {}, async (page) => {
    const secret = '<img src=secret>';
    const requests = [];
    page.on('request', (request) => requests.push(`${request.method()} ${request.url()} ${request.postData() ?? ''}`));

    await choose(page, `${CORRECT}var broken int = "${secret}"\n`);
    await shows(page, '[role=alert]', `raft.go:${CORRECT.split('\n').length} var broken int = "${secret}"`);
    await choose(page, 'PK', 'lab.zip');
    await shows(page, '[role=alert]', 'Unpack an archive first');
    await choose(page, Buffer.alloc(8_000_001));
    await shows(page, '[role=alert]', '8 MB');

    // A folder with a file as Notepad saves it, and files that must not be read.
    const folder = mkdtempSync(join(tmpdir(), 'raft-'));
    try {
      for (const name of ['raft', '.git']) mkdirSync(join(folder, name));
      writeFileSync(join(folder, 'raft/raft.go'), `\uFEFF${BUGGY}// ${secret}\n`.replaceAll('\n', '\r\n'), 'utf16le');
      for (const name of ['raft/test_test.go', '.git/pack.go']) writeFileSync(join(folder, name), Buffer.alloc(8_000_001));
      await page.getByLabel('Choose a folder').setInputFiles(folder);
      await shows(page, '.rl-program', 'raft/raft.go');
    } finally {
      rmSync(folder, { recursive: true });
    }
    await page.locator('.rl-timeline').waitFor({ timeout: 50_000 });
    assert.match(new URL(page.url()).hash, /^#scenario=[a-z-]+&seed=\d+$/);
    const kept = await page.evaluate(() => JSON.stringify([history.state, { ...localStorage }, { ...sessionStorage }]));

    await page.getByLabel('Seeds').fill('1');
    await page.keyboard.press('Tab');
    await choose(page, CORRECT);
    await shows(page, '.rl-status', 'ran first, and passed');
    await shows(page, '.rl-status', 'Passing is not a proof');
    assert.equal(await page.locator('.rl-replay').count(), 0);

    assert.ok(!/secret|votedFor/.test(kept));
    assert.deepEqual(requests.filter((it) => !/^GET \S+\/assets\/[\w.-]+ $/.test(it)), [], 'only the worker is fetched');
  }));

test('the local folder waits until you run it, a search stops at once, and a link replays a case on a small Chinese screen', () =>
  visit(`zh/${PATH}`, { width: 320, theme: 'dark' }, async (page) => {
    const follow = (hash) => page.evaluate((hash) => void (location.hash = hash), hash);
    await routeNow(page, '**/lab/raft/files.json', (route) => route.fulfill({ json: [{ path: 'raft.go', text: CORRECT }] }));
    await follow('local');
    await page.getByLabel('种子数').fill('10000');
    assert.equal(await page.locator('.rl-scenarios').count(), 0);
    await press(page, '运行');
    await shows(page, '.rl-status', /已运行 [1-9]/);
    await press(page, '停止');
    await page.getByRole('progressbar').waitFor({ state: 'detached', timeout: 2_000 });
    await shows(page, '.rl-status', '通过测试不等于证明正确');

    await follow('local&scenario=elections&seed=2');
    await page.locator('.rl-compact .compact-box').waitFor({ timeout: 50_000 });
    await shows(page, '.rl-replay', '这次运行没有发现问题');
    await assertFits(page, 'the replay');
    await assertAccessible(page, 'the replay');

    await follow('scenario=none&seed=1');
    await shows(page, '[role=alert]', '场景不存在');
  }));

test('a dropped folder is read, Enter starts a search, and a worker that dies is our limit', () =>
  visit(PATH, { ...withCores(1), expected: [/out of memory/] }, async (page) => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-'));
    try {
      mkdirSync(join(folder, 'raft'));
      writeFileSync(join(folder, 'raft/raft.go'), CORRECT);
      const devtools = await page.context().newCDPSession(page);
      const { x, y } = await page.locator('.tv-input').boundingBox();
      const data = { items: [], files: [folder], dragOperationsMask: 1 };
      for (const type of ['dragEnter', 'dragOver', 'drop']) await devtools.send('Input.dispatchDragEvent', { type, x: x + 5, y: y + 5, data });
      await shows(page, '.rl-program', 'raft/raft.go');
    } finally {
      rmSync(folder, { recursive: true });
    }
    await page.getByLabel('Seeds').fill('10000');
    await page.keyboard.press('Enter');
    await shows(page, '.rl-status', /^Running…[1-9]\d* of \d\d,\d{3} runs/);

    await page.workers().at(-1).evaluate(() => void setTimeout(() => { throw new Error('out of memory'); }));
    await shows(page, '.tv-note', 'says nothing about your Raft');
    await press(page, 'Stop');
    await shows(page, '.rl-status', 'No violation');
  }));
