// How fast the pages are, printed beside the bars that we set: for `cargo xtask bench --pages`, with the machine for itself.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { PAGES, PHONE, arrive } from './arrival.mjs';
import { settled, visit } from './site.mjs';

// Runs in the page before anything of it: collects what the browser measures, and when the program came alive.
function watch() {
  const seen = { lcp: 0, inp: 0, tasks: [], instantiated: 0, alive: 0 };
  window.seen = seen;
  const observe = (type, take, options = {}) =>
    new PerformanceObserver((list) => list.getEntries().forEach(take)).observe({ type, buffered: true, ...options });
  observe('largest-contentful-paint', (entry) => { seen.lcp = entry.startTime; });
  observe('event', (entry) => { if (entry.interactionId) seen.inp = Math.max(seen.inp, entry.duration); }, { durationThreshold: 16 });
  observe('longtask', (entry) => { seen.tasks.push(entry.duration); });
  // The program's bytes are here: from now on it is only compiled, started, and the page hydrated. It comes in several files.
  for (const name of ['instantiateStreaming', 'compileStreaming']) {
    const stream = WebAssembly[name];
    WebAssembly[name] = async (source, ...imports) => {
      const bytes = await (await source).arrayBuffer();
      seen.instantiated = performance.now();
      return stream(new Response(bytes, { headers: { 'content-type': 'application/wasm' } }), ...imports);
    };
  }
  // Hydration is one task that ends by listening; the frame after it is the first that answers.
  const listen = EventTarget.prototype.addEventListener;
  EventTarget.prototype.addEventListener = function (type, ...rest) {
    if (type === 'click' && seen.instantiated && !seen.alive && this instanceof Element) {
      seen.alive = -1;
      requestAnimationFrame(() => setTimeout(() => { seen.alive = performance.now(); }));
    }
    return listen.call(this, type, ...rest);
  };
}

async function measured(page, isSlow) {
  await page.addInitScript(watch);
  await arrive(page, isSlow);
  await page.waitForFunction(() => window.seen.alive > 0);
}

const seen = (page) => page.evaluate(() => window.seen);

// Something is clicked and typed on every page; each interaction is given a frame.
async function interact(page, name) {
  const press = async (key) => {
    await page.keyboard.press(key);
    await page.waitForTimeout(60);
  };
  for (let time = 0; time < 2; time++) {
    await page.getByRole('button', { name: 'Switch between light and dark' }).click();
    await page.waitForTimeout(60);
  }
  await press('/');
  for (const letter of 'seed') await press(letter);
  await press('Escape');
  const slider = page.locator({ home: '[role=slider]', laboratory: '#n' }[name] ?? '.timeline[role=slider]').first();
  if (await slider.count()) {
    await slider.focus();
    for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'ArrowLeft', 'End', 'Home']) await press(key);
  }
}

for (const [name, path] of Object.entries(PAGES)) {
  test(`${name}: what it takes to load and to answer`, (t) =>
    visit(path, { fresh: true }, async (page) => {
      await measured(page);
      const { lcp, instantiated, alive } = await seen(page);
      await interact(page, name);
      const { inp, tasks } = await seen(page);
      const longest = Math.max(0, ...tasks);
      t.diagnostic(`${name}: largest paint ${lcp.toFixed(0)} ms (bar 1000), alive ${(alive - instantiated).toFixed(0)} ms after the program's bytes (bar 300), ` +
        `slowest answer ${inp ? `${inp.toFixed(0)} ms` : 'under 16 ms'} (bar 100), longest task ${longest ? `${longest.toFixed(0)} ms` : 'under 50 ms'}`);
    }));
}

for (const name of ['home', 'lesson', 'laboratory']) {
  test(`${name}, on a slow phone: the largest paint, and how it moves`, (t) =>
    visit(PAGES[name], { ...PHONE, fresh: true }, async (page) => {
      await measured(page, true);
      const { lcp, instantiated, alive } = await seen(page);
      t.diagnostic(`${name}, slow 4G and a processor 4 times slower: largest paint ${lcp.toFixed(0)} ms (bar 1800), alive at ${alive.toFixed(0)} ms ` +
        `(${(alive - instantiated).toFixed(0)} ms after the program's bytes)`);
    }));
}

// A cell of thousands of commands: the text, and its length.
const LONG = {
  'majority-ok': ['put a 1', 'put b 2'],
  elections: ['write a 1 5', 'run 1'],
  mvcc: ['put a 1', 'put b 2'],
};

// Runs in the page: steps back and on, then jumps along the timeline. Each is marked for the trace from the key to the frame
// after it has been drawn; a message that is posted in a frame's callback comes after that frame.
async function steps() {
  const slider = document.querySelector('.timeline[role=slider]');
  const drawn = () => new Promise((done) => requestAnimationFrame(() => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = done;
    port2.postMessage(0);
  }));
  const moved = () => new Promise((done) => {
    const watch = new MutationObserver(() => { watch.disconnect(); done(); });
    watch.observe(slider, { attributeFilter: ['aria-valuenow'] });
  });
  const timed = async (name, act) => {
    // What the last one left to be done later is no part of this one.
    await new Promise((next) => setTimeout(next, 30));
    await drawn();
    const change = moved();
    performance.mark(`${name} begins`);
    act();
    await change;
    await drawn();
    performance.mark(`${name} ends`);
  };
  const press = (key) => slider.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  const point = (share) => {
    const { left, top, width } = slider.getBoundingClientRect();
    const at = { bubbles: true, clientX: left + width * share, clientY: top + 20, pointerId: 1 };
    for (const type of ['pointerdown', 'pointerup']) slider.dispatchEvent(new PointerEvent(type, at));
  };
  for (let i = 0; i < 40; i++) await timed('step', () => press(i % 4 === 3 ? 'ArrowRight' : 'ArrowLeft'));
  // Along the run in a fixed order that looks like chance.
  for (let i = 1; i <= 30; i++) await timed('jump', () => point((i * 0.618034) % 1));
}

// What Chromium's own trace says of the marked moves: how long the page's thread worked for each (script, style, layout, paint)
// by its own clock, which stands still while others have the processor; and how long it was until the next frame was out, most
// of which may be waiting for the screen. Each is [median, slowest].
async function traced(page, body) {
  const session = await page.context().newCDPSession(page);
  const events = [];
  session.on('Tracing.dataCollected', ({ value }) => events.push(...value));
  const categories = ['disabled-by-default-devtools.timeline', 'toplevel', 'blink.user_timing'];
  await session.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories: categories } });
  await page.evaluate(body);
  const complete = new Promise((done) => session.once('Tracing.tracingComplete', done));
  await session.send('Tracing.end');
  await complete;
  const { pid, tid } = events.find(({ name }) => name === 'step begins');
  const own = events.filter((event) => event.pid === pid && event.tid === tid);
  const at = (name) => own.filter((event) => event.name === name).map(({ ts }) => ts);
  const tasks = own.filter(({ name, dur }) => name === 'RunTask' && dur);
  const ordered = (times) => times.map((time) => time / 1000).sort((a, b) => a - b);
  const middleAndLast = (times) => [times[times.length >> 1], times.at(-1)];
  return (name) => {
    const ends = at(`${name} ends`);
    const moves = at(`${name} begins`).map((from, i) => [from, ends[i]]);
    const share = ({ ts, dur }, [from, to]) => Math.max(0, Math.min(ts + dur, to) - Math.max(ts, from)) / dur;
    const within = (move) => tasks.reduce((sum, task) => sum + share(task, move) * (task.tdur ?? task.dur), 0);
    return {
      count: moves.length,
      work: middleAndLast(ordered(moves.map(within))),
      frame: middleAndLast(ordered(moves.map(([from, to]) => to - from))),
    };
  };
}

for (const [lesson, lines] of Object.entries(LONG)) {
  for (const count of [2_000, 10_000]) {
    test(`${lesson}: a step and a jump in a cell of ${count} commands`, (t) =>
      visit(`lessons/${lesson}/`, { patience: 180_000, fresh: true }, async (page) => {
        const text = Array.from({ length: count }, (_, i) => lines[i % lines.length]);
        if (lesson === 'elections') text.unshift('start 3 leader=1');
        const area = page.locator('.cell textarea').first();
        await area.evaluate((area, text) => {
          area.value = text;
          area.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }, text.join('\n'));
        await area.press('Control+Enter');
        await page.waitForFunction((count) => Number(document.querySelector('.timeline').getAttribute('aria-valuemax')) >= count, count, { timeout: 120_000 });
        await settled(page);
        const took = await traced(page, steps);
        const said = ([median, slowest]) => `${median.toFixed(1)} ms, the slowest ${slowest.toFixed(1)}`;
        for (const [name, times, bar] of [['step', 40, 16], ['jump', 30, 50]]) {
          const { count: moves, work, frame } = took(name);
          assert.equal(moves, times);
          t.diagnostic(`${lesson}, ${count} commands: a ${name} keeps the page at work for ${said(work)} (bar ${bar}); its frame is out after ${said(frame)}`);
        }
      }));
  }
}

// The longest task of the page's main thread in some seconds of a run: on the clock, and in the thread's own time, which other
// work on the machine does not stretch.
async function longestTask(page) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline', 'disabled-by-default-devtools.timeline', '__metadata'] });
  const button = page.locator('.act-run');
  await button.click();
  await page.locator('.prog .rate').waitFor();
  await page.waitForTimeout(3000);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  await button.click();
  await page.locator('.prog .state').filter({ hasText: /stopped/ }).waitFor();
  const thread = ({ pid, tid }) => `${pid}/${tid}`;
  const mains = new Set(traceEvents.filter((event) => event.name === 'thread_name' && event.args.name === 'CrRendererMain').map(thread));
  const tasks = traceEvents.filter((event) => event.name === 'RunTask' && mains.has(thread(event)));
  assert.ok(tasks.length > 100, `${tasks.length} tasks were traced`);
  const longest = (time) => Math.max(...tasks.map((task) => task[time] ?? 0)) / 1000;
  assert.ok(longest('tdur') > 0, 'the thread’s own time is traced');
  return { clock: longest('dur'), own: longest('tdur') };
}

for (const n of [7, 100]) {
  test(`how long the page's tasks are while a laboratory counts and draws ${n} elements`, (t) =>
    visit(`lab/shuffle/#n=${n}&trials=1000000000`, { fresh: true }, async (page) => {
      const { clock, own } = await longestTask(page);
      t.diagnostic(`n = ${n}: longest task ${own.toFixed(0)} ms of its own, ${clock.toFixed(0)} ms on the clock (bar: 50)`);
    }));
}
