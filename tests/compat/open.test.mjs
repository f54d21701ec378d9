// What people had stored when an earlier release was current: every link, all kept work and every notebook opens whole. See
// README.md for what the files hold.
//
// Texts, answers and solved challenges are there word for word. The run stands where it stood and says the same, or the page
// names a command that answers otherwise now.

import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, test } from 'node:test';
import assert from 'node:assert/strict';
import { address, settled, visit } from '../e2e/site.mjs';

const HERE = new URL('.', import.meta.url);
const AT_ONCE = 4; // pages side by side
const AT_REST = 30_000; // ms without a change: the page has done what it will do. Only a failure waits for it
const PATIENCE = 300_000; // ms, where several pages share a slow machine
const BLOCKED = /Service Worker registration blocked/; // a browser of its own for each has no use for one

// What a page shows, by its kind.
const READ = {
  lesson: (page) => page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const slider = document.querySelector('.timeline');
    const said = (within, words) => all(within).filter((block) => words.test(block.innerText)).length;
    return {
      position: Number(slider.getAttribute('aria-valuenow')),
      words: document.querySelector('.stage .description [role=status]').innerText,
      texts: all('textarea, input:not([type=radio], [type=checkbox], [type=file])').map((field) => field.value),
      chosen: all('.predict input[type=radio]:checked').map((radio) => radio.value),
      answered: said('.predict', /^(answered|已回答)/m),
      solved: said('.challenge', /^(solved|已解决)/m),
      changed: all('.about-work li code').map((code) => code.textContent),
    };
  }),
  laboratory: (page) => page.evaluate(() => ({
    settings: [...document.querySelectorAll('input, select, textarea')].map((field) =>
      field.type === 'checkbox' ? String(field.checked) : field.value),
    words: [...document.querySelectorAll('[role=img]')].map((picture) =>
      picture.getAttribute('aria-label') ?? picture.querySelector('title')?.textContent),
  })),
  home: (page) => page.evaluate(() => ({
    theme: getComputedStyle(document.documentElement).colorScheme,
    begun: document.querySelectorAll('li [role=img][aria-label$="under way"], li [role=img][aria-label$="进行中"]').length,
  })),
};

// What is missing, in words. `way` is how it came: a link brings a run, and a file no theme.
const MISSING = {
  lesson(was, now, way) {
    const missing = [];
    const texts = [...now.texts];
    const take = (list, value) => {
      const at = list.indexOf(value);
      if (at >= 0) list.splice(at, 1);
      return at >= 0;
    };
    if (way !== 'link') {
      for (const { text } of was.cells.filter(({ mine }) => mine)) if (!take(texts, text)) missing.push(`the text ${text}`);
      const chosen = [...now.chosen];
      for (const { answer } of was.answers) if (!take(chosen, answer) && !take(texts, answer)) missing.push(`the answer ${answer}`);
      for (const done of ['answered', 'solved']) if (now[done] < was[done]) missing.push(`${done}: ${now[done]} of ${was[done]}`);
    }
    const stands = now.position === was.position && now.words === was.words;
    if (!stands && now.changed.length === 0) missing.push(`the run at ${was.position}: ${was.words}; it is at ${now.position}: ${now.words}`);
    return missing;
  },
  laboratory(was, now) {
    const settings = was.settings.filter(({ value }) => !now.settings.includes(value));
    return [...settings.map(({ name }) => name), ...was.words.filter((words) => !now.words.includes(words))];
  },
  home(was, now, way) {
    return ['begun', ...(way === 'stored' ? ['theme'] : [])].filter((key) => now[key] !== was[key]);
  },
};

const kind = (path) => (/lessons\/./.test(path) ? 'lesson' : /lab\/./.test(path) ? 'laboratory' : 'home');

// Looks until nothing is missing, or nothing changes any more.
async function opensWhole(page, path, was, way) {
  for (let last = '', since = Date.now(); ;) {
    const keep = page.getByRole('button', { name: /^(Keep mine|保留我的)$/ });
    if (await keep.count()) await keep.first().click();
    const now = await READ[kind(path)](page);
    const missing = MISSING[kind(path)](was, now, way);
    if (missing.length === 0) return;
    if (JSON.stringify(now) !== last) [last, since] = [JSON.stringify(now), Date.now()];
    assert.ok(Date.now() - since < AT_REST, `${path || 'home'} lacks ${missing.join('; ')}`);
    await page.waitForTimeout(50);
  }
}

for (const release of readdirSync(HERE, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
  const folder = new URL(`${release.name}/`, HERE);
  const files = readdirSync(folder).filter((file) => file.endsWith('.json') && !file.includes('.notebook.'));
  describe(`stored with ${release.name}`, { concurrency: AT_ONCE }, () => {
    for (const file of files) {
      const browser = JSON.parse(readFileSync(new URL(file, folder), 'utf8'));
      const pages = Object.entries(browser.shown);
      for (const way of ['link', 'stored', 'notebook'].filter((way) => browser[way])) {
        test(`${file.replace('.json', '')}: ${way}`, () => {
          const [first] = pages[0];
          const options = { patience: PATIENCE, serviceWorkers: 'block', expected: [BLOCKED], stored: way === 'stored' ? browser.stored : {} };
          return visit(first + (way === 'link' ? browser.link : ''), options, async (page) => {
            if (way === 'notebook') {
              const chosen = page.locator('.take input[type=file], .notebook input[type=file]');
              await chosen.setInputFiles(fileURLToPath(new URL(browser.notebook, folder)));
            }
            await opensWhole(page, first, pages[0][1], way);
            for (const [path, was] of pages.slice(1)) {
              await page.goto(await address(path));
              await settled(page);
              await opensWhole(page, path, was, way);
            }
          });
        });
      }
    }
  });
}
