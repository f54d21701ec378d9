// The film of the shuffle laboratory's first requests. The tests set the film's time, and never wait for it.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { layoutFaults } from './fit.mjs';
import { drawn, visit } from './site.mjs';

const caption = (page) => page.locator('.first-requests .caption');

async function openCharts(page) {
  await page.locator('.more-charts > summary').click();
  await caption(page).waitFor();
}

// Runs in the page before its scripts. Animation frames report the time that a test sets.
function stopClock() {
  const request = requestAnimationFrame.bind(globalThis);
  globalThis.clock = 0;
  globalThis.requestAnimationFrame = (callback) => request(() => callback(globalThis.clock));
}

test('the film plays the first requests, whose swaps travel, and Skip shows the bias', () =>
  visit('lab/shuffle/', { motion: true, init: stopClock }, async (page) => {
    await openCharts(page);
    const result = await caption(page).innerText();
    assert.match(result, /gets 2\d\.\d% of A’s first 1,000 requests/);
    await page.getByRole('button', { name: 'Watch the requests' }).click();
    await page.waitForFunction(() => {
      globalThis.clock += 20;
      const entries = [...document.querySelectorAll('.previous-frame [data-key^=entry]')];
      const x = (transform) => new DOMMatrix(transform).e;
      return entries.some((entry) => Math.abs(x(getComputedStyle(entry).transform) - entry.transform.baseVal[0].matrix.e) > 5 && entry.getAnimations().length > 0);
    });
    assert.match(await caption(page).innerText(), /shuffles its list/);
    await page.getByRole('button', { name: 'Skip the animation' }).click();
    await page.locator('.previous-frame').waitFor({ state: 'detached' });
    assert.equal(await caption(page).innerText(), result);
    const unfair = await page.locator('.first-requests .scene').evaluateAll((sides) => sides.map((side) => side.querySelectorAll('rect.bad').length));
    assert.deepEqual(unfair, [1, 0]);
  }));

for (const path of ['lab/shuffle/#n=12', 'zh/lab/shuffle/#n=3&a=sattolo']) {
  test(`${path}: the keyboard steps through the frames, and each fits`, () =>
    visit(path, { width: 390 }, async (page) => {
      await openCharts(page);
      const slider = page.locator('.first-requests input');
      const captions = new Set();
      do {
        assert.deepEqual(await page.locator('.first-requests').evaluate(layoutFaults), []);
        captions.add(await caption(page).innerText());
        await slider.press('ArrowLeft');
        await drawn(page);
      } while (await slider.inputValue() !== '0');
      assert.equal(captions.size, 6);
    }));
}
