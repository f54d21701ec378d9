// Saves the page that you have opened, and each file that it goes on to load.

import { isPage, languageOf, nameOf, PAGE, pathOf, ROOT } from './catalog.js';
import { showChoices, showMissingPage, showUnavailable } from './choices.js';
import { isMinified, requested } from './download.js';
import { reportHost, reportWithdrawn } from './host.js';
import { exportButton } from './export.js';
import { cacheName, Store } from './store.js';
import { isOutdated, offerReplacement, PAGE_HASH, SAVES_DATA, updateOrAsk } from './update.js';

const hasChoices = document.getElementById('choices') !== null;

/** @param {string} name */
const fired = (name) => new Promise((resolve) => addEventListener(name, resolve, { once: true }));

/** Waits until the page has its own downloads, so that ours do not compete with them. */
async function pageLoaded() {
  if (document.getElementById('page')?.textContent === 'null') return;
  const last = document.querySelector('link[data-part=interaction]') ? 'lockstep-complete' : 'lockstep-answers';
  // The program may have started before this script arrived.
  await Promise.race([fired(last), fired('lockstep-failed'), new Promise((resume) => setTimeout(resume, 10_000))]);
}

/** @type {(store: Store, paths: string[]) => Promise<void>} */
async function keep(store, paths) {
  const known = paths.filter((path) => store.catalog.files.has(path));
  for (const path of known) await store.mark('used', nameOf(path));
  // Only an update replaces a saved page, because it also fetches the large parts that you use.
  await store.save(known.filter((path) => !store.hashes.has(path)).map((path) => store.catalog.group(path)));
}

/** @type {(store: Store, path: string) => Promise<void>} */
async function onLoaded(store, path) {
  await keep(store, [path]).catch(() => {});
  if (store.hashes.has(path) || nameOf(path) === path) return;
  // A deployment may have removed the file.
  const latest = await Store.open();
  if (latest.isOnline && isOutdated(latest) && !latest.catalog.files.has(path)) offerReplacement();
}

/** @param {Store} store */
function keepLoadedFiles(store) {
  let queue = Promise.resolve();
  new PerformanceObserver((entries) => {
    for (const { name, startTime } of entries.getEntries()) {
      const path = pathOf(name);
      if (!name.startsWith(ROOT) || isPage(path) || startTime <= (requested.get(path) ?? -1)) continue;
      queue = queue.then(() => onLoaded(store, path)).catch(() => {});
    }
  }).observe({ type: 'resource', buffered: true });
}

/** @param {Promise<boolean>} isHostLost */
async function visit(isHostLost) {
  if (hasChoices) showMissingPage();
  await pageLoaded();
  if (SAVES_DATA && !hasChoices && !(await cacheName())) return;
  const { serviceWorker } = navigator;
  if (!serviceWorker.controller && !(await serviceWorker.register(`${ROOT}sw.js`))) throw new Error('service workers are blocked');
  const store = await Store.open();
  // An earlier release saved such pages. Without its hash, the update replaces it.
  if (isMinified(await store.text(PAGE))) store.hashes.set(PAGE, null);
  // Without space or a connection, the page still works now.
  if (!SAVES_DATA || hasChoices) await keep(store, [PAGE, `${languageOf(PAGE)}offline/`]).catch(() => {});
  if (hasChoices) await showChoices(store);
  if (store.isOnline && !(await isHostLost)) await updateOrAsk(store);
  if (hasChoices) await showChoices(store);
  else keepLoadedFiles(store);
}

async function start() {
  const { dataset } = document.documentElement;
  const list = document.querySelector('.offline-page');
  list?.append(exportButton());
  // web/js/service-worker/sw.js redirects here.
  if (list && location.search === '?withdrawn') reportWithdrawn();
  // An embedded run stores nothing.
  if (!('embed' in dataset)) {
    const isHostLost = reportHost();
    if (PAGE_HASH) await visit(isHostLost).catch(() => hasChoices && showUnavailable());
    await isHostLost;
  }
  dataset.offlineSettled = '';
  if (list) dispatchEvent(new Event('lockstep-answers'));
}

start();
