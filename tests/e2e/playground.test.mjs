// Playgrounds: the terminal, the clock, the command reference, and the way there from a lesson.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { readOnTo } from './reader.mjs';
import { address, assertAccessible, assertFits, reloads, settled, visit } from './site.mjs';
import { commands, partLoaded } from './terminal.mjs';
import { ALL_WORLDS } from './worlds.mjs';

const line = (page) => page.locator('#prompt-line');
const output = (page, text) => page.locator('.terminal .out', { hasText: text }).last();
const saved = (page, id) => page.waitForFunction((key) => localStorage.getItem(key), `lockstep.work.${id}`);

async function enter(page, text) {
  await line(page).fill(text);
  await line(page).press('Enter');
  await partLoaded(page);
}

test('Play links to a playground for every world', () =>
  visit('play/', {}, async (page) => {
    const links = await page.locator('dt a, .play-cards .algorithm > a').evaluateAll((all) => all.map((link) => link.href));
    assert.deepEqual(links.sort(), await Promise.all(ALL_WORLDS.map((world) => address(`play/${world}/`))));
  }));

test('the Raft playground runs on arrival, saves only what you do by hand, and opens that paused', () =>
  visit('play/raft/', { motion: true }, async (page) => {
    const position = async () => Number(await page.locator('.scrubber').getAttribute('aria-valuemax'));
    await page.locator('.terminal .opening').first().waitFor();
    const start = await position();
    await page.waitForFunction((first) => document.querySelector('.scrubber').ariaValueMax > first, start);
    // Dispatched events never make an element `:active`, and neither does a finger on an iPhone.
    const finger = { pointerId: 7, pointerType: 'touch', isPrimary: true };
    for (const release of [() => page.locator('h1').first().dispatchEvent('pointercancel', finger), () => page.evaluate(() => dispatchEvent(new Event('blur')))]) {
      await page.locator('.stage .pics').dispatchEvent('pointerdown', finger);
      const held = await position();
      await page.waitForTimeout(600);
      assert.equal(await position(), held, 'the picture runs under a finger');
      await release();
      await page.waitForFunction((held) => document.querySelector('.scrubber').ariaValueMax > held, held);
    }
    assert.equal(await page.evaluate(() => localStorage.getItem('lockstep.work.play-raft')), null);
    await page.locator('.play-controls').getByRole('button', { name: 'Write', exact: true }).click();
    await page.locator('.popup .item').first().click();
    await saved(page, 'play-raft');
    const [written] = await commands(page);
    assert.match(written, /^write /);
    await reloads(page, () => page.evaluate(() => location.reload()));
    await page.locator('.terminal .command', { hasText: written }).waitFor();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  }));

test('a pasted script can start empty, and Reset brings the opening back', () =>
  visit('zh/play/etcd/', { width: 390 }, async (page) => {
    await page.locator('.terminal .opening').first().waitFor();
    await assertFits(page, 'on arrival');
    await assertAccessible(page, 'on arrival');
    await line(page).fill('put a 1\nget a -w json');
    await page.getByRole('button', { name: '从空白开始并运行' }).click();
    await output(page, '"revision":2').waitFor();
    assert.equal(await page.locator('.terminal .opening').count(), 0);
    await page.getByRole('button', { name: '重置' }).click();
    await page.locator('.terminal .opening').first().waitFor();
  }));

test('the terminal runs a paste line by line, and asks for the rest of an unfinished command', () =>
  visit('play/cluster/', {}, async (page) => {
    await enter(page, '$ etcdctl put a 1\nOK\n$ etcdctl put pear \\\n  green');
    await enter(page, 'get pear');
    await output(page, 'green').waitFor();
    assert.deepEqual(await commands(page), ['etcdctl put a 1', 'etcdctl put pear \\\n  green', 'get pear']);

    await enter(page, 'txn -i');
    await page.locator('.assist', { hasText: 'compares:' }).waitFor();
    for (const text of ['value("a") = "1"', '', 'put b 2', '', '']) {
      await page.keyboard.type(text);
      await page.keyboard.press('Enter');
    }
    await output(page, 'SUCCESS').waitFor();
    assert.equal(await line(page).inputValue(), '');
  }));

test('commands that are entered while the page loads run once each, and are echoed as typed after a reload too', () =>
  visit('lab/', {}, async (page) => {
    let release;
    const held = new Promise((resume) => { release = resume; });
    await page.route('**/*.wasm', (route) => held.then(() => route.continue()));
    await page.goto(await address('play/cluster/'));
    const typed = ['put a 1', 'etcdctl --write-out=table endpoint status'];
    await line(page).pressSequentially(`${typed.join('\n')}\n\nget`);
    release();
    await output(page, 'ENDPOINT').waitFor();
    assert.deepEqual([await commands(page), await line(page).inputValue()], [typed, 'get']);
    await reloads(page, () => page.evaluate(() => location.reload()));
    await page.locator('.terminal .command', { hasText: typed[1] }).waitFor();
  }));

test('the terminal has history, completion, clear, and tables that do not wrap', () =>
  visit('play/cluster/', {}, async (page) => {
    await line(page).fill('endp');
    await line(page).press('Tab');
    await page.keyboard.type('status -w table');
    await page.keyboard.press('Enter');
    const table = page.locator('.terminal .columns');
    assert.ok(await table.evaluate((it) => it.scrollWidth > it.clientWidth));
    await enter(page, 'putt a 1');
    await page.locator('.terminal .refused', { hasText: 'put' }).waitFor();
    await line(page).press('ArrowUp');
    await line(page).press('ArrowUp');
    assert.equal(await line(page).inputValue(), 'endpoint status -w table');
    await enter(page, 'clear');
    await page.locator('.terminal li').first().waitFor({ state: 'detached' });
    await enter(page, 'help');
    await output(page, 'partition').waitFor();
  }));

test('a watch runs in its own tab until Ctrl+C', () =>
  visit('play/cluster/', {}, async (page) => {
    const tab = (name) => page.locator('.terminal').getByRole('tab', { name });
    await tab('@m2').click();
    await enter(page, 'watch k');
    await tab('@m3').click();
    await enter(page, 'put k v');
    assert.deepEqual(await commands(page), ['put k v']);
    await tab('@m2').click();
    await output(page, 'PUT').waitFor();
    await line(page).press('Control+c');
    await tab('@m2').getByRole('img').waitFor({ state: 'detached' });
    await tab('m1 log').click();
    await output(page, 'leader').waitFor();
  }));

test('time runs after a command, so a new leader is elected, and it can be paused', () =>
  visit('play/cluster/', {}, async (page) => {
    await enter(page, 'kill m1');
    await output(page, /m[23] is the leader/).waitFor();
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    assert.deepEqual(await commands(page), ['kill m1']);
  }));

test('a paste beyond the limit is refused, and the line stays as it was', () =>
  visit('play/redis/', {}, async (page) => {
    await line(page).fill('SET k ');
    const isTaken = await line(page).evaluate((field) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', 'x'.repeat(1_000_000));
      return field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    });
    assert.equal(isTaken, false);
    await page.locator('.terminal [role=alert]', { hasText: '200 KB' }).waitFor();
    assert.equal(await line(page).inputValue(), 'SET k ');
  }));

test('a lesson hands its run to the playground', () =>
  visit('lessons/redis-lock/', {}, async (page) => {
    const link = page.getByRole('link', { name: 'Continue in the playground' });
    await readOnTo(page.locator('.prose > .cell').last());
    const picture = page.locator('.printed-finding');
    const [before, position] = [await picture.textContent(), await page.locator('.scrubber').getAttribute('aria-valuenow')];
    await readOnTo(link);
    await link.click();
    await page.waitForURL(await address('play/redis/'));
    await page.locator('.terminal .command').first().waitFor();
    assert.equal((await commands(page)).length, Number(position));
    assert.equal(await picture.textContent(), before);
  }));

test('the reference filters its commands, and an example opens in the playground unsaved', () =>
  visit('play/cluster/reference/', {}, async (page) => {
    await page.getByRole('searchbox', { name: 'Filter' }).fill('move-leader');
    await page.locator('.filter', { hasText: /^\D*1 command/ }).waitFor();
    await page.getByRole('link', { name: 'Run the move-leader example' }).click();
    await output(page, 'Leadership transferred').waitFor();
    await page.goto(await address('play/cluster/'));
    await settled(page);
    assert.deepEqual(await commands(page), []);
  }));

test('the export of all work includes the playgrounds', () =>
  visit('play/redis/', {}, async (page) => {
    for (const [path, id, text] of [['play/redis/', 'play-redis', 'SET fruit pear'], ['lab/etcd/', 'etcd', 'put fruit plum']]) {
      await page.goto(await address(path));
      await settled(page);
      await enter(page, text);
      await saved(page, id);
    }
    await page.goto(await address());
    await settled(page);
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export my work' }).click()]);
    const buffer = readFileSync(await download.path());
    await page.evaluate(() => localStorage.clear());
    await page.locator('.all-work input[type=file]').setInputFiles({ name: 'work.json', mimeType: 'application/json', buffer });
    await page.locator('.all-work .said', { hasText: /etcd playground, Redis playground/ }).waitFor();
    await page.goto(await address('play/redis/'));
    await page.locator('.terminal .command', { hasText: 'pear' }).waitFor();
  }));

test('a run whose last replay never finished is not replayed until you ask', () =>
  visit('play/redis/', {}, async (page) => {
    await enter(page, 'SET fruit pear');
    await saved(page, 'play-redis');
    await page.evaluate(() => localStorage.setItem('lockstep.replaying.play-redis', 'true'));
    await reloads(page, () => page.evaluate(() => location.reload()));
    await page.locator('.about-work', { hasText: 'crashed or hung' }).waitFor();
    assert.deepEqual(await commands(page), []);
    await page.getByRole('button', { name: 'Replay it' }).click();
    await page.locator('.terminal .command', { hasText: 'pear' }).waitFor();
    await page.waitForFunction(() => !localStorage.getItem('lockstep.replaying.play-redis'));
  }));
