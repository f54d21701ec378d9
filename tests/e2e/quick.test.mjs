// The quick build, as `cargo xtask serve` shows it: one file holds the program of all pages. Each kind of page answers.

process.env.SITE_DIR = 'target/site-dev';
const { goOn, visit } = await import('./site.mjs');
const { test } = await import('node:test');
const assert = await import('node:assert/strict');

const options = { patience: 60_000 };

for (const lesson of ['revisions', 'snowflake', 'new-leader', 'inverted-index', 'fair-shuffle', 'hourly', 'heap']) {
  test(`${lesson} goes on`, () => visit(`lessons/${lesson}/`, options, (page) => goOn(page)));
}

test('a lesson that was edited after its stage loads the program of that stage', () =>
  visit('lessons/revisions/', options, async (page) => {
    assert.match(await page.locator('script[type=module]').getAttribute('src'), /assets\/stage-/);
  }));

test('home answers, and the laboratory counts', async () => {
  await visit('', options, async (page) => {
    await page.getByRole('button', { name: 'Switch between light and dark' }).click();
    await page.waitForFunction(() => document.documentElement.dataset.theme);
  });
  await visit('lab/shuffle/', options, async (page) => {
    await page.locator('.act-run').click();
    await page.waitForFunction(() => Number(document.querySelector('[role=progressbar]')?.getAttribute('aria-valuenow')) > 0);
  });
});
