// Benchmarks of the pages, for `cargo xtask bench --pages`. Prints each time beside its target, and needs an idle machine.

import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import assert from 'node:assert/strict';
import { PAGES, arrive } from './arrival.mjs';
import { PHONE, settled, useRealisticSettings, visit } from './site.mjs';
import './speed-experiments.mjs';

useRealisticSettings();

// Runs in the page before its own scripts. Collects the browser's metrics, and the time at which the page became interactive.
function watch() {
  const seen = { lcp: 0, inp: 0, tasks: [], downloaded: 0, interactive: 0 };
  window.seen = seen;
  const observe = (type, take, options = {}) =>
    new PerformanceObserver((list) => list.getEntries().forEach(take)).observe({ type, buffered: true, ...options });
  observe('largest-contentful-paint', (entry) => { seen.lcp = entry.startTime; });
  observe('event', (entry) => { if (entry.interactionId) seen.inp = Math.max(seen.inp, entry.duration); }, { durationThreshold: 16 });
  observe('longtask', (entry) => { seen.tasks.push(entry.duration); });
  // Records when the last of the program's files has arrived. What remains is compiling, starting and hydrating.
  for (const name of ['instantiateStreaming', 'compileStreaming']) {
    const stream = WebAssembly[name];
    WebAssembly[name] = async (source, ...imports) => {
      const bytes = await (await source).arrayBuffer();
      // A lesson downloads one more part once it is interactive.
      if (!seen.interactive) seen.downloaded = performance.now();
      return stream(new Response(bytes, { headers: { 'content-type': 'application/wasm' } }), ...imports);
    };
  }
  // Hydration is one task, which ends by adding event listeners. The page is interactive from the next frame.
  const listen = EventTarget.prototype.addEventListener;
  EventTarget.prototype.addEventListener = function (type, ...rest) {
    if (type === 'click' && seen.downloaded && !seen.interactive && this instanceof Element) {
      seen.interactive = -1;
      requestAnimationFrame(() => setTimeout(() => { seen.interactive = performance.now(); }));
    }
    return listen.call(this, type, ...rest);
  };
}

async function measured(page, isSlow) {
  await page.addInitScript(watch);
  await arrive(page, isSlow);
  await page.waitForFunction(() => window.seen.interactive > 0);
}

const seen = (page) => page.evaluate(() => window.seen);

// Clicks and types, and waits for a frame after each interaction.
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
  const slider = page.locator({ home: '[role=slider]', laboratory: '#n' }[name] ?? '.scrubber').first();
  if (await slider.count()) {
    await slider.focus();
    for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'ArrowLeft', 'End', 'Home']) await press(key);
  }
}

for (const [name, path] of Object.entries(PAGES)) {
  test(`${name}: load time and input latency`, (t) =>
    visit(path, { fresh: true }, async (page) => {
      await measured(page);
      const { lcp, downloaded, interactive } = await seen(page);
      await interact(page, name);
      const { inp, tasks } = await seen(page);
      const longest = Math.max(0, ...tasks);
      t.diagnostic(`${name}: largest contentful paint ${lcp.toFixed(0)} ms (target 1000), interactive ${(interactive - downloaded).toFixed(0)} ms after the download (target 300), ` +
        `slowest interaction ${inp ? `${inp.toFixed(0)} ms` : 'under 16 ms'} (target 100), longest task ${longest ? `${longest.toFixed(0)} ms` : 'under 50 ms'}`);
    }));
}

for (const name of ['home', 'lesson', 'laboratory']) {
  test(`${name}, on a slow phone: largest contentful paint and time to interactive`, (t) =>
    visit(PAGES[name], { ...PHONE, fresh: true }, async (page) => {
      await measured(page, true);
      const { lcp, downloaded, interactive } = await seen(page);
      t.diagnostic(`${name}, slow 4G and a CPU 4 times slower: largest contentful paint ${lcp.toFixed(0)} ms (target 1800), interactive at ${interactive.toFixed(0)} ms ` +
        `(target 2500), which is ${(interactive - downloaded).toFixed(0)} ms after the download`);
    }));
}

// For each lesson, the commands that a long cell repeats.
const LONG = {
  'lessons/majority-ok/': ['put a 1', 'put b 2'],
  'lessons/new-leader/': ['write a 1 5', 'run 1'],
  'lessons/revisions/': ['put a 1', 'put b 2'],
};

// Runs in the page: steps back and forward, then jumps along the timeline. Trace marks span each move, from the input event until
// its frame is drawn. A message that is posted in an animation frame callback arrives after that frame.
async function steps() {
  const slider = document.querySelector('.scrubber');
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
    // Let the deferred work of the previous move finish.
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
  // Multiples of the golden ratio spread the jumps evenly over the run.
  for (let i = 1; i <= 30; i++) await timed('jump', () => point((i * 0.618034) % 1));
}

// Reads the marked moves from Chromium's trace. `work` is the main thread's CPU time (script, style, layout and paint). `frame` is
// the wall-clock time until the next frame, which includes waiting for the display. Each is [median, maximum], in ms.
async function traced(page, body, argument) {
  const session = await page.context().newCDPSession(page);
  const events = [];
  session.on('Tracing.dataCollected', ({ value }) => events.push(...value));
  const categories = ['disabled-by-default-devtools.timeline', 'toplevel', 'blink.user_timing'];
  await session.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories: categories } });
  await page.evaluate(body, argument);
  const complete = new Promise((done) => session.once('Tracing.tracingComplete', done));
  await session.send('Tracing.end');
  await complete;
  const { pid, tid } = events.find(({ name }) => name.endsWith(' begins'));
  const own = events.filter((event) => event.pid === pid && event.tid === tid);
  const at = (name) => own.filter((event) => event.name === name).map(({ ts }) => ts);
  const tasks = own.filter(({ name, dur }) => name === 'RunTask' && dur);
  const ordered = (times) => times.map((time) => time / 1000).sort((a, b) => a - b);
  const medianAndMax = (times) => [times[times.length >> 1], times.at(-1)];
  return (name) => {
    const ends = at(`${name} ends`);
    const moves = at(`${name} begins`).map((from, i) => [from, ends[i]]);
    const share = ({ ts, dur }, [from, to]) => Math.max(0, Math.min(ts + dur, to) - Math.max(ts, from)) / dur;
    const within = (move) => tasks.reduce((sum, task) => sum + share(task, move) * (task.tdur ?? task.dur), 0);
    return {
      count: moves.length,
      work: medianAndMax(ordered(moves.map(within))),
      frame: medianAndMax(ordered(moves.map(([from, to]) => to - from))),
    };
  };
}

for (const [lesson, lines] of Object.entries(LONG)) {
  for (const count of [2_000, 10_000]) {
    test(`${lesson}: a step and a jump in a cell of ${count} commands`, (t) =>
      visit(lesson, { patience: 180_000, fresh: true }, async (page) => {
        const text = Array.from({ length: count }, (_, i) => lines[i % lines.length]);
        if (lesson === 'lessons/new-leader/') text.unshift('start 3 leader=1');
        const area = page.locator('.cell textarea').first();
        await area.evaluate((area, text) => {
          area.value = text;
          area.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }, text.join('\n'));
        await area.press('Control+Enter');
        await page.waitForFunction((count) => Number(document.querySelector('.scrubber').getAttribute('aria-valuemax')) >= count, count, { timeout: 120_000 });
        // You step with the timeline focused. A focused editor would also repaint its caret.
        await page.locator('.scrubber').focus();
        await settled(page);
        const took = await traced(page, steps);
        const format = ([median, slowest]) => `${median.toFixed(1)} ms (at most ${slowest.toFixed(1)})`;
        for (const [name, times, target] of [['step', 40, 8], ['jump', 30, 50]]) {
          const { count: moves, work, frame } = took(name);
          assert.equal(moves, times);
          t.diagnostic(`${lesson}, ${count} commands: a ${name} takes ${format(work)} of CPU time (target ${target}); its frame is drawn after ${format(frame)}`);
        }
      }));
  }
}

// Runs in the page: sweeps a range input. Trace marks span each value, until the watched element has changed and its frame is drawn.
async function sweep([selector, watched]) {
  for (let turn = 1; turn <= 20; turn++) {
    await new Promise((next) => setTimeout(next, 50));
    const input = document.querySelector(selector);
    const changed = new Promise((done) => {
      new MutationObserver((_, observer) => done(observer.disconnect())).observe(document.querySelector(watched), { subtree: true, childList: true, characterData: true, attributes: true });
    });
    performance.mark('value begins');
    input.valueAsNumber = (input.valueAsNumber + 1) % (Number(input.max) + 1);
    input.dispatchEvent(new InputEvent('input', { bubbles: true }));
    await changed;
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
    performance.mark('value ends');
  }
}

for (const [name, lesson, block, input, watched, target] of [
  ['a drag', 'hashed-wheel', 'turn', '#dragged-number', '#stage-panel', 8],
  ['a drag', 'revisions', 'writes', '#dragged-number', '#stage-panel', 8],
  ['a gesture, to the picture,', 'snowflake-layout', 'century', '.stage .grip', '#stage-panel', 16],
  ['a gesture, to the goals,', 'snowflake-layout', 'century', '.stage .grip', '.stage .goals', 100],
  ['a gesture, to the picture,', 'early', 'never-early', '#never-early-value', '#stage-panel', 16],
  ['a gesture, to the goals,', 'hierarchical-wheel', 'shape', '#shape-value', '.stage .goals', 100],
]) {
  test(`${lesson}: ${name}`, (t) =>
    visit(`lessons/${lesson}/`, { fresh: true }, async (page) => {
      await page.locator(`#${block}`).evaluate((it) => it.matches('.challenge') && scrollBy(0, it.getBoundingClientRect().top - 100));
      await page.waitForTimeout(1000);
      await page.locator(input).first().focus();
      const { work, frame } = (await traced(page, sweep, [input, watched]))('value');
      t.diagnostic(`${lesson}: ${name} takes ${work[0].toFixed(1)} ms of CPU time (at most ${work[1].toFixed(1)}, target ${target}); its frame is drawn after ${frame[0].toFixed(1)} ms`);
    }));
}

// The main thread's longest task during `act` and the three seconds after it, in wall-clock time and in CPU time.
async function longestTask(page, { act, minTasks }) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline', 'disabled-by-default-devtools.timeline', '__metadata'] });
  await act();
  await page.waitForTimeout(3000);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const thread = ({ pid, tid }) => `${pid}/${tid}`;
  const mains = new Set(traceEvents.filter((event) => event.name === 'thread_name' && event.args.name === 'CrRendererMain').map(thread));
  const tasks = traceEvents.filter((event) => event.name === 'RunTask' && mains.has(thread(event)));
  assert.ok(tasks.length > minTasks, `${tasks.length} tasks were traced`);
  const longest = (time) => Math.max(...tasks.map((task) => task[time] ?? 0)) / 1000;
  assert.ok(longest('tdur') > 0, 'the trace has the thread’s CPU time');
  return { wall: longest('dur'), cpu: longest('tdur') };
}

for (const n of [7, 100]) {
  test(`the longest task while the shuffle laboratory changes to ${n} elements, and while it runs`, (t) =>
    visit('lab/shuffle/#n=6', { fresh: true }, async (page) => {
      const button = page.locator('.act-run');
      const phases = {
        change: { minTasks: 10, act: () => page.evaluate((n) => { location.hash = `n=${n}&trials=1000000000`; }, n) },
        run: { minTasks: 100, act: () => button.click().then(() => page.locator('.trials-status .rate').waitFor()) },
      };
      // The page draws its charts a few tasks after it is ready, and those belong to neither measurement.
      await page.waitForTimeout(1000);
      for (const [name, phase] of Object.entries(phases)) {
        const { wall, cpu } = await longestTask(page, phase);
        t.diagnostic(`n = ${n}, ${name}: longest task ${cpu.toFixed(0)} ms of CPU time, ${wall.toFixed(0)} ms of wall-clock time (target 30)`);
      }
      await button.click();
      await page.locator('.trials-status .state').filter({ hasText: /stopped/ }).waitFor();
    }));
}

// Runs in the page: plays the current step's film, and returns the time between its animation frames, in ms.
async function frameTimes() {
  const frame = () => new Promise(requestAnimationFrame);
  document.querySelector('#play-button').click();
  while (!document.querySelector('.previous-frame')) await frame();
  const times = [await frame()];
  while (document.querySelector('#play-button').ariaLabel === 'Pause') times.push(await frame());
  return times.slice(1).map((time, index) => time - times[index]);
}

for (const [rate, target] of [[1, 60], [4, 30]]) {
  for (const lesson of ['lessons/log-replication/', 'lessons/first-choice/']) {
    test(`${lesson}: the frame rate of a film, with the CPU slowed ${rate} times`, (t) =>
      visit(lesson, { motion: true, fresh: true }, async (page) => {
        await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate });
        const times = await page.evaluate(frameTimes);
        const perSecond = (1000 * times.length) / times.reduce((sum, time) => sum + time);
        t.diagnostic(`${lesson}, CPU slowed ${rate} times: ${perSecond.toFixed(0)} frames a second (target ${target}), longest ${Math.max(...times).toFixed(0)} ms`);
      }));
  }
}

// Runs in the page: returns the time between the animation frames of the next ten seconds, in ms.
async function runningTimes() {
  const times = [await new Promise(requestAnimationFrame)];
  while (times.at(-1) - times[0] < 10_000) times.push(await new Promise(requestAnimationFrame));
  return times.slice(1).map((time, index) => time - times[index]);
}

for (const [rate, target] of [[1, 55], [4, 50]]) {
  for (const path of ['play/raft/', 'play/timers/', 'play/ids/', 'play/load/', 'play/crawler/', 'lessons/new-leader/', 'lessons/load-balancing/']) {
    test(`${path}: the frame rate of a running picture, with the CPU slowed ${rate} times`, (t) =>
      visit(path, { motion: true, fresh: true }, async (page) => {
        await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate });
        const times = await page.evaluate(runningTimes);
        const perSecond = (1000 * times.length) / times.reduce((sum, time) => sum + time);
        t.diagnostic(`${path}, CPU slowed ${rate} times: ${perSecond.toFixed(0)} frames a second (target ${target}), longest ${Math.max(...times).toFixed(0)} ms`);
      }));
  }
}

// Runs in the page: scrolls through a lesson at 800 px a second, with a rest after each screen. Returns the times of the frames that scrolled.
async function scrollingTimes() {
  const frame = () => new Promise(requestAnimationFrame);
  const times = [];
  while (document.getElementById('finish').getBoundingClientRect().top > innerHeight) {
    for (let last = await frame(), end = last + 700; last < end; last += times.at(-1)) {
      times.push(await frame() - last);
      scrollBy(0, times.at(-1) * 0.8);
    }
    await new Promise((resume) => setTimeout(resume, 600));
  }
  return times;
}

for (const lesson of ['lessons/new-leader/', 'lessons/load-balancing/']) {
  test(`${lesson}: the frame rate of scrolling on a phone, with the CPU slowed 4 times`, (t) =>
    visit(lesson, { ...PHONE, motion: true, fresh: true, patience: 120_000 }, async (page) => {
      await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
      const times = await page.evaluate(scrollingTimes);
      const perSecond = (1000 * times.length) / times.reduce((sum, time) => sum + time);
      t.diagnostic(`${lesson}: ${perSecond.toFixed(0)} frames a second (target 30), longest ${Math.max(...times).toFixed(0)} ms`);
    }));
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const shown = (page, selector, hasText) => page.locator(selector).filter({ hasText }).first();
const secondsSince = (start) => (performance.now() - start) / 1000;

test('the speed of "Try every order"', (t) =>
  visit('play/transactions/', { patience: 120_000, fresh: true }, async (page) => {
    await press(page, 'Try every order of your own transactions');
    const program = (session, id) => `program ${session} {\nBEGIN;\nSELECT v FROM t WHERE id = ${id % 3};\nUPDATE t SET v = v + 1 WHERE id = ${(id + 1) % 3};\nCOMMIT;\n}`;
    const tables = 'CREATE TABLE t (id INT PRIMARY KEY, v INT);\nINSERT INTO t VALUES (0, 0), (1, 0), (2, 0);';
    await page.locator('.orders textarea').fill([tables, ...['A', 'B', 'C'].map(program)].join('\n'));
    const start = performance.now();
    await press(page, 'Run all orders');
    const verdict = await shown(page, '.orders-verdict', /^Ran /).innerText();
    const orders = Number(verdict.match(/[\d,]+/)[0].replaceAll(',', ''));
    t.diagnostic(`${orders} orders, ${(orders / secondsSince(start)).toFixed(0)} a second (target 20000)`);
  }));

test('the speed of a search of a Raft', (t) =>
  visit('lab/raft/', { patience: 120_000, fresh: true }, async (page) => {
    await page.getByLabel('Choose files').setInputFiles(fileURLToPath(new URL('../../crates/algorithms/raft/lab/src/go/example.go', import.meta.url)));
    await page.waitForTimeout(10_000);
    t.diagnostic(`after 10 s: ${await page.getByText('times real time').first().innerText()} (target 30 per worker)`);
  }));

test('the speed of a search of a client', (t) =>
  visit('lab/clients/', { patience: 120_000, fresh: true }, async (page) => {
    const start = performance.now();
    await press(page, 'A write under an etcd mutex');
    await page.locator('.cl-finding').first().waitFor();
    const found = secondsSince(start);
    const verdict = await shown(page, '.cl-run', /violation.* in \d+ runs/).innerText();
    t.diagnostic(`first finding after ${found.toFixed(1)} s, verdict after ${secondsSince(start).toFixed(1)} s: ${verdict.match(/\d+ runs/)}`);
  }));

for (const count of [10_000, 100_000]) {
  test(`the first row of a trace of ${count} spans`, (t) =>
    visit('lab/trace/', { patience: 120_000, fresh: true }, async (page) => {
      const span = (_, n) => ({
        traceId: 'a1', id: (n + 1).toString(16), parentId: n > 0 ? '1' : undefined, name: `op ${n}`,
        timestamp: 1e15 + n * 10, duration: n > 0 ? 5 : 2e6, localEndpoint: { serviceName: 'shop' },
      });
      const buffer = Buffer.from(JSON.stringify(Array.from({ length: count }, span)));
      const file = page.getByLabel('Choose a file');
      // Playwright takes longer to hand the file over than the page takes to read it.
      await file.evaluate((input) => input.addEventListener('input', () => { window.chosenAt = performance.now(); }));
      await file.setInputFiles({ name: 'trace.json', mimeType: 'application/json', buffer });
      const took = await page.waitForFunction(() => document.querySelector('[role=treeitem]') && performance.now() - window.chosenAt);
      t.diagnostic(`${count} Zipkin spans, ${(buffer.length / 1e6).toFixed(0)} MB: first row after ${(await took.jsonValue()).toFixed(0)} ms`);
    }));
}

test('the response of the workbench', (t) =>
  visit('lessons/build-timers/', { width: 1366, height: 657, patience: 120_000, fresh: true }, async (page) => {
    const code = page.locator('#heap .bench-code textarea');
    await code.click();
    const filler = Array.from({ length: 280 }, (_, n) => `func f${n}(a int) int { return a + ${n} }`);
    await code.fill(`${await code.inputValue()}\n${filler.join('\n')}\n// `);
    await page.waitForTimeout(3000);
    const medians = await page.evaluate(async () => {
      const find = (selector) => document.querySelector(`.bench.open ${selector}`);
      // From an action until the page shows its result, with style and layout but without paint.
      const median = async (act, shown) => {
        const times = [];
        for (let turn = 0; turn < 21; turn++) {
          await new Promise((later) => setTimeout(later, 150));
          const before = shown();
          const start = performance.now();
          await new Promise((changed) => {
            new MutationObserver((_, observer) => shown() !== before && changed(observer.disconnect()))
              .observe(document.querySelector('.bench.open'), { subtree: true, childList: true, characterData: true, attributes: true });
            act(turn);
          });
          document.body.getBoundingClientRect();
          times.push(performance.now() - start);
        }
        return times.sort((a, b) => a - b)[10].toFixed(0);
      };
      const type = (text) => document.execCommand('insertText', false, text);
      const key = await median(() => type('x'), () => find('.bench-code .lines').textContent);
      await new Promise((later) => setTimeout(later, 1000));
      const press = (turn) => find('.bench-data').dispatchEvent(new KeyboardEvent('keydown', { key: turn % 8 < 4 ? 'ArrowLeft' : 'ArrowRight', bubbles: true }));
      const step = await median(press, () => find('.bench-player').textContent);
      const calls = find('.bench-calls textarea');
      let wanted;
      const edit = (turn) => {
        calls.select();
        wanted = `Pop returns ${100 + turn}`;
        type(`h := NewHeap(); h.Push(${100 + turn}); h.Pop()`);
      };
      let results = 0;
      const result = await median(edit, () => (find('.bench-caption').textContent.includes(wanted) ? ++results : results));
      return { key, step, result };
    });
    t.diagnostic(`in 300 lines: a key ${medians.key} ms (target 16), a step ${medians.step} (16), the calls' results ${medians.result} (100)`);
  }));

for (const [language, program] of Object.entries({
  Rhai: 'for i in range(n - 1, 0, -1) { swap(a, i, rand(i + 1)); }',
  Go: 'for i := n - 1; i > 0; i-- { j := rand.Intn(i + 1); a[i], a[j] = a[j], a[i] }',
  JavaScript: 'for (let i = n - 1; i > 0; i--) { const j = Math.floor(Math.random() * (i + 1)); [a[i], a[j]] = [a[j], a[i]]; }',
})) {
  // Go memoises trials that repeat, which they do with 7 elements and not with 52.
  for (const n of [7, 52]) {
    test(`the trials of a pasted shuffle of ${n} elements in ${language}`, (t) =>
      visit(`lab/shuffle/#n=${n}&trials=200000000`, { patience: 120_000, fresh: true }, async (page) => {
        await page.locator('.first-program textarea').fill(program);
        await page.locator('.act-run').click();
        // With 7 elements the verdict is soon clear, and the run ends early.
        if (n === 7) await page.getByRole('button', { name: /^Run all/ }).click();
        await page.locator('.trials-status .rate').waitFor();
        await page.waitForTimeout(5000);
        t.diagnostic(await page.locator('.trials-status .rate').innerText());
      }));
  }
}
