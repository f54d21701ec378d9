// An exported picture matches the stage: each label is at the same position, and covers a similar number of pixels.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { pictureItem } from './menu.mjs';
import { settled, showView, visit } from './site.mjs';
import { lessonOf, SAMPLED_WORLDS } from './worlds.mjs';

// Exports the current picture.
async function saved(page, kind) {
  const [download] = await Promise.all([page.waitForEvent('download'), (await pictureItem(page, kind)).click()]);
  return readFile(await download.path());
}

// The boxes of the visible labels, in px from the stage's corner.
const labelBoxes = (page) => page.locator('#stage-panel').evaluate((stage) => {
  const frame = stage.getBoundingClientRect();
  const texts = [...stage.querySelectorAll('svg text')].filter((text) => !text.closest('button') && text.textContent.trim());
  return texts.map((text) => {
    const { left, top, width, height } = text.getBoundingClientRect();
    return { text: text.textContent, x: left - frame.left + stage.scrollLeft, y: top - frame.top + stage.scrollTop, width, height };
  }).filter(({ width, height }) => width > 2 && height > 2);
});

// For each box, the share of pixels that differ from its most common colour.
const ink = (page, picture, boxes) => page.evaluate(async ([url, boxes]) => {
  const image = new Image();
  image.src = url;
  await image.decode();
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [image.naturalWidth, image.naturalHeight];
  const sheet = canvas.getContext('2d', { willReadFrequently: true });
  sheet.drawImage(image, 0, 0);
  return boxes.map(({ x, y, width, height }) => {
    const { data } = sheet.getImageData(Math.round(x), Math.round(y), Math.ceil(width), Math.ceil(height));
    const colours = new Map();
    for (let at = 0; at < data.length; at += 4) {
      const colour = [0, 1, 2].map((i) => data[at + i] >> 5).join();
      colours.set(colour, (colours.get(colour) ?? 0) + 1);
    }
    return 1 - Math.max(...colours.values()) / (data.length / 4);
  });
}, [picture, boxes]);

async function assertExportsLabels(page) {
  const boxes = await labelBoxes(page);
  const svg = (await saved(page, 'SVG')).toString();
  await page.keyboard.press('Escape');
  await settled(page);
  // An image leaves out the hint to click.
  await page.evaluate(() => document.querySelector('[data-hint]')?.removeAttribute('data-hint'));
  const stage = await page.locator('#stage-panel').screenshot();
  const seen = await ink(page, `data:image/png;base64,${stage.toString('base64')}`, boxes);
  const kept = await ink(page, `data:image/svg+xml,${encodeURIComponent(svg)}`, boxes);
  const lost = boxes.filter((_, i) => seen[i] > 0.05 && kept[i] < seen[i] / 2);
  assert.deepEqual(lost.map(({ text }) => text), [], `of ${boxes.length} labels`);
  assert.ok(boxes.length > 0 || /<text/.test(svg), 'the stage has no label');
}

for (const world of SAMPLED_WORLDS) {
  test(`${world}: the exported picture has the labels of the stage, for a panel and for the complete drawing`, () =>
    visit(lessonOf(world), { height: 4_000, painted: true }, async (page) => {
      await page.locator('.scrubber').press('End');
      await settled(page);
      await assertExportsLabels(page);
      if (await page.locator('.scene').count() === 0) return;
      await showView(page);
      await assertExportsLabels(page);
    }));
}

test('a value with `]]>` or a control character leaves the picture well-formed', () =>
  visit('lessons/write-ahead/', {}, async (page) => {
    await page.locator('#stage-panel').evaluate((stage) => stage.append(Object.assign(document.createElement('p'), { textContent: '<![CDATA[x]]> a\u0001b' })));
    const svg = (await saved(page, 'SVG')).toString();
    const text = await page.evaluate((svg) => new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement.textContent, svg);
    assert.ok(text.includes('<![CDATA[x]]>') && !text.includes('error on line'), text);
    assert.match((await saved(page, 'PNG')).toString(), /^.PNG/);
  }));

test('a picture that is too large for a PNG says so', () =>
  visit('lessons/fair-shuffle/', { init: () => { HTMLCanvasElement.prototype.toBlob = (take) => setTimeout(() => take(null)); }, expected: [/the canvas gives no picture/] }, async (page) => {
    await (await pictureItem(page, 'PNG')).click();
    const said = page.locator('.notice', { hasText: 'the picture is too large. Use the SVG' });
    await said.getByRole('button', { name: 'Close' }).click();
    assert.equal(await said.count(), 0);
  }));
