// The rows of `lockstep`, from its start to its exit.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after } from 'node:test';
import { fileURLToPath } from 'node:url';
import { decks, exercises, experiment, history, raft, solutions, solvedWork, starters, times } from './inputs.mjs';
import { fixed, secondsOf, sized } from './rows.mjs';

const WORK = mkdtempSync(join(tmpdir(), 'lockstep-survey-'));
after(() => rmSync(WORK, { recursive: true }));

const own = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

function written(path, text) {
  mkdirSync(dirname(join(WORK, path)), { recursive: true });
  writeFileSync(join(WORK, path), text);
  return path;
}

const lockstep = (args, code = 0) => secondsOf(() => {
  const { status, stdout, stderr } = spawnSync(process.env.LOCKSTEP, args.map(String), { cwd: WORK, encoding: 'utf8', maxBuffer: Infinity });
  assert.equal(status, code, `${stdout.slice(-1000)}${stderr.slice(-1000)}`);
});

for (const starter of starters) {
  sized('program', `experiment: ${starter.world}, 20 runs`, (size) => lockstep(['experiment', written('starter.md', experiment(starter, size))]));
}

for (const lesson of ['compaction', 'fair-shuffle', 'galloping', 'hashed-wheel', 'id-order', 'load-balancing', 'split-vote']) {
  fixed('program', `experiment: the lesson ${lesson}`, () => lockstep(['experiment', own(`lessons/${lesson}/en.md`)]));
}

for (const { exercise, text } of exercises) {
  fixed('program', `exercise: ${exercise}`, () => lockstep(['exercise', exercise, written('mine.go', text)]));
}

const OPENING = ['revisions', 'new-leader', 'snowflake-layout', 'hashed-wheel', 'inverted-index', 'fair-shuffle'];

// A course with two copies of each opening lesson, or twenty.
async function course(size) {
  const folder = `course-${size}`;
  rmSync(join(WORK, folder), { recursive: true, force: true });
  written(`${folder}/lockstep.toml`, 'title = "Survey"\n');
  for (const lesson of OPENING) {
    rmSync(join(WORK, 'copy'), { recursive: true, force: true });
    await lockstep(['new', 'copy', '--from', lesson]);
    times(2 * size, (at) => cpSync(join(WORK, 'copy/lessons', lesson), join(WORK, folder, 'lessons', `${lesson}-${at}`), { recursive: true }));
  }
  return folder;
}

for (const command of ['check', 'record', 'build']) {
  sized('program', `${command}: 12 lessons`, async (size) => lockstep([command, await course(size)]));
}

async function grade(solved, students) {
  rmSync(join(WORK, 'class'), { recursive: true, force: true });
  times(students, (at) => written(`class/${at}.json`, solvedWork(solved, `Student ${at}.`)));
  const seconds = await lockstep(['grade', 'class']);
  assert.match(readFileSync(join(WORK, 'grades.csv'), 'utf8'), /^0\.json,.*,[1-9]\d*,\r?$/m);
  return seconds;
}

sized('program', 'grade: 3 students, every challenge', (size) => grade(solutions.filter(({ exercise }) => !exercise), 3 * size));
sized('program', 'grade: 3 students, the exercises on timers', (size) => grade(exercises.filter(({ lesson }) => lesson === 'build-timers'), 3 * size));

sized('program', 'play: 5,000 puts', (size) => lockstep(['play', 'etcd', written('puts.txt', times(5000 * size, (at) => `put key/${at % 700} ${at}`).join('\n'))]));
sized('program', 'shuffle: 10,000 decks of 40', (size) => lockstep(['shuffle', written('decks.txt', decks(size))]));
sized('program', 'history: 5,000 operations', (size) => lockstep(['history', written('history.json', history(size))]));

sized('program', 'raft: 10 seeds', (size) => {
  written('raft/raft.go', raft);
  return lockstep(['raft', 'raft', '--scenario', 'elections', '--seeds', 10 * size]);
});

sized('program', 'clients: 30 runs', (size) => lockstep(['clients', own('crates/systems/clients/lab/src/go/mains/bug-registration.go'), '--runs', 30 * size], 1));
