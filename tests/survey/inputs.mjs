// The survey's inputs. Each takes a size, which is 1 or 10.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

export const bench = (part) => JSON.parse(execFileSync(process.env.BENCH, ['--survey', part], { maxBuffer: Infinity }));

export const { starters, solutions } = bench('inputs');
export const exercises = solutions.filter(({ exercise }) => exercise);

export const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));

// A seeded source of whole numbers below a bound.
function randomBelow() {
  let state = 7;
  return (bound) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
}

const notebookOf = (world, blocks) => `---\nformat: 1\nworld: ${world}\n---\n# Survey\n\n${blocks.join('\n\n')}\n`;

// What **Make this an experiment** gives after a playground's first starter.
export function experiment({ world, commands, metric }, size) {
  const fields = `run:\n${commands.trim().replaceAll(/^/gm, '  ')}\nmeasure: ${metric}\nover: ${20 * size} seeds\nerrors: ignore`;
  return notebookOf(world, [`\`\`\`\`experiment #survey\nA starter.\n${fields}\n\`\`\`\``]);
}

// Text and cells in turn, 90 blocks in all.
export const notebook = (size) => notebookOf('etcd', times(45 * size, (at) =>
  `Step ${at} writes **one** key, and reads it back.\n\n\`\`\`etcdctl #step-${at}\nput key/${at % 20} ${at}\nget key/${at % 20}\n\`\`\``));

export function decks(size) {
  const below = randomBelow();
  const deck = () => times(40, (card) => [below(1e9), card]).sort(([a], [b]) => a - b).map(([, card]) => card).join(' ');
  return times(10_000 * size, deck).join('\n');
}

// Five clients overlap on each of 20 registers in turn.
export function history(size) {
  const round = (at) => ['invoke', 'ok'].flatMap((type) => times(5, (process) =>
    JSON.stringify({ process, type, key: at % 20, ...(process < 2 ? { f: 'write', value: 2 * at + process } : { f: 'read', value: type === 'ok' ? 2 * at : null }) })));
  return times(1000 * size, round).flat().join('\n');
}

export function trace(size) {
  const below = randomBelow();
  return JSON.stringify(times(5000 * size, (at) => ({
    traceId: 'b2', id: (at + 1).toString(16), parentId: at > 0 ? (below(at) + 1).toString(16) : undefined, name: `op ${at % 50}`,
    timestamp: 1e15 + at * 10, duration: 2e6 - at * 20, localEndpoint: { serviceName: `service-${at % 12}` },
  })));
}

// It only elects leaders.
export const raft = readFileSync(new URL('../../crates/algorithms/raft/lab/src/go/example.go', import.meta.url), 'utf8');

const transfer = (session, from, to) => `program ${session} {
BEGIN;
SELECT balance FROM accounts WHERE id = ${from};
UPDATE accounts SET balance = balance - 10 WHERE id = ${from};
UPDATE accounts SET balance = balance + 10 WHERE id = ${to};
SELECT balance FROM accounts WHERE id = ${to};
COMMIT;
}`;

export const transfers = `CREATE TABLE accounts (id INT PRIMARY KEY, balance INT);
INSERT INTO accounts VALUES (1, 50), (2, 50), (3, 50);
${transfer('A', 1, 2)}
${transfer('B', 3, 1)}`;

// The export of a student who has solved these challenges. `remark` makes each program their own.
export function solvedWork(solved, remark) {
  const attempt = ({ id, exercise, text }) => {
    const own = `${text.trimEnd()}\n${exercise ? `// ${remark}\n` : ''}`;
    return { id, text: own, accepted: own, hints: 0, tries: 1, solved: true };
  };
  const lessons = Object.entries(Object.groupBy(solved, ({ lesson }) => lesson)).map(([lesson, own]) =>
    [lesson, { work: { lesson, version: '', cells: [], answers: [], attempts: own.map(attempt), branches: [], branch: 0, position: 0 } }]);
  return JSON.stringify({ lockstep: 1, course: '', lessons: Object.fromEntries(lessons) });
}
