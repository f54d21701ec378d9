// What a learner sees after a wrong answer.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { editorOf } from './reader.mjs';
import { assertAccessible, showView, visit } from './site.mjs';

test('a failed attempt shows the judged run and its measurement, until the next attempt', () =>
  visit('lessons/rate-limits/', {}, async (page) => {
    const challenge = page.locator('.challenge').first();
    const attempt = async (text) => {
      await (await editorOf(challenge)).fill(text);
      await challenge.locator('textarea').press('Control+Enter');
    };
    await attempt('b limit 100 window');
    assert.match(await challenge.locator('.measured').innerText(), / is \d+\.$/);
    const [lead, measurement] = await challenge.locator('.miss p').all();
    assert.equal(await lead.locator('strong').count(), 1, 'what went wrong comes first, in bold');
    assert.equal(await measurement.getAttribute('class'), 'measured');
    await page.locator('.whose', { hasText: 'This is the run that was judged' }).waitFor();
    assert.match(await page.locator('.scrubber').getAttribute('aria-valuetext'), /success rate/, "the stage has played the judge's commands");
    await assertAccessible(page, 'a verdict');

    await attempt('b limt');
    await challenge.locator('.measured').waitFor({ state: 'detached' });
  }));

test('a long attempt runs in the background, and Stop ends it without counting it', () =>
  visit('lessons/simulation-testing/', {}, async (page) => {
    const challenge = page.locator('.challenge').first();
    await challenge.locator('textarea').fill('insert 138 rf.persist()');
    // Clicked from inside the page, so that the attempt cannot finish first on a busy machine.
    await challenge.evaluate(async (root) => {
      const button = (name) => [...root.querySelectorAll('button')].find((it) => it.textContent.startsWith(name));
      button('Try it').click();
      while (!button('Stop')) await new Promise((next) => setTimeout(next));
      button('Stop').click();
    });
    await challenge.locator('.chip', { hasText: 'stopped' }).waitFor();
    assert.match(await challenge.locator('.tag').first().innerText(), /not solved/);

    await challenge.getByRole('button', { name: 'Try it' }).click();
    await challenge.getByText('not yet, 1 attempt').waitFor();
  }));

test('a read-only command is not judged, an error has no verdict, and a solution is shown in full', () =>
  visit('lessons/pushdown/', {}, async (page) => {
    const challenge = page.locator('.challenge').first();
    await challenge.locator('textarea').fill('SHOW VARIABLES;');
    await challenge.locator('textarea').press('Control+Enter');
    await challenge.locator('.out', { hasText: 'tidb_opt_distinct_agg_push_down' }).waitFor();
    assert.match(await challenge.locator('.tag').first().innerText(), /not solved/);

    await challenge.locator('textarea').fill('SELECT COUNT(*) FROM orders;');
    await challenge.locator('textarea').press('Control+Enter');
    await challenge.getByText('not yet, 1 attempt').waitFor();
    await challenge.locator('textarea').fill('SELECT COUNT(*) FROM nowhere;');
    await challenge.locator('textarea').press('Control+Enter');
    await challenge.getByText('Your command failed, so there is no verdict yet.').waitFor();
    assert.match(await challenge.locator('.refused').innerText(), /nowhere/);
    assert.equal(await challenge.locator('.measured').count(), 0, 'an error is shown alone');
    await challenge.getByRole('button', { name: 'Show a solution' }).click();
    assert.ok(await challenge.locator('.compare .code').last().evaluate((it) => it.scrollWidth <= it.clientWidth));
  }));

test('the usage of a command is not clipped on a phone, and closes when you run it', () =>
  visit('lessons/redis-lock/', { width: 390 }, async (page) => {
    const challenge = page.locator('.challenge').first();
    await challenge.locator('textarea').pressSequentially('set lock ');
    const usage = challenge.locator('.usage');
    const fits = await usage.evaluate((it) => it.scrollWidth <= it.clientWidth && it.getBoundingClientRect().left >= 0);
    assert.ok(fits, await usage.innerText());
    await challenge.locator('textarea').press('Control+Enter');
    await usage.waitFor({ state: 'detached' });
  }));

test('pointing at the picture answers at once, and marks the chosen and the right item', () =>
  visit('lessons/new-leader/', {}, async (page) => {
    await page.locator('.scrubber').press('End');
    const question = page.locator('.predict:has(.by-name)').first();
    await question.locator('.by-name > summary').click();
    await question.getByRole('button', { name: 'Point at it in the picture' }).click();
    await page.locator('#stage-panel [data-point="n1"]').first().dispatchEvent('click');
    await question.locator('.tag', { hasText: 'answered, incorrect' }).waitFor();
    await page.locator('[data-point="n1"][data-mark="wrong"]').first().waitFor();
    await page.locator('[data-point="n2"][data-mark="right"]').first().waitFor();
    // This drawing arrives only after the view has changed.
    await showView(page);
    await page.locator('.stage-picture [data-point="n2"][data-mark="right"]').first().waitFor();
    await page.locator('.scrubber').press('Home');
    await page.locator('[data-mark]').first().waitFor({ state: 'detached' });
  }));
