// When the app panics, the page says so, stays readable, and offers a reload and a report.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { LANGUAGES, address, assertAccessibleInBothThemes, reloads, settled, visit } from './site.mjs';

// A page whose data block is broken, as after a bad deployment: the app cannot start and panics.
async function broken(page, path) {
  await page.route(await address(path), async (route) => {
    const response = await route.fetch();
    const html = (await response.text()).replace(/(id="page">)\[/, '$1["broken",');
    await route.fulfill({ response, body: html });
  });
  await page.goto(await address(path));
  await page.locator('#failure').waitFor();
}

const EXPECTED = {
  expected: [/data block `page`/, /unreachable/, /exception/, /RuntimeError/],
};

for (const lang of LANGUAGES) {
  const path = lang === 'zh' ? 'zh/lab/' : 'lab/';
  test(`${lang}: the page reports the panic and stays readable`, () =>
    visit('404.html', EXPECTED, async (page) => {
      await broken(page, path);
      const panel = page.getByRole('alertdialog');
      assert.match(await panel.innerText(), lang === 'zh' ? /错在我们/ : /bug in Lockstep/);
      assert.match(await panel.locator('pre').textContent(), /data block `page`/);
      assert.equal(await page.evaluate(() => document.activeElement.id), 'failure', 'the panel has the focus');
      assert.equal(await page.locator('main h1').count(), 1, 'the page is still there');
      await assertAccessibleInBothThemes(page, `failure, ${lang}`);
    }));
}

test('saved work survives, and the report can be copied', () =>
  visit('404.html', EXPECTED, async (page) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate(() => localStorage.setItem('lockstep.progress.fair-shuffle', '{"done":true,"steps_done":9,"steps":9}'));
    await broken(page, 'lab/');
    await page.getByRole('button', { name: 'Copy the report' }).click();
    await page.getByText('Copied', { exact: true }).waitFor();
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), /data block `page`[^]*version /);
    assert.match(await page.evaluate(() => localStorage.getItem('lockstep.progress.fair-shuffle')), /"done":true/);
  }));

test('work that cannot be opened is set aside after the second failure, and can be restored', () =>
  visit('404.html', EXPECTED, async (page) => {
    const path = 'lessons/fair-shuffle/';
    const kept = (name) => page.evaluate((name) => localStorage.getItem(`lockstep.${name}.fair-shuffle`), name);
    await page.evaluate(() => localStorage.setItem('lockstep.work.fair-shuffle', '"mine"'));
    await broken(page, path);
    const afresh = page.getByRole('button', { name: 'Restart this lesson' });
    assert.equal(await afresh.count(), 0, 'the first failure only offers a reload');
    await page.reload();
    await page.locator('#failure').waitFor();
    await page.unroute(await address(path));
    await reloads(page, () => afresh.click());
    await page.getByText('set aside').waitFor();
    assert.equal(await kept('aside'), '"mine"');
    await reloads(page, () => page.getByRole('button', { name: 'Restore it' }).click());
    assert.deepEqual([await kept('aside'), await kept('work')], [null, '"mine"'], 'the work is back under its usual key');
  }));

test('reloading gives a working page', () =>
  visit('404.html', EXPECTED, async (page) => {
    await broken(page, 'lab/');
    await page.unroute(await address('lab/'));
    await page.getByRole('button', { name: 'Reload' }).click();
    await page.locator('#failure').waitFor({ state: 'detached' });
    await settled(page);
    await page.keyboard.press('/');
    await page.getByRole('dialog').getByRole('combobox').waitFor();
  }));
