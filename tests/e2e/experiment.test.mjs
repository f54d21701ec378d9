// Experiments: the workers, the controls and the exports. Their results and their edits are tested natively.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { PHONE, assertAccessible, assertFits, reloads, visit } from './site.mjs';

const LESSON = 'lessons/load-balancing/';

/** The address of a version of the lesson's experiment. */
const linked = (fields) => `${LESSON}#experiment=curve.2.${encodeURIComponent(fields).replace(/[.!*~()]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)}.1`;
const SMALL = 'run:\n  a random\n  load 80%\n  run 2s\nvary: load {0,50,90}%\nmeasure: a.p99\nover: 3 seeds';

const rows = (block) => block.locator('.numbers tbody tr').evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent)));
const done = (block, runs) => block.getByRole('button', { name: `${runs} done` }).waitFor();
const live = (page, id) => page.locator(`#${id}:has(.experiment-chart > svg:only-child)`);
const hasPart = (page) => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => /experiment[^/]*\.wasm/.test(name)));

async function saved(page, press) {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return readFileSync(await download.path());
}

test('a lesson draws its recorded chart without JavaScript', () =>
  visit(LESSON, { javascript: false }, async (page) => {
    await page.evaluate(() => document.querySelectorAll('details').forEach((fold) => { fold.open = true; }));
    assert.match(await page.locator('#curve .experiment-commands').innerText(), /load 50 to 95%/);
    assert.match(await page.locator('#curve svg').last().textContent(), /p99 latency, ms[^]*Utilisation[^]*least-conn/);
  }));

test('the keyboard reaches a point, whose runs the workers make as the program has recorded them', () =>
  visit(`${LESSON}#curve`, {}, async (page) => {
    const block = live(page, 'curve');
    await block.locator('.experiment-chart').focus();
    const [[, recorded]] = await rows(block);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    const title = page.locator('.stage .lesson-run');
    await title.getByText(/random at Utilisation 50%: .* in the .*middle .*of 20 runs/).waitFor();
    await block.getByRole('button', { name: 'Stop' }).click();
    assert.equal((await rows(block))[0][1], recorded);
    const [, low, high] = /\((\S+) to (\S+)\)/.exec(recorded).map(Number);
    const value = async () => Number(/: ([\d.]+) ms/.exec(await title.textContent())[1]);
    assert.ok(await value() > low && await value() < high);
    await block.getByRole('button', { name: 'Show the worst' }).click();
    await title.getByText(/the worst of 20 runs/).waitFor();
    assert.ok(await value() >= high);
    assert.equal(await page.evaluate(() => localStorage.getItem('lockstep.work.load-balancing')?.includes('mine') ?? false), false);
  }));

test('a link opens its chart, which counts the refused runs, and an edit of it is saved', () =>
  visit(linked(SMALL), PHONE, async (page) => {
    const block = live(page, 'curve');
    await done(block, 9);
    assert.deepEqual((await rows(block))[0], ['0%', 'none, 3 without a value']);
    assert.match(await block.locator('.experiment-failures').textContent(), /No value in 3 of 9 runs.*load 0%/);
    await block.getByRole('button', { name: 'random', exact: true }).click();
    const values = block.getByLabel('Values in place of random');
    assert.match(await values.inputValue(), /^random, .*p2c/);
    await values.fill('random, 7');
    await page.keyboard.press('Enter');
    assert.match(await block.getByRole('alert').textContent(), /one word/);
    await assertFits(page, 'an open form');
    await assertAccessible(page, 'an experiment');
    await values.fill('random p2c');
    await page.keyboard.press('Enter');
    await done(block, 18);
    const before = await rows(block);
    await page.waitForFunction(() => localStorage.getItem('lockstep.work.load-balancing')?.includes('{random,p2c}'));
    await reloads(page, () => page.evaluate(() => location.reload()));
    await done(block, 18);
    assert.deepEqual(await rows(block), before);
  }));

test('the files have the title, the axes and a row for each run', () =>
  visit(linked(SMALL), {}, async (page) => {
    const block = live(page, 'curve');
    await done(block, 9);
    await block.getByRole('button', { name: 'More' }).click();
    const file = (name) => saved(page, () => block.getByRole('button', { name }).click());
    assert.match(String(await file('SVG')), /p99 latency, by load<\/text>[^]*p99 latency, ms<\/text>[^]*load \[load\]%; run 2s[^]*>90%<\/text>/);
    assert.equal((await file('PNG')).readUInt32BE(16), 1440);
    assert.match(String(await file('CSV of all runs')), /^\ufeffload,seed,a\.p99\r\n0,2,\r\n(.+\r\n){8}$/);
  }));

test('a slider plots all its values, and only then downloads the part', () =>
  visit('lessons/heap/', {}, async (page) => {
    const button = page.locator('.stage .plot-all');
    await button.waitFor();
    assert.equal(await hasPart(page), false);
    const values = Number(await page.locator('#dragged-number').getAttribute('max')) + 1;
    await button.click();
    const block = page.locator('.experiment[id$="--plot"]');
    await done(block, values);
    assert.ok(new Set((await rows(block)).map(([, value]) => value)).size > 1);
    await block.getByRole('button', { name: 'Remove' }).click();
    await block.waitFor({ state: 'detached' });
  }));

test('a playground makes its run an experiment, and a point plays in view and leaves that run alone', () =>
  visit('play/load/', PHONE, async (page) => {
    for (const line of ['b p2c', 'run 2s']) {
      await page.locator('#prompt-line').fill(line);
      await page.keyboard.press('Enter');
    }
    const commands = () => page.locator('.terminal .command').allTextContents();
    await page.locator('.terminal .command').getByText('run 2s').last().waitFor();
    await page.getByRole('button', { name: 'Make this an experiment' }).click();
    const block = page.locator('#experiment');
    await block.getByRole('button', { name: 'Run all 20' }).waitFor();
    assert.equal(await block.locator('.experiment-chart').count(), 0);

    await block.getByRole('button', { name: 'Edit commands' }).click();
    await block.getByRole('textbox').fill('b p2c\nrun 3s');
    await page.keyboard.press('Escape');
    await block.getByRole('button', { name: 'Edit commands' }).click();
    await block.getByRole('button', { name: 'Plot', exact: true }).click();
    await block.locator('.experiment-commands').getByRole('button', { name: '3', exact: true }).waitFor();

    await block.getByRole('button', { name: 'p2c', exact: true }).click();
    await block.getByLabel('Values in place of p2c').fill('round-robin, fastest, zzz');
    await page.keyboard.press('Enter');
    await block.getByRole('alert').getByText('b zzz').waitFor();
    await block.getByLabel('Values in place of p2c').fill('round-robin, random');
    await block.getByLabel('Its name in the chart').fill('Policy');
    await page.keyboard.press('Enter');
    await done(block, 40);
    assert.match(await block.locator('figcaption').textContent(), /^B's .*, by Policy$/);
    await page.keyboard.press('Enter');
    await page.locator('.stage .lesson-run').getByText(/Policy round-robin: /).waitFor();
    await page.waitForFunction(() => document.querySelector('.stage').getBoundingClientRect().top >= 0);
    await page.locator('.terminal .command').getByText('b round-robin').waitFor();
    await block.getByRole('button', { name: 'Go to the picture' }).click();
    await page.locator('.stage :focus').waitFor();
    await page.getByRole('button', { name: 'Show yours' }).click();
    await page.locator('.terminal .command').getByText('b round-robin').waitFor({ state: 'detached' });
    assert.ok((await commands()).includes('run 2s'));

    await block.locator('button.choice').click();
    await block.getByRole('searchbox').fill("b's LONGEST");
    assert.deepEqual(await block.locator('.experiment-metrics .name').allTextContents(), ["B's longest queue at the end"]);
  }));

test('a lesson downloads the part when its experiment comes near', () =>
  visit(LESSON, {}, async (page) => {
    assert.equal(await hasPart(page), false);
    await page.evaluate(() => document.querySelectorAll('details').forEach((fold) => { fold.open = true; }));
    await page.locator('#curve').evaluate((block) => block.scrollIntoView());
    await live(page, 'curve').waitFor();
  }));

test('an embedded link shows only its chart', () =>
  visit(linked(SMALL).replace('#', '?embed#'), {}, async (page) => {
    await done(page.locator('.embedded #curve'), 9);
    assert.equal(await page.locator('.stage').count(), 0);
  }));
