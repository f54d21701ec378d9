// Simulates a first visit, optionally on a slow phone.

import { settled } from './site.mjs';
import { pendingRequests } from './windows.mjs';

// One page of each kind.
export const PAGES = { home: '', lesson: 'lessons/fair-shuffle/', 'lesson (etcd)': 'lessons/revisions/', laboratory: 'lab/shuffle/', glossary: 'glossary/' };

// Lighthouse's slow 4G: 150 ms round trip, 1.6 Mbit/s down.
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: (1.6e6 / 8) * 0.9, uploadThroughput: (750e3 / 8) * 0.9 };

const SLOWDOWN = 4;

// Reloads the page with an empty cache, optionally over a slow network and with the CPU throttled four times.
export async function arrive(page, isSlow = false) {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.clearBrowserCache');
  if (isSlow) {
    await session.send('Network.emulateNetworkConditions', SLOW_4G);
    await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  }
  await page.goto(page.url());
  await settled(page);
}

// Opens `url` as a slow phone does, for a test that measures no time. Chromium throttles by spinning, even in an idle page, so the
// CPU is not throttled while the parsed page waits for its program.
export async function arriveSlowly(page, url) {
  const session = await page.context().newCDPSession(page);
  const throttle = (rate) => session.send('Emulation.setCPUThrottlingRate', { rate });
  const isDownloading = () => [...pendingRequests(page)].some((request) => request.url().endsWith('.wasm'));
  await session.send('Network.enable');
  await session.send('Network.clearBrowserCache');
  await session.send('Network.emulateNetworkConditions', SLOW_4G);
  await throttle(SLOWDOWN);
  await page.goto(url, { waitUntil: 'domcontentloaded' });
  await throttle(1);
  // The program is requested before the document is loaded, but Playwright may hear of it later.
  await page.evaluate(() => 0);
  while (isDownloading()) await new Promise((resume) => setTimeout(resume, 5));
  await throttle(SLOWDOWN);
  await settled(page);
}
