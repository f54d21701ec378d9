// What a learner finds on coming back: after a reload, on a phone, or in another browser with their export.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { editorOf, followed, readOnTo, reloadAtTop } from './reader.mjs';
import { PHONE, reloads, visit } from './site.mjs';

const stored = (page, lesson, text) => page.waitForFunction(([key, text]) => localStorage[key]?.includes(text), [`lockstep.work.${lesson}`, text]);

test('a fold opens for an answer that is not solved', () =>
  visit('lessons/inverted-index/', {}, async (page) => {
    assert.ok(!await page.locator('#alone').isVisible());
    await (await editorOf(page.locator('#alone'))).fill('intersect merge cake coffee');
    await stored(page, 'inverted-index', 'cake coffee');
    await reloadAtTop(page);
    await page.locator('#alone').waitFor();
  }));

test('a phone offers the place where you stopped', () =>
  visit('lessons/revisions/', PHONE, async (page) => {
    await readOnTo(page.locator('#deleted'));
    await page.locator('#deleted header button', { hasText: 'Run' }).click();
    await stored(page, 'revisions', 'deleted');
    await reloadAtTop(page);
    await followed(page);
    await page.locator('.resumed', { hasText: 'This is where you stopped' }).getByRole('button', { name: 'Go to its text' }).click();
    await page.locator('[data-slot=deleted] > .stage').waitFor();
    await page.waitForFunction(() => Math.abs(document.querySelector('[data-slot=deleted]').getBoundingClientRect().top) < innerHeight);
  }));

test('the export carries every key of the storage that the page does not make again', async () => {
  const source = readFileSync(new URL('../../crates/site/shell/src/storage.rs', import.meta.url), 'utf8');
  const rows = [...source.matchAll(/^\/\/! \| `([\w-]+)(\.\S+)?` \|(.*)/gm)];
  const isLasting = ([, name, , about]) => !['rechecked', 'replaying', 'handoff', 'moves'].includes(name) && !about.includes('session storage');
  const earlier = JSON.parse(readFileSync(new URL('../compat/de0813f/revisions.en.json', import.meta.url), 'utf8')).stored;
  const values = {
    work: earlier['lockstep.work.revisions'],
    answers: '"1 first-right between old"',
    notes: '[{"id":"a","text":"mine"}]',
    progress: '{"done":false,"steps_done":1,"steps":9}',
    'notebook-versions': '[{"saved":1,"text":"mine"}]',
    theme: '"dark"',
    lang: '"en"',
  };
  const entries = Object.fromEntries(rows.filter(isLasting).map(([, name, ofLesson]) => [`lockstep.${name}${ofLesson ? '.revisions' : ''}`, values[name] ?? `"${name}"`]));
  assert.ok(Object.keys(entries).length >= 19, 'the table of keys was not found');
  const buffer = await visit('', { stored: entries }, async (page) => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export my work' }).click();
    return readFileSync(await (await download).path());
  });
  await visit('', {}, async (page) => {
    await page.locator('.all-work input[type=file]').setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer });
    await page.getByText(/^Opened: /).waitFor();
    const now = await page.evaluate(() => ({ ...localStorage }));
    for (const [key, value] of Object.entries(entries)) {
      if (/\.(work|notes)\./.test(key)) assert.ok(now[key], key);
      else assert.equal(now[key], value, key);
    }
  });
});

test('a laboratory keeps a paste until you close it', async () => {
  const span = { traceId: 'a1', id: '1', name: 'GET /cart', timestamp: 1_700_000_000_000_000, duration: 2000, localEndpoint: { serviceName: 'shop' } };
  for (const [path, text, result] of [
    ['lab/history/', '0 :invoke :read nil\n0 :ok :read 7', '.hv-no'],
    ['lab/trace/', JSON.stringify([span]), '.tv-result'],
  ]) {
    await visit(path, {}, async (page) => {
      const reload = async () => {
        await page.locator('html:not([data-unsaved])').waitFor();
        await reloads(page, () => page.evaluate(() => location.reload()));
      };
      await page.locator('#tv-paste').fill(text);
      await page.locator('#tv-paste').press('Enter');
      await page.locator(result).first().waitFor();
      await reload();
      await page.locator(result).first().waitFor();
      await page.getByRole('button', { name: 'Close', exact: true }).click();
      await page.waitForFunction(() => new Promise((resolve) => {
        const opening = indexedDB.open('lockstep');
        opening.onsuccess = () => { opening.result.transaction('values').objectStore('values').count().onsuccess = ({ target }) => resolve(target.result === 0); };
      }));
    });
  }
});
