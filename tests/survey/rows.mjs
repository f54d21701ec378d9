// The survey's rows, and their ranking.

import { test } from 'node:test';

const WORDS = (process.env.WORDS ?? '').split(' ').filter(Boolean);

// Above this, ten times the input has cost clearly more than ten times the time. Shorter waits are too noisy to tell.
const GROWTH_MAX = 15;
const SECONDS_MIN = 0.05;

const rows = [];

export const record = (through, row) => rows.push({ through, ...row });

export function group(name, body) {
  if (WORDS.length === 0 || WORDS.every((word) => name.includes(word))) test(name, body);
}

// Adds a row. `measure` gives the seconds for an input of 1 or of 10 times the usual size.
export function sized(through, work, measure, sizes = [1, 10]) {
  group(`${through} ${work}`, async () => {
    const seconds = [];
    for (const size of sizes) seconds.push(await measure(size));
    record(through, { work, seconds });
  });
}

// Adds a row for work that has only one size.
export const fixed = (through, work, measure) => sized(through, work, measure, [1]);

export async function secondsOf(work) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

export function ranking() {
  const line = (usual, large, growth, through, work) => `${usual.padStart(8)} ${large.padStart(9)} ${growth.padStart(7)}  ${through.padEnd(8)} ${work}`;
  const lines = rows.toSorted((a, b) => b.seconds.at(-1) - a.seconds.at(-1)).map(({ through, work, seconds: [usual, large], remark }) => {
    const isSteep = large > SECONDS_MIN && large > GROWTH_MAX * usual;
    const growth = large ? `${(large / usual).toFixed(1)}${isSteep ? '!' : ' '}` : '';
    return line(usual.toFixed(3), large?.toFixed(3) ?? '', growth, through, remark ? `${work} (${remark})` : work);
  });
  return [line('usual, s', 'large, s', 'growth', 'through', 'work, at its usual size'), ...lines].join('\n');
}
