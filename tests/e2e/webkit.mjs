// Safari's engine: WebKitGTK's MiniBrowser, driven by WebDriver on a virtual display.
//
//   const browser = await launchWebkit();
//   await browser.open(url);
//   await browser.run(() => document.title);

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// A free loopback port.
async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  server.close();
  await once(server, 'close');
  return port;
}

// Runs in the page: how far it has loaded. This driver reports neither console messages nor requests.
function pageState() {
  const all = (selector, read) => [...document.querySelectorAll(selector)].map(read);
  return {
    path: location.pathname,
    readyState: document.readyState,
    position: all('.scrubber', (slider) => slider.getAttribute('aria-valuenow')),
    queued: all('[aria-busy]', (control) => control.cloneNode().outerHTML),
    notices: all('.notice, #failure', (notice) => notice.textContent),
    loaded: performance.getEntriesByType('resource').map(({ name }) => name),
  };
}

export async function launchWebkit() {
  // Holds the browser's storage and downloads.
  const home = mkdtempSync(join(tmpdir(), 'webkit-'));
  const display = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', '1280x1000x24', '-nolisten', 'tcp'], { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
  const [number] = await once(display.stdio[3], 'data');
  const port = await freePort();
  const env = { ...process.env, HOME: home, XDG_RUNTIME_DIR: home, DISPLAY: `:${String(number).trim()}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const driver = spawn('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], { env, stdio: 'ignore' });
  process.once('exit', () => [driver, display].forEach((program) => program.kill('SIGKILL')));
  const ask = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(60_000) });
    const { value } = await answer.json();
    if (value?.error) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  for (let tries = 0; ; tries++) {
    try {
      await ask('GET', '/status');
      break;
    } catch (error) {
      if (tries === 50) throw error;
      await new Promise((over) => setTimeout(over, 100));
    }
  }
  const { sessionId, capabilities } = await ask('POST', '/session', { capabilities: {} });
  const session = `/session/${sessionId}`;
  const run = (what, ...args) => ask('POST', `${session}/execute/sync`, { script: `return (${what}).apply(null, arguments)`, args });
  const resize = (size) => ask('POST', `${session}/window/rect`, size);
  await resize({ width: 1280, height: 900 });
  return {
    home,
    resize,
    version: `${capabilities.browserName} ${capabilities.browserVersion}`,
    // The driver may answer before the page has loaded.
    async open(url) {
      await ask('POST', `${session}/url`, { url });
      await this.until((url) => location.href === url && document.readyState === 'complete', url);
    },
    run,
    // Waits until the condition holds in the page.
    async until(what, ...args) {
      const end = Date.now() + 30_000;
      while (!(await run(what, ...args))) {
        if (Date.now() > end) throw new Error(`timed out waiting for ${what}\n${JSON.stringify(await run(pageState), null, 2)}`);
        await new Promise((over) => setTimeout(over, 100));
      }
    },
    async close() {
      await ask('DELETE', session).catch(() => {});
      for (const program of [driver, display]) {
        program.kill();
        await once(program, 'exit');
      }
      rmSync(home, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
