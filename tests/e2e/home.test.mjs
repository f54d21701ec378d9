// The home page: its cluster elects a new leader, and the curriculum shows progress.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { LANGUAGES, address, assertAccessible, settled, visit } from './site.mjs';

const root = (lang) => (lang === 'zh' ? 'zh/' : '');

for (const lang of LANGUAGES) {
  test(`${lang}: the keyboard kills and restarts a node`, () =>
    visit(root(lang), {}, async (page) => {
      const node = page.locator('.sheet').getByRole('button', { name: /n1/ });
      await node.press('Enter');
      assert.match(await node.getAttribute('aria-label'), /down|宕机/);
      await node.press(' ');
      assert.doesNotMatch(await node.getAttribute('aria-label'), /down|已宕机/);
    }));

  test(`${lang}: killing the leader elects another, until the quorum is lost`, () =>
    visit(root(lang), {}, async (page) => {
      const [said, button] = [page.locator('.sheet .description-line'), page.locator('.hero button.kill')];
      const leader = async () => (await said.innerText()).match(/n\d/)[0];
      const seen = [await leader()];
      for (let time = 0; time < 2; time++) {
        await button.click();
        seen.push(await leader());
      }
      assert.equal(new Set(seen).size, 3, `leaders: ${seen}`);
      await button.click();
      assert.match(await said.innerText(), /Without a majority|不够多数派/);
      await assertAccessible(page, `${lang}, without a quorum`);
      await button.click();
      assert.match(await said.innerText(), /is the new leader|成为新的领导者/);
    }));
}

// Whether the cluster's picture changes within half a second.
async function moves(page) {
  const before = await page.locator('.sheet > svg').innerHTML();
  await page.waitForTimeout(500);
  return before !== await page.locator('.sheet > svg').innerHTML();
}

test('a new leader is elected within ten seconds, and then time pauses', () =>
  visit('', { motion: true }, async (page) => {
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    await page.getByText(/is down, but the others don’t know yet/).waitFor();
    await page.getByText(/is the new leader/).waitFor({ timeout: 10_000 });
    await page.getByRole('button', { name: 'Run the clock' }).waitFor();
    assert.equal(await moves(page), false);
  }));

test('the cluster runs when you arrive, and can be paused', () =>
  visit('', { motion: true }, async (page) => {
    const before = await page.locator('.sheet > svg').innerHTML();
    await page.waitForFunction((before) => document.querySelector('.sheet > svg').innerHTML !== before, before);
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Run the clock' }).waitFor();
    assert.equal(await moves(page), false);
  }));

test('the six cards have two links each, and show what you have finished', async () => {
  const done = JSON.stringify({ done: true, steps_done: 9, steps: 9 });
  const six = ['revisions', 'new-leader', 'snowflake-layout', 'hashed-wheel', 'inverted-index', 'fair-shuffle'];
  for (const [count, words] of [[2, '2 of 6 done'], [6, 'You have finished all six']]) {
    const stored = Object.fromEntries(six.slice(0, count).map((id) => [`lockstep.progress.${id}`, done]));
    await visit('', { stored }, async (page) => {
      await page.getByText(words).waitFor();
      assert.deepEqual([await page.locator('.algorithm a').count(), await page.locator('.algorithm .chip.ok').count()], [12, count]);
    });
  }
});

test('the curriculum has its old address too, and shows the progress that lessons have saved', () =>
  visit('#curriculum', {}, async (page) => {
    await page.waitForURL(/lessons\/$/);
    await settled(page);
    const row = page.locator('.part a.row').first();
    const mark = row.locator('[role=img]');
    assert.equal(await mark.getAttribute('aria-label'), 'not started');
    const id = (await row.getAttribute('href')).match(/lessons\/([^/]+)\//)[1];
    for (const [kept, label] of [
      [{ done: false, steps_done: 2, steps: 9 }, 'in progress'],
      [{ done: true, steps_done: 9, steps: 9 }, 'done'],
    ]) {
      await page.evaluate(([id, kept]) => localStorage.setItem(`lockstep.progress.${id}`, JSON.stringify(kept)), [id, kept]);
      await page.reload();
      await settled(page);
      assert.equal(await mark.getAttribute('aria-label'), label);
    }
    await page.evaluate((id) => localStorage.setItem(`lockstep.progress.${id}`, '{"not": ours'), id);
    await page.reload();
    await settled(page);
    assert.equal(await mark.getAttribute('aria-label'), 'not started', 'unreadable progress counts as not started');
  }));

test('the page has at most six screens and one place to start, and its links lead to the lessons', () =>
  visit('', { width: 1366, height: 657 }, async (page) => {
    assert.ok(await page.evaluate(() => document.scrollingElement.scrollHeight <= 6 * innerHeight));
    assert.equal(await page.locator('.btn.solid').count(), 1);
    for (const [way, leads] of [
      [page.locator('.hero a.btn'), /\/lessons\/revisions\/$/],
      [page.locator('.algorithm > a').last(), /\/lessons\/fair-shuffle\/$/],
    ]) {
      await way.click();
      await page.waitForURL(leads);
      await settled(page);
      await page.goBack();
      await settled(page);
    }
  }));

test('the skip link skips the header', () =>
  visit('', {}, async (page) => {
    await page.keyboard.press('Tab');
    assert.equal(await page.evaluate(() => document.activeElement.className), 'skip');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
    assert.ok(await page.evaluate(() => document.activeElement.closest('#main') !== null));
  }));

// A lesson's answers and notes, as this release stores them.
const JOURNAL = {
  'lockstep.answers.heap': '"1767139200 first-wrong gone x\\n1767139260 finished"',
  'lockstep.notes.heap': '[{"id":"n1","place":{"anchor":"gone","offset":1,"quote":"Once"},"text":"Mine"}]',
};

test('all work exports as one file, which opens in another browser', async () => {
  const file = await visit('lessons/fair-shuffle/', {}, async (page) => {
    await page.locator('.scrubber').press('ArrowRight');
    await page.waitForFunction(() => /"position":[1-9]/.test(localStorage['lockstep.work.fair-shuffle'] ?? ''));
    await page.evaluate((entries) => Object.assign(localStorage, entries), JOURNAL);
    await page.goto(await address());
    await settled(page);
    await page.getByLabel('Your name').fill('Ada L.');
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByLabel('Your name').press('Enter')]);
    assert.equal(download.suggestedFilename(), 'lockstep-work-Ada-L.json');
    await page.getByText(/^Saved: \d lessons?\.$|^Saved: one lesson\.$/).waitFor();
    return readFile(await download.path());
  });
  const { lockstep, course, name, lessons } = JSON.parse(file);
  assert.deepEqual([lockstep, course, name], [1, '', 'Ada L.']);
  const { work } = lessons['fair-shuffle'];
  await visit('', {}, async (page) => {
    assert.equal(await page.getByRole('button', { name: 'Export my work' }).count(), 0, 'there is no work yet');
    const open = (buffer) => page.locator('.all-work input[type=file]').setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer });
    await open(Buffer.from('# Will it shuffle?'));
    await page.getByText(/Nothing was opened: this is not exported work \(.*line 1/).waitFor();
    await open(Buffer.from(String(file).replace('"course": ""', '"course": "caching"')));
    await page.getByText('Nothing was opened: this file comes from another course, “caching”').waitFor();
    await open(file);
    await page.getByText('Opened: Shuffle bias and Fisher–Yates').waitFor();
    assert.deepEqual(await page.evaluate((keys) => keys.map((key) => localStorage[key]), Object.keys(JOURNAL)), Object.values(JOURNAL));
    assert.equal(await page.getByText('Earlier versions').count(), 0, 'the new browser had no work');
    const stored = () => page.evaluate(() => JSON.parse(localStorage['lockstep.work.fair-shuffle']));
    const entry = await stored();
    assert.deepEqual(entry, { ...work, versions: { texts: [], pages: [], epoch: entry.versions.epoch } });
    await assertAccessible(page, 'opened work');
    // A second file is merged, and the text that it replaces becomes a version.
    for (const text of ['first', 'second']) {
      const cells = [{ id: 'own', text, printed: '', added_after: '' }];
      await open(Buffer.from(JSON.stringify({ lockstep, lessons: { 'fair-shuffle': { work: { ...work, cells } } } })));
      await page.waitForFunction((text) => localStorage['lockstep.work.fair-shuffle'].includes(`"text":"${text}"`), text);
    }
    await page.getByText('is under “Earlier versions” in: Shuffle bias').waitFor();
    assert.deepEqual((await stored()).versions.texts.map(({ text }) => text), ['first']);
  });
});
