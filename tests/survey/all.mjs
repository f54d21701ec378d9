// `cargo xtask bench --survey`: times every feature through each interface, at its usual size and at ten times that.
// It needs an idle machine.

import { after } from 'node:test';
import './crates.mjs';
import './program.mjs';
import './pages.mjs';
import { ranking } from './rows.mjs';

after(() => console.log(ranking()));
