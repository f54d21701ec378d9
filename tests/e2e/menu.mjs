// The player's menu and the export menu. These use no locator by role on the page, because such a search visits all its elements.

import { readOnTo } from './reader.mjs';
import { drawn } from './site.mjs';

// Opens the menu, and returns its locator.
export async function openMenu(page) {
  await page.locator('#more-button').click();
  const menu = page.locator('.popup');
  await menu.waitFor();
  return menu;
}

// Presses an item of the menu.
export async function fromMenu(page, name) {
  await (await openMenu(page)).locator('.item', { hasText: name }).click();
}

// Asks why an element of the picture is as it is, by keyboard, and through the element's menu if it has one.
export async function askWhy(page, element) {
  await element.press('Enter');
  await drawn(page);
  if (await page.locator('.popup').count() > 0) await page.locator('.popup hr + .item').press('Enter');
  await page.locator('.drawer').waitFor();
}

// Opens the export menu at the end of the page unless it is open, and returns one of its items. The stage follows on the way.
export async function exportItem(page, name) {
  const menu = page.locator('.export-menu');
  if (await menu.count() === 0) {
    await readOnTo(page.locator('.export-button'));
    await page.locator('.export-button').click();
  }
  return menu.getByRole('button', { name, exact: true });
}

// Opens the player's menu unless it is open, and returns one of its commands for the picture: `Embed`, `PNG` or `SVG`.
export async function pictureItem(page, name) {
  if (await page.locator('.share-figure').count() === 0) await openMenu(page);
  return page.locator('.share-figure button', { hasText: name });
}
