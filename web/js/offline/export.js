// Exports all work as the home page does (crates/site/shell/src/site/all_work.rs). That page may not be
// saved when the site goes away, and it leaves out the lessons that have been removed.

import { element, say } from './interface.js';
import { getLarge } from './large.js';

/** Makes a lesson save now. Returns whether it could. */
export const saveOpenLesson = () => dispatchEvent(new Event('lockstep-leaving', { cancelable: true }));

/** The entries that go into the file as they are, unless they are part of a lesson's work. */
const OTHER_ENTRY = /^(?:track|last|(?:before|aside|view|progress|typed|former-notes|unread-notes|unread-work|followed|notebook|notebook-versions)\..+)$/;
const PREFERENCES = ['theme', 'lang', 'slash', 'reading', 'still'];
/** In JSON, the two lines that stand for an imported file: see crates/site/page-model/src/work/files.rs. */
const SHELVED_FILE = /# shelved (\d+)\\n[^\\"]*/g;

/** @param {string} course */
const keyPrefix = (course) => (course ? `lockstep.course.${course}.` : 'lockstep.');

/** @type {(json: string, course: string) => Promise<string>} */
async function withFiles(json, course) {
  const files = new Map();
  for (const [, id] of json.matchAll(SHELVED_FILE)) files.set(id, await getLarge(`${keyPrefix(course)}file.${id}`));
  return json.replace(SHELVED_FILE, (lines, id) => JSON.stringify(files.get(id))?.slice(1, -1) ?? lines);
}

/** Like the page, it skips an entry that is not JSON. @type {(stored: Record<string, string>, course: string) => object} */
function allWork(stored, course) {
  const prefix = keyPrefix(course);
  const keys = Object.keys(stored).filter((key) => key.startsWith(prefix));
  const ids = keys.flatMap((key) => key.slice(prefix.length).match(/^(?:work|answers|notes)\.(.+)/)?.[1] ?? []);
  const [lessons, journals] = /** @type {Record<string, object>[]} */ ([{}, {}]);
  for (const id of new Set(ids)) {
    const text = (/** @type {string} */ slot) => stored[`${prefix}${slot}.${id}`];
    const read = (/** @type {string} */ slot) => {
      try {
        return JSON.parse(text(slot)) ?? undefined;
      } catch {
        return undefined;
      }
    };
    const { versions, ...work } = read('work') ?? {};
    const extras = Object.fromEntries(['before', 'aside', 'view'].map((slot) => [slot, text(slot)]));
    if (work.lesson === id) lessons[id] = { work, progress: read('progress'), versions, extras };
    const [answers, notes] = [read('answers')?.match?.(/[^\n]+/g) ?? undefined, read('notes')];
    if (answers || notes) journals[id] = { answers, notes };
  }
  const entries = Object.fromEntries(PREFERENCES.map((name) => [name, stored[`lockstep.${name}`]]));
  for (const key of keys) {
    const name = key.slice(prefix.length);
    const [, slot, id] = name.match(/^(.*?)\.(.+)/) ?? [];
    const isInWork = lessons[id] && ['before', 'aside', 'view', 'progress'].includes(slot);
    if (OTHER_ENTRY.test(name) && !isInWork) entries[name] ??= stored[key];
    if (slot === 'work' && !lessons[id]) entries[`unread-work.${id}`] = stored[key];
  }
  return { lockstep: 1, course, lessons, journals, entries };
}

async function exportWork() {
  if (!saveOpenLesson()) {
    alert(say('Your latest changes on this page could not be saved, so the file lacks them. Export this page too, under “Save and export”.',
      '本页最近的修改未能保存，因此不在这个文件里。请再通过“保存与导出”单独导出本页。'));
  }
  const { course = '' } = document.documentElement.dataset;
  const json = await withFiles(JSON.stringify(allWork({ ...localStorage }, course), null, 2), course);
  element('a', { download: 'lockstep-work.json', href: URL.createObjectURL(new Blob([json], { type: 'application/json' })) }).click();
}

export const exportButton = () => element('button', { className: 'btn small', onclick: exportWork }, say('Export my work', '导出我的进度'));
