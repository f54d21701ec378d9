// The site of one subject, which `cargo xtask serve` shows while the others compile.

process.env.SITE_DIR = 'target/site-dev';
const { existsSync } = await import('node:fs');
const assert = await import('node:assert/strict');
const { goOn, visit } = await import('./site.mjs');
const { test } = await import('node:test');

for (const path of ['lessons/revisions/', 'zh/lessons/write-ahead/']) {
  test(`${path} steps forward with only its subject compiled`, () => visit(path, { patience: 120_000 }, (page) => goOn(page)));
}

test('it has no home page, so that the server answers with its list of playable lessons', () => {
  assert.ok(!existsSync(new URL('../../target/site-dev/index.html', import.meta.url)));
});
