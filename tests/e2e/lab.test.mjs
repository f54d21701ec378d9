// The shuffle laboratory: long runs that finish, stop and leave the page responsive; custom programs; settings in the address;
// text alternatives and exports.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { layoutFaults } from './fit.mjs';
import { LANGUAGES, address, assertAccessible, assertAccessibleInBothThemes, assertFits, drawn, resize, visit } from './site.mjs';

const path = (lang, hash = '') => `${lang === 'zh' ? 'zh/' : ''}lab/shuffle/${hash}`;
const LONG = { patience: 180_000 };

const run = (page) => page.locator('.act-run').click();
const over = (page, state = /^(done|已完成)$/) =>
  page.locator('.trials-status .state').filter({ hasText: state }).waitFor({ timeout: 150_000 });
const progress = (page) => page.getByRole('progressbar').evaluate((bar) => bar.value);
const program = (page, letter) => page.locator('.program select').nth(letter === 'A' ? 0 : 1);
const verdict = (page, side = 0) => page.locator('.heat-maps .pane').nth(side).locator('.verdict').first();
const open = (page, fold) => page.locator(`.more-${fold}:not([open]) > summary`).evaluateAll((all) => all.forEach((summary) => summary.click()));
const editor = (page) => page.locator('.first-program textarea');
const ownProgram = (page) => page.waitForFunction(() => document.querySelector('.first-program select')?.value === 'program');
const headlines = (page) => page.locator('.side-outcome .headline b').allInnerTexts();
const inSight = (target) => target.evaluate((element) => {
  const { top, bottom } = element.getBoundingClientRect();
  return top >= 0 && bottom <= innerHeight;
});

// The cumulative layout shift since the page was opened, but for that within the element `except`.
const shifted = (page, except) => page.evaluate((except) => new Promise((told) => {
  let sum = 0;
  const isExcepted = ({ node }) => except && (!node?.isConnected || document.querySelector(except).contains(node));
  new PerformanceObserver((list) => {
    for (const { value, hadRecentInput, sources } of list.getEntries()) if (!hadRecentInput && !sources.every(isExcepted)) sum += value;
  }).observe({ type: 'layout-shift', buffered: true });
  setTimeout(() => told(sum), 100);
}), except);

// An element's measured share, its exact probability, and their distance in standard errors.
async function against(page, side = 0) {
  await open(page, 'charts');
  const words = await page.locator('.more-charts .pane').nth(side).locator('.exact').innerText();
  const [counted, exact, off] = words.match(/\d+\.\d+/g).map(Number);
  return { counted, exact, off, words };
}

async function assertAgreesWithExact(page, trials) {
  const { counted, exact, off, words } = await against(page);
  assert.equal(exact, 0.224169576712);
  const sigma = Math.sqrt((exact * (1 - exact)) / trials);
  assert.ok(Math.abs(counted - exact) < 4 * sigma + 1e-6, words);
  assert.ok(off < 4, words);
}

for (const lang of LANGUAGES) {
  test(`${lang}: the first screen has the program, Run, the charts and the verdicts, and a million trials agree with the exact value`, () =>
    visit(path(lang, '#trials=1000000'), { ...LONG, width: 1366, height: 657 }, async (page) => {
      await page.locator('.act-run').dblclick();
      await over(page);
      assert.match(await verdict(page).innerText(), lang === 'zh' ? /^有偏。/ : /^Biased\. Original position: 0\.224/);
      assert.deepEqual(await headlines(page), [lang === 'zh' ? '不公平' : 'Unfair']);
      assert.equal(await page.locator('.board > [role=status]').innerText(), lang === 'zh' ? '完成。不公平，已证明：有些位置的概率是另一些的 1.73 倍。' : 'Done. Unfair, proved: some positions are 1.73 times as likely as others.');
      assert.match(await page.locator('.first-place').textContent(), lang === 'zh' ? /22\.4%.*100\s万次试验的样本/ : /22\.4%.*sample of 1\sM trials/);
      for (const part of ['.first-program .editor', '.act-run', '.outcomes']) assert.ok(await inSight(page.locator(part)), part);
      await assertAgreesWithExact(page, 1e6);
      assert.deepEqual(await page.locator('.outcomes').evaluate(layoutFaults), []);
      await assertAccessibleInBothThemes(page, `${lang}, after a run`);
    }));
}

test('a run of a billion trials can be stopped with its results, and restarted', () =>
  visit(path('en', '#trials=1000000000&n=52'), LONG, async (page) => {
    await run(page);
    await page.locator('.trials-status .rate').waitFor();
    await run(page);
    await over(page, /stopped/);
    const kept = await page.locator('.trials-status .of').innerText();
    assert.doesNotMatch(kept, /\b0( of|,)/);
    assert.ok((await progress(page)) < 100);
    assert.match(await verdict(page).innerText(), /^Biased\./);
    // The worker's last message may arrive a moment later.
    await page.waitForTimeout(500);
    const words = (await against(page)).words;
    await page.waitForTimeout(1000);
    assert.equal((await against(page)).words, words, 'the counts no longer change');
    await run(page);
    await page.locator('.trials-status .rate').waitFor();
    await run(page);
    await over(page, /stopped/);
  }));

test('a late click on Stop starts nothing, and a replaced result can be restored', () =>
  // Enough trials to last a few frames: a shorter run ends before the button shows Stop.
  visit(path('en', '#trials=50000000'), LONG, async (page) => {
    // Click in the frame in which the run ends, and again a little later.
    await page.evaluate(async () => {
      const button = document.querySelector('.act-run');
      const is = (word) => button.textContent.startsWith(word);
      const until = async (word) => { while (!is(word)) await new Promise((frame) => requestAnimationFrame(frame)); };
      button.focus();
      button.click();
      await until('Stop');
      await until('Run');
      button.click();
      await new Promise((later) => setTimeout(later, 60));
      button.click();
    });
    await over(page);
    assert.equal(await progress(page), 100);
    await assertAgreesWithExact(page, 5e7);
    assert.equal(await page.getByRole('button', { name: 'Back to the last run' }).count(), 0, 'nothing else has run');
    // Playwright waits until the button can be pressed.
    await run(page);
    await over(page);
    const back = page.getByRole('button', { name: 'Back to the last run' });
    await back.click();
    await over(page);
    assert.equal(await back.count(), 1, 'the second run can be restored too');
  }));

test('an invalid program reports the line, column and reason, and moves the cursor there; a loop in Go is proved fair', () =>
  visit(path('en', '#trials=2000'), LONG, async (page) => {
    const area = editor(page);
    assert.match(await area.inputValue(), /j := rand\.Intn\(n\)/, 'it begins with the shuffle that was chosen');
    await area.fill('for i in 0..k {\n    swap(a, i, rand(m));\n}\n');
    await area.press('Control+Enter');
    const error = page.locator('.program .error');
    await error.waitFor();
    assert.match(await error.innerText(), /^Line 2, column 21: there is no variable `m`/);
    await page.getByRole('button', { name: 'Line 2, column 21' }).click();
    assert.equal(await area.evaluate((area) => area.value.slice(area.selectionStart)), 'm));\n}\n');
    assert.equal(await area.getAttribute('aria-invalid'), 'true');
    await assertAccessible(page, 'an invalid program');
    // B is unaffected, and the corrected program runs.
    await over(page);
    assert.deepEqual(await headlines(page), ['No verdict']);
    await area.fill('for i := n - 1; i > 0; i-- {\n\tj := rand.Intn(i + 1)\n\ta[i], a[j] = a[j], a[i]\n}\n');
    assert.equal(await error.count(), 0, 'editing the program clears the error');
    await area.press('Control+Enter');
    await over(page);
    assert.match(await page.locator('.judge-report pre').textContent(), /n = 4, k = 4: fair, each of the 24 permutations has probability 1\/24[^]*verdict: fair$/);
    assert.match(await verdict(page).innerText(), /^No bias found/);
  }));

for (const lang of LANGUAGES) {
  test(`${lang}: on a phone, the first screen has all from the shuffle to the bars, nothing jumps, and the page has four screens`, () =>
    visit(path(lang), { ...LONG, width: 390, height: 664, touch: true }, async (page) => {
      assert.deepEqual(await page.locator('main .btn:visible').evaluateAll((all) => all.filter((it) => it.getBoundingClientRect().top < innerHeight).map((it) => it.matches('.act-run'))), [true]);
      assert.doesNotMatch(String(await page.locator('.first-program, .board').allInnerTexts()), /Unfair|不公平|22\.4|Fix|修复/, 'nothing gives the verdict away');
      const before = await shifted(page);
      await run(page);
      await over(page);
      assert.ok(await shifted(page) - before <= 0.02);
      for (const part of ['.first-program select', '#n', '.act-run', '.headline', '.first-place .scene']) assert.ok(await inSight(page.locator(part)), part);
      assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= 4 * innerHeight));
    }));
}

test('an error in the shuffle to compare with leads to its editor, and a sweep opens as an experiment', () =>
  visit(path('en', '#trials=2000&b=program:swap(a,0,m)'), LONG, async (page) => {
    await run(page);
    await page.getByRole('link', { name: /^B failed in line 1: there is no variable `m`/ }).click();
    assert.ok(await inSight(page.locator('.program .error')));
    await page.getByRole('link', { name: 'How does its bias change with n?' }).click();
    await page.waitForURL(/play\/shuffle\/#experiment=/);
    await page.locator('.experiment-commands', { hasText: 'exact first' }).first().waitFor();
  }));

test('a click fixes a wrong line, and both the original and the fixed text can be restored', () =>
  visit(path('en', '#trials=2000'), LONG, async (page) => {
    const side = page.locator('.program').first();
    assert.match(await editor(page).inputValue(), /^for range k \{\n\ti := rand\.Intn\(n\)/);
    const fix = async (name) => {
      await run(page);
      await over(page);
      assert.ok(await side.locator('.nos .hl').count() > 0);
      await side.getByRole('button', { name }).click();
    };
    await fix('Fix lines 1 to 3');
    const area = side.locator('textarea');
    assert.match(await area.inputValue(), /range a \{\n\tj := rand\.Intn\(i \+ 1\)/);
    await side.getByRole('button', { name: 'Restore original' }).click();
    assert.match(await area.inputValue(), /i := rand\.Intn\(n\)/);
    await side.getByRole('button', { name: 'Restore my version' }).click();
    assert.match(await area.inputValue(), /range a/);
    await program(page, 'A').selectOption('sattolo');
    await fix('Fix line 2');
    assert.match(await area.inputValue(), /Intn\(i \+ 1\)/);
    await side.getByRole('button', { name: 'Restore original' }).click();
    assert.match(await area.inputValue(), /Intn\(i\)/, 'the original is the one that was chosen last');
  }));

test('a rotation is unfair, and the matrix says why it cannot see that; an endless program is stopped', () =>
  visit(path('zh', '#trials=2000'), LONG, async (page) => {
    await editor(page).fill('let r = rand(n); for s in 0..r { for i in 0..n-1 { swap(a, i, i+1); } }');
    await run(page);
    await page.locator('.trials-status .state').filter({ hasText: /^已完成/ }).waitFor();
    assert.deepEqual(await headlines(page), ['不公平']);
    assert.match(await verdict(page).innerText(), /^这张图看不出偏差。.*随机轮转/);
    await editor(page).fill('let x = 0;\nloop { x += 1; }\n');
    await editor(page).press('Control+Enter');
    assert.match(await page.locator('.program .error').innerText(), /^第 2 行第 \d+ 列：程序停不下来/);
  }));

test('settings round-trip through the address', () =>
  visit(path('en'), LONG, async (page) => {
    assert.equal(new URL(page.url()).hash, '', 'an untouched page has an untouched address');
    await open(page, 'settings');
    await program(page, 'B').selectOption('sattolo');
    await page.locator('#n-number').fill('9');
    await page.locator('#seed-number').fill('123456789012');
    await page.locator('.choice select').selectOption('xoshiro128++');
    await editor(page).fill('swap(a, 0, rand(n)); // 100 % & 中文\n');
    // The address bar has no program. The tab's history has what Copy link gives.
    await page.waitForFunction(() => history.state.includes('a=program:swap'));
    const hash = `#${await page.evaluate(() => history.state)}`;
    const words = await page.locator('.side-outcome h2').allInnerTexts();
    await page.goto('about:blank');
    await page.goto(await address(path('zh', hash)));
    await ownProgram(page);
    assert.equal(await editor(page).inputValue(), 'swap(a, 0, rand(n)); // 100 % & 中文\n');
    assert.equal(await page.locator('#n-number').inputValue(), '9');
    assert.equal(await page.locator('#k-number').inputValue(), '9', 'k follows n');
    assert.equal(await page.locator('#seed-number').inputValue(), '123456789012');
    assert.equal(await page.locator('.choice select').inputValue(), 'xoshiro128++');
    assert.deepEqual(words, ['A Your own program', 'B Sattolo']);
    assert.match(await page.locator('.side-outcome h2').first().innerText(), /^A 链接里的程序$/);
    // The other language has the same settings.
    await page.locator('.site-head a.switch[hreflang]').click();
    await page.waitForURL(/some\/sub\/path\/lab\/shuffle\/#a=program/);
    await ownProgram(page);
  }));

for (const lang of LANGUAGES) {
  test(`${lang}: a link with a custom program opens without layout shift`, () =>
    visit(path(lang, '#a=program:swap(a,0,rand(2))'), {}, async (page) => {
      await ownProgram(page);
      // The results of the link's preview are added below its bars, whenever they arrive.
      const shift = await shifted(page, '.board');
      assert.ok(shift <= 0.02, `layout shift ${shift}`);
    }));
}

const FAIR = 'for i in 0..n { swap(a, i, i + rand(n - i)); }';

test('a shared link shows a result without a click, and leaves the full run to be started', () =>
  visit(path('en', `#a=program:${encodeURIComponent(FAIR)}&b=sattolo&n=5`), LONG, async (page) => {
    const look = page.getByText('A short run of this link');
    await page.locator('.side-outcome').filter({ hasText: /Fair.*sample of 20,000 trials/s }).waitFor();
    await page.locator('.side-outcome').filter({ hasText: /Unfair.*sample of 1\sM trials/s }).waitFor();
    assert.doesNotMatch(await page.locator('main').innerText(), /you wrote|your own program/i);
    await assertAccessible(page, 'the preview of a shared link');
    await assertFits(page, 'the preview of a shared link');
    await run(page);
    assert.equal(await look.count(), 0);
    // The page's own address does not count as a shared link.
    await page.locator('#n-number').fill('6');
    await page.waitForURL(/n=6/);
    await page.reload();
    await ownProgram(page);
    assert.equal(await look.count(), 0);
    assert.match(await page.locator('#said-A').innerText(), /you wrote/);
  }));

test('a program runs until its verdict is clear, and to the end on request', () =>
  visit(path('en'), LONG, async (page) => {
    // Few draws keep the judge and the trials short.
    await editor(page).fill('swap(a, 0, rand(2));');
    await run(page);
    await over(page);
    assert.match(await page.locator('.trials-status').innerText(), /the shuffle has its verdict after 50,000 trials/);
    await page.waitForTimeout(600);
    await page.getByRole('button', { name: 'Run all' }).click();
    // A run that is stopped before its first count has no results.
    await page.locator('.trials-status .left').waitFor();
    await page.getByRole('button', { name: 'Stop' }).click();
    await over(page, /stopped/);
  }));

test('an invalid address gets precise messages and breaks nothing', () =>
  visit(path('en', '#n=999&seed=-1&b=bogo&trials=50000&speed=9&dead=%E0'), LONG, async (page) => {
    const items = await page.locator('.misread li').allInnerTexts();
    assert.deepEqual(items.map((item) => item.split(':')[0]), ['n=999', 'seed=-1', 'b=bogo', 'speed=9', 'dead=%E0']);
    assert.match(items[0], /whole number from 2 to 100$/);
    assert.match(items[2], /one of two_random_n_swaps, .*sort_coin_comparator_v8_timsort/);
    await assertAccessible(page, 'a broken address');
    assert.equal(await page.locator('#trials-number').inputValue(), '50000', 'the valid settings are applied');
    await run(page);
    await over(page);
    await page.getByRole('button', { name: 'Dismiss' }).click();
    assert.equal(await page.locator('.misread').count(), 0);
    // Changed by hand while the page is open.
    await open(page, 'charts');
    await page.evaluate(() => { location.hash = '#n=3&k=2'; });
    await page.locator('.exact').first().getByText('0.407407407407').waitFor();
  }));

test('a number out of range is refused beside its field, and the old value stays', () =>
  visit(path('en'), {}, async (page) => {
    const field = page.locator('#n-number');
    await field.fill('1');
    assert.match(await page.getByRole('alert').innerText(), /whole number from 2 to 100. The value is still 7/);
    assert.equal(await page.locator('#n').inputValue(), '5', 'the slider has not moved');
    await assertAccessible(page, 'a number out of range');
    await field.fill('12');
    assert.equal(await page.getByRole('alert').count(), 0);
    await page.locator('#n').focus();
    await page.keyboard.press('ArrowLeft');
    assert.equal(await field.inputValue(), '11');
  }));

test('the view of the servers changes without a new run, new settings show their exact values at once, and the last run can be restored', () =>
  visit(path('en', '#trials=30000'), LONG, async (page) => {
    await run(page);
    await over(page);
    const words = (await against(page)).words;
    await page.locator('.asks select').selectOption('s0');
    await page.getByRole('heading', { name: /s0 is down, and requests fail over/ }).waitFor();
    await page.locator('.asks input').uncheck();
    assert.match(await page.locator('.further .exact').innerText(), /Requests sent to s0 fail: 22\.\d%/);
    assert.equal((await against(page)).words, words);

    await open(page, 'settings');
    await page.locator('#k-number').fill('1');
    // 1/7 + 6/7 * 5/7 = 37/49
    assert.match(await page.locator('.exact').first().innerText(), /exactly 0\.755102040816\.$/);
    await page.getByRole('button', { name: 'Back to the last run' }).click();
    assert.equal((await against(page)).words, words);
  }));

test('every picture has a sentence and a table, and tables, pictures and the link can be exported', () =>
  visit(path('en', '#trials=200000'), LONG, async (page) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await run(page);
    await over(page);
    await open(page, 'exports');
    await open(page, 'charts');
    const save = async (kind) => {
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: kind, exact: true }).click()]);
      return [download.suggestedFilename(), await readFile(await download.path())];
    };
    const [csv, table] = await save('CSV');
    assert.equal(csv, 'matrix-a.csv');
    assert.match(table.toString(), /^\ufeffelement,0,1,2,3,4,5,6,times at position 0,.*,verdict on A,trials of A,n,k,seed,generator\r\n0,0\.2.*,Random swaps,"Unfair, proved: .*",200000,7,7,42,PCG32\r/);
    assert.match(table.toString(), /\n"0, exact"(,0\.\d+){7},{8}Random swaps,/);
    await page.locator('.carry select').selectOption('orders-a');
    const rows = (await save('CSV'))[1].toString().trim().split('\r\n');
    assert.equal(rows.length, 1 + 5040);
    assert.match(rows[1000], /^1000,\d( \d){6},\d+,\d+\.?\d*,\d+\.?\d*,Random swaps,/);
    await page.locator('.carry select').selectOption('servers');
    const [svg, drawing] = await save('SVG');
    assert.equal(svg, 'servers.svg');
    assert.match(drawing.toString(), /^<svg xmlns=[^]*<title>[^]*>A, Random swaps\. Unfair[^]*seed = 42/);
    const [png, pixels] = await save('PNG');
    assert.equal(png, 'servers.png');
    assert.deepEqual([...pixels.subarray(1, 4)], [...Buffer.from('PNG')]);
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.getByText('Link copied').waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(link, /lab\/shuffle\/#a=two_random_n_swaps&b=fisher_yates&n=7&k=7&trials=200000&/);

    // All tables are opened at once, since the page is laid out again after each click.
    await page.locator('.picture summary').first().click();
    await page.locator('.picture details:not([open]) > summary').evaluateAll((all) => all.forEach((summary) => summary.click()));
    await page.waitForFunction(() => [...document.querySelectorAll('.picture')].every((picture) => picture.querySelector('table tbody tr')));
    const texts = await page.locator('.picture').evaluateAll((pictures) =>
      pictures.map((picture) => ['.verdict', 'caption'].map((selector) => picture.querySelector(selector).innerText)));
    assert.equal(texts.length, 7);
    for (const [sentence, caption] of texts) assert.ok(sentence.length > 20 && caption.length > 10, `${sentence}: ${caption}`);
    await assertAccessible(page, 'all tables open');
  }));

test('at 320 and 768 px everything fits, after a run, with a program and with a hundred elements', () =>
  visit(path('en', '#trials=300000'), { ...LONG, width: 320 }, async (page) => {
    // Starts in the current width, and ends in the other.
    const widths = [320, 768];
    const inBothWidths = async (check) => {
      await check(`${widths[0]} px`);
      widths.reverse();
      await resize(page, { width: widths[0], height: 900 });
      await drawn(page);
      await check(`${widths[0]} px`);
    };
    await open(page, 'charts');
    await inBothWidths((where) => assertFits(page, `before, ${where}`));
    await run(page);
    await over(page);
    await inBothWidths((where) => assertFits(page, `after a run, ${where}`));
    await program(page, 'A').selectOption('program');
    await inBothWidths((where) => assertFits(page, `with a program, ${where}`));
    await page.locator('#n-number').fill('100');
    await drawn(page);
    await inBothWidths(async (where) => {
      await assertFits(page, `with a hundred elements, ${where}`);
      await assertAccessible(page, where);
    });
  }));

test('without JavaScript the exact values are shown, and nothing appears to be running', () =>
  visit(path('en'), { javascript: false }, async (page) => {
    assert.match(await verdict(page).innerText(), /^Unfair\. Original position: 0\.2242/);
    assert.equal(await page.locator('.act-run').isVisible(), false);
    assert.equal(await page.locator('.settings .slider').first().isVisible(), false);
    assert.match(await page.locator('.lab-title').innerText(), /need JavaScript/);
    assert.match(await page.locator('.first-program pre').innerText(), /rand\.Intn\(n\)/);
  }));
