// What holds for every page of the site, whatever is on it. The pages of each language are a file of tests, so that two processors
// share them.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertAccessible, assertFits, drawn, visit, WIDTHS } from './site.mjs';

// What a theme can break, and what a width can; all else is asked once a page.
const COLOURS = ['color-contrast', 'link-in-text-block'];
const LOOKS = [...COLOURS, 'scrollable-region-focusable', 'target-size'];

// A4 with the margins that a browser gives it, in px.
const PAPER = { width: 718, height: 1047 };

export function holdsForEvery(paths) {
  for (const [at, path] of paths.entries()) {
    test(`${path || 'the first page'} is clean, accessible, linked, and of one width, in both themes, three sizes, and on paper`, () =>
      visit(path, {}, async (page) => {
        await assertNamed(page, path);
        await assertLinked(page);
        let rules;
        for (const width of WIDTHS) {
          await page.setViewportSize({ width, height: 900 });
          await drawn(page);
          await assertFits(page, `${width} px`);
          await assertAccessible(page, `light, ${width} px`, rules);
          rules = LOOKS;
        }
        // The dark theme has other colours, and the same at every width: each page is seen at one of them, by turns.
        await page.emulateMedia({ colorScheme: 'dark' });
        await page.setViewportSize({ width: WIDTHS[(at + path.startsWith('zh/')) % WIDTHS.length], height: 900 });
        await drawn(page);
        await assertAccessible(page, 'dark', COLOURS);
        // On paper: all there is to read, black on white though the screen is dark, and nothing that only a screen can do.
        await page.emulateMedia({ media: 'print' });
        await page.setViewportSize(PAPER);
        await drawn(page);
        await assertFits(page, 'on paper');
        const { ground, controls, cut } = await page.evaluate(printed);
        assert.deepEqual({ ground, controls, cut }, { ground: 'rgb(255, 255, 255)', controls: [], cut: [] });
      }));

    test(`${path || 'the first page'} reads without JavaScript, and offers nothing to press, choose or type into that would not answer`, () =>
      visit(path, { javascript: false }, async (page) => {
        assert.notEqual((await page.locator('h1').innerText()).trim(), '');
        const dead = page.locator(':is(button, input, select, textarea):visible');
        assert.deepEqual(await dead.evaluateAll((all) => all.map((one) => one.outerHTML)), []);
        await assertFits(page, path);
      }));
  }
}

// The language is said, there is a title, and one heading above all others.
async function assertNamed(page, path) {
  assert.equal(await page.locator('html').getAttribute('lang'), path.startsWith('zh/') ? 'zh-CN' : 'en');
  assert.notEqual(await page.title(), '');
  assert.equal(await page.locator('h1').count(), 1, 'number of h1');
}

// Every link within the site leads to a page of it without a detour, and every `#id` to an element of that page. Sources lie
// elsewhere: a test asks no other host for anything. What many pages link to is asked for once.
const answers = new Map();
async function answer(page, url) {
  if (!answers.has(url)) {
    const response = await page.request.get(url, { maxRedirects: 0 });
    answers.set(url, { status: response.status(), text: await response.text() });
  }
  return answers.get(url);
}

export async function assertLinked(page) {
  const links = await page.locator('a[href]').evaluateAll((links) =>
    links.filter((link) => link.origin === location.origin).map((link) => link.href));
  for (const link of new Set(links)) {
    const [url, id] = link.split('#');
    const { status, text } = await answer(page, url);
    assert.equal(status, 200, link);
    // A hash with a dot carries work (`#v1.shuffle..`), it names no element.
    if (id && !id.includes('.') && url !== page.url().split('#')[0]) {
      assert.match(text, new RegExp(`id="${decodeURIComponent(id)}"`), link);
    }
  }
}

// Runs in the page: its ground, the controls that are seen, and the boxes whose content is cut off.
function printed() {
  const seen = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const named = (element) => element.outerHTML.slice(0, 120);
  const isCut = (element) => {
    const { overflowX, overflowY, clip, clipPath } = getComputedStyle(element);
    const hides = (overflow) => overflow !== 'visible';
    const isForReaders = clip !== 'auto' || clipPath !== 'none';
    return !isForReaders && ((hides(overflowX) && element.scrollWidth > element.clientWidth + 1) || (hides(overflowY) && element.scrollHeight > element.clientHeight + 1));
  };
  const all = [...document.body.querySelectorAll('*')].filter(seen);
  return {
    ground: getComputedStyle(document.body).backgroundColor,
    controls: all.filter((element) => element.matches('button, input[type=file]')).map(named),
    cut: all.filter((element) => element instanceof HTMLElement && isCut(element)).map(named),
  };
}
