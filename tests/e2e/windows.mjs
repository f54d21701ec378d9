// The browser windows of the visits. A window is reset and used again: its process has already compiled the program, so a page
// loads in half the time.
//
// Unless a test needs pixels, a page is laid out at its full size, but shown in a window of a few pixels. Rasterising and
// compositing in software would be a third of the cost of each frame.

const UNPAINTED = { width: 16, height: 16 };
const IDLE_WINDOWS_MAX = 5;

// Each page's window, and the windows that are ready for another visit.
const windows = new WeakMap();
const idle = new Set();

// A blank window for a visit of `origin`, with the options of `visit`. Its errors go to `complain`.
export async function openWindow(browser, origin, options, complain) {
  const { theme = 'light', width = 1280, height = width === 390 ? 664 : 900, javascript = true, language, touch = false, motion = false } = options;
  // The compositor turns touches into gestures, so it needs the whole page.
  const settings = { javascript, language, touch, painted: touch || Boolean(options.painted) };
  const leavesState = options.stored || options.serviceWorkers === 'allow' || options.fresh;
  const kind = leavesState ? null : JSON.stringify(settings);
  const window = [...idle].find((window) => window.kind === kind) ?? await newWindow(browser, origin, { ...options, ...settings });
  idle.delete(window);
  Object.assign(window, { kind, origin, complain });
  const { context, page } = window;
  await page.emulateMedia({ media: null, colorScheme: theme, reducedMotion: motion ? 'no-preference' : 'reduce' });
  await resize(page, { width, height });
  window.init = options.init && await context.addInitScript(options.init);
  return window;
}

async function newWindow(browser, origin, { javascript, language, touch, painted, serviceWorkers = 'block', stored = {} }) {
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  const context = await browser.newContext({
    // For the other tabs that a test opens.
    viewport: { width: 1280, height: 900 },
    reducedMotion: 'reduce',
    javaScriptEnabled: javascript,
    locale: language === 'zh' ? 'zh-CN' : 'en-GB',
    hasTouch: touch,
    serviceWorkers,
    storageState: localStorage.length > 0 ? { cookies: [], origins: [{ origin, localStorage }] } : undefined,
  });
  const window = { context, painted };
  listen(window);
  await context.addInitScript(() => {
    globalThis.programSettled = new Promise((resolve) => {
      const event = (name) => new Promise((fired) => addEventListener(name, fired));
      // A lesson answers before it has the part `interaction`.
      const complete = event('lockstep-complete');
      event('lockstep-answers').then(() => document.querySelector('link[data-part=interaction]') && complete).then(() => resolve());
      event('lockstep-failed').then(() => resolve());
    });
  });
  window.page = await context.newPage();
  windows.set(window.page, window);
  if (!painted) await window.page.setViewportSize(UNPAINTED);
  return window;
}

// Resets a window for another visit, or closes it if it cannot be reset.
export async function releaseWindow(window) {
  const isReset = window.kind !== null && await reset(window).then(() => true, () => false);
  if (!isReset) return window.context.close();
  idle.add(window);
  if (idle.size > IDLE_WINDOWS_MAX) {
    const [oldest] = idle;
    idle.delete(oldest);
    await oldest.context.close();
  }
}

async function reset({ origin, context, page, init }) {
  await page.unrouteAll();
  page.removeAllListeners('dialog');
  await init?.dispose();
  await page.evaluate(() => {
    try {
      sessionStorage.clear();
    } catch {
      // The test has blocked it, so it is empty.
    }
  });
  // Leave the page first, since it saves work on unload.
  await page.goto('about:blank');
  await page.mouse.move(0, 0);
  for (const other of context.pages()) if (other !== page) await other.close();
  await (await devtools(page)).send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
  await context.clearPermissions();
  // Chromium reports no end for the requests of a web worker that was closed with its page, so the next visit would wait for them.
  pendingRequests(page).clear();
}

// Changes the size of a visit's page. Use it instead of `page.setViewportSize`, which would paint the page.
export async function resize(page, { width, height }) {
  const window = windows.get(page);
  window.size = { width, height };
  if (window.painted) return page.setViewportSize(window.size);
  const screen = { screenWidth: width, screenHeight: height, deviceScaleFactor: 1, mobile: false };
  await (await devtools(page)).send('Emulation.setDeviceMetricsOverride', { width, height, ...screen, dontSetVisibleSize: true });
}

// Shows all of a visit's page from now on, for a screenshot. Its window must not be used again.
export async function paint(page) {
  const window = windows.get(page);
  if (!window.painted) await (await devtools(page)).send('Emulation.clearDeviceMetricsOverride');
  window.painted = true;
  await resize(page, window.size);
}

// A page's session of the Chrome DevTools Protocol.
const sessions = new WeakMap();
export function devtools(page) {
  if (!sessions.has(page)) sessions.set(page, page.context().newCDPSession(page));
  return sessions.get(page);
}

// The pending requests of a page's context, except those of service workers.
const requests = new WeakMap();
export const pendingRequests = (page) => requests.get(page.context());

// Chromium's message for a fetch that was in flight when the page unloaded.
const LEFT = /^Fetch API cannot load \S+\.\s*$/;

// Chromium may report no end for a request that a reload has cut off.
function forgetCutOffRequests(page, underway) {
  const ofDocument = new Set();
  let isLeaving = false;
  page.on('request', (request) => {
    if (!request.isNavigationRequest()) ofDocument.add(request);
    else if (request.frame() === page.mainFrame()) isLeaving = true;
  });
  page.on('framenavigated', (frame) => {
    if (!isLeaving || frame !== page.mainFrame()) return;
    for (const request of ofDocument) underway.delete(request);
    ofDocument.clear();
    isLeaving = false;
  });
  // Those of a worker, and of stills, can be reported even later. A new document has started none yet.
  page.on('domcontentloaded', () => {
    for (const request of underway) if (/worker-\w+\.(js|wasm)$|print\/pictures\//.test(request.url())) underway.delete(request);
  });
}

function listen(window) {
  const { context } = window;
  const complain = (text) => window.complain?.(text);
  const underway = new Set();
  requests.set(context, underway);
  // A live server holds one request open, to announce its next build.
  context.on('request', (request) => request.serviceWorker() || request.url().includes('/-/builds') || underway.add(request));
  for (const end of ['requestfinished', 'requestfailed']) context.on(end, (request) => underway.delete(request));
  const watch = (page) => forgetCutOffRequests(page, underway);
  context.pages().forEach(watch);
  context.on('page', watch);
  context.on('console', (message) => {
    if (LEFT.test(message.text())) return;
    if (message.type() === 'error' || message.type() === 'warning') {
      complain(`console ${message.type()}: ${message.text()} (${message.location().url})`);
    }
  });
  context.on('weberror', (error) => complain(`exception: ${error.error().stack ?? error.error()}`));
  context.on('request', (request) => {
    const url = new URL(request.url());
    const own = url.origin === window.origin || url.protocol === 'data:' || url.protocol === 'blob:';
    if (!own) complain(`foreign request: ${request.url()}`);
  });
  context.on('requestfailed', (request) => {
    const reason = request.failure()?.errorText;
    // A request that navigation aborted is not an error.
    if (reason !== 'net::ERR_ABORTED') complain(`failed request: ${request.url()} ${reason}`);
  });
  context.on('response', (response) => {
    if (response.status() >= 400) complain(`status ${response.status()}: ${response.url()}`);
  });
}
