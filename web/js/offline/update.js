// Brings the saved files up to date, and offers a reload if this page is among them.

import { PAGE } from './catalog.js';
import { reportWithdrawn } from './host.js';
import { explain, megabytes, notify, progressText, say } from './interface.js';
import { saveOpenLesson } from './export.js';
import { askWorker, Store } from './store.js';

const UNASKED_MAX_BYTES = 2_000_000;
const POSTPONED = 'lockstep.update-postponed';

export const PAGE_HASH = document.querySelector('meta[name=page-hash]')?.getAttribute('content');
export const SAVES_DATA = Boolean(/** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData);

/** Whether the host has another version of this page. @param {Store} store */
export const isOutdated = (store) => store.catalog.files.has(PAGE) && store.catalog.files.get(PAGE)?.hash !== PAGE_HASH;

const postpone = () => sessionStorage.setItem(POSTPONED, '');
const bypassSavedCopy = () => askWorker({ type: 'lockstep-bypass', page: PAGE });
const reloadFromHost = () => bypassSavedCopy().then(() => location.reload());

/** @param {Store} store */
export async function updateOrAsk(store) {
  if (store.hashes.has(PAGE) && !store.catalog.files.has(PAGE)) return reportWithdrawn();
  const bytes = store.missingBytes(store.update());
  if (bytes > (SAVES_DATA ? 0 : UNASKED_MAX_BYTES)) return ask(store, '');
  try {
    if (bytes > 0) await store.save(store.update());
  } catch (error) {
    // The next visit tries again. But a full disk would keep you on the old version forever.
    if (/** @type {Error} */ (error).name === 'QuotaExceededError') ask(store, explain(error));
    return;
  }
  if (isOutdated(store)) return offerReload();
  // Another tab may still run an old version, whose files the host no longer has.
  const hasOldFiles = [...store.hashes.keys()].some((path) => !store.catalog.files.has(path));
  if (hasOldFiles && await askWorker({ type: 'lockstep-count-tabs' }) === 1) await store.prune();
}

/** @type {(store: Store, problem: string) => void} */
function ask(store, problem) {
  if (sessionStorage.getItem(POSTPONED) !== null) return;
  const size = megabytes(store.missingBytes(store.update()));
  const words = problem
    ? problem + say(` ${size} is left, and your saved pages still work.`, `还差 ${size}，已保存的页面仍可使用。`)
    : say(`A new version is available. Updating your offline pages downloads ${size}.`, `有新版本了。更新离线页面需要下载 ${size}。`);
  notify(words, {
    [problem ? say('Resume', '继续') : say('Update', '更新')]: () => updateNow(store),
    ...(isOutdated(store) && { [say('Only reload this page', '只重新载入本页')]: () => { postpone(); reloadFromHost(); } }),
    [say('Later', '以后再说')]: postpone,
  });
}

/** @param {Store} store */
async function updateNow(store) {
  const stop = new AbortController();
  const progress = notify(say('Updating your offline pages.', '正在更新离线页面。'), { [say('Stop', '停止')]: () => stop.abort() });
  try {
    store = await Store.open();
    await store.save(store.update(), { signal: stop.signal, onProgress(done, total) { progress.textContent = progressText(done, total); } });
  } catch (error) {
    return ask(await Store.open(), explain(error));
  }
  if (isOutdated(store)) offerReload();
  else notify(say('Your offline pages are up to date.', '离线页面已是最新版本。'), { [say('Close', '关闭')]() {} });
}

function offerReload(reason = say('A new version is available.', '有新版本了。')) {
  notify(reason + say(' Reloading keeps your saved work.', '重新载入不会影响已保存的进度。'),
    { [say('Reload', '重新载入')]: reloadFromHost, [say('Later', '以后再说')]() {} });
}

/** For a page that needs a file which a deployment has removed. */
export function offerReplacement() {
  // If that fails, web/js/page/unsaved.js asks before the reload.
  saveOpenLesson();
  // The browser's own Reload button should work too.
  bypassSavedCopy();
  offerReload(say('The site has been updated, and this feature needs the new version.', '网站已经更新，这项功能需要新版本。'));
}
