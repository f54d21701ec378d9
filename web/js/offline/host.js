// Says that the host no longer has this page or this site, and offers the learner's work as a file.
// web/js/service-worker/sw-host.js finds that out. A site with `whole-site` runs this too.

import { PAGE } from './catalog.js';
import { notify, say } from './interface.js';
import { exportButton, saveOpenLesson } from './export.js';
import { askWorker } from './store.js';

// Longer than the worker waits for the host.
const HOST_ANSWER_MS = 5000;

/** Returns whether the host answers, but not with the site. */
export async function reportHost() {
  if (!navigator.serviceWorker?.controller) return false;
  const state = await askWorker({ type: 'lockstep-host' }, HOST_ANSWER_MS);
  const showHost = say('Show the server’s page', '查看服务器的页面');
  const [words, leave] = new Map([
    ['moved', [say('This site seems to have moved: its address now redirects. Export your work from this saved copy, and open it on the new home page.',
      '本站似乎已经迁移：这个地址会跳转到别处。请从这份离线副本导出进度，再到新网站的首页打开。'), say('Go to the new address', '前往新地址')]],
    ['removed', [say('This site is no longer at this address. You are reading a saved copy, and your work is still in this browser.',
      '本站已不在这个地址。你看到的是离线副本，进度仍保存在这个浏览器里。'), showHost]],
    ['blocked', [say('The server or your network refuses access, or wants you to sign in. You are reading a saved copy.',
      '服务器或当前网络拒绝访问，或者要求登录。你看到的是离线副本。'), showHost]],
  ]).get(state) ?? [];
  if (words) offerExport(words, { [leave]: openHostPage });
  return Boolean(words);
}

export function reportWithdrawn() {
  offerExport(say('The page that you opened has been removed from the site. Your work on it is still in this browser.',
    '你打开的页面已从本站移除。你在该页的进度仍保存在这个浏览器里。'));
}

/** @type {(words: string, actions?: Record<string, () => unknown>) => void} */
function offerExport(words, actions) {
  // Unlike the other buttons, this one leaves the notice open.
  notify(words, { ...actions, [say('Close', '关闭')]() {} }, exportButton());
}

async function openHostPage() {
  saveOpenLesson();
  await askWorker({ type: 'lockstep-bypass', page: PAGE, givesWay: true });
  location.reload();
}
