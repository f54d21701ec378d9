// Exporting and importing a lesson's tables, links and work, in the forms that other programs need and produce.

import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { exportItem, fromMenu } from './menu.mjs';
import { assertAccessible, visit } from './site.mjs';

const cell = (page, at) => page.locator('.prose > .cell textarea').nth(at);

// Runs a text in the first cell. Waits until the page has registered the edit, since an earlier key press would be lost.
async function run(page, text) {
  await cell(page, 0).fill(text);
  await page.locator('.prose > .cell').first().locator('.chip', { hasText: /edited|已编辑/ }).waitFor();
  await cell(page, 0).press('Control+Enter');
}

async function download(page, name) {
  const button = await exportItem(page, name);
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return readFile(await file.path());
}

async function open(page, name, buffer) {
  await page.locator('.take input[type=file]').setInputFiles({ name, mimeType: '', buffer });
}

test('a spreadsheet reads an exported table unchanged, and the file outlives the download in Safari', () =>
  visit('zh/lessons/revisions/', {}, async (page) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate(() => {
      globalThis.revoked = 0;
      const revoke = URL.revokeObjectURL;
      URL.revokeObjectURL = (url) => { globalThis.revoked += 1; revoke.call(URL, url); };
    });
    await run(page, 'put 0012 1541815603606036481\nput day 1/15\nput sum =1+1');
    await fromMenu(page, '表格');
    await page.locator('.drawer .numbers table', { hasText: '1/15' }).waitFor({ state: 'attached' });
    const csv = (await download(page, 'CSV')).toString();
    assert.match(csv, /^\ufeff[^\r]*\p{Script=Han}/u);
    for (const kept of ["'0012", "'1541815603606036481", "'1/15", "'=1+1"]) assert.ok(csv.includes(kept), `${kept} in ${csv}`);
    assert.equal(await page.evaluate(() => globalThis.revoked), 0);
    await page.getByRole('button', { name: '复制表格' }).click();
    await page.locator('.take').getByText('已复制').waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    assert.ok(copied.includes("\t'1541815603606036481"), copied);
  }));

test('an export saved by Windows opens, and one in a legacy code page gets advice on saving it', () =>
  visit('zh/lessons/revisions/', {}, async (page) => {
    const own = 'put 名字 值';
    await cell(page, 0).fill(own);
    const text = (await download(page, '你的进度（Markdown）')).toString();
    const opens = async (name, buffer) => {
      // An old file does not displace a later edit.
      await cell(page, 0).fill('');
      await open(page, name, buffer);
      await page.waitForFunction((own) => document.querySelector('.prose > .cell textarea').value === own, own);
    };
    await opens('work.txt', Buffer.from(`\ufeff${text}`, 'utf16le'));
    await opens('work.md', Buffer.from(`# 我的笔记\r\n\r\n${text.replaceAll('\n', '\r\n').replaceAll('```', '~~~')}`));
    // `名字` and `值` in GBK.
    const [before, after] = text.split(own);
    const inGbk = Buffer.from([0xc3, 0xfb, 0xd7, 0xd6, 0x20, 0xd6, 0xb5]);
    await open(page, 'ansi.md', Buffer.concat([Buffer.from(`${before}put `), inGbk, Buffer.from(after)]));
    await page.locator('.about-work', { hasText: '另存为 UTF-8' }).waitFor();
    assert.equal(await cell(page, 0).inputValue(), own);
  }));

test('a link opens completely, and marks the commands whose results have changed', () =>
  visit('lessons/revisions/#v1.etcd.1.put+a+1;put+k+%3C+file;!get+a;put+b+2.4', {}, async (page) => {
    const told = page.locator('.about-work li');
    await told.nth(1).waitFor();
    const [unread, done] = await told.allInnerTexts();
    assert.match(unread, /put k < file.*skipped/s);
    assert.match(done, /get a.*refused before/s);
    const slider = page.locator('.scrubber');
    assert.equal(await slider.getAttribute('aria-valuenow'), '3');
    assert.equal(await page.locator('.scrubber .changed-result').count(), 2);
    await told.nth(1).getByRole('button').click();
    await page.waitForFunction(() => /refused before/.test(document.querySelector('.scrubber').getAttribute('aria-valuetext')));
    await assertAccessible(page, 'a link with changed results');
  }));

test('a long link warns of truncation, and offers a file', () =>
  visit('lessons/revisions/', {}, async (page) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await run(page, Array.from({ length: 150 }, (_, i) => `put key${i} ${i}`).join('\n'));
    await page.locator('.runs summary').waitFor();
    await (await exportItem(page, 'Copy link')).click();
    await page.locator('.about-work', { hasText: 'some chat apps truncate long links' }).getByRole('button', { name: 'Save it as a file' }).waitFor();
  }));
