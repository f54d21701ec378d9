// The pages of the quick build before their program is compiled, as `cargo xtask serve` shows them the first time.

process.env.SITE_DIR = 'target/site-dev';
const { visit } = await import('./site.mjs');
const { test } = await import('node:test');

for (const [path, message] of [['lessons/revisions/', 'being compiled'], ['zh/lessons/revisions/', '正在编译']]) {
  test(`${path} is readable, and says that its program is being compiled`, () => visit(path, {}, async (page) => {
    await page.getByRole('status').filter({ hasText: message }).waitFor();
    await page.locator('article.prose h1').waitFor();
    await page.locator('.stage svg').first().waitFor();
  }));
}
