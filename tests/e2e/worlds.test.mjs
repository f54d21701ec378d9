// A lesson's work survives a reload, and so do the examples of a playground. All worlds share the code that saves and restores them.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { reloadAtTop } from './reader.mjs';
import { goOn, reloads, visit } from './site.mjs';
import { commands, partLoaded } from './terminal.mjs';
import { answer } from './walkthrough.mjs';
import { ALL_WORLDS, lessonOf, SAMPLED_WORLDS } from './worlds.mjs';

const reaches = (page, step) => page.locator(`.scrubber[aria-valuenow="${step}"]`).waitFor();

for (const world of SAMPLED_WORLDS) {
  test(`${world}: a reload in the middle of a lesson loses nothing`, () =>
    visit(lessonOf(world), {}, async (page) => {
      // An answer may bring the run to its question, so it comes before the steps.
      // A step may unfold an earlier question, so this one is found by its ID.
      const question = page.locator(`#${await page.locator('.predict:visible').first().getAttribute('id')}`);
      await answer(question);
      assert.ok(await question.evaluate((it) => it.contains(document.activeElement)), 'the question keeps the focus');
      const slider = page.locator('.scrubber');
      await slider.press('Home');
      await reaches(page, 0);
      const steps = Math.min(3, Number(await slider.getAttribute('aria-valuemax')));
      for (let step = 0; step < steps; step += 1) await goOn(page);
      await slider.press('ArrowLeft');
      await reaches(page, steps - 1);
      const graded = await question.textContent();
      // The edit is not run, so only the cell's text holds it.
      const cell = page.locator('.prose > .cell textarea:visible').last();
      const edited = `${await cell.inputValue()}\n# mine`;
      await cell.fill(edited);
      // Reload at once: the latest change is not saved yet, and must be saved when the page unloads.
      await reloadAtTop(page);
      await reaches(page, steps - 1);
      assert.equal(await cell.inputValue(), edited);
      assert.equal(await question.textContent(), graded);
    }));
}

for (const world of SAMPLED_WORLDS) {
  const [playground, width] = ALL_WORLDS.indexOf(world) % 2 ? [`zh/play/${world}/`, 390] : [`play/${world}/`, 1280];
  test(`every example of ${playground} runs, and is still there after a reload`, () =>
    visit(playground, { width }, async (page) => {
      const starters = page.locator('.terminal .assist button');
      const count = await starters.count();
      assert.ok(count >= 3);
      for (let starter = 0; starter < count; starter += 1) {
        for (const fold of await page.locator('.terminal .examples:not([open]) > summary').all()) await fold.click();
        await starters.nth(starter).click();
        await partLoaded(page);
        await page.locator('.terminal .busy').waitFor({ state: 'detached' });
      }
      assert.deepEqual(await page.locator('.terminal .refused').allInnerTexts(), []);
      const ran = await commands(page);
      assert.ok(ran.length >= count);
      await reloads(page, () => page.evaluate(() => location.reload()));
      await page.locator('.terminal .command').nth(ran.length - 1).waitFor();
      assert.deepEqual(await commands(page), ran);
    }));
}
