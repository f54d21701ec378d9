// Records the README's animation from the built site: `node docs/animation.mjs`, after `cargo xtask test site e2e`. Needs ffmpeg.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch } from '../tests/e2e/browser.mjs';
import { host } from '../tests/e2e/host.mjs';

const FILE = fileURLToPath(new URL('lesson.gif', import.meta.url));
// The film's first frames only set up the cluster.
const FIRST = 12;
const [FRAMES, PER_SECOND, BYTES_MAX] = [100, 12, 1_000_000];

const folder = mkdtempSync(join(tmpdir(), 'lockstep-animation-'));
const [browser, site] = await Promise.all([launch(), host()]);
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, serviceWorkers: 'block' });
  await page.goto(`${site.url}lessons/new-leader/`, { waitUntil: 'networkidle' });
  // Scrubbing sets the film's time, so the recording does not depend on the machine's speed.
  await page.getByRole('button', { name: 'Previous frame' }).click();
  await page.locator('.film input[aria-valuetext^=frame]').waitFor();
  for (let frame = FIRST; frame <= FRAMES; frame += 1) {
    await page.locator('.film input').fill(String((1000 * frame) / FRAMES));
    await page.screenshot({ path: join(folder, `${frame - FIRST}.png`), clip: { x: 0, y: 0, width: 1280, height: 760 } });
  }
  const filters = 'tpad=stop_mode=clone:stop_duration=2,scale=960:-1:flags=lanczos,split[a][b];[a]palettegen=200[p];[b][p]paletteuse=dither=none';
  execFileSync('ffmpeg', ['-v', 'error', '-y', '-framerate', String(PER_SECOND), '-i', join(folder, '%d.png'), '-filter_complex', filters, FILE]);
} finally {
  await Promise.all([browser.close(), site.stop()]);
  rmSync(folder, { recursive: true });
}
const { size } = statSync(FILE);
console.log(`${FILE}: ${size} bytes`);
if (size > BYTES_MAX) process.exitCode = 1;
