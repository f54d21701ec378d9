// Every lesson opens with a panel, and every cell's panel fits the stage, on a desktop and on a phone.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { combinationOf, translated } from './combinations.mjs';
import { layoutFaults } from './fit.mjs';
import { drawn, lessons, visit } from './site.mjs';
import { isUnderTest } from './worlds.mjs';

// Runs in the page: goes from the last cell to the first, which no question can block. Returns the faults, and the least scale.
async function inspect() {
  const [slider, stage] = ['.timeline[role=slider]', '#stage-panel'].map((selector) => document.querySelector(selector));
  // A slow world replays in the background, so the position may change some tasks later.
  const press = async (key, shiftKey) => {
    const from = slider.ariaValueNow;
    slider.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true }));
    do await new Promise((resolve) => setTimeout(resolve)); while (slider.ariaValueNow === from);
  };
  const [faults, scales] = [[], []];
  if (slider.ariaValueNow !== slider.ariaValueMax) await press('End');
  for (; slider.ariaValueNow !== '0'; await press('ArrowLeft', true)) {
    faults.push(...globalThis.layoutFaults(stage).map((fault) => `command ${slider.ariaValueNow}: ${fault}`));
    for (const scene of stage.querySelectorAll('.scene')) scales.push(scene.getScreenCTM().a);
    if (stage.matches('.fitted') && (stage.scrollHeight > stage.clientHeight || stage.scrollWidth > stage.clientWidth)) faults.push('the stage is cropped');
  }
  return { faults, scale: Math.min(...scales) };
}

for (const lesson of lessons().filter(isUnderTest)) {
  const path = translated(lesson, combinationOf(lesson).language);
  test(`${path}: every panel fits at 1280 and 390 px`, () =>
    visit(path, {}, async (page) => {
      await page.evaluate(`globalThis.layoutFaults = ${layoutFaults}; 0`);
      for (const [width, height] of [[1280, 900], [390, 844]]) {
        await page.setViewportSize({ width, height });
        await page.locator(width === 390 ? '.scene.compact-box' : '.scene').first().waitFor();
        await drawn(page);
        const { faults, scale } = await page.evaluate(inspect);
        assert.deepEqual(faults, [], `at ${width} px`);
        assert.ok(scale > 0.9 && scale < 1.1, `at ${width} px a panel is scaled by ${scale}`);
      }
    }));
}
