// The rows that crates/tools/bench measures, in CPU time.

import { bench } from './inputs.mjs';
import { group, record } from './rows.mjs';

for (const part of ['engines', 'worlds']) {
  group(`crate ${part}`, () => bench(part).forEach((row) => record('crate', row)));
}
