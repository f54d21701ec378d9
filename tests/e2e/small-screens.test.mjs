// The figures in the text of a small screen. panels.mjs measures those of every lesson.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { openMenu } from './menu.mjs';
import { medianLabel } from './fit.mjs';
import { followed, readOnTo } from './reader.mjs';
import { address, assertAccessibleInBothThemes, assertFits, LANGUAGES, PHONE, resize, visit } from './site.mjs';
import { translated } from './combinations.mjs';

const OPENINGS = ['revisions', 'new-leader', 'snowflake-layout', 'hashed-wheel', 'inverted-index', 'fair-shuffle'];

const slot = (page, name) => page.locator(`.figure-slot[data-slot="${name}"]`);
const isInSight = (element) => element.evaluate((it) => {
  const { top, bottom, height } = it.getBoundingClientRect();
  return height > 0 && top > -1 && bottom < innerHeight + 1;
});

test('before the program starts, each opening has its invitation and a legible picture on the first screen', () =>
  visit('404.html', PHONE, async (page) => {
    await page.route(/\/page-\w+\.js$/, () => {});
    for (const path of LANGUAGES.flatMap((language) => OPENINGS.map((id) => translated(`lessons/${id}/`, language)))) {
      await page.goto(await address(path), { waitUntil: 'commit' });
      await page.waitForFunction(() => document.readyState !== 'loading' && [...document.querySelectorAll('link[rel=stylesheet]')].every((it) => it.sheet));
      const scene = slot(page, '').locator('.scene');
      for (const part of [page.locator('.prose > p strong').first(), scene, ...await slot(page, '').locator('.with-slider b').all()]) {
        assert.ok(await isInSight(part), `${path}: ${part}`);
      }
      assert.ok(await scene.evaluate(medianLabel) >= 11, path);
    }
  }));

test('scrolling wakes each figure, moves no text and stores nothing, and another window keeps your place', () =>
  visit('zh/lessons/hierarchical-wheel/', PHONE, async (page) => {
    const state = () => page.evaluate(() => {
      dispatchEvent(new Event('lockstep-leaving'));
      return [[...document.querySelectorAll('.prose > *')].map((block) => block.offsetTop), { ...localStorage }];
    });
    const before = await state();
    const slots = await page.locator('.prose > .figure-slot').all();
    for (const figure of slots.slice(1)) {
      await readOnTo(figure);
      await figure.locator('.stage .scene').waitFor();
    }
    assert.deepEqual(await state(), before);
    assert.equal(await page.locator('.stage, :focus').count(), 1);
    assert.ok(!await isInSight(page.locator('.site-head')));
    await assertAccessibleInBothThemes(page, 'figures in the text');

    const figure = slots.at(-2);
    const still = await figure.locator('.pics').textContent();
    await readOnTo(figure);
    assert.equal(await figure.locator('.stage .pics').textContent(), still);
    assert.ok(await isInSight(page.locator('.site-head')), 'the header returns');
    for (const [width, height] of [[844, 340], [375, 553], [911, 438], [320, 553], [1366, 400]]) {
      await resize(page, { width, height });
      await followed(page);
      const { y, height: extent } = await figure.boundingBox();
      assert.ok(y < height * 0.4 && y + extent > height * 0.4, `at ${width} px the figure has left the reading line`);
      assert.ok((await figure.locator('.scene').boundingBox()).height < height);
      await assertFits(page, `${width} px`);
    }
    await resize(page, { width: 1366, height: 657 });
    await page.locator(`#${await figure.getAttribute('data-slot')}.staged`).waitFor();
    await page.locator('.lesson > .stage .wide-box').waitFor();
    assert.equal(await page.locator('.scene').count(), 1);
  }));

test('the first touch on a still acts, and an answer or a run brings its figure into sight', () =>
  visit('lessons/new-leader/', { ...PHONE, touch: true }, async (page) => {
    const [opening, question] = [slot(page, ''), slot(page, 'enough')];
    await page.locator('#how-many summary').tap();
    await page.locator('#enough input[type=radio]').first().tap();
    await page.locator('#enough [type=submit]').evaluate((button) => button.scrollIntoView());
    await page.locator('#enough [type=submit]').tap();
    await question.locator('.stage .figure-name', { hasText: 'incorrect' }).waitFor();
    await followed(page);
    assert.ok(await isInSight(question));

    // Too little of it is on the screen to wake it.
    const node = opening.locator('.still-figure [data-point=n4]');
    await node.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 60));
    await followed(page);
    await node.tap();
    await page.locator('.popup .item', { hasText: 'crash 4' }).tap();
    await opening.locator('.stage .reset-figure').waitFor();
    await question.locator('.still-figure .figure-name', { hasText: 'incorrect' }).waitFor();

    await page.locator('#votes textarea').fill('start 3');
    await page.locator('#votes header button').tap();
    await slot(page, 'votes').locator('.stage .runs').waitFor();
    await followed(page);
    assert.ok(await isInSight(page.locator('.stage')));
    assert.ok(await page.locator('.stage .scene').evaluate(medianLabel) >= 11, 'a bar does not shrink the picture');
    await openMenu(page);
    await assertFits(page, 'with the menu');
  }));
