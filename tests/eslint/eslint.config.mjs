// ESLint's recommended rules, for `cargo xtask test eslint`. Paths are relative to the repository's root.

import js from '@eslint/js';
import globals from 'globals';

// Scripts that predate the linter. Nothing is added here.
const UNLINTED = [
  'tests/e2e/arrival.mjs', 'tests/e2e/arrival.test.mjs', 'tests/e2e/bench.mjs', 'tests/e2e/browser.mjs',
  'tests/e2e/chinese.test.mjs', 'tests/e2e/etcd.test.mjs', 'tests/e2e/all-pages.mjs', 'tests/e2e/faults.test.mjs',
  'tests/e2e/firefox.test.mjs', 'tests/e2e/harness.test.mjs', 'tests/e2e/home.test.mjs', 'tests/e2e/host.mjs',
  'tests/e2e/hosts.test.mjs', 'tests/e2e/ids.test.mjs', 'tests/e2e/autosave.test.mjs', 'tests/e2e/lab.test.mjs',
  'tests/e2e/lesson.test.mjs', 'tests/e2e/load.test.mjs', 'tests/e2e/long.test.mjs', 'tests/e2e/no-js.test.mjs',
  'tests/e2e/offline.test.mjs', 'tests/e2e/pages.test.mjs', 'tests/e2e/panic.test.mjs', 'tests/e2e/paste.test.mjs',
  'tests/e2e/pictures.test.mjs', 'tests/e2e/quick.test.mjs', 'tests/e2e/raft.test.mjs', 'tests/e2e/reading.test.mjs',
  'tests/e2e/search.test.mjs', 'tests/e2e/site.mjs', 'tests/e2e/speed.mjs', 'tests/e2e/export.test.mjs',
  'tests/e2e/theme-language.test.mjs', 'tests/e2e/walkthrough.test.mjs', 'tests/e2e/webkit.mjs', 'tests/e2e/webkit.test.mjs',
  'tests/lighthouse/pages.mjs', 'web/coming.js', 'web/lost.js', 'web/start.js', 'web/static/language.js', 'web/static/theme.js',
  'web/static/waiting.js', 'web/sw-dev.js', 'web/sw.js',
];

export default [
  { ignores: ['target/', 'dist/', ...UNLINTED] },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  // Tests run in Node, and pass functions to the page.
  { files: ['tests/**'], languageOptions: { globals: globals.node }, rules: { 'no-unused-vars': ['error', { ignoreRestSiblings: true }] } },
];
