// The rows of the site in Chromium, from a click or a key to its result.

import { deflateSync } from 'node:zlib';
import { address, useRealisticSettings, visit } from '../e2e/site.mjs';
import { decks, exercises, experiment, history, notebook, raft, starters, trace, transfers } from './inputs.mjs';
import { fixed, secondsOf, sized } from './rows.mjs';

useRealisticSettings();

const OPTIONS = { width: 1366, height: 657, patience: 60_000 };

// Gives the seconds from `act` until an element matches. Both times are the page's own, without Playwright's polling.
async function until(page, selector, pattern, act) {
  await page.evaluate(([selector, source]) => {
    let start;
    for (const type of ['click', 'keydown', 'input']) addEventListener(type, () => { start ??= performance.now(); }, { capture: true });
    const isShown = () => [...document.querySelectorAll(selector)].some((it) => new RegExp(source).test(it.textContent));
    globalThis.waited = new Promise((done) => {
      new MutationObserver((_, observer) => {
        if (!start || !isShown()) return;
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => done((performance.now() - start) / 1000)));
      }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
    });
  }, [selector, pattern.source]);
  await act();
  return page.evaluate(() => globalThis.waited);
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();
const choose = (input, text, name = 'input.txt') => input.setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

const runExperiment = (path, id) => visit(path, OPTIONS, async (page) => {
  // A lesson's recorded chart gives way to the live one.
  const ready = path.startsWith('lessons/') ? '.experiment-chart > svg:only-child' : '.experiment-run';
  await page.locator(`#${id} ${ready}`).waitFor({ state: 'attached' });
  return until(page, `#${id} .experiment-run [aria-disabled]`, /done/, () => page.locator(`#${id} .experiment-run button`).first().click());
});

for (const starter of starters) {
  sized('page', `experiment: ${starter.world}, 20 runs`, (size) =>
    runExperiment(`notebooks/${starter.world}/#notebook=${deflateSync(experiment(starter, size)).toString('base64url')}.1`, 'survey'));
}

for (const [lesson, id] of Object.entries({
  compaction: 'retention', 'fair-shuffle': 'growth', galloping: 'crossover', 'hashed-wheel': 'per-timer', 'id-order': 'waiting', 'load-balancing': 'curve', 'split-vote': 'downtime',
})) {
  fixed('page', `experiment: the lesson ${lesson}`, () => runExperiment(`lessons/${lesson}/#${id}`, id));
}

for (const { lesson, id, exercise, text } of exercises) {
  fixed('page', `exercise: ${exercise}`, () => visit(`lessons/${lesson}/#${id}`, OPTIONS, async (page) => {
    const editor = page.locator(`#${id} .bench-code textarea`);
    if (!await editor.isVisible()) await page.locator(`#${id} .skipping > summary`).click();
    await editor.fill(text);
    return until(page, `#${id} .report strong`, /passed/, () => editor.press('Control+Enter'));
  }));
}

function withNotebook(size, measure) {
  const entry = { format: 1, world: 'etcd', title: 'Survey', text: notebook(size), saved: 1799533200, is_deleted: false };
  return visit('notebooks/', { ...OPTIONS, stored: { 'lockstep.notebook.survey': JSON.stringify(entry) } }, async (page) => {
    const opening = await secondsOf(async () => {
      await page.goto(await address('notebooks/etcd/?id=survey'));
      await page.waitForFunction((id) => document.querySelector(`#${id} .preview`), `step-${45 * size - 1}`);
    });
    return measure(page, opening);
  });
}

async function openText(page) {
  await page.locator('.writing > p', { hasText: 'Step 3 writes' }).click();
  await page.locator('.source textarea:focus').waitFor();
  await page.waitForTimeout(1000);
}

sized('page', 'notebook: open 90 blocks', (size) => withNotebook(size, (_, opening) => opening));

sized('page', 'notebook: ten keys and their saving, in 90 blocks', (size) => withNotebook(size, async (page) => {
  await openText(page);
  return secondsOf(async () => {
    await page.keyboard.type('0123456789');
    await page.waitForFunction(() => localStorage.getItem('lockstep.notebook.survey').includes('0123456789'));
  });
}));

sized('page', 'notebook: finish a text, in 90 blocks', (size) => withNotebook(size, async (page) => {
  await openText(page);
  await page.keyboard.type('Edited');
  return until(page, '.writing > p', /Edited/, () => page.keyboard.press('Shift+Enter'));
}));

sized('page', 'notebook: run its first cell, in 90 blocks', (size) => withNotebook(size, async (page) => {
  const cell = page.locator('#step-0 textarea');
  await cell.fill('put key/0 changed\nget key/0');
  return until(page, '#step-0 .preview', /changed/, () => cell.press('Control+Enter'));
}));

sized('page', 'shuffle laboratory: 300,000 trials of 40', (size) => visit(`lab/shuffle/#n=40&trials=${300_000 * size}`, OPTIONS, (page) =>
  until(page, '.trials-status .state', /done/, () => page.locator('.act-run').click())));

sized('page', 'shuffle laboratory: 10,000 decks of 40', (size) => visit('lab/shuffle/#side=table', OPTIONS, (page) =>
  until(page, '.table-result .headline', /./, () => choose(page.locator('.table-input input[type=file]'), decks(size)))));

sized('page', 'history laboratory: 5,000 operations', (size) => visit('lab/history/', OPTIONS, (page) =>
  until(page, '.hv-yes', /Linearizable/, () => choose(page.getByLabel('Choose a file'), history(size)))));

sized('page', 'trace laboratory: 5,000 spans', (size) => visit('lab/trace/', OPTIONS, (page) =>
  until(page, '[role=treeitem]', /./, () => choose(page.getByLabel('Choose a file'), trace(size)))));

fixed('page', 'load laboratory: 99% utilisation', () => visit('lab/load/', OPTIONS, (page) =>
  until(page, '[role=status]', /The p99 latency is/, () => press(page, 'Raise to 99% utilisation'))));

fixed('page', 'client laboratory: its example', () => visit('lab/clients/', OPTIONS, (page) =>
  until(page, '.cl-run', /violation.* in \d+ runs/, () => press(page, 'A write under an etcd mutex'))));

sized('page', 'Raft laboratory: 3 seeds of each scenario', (size) => visit('lab/raft/', OPTIONS, async (page) => {
  await choose(page.getByLabel('Choose files'), raft, 'raft.go');
  const seeds = page.getByLabel('Seeds');
  await seeds.fill(String(3 * size));
  return secondsOf(async () => {
    await seeds.press('Enter');
    for (const hasText of [/^Running/, 'Passing is not a proof']) await page.locator('.rl-status', { hasText }).waitFor({ timeout: OPTIONS.patience });
  });
}));

fixed('page', 'Try every order: two transactions of four statements', () => visit('play/transactions/', OPTIONS, async (page) => {
  await press(page, 'Try every order of your own transactions');
  await page.locator('.orders textarea').fill(transfers);
  return until(page, '.orders-verdict', /^Ran /, () => press(page, 'Run all orders'));
}));

fixed('page', 'search: the first query', () => visit('', OPTIONS, (page) =>
  until(page, '[role=dialog] [role=option], dialog [role=option]', /./, async () => {
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').fill('fencing token');
  })));
