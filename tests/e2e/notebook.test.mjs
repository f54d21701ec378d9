// Notebooks: writing, sharing and opening. Their edits, their storage and damaged texts are tested natively.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { deflateSync } from 'node:zlib';
import { PHONE, assertAccessible, assertFits, reloads, settled, visit } from './site.mjs';
import { answer } from './walkthrough.mjs';

const TALK = readFileSync(new URL('../../crates/site/notebook/tests/format-1/talk.md', import.meta.url), 'utf8');
const OWN = 'notebooks/redis/?id=talk';
const owning = (text = TALK) => ({
  stored: { 'lockstep.notebook.talk': JSON.stringify({ format: 1, world: 'redis', title: 'Counters', text, saved: 1799533200, is_deleted: false }) },
});
const linkTo = (text) => `notebooks/redis/#notebook=${deflateSync(text).toString('base64url')}.1`;

const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();
const storage = (page) => page.evaluate(() => ({ ...localStorage }));
const file = (name, text) => ({ name, mimeType: 'text/markdown', buffer: Buffer.from(text) });

async function savedTexts(page) {
  await page.locator('.notebook-bar .status', { hasText: 'Saved' }).waitFor();
  return Object.entries(await storage(page)).filter(([key]) => key.startsWith('lockstep.notebook.')).map(([, entry]) => JSON.parse(entry).text);
}

async function downloaded(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
  return readFileSync(await download.path(), 'utf8');
}

async function arrival(page, selector) {
  await page.locator(selector).first().waitFor();
  await settled(page);
}

test('a notebook is written from a blank page with the keyboard, and survives a reload', () =>
  visit('notebooks/redis/', {}, async (page) => {
    await page.keyboard.type('Counting');
    await page.keyboard.press('Enter');
    await page.locator('.add-row button:focus').press('Enter');
    await page.locator('.source textarea:focus').pressSequentially('One **key**.\n\nTwo.');
    await page.keyboard.press('Shift+Enter');
    await press(page, '+ Cell');
    await page.locator('.cell textarea:focus').fill('SET k 5');
    await page.keyboard.press('Shift+Enter');
    await page.locator('.cell ~ .cell textarea:focus').pressSequentially('INCR k');
    await page.keyboard.press('Control+Enter');
    await page.locator('#cell-2 .preview', { hasText: '6' }).waitFor();
    await page.locator('#cell textarea').fill('SET k 7');
    await page.locator('#cell-2 .outdated').waitFor();
    await assertAccessible(page, 'a notebook that is being written');
    await reloads(page, () => page.reload());
    await page.locator('#cell-2 .preview', { hasText: '8' }).waitFor();
    assert.match(await downloaded(page, 'Download'), /# Counting\n\nOne \*\*key\*\*\.\n\nTwo\.\n\n```redis #cell.*\nSET k 7\n---\nOK\n```\n\n```redis #cell-2\nINCR k\n---\n\(integer\) 8\n```\n$/);
  }));

test('on a phone, blocks are moved and deleted, and Undo and the earlier versions bring them back', () =>
  visit(OWN, { ...PHONE, touch: true, ...owning() }, async (page) => {
    const order = () => page.locator('.writing > :is(ul:not(.problems), .cell)').evaluateAll((all) => all.map((it) => it.tagName).join());
    await page.getByRole('button', { name: /^Block 3:/ }).click();
    await assertFits(page, 'the menu of a block');
    await press(page, 'Move up');
    assert.equal(await order(), 'UL,DIV');
    await press(page, 'Delete');
    await page.locator('.deleted button:focus').click();
    await press(page, 'Undo');
    assert.equal(await order(), 'DIV,UL');
    await press(page, 'Earlier versions');
    assert.ok(await page.locator('.notebook-versions details').count() >= 2);
  }));

test('an input method composes in a text, and its Enter and Escape do not close the field', () =>
  visit(`zh/${OWN}`, owning(), async (page) => {
    await page.getByText('of two').click();
    await page.locator('.source textarea:focus').waitFor();
    const input = await page.context().newCDPSession(page);
    await input.send('Input.imeSetComposition', { text: 'jishu', selectionStart: 5, selectionEnd: 5 });
    await input.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key: 'Escape', windowsVirtualKeyCode: 229 });
    await page.locator('.notebook-bar .status', { hasText: '已保存' }).waitFor();
    await input.send('Input.insertText', { text: '计数' });
    await press(page, '完成');
    assert.equal(await page.locator('.writing > ul > li').last().textContent(), 'of two计数');
  }));

test('the checker names a wrong question while you type, and the other blocks still run', () =>
  visit(OWN, owning(), async (page) => {
    await page.locator('#next .question').click();
    const field = page.locator('.source textarea:focus');
    await field.fill((await field.inputValue()).replace('(integer) 7', '(integer) 8'));
    await page.locator('.source .problems', { hasText: /Line 7: INCR visits prints something else/ }).waitFor();
    await field.fill((await field.inputValue()).replace('answer: seven', 'answer: six or so'));
    await press(page, 'Done');
    await page.locator('pre[data-language=broken] + div > .problems', { hasText: 'not one of the choices' }).waitFor();
    await page.locator('#ten').waitFor();
  }));

test('a chart of another world is shared with its table, and a reader on a phone answers and keeps a copy', async () => {
  const link = await visit(OWN, owning(), async (page) => {
    await page.locator('#growth figcaption').click();
    await page.locator('.source textarea:focus').pressSequentially('A List<T> of delays.\n');
    await page.locator('#growth figcaption', { hasText: 'A List<T> of delays.' }).waitFor();
    await page.waitForFunction(() => localStorage.getItem('lockstep.notebook.talk').includes('| 90%'));
    await press(page, 'Share');
    return page.locator('.sharing input').inputValue();
  });
  await visit(link, { ...PHONE, touch: true }, async (page) => {
    await page.locator('#growth .numbers td').first().waitFor({ state: 'attached' });
    await page.getByRole('link', { name: 'its growth' }).click();
    await page.waitForURL(link);
    await assertFits(page, 'a notebook from a link');
    await page.locator('#ten textarea').fill('INCRBY visits 4');
    await page.keyboard.press('Control+Enter');
    await page.waitForFunction(() => localStorage.getItem('lockstep.work.notebook_3f9a0c71be')?.includes('"solved":true'));
    await page.getByLabel('Your name').fill('Ada');
    assert.match(await downloaded(page, 'Download my answers'), /lesson: notebook_3f9a0c71be[^]*INCRBY visits 4/);
    assert.deepEqual(Object.keys(await storage(page)).filter((key) => !key.endsWith('.notebook_3f9a0c71be')), []);
    await page.getByRole('button', { name: 'Keep a copy to edit' }).dblclick();
    await arrival(page, '.writing');
    assert.equal((await savedTexts(page)).length, 1);
  });
});

test('a question without a probe can be answered, and a double click hands in one file', () =>
  visit(linkTo(TALK.replace(/^probe: .*\nprints: .*\n/m, '')), {}, async (page) => {
    assert.equal(await page.locator('.visiting details').count(), 0);
    await answer(page.locator('#next'));
    const files = [];
    page.on('download', (download) => files.push(download.suggestedFilename()));
    await page.getByLabel('Your name').fill('Ada');
    await page.getByRole('button', { name: 'Download my answers' }).dblclick();
    await downloaded(page, 'Download');
    assert.deepEqual(files.slice(0, 2), ['Ada.work.md', 'counters-计数器.md']);
  }));

test('markup and javascript: links stay text', () => {
  const markup = ['<img src=x onerror="alert(1)">', '<script>alert(2)</script>', '[a](javascript:alert(3))', '<javascript:alert(4)>', '![b](https://example.org/b.png)'];
  const text = TALK.replace('# Counters', '# `<b>Counters</b>`').replace('seed: 3', 'subtitle: <i>x</i>\nsources:\n  - [c](javascript:alert(5)), d')
    .replace('- a list\n- of two', markup.join('\n\n')).replace('INCR visits\n```', 'SET k "<img src=y>"\nGET k\n```').replace('Latency by', '`<u>` Latency by');
  const check = async (page) => {
    await page.locator('#growth').waitFor();
    const shown = await page.locator('article').textContent();
    for (const written of [...markup, '<b>Counters</b>', '<i>x</i>', '"<img src=y>"']) assert.ok(shown.includes(written), written);
    assert.equal(await page.locator('article :is(img, script, u, h1 b, .subtitle i, a[href^=javascript])').count(), 0);
  };
  return visit(linkTo(text), {}, check).then(() => visit(OWN, owning(text), check));
});

test('a link that is cut, and a file that is too new, are refused and change nothing', () =>
  visit(linkTo(TALK).slice(0, -40), owning(), async (page) => {
    const before = await storage(page);
    await page.getByRole('alert').getByText('incomplete or damaged').waitFor();
    await page.getByRole('link', { name: 'Your notebooks' }).click();
    await arrival(page, '.own-notebooks a');
    await page.locator('input[type=file]').setInputFiles(file('talk.md', TALK.replace('format: 1', 'format: 2')));
    await page.getByRole('alert').getByText('line 2: this notebook has format 2').waitFor();
    assert.deepEqual(await storage(page), before);
  }));

test('one Open takes ordinary Markdown, a notebook and all work, wherever it is', () =>
  visit('', owning(), async (page) => {
    const all = await downloaded(page, 'Export my work');
    await page.locator('.all-work input[type=file]').setInputFiles(file('talk.md', TALK.replaceAll('\n', '\r\n')));
    await arrival(page, '.visiting');
    await page.evaluate(() => localStorage.clear());
    await page.getByRole('link', { name: 'Notebooks' }).first().click();
    await arrival(page, '.notebooks');
    await page.locator('input[type=file]').setInputFiles(file('lockstep-work.json', all));
    await page.locator('.own-notebooks').getByRole('link', { name: 'Counters' }).waitFor();
    await press(page, 'Delete');
    await page.getByText('Deleted (1)').click();
    await press(page, 'Restore');
    await page.locator('input[type=file]').setInputFiles(file('monday.md', 'Just *text*.'));
    await press(page, 'Open it');
    await page.locator('.lesson em', { hasText: 'text' }).waitFor();
  }));

test('a lesson and a playground’s run become notebooks', async () => {
  await visit('zh/lessons/build-timers/', {}, async (page) => {
    const title = await page.locator('h1').textContent();
    await page.getByRole('link', { name: '编辑副本' }).last().click();
    await arrival(page, '.writing .exercise');
    assert.equal(await page.locator('h1').textContent(), title);
    assert.equal(await page.locator('.problems').count(), 0);
  });
  await visit('play/redis/', {}, async (page) => {
    await page.locator('.terminal textarea').fill('SET mine 1');
    await page.keyboard.press('Enter');
    await press(page, 'Make this a notebook');
    await arrival(page, '.writing .cell');
    assert.match((await savedTexts(page))[0], /SET mine 1\n```/);
  });
});

test('full storage says so, and offers the file', () =>
  visit(OWN, { ...owning(), fresh: true }, async (page) => {
    await page.evaluate(() => { Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); }; });
    await page.locator('#first textarea').fill('SET precious 1');
    assert.match(await downloaded(page, 'Download the notebook'), /SET precious 1/);
    assert.equal(await page.evaluate(() => dispatchEvent(new Event('lockstep-leaving', { cancelable: true }))), false);
  }));

test('an address is fetched only after a click, without a cookie or a referrer, and by no other page', async () => {
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request);
    const headers = { 'Access-Control-Allow-Origin': '*', 'Set-Cookie': 'a=b', Location: '/talk.md' };
    response.writeHead(request.url === '/moved.md' ? 302 : 200, headers).end(request.url === '/large.md' ? 'x'.repeat(2_000_001) : TALK);
  });
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  const host = `127.0.0.1:${server.address().port}`;
  try {
    await visit(`notebooks/open/?url=http://${host}/moved.md`, { expected: [/Content Security Policy/, new RegExp(`^foreign request: http://${host}/`), /failed request/] }, async (page) => {
      assert.equal(requests.length, 0);
      for (const [name, refusal] of [['moved', 'redirects'], ['large', 'may have 2 MB']]) {
        await page.getByLabel('Address').fill(`http://${host}/${name}.md`);
        await press(page, `Fetch it from ${host}`);
        await page.getByRole('status').getByText(refusal).waitFor();
      }
      await page.getByLabel('Address').fill(`http://${host}/talk.md`);
      await page.keyboard.press('Enter');
      await arrival(page, '.visiting');
      assert.equal(await page.evaluate((url) => fetch(url).then(() => true, () => false), `http://${host}/talk.md`), false);
    });
    assert.deepEqual(requests.map(({ url, headers }) => [url, headers.cookie, headers.referer]), ['/moved.md', '/large.md', '/talk.md'].map((url) => [url, undefined, undefined]));
  } finally {
    server.close();
  }
});
