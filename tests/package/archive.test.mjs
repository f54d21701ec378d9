// The packaged program, as a learner and a teacher use it: the site, and a course from `new` to `grade`.

import { createHash } from 'node:crypto';
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join, relative } from 'node:path';
import { test } from 'node:test';
import { launch } from '../e2e/browser.mjs';
import { host } from '../e2e/host.mjs';
import { exportItem, pictureItem } from '../e2e/menu.mjs';
import { DIST, assertAccessible, settled, visit } from '../e2e/site.mjs';
import { UNPACKED, WORK, lockstep, read, start, unpack, until, write } from './program.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @param {string} course */
const lessonOf = (course) => `${course}/lessons/first/en.md`;

/**
 * Types an answer to a lesson's first challenge.
 * @param {Page} page
 * @param {string} commands
 * @param {RegExp} verdict
 */
async function answer(page, commands, verdict) {
  const challenge = page.locator('.challenge').first();
  for (const fold of await challenge.locator('.rules:not([open]) > summary').all()) await fold.click();
  await challenge.locator('textarea').fill(commands);
  await challenge.locator('textarea').press('Control+Enter');
  await challenge.locator('.tag', { hasText: verdict }).waitFor();
}

/**
 * Presses a button, and returns the text of the file that it downloads.
 * @param {Page} page
 * @param {string} name
 */
async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name, exact: true }).click()]);
  return readFileSync(await file.path(), 'utf8');
}

async function exportedWork(page) {
  await exportItem(page, 'Your work (Markdown)');
  return download(page, 'Your work (Markdown)');
}

/**
 * @param {Page} page
 * @param {string} url
 */
async function open(page, url) {
  await page.goto(url);
  await settled(page);
}

/**
 * Serves a folder from a plain static host until the test ends, and returns its address.
 * @param {import('node:test').TestContext} t
 * @param {string} folder
 */
async function publish(t, folder) {
  const { url, stop } = await host((path) => ({ file: relative(DIST, join(WORK, folder, path.replace(/(^|\/)$/, '$1index.html'))) }));
  t.after(stop);
  return url;
}

/**
 * The relative paths that a page links to, without their anchors. A link in code is only an example.
 * @param {string} markdown
 */
function linkedFiles(markdown) {
  const prose = markdown.replace(/^(`{3,})[^]*?^\1$/gm, '').replace(/\n(\n {4}.*)+/g, '').replace(/`[^`\n]*`/g, '');
  const targets = [...prose.matchAll(/(?:\]\(|^\[.+\]: )([^\s)#]+)/gm)].map((match) => match[1]);
  return targets.filter((target) => !/^\w+:/.test(target));
}

test('the archives hold the program with its manual, and the site', () => {
  const entries = ['LICENSE-APACHE', 'LICENSE-MIT', 'README.md', 'THIRD-PARTY.txt', 'crates', 'docs', 'lessons', 'lockstep'];
  assert.deepEqual(readdirSync(UNPACKED).sort(), entries);
  assert.match(readFileSync(join(UNPACKED, 'THIRD-PARTY.txt'), 'utf8'), /^clap v.*^yew v.*Permission is hereby granted/ms);
  assert.ok(existsSync(join(UNPACKED, 'docs/courses.md')));
  assert.match(lockstep('--version'), /^lockstep \d+\.\d+\.\d+\n$/);
  const site = unpack(/^lockstep-site-/);
  for (const file of ['index.html', 'sw.js', 'zh/lessons/new-leader/index.html']) assert.ok(existsSync(join(site, file)), file);
});

test('every link in the manual leads to a file in the archive', () => {
  const pages = readdirSync(UNPACKED, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));
  const links = pages.flatMap((page) => linkedFiles(readFileSync(join(UNPACKED, page), 'utf8')).map((file) => ({ page, file })));
  assert.ok(links.some(({ file }) => file.endsWith('/example.go')));
  assert.deepEqual(links.filter(({ page, file }) => !existsSync(join(UNPACKED, dirname(page), file))), []);
});

test('alone, it serves the site and opens the browser', async (t) => {
  write('browser', '#!/bin/sh\necho "$1" > opened\n', { mode: 0o755 });
  write('opened', '');
  const { url } = await start(t, [], { BROWSER: join(WORK, 'browser') });
  assert.equal(await until(() => read('opened').trim(), () => 'no browser was started'), url);
  await visit('', { url }, async (page) => {
    await open(page, `${url}zh/lessons/new-leader/`);
    await answer(page, 'restart 1\ncrash 3\ncrash 2\nrun 17', /已解决/);
  });
  assert.equal((await fetch(`${url}lessons/typo/`)).status, 404);
  assert.match(lockstep(`--no-open --port ${new URL(url).port}`, { code: 101 }), /^error: could not listen on .*--port/s);
});

test('serve follows edits, new and deleted lessons and settings, and shows errors until they are fixed', async (t) => {
  lockstep('new served');
  const [file, lesson] = [lessonOf('served'), read(lessonOf('served'))];
  const line = lesson.split('\n').indexOf('limit: 2 commands') + 1;
  write(file, lesson.replace('limit: 2 commands', 'limit: many'));
  const { url, printed } = await start(t, ['serve', 'served', '--no-open']);
  await printed(`error: ${file}:${line}: `);

  // Not `visit`, which would wait for the end of the long poll.
  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await page.addInitScript(() => addEventListener('lockstep-complete', () => { document.documentElement.dataset.started = ''; }));
  await page.goto(`${url}lessons/first/`);
  const errors = page.locator('#preview-errors');
  await errors.getByText(`${file}:${line}: `).waitFor();

  write(file, lesson.replace('# Reading old values', '# Fixed'));
  const withoutErrors = page.locator('body:not(:has(#preview-errors))');
  await withoutErrors.getByRole('heading', { name: 'Fixed' }).waitFor();

  write(file, lesson.replace('get color\n', 'get color\nget other\nput other 1\n'));
  // A page that is still starting changes under axe.
  await page.locator('html[data-started] #preview-errors').getByText('lockstep record served').waitFor();
  await assertAccessible(page, 'a lesson with errors');
  lockstep('record served');
  await withoutErrors.locator('h1').waitFor();

  // In a new tab, because one more reload of the lesson would interrupt the navigation.
  await page.close();
  const home = await browser.newPage();
  await home.goto(url, { waitUntil: 'commit' });
  write('served/lessons/second/en.md', lesson.replace('# Reading old values', '# Added'));
  await home.getByRole('link', { name: 'Added' }).first().waitFor();
  rmSync(join(WORK, 'served/lessons/second'), { recursive: true });
  write('served/lockstep.toml', 'title = "Renamed"\n');
  await home.getByRole('heading', { name: 'Renamed' }).waitFor();
  assert.equal((await fetch(`${url}lessons/second/`)).status, 404);
  write('served/lockstep.toml', '\ntitel = "Renamed"\n');
  await home.locator('#preview-errors').getByText('served/lockstep.toml:2: ').waitFor();
});

test('build ships only what the course uses, reads untidy files as clean ones, and spares other files', () => {
  lockstep('new built');
  lockstep('build built');
  const [page, lesson] = ['built/dist/lessons/first/index.html', read(lessonOf('built'))];
  const clean = read(page);
  const assets = readdirSync(join(WORK, 'built/dist/assets'));
  assert.ok(assets.some((name) => name.startsWith('etcd')), `${assets}`);
  assert.deepEqual(assets.filter((name) => /^(raft|redis|trace)/.test(name)), []);
  assert.deepEqual(readdirSync(join(WORK, 'built/dist/lessons')), ['first']);

  write(lessonOf('built'), `\ufeff${lesson.replaceAll('\n  ', '\n\t').replaceAll('\n', ' \t\r\n')}`);
  write('built/lockstep.toml', `\ufeff${read('built/lockstep.toml').replaceAll('\n', '\r\n')}`);
  write('built/dist/CNAME', 'mine');
  lockstep('check built');
  lockstep('build built');
  // The search index is named after the sources.
  const withoutIndex = (/** @type {string} */ html) => html.replaceAll(/search-\w+\.json/g, '');
  assert.equal(withoutIndex(read(page)), withoutIndex(clean));
  assert.equal(read('built/dist/CNAME'), 'mine');

  write('photos/cat.txt', 'mine');
  assert.match(lockstep('build built --dest-dir photos', { code: 101 }), /^error: photos is not empty/);
  assert.deepEqual(readdirSync(join(WORK, 'photos')), ['cat.txt']);
});

test('a lesson shows its images at their size, and an SVG runs no script even when you open it by itself', async (t) => {
  lockstep('new drawn');
  write('drawn/lessons/first/my diagram.svg', `<svg xmlns="http://www.w3.org/2000/svg" width="1200" height="300">
    <script>localStorage.setItem('ran', 'yes')</script><rect width="1200" height="300" fill="teal"/></svg>`);
  write(lessonOf('drawn'), `${read(lessonOf('drawn'))}\n![A wide diagram](my%20diagram.svg)\n`);
  lockstep('build drawn');
  const url = await publish(t, 'drawn/dist');
  await visit('lessons/first/', { url, width: 390, expected: [/favicon/, /404/] }, async (page) => {
    const image = page.getByRole('img', { name: 'A wide diagram' });
    const { width, height } = await image.boundingBox();
    assert.ok(width < 390 && Math.abs(width / height - 4) < 0.1, `${width} by ${height}`);
    await assertAccessible(page, 'a lesson with an image');
    await page.goto(await image.evaluate((element) => element.src));
    assert.equal(await page.evaluate(() => localStorage.getItem('ran')), null);
  });
});

test('a course runs an experiment of another world, whose point opens in that playground', async (t) => {
  lockstep('new measured');
  const block = '```experiment #tail\nThe tail.\nworld: load\nrun:\n  load 80%\n  run 2s\nvary: load {50,90}%\nmeasure: a.p99\nover: 3 seeds\n```';
  write(lessonOf('measured'), `${read(lessonOf('measured'))}\n${block}\n`);
  lockstep('record measured');
  lockstep('build measured');
  await visit('lessons/first/#tail', { url: await publish(t, 'measured/dist') }, async (page) => {
    const experiment = page.locator('#tail:has(.experiment-chart > svg:only-child)');
    const table = () => experiment.locator('.numbers tbody').textContent();
    const recorded = await table();
    await experiment.locator('.experiment-chart').press('Enter');
    await experiment.getByRole('button', { name: '6 done' }).waitFor();
    assert.equal(await table(), recorded);
    const run = await experiment.getByRole('link', { name: 'Watch this run' }).evaluate((link) => link.href);
    // The run opens beside your own work in that playground.
    await open(page, run.split('#')[0]);
    await page.locator('#prompt-line').fill('b p2c');
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => Object.entries(localStorage).some(([key, value]) => key.includes('work.') && value.includes('b p2c')));
    await page.goto('about:blank');
    await open(page, run);
    await page.locator('.terminal .command').getByText('load 50%').waitFor();
  });
});

test('the link that reports an error follows the step, has nothing that was typed, and is not printed', async (t) => {
  lockstep('new reported');
  write('reported/lockstep.toml', 'report-url = "https://forms.invalid/?lesson={lesson}&step={step}"\n');
  write(lessonOf('reported'), read(lessonOf('reported')).replace('\n## ', '\n```etcdctl #again\nget color\n```\n\n## '));
  lockstep('record reported');
  lockstep('build reported');
  await visit('lessons/first/', { url: await publish(t, 'reported/dist') }, async (page) => {
    const link = page.getByRole('link', { name: 'Report an error' });
    const cell = page.locator('#again');
    await cell.locator('textarea').fill('put secret 1');
    await cell.locator('textarea').press('Control+Enter');
    await page.locator('.report-link [href*="step=2"]').waitFor();
    assert.equal(await link.getAttribute('href'), 'https://forms.invalid/?lesson=first&step=2%20(again)');
    await assertAccessible(page, 'a lesson with the link');
    await page.emulateMedia({ media: 'print' });
    assert.ok(await link.isHidden());
  });
});

test('play runs a file and a pipe', () => {
  write('commands.txt', '\ufeffput a 1\r\nget a\r\n');
  assert.match(lockstep('play etcd commands.txt'), /> get a\na\n1\n/);
  assert.match(lockstep('play raft', { input: 'start 3 leader=2\n' }), /2 became leader/);
});

test('two courses on one origin keep their work apart, and a class is graded by its commands', async (t) => {
  for (const course of ['one', 'two']) {
    lockstep(`new ${course}`);
    lockstep(`build ${course} --dest-dir host/${course}`);
  }
  const url = await publish(t, 'host');
  await visit('one/lessons/first/', { url }, async (page) => {
    await answer(page, 'put color green', /not yet/);
    write('class/wrong.md', await exportedWork(page));
    await answer(page, 'put color red', /solved/);
    // A later draft does not undo the solution.
    await page.locator('.challenge textarea').fill('get color');
    write('class/=right.md', await exportedWork(page));
    await assertAccessible(page, 'a lesson of a course');

    await open(page, `${url}two/lessons/first/`);
    assert.equal(await page.locator('.challenge textarea').inputValue(), '');
    await open(page, `${url}one/`);
    write('class/whole.json', await download(page, 'Export my work'));
  });
  const forged = read('class/=right.md').replaceAll('put color red', 'put color pink');
  assert.match(forged, /solved: yes/);
  write('class/forged.md', forged);
  write('class/broken.json', read('class/whole.json').slice(0, 50));

  assert.match(lockstep('grade class one --csv grades.csv'), /first\/restore/);
  const rows = read('grades.csv').trim().split(/\r?\n/);
  const expected = [/^file,first\/restore,total,note$/, /^'=right\.md,1,1,$/, /^broken\.json,,,.+/, /^forged\.md,0,0,.*marked as solved/,
    /^whole\.json,1,1,$/, /^wrong\.md,0,0,$/];
  assert.equal(rows.length, expected.length, rows.join('\n'));
  expected.forEach((pattern, at) => assert.match(rows[at], pattern));
});

test('a run of a built course plays in a frame on another site', async (t) => {
  lockstep('new embedded');
  lockstep('build embedded');
  const url = await publish(t, 'embedded/dist');
  await visit('lessons/first/', { url, expected: [/^foreign request: http:\/\/127\.0\.0\.1:\d+\/$/] }, async (page) => {
    await (await pictureItem(page, 'Embed')).click();
    const html = `<!doctype html><link rel="icon" href="data:,">${await page.getByLabel('Embed code').inputValue()}`;
    const blog = createServer((_, response) => response.setHeader('content-type', 'text/html').end(html));
    await once(blog.listen(0, '127.0.0.1'), 'listening');
    t.after(() => blog.close().closeAllConnections());
    await page.goto(`http://127.0.0.1:${blog.address().port}/`);
    const frame = page.frameLocator('iframe');
    await frame.locator('.current-command', { hasText: 'get color' }).waitFor();
    await frame.locator('.scrubber').press('ArrowLeft');
    await frame.locator('.current-command', { hasText: 'put color blue' }).waitFor();
  });
});

test('a course of 80e7429 is recorded and built with its addresses', () => {
  cpSync(new URL('../compat/80e7429/course', import.meta.url), join(WORK, 'stored'), { recursive: true });
  lockstep('record stored');
  lockstep('build stored');
  const address = 'https://example.org/ids/lessons/blocks/';
  const page = read('stored/dist/lessons/blocks/index.html');
  assert.ok(read('stored/dist/sitemap.xml').includes(`<loc>${address}</loc>`));
  assert.ok(page.includes(`<link rel="canonical" href="${address}"`));
  assert.match(page, /href="mailto:/);
  assert.ok(!existsSync(join(WORK, 'stored/dist/robots.txt')));
});

test('a course of 9ec9dfd is built with its opening, its fold and the address of its heading', () => {
  cpSync(new URL('../compat/9ec9dfd/course', import.meta.url), join(WORK, 'figures'), { recursive: true });
  lockstep('record figures');
  lockstep('build figures');
  const page = read('figures/dist/lessons/dial/index.html');
  for (const part of ['id="section-one-slot"', 'One more question', 'id="turn"']) assert.ok(page.includes(part), part);
});

test('a course of de0813f is built with its game, and the challenge that the game replaces', () => {
  cpSync(new URL('../compat/de0813f/course', import.meta.url), join(WORK, 'games'), { recursive: true });
  lockstep('record games');
  lockstep('build games');
  const page = read('games/dist/lessons/lead/index.html');
  for (const part of ['id="without-first"', 'n3 reaches only n2', 'id="third"']) assert.ok(page.includes(part), part);
});

test('a course of 64cab4c is built with a catalog that its saved pages can read', () => {
  cpSync(new URL('../compat/64cab4c/course', import.meta.url), join(WORK, 'by-use'), { recursive: true });
  lockstep('record by-use');
  lockstep('build by-use');
  const { files, tracks } = JSON.parse(read('by-use/dist/offline.json'));
  assert.match(JSON.stringify(Object.values(tracks)), /^\[\["[^"]*bits/);
  assert.ok(['offline/', 'lessons/bits/'].every((page) => files.some(({ path, needs }) => path === page && needs.length > 0)));
  for (const { path, hash, bytes, needs = [], extras = [] } of files) {
    assert.ok(bytes > 0 && [...needs, ...extras].every((index) => files[index]), path);
    if (/(^|\/)$/.test(path)) assert.match(read(`by-use/dist/${path}index.html`), new RegExp(`${hash}[^]*</html>`), path);
    else assert.equal(createHash('sha256').update(readFileSync(join(WORK, 'by-use/dist', path))).digest('hex').slice(0, 16), hash, path);
  }
});
