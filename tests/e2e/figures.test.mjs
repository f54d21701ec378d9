// A lesson's running picture, and what a link, a reload and a second tab do to a figure. The crate
// `page-model` tests their combinations; these test that the page carries its effects out.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { pictureItem } from './menu.mjs';
import { followed } from './reader.mjs';
import { address, drawn, PHONE, reloads, settled, visit } from './site.mjs';

const LESSON = 'lessons/new-leader/';
const LAPTOP = { width: 1366, height: 657 };

const picture = (page) => page.locator('#stage-panel').textContent();
const position = async (page) => Number(await page.locator('.scrubber').getAttribute('aria-valuenow'));
const stored = (page, text) => page.waitForFunction((text) => localStorage.getItem('lockstep.work.new-leader')?.includes(text), text);

async function crash(page, node) {
  await page.locator(`.stage [data-point=n${node}]`).dispatchEvent('click');
  await page.locator('.popup .item', { hasText: `crash ${node}` }).dispatchEvent('click');
  await page.locator('.stage .reset-figure').waitFor();
  await drawn(page);
}

async function copyLink(page) {
  const link = page.evaluate(() => new Promise((resolve) => { navigator.clipboard.writeText = async (text) => resolve(text); }));
  // Playwright's own click would scroll the button clear of the window's edge.
  await page.locator('.stage .more-button').dispatchEvent('click');
  await (await pictureItem(page, 'Copy link')).dispatchEvent('click');
  const copied = await link;
  await page.keyboard.press('Escape');
  return copied;
}

test('a lesson’s picture runs until you pause it, and a step, an action and Undo go on from there', () =>
  visit(LESSON, { ...LAPTOP, motion: true }, async (page) => {
    const start = await position(page);
    await page.waitForFunction((start) => document.querySelector('.scrubber').ariaValueNow > start + 1, start);
    await page.locator('#play-button[aria-label=Pause]').click();
    await page.locator('#play-button[aria-label=Play]').waitFor();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const paused = await position(page);
    assert.equal(await page.evaluate(() => localStorage.getItem('lockstep.work.new-leader')), null, 'watching is no work');
    await page.locator('.stage button[aria-label="Step forward"]').click();
    await page.locator(`.scrubber[aria-valuenow="${paused + 1}"]`).waitFor();
    const before = await picture(page);
    await crash(page, 4);
    assert.notEqual(await picture(page), before);
    await page.locator('#play-button').press('Control+z');
    await page.locator('.reset-figure').waitFor({ state: 'detached' });
    assert.deepEqual([await position(page), await picture(page)], [paused + 1, before]);
  }));

test('on a phone, a link opens on its figure, and a reload keeps the frame that you stepped to', async () => {
  const link = await visit(LESSON, LAPTOP, async (page) => {
    await page.locator('#votes').evaluate((cell) => scrollBy(0, cell.getBoundingClientRect().top - 150));
    await page.locator('#votes.staged').waitFor();
    await crash(page, 4);
    return copyLink(page);
  });
  await visit('404.html', { ...PHONE, touch: true }, async (page) => {
    const isShown = async () => {
      await settled(page);
      await followed(page);
      const { y, height } = await page.locator('[data-slot=votes]:not([data-veiled]) .stage .pics').boundingBox();
      assert.ok(y >= 0 && y + height <= PHONE.height, `the picture is at ${y}`);
      await page.locator('.stage .figure-name', { hasText: 'Shared picture' }).waitFor();
    };
    await page.goto(link);
    await isShown();
    const linked = await picture(page);
    await page.locator('#play-button').press('ArrowLeft');
    await followed(page);
    const stepped = await picture(page);
    assert.notEqual(stepped, linked);
    await reloads(page, () => page.reload());
    await isShown();
    assert.equal(await picture(page), stepped);
  });
});

test('another tab shows your figure, and a link replaces it only with a way back', () =>
  visit(LESSON, LAPTOP, async (page) => {
    await crash(page, 4);
    const [link, friends] = [await copyLink(page), await picture(page)];
    await page.locator('.reset-figure').click();
    const other = await page.context().newPage();
    await other.goto(await address(LESSON));
    await settled(other);
    await crash(page, 3);
    await stored(page, 'crash+3');
    const mine = await picture(page);
    await other.locator('.reset-figure').waitFor();
    assert.equal(await picture(other), mine);
    await other.close();

    await page.evaluate((link) => { location.href = link; }, link);
    await page.locator('.figure-name', { hasText: 'Shared picture' }).waitFor();
    assert.equal(await picture(page), friends);
    await crash(page, 5);
    await stored(page, 'crash+5');
    await page.locator('details.earlier summary').dispatchEvent('click');
    await page.locator('details.earlier li', { hasText: 'crash 3' }).locator('button').click();
    await page.locator('#killed.staged').waitFor();
    await followed(page);
    assert.equal(await picture(page), mine);
  }));

test('after an action, a screen reader hears who wins the election', () =>
  visit('lessons/new-leader/', { motion: true }, async (page) => {
    await crash(page, 2);
    await page.locator('.aftermath', { hasText: /n2 crashes.*makes n\d leader/ }).waitFor({ state: 'attached' });
  }));
