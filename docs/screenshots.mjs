// Records the six opening lessons' link previews into web/static/, and the README's pictures of an exercise and a notebook:
// `node docs/screenshots.mjs`, after `cargo xtask test site e2e`. Build the site again afterwards.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { launch } from '../tests/e2e/browser.mjs';
import { host } from '../tests/e2e/host.mjs';
import { source } from '../tests/e2e/site.mjs';

const OPENINGS = JSON.parse(source('offline.json')).tracks['six-algorithms-in-an-hour'].slice(0, 6);
const PREVIEW_STYLE = `
  .stage { position: fixed !important; inset: 0 !important; z-index: 99; height: auto !important; border: 0 !important; padding: 8px 0 24px }
  .stage > :not(.stage-body, .description) { display: none !important }
  .description { font-size: 22px !important; text-align: center }`;

// The lesson's own solution.
const WHEEL = readFileSync(new URL('../lessons/build-timers/en.md', import.meta.url), 'utf8')
  .match(/challenge #hashed[^]*?^solution:\n([^]*?)^\w/m)[1].replaceAll(/^ {2}/gm, '');

const NOTEBOOK = `---
format: 1
world: load
---
# Why we run at 70%

Our servers look idle, and finance has asked why. Here is what our users would see at **95%**:

\`\`\`load #busy show=queues
a random
load 95%
run 60s
\`\`\`

\`\`\`experiment #curve
The slowest 1% of requests, as the servers fill up.
run:
  a random
  load 80%
  run 60s
vary: load {50..95..5}%
label: Utilisation
measure: a.p99
over: 20 seeds
\`\`\`
`;

const [browser, site] = await Promise.all([launch(), host()]);
const save = (page, path) => page.screenshot({ path: fileURLToPath(new URL(`${path}.png`, import.meta.url)) });
try {
  const page = await browser.newPage({ viewport: { width: 1200, height: 630 }, serviceWorkers: 'block', reducedMotion: 'reduce', bypassCSP: true });
  for (const [folder, language] of [['', 'en'], ['zh/', 'zh-CN']]) {
    for (const lesson of OPENINGS) {
      await page.goto(site.url + folder + lesson, { waitUntil: 'networkidle' });
      await page.addStyleTag({ content: PREVIEW_STYLE });
      // The stage chooses its layout after a resize.
      await page.waitForTimeout(300);
      await save(page, `../web/static/recorded-preview-${lesson.split('/')[1]}-${language}`);
    }
  }
  await page.goto(`${site.url}lessons/build-timers/`, { waitUntil: 'networkidle' });
  await page.locator('#hashed .bench-code textarea').click();
  await page.locator('#hashed .bench-code textarea').fill(WHEEL);
  await page.locator('.bench.open .bench-data svg').first().waitFor();
  await page.locator('.bench-calls textarea').fill('w := NewHashed(6)\nfor id, due := range []int{2, 3, 5, 8, 11} { w.Add(id, due) }\nw.Tick()\nw.Tick()');
  await page.waitForTimeout(3000);
  await save(page, 'exercise');

  const stored = { format: 1, world: 'load', title: 'Why we run at 70%', saved: 0, is_deleted: false, text: NOTEBOOK };
  await page.evaluate((entry) => localStorage.setItem('lockstep.notebook.example', entry), JSON.stringify(stored));
  await page.setViewportSize({ width: 1280, height: 1000 });
  await page.goto(`${site.url}notebooks/load/?id=example`, { waitUntil: 'networkidle' });
  await page.locator('#curve').getByRole('button', { name: '200 done' }).waitFor();
  await page.evaluate(() => scrollTo(0, 0));
  await page.waitForTimeout(1000);
  await save(page, 'notebook');
} finally {
  await Promise.all([browser.close(), site.stop()]);
}
