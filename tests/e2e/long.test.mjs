// A cell with over twenty thousand commands, or one slow command, runs in slices, shows its progress and can be stopped. Other cells
// are queued, and the page stays responsive.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { settled, visit } from './site.mjs';

const SAY = {
  en: { running: /^running \d+\.\d\ss$/, queued: 'queued', stopped: 'stopped', done: /^done/, stop: 'Stop', on: 'Continue', run: /^Run/, goes: /^(running|queued)/ },
  zh: { running: /^运行中 \d+\.\d\s秒$/, queued: '排队中', stopped: '已停止', done: /^完成/, stop: '停止', on: '继续', run: /运行/, goes: /^(运行中|排队中)/ },
};

const cells = (page) => page.locator('.prose > .cell');
const chip = (cell) => cell.locator('header .chip').first();
const button = (cell, name) => cell.locator('header').getByRole('button', { name });
// Clicks in the page, since Playwright is slow to scroll past such a long text.
const press = (cell, name) => button(cell, name).evaluate((button) => button.click());

// Waits for a cell's status.
async function says(cell, words) {
  for (let turn = 0; turn < 3_000; turn++) {
    const said = await chip(cell).innerText();
    if (typeof words === 'string' ? said === words : words.test(said)) return;
    if (!SAY.en.goes.test(said) && !SAY.zh.goes.test(said)) break;
    await cell.page().waitForTimeout(20);
  }
  assert.fail(`the cell says ${await chip(cell).innerText()}, and not ${words}`);
}

const attribute = async (page, name) => Number(await page.locator('.timeline[role=slider]').getAttribute(name));
// Waits for the run's length. A key press takes effect within a frame or two.
const isLong = (page, length) =>
  page.waitForFunction((length) => Number(document.querySelector('.timeline').getAttribute('aria-valuemax')) === length, length);

// Puts a text into a cell at once, as pasted.
async function put(cell, lines) {
  await cell.locator('textarea').evaluate((area, text) => {
    area.value = text;
    area.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }, lines.join('\n'));
}

// Starts recording the durations of long tasks, in ms.
const watch = (page) => page.evaluate(() => {
  window.tasks = [];
  new PerformanceObserver((list) => list.getEntries().forEach(({ duration }) => window.tasks.push(Math.round(duration)))).observe({ type: 'longtask' });
});
const tasks = async (page) => {
  const [longest, ...others] = (await page.evaluate(() => window.tasks)).sort((a, b) => b - a);
  return longest ? `${longest} ms, and ${others.length} more over 50 ms` : 'under 50 ms';
};

const COUNT = 24_000;
const ticks = ['start 3 leader=1', ...Array.from({ length: COUNT }, (_, i) => (i % 400 ? 'run 4' : 'write a 1 5'))];

for (const [language, path] of [['en', 'lessons/elections/'], ['zh', 'zh/lessons/elections/']]) {
  const say = SAY[language];
  test(`a cell of ${COUNT} commands shows progress, and can be stopped, resumed and undone, ${language}`, (t) =>
    visit(path, { patience: 180_000 }, async (page) => {
      const [long, other] = [cells(page).nth(0), cells(page).nth(1)];
      const length = await attribute(page, 'aria-valuemax');
      await put(long, ticks);
      await settled(page);
      await watch(page);
      await long.locator('textarea').press('Control+Enter');
      await page.waitForTimeout(300);
      await says(long, say.running);
      assert.equal(await attribute(page, 'aria-valuemax'), length, 'the page stays as it was');
      assert.ok(!(await long.locator('header [aria-live=polite]').ariaSnapshot()).includes('.'), 'the seconds are not told to one who listens');

      // The page is responsive: another cell can be edited, and is queued when it is run.
      await put(other, ['run 3']);
      await press(other, say.run);
      assert.equal(await chip(other).innerText(), say.queued);
      await press(other, say.stop);
      assert.notEqual(await chip(other).innerText(), say.queued);
      await press(other, say.run);
      const running = await tasks(page);

      const stop = await button(long, say.stop).elementHandle();
      const took = await stop.evaluate(async (button, stopped) => {
        const start = performance.now();
        button.click();
        const chip = () => button.closest('header').querySelector('.chip').innerText;
        while (chip() !== stopped && performance.now() - start < 10_000) await new Promise((next) => setTimeout(next));
        return performance.now() - start;
      }, say.stopped);
      assert.equal(await chip(long).innerText(), say.stopped);
      assert.notEqual(await chip(other).innerText(), say.queued, 'what waited would run the stopped cell first');
      const kept = await attribute(page, 'aria-valuenow');
      assert.ok(kept > 0 && kept < ticks.length, `${kept} commands were done`);
      assert.equal(await attribute(page, 'aria-valuemax'), kept);
      const stopping = await tasks(page);

      await press(long, say.on);
      await says(long, say.done);
      assert.equal(await attribute(page, 'aria-valuenow'), ticks.length);
      t.diagnostic(`longest task while it ran ${running}; stopped after ${took.toFixed(0)} ms (bar 100) at ${kept} commands, longest task ${stopping}; after all ${await tasks(page)}`);

      await page.locator('.timeline[role=slider]').press('Control+z');
      await isLong(page, kept); // what went on is one undo
      await page.locator('.timeline[role=slider]').press('Control+z');
      await isLong(page, length);
    }));
}

test('a queued cell runs after the running one', (t) =>
  visit('lessons/mvcc/', { patience: 180_000 }, async (page) => {
    const [long, other] = [cells(page).nth(0), cells(page).nth(1)];
    await put(long, Array.from({ length: COUNT }, (_, i) => `put k ${i % 10}`));
    await put(other, ['get k']);
    await watch(page);
    const said = await page.evaluate(async () => {
      const [long, other] = document.querySelectorAll('.prose > .cell');
      for (const cell of [long, other]) cell.querySelector('header button').click();
      await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
      return other.querySelector('header .chip').innerText;
    });
    assert.equal(said, SAY.en.queued);
    await says(other, SAY.en.done);
    assert.match(await chip(long).innerText(), SAY.en.done);
    assert.equal(await attribute(page, 'aria-valuenow'), COUNT + 1);
    t.diagnostic(`longest task ${await tasks(page)}`);
  }));

// The slowest single command: a random comparator with the most expensive generator. The last result is cached, so each line
// uses a different count.
const trials = ['new 100', 'shuffle sort_coin_comparator_v8_timsort', 'generator chacha8', ...Array.from({ length: 8 }, (_, i) => `run ${42_000 - i}`)];

test('a slow command can be interrupted, and stays stopped after a reload', (t) =>
  visit('lessons/shuffle/', {}, async (page) => {
    const cell = cells(page).first();
    const length = await attribute(page, 'aria-valuemax');
    await put(cell, trials);
    await settled(page);
    await watch(page);
    const said = await cell.evaluate(async (cell) => {
      const chip = () => cell.querySelector('header .chip').innerText;
      cell.querySelector('header button').click();
      await new Promise((next) => setTimeout(next, 300));
      const running = chip();
      cell.querySelector('header button').click();
      while (chip().startsWith('running')) await new Promise((next) => setTimeout(next));
      return [running, chip()];
    });
    assert.match(said[0], /^running/);
    assert.equal(said[1], SAY.en.stopped);
    // On a busy machine the stop may precede the first command, which keeps the previous run.
    const kept = await attribute(page, 'aria-valuemax');
    assert.ok(kept < trials.length || kept === length, `half a command is none, and the run has ${kept}`);
    const stopping = await tasks(page);

    await page.waitForTimeout(600);
    await page.reload();
    await settled(page);
    // The completed commands are replayed first.
    await chip(cell).and(page.getByText(SAY.en.stopped)).waitFor();
    await press(cell, SAY.en.on);
    await says(cell, SAY.en.done);
    assert.equal(await attribute(page, 'aria-valuenow'), trials.length);
    t.diagnostic(`stopped at ${kept} commands, longest task until then ${stopping}; ${await chip(cell).innerText()}`);
  }));

for (const [language, path] of [['en', 'lessons/elections/'], ['zh', 'zh/lessons/elections/']]) {
  const say = {
    en: { played: /^Replaying your run/, stop: 'Stop', again: 'Replay it', shared: /^Replaying the shared run/ },
    zh: { played: /^正在重放你的运行/, stop: '停止', again: '重新播放', shared: /^正在播放分享的运行/ },
  }[language];
  test(`a long saved run replays in the background, and stopping the replay does not lose it, ${language}`, (t) =>
    visit(path, { patience: 180_000 }, async (page) => {
      await put(cells(page).first(), ticks);
      await press(cells(page).first(), SAY[language].run);
      await says(cells(page).first(), SAY[language].done);
      const length = await attribute(page, 'aria-valuemax');
      const kept = () => page.evaluate(() => JSON.parse(localStorage['lockstep.work.elections']).branches.length);
      await page.waitForFunction(() => localStorage['lockstep.work.elections']);
      await page.reload();
      const notice = page.locator('.about-work');
      await notice.getByText(say.played).waitFor();
      await watch(page);
      assert.ok(await attribute(page, 'aria-valuemax') < 1_000, 'the page has the lesson\'s run so long');
      assert.equal((await cells(page).first().locator('textarea').inputValue()).length, ticks.join('\n').length);
      await notice.getByRole('button', { name: say.stop }).click();
      await notice.getByRole('button', { name: say.again }).waitFor();
      await page.waitForTimeout(600);
      assert.equal(await kept(), 2, 'what is saved stays');
      await notice.getByRole('button', { name: say.again }).click();
      await page.waitForFunction((length) => Number(document.querySelector('.timeline').getAttribute('aria-valuemax')) === length, length, { timeout: 60_000 });
      assert.equal(await notice.count(), 0);
      t.diagnostic(`longest task while it was played ${await tasks(page)}`);
    }));

  test(`a link that takes minutes to replay leaves the page usable, ${language}`, () =>
    visit(`${path}#v1.raft.1.run+1000*9000.0`, {}, async (page) => {
      const notice = page.locator('.about-work');
      await notice.getByText(say.shared).waitFor();
      await notice.getByRole('button', { name: say.stop }).click();
      await notice.getByRole('button', { name: say.again }).waitFor();
      assert.ok(await attribute(page, 'aria-valuemax') < 1_000);
    }));
}

test('a long text scrolls in its field, and is laid out once', (t) =>
  visit('lessons/elections/', { patience: 120_000 }, async (page) => {
    const cell = cells(page).first();
    const height = (selector) => cell.locator(selector).evaluate((element) => element.getBoundingClientRect().height);
    await put(cell, ['run 3', 'run 4']);
    assert.ok(await height('.field > pre') > 0, 'a short one has its colours');
    await watch(page);
    await put(cell, ticks);
    await settled(page);
    const pasted = await tasks(page);
    assert.equal(await height('.field > pre'), 0);
    assert.ok(await height('textarea') <= 480);
    await watch(page);
    await cell.locator('textarea').press('Control+End');
    await page.keyboard.type('0');
    await settled(page);
    assert.ok((await cell.locator('textarea').inputValue()).endsWith('run 40'));
    t.diagnostic(`longest task when ${ticks.join('\n').length} bytes came ${pasted}; at a key ${await tasks(page)}`);
  }));
