// A configurable server of the built site, on loopback, which imitates other hosts and network faults.
//
//   const site = await host((path) => path.endsWith('.wasm') && { type: 'application/octet-stream' });
//
// `override` may change any response: `status`, `type` (`null` for none), `location`, `body`, `delay` in ms, `cut` to close the
// connection half way, and `file` to send another file. Assign `site.override` to replace it while the server runs.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename, extname, join } from 'node:path';
import { DIST, source } from './site.mjs';

const TYPES = {
  '.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.css': 'text/css', '.json': 'application/json', '.wasm': 'application/wasm',
  '.svg': 'image/svg+xml', '.webmanifest': 'application/manifest+json',
};

export async function host(override = () => undefined) {
  const site = { override };
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, 'http://host').pathname).slice(1);
    const other = site.override(path, request) || {};
    const name = other.file ?? (path === '' || path.endsWith('/') ? `${path}index.html` : path);
    const bytes = other.body ?? (await readFile(join(DIST, name)).catch(() => undefined));
    if (other.delay) await new Promise((over) => setTimeout(over, other.delay));
    const type = other.type === undefined ? TYPES[extname(name)] : other.type;
    response.writeHead(other.status ?? (bytes === undefined ? 404 : 200), {
      ...(type && { 'content-type': type }),
      ...(other.location && { location: other.location }),
      ...(bytes !== undefined && { 'content-length': Buffer.byteLength(bytes) }),
      'cache-control': 'no-cache',
    });
    if (!other.cut) return response.end(bytes);
    response.write(bytes.subarray(0, bytes.length / 2), () => response.destroy());
  });
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  site.url = `http://127.0.0.1:${server.address().port}/`;
  site.stop = () => {
    server.closeAllConnections();
    return new Promise((closed) => server.close(closed));
  };
  return site;
}

// The site's service worker, with its list of files reduced to `paths` and the assets that they name. Installing the whole site
// takes seconds, so only offline.test.mjs does.
export function serviceWorkerFor(paths) {
  const worker = source('sw.js');
  const list = worker.match(/const FILES = (\[[^\]]*\])/)[1];
  const files = JSON.parse(list).map((file) => file.slice('./'.length));
  const assetsIn = (text) => files.filter((file) => /\.\w+$/.test(file) && !file.endsWith('.html') && text.includes(basename(file)));
  const direct = assetsIn(paths.map(source).join());
  const indirect = assetsIn(direct.filter((file) => file.endsWith('.js')).map(source).join());
  const kept = files.filter((file) => [...paths, ...direct, ...indirect].includes(file));
  return worker.replace(list, JSON.stringify(kept.map((file) => `./${file}`)));
}
