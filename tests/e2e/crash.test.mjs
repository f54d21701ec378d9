// A crash after hydration shows the failure panel, also when it bypasses the panic hook.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { reloads, settled, visit } from './site.mjs';

const OPTIONS = { expected: [/./] };

// Each makes the next render fail inside a call from the program to the browser.
const CRASHES = {
  'a panic': [/\nat .*\.rs:\d+/, () => {
    // Yew expects that it can create an element.
    Document.prototype.createElement = new Proxy(Document.prototype.createElement, {
      apply(create, page, names) {
        if (/wasm-function/.test(new Error().stack) && !/showFailure/.test(new Error().stack)) throw new Error('refused');
        return create.apply(page, names);
      },
    });
    Node.prototype.cloneNode = () => { throw new Error('refused'); };
  }],
  'a stack overflow': [/RangeError/, () => {
    // A module whose start function calls itself.
    const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 8, 1, 0, 10, 6, 1, 4, 0, 16, 0, 11];
    Document.prototype.createTextNode = () => new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(bytes)));
  }],
  'a trap, as when memory runs out': [/RuntimeError: unreachable/, () => {
    // A module whose start function is `unreachable`.
    const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 8, 1, 0, 10, 5, 1, 3, 0, 0, 11];
    Document.prototype.createTextNode = () => new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(bytes)));
  }],
};

for (const [name, [report, crash]] of Object.entries(CRASHES)) {
  test(`${name} shows the panel, whose buttons work`, () =>
    visit('lab/load/', OPTIONS, async (page) => {
      await page.evaluate(crash);
      await page.getByRole('button', { name: 'Retry storm' }).dispatchEvent('click');
      const panel = page.getByRole('alertdialog', { name: 'This page has stopped' });
      assert.match(await panel.locator('pre').textContent(), report);
      await panel.getByRole('button', { name: 'Copy the report' }).click();
      await panel.getByRole('status').filter({ hasText: /Selected|Copied/ }).waitFor();
      await reloads(page, () => panel.getByRole('button', { name: 'Reload' }).click());
      await settled(page);
      assert.equal(await panel.count(), 0);
    }));
}

test('an error of another script does not stop the page', () =>
  visit('glossary/', OPTIONS, async (page) => {
    await page.evaluate(() => reportError(new Error('an extension')));
    assert.equal(await page.locator('#failure').count(), 0);
  }));
