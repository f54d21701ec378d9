// A practice case, from its address to the review. The generators, the levels and the schedule have native tests.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { assertAccessibleInBothThemes, assertFits, drawn, PHONE, reloads, visit } from './site.mjs';

const journal = (page) => page.evaluate(() => localStorage.getItem('lockstep.answers.practice') ?? '');

test('a case is answered in the picture, explains a mistake, survives a reload, and gets harder once you solve it', () =>
  visit('practice/etcd/?case=read-l1-7-v1', { ...PHONE, touch: true }, async (page) => {
    const [why, check] = [page.locator('.predict .why'), page.locator('.predict [type=submit]')];
    const pickable = page.locator('.stage [data-pick=open]');
    // The read asks about the past, so the newest version is always wrong.
    const newest = async () => (await pickable.evaluateAll((all) => all.map((it) => it.dataset.point ?? '')))
      .sort((a, b) => parseFloat(b.split(' ')[2]) - parseFloat(a.split(' ')[2]))[0];
    await pickable.first().waitFor();
    assert.ok(!await page.locator('.scrubber').isVisible(), 'the player could step into the answer');
    await page.locator(`.stage [data-point="${await newest()}"]`).tap();
    await page.locator('.predict :checked').waitFor();
    await check.tap();
    await why.getByText('incorrect').waitFor();
    await page.locator('.stage .goals li.missed').waitFor();
    const explanation = await why.innerText();
    await page.getByRole('button', { name: 'Show the right answer' }).tap();
    await page.locator('.stage [data-pick=wrong]').waitFor();
    const right = await page.locator('.choices .right label > span').first().innerText();
    await assertFits(page, 'an answered case');
    await assertAccessibleInBothThemes(page, 'an answered case');
    await reloads(page, () => page.evaluate(() => location.reload()));
    assert.equal(await why.innerText(), explanation);
    assert.equal((await journal(page)).match(/read-l1-7-v1/g).length, 1);

    // A classmate gets the same case, from a link that has been through a chat.
    await page.evaluate(() => localStorage.clear());
    await reloads(page, () => page.evaluate(() => { location.search = '?from=singlemessage&case=read-l1-7-v1）。'; }));
    assert.match(page.url(), /\?case=read-l1-7-v1$/);
    await page.locator('.choices label', { hasText: right }).tap();
    await check.tap();
    await why.locator('.chip.ok').waitFor();
    await reloads(page, () => page.locator('.review-next .solid').tap());
    await page.waitForURL(/\?case=read-l2-\d+-v1$/);
  }));

test('a reload keeps the moves of a case, and that its answer was shown', () =>
  visit('practice/search/?case=merge-l1-23-v1', {}, async (page) => {
    const reload = () => reloads(page, () => page.evaluate(() => location.reload()));
    const asked = () => page.locator('#asked').innerText();
    const first = await asked();
    await page.locator('.predict form [role=group] button').nth(1).click();
    await page.locator('.predict .small', { hasText: 'Right.' }).waitFor();
    const second = await asked();
    await reload();
    assert.deepEqual([await asked(), first === second], [second, false]);
    await page.locator('.show-me').click();
    await reload();
    await page.locator('.predict .why').waitFor();
    assert.equal(await page.locator('.predict form button').count(), 0);
  }));

test('a case whose answer was shown no longer counts', () =>
  visit('practice/raft/?case=votes-l2-4711-v1', {}, async (page) => {
    await page.locator('.show-me').click();
    const right = await page.locator('.choices .right label > span:first-of-type').allInnerTexts();
    await reloads(page, () => page.evaluate(() => { location.search = '?case=votes-l2-4711-v1'; }));
    for (const hasText of right) await page.locator('.choices label', { hasText }).click();
    await page.locator('.predict [type=submit]').click();
    await page.locator('.why:has(.chip.ok)', { hasText: 'no longer counts' }).waitFor();
    assert.doesNotMatch(await journal(page), /review-/);
  }));

test('the second click of a double click answers no further step, and skips no verdict', async () => {
  await visit('practice/search/?case=merge-l1-23-v1', {}, async (page) => {
    await page.locator('.predict form [role=group] button').nth(1).dblclick();
    await page.locator('.predict[data-step="1"].is-open').waitFor();
    assert.equal(await journal(page), '');
  });
  await visit('practice/raft/?case=votes-l2-4711-v1', {}, async (page) => {
    await page.locator('.choices label').first().click();
    await page.locator('.predict [type=submit]').click();
    await page.locator('.review-next .solid').hover();
    // Whatever the layout, this is the second click, and the link is under it.
    const { x, y } = await page.locator('.review-next .solid').boundingBox();
    await page.mouse.move(x + 5, y + 5);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await drawn(page);
    assert.match(page.url(), /4711/);
  });
});

test('an answer that the world refuses gets its reason, and no verdict on the goals', async () => {
  for (const answer of ['44;11;9', '-1;11;9']) {
    await visit(`practice/ids/?case=layout-l3-77-v1&answer=${answer}`, {}, async (page) => {
      await page.locator('.why', { hasText: 'Your answer cannot be carried out' }).waitFor();
      await page.locator('.stage .goals li').first().waitFor();
      assert.equal(await page.locator('.stage .goals :is(.met, .missed)').count(), 0, answer);
    });
  }
});

test('an incident lets you look before you answer, and names its lesson only afterwards', () =>
  visit('practice/crawler/?case=incident-l1-3-v1', { ...PHONE, touch: true }, async (page) => {
    const object = (id) => page.locator(`.stage [data-point="${id}"]`);
    const lessonLink = page.locator('.review-next [href*="#section-"]');
    await object('elm').tap();
    await page.locator('.stage svg').getByText('Its timer was due').waitFor();
    await object('raft').tap();
    await page.locator('.stage .grip').press('Home');
    await page.locator('.stage svg').getByText('30 s', { exact: true }).waitFor();
    assert.deepEqual([await lessonLink.count(), await journal(page)], [0, '']);
    await object('repair-raft').tap();
    await page.locator('.stage').getByText('the symptom stays').first().waitFor();
    assert.match(await journal(page), /review-wrong incident/);
    await page.getByRole('button', { name: 'Show the right answer' }).tap();
    await lessonLink.waitFor();
    await assertFits(page, 'an incident');
  }));

test('the hour ends on its six pictures, and one next step', () => {
  const cases = ['read', 'votes', 'next', 'place', 'merge', 'swaps'].map((kind, at) => `practice.${kind}-l1-1-v1.${at ? 'right' : 'wrong'}`);
  return visit(`practice/?review=${cases}`, {}, async (page) => {
    await page.getByRole('heading', { name: 'One case of each algorithm' }).waitFor();
    assert.deepEqual([await page.locator('.hour img').count(), await page.locator('.hour .chip.ok').count()], [6, 5]);
    assert.match(await page.locator('main .btn').getAttribute('href'), /lessons\/search-engine\/$/);
  });
});
