// What helps a learner to remember: the veil after a prediction, a dragged number, reviews and notes. The schedule, the merging of
// journals and the state of a drag have native tests.

import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { exportItem } from './menu.mjs';
import { reloadAtTop } from './reader.mjs';
import { address, assertAccessible, assertFits, drawn, reloads, settled, visit } from './site.mjs';
import { answer } from './walkthrough.mjs';

const LESSON = 'lessons/fair-shuffle/';

const stored = (page, name) => page.evaluate((key) => JSON.parse(localStorage.getItem(key)), `lockstep.${name}`);
const isBlurred = (block) => block.evaluate((element) => getComputedStyle(element).filter !== 'none');
const reload = (page) => reloads(page, () => page.evaluate(() => location.reload()));

async function follow(page, link) {
  await reloads(page, () => link.click());
}

test('the answer to a question is veiled in place, until you answer, read on to it, follow a link into it or choose to read', () =>
  visit(LESSON, {}, async (page) => {
    const questions = page.locator('.predict:has(+ p)');
    const after = (index) => questions.nth(index).locator('+ *');
    const height = () => page.evaluate(() => document.scrollingElement.scrollHeight);
    const before = await height();
    assert.ok(await isBlurred(after(0)));
    assert.equal(await page.locator('h2[data-veiled]').count(), 0);
    await page.emulateMedia({ media: 'print' });
    assert.ok(!await isBlurred(after(0)));
    await page.emulateMedia({ media: null });

    await after(0).evaluate((answer) => scrollBy(0, answer.getBoundingClientRect().top - innerHeight / 3));
    await drawn(page);
    assert.deepEqual([await isBlurred(after(0)), await height()], [false, before]);

    const target = await page.locator('[data-veiled][id]').last().getAttribute('id');
    await page.evaluate((id) => { location.hash = id; }, target);
    await page.locator(`#${target}:not([data-veiled])`).waitFor();

    await page.evaluate(() => history.replaceState(null, '', location.pathname));
    await reloadAtTop(page);
    await answer(questions.first());
    assert.ok(!await isBlurred(after(0)));
    await page.locator('.predict[data-open]:visible').first().getByRole('button', { name: 'Just let me read' }).click();
    await reloadAtTop(page);
    assert.ok(!await isBlurred(page.locator('p[data-veiled]').first()));
  }));

test('a link brings up a slider, and the keyboard drags it: the cell and the picture follow, and one undo returns', () =>
  visit('lessons/revisions/', { width: 390, height: 664, motion: true }, async (page) => {
    const [cell, slider, caption] = [page.locator('#deleted textarea'), page.locator('.stage .drag input'), page.locator('.stage .description [role=status]')];
    await page.locator('a[href="#deleted"]').press('Enter');
    await page.locator('.drag input:focus').waitFor();
    const original = await cell.inputValue();
    await slider.press('End');
    await drawn(page);
    const last = await caption.innerText();
    await slider.press('Home');
    await drawn(page);
    assert.notEqual(await caption.innerText(), last);
    assert.notEqual(await cell.inputValue(), original);
    await assertFits(page, 'with the slider');
    await assertAccessible(page, 'with the slider');
    await slider.press('Control+z');
    await page.locator('.reset-figure').waitFor({ state: 'detached' });
    assert.equal(await cell.inputValue(), original);
    await slider.press('Escape');
    await page.locator('a[href="#deleted"]:focus').waitFor();
  }));

test('a miss outlives "Answer again", and comes back a day later with its picture', () =>
  visit(LESSON, { fresh: true }, async (page) => {
    const question = page.locator('.predict').first();
    const id = await question.getAttribute('id');
    const { right, wrong } = await choicesOf(page, id);
    await choose(question, wrong);
    await question.getByRole('button', { name: 'Answer again' }).click();
    await choose(question, right);
    await page.locator(`.missed a[href="#${id}"]`).waitFor();
    await follow(page, page.locator('.missed p a'));
    await page.getByText('The next question is due in 24 hours').waitFor();
    const work = await stored(page, 'work.fair-shuffle');

    await page.context().addInitScript(() => {
      const now = Date.now;
      Date.now = () => now() + 25 * 3600_000;
    });
    await page.goto(await address());
    await settled(page);
    await follow(page, page.getByRole('link', { name: 'Review: 1 question due' }));
    await follow(page, page.getByRole('link', { name: 'Start the review' }));
    await page.locator('.review .stage .scene').waitFor();
    await page.locator('main.review:focus').waitFor();
    assert.equal(await page.locator('.predict').count(), 1);
    await choose(question, right);
    await page.waitForURL(/&answer=/);
    await reload(page);
    await question.locator('[role=status] > .why').waitFor();
    await page.locator('.figure-name', { hasText: 'What happens' }).waitFor();
    await assertAccessible(page, 'a question of a review, answered before a reload');
    await follow(page, page.getByRole('link', { name: 'See the results' }));
    await page.getByText('1 of 1 correct').waitFor();
    await page.getByText('Nothing is due').waitFor();
    assert.deepEqual(await stored(page, 'work.fair-shuffle'), work, 'the review saved no work');
  }));

test('a question about a new case is reviewed without the previous step\'s picture', () =>
  visit('lessons/shedding/?utm_source=mail&review=shedding.quick).', {}, async (page) => {
    const [picture, leadUp] = [page.locator('.review .stage .pics'), page.getByText('What led here')];
    await leadUp.click();
    await picture.waitFor();
    await leadUp.click();
    await picture.waitFor({ state: 'hidden' });
    await choose(page.locator('#quick'), 'better');
    await picture.waitFor();
  }));

// The right choice of a question and a wrong one, from the lesson's source.
async function choicesOf(page, id) {
  const source = await readFile(new URL(`../../${LESSON}en.md`, import.meta.url), 'utf8');
  const right = source.slice(source.indexOf(`predict #${id} choice`)).match(/^answer: (\S+)/m)[1];
  return { right, wrong: await page.locator(`#${id} input:not([value="${right}"])`).first().getAttribute('value') };
}

async function choose(question, choice) {
  await question.locator(`input[value="${choice}"]`).check();
  await question.locator('button[type=submit]').click();
  await question.locator('[role=status] > .why').waitFor();
}

const WORDS = '<img src=x> **mine**\n```\n=1+1';

async function addNote(page, after, text) {
  await page.locator('button:visible', { hasText: 'Add a note' }).first().click();
  await page.locator(`${after} + .my-notes .note-here`).click();
  await page.locator('.my-note textarea:focus').fill(text);
  await page.keyboard.press('Escape');
}

test('notes stay text after their blocks, in two tabs, in a file, and in a link only on request', () =>
  visit(LESSON, { fresh: true }, async (page) => {
    const notes = (tab) => tab.locator('.my-note .words').allTextContents();
    await addNote(page, '.lead', WORDS);
    const other = await page.context().newPage();
    await other.goto(await address(`zh/${LESSON}`));
    await settled(other);
    await other.locator('.lead + .my-notes .my-note').waitFor();
    await other.locator('.add-note').click();
    await other.locator('#million + .my-notes .note-here').click();
    await other.locator('.my-note textarea:focus').fill('第二条');
    await page.locator('#million + .my-notes .my-note').waitFor();
    await other.close();
    assert.deepEqual(await notes(page), [WORDS, '第二条']);
    await assertAccessible(page, 'notes');

    const copied = async (name) => {
      const item = await exportItem(page, name);
      await item.waitFor();
      const link = page.evaluate(() => new Promise((resolve) => { navigator.clipboard.writeText = async (text) => resolve(text); }));
      await item.click();
      return link;
    };
    assert.doesNotMatch(await copied('Copy link'), /mine/);
    const link = await copied('Copy link with my notes');
    const [download] = await Promise.all([page.waitForEvent('download'), (await exportItem(page, 'Your work (Markdown)')).click()]);

    await page.evaluate(() => localStorage.clear());
    await page.goto('about:blank');
    await page.goto(`${link}.`);
    await page.getByText('Note shared with you').nth(1).waitFor();
    assert.deepEqual([await notes(page), await stored(page, 'notes.fair-shuffle')], [[WORDS, '第二条'], null]);
    await page.locator('.take input[type=file]').setInputFiles(await download.path());
    await page.locator('.my-note', { hasText: 'Your note' }).nth(1).waitFor();
    assert.deepEqual(await notes(page), [WORDS, '第二条']);

    // An older file does not undo an edit. Its other note shows when it has been read.
    await page.evaluate(() => history.replaceState(null, '', location.pathname));
    await reload(page);
    await page.locator('#million + .my-notes').getByRole('button', { name: 'Edit' }).click();
    await page.locator('.my-note textarea:focus').fill('第二');
    await page.keyboard.press('Escape');
    const buffer = Buffer.from((await readFile(await download.path(), 'utf8')).replace('=1+1', '=1+2'));
    await page.locator('.take input[type=file]').setInputFiles({ name: 'old.md', mimeType: 'text/markdown', buffer });
    await page.locator('.my-note', { hasText: '=1+2' }).waitFor();
    assert.deepEqual((await notes(page)).slice(2), ['第二']);
  }));

test('a note that the storage refuses says so, is exported, and is saved once there is room', () =>
  visit('play/timers/', {}, async (page) => {
    await page.evaluate(() => {
      globalThis.setItem = Storage.prototype.setItem;
      Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };
    });
    await page.locator('button:visible', { hasText: 'Add a note' }).first().click();
    await page.locator('.my-note textarea:focus').fill('Keep me');
    await page.locator('.my-note [data-unsaved]').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), (await exportItem(page, 'Your work (Markdown)')).click()]);
    assert.match(await readFile(await download.path(), 'utf8'), /mine: Keep me/);
    await page.evaluate(() => { Storage.prototype.setItem = globalThis.setItem; });
    await page.locator('.my-note').getByRole('button', { name: 'Done' }).click();
    await page.locator('.my-note [data-unsaved]').waitFor({ state: 'detached' });
    assert.equal((await stored(page, 'notes.play-timers'))[0].text, 'Keep me');
  }));

// What a learner left in a lesson that has since been split: a missed question, a solved challenge and a note.
function workOn(retired) {
  const attempt = { id: 'shape', text: 'new bits=7,5\n', hints: 0, tries: 1, solved: true };
  const work = { lesson: retired, version: '0', cells: [], answers: [{ id: 'cascades', answer: 'turns' }], attempts: [attempt], branches: [], branch: 0, position: 0 };
  const note = { id: 'n1', place: { anchor: 'cascades', offset: 0, quote: '' }, text: 'Like an <b>odometer' };
  const entries = { work, notes: [note], answers: '1700000000 first-wrong cascades turns' };
  return Object.fromEntries(Object.entries(entries).map(([slot, value]) => [`lockstep.${slot}.${retired}`, JSON.stringify(value)]));
}

test('work, notes and reviews follow a split, and the search and the list of lessons find the note', () =>
  visit('review/', { stored: workOn('wheel') }, async (page) => {
    assert.match(await page.locator('.sitting li').innerText(), /Hierarchical[^]*cascade/);
    await page.goto(await address('lessons/hierarchical-wheel/'));
    await settled(page);
    await page.locator('#cascades + .my-notes .my-note').waitFor();
    assert.ok(await page.locator('#cascades input[value=turns]').isChecked());
    assert.equal(await page.locator('#shape textarea').inputValue(), 'new bits=7,5');

    // So does the work in a file.
    const work = JSON.parse(Object.values(workOn('wheel'))[0].replace('7,5', '6,6'));
    const buffer = Buffer.from(JSON.stringify({ lockstep: 1, lessons: { [work.lesson]: { work } } }));
    await page.locator('.take input[type=file]').setInputFiles({ name: 'old.json', mimeType: 'application/json', buffer });
    await page.waitForFunction(() => document.querySelector('#shape textarea').value === 'new bits=6,6');

    await page.goto(await address('lessons/'));
    await settled(page);
    assert.match(await page.getByRole('link', { name: 'Your notes' }).getAttribute('href'), /hierarchical-wheel/);
    await page.keyboard.press('/');
    await page.getByRole('combobox').fill('odometer');
    assert.match(await page.getByRole('option').innerText(), /Your note[^]*Like an <b>odometer/);
    await follow(page, page.getByRole('option'));
    await page.locator('.my-note:focus').waitFor();
  }));
