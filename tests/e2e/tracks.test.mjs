// Tracks, and the path from one lesson to the next.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { address, assertAccessible, settled, source, visit } from './site.mjs';

const next = (page) => page.locator('#finish .do a.btn').first();

async function follow(page, link, url) {
  await link.click();
  await page.waitForURL(url);
  await settled(page);
}

test('"Next" follows the chosen track, and the six algorithms after you leave it', () =>
  visit('', {}, async (page) => {
    assert.equal(await page.locator('.track-line:visible').count(), 4);
    assert.equal(await page.locator('#track-six-core-algorithms h3').count(), 7);
    const card = page.locator('#track-first-hour');
    assert.match(await card.locator('.track-size').innerText(), /^\d+ lessons, (\d+ h ?)?(\d+ min)?$/);
    const second = await card.locator('.track-lesson').nth(1).textContent();
    await follow(page, card.locator('.track-go'), /lessons\/new-leader\/$/);
    await page.locator('.prose > .no', { hasText: 'Your track: First steps' }).waitFor();
    assert.equal(await next(page).innerText(), `Next: ${second}`);

    await page.goto(await address('#track-first-hour'));
    await settled(page);
    await card.getByText('Your track').waitFor();
    await assertAccessible(page, 'a chosen track');
    await card.getByRole('button', { name: 'Leave this track' }).click();
    await page.goto(await address('lessons/new-leader/'));
    await settled(page);
    assert.match(await page.locator('.prose > .no').innerText(), /^Raft.*: overview/);
    assert.equal(await next(page).innerText(), `Next algorithm: ${source('lessons/snowflake-layout/').match(/<h1>(.*?)</)[1]}`);
    assert.match(await page.getByRole('link', { name: 'Write it yourself' }).getAttribute('href'), /build-raft/);
  }));

test('home continues after the lesson that you finished last', () => {
  const done = JSON.stringify({ done: true, steps_done: 9, steps: 9 });
  const stored = { 'lockstep.progress.jitter': done, 'lockstep.progress.heap': done, 'lockstep.last': '"heap"' };
  return visit('', { stored }, (page) => page.locator('.hero a.btn', { hasText: 'Next: Hashed timing wheels' }).waitFor());
});

test('the track for a course lab links to the Raft laboratory', () =>
  visit('zh/#track-raft-for-a-course-lab', {}, (page) =>
    follow(page, page.locator('#track-raft-for-a-course-lab').getByRole('link', { name: 'Raft 实验室' }), /zh\/lab\/raft\/$/)));

test('the interview track is grouped by question, and marks the lessons of one evening', () =>
  visit('#track-system-design-interview', {}, async (page) => {
    const [whole, evening] = ['system-design-interview', 'interview-in-one-evening'].map((id) => page.locator(`#track-${id}`));
    const questions = await whole.locator('h3').allTextContents();
    assert.equal(questions.length, 13);
    assert.deepEqual(questions.filter((question) => !question.endsWith('?')), []);
    assert.equal(await whole.locator('li .evening').count(), await evening.locator('.track-lesson').count());
  }));
