// Tests of the checks themselves. Each plants a fault in a working page, and expects the check to fail.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertPrints } from './all-pages.mjs';
import { violationsOf } from './axe.mjs';
import { assertReadable, assertWasReadable, beforeProgram, LOOK_BEFORE_PROGRAM } from './no-script.mjs';
import { assertAccessible, assertAccessibleInBothThemes, assertFits, COLOUR_RULES, visit } from './site.mjs';
import { walkThrough } from './walkthrough.mjs';

// A small page, since the checks are the same on all.
const PAGE = 'lab/';

const misbehaviours = {
  'logs an error': [/console error: a word/, () => console.error('a word')],
  'logs a warning': [/console warning: a word/, () => console.warn('a word')],
  'throws': [/exception: .*a word/s, () => setTimeout(() => { throw new Error('a word'); })],
  'requests a missing file': [/status 404/, () => fetch('no-such-file')],
  'contacts another origin': [/foreign request|Content Security Policy/, () => fetch('http://127.0.0.1:9/').catch(() => {})],
  'sets a cookie': [/cookies/, () => { document.cookie = 'a=word'; }],
};

for (const [what, [pattern, misbehave]] of Object.entries(misbehaviours)) {
  test(`a page that ${what} fails the visit`, () =>
    assert.rejects(visit(PAGE, { mustFail: true }, async (page) => {
      await page.evaluate(misbehave);
      await page.waitForTimeout(200);
    }), pattern));
}

test('axe detects an image without alternative text', () =>
  assert.rejects(visit(PAGE, { mustFail: true }, async (page) => {
    await page.evaluate(() => document.querySelector('main').append(document.createElement('img')));
    await assertAccessible(page, 'with the image');
  }), /image-alt/));

test('axe detects a fault of each rule that has a shortcut, unless it is hidden', () =>
  visit(PAGE, {}, async (page) => {
    const faults = {
      'link-in-text-block': '<p>Only a faint colour marks the <a href="#main">link</a> in this sentence.</p>',
      'label-content-name-mismatch': '<button aria-label="Stop">Continue</button>',
      'nested-interactive': '<div role="button" tabindex="0"><button>Inner</button></div>',
      'scrollable-region-focusable': `<pre>${'<span>line</span>\n'.repeat(20)}</pre>`,
      'aria-valid-attr': '<p aria-lable="Misspelt">Text</p>',
      region: '<p>Outside every landmark</p>',
    };
    await addStyle(page, '#planted { p { color: #000; } a { color: #003; text-decoration: none; } pre { height: 40px; overflow: auto; } }');
    await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', `<div id="planted" hidden>${html}</div>`), Object.values(faults).join(''));
    await assertAccessible(page, 'with hidden faults');
    await page.evaluate(() => { document.getElementById('planted').hidden = false; });
    const found = (await violationsOf(page)).map((violation) => violation.split(':')[0]);
    assert.deepEqual(Object.keys(faults).filter((rule) => !found.includes(rule)), []);
  }));

test('content wider than the window is detected', () =>
  assert.rejects(visit(PAGE, { width: 320, mustFail: true }, async (page) => {
    await page.evaluate(() => {
      const wide = document.createElement('pre');
      wide.textContent = 'wide '.repeat(100);
      document.querySelector('main').append(wide);
    });
    await assertFits(page, 'with a long line');
  }), /content is \d+ px wide in a window of 320 px/));

// Adds style rules. The content security policy forbids a `style` element.
const addStyle = (page, css) => page.evaluate((css) => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets = [sheet];
}, css);

test('low contrast in the dark theme alone is detected', () =>
  visit(PAGE, {}, async (page) => {
    await addStyle(page, '@media (prefers-color-scheme: dark) { h1 { color: #333 !important; } }');
    await assert.rejects(assertAccessibleInBothThemes(page, 'with a dim heading'), /dark\ncolor-contrast/);
  }));

test('low contrast is detected in a text that has passed before, and again in the next run', () =>
  visit(PAGE, {}, async (page) => {
    await assertAccessible(page, 'as built', COLOUR_RULES);
    for (const css of ['h1 { color: #ccc !important; }', 'main { background: #444 !important; }', 'main { opacity: 0.2; }']) {
      await addStyle(page, css);
      for (const run of ['first', 'second']) await assert.rejects(assertAccessible(page, run, COLOUR_RULES), /color-contrast: .*h1/, css);
    }
  }));

test('a button on a printed page is detected', () =>
  visit(PAGE, {}, async (page) => {
    await addStyle(page, 'main button { display: block !important; }');
    await page.evaluate(() => document.querySelector('main').append(Object.assign(document.createElement('button'), { textContent: 'Planted' })));
    await assert.rejects(assertPrints(page), /Planted/);
  }));

test('a control on a page without JavaScript is detected', () =>
  visit(PAGE, { javascript: false }, async (page) => {
    await page.evaluate(() => document.querySelector('main').append(Object.assign(document.createElement('input'), { style: 'display: block' })));
    await assert.rejects(assertReadable(page), /controls that need JavaScript/);
  }));

test('the look before the program starts sees what a browser without JavaScript shows', async () => {
  const lesson = 'lessons/fair-shuffle/';
  const shown = () => document.body.innerText;
  const real = await visit(lesson, { javascript: false }, (page) => page.evaluate(shown));
  assert.equal(await visit(lesson, { init: beforeProgram(shown) }, (page) => page.evaluate(() => globalThis.withoutScript)), real);
});

test('a control that only a browser without JavaScript would show is detected in an ordinary visit', () => {
  const plant = () => document.addEventListener('readystatechange', () => {
    document.body.append(Object.assign(document.createElement('input'), { style: 'display: block' }));
    addEventListener('DOMContentLoaded', () => document.querySelector('body > input').remove());
  }, { once: true });
  return visit(PAGE, { init: `(${plant})(); ${LOOK_BEFORE_PROGRAM}` }, (page) =>
    assert.rejects(assertWasReadable(page), /controls that need JavaScript/));
});

// Each fault runs in the page.
const brokenLessons = {
  'whose Next key does nothing': [/timed out waiting for a step/, () => {
    addEventListener('keydown', (event) => event.key === 'ArrowRight' && event.stopPropagation(), true);
  }],
  'whose solution does not solve its challenge': [/timed out waiting for .* to say .*solved/, () => {
    addEventListener('input', ({ target }) => { target.value = 'show'; }, true);
  }],
  'whose solution button is hidden': [/hidden or disabled/, () => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('.solution button { visibility: hidden; }');
    document.adoptedStyleSheets = [sheet];
  }],
  'that does not stop at a question': [/stops at questions/, () => {
    document.querySelector('article > .cell').before(Object.assign(document.createElement('div'), { className: 'predict' }));
  }],
};

for (const [what, [pattern, plant]] of Object.entries(brokenLessons)) {
  test(`the walkthrough fails on a lesson ${what}`, () =>
    visit('lessons/revisions/', {}, async (page) => {
      await page.evaluate(plant);
      await assert.rejects(walkThrough(page, 10_000), pattern);
    }));
}
