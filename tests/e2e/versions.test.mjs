// No sequence of events loses a learner's code. The native test `no_loss` proves the rules; these prove that the page follows them.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { launch, SHORT_VISITS } from './browser.mjs';
import { address, assertAccessible, assertFits, reloads, settled, visit } from './site.mjs';

const LESSON = 'lessons/build-timers/';
const editor = (page, id) => page.locator(`#${id} textarea`);
const stored = (page, text) => page.waitForFunction((text) => localStorage['lockstep.work.build-timers']?.includes(text), text);

test('text typed while the page loads does not replace saved code, and a restore swaps the two', () =>
  visit(LESSON, { width: 390 }, async (page) => {
    await editor(page, 'heap').fill('// saved');
    await stored(page, '// saved');
    let arrive;
    const arrival = new Promise((resume) => { arrive = resume; });
    await page.route(/\.wasm$/, (route) => arrival.then(() => route.continue()));
    await page.reload({ waitUntil: 'domcontentloaded' });
    await editor(page, 'heap').fill('// early');
    arrive();
    await settled(page);
    assert.equal(await editor(page, 'heap').inputValue(), '// saved');
    await page.locator('.notice', { hasText: 'before your saved text had loaded' }).getByRole('button').click();
    await stored(page, '// early');

    const versions = page.locator('#heap .earlier');
    await versions.locator('summary').click();
    await versions.locator('li', { hasText: 'Typed while the page loaded' }).getByRole('button', { name: 'Restore' }).click();
    assert.equal(await page.locator('#heap textarea:focus').inputValue(), '// early');
    assert.deepEqual(await versions.locator('pre').allTextContents(), ['// saved']);
    await assertFits(page, 'earlier versions');
    await assertAccessible(page, 'earlier versions');

    // The page has the only copy of an entry that another tab clears, and saves it again.
    await page.waitForFunction(() => JSON.parse(localStorage['lockstep.work.build-timers']).attempts[0].text.includes('// early'));
    const other = await page.context().newPage();
    await other.goto(await address('404.html'));
    await other.evaluate(() => localStorage.clear());
    await stored(other, '// saved');
    await other.close();
  }));

test('when the program does not load, the page says that typing is not saved, and asks before a reload', () =>
  visit('404.html', { expected: [/\.wasm/] }, async (page) => {
    let fail;
    const failure = new Promise((resume) => { fail = resume; });
    await page.route(/\.wasm$/, (route) => failure.then(() => route.fulfill({ status: 404 })));
    await page.goto(await address(LESSON), { waitUntil: 'domcontentloaded' });
    await editor(page, 'heap').fill('// mine');
    fail();
    const notice = page.locator('.notice', { hasText: 'Nothing that you type now is saved' });
    const asked = page.waitForEvent('dialog').then((dialog) => dialog.dismiss().then(() => dialog.message()));
    await notice.getByText('Reload', { exact: true }).click();
    assert.match(await asked, /not saved/);
    assert.equal(await editor(page, 'heap').inputValue(), '// mine');
    await editor(page, 'heap').evaluate((field) => { field.value = field.defaultValue; });
  }));

// Playwright turns the back/forward cache off, and the headless shell has none.
test('Back to a cached page shows the newer work, and keeps the work of both', async (t) => {
  const browser = await launch(SHORT_VISITS, { hasBackForwardCache: true });
  t.after(() => browser.close());
  const page = await (await browser.newContext({ serviceWorkers: 'block' })).newPage();
  await page.addInitScript(() => {
    addEventListener('lockstep-answers', () => { globalThis.answers = true; });
    addEventListener('pageshow', ({ persisted }) => { globalThis.wasCached = persisted; });
  });
  await page.goto(await address(LESSON));
  await page.waitForFunction(() => globalThis.answers);
  await editor(page, 'heap').fill('// first');
  await page.locator('a.switch[hreflang]').click();
  await page.waitForFunction(() => globalThis.answers && document.documentElement.lang.startsWith('zh'));
  await editor(page, 'place').fill('// second');
  await stored(page, '// second');

  // Playwright loses track of a page that comes from the cache, so this speaks the protocol itself.
  const session = await page.context().newCDPSession(page);
  const until = async (expression) => {
    for (let tries = 0; tries < 300; tries += 1) {
      const answer = await session.send('Runtime.evaluate', { expression }).catch(() => ({}));
      if (answer.result?.value === true) return;
      await new Promise((resume) => setTimeout(resume, 100));
    }
    assert.fail(`never true: ${expression}`);
  };
  await session.send('Runtime.evaluate', { expression: 'history.back()' });
  await until('globalThis.wasCached');
  await until('document.querySelector("#place textarea").value === "// second"');
  await session.send('Runtime.evaluate', { expression: 'document.querySelector("#heap textarea").focus()' });
  await session.send('Input.insertText', { text: ' more' });
  await until('/first more[^]*second/.test(localStorage["lockstep.work.build-timers"])');
});

test('a lesson that was split links to the work on it, and a heading keeps both of its anchors', () =>
  visit('lessons/snowflake-layout/#section-gone', {}, async (page) => {
    assert.equal(await page.locator('.about-work, .became').count(), 0, 'an unknown anchor is no error');
    assert.equal(await page.locator('h2#section-in-production > [id^=section-]').count(), 1);
    await page.evaluate((retired) => { localStorage[`lockstep.work.${retired}`] = '{}'; }, 'snowflake');
    await reloads(page, () => page.reload());
    assert.match(await page.locator('.became a').getAttribute('href'), /\/snowflake\/$/);
  }));
