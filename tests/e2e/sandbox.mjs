// Checks that JavaScript in the shuffle laboratory cannot read stored work, or reach the test's own server.

import assert from 'node:assert/strict';

// Runs in a worker, and tries each way out. The laboratory stubs `fetch`, so this takes the real one.
async function waysOut(url, done) {
  const event = (target, name) => new Promise((happened, failed) => { target[name] = happened; target.onerror = failed; });
  const ways = {
    fetch: () => Object.getPrototypeOf(self).fetch.call(self, `${url}fetch`, { mode: 'no-cors' }),
    request: () => { const request = new XMLHttpRequest(); request.open('GET', `${url}request`, false); request.send(); },
    script: () => self.importScripts(`${url}script.js`),
    module: () => import(`${url}module.js`),
    worker: () => event(new Worker(`${url}worker.js`), 'onmessage'),
    caches: async () => (await caches.match(`${url}kept`)).text(),
    database: async () => (await event(indexedDB.open('kept'), 'onsuccess')).target.result.transaction('work'),
  };
  const results = await Promise.allSettled(Object.values(ways).map(async (way) => way()));
  done(Object.keys(ways).filter((_, at) => results[at].status === 'fulfilled'));
}

// `page` shows the laboratory of `site`, a server of host.mjs.
export async function assertContained(page, site) {
  const url = `${site.url}out/`;
  const attempt = (done) => `(${waysOut})(${JSON.stringify(url)}, ${done})`;
  const before = site.override;
  const reached = [];
  site.override = (path, request) => {
    if (path === 'control.js') return { body: attempt('(ways) => postMessage(ways)') };
    if (!path.startsWith('out/')) return before(path, request);
    reached.push(path);
    return { body: path.endsWith('worker.js') ? 'postMessage(1)' : ';' };
  };
  // In an ordinary worker every way works, so the probe can tell.
  const control = await page.evaluate(async ([root, url]) => {
    await (await caches.open('kept')).put(`${url}kept`, new Response('work'));
    const opening = indexedDB.open('kept');
    opening.onupgradeneeded = () => opening.result.createObjectStore('work');
    await new Promise((opened) => { opening.onsuccess = opened; });
    return new Promise((answered) => { new Worker(`${root}control.js`).onmessage = ({ data }) => answered(data); });
  }, [site.url, url]);
  assert.equal(control.length, 7, String(control));
  assert.equal(reached.splice(0).length, 5);

  // The trials go on until the attempts have ended, and the shuffle then reports them as its error.
  const program = `function shuffle(a) {
    self.attempt ??= (0, eval)(${JSON.stringify(attempt('(ways) => { self.ways = ways; }'))});
    if (self.ways) throw new Error('origin ' + self.origin + ', ways out: [' + self.ways + ']');
    return a.map((x) => [Math.random(), x]).sort((x, y) => x[0] - y[0]).map((x) => x[1]);
  }`;
  await page.evaluate((hash) => { location.hash = hash; }, `trials=1000000&a=program:${encodeURIComponent(program)}`);
  await page.locator('.first-program pre', { hasText: 'self.attempt' }).waitFor();
  await page.locator('.first-program textarea').press('Control+Enter');
  assert.match(await page.locator('.program .error').innerText(), /origin null, ways out: \[\]/);
  assert.deepEqual(reached, []);
  site.override = before;
}
