// The SQL playground: its prompt, the stage's linked views, importing CSV files, and long queries.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { askWhy, exportItem, fromMenu } from './menu.mjs';
import { address, assertAccessible, assertFits, reloads, resize, settled, visit } from './site.mjs';
import { commands } from './terminal.mjs';

const WORK = 'lockstep.work.play-sql';
const COUNT = "SELECT COUNT(*) FROM t WHERE c2 = 'x';";

const line = (page) => page.locator('#prompt-line');
const output = (page, text) => page.locator('.terminal .out', { hasText: text }).last();
const notice = (page, text) => page.locator('.about-work', { hasText: text });
const idle = (page) => page.locator('.terminal .busy').waitFor({ state: 'detached' });
const stored = (page, text) => page.waitForFunction(([key, text]) => localStorage.getItem(key)?.includes(text), [WORK, text]);

const allSaved = (page) => page.waitForFunction(() => dispatchEvent(new Event('lockstep-leaving', { cancelable: true })));

async function enter(page, text) {
  await line(page).fill(text);
  await line(page).press('Enter');
  await idle(page);
}

const choose = (page, name, buffer) =>
  page.getByLabel('Choose a CSV file').setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(buffer) });

// Drops a file of a header and `rows` equal rows on the terminal, which is outside the drop zone.
async function drop(page, name, row, rows) {
  const dataTransfer = await page.evaluateHandle(([name, row, rows]) => {
    const data = new DataTransfer();
    data.items.add(new File(['n,note\n', row.repeat(rows)], name));
    return data;
  }, [name, row, rows]);
  await page.dispatchEvent('#terminal-screen', 'drop', { dataTransfer });
}
const ROW_OF_1000_BYTES = `7,${'x'.repeat(997)}\n`;

test('the prompt continues a statement until its semicolon, and a wide result scrolls', () =>
  visit('play/sql/', { width: 390 }, async (page) => {
    assert.equal(await page.locator('.command-line > span').innerText(), 'mysql>');
    await enter(page, `SELECT 6 * 7 AS answer, '${'wide '.repeat(30)}'`);
    await page.locator('.assist code', { hasText: '->' }).waitFor();
    await page.keyboard.type('AS words;');
    await page.keyboard.press('Enter');
    const table = output(page, '42');
    const shape = await table.evaluate((it) => [getComputedStyle(it).whiteSpace, it.scrollWidth > it.clientWidth]);
    assert.deepEqual(shape, ['pre', true]);
    await assertFits(page, 'with a wide result');
  }));

test('a selection is highlighted in all three views, and a pinned query is shown beside the next', () =>
  visit('play/sql/', { details: true }, async (page) => {
    await enter(page, `sample t\n${COUNT}`);
    const linked = (kind) => page.locator(`${kind}.linked`);
    await askWhy(page, page.locator('.sql-operator', { hasText: 'Selection' }));
    assert.match((await linked('.sql-statement span').allInnerTexts()).join(''), /^(WHERE )?c2 = 'x'$/);
    assert.equal(await linked('.sql-region').count(), 6);
    assert.match(await page.locator('.drawer').innerText(), /It received 6,000 rows/);
    await assertAccessible(page, 'with an operator selected');

    await askWhy(page, page.locator('[data-point^="region"]').first());
    assert.equal(await linked('.sql-region').count(), 1);
    assert.equal(await linked('.sql-operator').count(), await page.locator('.sql-operator.sql-cop').count());
    await askWhy(page, page.locator('.sql-statement .selectable', { hasText: 'c2' }));
    await page.getByRole('button', { name: 'Logical', exact: true }).click();
    assert.deepEqual(await linked('.sql-operator').locator('b').allInnerTexts(), ['Selection']);
    await page.locator('.drawer').getByRole('button', { name: 'Close' }).click();

    for (const name of ['Pin it to compare', 'Turn off predicate pushdown', 'Run the last query again']) {
      await page.getByRole('button', { name }).click();
      await idle(page);
    }
    const headlines = page.locator('.sql-headline strong');
    assert.deepEqual(await headlines.allInnerTexts(), ['6', '6,000']);
    const [left, right] = await Promise.all([0, 1].map((at) => page.locator('.sql-plan').nth(at).boundingBox()));
    assert.ok(left.y === right.y && left.x + left.width <= right.x);
    await resize(page, { width: 320, height: 700 });
    await assertFits(page, 'with two plans');
  }));

test('a small file is imported, whatever its encoding, and survives a reload', () =>
  visit('play/sql/', {}, async (page) => {
    await choose(page, 'cities.csv', [...Buffer.from('id;city\r\n1;'), 0xb1, 0xb1, 0xbe, 0xa9]);
    await page.locator('.sql-drop', { hasText: 'cities.csv is not UTF-8' }).getByRole('button', { name: 'Chinese (GBK)' }).click();
    await output(page, 'imported 1 row into `cities`').waitFor();
    await choose(page, 'people.csv', Buffer.from('id,name\n1,Müller\n', 'latin1'));
    await page.getByRole('button', { name: 'Western (Windows-1252)' }).click();
    await output(page, 'imported 1 row into `people`').waitFor();
    await enter(page, 'SELECT CONCAT(name, city) FROM people JOIN cities ON people.id = cities.id;');
    await reloads(page, () => page.evaluate(() => location.reload()));
    await output(page, 'Müller北京').waitFor();
  }));

test('a workbook or a file over 10 MB is refused, and nothing is logged', () =>
  visit('play/sql/', {}, async (page) => {
    const alert = (text) => page.locator('.sql-drop [role=alert]', { hasText: text }).waitFor();
    await choose(page, 'book.xlsx', 'PK\x03\x04');
    await alert('book.xlsx was not imported');
    await drop(page, 'huge.csv', ROW_OF_1000_BYTES, 10_500);
    await alert('the limit is 10 MB');
    assert.deepEqual(await commands(page), []);
  }));

test('a 10 MB file survives a reload and an export, but is too large for a link', async () => {
  const buffer = await visit('play/sql/', {}, async (page) => {
    await drop(page, 'big.csv', ROW_OF_1000_BYTES, 10_000);
    await output(page, 'imported 10').waitFor();
    await enter(page, 'SELECT SUM(n) FROM big;');
    await output(page, '70000').waitFor();
    assert.deepEqual(await commands(page), ['import big', 'SELECT SUM(n) FROM big;']);
    await fromMenu(page, 'Copy link');
    await notice(page, 'too large for a link').waitFor();
    await allSaved(page);
    await reloads(page, () => page.evaluate(() => location.reload()));
    await output(page, '70000').waitFor();

    await page.goto(await address());
    await settled(page);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export my work' }).click();
    return readFileSync(await (await download).path());
  });
  await visit('', {}, async (page) => {
    await page.locator('.all-work input[type=file]').setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer });
    await page.getByText(/^Opened: /).waitFor();
    await page.goto(await address('play/sql/'));
    await output(page, '70000').waitFor();
  });
});

test('the CSV of a result has all its rows, and distinguishes text and NULL', () =>
  visit('play/sql/', {}, async (page) => {
    await enter(page, "sample t\nSELECT id, '007' AS code, NULL AS nothing, 'NULL' AS word FROM t ORDER BY id;");
    const download = page.waitForEvent('download');
    await (await exportItem(page, 'Query result (CSV)')).click();
    const lines = readFileSync(await (await download).path(), 'utf8').trim().split('\r\n');
    assert.deepEqual([lines.length, lines[0], lines[1]], [6_001, 'id,code,nothing,word', "1,'007,NULL,'NULL"]);
    await page.getByText('Exported the whole result, 6,000 rows').waitFor();
  }));

test('a file that a full storage refuses is left out once, the table that it replaced stays gone, and the other work is saved', () => {
  const init = () => {
    const setItem = Storage.prototype.setItem;
    globalThis.refused = 0;
    IDBObjectStore.prototype.put = () => { throw new DOMException('full', 'QuotaExceededError'); };
    Storage.prototype.setItem = function (key, value) {
      if (value.length < 50_000) return setItem.call(this, key, value);
      globalThis.refused += 1;
      throw new DOMException('full', 'QuotaExceededError');
    };
  };
  return visit('play/sql/', { init }, async (page) => {
    await choose(page, 'notes.csv', 'n\n1\n');
    await output(page, 'imported 1 row').waitFor();
    await drop(page, 'notes.csv', ROW_OF_1000_BYTES, 100);
    await notice(page, 'won’t be kept').waitFor();
    await enter(page, 'SELECT SUM(n) FROM notes;');
    await stored(page, 'SUM(n)');
    assert.equal(await page.evaluate(() => globalThis.refused), 1);
    await reloads(page, () => page.evaluate(() => location.reload()));
    await page.locator('.terminal li:has(.refused)', { hasText: 'import the file again' }).waitFor();
  });
});

test('a long query is echoed with its progress, and stopping it changes nothing', () =>
  visit('play/sql/', {}, async (page) => {
    await enter(page, 'sample t');
    await line(page).fill("SELECT COUNT(*) FROM t a JOIN t b ON CONCAT(a.c2, b.id) LIKE CONCAT('%', a.id);");
    await line(page).press('Enter');
    await page.locator('.terminal .busy', { hasText: /[1-9]\d* rows processed/ }).waitFor();
    assert.match((await commands(page))[1], /JOIN/);
    await page.locator('.command-line').getByRole('button', { name: 'Stop' }).click();
    await page.locator('.terminal li', { hasText: /JOIN.*Stopped\. This command changed nothing/s }).waitFor();
    await enter(page, COUNT);
    await output(page, '1 row in set').waitFor();
    assert.deepEqual(await commands(page), ['sample t', COUNT]);
  }));
