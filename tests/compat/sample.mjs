// Chooses what the default run opens in a browser. tests/stored_work opens every form of every
// lesson and playground natively, so a browser adds two things: the facts that only a page shows,
// and that a page reads its link, storage or file, which does not depend on who wrote them.

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const FORMS = ['link', 'embed', 'stored', 'notebook'];

const isPlayground = (path) => /^(zh\/)?play\//.test(path);

// Home and the laboratories have no cells. The others are the timeline's axis, "Try every order",
// exercises, notes, calls, earlier versions, "Follow the text", figures, goals, a terminal's values, and editors in a picture.
const needsBrowser = ([path, was]) =>
  !was.cells || was.byTime || was.orders || was.exercises || was.notes || was.calls || was.earlier || was.still
  || was.figures || was.linked || was.goals || was.values || (isPlayground(path) && was.cells.length > 0);

// A link has only a few of those facts, and an embedded run only its handles.
const HAS_FACTS = {
  link: (was) => !was.cells || was.sharesNotes || was.orders || was.linked,
  embed: (was) => was.linked,
  stored: () => true,
  notebook: () => true,
};

// What a form of a page is an example of. An embedded run looks the same on every kind of page.
// The native test compares the forks of every entry, so one example shows that they get tabs.
function kindsOf(form, [path, was], isAlone) {
  if (form === 'embed') return ['embed'];
  const page = isPlayground(path) ? 'playground' : path.replace(/lessons\/.*/, 'lessons');
  const kind = `${page} ${form}${isAlone ? '' : ' of several pages'}`;
  return was.runs && form !== 'link' ? [kind, `${kind} with forks`] : [kind];
}

// Takes the folders of all releases. Returns, for each, its entries by file name, without the forms
// and the pages that add nothing.
export function sample(folders) {
  const entries = folders.flatMap((folder) => readdirSync(folder)
    .filter((file) => file.endsWith('.json') && !file.includes('.notebook.')).sort()
    .map((file) => ({ folder, file, entry: JSON.parse(readFileSync(join(folder, file), 'utf8')), chosen: [] })));
  const items = entries.flatMap(({ entry, chosen }) => {
    const pages = Object.entries(entry.shown);
    return FORMS.filter((form) => entry[form]).flatMap((form) => pages.map((page) => ({
      form, page, chosen, kinds: kindsOf(form, page, pages.length === 1),
      isNeeded: needsBrowser(page) && HAS_FACTS[form](page[1]),
    })));
  });
  const covered = new Set(items.filter(({ isNeeded }) => isNeeded).flatMap(({ kinds }) => kinds));
  for (const item of items) {
    if (!item.isNeeded && item.kinds.every((kind) => covered.has(kind))) continue;
    for (const kind of item.kinds) covered.add(kind);
    item.chosen.push(item);
  }
  return entries.filter(({ chosen }) => chosen.length > 0).map(({ folder, file, entry, chosen }) => {
    const unused = FORMS.filter((form) => !chosen.some((item) => item.form === form));
    const shown = Object.entries(entry.shown).filter(([path]) => chosen.some(({ page }) => page[0] === path));
    const rest = Object.entries(entry).filter(([key]) => !unused.includes(key));
    return { folder, file, entry: { ...Object.fromEntries(rest), shown: Object.fromEntries(shown) } };
  });
}

// Writes entries of the sample to a folder that open.mjs can read. Their notebooks stay in place.
export function writeEntries(entries, target) {
  mkdirSync(target, { recursive: true });
  for (const { folder, file, entry } of entries) {
    const notebook = entry.notebook && relative(target, join(folder, entry.notebook));
    writeFileSync(join(target, file), JSON.stringify({ ...entry, notebook }));
  }
}
