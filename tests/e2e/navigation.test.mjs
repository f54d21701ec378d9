// The ways around the site: the header, the page of an algorithm, the playgrounds, and the list of lessons.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { PHONE, settled, visit } from './site.mjs';

const LAPTOP = { width: 1366, height: 657 };

async function follow(page, link, url) {
  await link.click();
  await page.waitForURL(url);
  await settled(page);
}

test('a card leads to its algorithm, whose page opens a goal and shows what you have done', () => {
  const done = JSON.stringify({ done: true, steps_done: 9, steps: 9 });
  return visit('', { stored: { 'lockstep.progress.fair-shuffle': done } }, async (page) => {
    await follow(page, page.getByRole('link', { name: /^More on Shuffles/ }), /algorithms\/shuffles\/$/);
    assert.equal(await page.locator('.overview a.row [role=img]').first().getAttribute('aria-label'), 'done');
    await page.getByRole('link', { name: /^Continue: / }).waitFor();
    assert.equal(await page.locator('.overview a[href*="practice/shuffle/"]').count(), 2);
    assert.ok((await page.locator('.overview a[href*="build-balancer/#"]').count()) > 2);

    const goal = page.locator('.overview .algorithm .tasks a').last();
    const title = await goal.innerText();
    await follow(page, goal, /play\/shuffle\/\?goal=/);
    await page.locator('.play-goals [aria-pressed=true]', { hasText: title }).waitFor();

    await page.locator('.play-goals button').first().click();
    await page.locator('.play-controls .opens-menu').first().click();
    await page.locator('.popup').getByRole('button', { name: /Sattolo/ }).click();
    await page.waitForFunction(() => localStorage['lockstep.work.play-shuffle']?.includes('goal:never-first:'));
    await page.goBack();
    await page.locator('a[href$="goal=never-first"]', { hasText: 'Reached' }).waitFor();
  });
});

test('the list shows every lesson, and its field finds what the search finds, also after Back', () =>
  visit('lessons/', LAPTOP, async (page) => {
    const rows = page.locator('.chapter a.row:visible');
    assert.equal(await rows.count(), parseInt(await page.locator('h1').innerText(), 10));
    assert.equal(await page.locator('.the-six a').count(), 6);

    const field = page.locator('#filter');
    await field.fill('interview');
    await page.getByRole('link', { name: 'Interview in one evening' }).waitFor();
    for (const [words, id] of [['fisher-yates', 'fair-shuffle'], ['雪花', 'snowflake-layout'], ['clock rollback', 'clock-back']]) {
      await field.fill(words);
      await page.locator(`.found a.row[href$="/${id}/"]`).waitFor();
    }
    assert.equal(parseInt(await page.locator('.filter [role=status]').innerText(), 10), await rows.count());
    await follow(page, page.locator('.found a.row[href$="/clock-back/"]'), /clock-back\/$/);
    await page.goBack();
    await page.locator('.found a.row[href$="/clock-back/"]').waitFor();
    assert.equal(await field.inputValue(), 'clock rollback');
  }));

test("without JavaScript, a phone opens a lesson's menu, which leads to the lessons", () =>
  visit('lessons/heap/', { ...PHONE, javascript: false }, async (page) => {
    await page.locator('.sections summary').click();
    assert.ok(await page.locator('.sections details > div').evaluate((menu) => menu.scrollWidth <= menu.clientWidth), 'its labels fit');
    await page.locator('.sections details').getByRole('link', { name: 'Lessons' }).click();
    await page.waitForURL(/lessons\/$/);
    assert.ok(await page.locator('.chapter a.row').first().isVisible());
  }));

test("home's cluster continues in the playground, with the same node down", () =>
  visit('', {}, async (page) => {
    const said = page.locator('.sheet .description-line');
    const leader = async () => (await said.innerText()).match(/n(\d)/)[1];
    const killed = await leader();
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    const elected = await leader();
    await follow(page, page.getByRole('link', { name: 'Continue in the playground' }), /play\/raft\/$/);
    const node = (id) => page.locator(`.stage [data-point="n${id}"]`).first();
    await node(killed).and(page.locator('[aria-label*="down"]')).waitFor();
    assert.match(await node(elected).getAttribute('aria-label'), /leader/);
  }));
