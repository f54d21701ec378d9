// The program from the archive of `cargo xtask package --dev`, unpacked into an empty folder. It runs with an empty
// PATH and home, so it cannot find a toolchain.

import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const ARCHIVES = fileURLToPath(new URL('../../target/package-dev', import.meta.url));

/** The working directory of every command. */
export const WORK = mkdtempSync(join(tmpdir(), 'lockstep-package-'));
after(() => rmSync(WORK, { recursive: true }));

/**
 * Unpacks the archive whose name matches, and returns the one folder in it.
 * @param {RegExp} pattern
 */
export function unpack(pattern) {
  const archive = readdirSync(ARCHIVES).find((name) => pattern.test(name));
  const folder = mkdtempSync(join(WORK, 'unpacked-'));
  execFileSync('tar', ['-xf', join(ARCHIVES, archive), '-C', folder]);
  assert.deepEqual(readdirSync(folder), [archive.replace('.tar.gz', '')]);
  return join(folder, readdirSync(folder)[0]);
}

export const UNPACKED = unpack(/^lockstep-\d/);
const PROGRAM = join(UNPACKED, 'lockstep');
const ENV = { PATH: '', HOME: mkdtempSync(join(WORK, 'empty-')) };

/**
 * Runs a command to its end, checks its exit code, and returns all that it printed.
 * @param {string} line the arguments, separated by spaces
 * @param {{ code?: number, input?: string }} [options]
 */
export function lockstep(line, { code = 0, input } = {}) {
  const { status, stdout, stderr } = spawnSync(PROGRAM, line.split(' '), { cwd: WORK, env: ENV, input, encoding: 'utf8', timeout: 120_000 });
  assert.equal(status, code, `lockstep ${line}: ${stdout}${stderr}`);
  assert.doesNotMatch(stderr, /panicked/);
  return stdout + stderr;
}

/**
 * Starts a server on a free port, and stops it when the test ends.
 * @param {import('node:test').TestContext} t
 * @param {string[]} args
 * @param {Record<string, string>} [env]
 * @returns {Promise<{ url: string, printed: (text: string) => Promise<unknown> }>}
 */
export async function start(t, args, env = {}) {
  const server = spawn(PROGRAM, [...args, '--port', '0'], { cwd: WORK, env: { ...ENV, ...env } });
  const exited = once(server, 'exit');
  t.after(() => {
    server.kill();
    return exited;
  });
  let output = '';
  for (const stream of [server.stdout, server.stderr]) stream.on('data', (data) => { output += data; });
  const [url] = await until(() => output.match(/http:\/\/127\.0\.0\.1:\d+\//), () => `no address in: ${output}`);
  return { url, printed: (text) => until(() => output.includes(text), () => `no "${text}" in: ${output}`) };
}

/**
 * Waits for a truthy value, and returns it.
 * @template T
 * @param {() => T} get
 * @param {() => string} complaint
 */
export async function until(get, complaint) {
  for (let tries = 0; tries < 1500; tries += 1) {
    const value = get();
    if (value) return value;
    await sleep(20);
  }
  assert.fail(complaint());
}

/** @param {string} path */
export const read = (path) => readFileSync(join(WORK, path), 'utf8');

/**
 * @param {string} path
 * @param {string} text
 * @param {import('node:fs').WriteFileOptions} [options]
 */
export function write(path, text, options) {
  mkdirSync(dirname(join(WORK, path)), { recursive: true });
  // As an editor saves, so that a server never sees the file empty.
  writeFileSync(join(WORK, `${path}~`), text, options);
  renameSync(join(WORK, `${path}~`), join(WORK, path));
}
