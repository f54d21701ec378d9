// The etcd playground: its tour, its exercises and its stage. The terminal is in playground.test.mjs.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { fromMenu } from './menu.mjs';
import { assertAccessible, assertFits, reloads, visit } from './site.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const heading = (page, name) => page.locator('.guide').getByRole('heading', { name }).waitFor();
const caption = (page, text) => page.locator('.survive', { hasText: text }).waitFor();
const printed = (page, text) => page.locator('.terminal li', { hasText: text }).last().waitFor();
const outcome = (page, text) => page.locator('.guide .current .outcome', { hasText: text }).waitFor();

async function type(page, text) {
  await page.locator('#prompt-line').fill(text);
  await page.locator('#prompt-line').press('Enter');
}

test('the tour shows an election, pauses a write, and asks for a prediction before a power failure', () =>
  visit('lab/etcd/', {}, async (page) => {
    assert.deepEqual(await page.locator('.guide .btn.solid:visible').allInnerTexts(), ['Kill the leader']);
    await type(page, 'put fruit pear');
    await button(page, 'Kill the leader').press('Enter');
    await caption(page, 'is a candidate in term 3');
    await heading(page, 'Leader failover');
    assert.equal(await page.locator(':focus').innerText(), 'Leader failover');
    assert.equal(await page.locator('.cross.roomy .kept').count(), 3, 'the value that was read is on every disk');

    await button(page, 'Stop a write half way').click();
    await heading(page, 'One write, step by step');
    await page.getByRole('radio', { name: 'It depends' }).check();
    await button(page, 'Check my answer').click();
    await assertAccessible(page, 'an answered prediction');
    await caption(page, '1 of 3 disks would still have red');
    await button(page, 'Cut all power, and see').click();
    await heading(page, 'An unknown outcome');
    await type(page, 'get fruit');
    await printed(page, /get fruit[^]*pear/);
  }));

test('the toolbar acts on the selected member, the picture keeps its size, and a link opens the same cluster', () =>
  visit('lab/etcd/', {}, async (page) => {
    const picture = page.locator('.cross.roomy');
    const size = await picture.boundingBox();
    await picture.getByRole('button', { name: /^m3 / }).press('Enter');
    assert.deepEqual(await picture.boundingBox(), size);
    await button(page, 'Slow disk').click();
    await printed(page, 'm3 now takes');
    await button(page, 'Replace the cluster with a new one of 5').click();
    await button(page, 'Kill').click();
    await caption(page, /m\d won the election for term 3/);
    await button(page, 'Restart').waitFor();

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await fromMenu(page, 'Copy link');
    await page.waitForFunction(async () => (await navigator.clipboard.readText()).includes('lab/etcd/#'));
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto('about:blank');
    await page.goto(link);
    await page.locator('.stage .description', { hasText: 'is the leader in term 3' }).waitFor();
  }));

test('a link opens an exercise, which is judged as you type and survives a reload', () =>
  visit('lab/etcd/#room', {}, async (page) => {
    assert.equal(await page.locator('.guide [aria-selected=true]').innerText(), 'Exercises');
    await button(page, 'Start the exercise').click();
    await outcome(page, 'alarm is still active');
    await type(page, 'alarm list\nalarm disarm');
    await outcome(page, 'still at its quota');
    await reloads(page, () => page.reload());
    await outcome(page, 'still at its quota');
    await type(page, 'defrag');
    await page.locator('#room > .tag .chip.ok').waitFor();
    await assertAccessible(page, 'a solved exercise');
    await page.locator('.guide [aria-selected=true]').press('ArrowRight');
    await heading(page, 'In production');
  }));

test('on a phone the picture has its labels, and a click on a step of the write path pauses a write there', () =>
  visit('zh/lab/etcd/', { width: 390, height: 664, touch: true }, async (page) => {
    for (const label of ['内存', '磁盘']) assert.ok(await page.locator('.cross.compact').getByText(label, { exact: true }).isVisible());
    await button(page, '重新发送请求，停在：复制').click();
    await caption(page, '3 块磁盘中有 0 块');
    await button(page, '推进到：提交').click();
    await page.locator('.route [aria-current]', { hasText: '提交' }).waitFor();
    await caption(page, /3 块磁盘中有 [23] 块/);
    await assertFits(page, 'a phone');
  }));

test('without JavaScript, every step and exercise can be read, with its commands', () =>
  visit('lab/etcd/', { javascript: false }, async (page) => {
    const text = await page.locator('.guide').innerText();
    for (const part of ['kill m1', 'A stale read', 'clear a NOSPACE alarm', 'alarm disarm', 'In production']) assert.ok(text.includes(part), part);
  }));
