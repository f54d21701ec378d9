// The lesson page: stepping, editing cells, predictions, sharing, saving and exporting.
//
// The tests use the shuffle world's commands and select blocks by kind, so the lesson's text can change.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { askWhy, exportItem, fromMenu, pictureItem } from './menu.mjs';
import { editorOf, followed, reloadAtTop } from './reader.mjs';
import { goOn, assertAccessible, assertFits, drawn, resize, visit } from './site.mjs';

const LESSON = { en: 'lessons/same-order/', zh: 'zh/lessons/same-order/' };
const SAY = {
  en: { trace: 'Commands', both: 'Side by side', close: 'Close', restore: 'Restore original', unrestore: 'Restore my text', over: 'Start over', bring: 'Restore my work' },
  zh: { trace: '命令列表', both: '并排同步', close: '关闭', restore: '恢复原文', unrestore: '找回我的文字', over: '从头开始', bring: '找回我的进度' },
};

const slider = (page) => page.locator('.scrubber');
const now = async (page) => Number(await slider(page).getAttribute('aria-valuenow'));
const length = async (page) => Number(await slider(page).getAttribute('aria-valuemax'));
const cells = (page) => page.locator('.prose > .cell');
const chip = (cell) => cell.locator('header .chip').first();

// Waits for a position. A key press takes effect within a frame or two.
const reaches = (page, position) =>
  page.waitForFunction((position) => Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')) === position, position);

// Types a text into a cell and runs it.
async function run(cell, text) {
  await cell.locator('textarea').fill(text);
  await cell.locator('textarea').press('Control+Enter');
}

// Expands a cell's output from one line per command to all of it.
const whole = (cell) => cell.locator('.more-output button').click();

test('the keyboard steps to the end and back', () =>
  visit(LESSON.en, {}, async (page) => {
    const description = async () => (await page.locator('.stage .description [role=status]').innerText()).trim();
    await slider(page).focus();
    await page.keyboard.press('Home');
    await reaches(page, 0);
    const start = await description();
    const words = new Set();
    const end = await length(page);
    for (let position = 1; position <= end; position++) {
      await goOn(page);
      await reaches(page, position);
      assert.ok((await slider(page).getAttribute('aria-valuetext')).includes(String(position)));
      words.add(await description());
    }
    assert.ok(words.size > end / 3, `only ${words.size} different descriptions in ${end} positions`);
    for (let position = end - 1; position >= 0; position--) await page.keyboard.press('ArrowLeft');
    await reaches(page, 0);
    assert.equal(await description(), start, 'the description at the start is unchanged');
    await page.keyboard.press('End');
    await reaches(page, end);
    await page.keyboard.press('Shift+ArrowLeft');
    await page.waitForFunction((end) => Number(document.querySelector('.scrubber').getAttribute('aria-valuenow')) < end, end);
    await page.keyboard.press('?');
    await page.locator('.keys').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('.keys').waitFor({ state: 'detached' });
  }));

test('a click on the timeline seeks to a distant position', () =>
  visit(LESSON.en, {}, async (page) => {
    await fromMenu(page, 'Timeline');
    const timeline = page.locator('.timeline');
    const box = await timeline.boundingBox();
    await page.mouse.click(box.x + box.width - 4, box.y + 40);
    assert.equal(await now(page), await length(page));
    await timeline.click({ position: { x: 4, y: 40 } });
    assert.equal(await now(page), 0);
  }));

test('playback stops at a key press', () =>
  visit('lessons/new-leader/', {}, async (page) => {
    await slider(page).press('Home');
    // The key is pressed right after a step, so that the next step is not yet due.
    const pressed = slider(page).evaluate((slider) => new Promise((resolve) => {
      const observer = new MutationObserver(() => {
        observer.disconnect();
        slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft', bubbles: true, cancelable: true }));
        resolve();
      });
      observer.observe(slider, { attributeFilter: ['aria-valuenow'] });
    }));
    await page.locator('#play-button').click();
    await pressed;
    await drawn(page);
    const stopped = await now(page);
    await page.waitForTimeout(1500);
    assert.equal(await now(page), stopped);
  }));

test('an invalid cell shows where and why, and the error clears once it is fixed', () =>
  visit(LESSON.en, {}, async (page) => {
    const cell = cells(page).nth(1);
    await run(cell, 'new 5\nswep 1 2');
    assert.equal(await chip(cell).innerText(), 'failed');
    assert.match(await cell.locator('[role=alert]').innerText(), /line 2: `swep` is not a command/);
    assert.equal(await cell.locator('.caret').innerText(), 'swep 1 2\n^~~~');
    await run(cell, 'new 5\nswap 1 2');
    assert.match(await chip(cell).innerText(), /^done/);
    assert.equal(await cell.locator('[role=alert]').count(), 0);
    await whole(cell);
    assert.match(await cell.locator('.printed').innerText(), /swap 1 2 -> 0 2 1 3 4/);
    assert.equal(await page.locator('.stage [role=tab]').count(), 2, 'the original run and its fork are both kept');
  }));

test('a click fixes a misspelt command, in a cell and in a challenge', () =>
  visit(LESSON.en, {}, async (page) => {
    const attempt = page.locator('.challenge .cell').first();
    await editorOf(attempt);
    for (const cell of [cells(page).nth(1), attempt]) {
      await run(cell, 'new 5\nshufle fisher_yates');
      await cell.getByRole('button', { name: 'Use shuffle' }).click();
      assert.equal(await cell.locator('textarea').inputValue(), 'new 5\nshuffle fisher_yates');
      if (cell !== attempt) await whole(cell);
      assert.match(await cell.locator('.printed').textContent(), /shuffle fisher_yates/);
      assert.equal(await cell.locator('[role=alert]').count(), 0);
    }
  }));

test('an empty cell offers a command that runs', () =>
  visit(LESSON.zh, {}, async (page) => {
    const cell = cells(page).nth(1);
    await run(cell, '# 只有注释');
    await cell.getByText('还没有可运行的命令').waitFor();
    await assertAccessible(page, 'an empty cell');
    await cell.getByRole('button', { name: '试试 show' }).click();
    assert.match(await cell.locator('.printed').innerText(), /列表 /);
  }));

for (const [lesson, field] of [['lessons/phrase-queries/', 'Add your documents'], ['zh/lessons/phrase-queries/', '添加自己的文档']]) {
  test(`a text too long for a cell is refused, and the message names the field for long texts: ${lesson}`, () =>
    visit(lesson, { language: lesson.startsWith('zh') ? 'zh' : 'en' }, async (page) => {
      const cell = cells(page).first();
      const before = await cell.locator('textarea').inputValue();
      // Set at once, as a paste does. Typing would add it line by line.
      await cell.locator('textarea').evaluate((area, text) => {
        area.value = text;
        area.dispatchEvent(new InputEvent('input', { bubbles: true }));
      }, '天气很好 '.repeat(20_000));
      await page.locator('.too-long[role=alert]').waitFor();
      assert.match(await page.locator('.too-long').innerText(), new RegExp(`200 KB.*${field}`, 's'));
      assert.equal(await cell.locator('textarea').inputValue(), before, 'the cell is unchanged');
      await cell.locator('textarea').fill(`${before}\n`);
      await page.locator('.too-long').waitFor({ state: 'detached' });
      await page.locator('.do > a[href$="play/search/"]').click();
      await page.locator('summary', { hasText: field }).waitFor();
    }));
}

test('a refusal shows the error from the engine, an explanation, and a fix to click', () =>
  visit(LESSON.en, {}, async (page) => {
    const cell = cells(page).nth(1);
    await run(cell, 'new 5\ndraw\nswap 1 2');
    assert.equal(await cell.locator('.refused').innerText(), 'Error: a trial is running');
    assert.match(await cell.locator('.why').innerText(), /is still moving the elements/);
    await cell.locator('.fix').click();
    assert.equal(await cell.locator('textarea').inputValue(), 'new 5\ndraw\ntrial\nswap 1 2');
    assert.match(await chip(cell).innerText(), /^done/);
  }));

test('an added cell takes the focus and runs, and removing it undoes its commands', () =>
  visit(LESSON.en, {}, async (page) => {
    await run(cells(page).first(), 'new 4');
    await cells(page).first().getByRole('button', { name: 'Add a cell' }).click();
    const own = cells(page).nth(1);
    await page.waitForFunction(() => document.activeElement === document.querySelectorAll('.prose > .cell textarea')[1]);
    await page.keyboard.type('swap 0 3');
    await page.keyboard.press('Control+Enter');
    await whole(own);
    await own.locator('.out', { hasText: 'swap 0 3 -> 3 1 2 0' }).waitFor();
    page.once('dialog', (question) => question.accept());
    await own.getByRole('button', { name: 'Remove' }).click();
    await run(cells(page).nth(1), 'show');
    await cells(page).nth(1).locator('.out', { hasText: '0 1 2 3' }).waitFor();
  }));

test('a cell has completion and history, and restoring its original text can be undone', () =>
  visit(LESSON.en, {}, async (page) => {
    const cell = cells(page).nth(1);
    const area = cell.locator('textarea');
    await run(cell, 'new 4');
    await area.fill('');
    await area.pressSequentially('sw');
    await cell.locator('.offers li').first().waitFor();
    await area.press('Tab');
    assert.equal(await area.inputValue(), 'swap ');
    await area.press('ArrowUp');
    assert.equal(await area.inputValue(), 'new 4', 'the text that ran last');
    await area.fill('new 6');
    await cell.getByRole('button', { name: SAY.en.restore }).click();
    assert.notEqual(await area.inputValue(), 'new 6');
    await cell.getByRole('button', { name: SAY.en.unrestore }).click();
    assert.equal(await area.inputValue(), 'new 6');
  }));

test('typing continues after a completion in the middle of a text, and an input method keeps its keys', () =>
  visit(LESSON.en, {}, async (page) => {
    const area = cells(page).nth(1).locator('textarea');
    await area.fill('\nnew 4\nshow');
    await area.evaluate((area) => area.setSelectionRange(0, 0));
    await area.pressSequentially('sw');
    const press = (isComposing) => area.evaluate((area, isComposing) =>
      area.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab', isComposing, bubbles: true, cancelable: true })), isComposing);
    await press(true);
    await drawn(page);
    assert.equal(await area.inputValue(), 'sw\nnew 4\nshow');
    await press(false);
    await drawn(page);
    await area.pressSequentially('1 2');
    assert.equal(await area.inputValue(), 'swap 1 2\nnew 4\nshow');
  }));

test('two runs are shown side by side, with the first difference marked', () =>
  visit(LESSON.en, {}, async (page) => {
    await run(cells(page).nth(1), 'new 5\nswap 0 4');
    await page.locator('.runs summary').click();
    await page.locator('.runs').getByRole('button', { name: SAY.en.both }).click();
    await fromMenu(page, 'Timeline');
    assert.equal(await page.locator('.stage .pic').count(), 2);
    assert.match(await page.locator('.differs').innerText(), /First difference: command \d+/);
    await page.locator('.timeline .difference').waitFor({ state: 'attached' });
    await slider(page).press('Control+z');
    assert.equal(await page.locator('.stage [role=tab]').count(), 0, 'undo removes the fork');
  }));

test('an element on the stage explains its history, by keyboard too', () =>
  visit(LESSON.en, { details: true }, async (page) => {
    await run(cells(page).nth(0), 'new 4\nswap 0 3');
    await askWhy(page, page.locator('.stage .selectable').first());
    assert.match(await page.locator('.drawer h2').innerText(), /Why is element 3 at position 0\?/);
    await page.locator('.chain button').first().click();
    assert.equal(await now(page), 1);
    await slider(page).press('Escape');
    assert.equal(await page.locator('.drawer').count(), 0);
  }));

for (const [width, height] of [[390, 664], [320, 640]]) {
  test(`on a phone the numbers and the inspector do not cover the picture, ${width}`, () =>
    visit(LESSON.zh, { width, height, touch: true, details: true }, async (page) => {
      const box = (selector) => page.locator(selector).boundingBox();
      const assertBothSeen = async (what) => {
        await followed(page);
        const [picture, drawer] = [await box('.stage .pics'), await box('.drawer')];
        assert.ok(picture.y > -1 && drawer.y >= picture.y + picture.height - 1, `${what} lies below the picture`);
        assert.ok(drawer.height >= 100 && drawer.y + drawer.height <= height + 1, `${what}: ${drawer.height} px`);
        await assertAccessible(page, what);
      };
      await fromMenu(page, '表格');
      await page.locator('.drawer table').waitFor();
      await assertBothSeen('the numbers');
      await askWhy(page, page.locator('.stage .selectable').first());
      await assertBothSeen('the inspector');
      await assertFits(page, 'with the inspector');
    }));
}

for (const [width, height] of [[1280, 900], [390, 664], [640, 360]]) {
  test(`the focused element is visible, ${width} × ${height}`, () =>
    visit(LESSON.en, { width, height }, async (page) => {
      // The focused element's HTML, if the header covers it.
      const covered = () => page.evaluate(() => {
        const focused = document.activeElement;
        if (!focused.closest('.prose')) return '';
        const { top, bottom } = focused.getBoundingClientRect();
        const above = Math.max(0, document.querySelector('.site-head').getBoundingClientRect().bottom);
        return bottom <= above || top >= innerHeight ? focused.outerHTML.slice(0, 200) : '';
      });
      for (const [key, times] of [['Tab', 60], ['Shift+Tab', 40]]) {
        for (let press = 0; press < times; press++) {
          await page.keyboard.press(key);
          assert.equal(await covered(), '', `${key} ${press}`);
        }
      }
    }));
}

for (const lesson of ['lessons/chinese-tokenisation/', 'zh/lessons/chinese-tokenisation/']) {
  test(`the page fits at every width from phone to desktop: ${lesson}`, () =>
    visit(lesson, {}, async (page) => {
      for (let width = 320; width <= 1280; width += 16) {
        await resize(page, { width, height: 800 });
        await assertFits(page, `${width} px`);
      }
    }));
}

for (const [lesson, kind] of [['new-leader', '.by-name'], ['split-vote', '.number input']]) {
  test(`predictions are graded, and asked again, in ${lesson}`, () =>
    visit(`lessons/${lesson}/`, {}, async (page) => {
      for (const input of [kind, 'input[type=radio]']) assert.ok(await page.locator(`.predict ${input}`).count() > 0, input);
      await page.locator('.digression[data-fold]').evaluateAll((all) => all.forEach((fold) => { fold.open = true; }));
      for (const block of await page.locator('.predict').all()) {
        const field = block.locator('.number input');
        if (await field.count()) {
          await field.fill('many');
          assert.match(await block.innerText(), /Enter a number/);
          await field.fill('0.5');
        } else {
          // A question that is answered by pointing lists its choices in a closed `details`.
          await block.locator('details').evaluateAll((all) => all.forEach((details) => { details.open = true; }));
          await block.locator('input[type=radio]').first().check();
        }
        await block.locator('button[type=submit]').click();
        assert.match(await block.locator('.tag').innerText(), /answered/);
        await block.locator('.why').first().waitFor();
      }
      const first = page.locator('.predict').first();
      await first.getByRole('button', { name: 'Answer again' }).click();
      assert.match(await first.locator('.tag').innerText(), /not answered/);
    }));
}

test('work survives a reload, and round-trips through a file', () =>
  visit(LESSON.en, {}, async (page) => {
    const cell = cells(page).nth(1);
    await run(cell, 'new 5\nswap 0 4');
    const position = await now(page);
    const [download] = await Promise.all([page.waitForEvent('download'), (await exportItem(page, 'Your work (Markdown)')).click()]);
    const file = await readFile(await download.path(), 'utf8');
    assert.match(file, /swap 0 4/);

    await reloadAtTop(page);
    await reaches(page, position);
    assert.equal(await cell.locator('textarea').inputValue(), 'new 5\nswap 0 4');
    assert.match(await chip(cell).innerText(), /^done/);

    await (await exportItem(page, SAY.en.over)).click();
    assert.notEqual(await cell.locator('textarea').inputValue(), 'new 5\nswap 0 4');
    await page.getByRole('button', { name: SAY.en.bring }).click();
    assert.equal(await cell.locator('textarea').inputValue(), 'new 5\nswap 0 4');
    await (await exportItem(page, SAY.en.over)).click();

    const choose = page.locator('.take input[type=file]');
    await choose.setInputFiles({ name: 'work.md', mimeType: 'text/markdown', buffer: Buffer.from(file) });
    await reaches(page, position);
    assert.equal(await cell.locator('textarea').inputValue(), 'new 5\nswap 0 4');
    await choose.setInputFiles({ name: 'letter.md', mimeType: 'text/markdown', buffer: Buffer.from('# Dear reader\n') });
    await page.locator('.about-work').getByText(/This file is not exported work\. letter\.md:1/).waitFor();
    assert.equal(await cell.locator('textarea').inputValue(), 'new 5\nswap 0 4', 'the work is unchanged');
  }));

test('work on a cell that the lesson has changed since is open and saved while the page asks', () =>
  visit(LESSON.en, {}, async (page) => {
    const cell = cells(page).nth(1);
    await run(cell, 'new 5\nswap 0 4');
    await page.waitForFunction(() => localStorage['lockstep.work.same-order']?.includes('swap 0 4'));
    await page.evaluate(() => {
      const key = 'lockstep.work.same-order';
      const kept = JSON.parse(localStorage.getItem(key));
      kept.branches[0].steps[1].script = kept.branches[0].steps[1].script.replace(/.*/, 'new 9');
      localStorage.setItem(key, JSON.stringify({ ...kept, version: 'older' }));
    });
    // The question outlasts a link and an edit, and its answer undoes neither.
    const lesson = page.url();
    await page.goto('about:blank');
    await page.goto(`${lesson}#v1.shuffle.42.new+4.1`);
    const notice = page.locator('.about-work').filter({ hasText: 'This lesson was updated' });
    await notice.waitFor();
    await page.locator('.about-work', { hasText: 'shared with you' }).getByRole('button', { name: 'Close' }).click();
    await cells(page).first().locator('textarea').fill('new 6 # meanwhile');
    await page.waitForFunction(() => /meanwhile[^]*swap 0 4/.test(localStorage['lockstep.work.same-order']));
    await notice.getByRole('button', { name: 'Compare' }).click();
    const compared = page.locator('.about-work', { hasText: 'Keep mine' });
    assert.match(await compared.innerText(), /swap 0 4/);
    await compared.getByRole('button', { name: 'Keep mine' }).click();
    assert.equal(await cells(page).first().locator('textarea').inputValue(), 'new 6 # meanwhile');
    assert.equal(await cell.locator('textarea').inputValue(), 'new 5\nswap 0 4');
  }));

test('a shared link opens the run at the same position', async () => {
  const link = await visit(LESSON.en, {}, async (page) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await run(cells(page).nth(0), 'new 5\nswap 0 4\nswap 1 3');
    await slider(page).press('ArrowLeft');
    await fromMenu(page, 'Copy link');
    await page.locator('.popup').getByText('copied').waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  });
  const hash = new URL(link).hash;
  assert.match(hash, /^#v1\.shuffle\./);
  await visit(LESSON.zh + hash, { details: true }, async (page) => {
    await page.locator('.about-work').waitFor();
    assert.equal(await now(page), 2);
    assert.equal(await page.locator('.stage .selectable').first().getAttribute('aria-label'), '位置 0：元素 4');
  });
});

const BROKEN = {
  'v9.shuffle.42.new+5.1': /newer version of the site \(format 9\)/,
  'v1.raft.1.tick.1': /`raft`/,
  'v1.shuffle.x': /This link is damaged: at character \d+, a seed/,
};
for (const [hash, pattern] of Object.entries(BROKEN)) {
  test(`a link that cannot be opened says exactly why: ${hash}`, () =>
    visit(`${LESSON.en}#${hash}`, {}, async (page) => {
      assert.match(await page.locator('.about-work').innerText(), pattern);
      assert.equal(await page.locator('.stage [role=tab]').count(), 0);
      await slider(page).press('End');
      assert.equal(await now(page), await length(page), 'the lesson is intact');
    }));
}

for (const [hash, pattern] of Object.entries({
  'v1.shuffle.42.new+5;swap+0+9.2': /Command 2 swap 0 9: it succeeded before, and is refused now: there is no position 9/,
  'v1.shuffle.42.new+5;swop+0+1.2': /swop 0 1: skipped, because it can no longer be parsed/,
})) {
  test(`a link opens completely, and reports what has changed: ${hash}`, () =>
    visit(`${LESSON.en}#${hash}`, {}, async (page) => {
      assert.match(await page.locator('.about-work').last().innerText(), pattern);
      assert.equal(await page.locator('.stage [role=tab]').count(), 2, 'the shared run has its own tab');
    }));
}

// Each language is checked in both themes, on a phone and on a wider screen.
for (const [language, width, height, theme] of [['en', 320, 640, 'light'], ['zh', 390, 664, 'dark'], ['zh', 768, 1024, 'light'], ['en', 1280, 900, 'dark']]) {
  test(`the page is accessible and fits in every state, ${language} ${width} ${theme}`, () =>
    visit(LESSON[language], { width, height, theme, patience: 120_000 }, async (page) => {
      await run(cells(page).nth(1), 'new 5\nswep');
      await assertAccessible(page, 'an unknown command');
      await run(cells(page).nth(1), 'new 5\ndraw\nswap 0 1');
      await assertAccessible(page, 'a refusal');
      await fromMenu(page, SAY[language].trace);
      await assertAccessible(page, 'the trace');
      await assertFits(page, 'with the trace');
      await fromMenu(page, SAY[language].trace);
      await page.locator('#play-button').press('End');
      await drawn(page);
      await assertAccessible(page, 'the end');
      await assertFits(page, 'at the end');
    }));
}

test('a run can be renamed to an unused name, which survives a reload', () =>
  visit(LESSON.en, {}, async (page) => {
    await run(cells(page).nth(1), 'new 5\nswap 1 2');
    const tab = page.locator('.runs summary');
    assert.equal(await tab.innerText(), 'Your run 1');
    await tab.click();
    await page.getByRole('button', { name: 'Rename “Your run 1”' }).click();
    const field = page.getByRole('textbox', { name: 'Name of this run' });
    await field.fill('The lesson’s run');
    await field.press('Enter');
    await page.getByText('Another run is called “The lesson’s run”.').waitFor();
    await assertAccessible(page, 'a name that is taken');
    await field.fill('by hand');
    await field.press('Enter');
    assert.equal(await tab.innerText(), 'by hand');
    await page.waitForFunction(() => localStorage['lockstep.work.same-order']?.includes('by hand'));
    await page.reload();
    await page.locator('.runs summary', { hasText: 'by hand' }).waitFor();
  }));

// Runs in the page before its scripts.
function refuseWork() {
  const set = Storage.prototype.setItem;
  Storage.prototype.setItem = function (key, value) {
    if (key.startsWith('lockstep.work')) throw new DOMException('full', 'QuotaExceededError');
    return set.call(this, key, value);
  };
}

test('a failure to save is reported, with an offer to export', () =>
  visit(LESSON.en, { init: refuseWork }, async (page) => {
    await run(cells(page).nth(1), 'new 5\nswap 0 1');
    await page.getByText('This browser cannot save your work').waitFor();
    await assertAccessible(page, 'refused storage');
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save it as a file' }).click()]);
    assert.equal(download.suggestedFilename(), 'same-order.work.md');
    await run(cells(page).nth(1), 'new 5\nswap 1 2');
    assert.match(await chip(cells(page).nth(1)).innerText(), /^done/);
  }));

test('a Chinese page shows output and refusals in Chinese', () =>
  visit(LESSON.zh, { details: true }, async (page) => {
    const cell = cells(page).nth(1);
    await run(cell, 'new 5\nrun 100\ndraw\nswap 1 2');
    await whole(cell);
    assert.match(await cell.locator('.printed').innerText(), /列表 0 1 2 3 4[^]*fisher_yates, n = 5，共 100 次试验/);
    assert.equal(await cell.locator('.refused').innerText(), 'Error: 本次试验还没有结束');
    assert.match(await cell.locator('.why').innerText(), /第 1 次试验还在移动元素/);
    assert.ok((await slider(page).getAttribute('aria-valuetext')).includes(String(await now(page))));
    await run(cell, 'swep 1 2');
    assert.match(await cell.locator('[role=alert]').innerText(), /第 1 行：`swep` 不是命令；是不是想用 `swap`？/);
    await askWhy(page, page.locator('.stage .selectable').first());
    assert.match(await page.locator('.chain').innerText(), /第 \d 次试验：fisher_yates，\d 个元素|列表 0 1 2/);
  }));

test('the exported picture includes the stage’s HTML labels', () =>
  visit(LESSON.en, { details: true }, async (page) => {
    await run(cells(page).nth(1), 'clients 3');
    await page.locator('.clients').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), (await pictureItem(page, 'SVG')).click()]);
    const svg = (await readFile(await download.path())).toString();
    assert.equal([...svg.matchAll(/>client<\/text>/g)].length, 3);
    assert.ok([...svg.matchAll(/<rect [^>]*stroke-width="2"/g)].length >= 3, 'each client’s first server is outlined');
  }));

test('the timeline of a world with a clock switches between events and time, and remembers the choice', () =>
  visit('lessons/hierarchical-wheel/', {}, async (page) => {
    const needle = () => page.locator('.timeline .needle').getAttribute('x');
    const description = () => page.locator('.timeline').getAttribute('aria-valuetext');
    await fromMenu(page, 'Timeline');
    await slider(page).focus();
    await page.keyboard.press('End');
    for (let back = 0; back < 3; back++) await page.keyboard.press('ArrowLeft');
    await reaches(page, await length(page) - 3);
    const [position, even] = [await now(page), await needle()];
    assert.doesNotMatch(await description(), /\d ticks?/);
    await page.keyboard.press('t');
    await page.waitForFunction(() => /\d ticks?/.test(document.querySelector('.timeline').getAttribute('aria-valuetext')));
    assert.equal(await now(page), position, 'the position is unchanged');
    assert.notEqual(await needle(), even, 'the playhead has moved');
    assert.ok(await page.locator('.timeline .fold').count() > 0, 'idle time is folded');
    await assertAccessible(page, 'the timeline by time');
    await page.reload();
    await fromMenu(page, 'Timeline');
    await page.waitForFunction(() => /\d ticks?/.test(document.querySelector('.timeline')?.getAttribute('aria-valuetext')));
    await page.getByRole('radio', { name: 'Events' }).click();
    await page.waitForFunction(() => !/\d ticks?/.test(document.querySelector('.timeline').getAttribute('aria-valuetext')));
  }));

test('a wide table keeps its lines on a phone, and scrolls by keyboard', () =>
  visit('lessons/heap/', { width: 320, height: 640 }, async (page) => {
    const cell = cells(page).first();
    await run(cell, 'new\nadd 1 5\ncounts');
    await whole(cell);
    const table = cell.locator('.out.columns');
    const { lines, rows, size } = await table.evaluate((table) => {
      const { lineHeight, fontSize } = getComputedStyle(table);
      return { lines: table.innerText.trimEnd().split('\n').length, rows: Math.round(table.clientHeight / parseFloat(lineHeight)), size: parseFloat(fontSize) };
    });
    assert.equal(rows, lines);
    assert.ok(size >= 12, `${size} px`);
    await assertFits(page, 'the page itself');
    await table.focus();
    await page.keyboard.press('ArrowRight');
    await page.waitForFunction(() => document.querySelector('.out.columns').scrollLeft > 0);
    await assertAccessible(page, 'with a table');
  }));

test('the menu of runs fits a phone, and works by keyboard', () =>
  visit(LESSON.en, { width: 390, height: 664 }, async (page) => {
    await run(cells(page).first(), 'new 5\nswap 1 2');
    await followed(page);
    const button = page.locator('.runs summary');
    await button.press('Enter');
    await assertFits(page, 'the menu of runs');
    for (const key of ['Tab', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
    await page.locator('.runs:not([open]) summary:focus', { hasText: 'The lesson’s run' }).waitFor();
    for (const leave of [() => button.press('Escape'), () => page.locator('#play-button').focus()]) {
      await button.click();
      await leave();
      assert.equal(await page.locator('.runs[open]').count(), 0);
    }
  }));
