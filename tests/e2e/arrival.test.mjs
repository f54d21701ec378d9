// The layout does not shift while a page loads.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { PAGES, arriveSlowly } from './arrival.mjs';
import { address, PHONE, visit } from './site.mjs';

// The largest allowed cumulative layout shift. Core Web Vitals rates 0.1 as good.
const SHIFT_MAX = 0.02;

// Runs in the page before its own scripts.
function watch() {
  window.shift = 0;
  const add = (entry) => { if (!entry.hadRecentInput) window.shift += entry.value; };
  new PerformanceObserver((list) => list.getEntries().forEach(add)).observe({ type: 'layout-shift', buffered: true });
}

// A small page, from which the slow phone starts.
const START = '404.html';
const SLOW = ['home', 'lesson', 'laboratory'];
const arrivals = [...Object.keys(PAGES).map((name) => [name, false]), ...SLOW.map((name) => [name, true])];
for (const [name, isSlow] of arrivals) {
  test(`${name}${isSlow ? ', on a slow phone' : ''}: the layout does not shift while it loads`, () =>
    visit(isSlow ? START : PAGES[name], { ...(isSlow && PHONE), init: watch, fresh: true, painted: true }, async (page) => {
      if (isSlow) await arriveSlowly(page, await address(PAGES[name]));
      const shift = await page.evaluate(() => window.shift);
      assert.ok(shift <= SHIFT_MAX, `the layout shifts by ${shift}`);
    }));
}
