// Optional parts: a page downloads them on first use, and a failed download loses nothing.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { exportItem, openMenu } from './menu.mjs';
import { editorOf } from './reader.mjs';
import { failDownloads, reloads, settled, showView, source, visit } from './site.mjs';
import { commands } from './terminal.mjs';
import { ALL_WORLDS } from './worlds.mjs';

const SQL = "translate select * from cities where name = 'Paris'";
const FAILED_REQUEST = [/ERR_FAILED/, /Failed to fetch/, /Fetch API cannot load/];

const line = (page) => page.locator('#prompt-line');
const saved = (page, id) => page.waitForFunction((key) => localStorage.getItem(key), `lockstep.work.${id}`).then((it) => it.jsonValue());
const programs = (page) => page.evaluate(() =>
  performance.getEntriesByType('resource').flatMap(({ name }) => /\/(\w+)-\w+\.wasm$/.exec(name)?.[1] ?? []).sort());
const isDrawing = (part) => part.startsWith('draw_');
const downloaded = async (page) => (await programs(page)).filter((part) => !isDrawing(part));
const drawings = async (page) => (await programs(page)).filter(isDrawing);

async function enter(page, text) {
  await line(page).fill(text);
  await line(page).press('Enter');
}

// A world, its optional part, a command that does not need the part, one that does, and the output of that command.
const CASES = [
  ['search', 'sql_to_dsl', 'analyze Hello', SQL, /"match_phrase"/],
  ['cluster', 'shell', 'put a 1', 'echo $((6 * 7))', /42/],
  ['load', 'nginx', 'help', 'upstream app { server a; server b; }', /upstream/],
  ['overload', 'nginx', 'help', 'upstream app { server a; server b; }', /upstream/],
  ['commit', 'more_sql', 'sql a SELECT 1', 'sql a SELECT 84 / 2 FROM accounts x JOIN accounts y USING (id)', /42/],
  ['saga', 'more_sql', 'sql orders SELECT 1', 'sql orders SELECT 84 / 2', /42/],
  ['raft', 'raft_trace', 'start 3', 'trace add-nodes 1 voters=(1) index=2', /INFO/],
];

test('every optional part of every world has a case', () => {
  const partsOf = (world) => [...source(`play/${world}/`).matchAll(/<link rel="optional-part" data-part="(\w+)"/g)].map(([, part]) => part);
  // All worlds have these, and one test each covers them, below or in the tests of its feature.
  const isOwn = (part) => !isDrawing(part) && !part.startsWith('cases_') && !['experiment', 'export', 'interaction', 'notes', 'review', 'saved_work', 'site_search', 'timeline'].includes(part);
  const declared = ALL_WORLDS.flatMap((world) => partsOf(world).filter(isOwn).map((part) => `${world} ${part}`));
  assert.deepEqual(CASES.map(([world, part]) => `${world} ${part}`).sort(), declared.sort());
});

for (const [world, part, plain, text, output] of CASES) {
  test(`${world} downloads ${part} for the first command that needs it, and for saved work`, () =>
    visit(`play/${world}/`, {}, async (page) => {
      await enter(page, plain);
      assert.deepEqual(await downloaded(page), [world, 'interaction', 'lesson', 'page', 'playground', 'shared'].sort());
      await enter(page, text);
      await enter(page, plain);
      await page.locator('.terminal li:not(.opening) .command').nth(2).waitFor();
      assert.deepEqual(await commands(page), [plain, text, plain]);
      assert.match(await page.locator('.terminal .out').allInnerTexts().then((all) => all.join('\n')), output);
      assert.deepEqual(await page.locator('.terminal .refused').allInnerTexts(), []);
      await reloads(page, () => page.evaluate(() => location.reload()));
      await page.locator('.terminal li:not(.opening) .command').nth(2).waitFor();
      assert.ok((await downloaded(page)).includes(part));
    }));
}

test('a lesson starts without its world’s optional part, and downloads SQL when a cell needs it', () =>
  visit('lessons/inverted-index/', {}, async (page) => {
    assert.deepEqual(await downloaded(page), ['interaction', 'lesson', 'page', 'search', 'shared']);
    const cell = page.locator('.cell').first();
    await cell.locator('textarea').fill(SQL);
    await cell.locator('textarea').press('Control+Enter');
    await cell.getByText('must(name: Paris)').first().waitFor();

    const download = page.waitForEvent('download');
    await (await exportItem(page, 'Your work (Markdown)')).click();
    assert.ok(readFileSync(await (await download).path(), 'utf8').includes(SQL));
    assert.deepEqual(await downloaded(page), ['export', 'interaction', 'lesson', 'page', 'search', 'shared', 'sql_to_dsl']);
  }));

test('a lesson on transactions downloads real schemas and labels only when a cell has them', () =>
  visit('lessons/row-locks/', {}, async (page) => {
    assert.deepEqual(await downloaded(page), ['interaction', 'lesson', 'page', 'shared', 'transactions']);
    const cell = page.locator('.cell').first();
    await cell.locator('textarea').fill('CREATE TABLE p (id UUID PRIMARY KEY);\n-- Transaction B\nCREATE TABLE c (p UUID REFERENCES p);\nINSERT INTO c VALUES (gen_random_uuid());');
    await cell.locator('textarea').press('Control+Enter');
    await cell.getByText('violates foreign key constraint').first().waitFor();
    assert.ok((await downloaded(page)).includes('pasted_sql'));
  }));

test('a failed download gives the input back, and the next attempt works', () =>
  visit('play/search/', { expected: FAILED_REQUEST }, async (page) => {
    await failDownloads(page, /assets\/sql_to_dsl-/);
    await enter(page, SQL);
    await page.getByText('Loading the code for this command').waitFor();
    await page.getByText('This feature did not load').waitFor();
    await page.waitForFunction((text) => document.querySelector('#prompt-line').value === text, SQL);
    assert.deepEqual(await commands(page), []);
    await page.unrouteAll();
    await line(page).press('Enter');
    await page.locator('.terminal .out', { hasText: '"match_phrase"' }).waitFor();
  }));

test('saved work stays as it is if the part that it needs does not load', () =>
  visit('play/search/', { expected: FAILED_REQUEST }, async (page) => {
    await enter(page, SQL);
    await page.locator('.terminal .out', { hasText: '"match_phrase"' }).waitFor();
    const work = await saved(page, 'play-search');
    await failDownloads(page, /assets\/sql_to_dsl-/);
    await page.reload();
    await page.getByText('The interactive part did not load').waitFor();
    await settled(page);
    assert.equal(await saved(page, 'play-search'), work);
  }));

const LESSON = 'lessons/inverted-index/';
const firstCell = (page) => page.locator('.cell textarea').first();

test('a lesson downloads the readers of saved work only if it has some, and keeps that work if they do not load', () =>
  visit(LESSON, { expected: FAILED_REQUEST }, async (page) => {
    await firstCell(page).fill('analyze Mine');
    await saved(page, 'inverted-index');
    assert.ok(!(await downloaded(page)).includes('saved_work'));
    await reloads(page, () => page.evaluate(() => location.reload()));
    assert.equal(await firstCell(page).inputValue(), 'analyze Mine');

    const work = await saved(page, 'inverted-index');
    await failDownloads(page, /assets\/saved_work-/);
    await page.reload();
    await page.getByText('The interactive part did not load').waitFor();
    await settled(page);
    assert.equal(await saved(page, 'inverted-index'), work);
  }));

test('a lesson runs its cells before the part `interaction` arrives, and then opens the menu and judges the attempt that waited', () =>
  visit(LESSON, {}, async (page) => {
    let release;
    const held = new Promise((resolve) => { release = resolve; });
    await page.route(/assets\/interaction-/, (route) => held.then(() => route.continue()));
    await page.reload();
    const cell = page.locator('.cell').nth(1);
    await cell.getByRole('button', { name: /^Run/ }).click();
    await cell.locator('.printed').waitFor({ state: 'attached' });
    const challenge = page.locator('.challenge').first();
    await (await editorOf(challenge)).fill('analyze Mine');
    await challenge.locator('textarea').press('Control+Enter');
    await page.getByText('Loading the code for this command').waitFor();
    await page.locator('.more-button').click();
    assert.equal(await page.locator('.popup, .challenge .printed').count(), 0);
    release();
    await challenge.locator('.printed > *').first().waitFor();
    await page.locator('.popup').waitFor();
  }));

test('a tab that cannot read the work of another tab says so, and does not overwrite it', () =>
  visit(LESSON, { expected: FAILED_REQUEST }, async (page) => {
    await failDownloads(page, /assets\/saved_work-/);
    const other = await page.context().newPage();
    await other.goto(page.url());
    await settled(other);
    await firstCell(other).fill('analyze Theirs');
    await page.getByText('this tab could not load it').waitFor();
    await firstCell(page).fill('analyze Mine');
    // Leaving a page saves at once.
    await page.evaluate(() => dispatchEvent(new Event('pagehide')));
    assert.match(await saved(page, 'inverted-index'), /Theirs/);

    await page.unrouteAll();
    await page.locator('.notice', { hasText: 'in another tab' }).waitFor();
    assert.equal(await firstCell(page).inputValue(), 'analyze Mine');
    await page.locator('.cell .earlier summary').click();
    await page.locator('.earlier li', { hasText: 'analyze Theirs' }).waitFor();
    assert.equal(await page.locator('#unsaved').count(), 0);
  }));

test('a notice whose code does not load can be requested again', () =>
  visit(LESSON, { expected: FAILED_REQUEST }, async (page) => {
    await failDownloads(page, /assets\/saved_work-/);
    await page.evaluate(() => { location.hash = '#v1.search.x'; });
    await page.getByText('A message about your work did not load').waitFor();
    await page.unrouteAll();
    await page.locator('.about-work').getByRole('button', { name: 'Try again' }).click();
    await page.getByText('This link is damaged').waitFor();
  }));

test('search reports a failed download of its code, and works when it is opened again', () =>
  visit('glossary/', { expected: FAILED_REQUEST }, async (page) => {
    await failDownloads(page, /assets\/site_search-/);
    await page.keyboard.press('/');
    await page.getByText('A file failed to load').waitFor();
    await page.unrouteAll();
    await page.keyboard.press('Escape');
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').fill('raft');
    await page.getByRole('option').first().waitFor();
  }));

test('a lesson with a program starts without the judge', () =>
  visit('lessons/fair-shuffle/', {}, async (page) => {
    assert.deepEqual(await downloaded(page), ['interaction', 'lesson', 'page', 'shared', 'shuffle']);
  }));

test('a lesson starts with the panels that it shows, and downloads another view when you choose it', () =>
  visit('lessons/new-leader/', {}, async (page) => {
    assert.deepEqual(await drawings(page), ['draw_raft_election']);
    await showView(page);
    await page.locator('.stage-picture .acts').waitFor();
    assert.deepEqual(await drawings(page), ['draw_raft', 'draw_raft_election']);
  }));

test('a view that does not load gives way to the lesson’s, and can be chosen again', () =>
  visit('lessons/new-leader/', { expected: FAILED_REQUEST }, async (page) => {
    await failDownloads(page, /assets\/draw_raft-/);
    const views = (await openMenu(page)).locator('select');
    await views.selectOption('All details');
    await page.getByText('This picture has not loaded yet').waitFor();
    await page.getByText('This feature did not load').waitFor();
    await page.locator('.election-panel').waitFor();
    assert.equal(await views.evaluate((select) => select.selectedIndex), 0);
    await page.unrouteAll();
    await views.selectOption('All details');
    await page.locator('.stage-picture .acts').waitFor();
  }));
