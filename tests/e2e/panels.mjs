// The checks of a lesson's panels, which all-pages.mjs runs on every lesson.

import assert from 'node:assert/strict';
import { layoutFaults, medianLabel } from './fit.mjs';
import { drawn, PHONE, resize } from './site.mjs';

export const LAPTOP = { width: 1366, height: 657 };

// Fails unless the lesson opens with a panel.
export async function assertShowsPanel(page) {
  await drawn(page);
  assert.ok(await page.evaluate(() => document.querySelector('.stage .scene')?.checkVisibility({ visibilityProperty: true })), 'the lesson opens with a panel');
}

// Fails unless every cell's panel fits the stage: on a laptop while `walk` goes through the lesson, by default from the last cell to
// the first, and then in the text of a phone.
export async function assertPanelsFit(page, walk = () => page.evaluate(goBack)) {
  await page.evaluate(`globalThis.layoutFaults = ${layoutFaults}; globalThis.medianLabel = ${medianLabel}; 0`);
  await resize(page, LAPTOP);
  await drawn(page);
  await page.evaluate(inspectAfterSteps);
  await walk();
  const { faults, scales } = await page.evaluate(() => globalThis.inspected);
  assert.deepEqual(faults, [], 'on a laptop');
  const scale = Math.min(...scales);
  assert.ok(scale > 0.85 && scale < 1.1, `on a laptop a panel is scaled by ${scale}`);
  await resize(page, PHONE);
  await drawn(page);
  assert.deepEqual(await page.evaluate(inspectFigures), [], 'on a phone');
}

// Runs in the page: wakes each cell's figure in the text, and returns their faults.
async function inspectFigures() {
  const slots = [...document.querySelectorAll('.figure-slot')];
  const isBelow = (cell, slot) => cell.compareDocumentPosition(slot) & Node.DOCUMENT_POSITION_FOLLOWING;
  const ofCell = (cell) => slots.find((slot) => slot.dataset.slot === cell.id)
    ?? (cell.previousElementSibling === slots[0] ? slots[0] : slots.find((slot) => isBelow(cell, slot)));
  const faults = [];
  let hasPanel = false;
  for (const cell of document.querySelectorAll('.prose > .cell')) {
    const slot = ofCell(cell);
    while (!slot.querySelector('.stage')) {
      slot.dispatchEvent(new Event('focusin'));
      await new Promise((resolve) => setTimeout(resolve));
    }
    const found = globalThis.layoutFaults(slot);
    const [scene, caption] = ['.scene.compact-box', '.description'].map((selector) => slot.querySelector(selector));
    hasPanel ||= scene !== null;
    if (scene && globalThis.medianLabel(scene) < 11) found.push(`its median label has ${globalThis.medianLabel(scene)} px`);
    if (scene && caption.scrollHeight > caption.clientHeight + 1) found.push('its caption is cropped');
    // A game's goals stand in the padding.
    const { minHeight, paddingTop } = getComputedStyle(slot);
    if (slot.offsetHeight > parseFloat(minHeight) + parseFloat(paddingTop) + 1) found.push('it outgrows its space');
    faults.push(...found.map((fault) => `${cell.id}: ${fault}`));
  }
  return hasPanel ? faults : ['no cell shows a compact panel'];
}

// Runs in the page: makes `afterStep` collect the faults and the scales of the stage.
function inspectAfterSteps() {
  const inspected = { faults: [], scales: [] };
  globalThis.inspected = inspected;
  globalThis.afterStep = () => {
    const [slider, stage] = ['.scrubber', '#stage-panel'].map((selector) => document.querySelector(selector));
    const { faults, scales } = inspected;
    faults.push(...globalThis.layoutFaults(stage).map((fault) => `command ${slider.ariaValueNow}: ${fault}`));
    for (const scene of stage.querySelectorAll('.scene')) scales.push(scene.getScreenCTM().a);
    const box = stage.querySelector('.fitted .scenes')?.getBoundingClientRect();
    const stageTop = stage.closest('.stage').getBoundingClientRect().top;
    if (box?.width && Math.min(box.left, innerWidth - box.right, box.top - stageTop) < 15.5) faults.push('the picture is within 16 px of an edge');
    if (stage.matches('.fitted') && (stage.scrollHeight > stage.clientHeight || stage.scrollWidth > stage.clientWidth)) faults.push('the stage is cropped');
  };
}

// Runs in the page: goes from the last cell to the first, which no question can block.
async function goBack() {
  const slider = document.querySelector('.scrubber');
  // A slow world replays in the background, so the position may change some tasks later.
  const press = async (key, shiftKey) => {
    const from = slider.ariaValueNow;
    slider.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true }));
    do await new Promise((resolve) => setTimeout(resolve)); while (slider.ariaValueNow === from);
  };
  if (slider.ariaValueNow !== slider.ariaValueMax) await press('End');
  for (; slider.ariaValueNow !== '0'; await press('ArrowLeft', true)) globalThis.afterStep();
}
