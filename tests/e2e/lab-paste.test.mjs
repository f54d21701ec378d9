// Pasting a shuffle into the laboratory: the choice among several, a written length, other languages' output, and JavaScript's sandbox.
// Which code gets which verdict is tested natively, and in sandbox-runner.test.mjs.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { host } from './host.mjs';
import { assertContained } from './sandbox.mjs';
import { assertAccessible, assertFits, reloads, source, visit } from './site.mjs';

const LAB = 'lab/shuffle/#trials=100';
const shows = (page, text, side = 0) => page.locator('.side-outcome').nth(side).filter({ hasText: text }).waitFor();

const pasteInto = (field, text) => field.evaluate((field, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}, text);

async function paste(page, text) {
  await page.locator('.first-program textarea').fill(text);
  await page.locator('.first-program textarea').press('Control+Enter');
}

test('on a phone, pasted Go is named, offers a choice and sets its length', () =>
  visit(LAB, { width: 390, height: 664 }, async (page) => {
    await paste(page, `type Deck []int
func (d Deck) Shuffle() { for i := range d { j := rand.Intn(len(d)); d[i], d[j] = d[j], d[i] } }
func seats(n int) []int { return rand.New(rand.NewSource(time.Now().Unix())).Perm(n) }`);
    await shows(page, /program: Deck\.Shuffle\s*Unfair proved: orders differ 1\.88 to 1 for 4 elements/);
    await page.getByRole('button', { name: 'seats' }).click();
    await shows(page, /program: seats\s*Fair proved for 3, 4 and 7 elements.*repeats within a second.*3, 4 and 7 elements/s);
    await page.waitForFunction(() => history.state.includes('judge%3A%20seats'));
    await assertAccessible(page, 'a choice and a warning');
    await assertFits(page, 'a choice and a warning');
    await paste(page, 'for i := 4; i > 0; i-- { j := rand.Intn(i + 1); a[i], a[j] = a[j], a[i] }');
    await shows(page, /Fair for this length.*n was set to 5/s);
    await page.locator('#n-number').fill('6');
    await page.locator('#n-number').press('Enter');
    await page.locator('.first-program textarea').press('Control+Enter');
    await shows(page, /Unfair proved: misses 600 of 720 orders.*only the first 5 elements/s);
    await paste(page, 'for (int i = 0; i < a.Length; i++) Swap(a, i, rng.Next(i));');
    assert.match(await page.locator('.program .error').innerText(), /looks like C#/);
    await page.getByRole('button', { name: 'Judge the output', exact: true }).click();
    assert.match(await page.locator('.table-input .snippet').innerText(), /Console\.WriteLine/);
    await pasteInto(page.getByLabel('Name, row 1'), 'map[s0:224436 s1:128780 s2:129784]');
    await page.locator('.output-result').filter({ hasText: /Biased.*s0 is furthest.*46\.5%/s }).waitFor();
    await pasteInto(page.getByLabel('Weight, row 1'), '224\n129\n130');
    await page.locator('.output-result').filter({ hasText: /No bias found.*follow the given weights/s }).waitFor();
    await assertAccessible(page, 'a verdict on output');
    await assertFits(page, 'a verdict on output');
  }));

test('a raffle is judged with its caller’s list, and a bias in the parity is drawn and ends the run', () =>
  visit('lab/shuffle/', { width: 390, height: 664 }, async (page) => {
    const raffle = (bound) => `const names = [...'abcdefgh'];
function draw(list) {
  const pool = [...list], out = [];
  for (let k = 3; k > 0; k--) out.push(pool.splice(Math.floor(Math.random() * ${bound}), 1)[0]);
  return out;
}
draw(names);`;
    await paste(page, raffle('k'));
    await shows(page, /Unfair as a sample of 3 with equal shares, measured for 8 elements.*5 of the 8 elements are never.*n was set to 8/s);
    await paste(page, raffle('pool.length'));
    await shows(page, /No bias found as a sample of 3.*not their order/s);
    await paste(page, 'for range 41 { i := rand.Intn(16); j := (i + 1 + rand.Intn(15)) % 16; a[i], a[j] = a[j], a[i] }');
    await shows(page, /Unfair.*How often it takes an odd number of swaps.*same parity/s);
    await page.getByText('the shuffle has its verdict after 2,000 trials').waitFor();
    await assertAccessible(page, 'a pattern');
    await assertFits(page, 'a pattern');
  }));

test('a pick that reads its data shows its shares with that data, and gets a verdict once they are stated', () =>
  visit(LAB, { width: 390, height: 664 }, async (page) => {
    const state = async (shares) => {
      await page.getByLabel('Intended shares').fill(shares);
      await page.getByLabel('Intended shares').press('Enter');
    };
    const pick = `type Server struct { Name string; Healthy bool }
func pick(ss []Server) Server {
    i := rand.Intn(len(ss))
    for !ss[i].Healthy { i = (i + 1) % len(ss) }
    return ss[i]
}`;
    await paste(page, pick);
    await page.locator('.program .error').filter({ hasText: /depends on `?Healthy.*Add a call with your own data/s }).waitFor();
    await paste(page, `${pick}\nfunc main() { fmt.Println(pick([]Server{{"a", true}, {"b", false}, {"c", true}, {"d", true}})) }`);
    await shows(page, /No verdict yet.*a25(\.0)?%b0(\.0+)?%c50(\.0)?%d25(\.0)?%.*Which shares did you intend/s);
    await page.getByText('the shuffle was run with its own data').waitFor();
    assert.equal(await page.locator('.program .error').count(), 0);
    await state('1, 0, 1, 1');
    await shows(page, /Unfair proved for your data.*c has a share of 50\.0%, where you intend 33\.3%/s);
    assert.match(await page.locator('.first-program textarea').inputValue(), /\/\/ judge: shares 1, 0, 1, 1\n$/);
    await assertAccessible(page, 'own shares');
    await assertFits(page, 'own shares');
    await paste(page, `function weightedPick(items, weights) {
  let r = Math.random() * weights.reduce((a, b) => a + b);
  return items.find((_, i) => (r -= weights[i]) < 0);
}
weightedPick(['a', 'b', 'c'], [3, 1, 1]);`);
    await shows(page, /weightedPick\s*No verdict yet/);
    await state('3, 1, 1');
    await shows(page, /No bias found measured for your data/);
    await page.getByRole('button', { name: 'Equal shares' }).click();
    await shows(page, /Unfair measured for your data/);
  }));

test('output in the editor goes to its own judge, which reads a file until Stop, and exports a rectangular table', () =>
  visit(LAB, { width: 1366, height: 657 }, async (page) => {
    const result = page.locator('.output-result');
    const rotations = '0,1,2,3\n1,2,3,0\n2,3,0,1\n3,0,1,2\n';
    const code = await page.locator('.first-program textarea').inputValue();
    await pasteInto(page.locator('.first-program textarea'), rotations.repeat(1000));
    await result.filter({ hasText: /Biased.*orders: 4,000 shuffles/s }).waitFor();
    await result.locator('.carry select').selectOption('matrix');
    const [download] = await Promise.all([page.waitForEvent('download'), result.getByRole('button', { name: 'CSV' }).click()]);
    const rows = readFileSync(await download.path(), 'utf8').trim().split('\n');
    assert.deepEqual(rows.map((row) => row.split(',').length), Array(5).fill(11));
    await result.evaluate((board, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(Array(1000).fill(new Blob([text.repeat(30_000)])), 'large.txt'));
      board.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, rotations);
    await result.getByRole('button', { name: 'Stop' }).click();
    await result.filter({ hasText: /large\.txt.*You stopped the reading/s }).waitFor();
    await page.getByRole('button', { name: 'Back to the editor' }).click();
    assert.equal(await page.locator('.first-program textarea').inputValue(), code);
  }));

const select = (area, part) => area.evaluate((area, part) => {
  area.focus();
  area.setSelectionRange(area.value.indexOf(part), area.value.indexOf(part) + part.length);
}, part);

test('selected lines are judged by keyboard, and their link scrolls to them and keeps the whole text', async () => {
  const loop = 'for i := range min(len(a), 10) { j := i + rand.Intn(len(a)-i); a[i], a[j] = a[j], a[i] }';
  const text = `// 洗牌 🂡${'\n'.repeat(30)}func serve(a []string) {\n\t${loop}\n\thttp.Get(a[0])\n}\n`;
  const verdict = /Unfair measured for 100 elements.*Only the selected code.*stays in its place/s;
  let hash;
  await visit(LAB, {}, async (page) => {
    await paste(page, text);
    assert.match(await page.locator('.program .error').innerText(), /`http` is a package.*Judge the selected lines/);
    await page.getByRole('button', { name: 'Judge the selected lines' }).click();
    await page.getByRole('alert').filter({ hasText: 'First select' }).waitFor();
    await select(page.locator('.first-program textarea'), loop);
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await shows(page, verdict);
    const link = page.evaluate(() => new Promise((resolve) => { navigator.clipboard.writeText = async (text) => resolve(text); }));
    await page.getByRole('button', { name: 'Copy link' }).first().click();
    ({ hash } = new URL(await link));
    assert.doesNotMatch(page.url(), /program|rand/);
    for (const leave of [() => location.reload(), () => document.querySelector('.site-head .switch[hreflang]').click()]) {
      await reloads(page, () => page.evaluate(leave));
      await page.waitForFunction(() => document.querySelector('.first-program textarea')?.value.includes('judge: from'));
    }
  });
  await visit(`lab/shuffle/${hash}&b=sattolo`, { width: 1366, height: 657 }, async (page) => {
    await shows(page, verdict);
    await page.getByText('Line 32 is judged.').waitFor();
    const [frame, line, a, b] = await page.locator('.first-program .editor, .is-judged, .side-outcome > :is(.picture, .first-place)')
      .evaluateAll((all) => all.map((element) => element.getBoundingClientRect().toJSON()));
    assert.ok(line.top >= frame.top && line.bottom <= frame.bottom, 'the judged line is in sight');
    assert.equal(a.top, b.top, 'the charts are level');
    await page.getByRole('button', { name: 'Run with 100 elements' }).click();
    await page.waitForURL(/&n=100&/);
    await page.getByRole('button', { name: 'Judge the whole text' }).click();
    await shows(page, /No verdict/);
    assert.equal(await page.locator('.first-program textarea').inputValue(), text);
    assert.equal(await page.locator(':focus').innerText(), 'Judge the selected lines');
  });
});

test('on a phone, in Chinese, a call is selected from TypeScript; JavaScript is tried at its own length, and may fail at another', () =>
  visit(`zh/${LAB}`, { width: 320, height: 760 }, async (page) => {
    const call = 'a.sort(() => Math.random() - 0.5)';
    await paste(page, `const mix = <T>(a: T[]): T[] => ${call};`);
    assert.match(await page.locator('.program .error').innerText(), /TypeScript.*评判它的输出/);
    await select(page.locator('.first-program textarea'), call);
    await page.getByRole('button', { name: '评判选中的行' }).click();
    await shows(page, /不公平.*只运行选中的代码/s);
    await assertAccessible(page, 'a selection');
    await assertFits(page, 'a selection');
    const swaps = 'for (let t = 0; t < 50; t++) { const i = Math.random() * d.length | 0, j = Math.random() * d.length | 0; [d[i], d[j]] = [d[j], d[i]]; }';
    await paste(page, `const deck = [...Array(52).keys()]; function shuffle(d) { ${swaps} } shuffle(deck)`);
    await shows(page, /不公平 对 52 个元素实测/);
    await paste(page, `function shuffle(d) { if (d.length > 20) throw 'long'; ${swaps} }`);
    await shows(page, /未发现偏差.*未能试验 100 个元素/s);
  }));

test('JavaScript from a link waits for Run, stays in its sandbox, and Stop ends its endless loop', async () => {
  assert.doesNotMatch(source('lab/shuffle/'), /'unsafe-eval'/);
  let frames = 0;
  const site = await host((path) => { frames += path.startsWith('assets/sandbox-'); });
  const link = `${LAB}&a=program:${encodeURIComponent('a.sort(() => Math.random() - 0.5)')}`;
  await visit(link, { url: site.url, expected: [/\/out\//] }, async (page) => {
    await page.locator('.marks-key .fair-bar').waitFor();
    await page.getByRole('button', { name: 'Run', exact: true }).waitFor();
    await shows(page, /Press Run/);
    assert.equal(frames, 0);
    await page.locator('.act-run').click();
    await shows(page, /Unfair measured: orders differ about .*depends on the browser.*sample of 100 trials/s);
    assert.equal(frames, 1);

    // This loop has no condition for the sandbox to count.
    const started = page.waitForEvent('worker', (worker) => worker.url().startsWith('blob:'));
    await paste(page, 'Math.random(); eval("for (;;);")');
    const ended = (await started).waitForEvent('close');
    assert.equal(await page.locator('iframe').getAttribute('sandbox'), 'allow-scripts');
    await page.getByRole('button', { name: 'Stop' }).click();
    await ended;
    await shows(page, /Press Run/);
    await assertContained(page, site);
  }).finally(site.stop);
});
