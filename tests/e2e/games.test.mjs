// The games' wiring: gestures reach the model, and the goals and the verdict come back. The model's
// own tests have the rules, and each stage's tests play its games.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { openMenu } from './menu.mjs';
import { assertAccessible, assertFits, drawn, PHONE, visit } from './site.mjs';

const object = (page, id) => page.locator(`#stage-panel [data-point="${id}"]`).first();
const solved = (page, id) => page.locator(`#${id} .success`).waitFor();
const answerIs = (page, id, text) =>
  page.waitForFunction(([id, text]) => document.querySelector(`#${id} textarea`).value === text, [id, text]);

async function centreOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

async function goTo(page, id) {
  await page.locator(`#${id}`).evaluate((block) => scrollBy(0, block.getBoundingClientRect().top - 100));
  await page.locator(`#${id}.staged`).waitFor();
  await page.locator('.stage .goals li').first().waitFor();
  await drawn(page);
}

test('by keyboard, a wrong move is carried out and undone, and the right ones win without a button', () =>
  visit('lessons/revisions/', {}, async (page) => {
    await goTo(page, 'roll-back');
    assert.ok(!await page.locator('#roll-back textarea').isVisible());
    assert.equal(await page.getByRole('slider', { name: /compact/i }).count(), 0, 'a compaction could only lose');
    await object(page, 'restore limit 2.0').press('Enter');
    await answerIs(page, 'roll-back', 'put limit 100');
    await page.locator('.stage').getByRole('button', { name: 'Undo' }).press('Enter');
    await answerIs(page, 'roll-back', '');
    for (const id of ['restore limit 4.0', 'restore owner 3.0', 'delete notice']) await object(page, id).press('Enter');
    await solved(page, 'roll-back');
    assert.match(await page.locator('.goals [role=status]').innerText(), /All goals reached/);
    assert.match(await page.locator('#roll-back .tag').first().innerText(), /\nsolved$/);
    await assertAccessible(page, 'won');
  }));

test('on a phone, a timer is carried to its slot, and one drag of the hand is one command', () =>
  visit('zh/lessons/hashed-wheel/', PHONE, async (page) => {
    await goTo(page, 'be-the-wheel');
    const drag = async (from, ...points) => {
      await page.mouse.move(...await centreOf(from));
      await page.mouse.down();
      for (const point of points) await page.mouse.move(...point, { steps: 3 });
      await page.mouse.up();
    };
    const slot = (number) => centreOf(object(page, `slot ${number}`));
    await drag(page.locator('.stage .carried'), await slot(2));
    await answerIs(page, 'be-the-wheel', 'place 2');
    await drawn(page);
    await drag(page.locator('.stage .handle-knob'), await slot(1), await slot(2), await slot(3));
    await answerIs(page, 'be-the-wheel', 'place 2\nadvance 3');
    await page.locator('.stage .goals li.missed').waitFor();
    await assertFits(page, 'lost');
  }));

test('the election waits for the first move, and is won by the time that follows the last', () =>
  visit('lessons/new-leader/', {}, async (page) => {
    await goTo(page, 'crown');
    await (await openMenu(page)).getByRole('radio', { name: '16×' }).click();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Step forward' }).click();
    for (const [id, label] of [['n1', 'Restart n1'], ['n3', 'Crash n3'], ['n2', 'Crash n2']]) {
      await object(page, id).click();
      assert.match(await page.locator('.popup table').innerText(), /Role|State/);
      await page.locator('.popup').getByRole('button', { name: label }).click();
    }
    await page.locator('#play-button').click();
    await solved(page, 'crown');
    assert.match(await page.locator('#crown textarea').inputValue(), /^run 1\nrestart 1\ncrash 3\ncrash 2\nrun \d+$/);
  }));

test('a reached goal of a playground survives a reload, and links to its lesson and its run', () =>
  visit('play/shuffle/', {}, async (page) => {
    await page.locator('.play-controls .opens-menu').first().click();
    await page.locator('.popup').getByRole('button', { name: /Sattolo/ }).click();
    const status = page.locator('.play-goals [role=status]');
    await status.getByText('Reached.').waitFor();
    await page.waitForFunction(() => localStorage['lockstep.work.play-shuffle']?.includes('goal:never-first:'));
    await page.reload();
    await page.locator('.play-goals').getByRole('button', { name: /^Reached/ }).click();
    await page.reload();
    await status.getByText('Reached.').waitFor();
    const links = await status.locator('a').evaluateAll((links) => links.map((link) => link.href));
    assert.match(links.join(' '), /lessons\/fair-shuffle\/ \S+\/play\/shuffle\/\?goal=never-first#v1\.shuffle\..*sattolo/);
  }));

test('practice plays a wrong layout that was dragged, and counts no second try', () =>
  visit('practice/ids/?case=layout-l1-5-v1', {}, async (page) => {
    await page.locator('.stage .grip').first().press('End');
    await page.getByRole('button', { name: 'Check my answer' }).click();
    await page.locator('.stage .goals li.missed').first().waitFor();
    assert.equal(await page.getByText('The answer is').count(), 0);
    const address = page.url();
    await page.getByRole('button', { name: 'Try again' }).click();
    await page.locator('.stage .grip').first().press('ArrowLeft');
    await page.getByRole('button', { name: 'Check my answer' }).click();
    await page.getByRole('button', { name: 'Show the right answer' }).click();
    await page.getByText('The answer is').first().waitFor();
    await page.locator('.goals .reached').waitFor();
    assert.equal(page.url(), address);
  }));

test('a goal is reached while the picture runs on from an action', () =>
  visit('play/crawler/', { motion: true }, async (page) => {
    await page.locator('.stage .goals li.unmet').waitFor();
    await page.locator('.play-controls .opens-menu', { hasText: 'Edit' }).click();
    await page.locator('.popup').getByRole('button', { name: /Edit every page/ }).click();
    await page.locator('.stage .goals li.met').waitFor();
  }));
