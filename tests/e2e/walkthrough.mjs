// Steps through a lesson as a learner does: each question is asked before its cell runs, outputs keep the prose in view, each
// challenge states its task and is solved by its own solution, and the end links to what comes next.
//
// The walk runs inside the page: a key press through Playwright costs several round trips and frames, and there are thousands.
// lesson.test.mjs and verdict.test.mjs use the same controls with a real keyboard and mouse.

import assert from 'node:assert/strict';

// The largest allowed ratio of the prose's height with all cells run to its height with none.
const GROWTH_MAX = 1.5;

// The default of `timeout`, which limits each wait for the page, in ms.
const WAIT_MAX = 60_000;

export async function walkThrough(page, timeout = WAIT_MAX) {
  await stepThrough(page, timeout);
  await solveChallenges(page, { timeout });
}

// Goes from the first command to the last, and back by one. The page's `afterStep`, if a test has set it, runs after each cell.
export async function stepThrough(page, timeout = WAIT_MAX) {
  const learner = await page.evaluateHandle(controls, timeout);
  const { questions, stops, steps, descriptions, growth, failures, tasks, finish, challenges } = await page.evaluate(walk, learner);

  // Next stops once at each question that precedes a cell, and nowhere else.
  assert.equal(stops, questions, 'stops at questions');
  // A "Build" lesson has one cell, and its exercises.
  const exercises = await page.evaluate(() => document.querySelectorAll('.exercise').length);
  assert.ok(steps + exercises >= 2 && descriptions > steps / 3, `${descriptions} different descriptions in ${steps} steps`);

  // Outputs are short, so a cell stays near its explanation.
  assert.ok(growth <= GROWTH_MAX, `the column is ${growth.toFixed(2)} times as long with all cells run`);
  assert.equal(failures, 0, 'cells that look like a failure');

  for (const task of tasks) assert.ok(task.length >= 2 && task.every((text) => text.trim().length > 2), `start, means and limit: ${task}`);

  // The end lists what was learned and what is unfinished, and links to the next lesson.
  assert.ok(finish.learned.length > 10, 'the end says what was learned');
  assert.equal(finish.listed, finish.unanswered, 'every unanswered item is listed');
  assert.match(finish.next, /lessons\/|practice\//, 'the next lesson, all of them, or the hour’s practice');
  assert.ok(challenges > 0, 'a lesson without a challenge');
}

// Goes to the last command at once.
export async function goToEnd(page) {
  await page.evaluate(({ seek, slider }) => seek('End', Number(slider().ariaValueMax)), await page.evaluateHandle(controls, WAIT_MAX));
}

// Every challenge is solved by its own solution, and an untouched one is not. With `eachKindOnce`, only the first challenge that is
// answered with commands and the first that is answered with a program.
export async function solveChallenges(page, { timeout = WAIT_MAX, eachKindOnce = false } = {}) {
  await page.evaluate(solve, [await page.evaluateHandle(controls, timeout), eachKindOnce]);
}

// Runs in the page: the learner's actions. They throw if a control is unusable or has no effect.
function controls(timeout) {
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const one = (selector, root = document) => root.querySelector(selector);

  // Resolves in a task of its own, so the page's effects have run.
  const until = (what, holds) => new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`timed out waiting for ${what}`)), timeout);
    const check = () => {
      if (!holds()) return;
      observer.disconnect();
      clearTimeout(timer);
      scheduler.postTask(resolve);
    };
    const observer = new MutationObserver(check);
    observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    check();
  });
  const usable = (control) => {
    const isUsable = control.checkVisibility({ visibilityProperty: true }) && !control.matches(':disabled, [readonly], [aria-disabled=true]');
    if (!isUsable) throw new Error(`hidden or disabled: ${control.outerHTML.slice(0, 120)}`);
    return control;
  };
  const press = (control, key, modifiers) => {
    usable(control).focus({ preventScroll: true });
    control.dispatchEvent(new KeyboardEvent('keydown', { key, ...modifiers, bubbles: true, cancelable: true }));
  };

  const slider = () => one('.scrubber');
  const position = () => Number(slider().ariaValueNow);
  const seek = (key, target) => {
    press(slider(), key);
    return until(`position ${target}`, () => position() === target);
  };
  return { all, one, until, usable, press, slider, position, seek };
}

// Runs in the page. Returns what it saw.
async function walk({ all, one, until, press, slider, position, seek }) {
  const isInFold = (block) => all('.prose > [data-fold]').filter((mark) => mark.compareDocumentPosition(block) & Node.DOCUMENT_POSITION_FOLLOWING).length % 2 === 1;
  const asked = () => one('.predict.asked')?.id;
  const proseHeight = async () => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    return one('article.prose').scrollHeight;
  };

  const blocks = all('article .predict, article > .cell');
  const lastCell = blocks.findLastIndex((block) => block.matches('.cell'));
  const questions = blocks.slice(0, lastCell).filter((block) => block.matches('.predict')).length;

  for (const rules of all('.challenge .rules')) rules.open = true;
  await seek('Home', 0);
  const heightBefore = await proseHeight();
  const end = Number(slider().ariaValueMax);
  const descriptions = new Set();
  let [stops, steps] = [0, 0];
  while (position() < end) {
    const [from, question] = [position(), asked()];
    press(slider(), 'ArrowRight', { shiftKey: true });
    await until(`a step from position ${from}`, () => position() !== from || asked() !== question);
    if (position() === from) {
      stops += 1;
    } else {
      steps += 1;
      globalThis.afterStep?.();
      descriptions.add(one('.stage .description [role=status]').innerText);
    }
  }

  const seen = {
    questions, stops, steps,
    descriptions: descriptions.size,
    growth: (await proseHeight()) / heightBefore,
    failures: all('.cell .chip.fail').length,
    // A programming challenge has no task: it shows its code instead.
    tasks: all('.challenge:has(textarea) .task').map((task) => all('dd', task).map((item) => item.innerText)),
    finish: {
      learned: one('#finish .learned').innerText,
      listed: all('#finish li').length,
      // A lesson with exercises counts only those.
      unanswered: all(one('.exercise') ? '.exercise' : '.predict, .challenge').filter((block) => !isInFold(block)).length,
      next: one('#finish a.btn.solid').getAttribute('href'),
    },
    challenges: all('.challenge').length,
  };
  await seek('ArrowLeft', end - 1);
  return seen;
}

// Runs in the page.
async function solve([{ all, one, until, usable, press, seek }, eachKindOnce]) {
  await seek('Home', 0);
  const firstOfKinds = [one('.challenge:has(.task)'), one('.challenge:not(:has(.task))')];
  // exercise.test.mjs covers the editor and the workbench. This proves that each judge runs in WebAssembly.
  for (const exercise of all('.exercise')) {
    const [field, passed] = [one('textarea', exercise), () => one('.report.passed', exercise)];
    await until(`${exercise.id} to open`, () => !one('.skipping:not([open])', exercise));
    press(field, 'Enter', { ctrlKey: true });
    await until(`${exercise.id} to fail`, () => one('.report.failed', exercise));
    usable(field).value = one('.solution pre', exercise).textContent;
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    await scheduler.yield();
    press(field, 'Enter', { ctrlKey: true });
    await until(`${exercise.id} to pass`, passed);
    await until('only the last exercise to end the lesson', () => Boolean(one('.lesson-done a', exercise)) === (exercise === all('.exercise').at(-1)));
  }
  if (one('.bench.open')) {
    await until('the lesson’s example to play', () => one('.bench.open .work'));
    one('.bench.open .back').click();
    await until('the lesson', () => !one('.bench.open'));
  }
  for (const challenge of all('.challenge:not(.exercise)').filter((challenge) => !eachKindOnce || firstOfKinds.includes(challenge))) {
    for (const rules of all('.rules', challenge)) rules.open = true;
    const field = () => one('textarea', challenge);
    const submit = (verdict) => {
      press(field(), 'Enter', { ctrlKey: true });
      return until(`${challenge.id} to say ${verdict}`, () =>
        all('.tag', challenge).some((tag) => verdict.test(tag.textContent)) && !one('.chip.run', challenge));
    };
    await submit(/not yet|尚未通过/);
    usable(one('.solution button', challenge)).click();
    const solution = () => one('.compare pre', challenge);
    await until(`the solution of ${challenge.id}`, solution);
    usable(field()).value = solution().innerText;
    field().dispatchEvent(new InputEvent('input', { bubbles: true }));
    await scheduler.yield();
    await submit(/(?<!not )solved|已解决/);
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
