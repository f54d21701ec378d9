// Simulates a first visit, optionally on a slow phone.

import { settled } from './site.mjs';

// One page of each kind.
export const PAGES = { home: '', lesson: 'lessons/fair-shuffle/', 'lesson (etcd)': 'lessons/revisions/', laboratory: 'lab/shuffle/', glossary: 'glossary/' };

export const PHONE = { width: 390, height: 844 };

// Lighthouse's slow 4G: 150 ms round trip, 1.6 Mbit/s down.
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: (1.6e6 / 8) * 0.9, uploadThroughput: (750e3 / 8) * 0.9 };

// Reloads the page with an empty cache, optionally over a slow network and with the CPU throttled four times.
export async function arrive(page, isSlow = false) {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.clearBrowserCache');
  if (isSlow) {
    await session.send('Network.emulateNetworkConditions', SLOW_4G);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  }
  await page.goto(page.url());
  await settled(page);
}
