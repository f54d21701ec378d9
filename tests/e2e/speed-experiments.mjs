// Benchmarks of experiments, for `cargo xtask bench --pages`. Prints each figure beside its target, and needs an idle machine.

import { test } from 'node:test';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { plainP99s } from './plain-queues.mjs';
import { useRealisticSettings, visit } from './site.mjs';

useRealisticSettings();

const LESSON = 'lessons/load-balancing/#curve';
const withCores = (cores) => `Object.defineProperty(navigator, 'hardwareConcurrency', { value: ${cores} })`;

// Runs in the page: clicks a button of the experiment, and gives the times at which `first` runs and all of them were drawn.
function timeRuns(first) {
  const row = document.querySelector('.experiment-run');
  const times = { longest: 0 };
  new PerformanceObserver((list) => { times.longest = Math.max(times.longest, ...list.getEntries().map((it) => it.duration)); }).observe({ type: 'longtask' });
  return new Promise((finished) => {
    const start = performance.now();
    new MutationObserver(() => {
      if (row.querySelector('progress')?.value >= first) times.first ??= performance.now() - start;
      if (row.querySelector('[aria-disabled]')) finished({ ...times, all: performance.now() - start });
    }).observe(row, { subtree: true, attributes: true, childList: true });
    row.querySelector('button').click();
  });
}

const ready = (page) => page.locator('.experiment-chart > svg:only-child').waitFor({ state: 'attached' });

test('600 runs of the load balancer, with one worker and with two', async (t) => {
  const timed = (cores) => visit(LESSON, { fresh: true, init: withCores(cores) }, async (page) => {
    await ready(page);
    return page.evaluate(timeRuns, 30);
  });
  const [one, two] = [await timed(1), await timed(2)];
  t.diagnostic(`the first curve ${two.first.toFixed(0)} ms (target 300), all ${two.all.toFixed(0)} ms (target 3000), ` +
    `two workers against one ${(one.all / two.all).toFixed(2)} times (target 1.8), longest task ${two.longest.toFixed(0)} ms`);
});

test('the same runs with one worker, against a plain JavaScript loop', (t) =>
  visit(LESSON, { fresh: true, init: withCores(1) }, async (page) => {
    await ready(page);
    const { all } = await page.evaluate(timeRuns, 1);
    const loads = Array.from({ length: 10 }, (_, step) => 50 + 5 * step);
    const cases = ['random', 'p2c', 'least-conn'].flatMap((policy) => loads.map((percent) => [policy, percent]));
    const runs = Array.from({ length: 20 }, () => cases).flat();
    const start = performance.now();
    await page.evaluate(plainP99s, runs);
    const plain = performance.now() - start;
    t.diagnostic(`${all.toFixed(0)} ms against ${plain.toFixed(0)} ms: ${(plain / all).toFixed(2)} times as fast (target 2)`);
  }));

test('the download for a first experiment', (t) =>
  visit('lessons/heap/', { fresh: true }, async (page) => {
    await page.waitForLoadState('networkidle');
    const bodies = [];
    page.on('response', (response) => bodies.push(response.url().includes('/page-') ? Buffer.alloc(0) : response.body()));
    await page.locator('.stage .plot-all').click();
    await page.locator('.experiment-run [aria-disabled]').waitFor();
    const bytes = (await Promise.all(bodies)).reduce((sum, body) => sum + gzipSync(body).length, 0);
    t.diagnostic(`${(bytes / 1000).toFixed(0)} KB with gzip (target 200)`);
  }));

for (const seeds of [1000, 10_000]) {
  const fields = `run%3A+load+5%25%0Avary%3A+load+%7B1%2E%2E10%7D%25%0Ameasure%3A+utilisation%0Aover%3A+${seeds}+seeds`;
  test(`${seeds * 10} short runs`, (t) =>
    visit(`lessons/load-balancing/#experiment=curve.2.${fields}.1`, { fresh: true, init: withCores(2) }, async (page) => {
      await ready(page);
      const browser = await page.context().browser().newBrowserCDPSession();
      const megabytes = async () => {
        const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
        const resident = ({ id }) => Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1] ?? 0);
        return processInfo.filter(({ type }) => type === 'renderer').reduce((sum, it) => sum + resident(it), 0) / 1000;
      };
      // Only Linux tells the memory of a process.
      const hasMemory = process.platform === 'linux';
      const before = hasMemory ? await megabytes() : 0;
      let most = before;
      const timer = hasMemory && setInterval(async () => { most = Math.max(most, await megabytes()); }, 50);
      const { all, longest } = await page.evaluate(timeRuns, 1);
      clearInterval(timer);
      t.diagnostic(`${all.toFixed(0)} ms, longest task ${longest.toFixed(0)} ms${hasMemory ? `, ${(most - before).toFixed(0)} MB more memory (target 200)` : ''}`);
    }));
}
