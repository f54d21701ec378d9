// What carries a learner through a lesson and on, in every lesson: questions are asked in time, outputs leave the prose in sight,
// a challenge tells its start, its means and its limit, and is solved by what the page itself offers, and the end says what comes next.
// What pages of lessons have in common is tested at length in lesson.test.mjs.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { drawn, goOn, lessons, visit } from './site.mjs';

test('there are lessons', () => assert.ok(lessons().length > 1));

// With all cells run a column is at most so much longer than with none.
const LONGER_AT_MOST = 1.5;

const now = (page) => page.locator('.timeline[role=slider]').getAttribute('aria-valuenow').then(Number);

for (const [i, lesson] of lessons().entries()) {
  const path = i % 2 === 0 ? lesson : `zh/${lesson}`;
  test(`${path}: the way from the first step to the end, and through its challenges`, () =>
    visit(path, { patience: 180_000 }, async (page) => {
      const slider = page.locator('.timeline[role=slider]');
      const column = async () => {
        await drawn(page);
        return page.locator('article.prose').evaluate((article) => article.scrollHeight);
      };

      // Next stops once at each question that stands before a cell, and nowhere else.
      const questions = await page.evaluate(() => {
        const blocks = [...document.querySelectorAll('article .predict, article > .cell')];
        const last = blocks.findLastIndex((block) => block.matches('.cell'));
        return blocks.slice(0, last).filter((block) => block.matches('.predict')).length;
      });
      await slider.press('Home');
      await page.waitForFunction(() => document.querySelector('.timeline').getAttribute('aria-valuenow') === '0');
      const before = await column();
      const end = Number(await slider.getAttribute('aria-valuemax'));
      const told = new Set();
      let [stops, steps] = [0, 0];
      while ((await now(page)) < end) {
        stops += await goOn(page, 'Shift+ArrowRight');
        steps += 1;
        told.add(await page.locator('.stage .description [role=status]').innerText());
      }
      assert.equal(stops, questions, 'stops at questions');
      assert.ok(steps >= 2 && told.size > steps / 3, `${told.size} different sentences in ${steps} steps`);

      // One line for each command: what explains a cell stands near it.
      const longer = (await column()) / before;
      assert.ok(longer <= LONGER_AT_MOST, `the column is ${longer.toFixed(2)} times as long with all cells run`);
      assert.equal(await page.locator('.cell .chip.fail').count(), 0, 'no cell of the lesson looks like a failure');

      for (const challenge of await page.locator('.challenge:has(textarea)').all()) {
        const task = challenge.locator('.task');
        if ((await task.count()) === 0) continue; // a program: it stands there
        const said = await task.locator('dd').allInnerTexts();
        assert.ok(said.length >= 2 && said.every((text) => text.trim().length > 2), `start, means and limit: ${said}`);
      }

      // The end: what one can do, what is open, and the way on.
      const finish = page.locator('#finish');
      assert.ok((await finish.locator('.learned').innerText()).length > 10, 'it says what one can do now');
      const open = await finish.locator('li').count();
      assert.equal(open, await page.locator('.predict, .challenge').count(), 'all that was not answered is named');
      assert.match(await finish.locator('a.btn.solid').getAttribute('href'), /lessons\/|\.\.\/(zh\/)?$/, 'the next lesson, or home');

      // And back again.
      for (const [key, place] of [['ArrowLeft', end - 1], ['Home', 0]]) {
        await slider.press(key);
        await page.waitForFunction((place) => document.querySelector('.timeline').getAttribute('aria-valuenow') === String(place), place);
      }
      await solve(page);
    }));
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

test('a lesson that is done says so, also after a reload, and its progress never falls', () =>
  visit('lessons/snowflake/', { patience: 120_000 }, async (page) => {
    const slider = page.locator('.timeline[role=slider]');
    await slider.press('End');
    for (const question of await page.locator('.predict').all()) {
      const point = question.locator('button', { hasText: 'Point at it' });
      if (await point.count()) await question.locator('details').evaluate((details) => { details.open = true; });
      const choice = question.locator('input[type=radio]').first();
      if (await choice.count()) await choice.check({ force: true });
      else await question.locator('input[type=text]').fill('1');
      await question.locator('button[type=submit]').click();
      await question.locator('.tag', { hasText: 'answered' }).waitFor();
    }
    for (const block of await page.locator('.challenge').all()) {
      const area = block.locator('textarea');
      await area.press('Control+Enter');
      await block.locator('.solution button').click();
      await area.fill(await block.locator('.compare pre').nth(1).innerText());
      await area.press('Control+Enter');
      await block.locator('.tag', { hasText: 'solved' }).waitFor();
    }
    // A later try that misses takes nothing back, and is not praised.
    const last = page.locator('.challenge').last();
    await last.locator('textarea').fill('start a');
    await last.locator('textarea').press('Control+Enter');
    await last.locator('summary', { hasText: 'You solved this earlier' }).waitFor();
    const head = page.locator('.steps');
    await head.filter({ hasText: 'Done' }).waitFor();
    assert.match(await page.locator('#finish h2').innerText(), /^Done/);
    await page.locator('.whose button').click();
    await slider.press('Home');
    assert.match(await head.innerText(), /Done/);
    await page.waitForFunction(() => localStorage.getItem('lockstep.progress.snowflake')?.includes('"done":true'));
    await page.reload();
    await head.filter({ hasText: 'Done' }).waitFor();
  }));

test('one who leaves the lesson\'s run is told, and led back', () =>
  visit('lessons/elections/', {}, async (page) => {
    await page.locator('button', { hasText: 'Advance one tick' }).first().click();
    const strip = page.locator('.whose');
    await strip.waitFor();
    await strip.locator('button').click();
    await strip.waitFor({ state: 'detached' });
  }));

test('work that gave way to a fresh start is brought back beside the button, also after a reload', () =>
  visit('lessons/mvcc/', {}, async (page) => {
    const area = page.locator('.cell textarea').first();
    const was = await area.inputValue();
    await area.fill('put mine 1');
    await area.press('Control+Enter');
    await page.locator('.take button', { hasText: 'Start over' }).click();
    const back = page.locator('.take button', { hasText: 'Restore my work' });
    await back.waitFor();
    assert.equal(await area.inputValue(), was);
    await page.waitForFunction(() => localStorage.getItem('lockstep.before.mvcc'));
    await page.reload();
    await back.click();
    await page.waitForFunction(() => document.querySelector('.cell textarea').value === 'put mine 1');
  }));

test('keys of an input method stay in the cell', () =>
  visit('lessons/mvcc/', {}, async (page) => {
    const area = page.locator('.cell textarea').first();
    await area.focus();
    // As Safari sends the Enter that commits a word: after the composition, with the code 229.
    const taken = await area.evaluate((area) => {
      const event = new KeyboardEvent('keydown', { key: 'Enter', keyCode: 229, ctrlKey: true, bubbles: true, cancelable: true });
      return !area.dispatchEvent(event);
    });
    assert.equal(taken, false);
  }));
