// Where the time of the browser tests goes. Each process ends with a table of wall-clock seconds, with a row per test file.

// `load` is opening and leaving the page of a visit, `axe` is axe-core, and `other` is the test's own actions and waiting.
const PARTS = ['load', 'axe', 'other'];

const rows = new Map();
let row;
let since = 0;
let part;

// Starts a visit of the file that called the harness. Visits are sequential, so one clock serves them all.
export function startVisit() {
  const files = [...new Error().stack.matchAll(/([\w.-]+\.mjs):\d/g)].map(([, file]) => file);
  const file = files.find((file) => !['times.mjs', 'site.mjs'].includes(file)) ?? 'unknown';
  if (!rows.has(file)) rows.set(file, { visits: 0, load: 0, axe: 0, other: 0 });
  switchTo('load');
  row = rows.get(file);
  row.visits += 1;
}

export function endVisit() {
  switchTo(undefined);
}

// Charges `work` to a part of the current visit.
export async function timed(inner, work) {
  const outer = switchTo(part && inner);
  try {
    return await work();
  } finally {
    switchTo(outer);
  }
}

// Returns the previous part.
function switchTo(next) {
  const previous = part;
  const now = performance.now();
  if (previous) row[previous] += (now - since) / 1000;
  since = now;
  part = next;
  return previous;
}

export function printTimes() {
  if (rows.size === 0) return;
  const total = (row) => PARTS.reduce((sum, part) => sum + row[part], 0);
  const line = (file, cells) => file.padEnd(26) + cells.map((cell) => String(cell).padStart(8)).join('');
  const lines = [...rows].sort(([, a], [, b]) => total(b) - total(a)).map(([file, row]) =>
    line(file, [row.visits, ...[total(row), ...PARTS.map((part) => row[part])].map((seconds) => seconds.toFixed(1))]));
  console.log([line('file', ['visits', 'seconds', ...PARTS]), ...lines].join('\n'));
}
