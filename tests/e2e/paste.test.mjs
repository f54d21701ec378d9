// A megabyte that is pasted or dropped into a cell is refused before the browser lays it out.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { visit } from './site.mjs';

const LINE = '今天天气很好 the quick brown fox ';
const TEXTS = { 'one line': LINE.repeat(25_000), 'five thousand lines': `${LINE.repeat(5)}\n`.repeat(5_000) };

for (const [what, text] of Object.entries(TEXTS)) {
  test(`a megabyte in ${what} is refused, and the cell is unchanged`, () =>
    visit('lessons/inverted-index/', { patience: 20_000 }, async (page) => {
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      const area = page.locator('.prose > .cell textarea').first();
      // Wait until the page responds to input.
      await page.getByRole('button', { name: 'Switch between light and dark' }).click();
      await page.waitForFunction(() => document.documentElement.dataset.theme);
      const before = await area.inputValue();
      await page.evaluate((text) => navigator.clipboard.writeText(text), text);
      await area.focus();
      await page.keyboard.press('Control+V');
      const said = page.locator('.too-long', { hasText: 'That is too long for a cell' });
      await said.waitFor();
      assert.equal(await area.inputValue(), before);
      await area.fill('find fox');
      await said.waitFor({ state: 'detached' });
      const [taken, refused] = await area.evaluate((area, text) => [text, 'find dog'].map((text) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.setData('text/plain', text);
        return !area.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      }), text);
      assert.deepEqual([taken, refused], [true, false], 'a drop is refused only for its length');
    }));
}
