// Steps through a lesson as a learner does: each question is asked before its cell runs, outputs keep the prose in view, each
// challenge states its task and is solved by its own solution, and the end links to what comes next.

import assert from 'node:assert/strict';
import { drawn, goOn } from './site.mjs';

// The largest allowed ratio of the prose's height with all cells run to its height with none.
const GROWTH_MAX = 1.5;

const now = (page) => page.locator('.timeline[role=slider]').getAttribute('aria-valuenow').then(Number);

export async function walkThrough(page) {
  const slider = page.locator('.timeline[role=slider]');
  const column = async () => {
    await drawn(page);
    return page.locator('article.prose').evaluate((article) => article.scrollHeight);
  };

  // Next stops once at each question that precedes a cell, and nowhere else.
  const questions = await page.evaluate(() => {
    const blocks = [...document.querySelectorAll('article .predict, article > .cell')];
    const last = blocks.findLastIndex((block) => block.matches('.cell'));
    return blocks.slice(0, last).filter((block) => block.matches('.predict')).length;
  });
  await slider.press('Home');
  await page.waitForFunction(() => document.querySelector('.timeline').getAttribute('aria-valuenow') === '0');
  const before = await column();
  const end = Number(await slider.getAttribute('aria-valuemax'));
  const descriptions = new Set();
  let [stops, steps] = [0, 0];
  while ((await now(page)) < end) {
    stops += await goOn(page, 'Shift+ArrowRight');
    steps += 1;
    descriptions.add(await page.locator('.stage .description [role=status]').innerText());
  }
  assert.equal(stops, questions, 'stops at questions');
  assert.ok(steps >= 2 && descriptions.size > steps / 3, `${descriptions.size} different sentences in ${steps} steps`);

  // Outputs are short, so a cell stays near its explanation.
  const longer = (await column()) / before;
  assert.ok(longer <= GROWTH_MAX, `the column is ${longer.toFixed(2)} times as long with all cells run`);
  assert.equal(await page.locator('.cell .chip.fail').count(), 0, 'no cell of the lesson looks like a failure');

  for (const challenge of await page.locator('.challenge:has(textarea)').all()) {
    const task = challenge.locator('.task');
    if ((await task.count()) === 0) continue; // a programming challenge shows its code instead
    const said = await task.locator('dd').allInnerTexts();
    assert.ok(said.length >= 2 && said.every((text) => text.trim().length > 2), `start, means and limit: ${said}`);
  }

  // The end lists what was learned and what is unfinished, and links to the next lesson.
  const finish = page.locator('#finish');
  assert.ok((await finish.locator('.learned').innerText()).length > 10, 'the end says what was learned');
  const open = await finish.locator('li').count();
  assert.equal(open, await page.locator('.predict, .challenge').count(), 'every unanswered item is listed');
  assert.match(await finish.locator('a.btn.solid').getAttribute('href'), /lessons\/|\.\.\/(zh\/)?$/, 'the next lesson, or home');

  // Step back, then rewind.
  for (const [key, place] of [['ArrowLeft', end - 1], ['Home', 0]]) {
    await slider.press(key);
    await page.waitForFunction((place) => document.querySelector('.timeline').getAttribute('aria-valuenow') === String(place), place);
  }
  await solve(page);
}

// Every challenge is solved by its own solution, and an untouched one is not.
async function solve(page) {
  const challenges = await page.locator('.challenge').all();
  assert.ok(challenges.length > 0, 'a lesson without a challenge');
  for (const block of challenges) {
    const area = block.locator('textarea');
    await area.press('Control+Enter');
    await block.locator('.tag', { hasText: /not yet|还没有/ }).waitFor({ timeout: 60_000 });
    await page.waitForFunction((element) => !element.querySelector('.chip.run'), await block.elementHandle());
    await block.locator('.solution button').click();
    const solution = await block.locator('.compare pre').nth(1).innerText();
    await area.fill(solution);
    await area.press('Control+Enter');
    await block.locator('.tag', { hasText: /solved|已解决/ }).waitFor({ timeout: 60_000 });
  }
}

// Submits any answer to a question of an English lesson.
export async function answer(question) {
  const point = question.locator('button', { hasText: 'Point at it' });
  if (await point.count()) await question.locator('details').evaluate((details) => { details.open = true; });
  const choice = question.locator('input[type=radio]').first();
  if (await choice.count()) await choice.check({ force: true });
  else await question.locator('input[type=text]').fill('1');
  await question.locator('button[type=submit]').click();
  await question.getByRole('button', { name: 'Answer again' }).waitFor();
}
