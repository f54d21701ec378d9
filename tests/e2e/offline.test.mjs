// Offline by use: what a visit downloads, what then works without the server, and what an update does.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { host } from './host.mjs';
import { exportItem } from './menu.mjs';
import { catalog, deployment, EXERCISES, kept, LESSON, open, PRACTICE, savedFiles, saveTrack, solveExercise, studyOffline, TRACK, wholeSite } from './offline.mjs';
import { assertAccessibleInBothThemes, assertFits, DIST, lessons, PHONE, reloads, resize, settled, source, visit } from './site.mjs';
import { devtools } from './windows.mjs';

const FIRST_VISIT_MAX_BYTES = 2_000_000;
const NETWORK_ERRORS = [/ERR_/, /Failed to fetch/, /Fetch API cannot load/, /FetchEvent/, /\b(404|429)\b/, /integrity/];
const NEW_PROGRAMS = { pages: /^/, assets: /^assets\/(?!page-|\w*worker-|sandbox)\w+-\w+\.wasm/ };

async function on(path, body, { override = deployment(), gzip, ...options } = {}) {
  const site = await host(override, { gzip });
  try {
    await visit(path, { serviceWorkers: 'allow', url: site.url, expected: NETWORK_ERRORS, ...options }, (page) => body(page, site));
  } finally {
    await site.stop();
  }
}

// The requests since the last call, once the server has gone quiet.
async function traffic(site) {
  for (let count; count !== site.log.length;) {
    count = site.log.length;
    await new Promise((resume) => setTimeout(resume, 500));
  }
  const log = site.log.splice(0);
  return { bytes: log.reduce((sum, { bytes }) => sum + bytes, 0), paths: log.map(({ path }) => path).filter((path) => !/^(sw\.js|offline\.json)$/.test(path)) };
}

const notice = (page, words) => page.locator('.notice', { hasText: words });
const press = (page, words, name) => notice(page, words).getByRole('button', { name, exact: true }).click();
const isNext = async (page) => (await page.title()).startsWith('Next');
const firstCell = (page) => page.locator('.prose > .cell textarea').first();

async function exportWork(page) {
  const item = await exportItem(page, /Markdown/);
  await Promise.all([page.waitForEvent('download'), item.click()]);
}

// `WEIGH=revisions,new-leader` adds lessons.
test('a first visit costs at most 2 MB at the server, with gzip', async (t) => {
  const { files } = catalog();
  const weight = (file) => (file.needs ?? []).reduce((sum, index) => sum + weight(files[index]), file.bytes);
  const listed = lessons();
  const [heaviest] = files.filter(({ path }) => listed.includes(path.replace('zh/', ''))).sort((a, b) => weight(b) - weight(a));
  for (const path of ['', 'lab/shuffle/', heaviest.path, ...(process.env.WEIGH?.split(',') ?? []).map((id) => `lessons/${id}/`)]) {
    await on(path, async (page, site) => {
      await kept(page);
      const { bytes, paths } = await traffic(site);
      t.diagnostic(`/${path}: ${bytes} bytes in ${paths.length} files`);
      assert.ok(bytes > 100_000 && bytes <= FIRST_VISIT_MAX_BYTES, `${path}: ${bytes} bytes: ${paths}`);
      assert.equal(await page.locator('.notice').count(), 0);
    }, { override: () => undefined, gzip: true, motion: true, expected: [] });
  }
});

test('an opened page works offline with its work and export, and says what needs a connection', () =>
  on(EXERCISES, async (page, site) => {
    await kept(page);
    const online = site.override;
    site.override = () => ({ drop: true });
    await page.locator('#place textarea').fill('// mine');
    await open(page, `${site.url}${EXERCISES}index.html`);
    assert.equal(await page.locator('#place textarea').first().inputValue(), '// mine');
    await exportWork(page);

    // The judge is kept once it has been used, even if it failed before, and crosses the network once.
    await page.locator('#place textarea').first().press('Control+Enter');
    await page.getByText(/connection/).first().waitFor();
    await traffic(site);
    site.override = online;
    await solveExercise(page);
    const isJudge = (path) => /raft_worker.*wasm/.test(path);
    while (!(await savedFiles(page)).some(isJudge)) await page.waitForTimeout(100);
    assert.equal((await traffic(site)).paths.filter(isJudge).length, 1);
    await site.stop();
    await open(page, site.url + EXERCISES.slice(0, -1));
    await solveExercise(page);

    await open(page, `${site.url}zh/${LESSON}?a=b#run`);
    assert.equal(await page.locator('h1').innerText(), 'This page is not saved');
    assert.equal(await page.locator('#not-saved a').getAttribute('href'), `${site.url}zh/${LESSON}?a=b#run`);
    assert.deepEqual(await page.locator('#saved-pages a').allInnerTexts(), ['Build a timing wheel · Timers and delayed tasks']);
  }));

test('a saved track works with the server stopped, and removing it leaves the work', () =>
  on('offline/', async (page, site) => {
    await studyOffline(page, site);
    await open(page, site.url + LESSON);
    await reloads(page, () => page.getByRole('link', { name: /^Practice: / }).click());
    await page.locator('.practising .stage [data-pick=open]').first().waitFor();
    await kept(page);
    assert.ok((await savedFiles(page)).includes('algorithms/timing-wheels/'));
    await resize(page, PHONE);
    await open(page, `${site.url}offline/`);
    await assertFits(page, 'a saved track');
    await assertAccessibleInBothThemes(page, 'a saved track');
    const work = await page.evaluate(() => ({ ...localStorage }));
    assert.match(work['lockstep.work.build-timers'], /span/);
    const pages = async () => (await savedFiles(page)).filter((path) => path.endsWith('/')).sort();
    await page.locator(`${TRACK} .remove`).click();
    await page.getByText('Removed.').waitFor();
    assert.deepEqual(await pages(), [EXERCISES, LESSON, 'offline/', PRACTICE]);
    page.once('dialog', (dialog) => dialog.accept());
    await page.locator('#remove-all').click();
    await page.locator('#saved-pages').waitFor({ state: 'hidden' });
    assert.deepEqual((await savedFiles(page)).filter((path) => /wasm|lessons/.test(path)), []);
    assert.deepEqual(await page.evaluate(() => ({ ...localStorage })), work);
  }));

test('a download resumes after Stop, a dropped connection, a 429, a full disk and a deployment', () =>
  on('offline/', async (page, site) => {
    await kept(page);
    assert.match(await page.locator(`${TRACK} .size`).innerText(), /^\d\.\d MB to download$/);
    await page.evaluate(() => { navigator.storage.persist = async () => { globalThis.asksToPersist = true; }; });
    const first = site.override;
    const atJudge = (fault) => { site.override = (path) => (/raft_worker.*wasm/.test(path) ? fault() : first(path)); };
    const stalled = new Promise((resume) => atJudge(() => resume() ?? { delay: 20_000 }));
    await page.locator(`${TRACK} .save`).click();
    await stalled;
    assert.ok(await page.evaluate(() => globalThis.asksToPersist));
    assert.match(await page.locator(`${TRACK} .size`).innerText(), /MB of/);
    await saveTrack(page, 'Stopped');
    atJudge(() => ({ cut: true }));
    await saveTrack(page, 'The connection failed');
    atJudge(() => ({ status: 429, body: '', headers: { 'retry-after': '3600' } }));
    await saveTrack(page, 'The server is busy');

    site.override = first;
    const quota = async (quotaSize) => (await devtools(page)).send('Storage.overrideQuotaForOrigin', { origin: site.url.slice(0, -1), quotaSize });
    await quota(1);
    await saveTrack(page, 'run out of space');
    await quota();
    assert.ok(!(await savedFiles(page)).includes(EXERCISES), 'a page is not saved before its files');

    const next = deployment(NEW_PROGRAMS);
    site.override = (path) => {
      if (path !== 'offline.json') site.override = next;
      return (path === 'offline.json' ? first : next)(path);
    };
    await saveTrack(page, 'just updated');
    const before = await savedFiles(page);
    await traffic(site);
    let refusals = 2;
    site.override = (path) => (path === EXERCISES && refusals-- > 0 ? { status: 429, body: '', headers: { 'retry-after': '1' } } : next(path));
    await saveTrack(page);
    assert.deepEqual((await traffic(site)).paths.filter((path) => path.startsWith('assets/') && before.includes(path)), []);
    await site.stop();
    await open(page, site.url + EXERCISES);
    assert.ok(await isNext(page));
    await solveExercise(page);
  }));

test('a small update fetches only the changed pages that you use, and offers a reload', () =>
  on(LESSON, async (page, site) => {
    await kept(page);
    await traffic(site);
    site.override = deployment({ pages: /wheel/ });
    await open(page, site.url + LESSON);
    assert.ok(!(await isNext(page)));
    assert.deepEqual((await traffic(site)).paths, [LESSON]);
    await site.stop();
    await reloads(page, () => press(page, 'A new version', 'Reload'));
    assert.ok(await isNext(page));
  }));

test('a large update asks first, the saved copy outlives its failure, and an old tab keeps its files', () =>
  on('lessons/pushdown/', async (old, site) => {
    await kept(old);
    const page = await old.context().newPage();
    for (const path of ['lessons/majority-ok/', 'lessons/new-leader/', LESSON]) await open(page, site.url + path);
    await traffic(site);
    const next = deployment(NEW_PROGRAMS);
    site.override = (path) => ({ ...next(path), cut: path.includes('assets/export-') });
    await open(page, site.url + LESSON);
    assert.deepEqual((await traffic(site)).paths, []);
    await press(page, /downloads \d\.\d MB/, 'Update');
    await notice(page, 'The connection failed').waitFor();
    site.override = () => ({ drop: true });
    await open(page, site.url + LESSON);
    await exportWork(page);

    site.override = next;
    await open(page, site.url + LESSON);
    await notice(page, 'A new version').waitFor();
    if (await notice(page, 'downloads').count()) await press(page, 'downloads', 'Update');
    await reloads(page, () => press(page, 'Reloading keeps', 'Reload'));
    await kept(page);
    assert.deepEqual([await isNext(old), await isNext(page)], [false, true]);
    await page.close();
    await exportWork(old);
    await open(old, site.url + LESSON);
    assert.equal((await savedFiles(old)).filter((path) => path.includes('/export-')).length, 1, 'the last tab deletes the old files');
  }));

test('a page whose part a deployment has removed saves its work, and offers a reload', () =>
  on(LESSON, async (page, site) => {
    await kept(page);
    site.override = deployment(NEW_PROGRAMS);
    await firstCell(page).fill('add 9 99');
    await page.locator('button.search').click();
    await notice(page, 'needs the new version').waitFor({ state: 'attached' });
    await page.keyboard.press('Escape');
    await reloads(page, () => press(page, 'needs the new version', 'Reload'));
    assert.ok(await isNext(page));
    assert.equal(await firstCell(page).inputValue(), 'add 9 99');
  }));

test('someone who has the whole site from an earlier release keeps it', () =>
  on('lab/', async (page, site) => {
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    const before = await savedFiles(page);
    site.override = deployment(NEW_PROGRAMS);
    await reloads(page, () => page.reload());
    await reloads(page, () => press(page, 'A new version', 'Reload'));
    assert.ok(await isNext(page));
    await press(page, /downloads \d\d\.\d MB/, 'Later');
    await open(page, `${site.url}offline/`);
    assert.match(await page.locator('[data-choice="*"] .size').innerText(), /^Saved/);
    const after = await savedFiles(page);
    assert.deepEqual(before.filter((path) => !after.includes(path)), []);
    await site.stop();
    await page.goto(site.url + LESSON);
    await settled(page);
    await exportWork(page);
  }, { override: wholeSite(['', 'lab/', LESSON]) }));

// The home page and offline/export.js each write the export, so a test compares the two.
const EXPORTED = {
  'lockstep.answers.revisions': '"7 first-wrong a b\\n8 first-right c d"',
  'lockstep.notes.heap': '[{"id":"n1","place":{"anchor":"gone","offset":1,"quote":"Once"},"text":"Mine"}]',
  [`lockstep.view.${LESSON.split('/')[1]}`]: '"time"',
  'lockstep.work.jitter': 'not JSON',
  'lockstep.course.other.answers.a': '"9 first-right e f"',
};

test('work can be exported after its lesson is withdrawn, another project takes the port, or the site moves', () =>
  on(LESSON, async (page, site) => {
    const exported = async () => {
      const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export my work' }).last().click()]);
      return readFileSync(await file.path());
    };
    await kept(page);
    const without = JSON.stringify(catalog()).replaceAll(`"${LESSON}"`, '"lessons/other/"');
    site.override = (path) => path === 'offline.json' && { body: without };
    // This visit deletes the files that are no longer needed.
    await open(page, `${site.url}offline/`);
    await open(page, site.url + LESSON);
    await notice(page, 'has been removed').waitFor();
    await firstCell(page).fill('add 9 99');
    assert.match(String(await exported()), /add 9 99/);

    site.override = () => ({ type: 'text/html', body: '<title>Another project</title>' });
    await page.reload();
    assert.equal(await page.title(), 'Another project');

    site.override = (path) => (path.startsWith('new/') ? { file: path.slice(4).replace(/(^|\/)$/, '$1index.html') } : { status: 301, location: `/new/${path}` });
    await open(page, `${site.url}offline/`);
    await notice(page, 'moved').waitFor();
    const buffer = await exported();
    await reloads(page, () => press(page, 'moved', 'Go to the new address'));
    assert.equal(page.url(), `${site.url}new/offline/`);
    await page.goto(`${site.url}new/`);
    await settled(page);
    const whole = JSON.parse(buffer);
    assert.deepEqual(Object.keys(whole.journals).sort(), ['heap', 'revisions']);
    assert.deepEqual(Object.values(whole.lessons).map((lesson) => lesson.extras), [{ view: '"time"' }]);
    assert.deepEqual(whole, JSON.parse(await exported()), 'the home page exports the same');
  }, { stored: EXPORTED }));

test('a page whose host removes HTML comments says so, and is not saved', () =>
  on('lab/', async (page) => {
    await notice(page, 'HTML minification').waitFor();
    await kept(page);
    assert.ok(!(await savedFiles(page)).includes('lab/'));
  }, { override: (path) => path === 'lab/' && { body: source(path).replaceAll(/<!--.*?-->/g, '') } }));

test('with Save-Data a visit saves nothing', () =>
  on('lab/', async (page) => {
    await page.locator('html[data-offline-settled]').waitFor();
    assert.deepEqual(await savedFiles(page), []);
  }, { init: () => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }) }));

test('opened as a file, the site is readable, and both index pages say how to run it', () =>
  visit('404.html', { fresh: true, expected: [/file:/] }, async (page) => {
    await page.goto(pathToFileURL(`${DIST}/index.html`).href);
    assert.match(await page.locator('body > :first-child').innerText(), /python3 -m http.server/);
    assert.ok((await page.locator('h1').boundingBox()).y < 400);
    await page.locator(`a[href$="lessons/revisions/index.html"]`).first().click();
    await page.locator('.prose h1').waitFor();
    await page.goto(new URL('../../index.html', import.meta.url).href);
    assert.match(await page.locator('body').innerText(), /^Lockstep[^{]*cargo xtask serve[^{>]*$/);
  }));
