// Exports all work as the home page does (crates/shell/src/site/notebook.rs). That page may not be
// saved when the site goes away, and it leaves out the lessons that have been removed.

import { element, say } from './interface.js';

/** Makes a lesson save now. Returns whether it could. */
export const saveOpenLesson = () => dispatchEvent(new Event('lockstep-leaving', { cancelable: true }));

/** Like the page, it skips an entry that is not JSON. @type {(stored: Record<string, string>, course: string) => object} */
function wholeNotebook(stored, course) {
  const prefix = course ? `lockstep.course.${course}.` : 'lockstep.';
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
  return { lockstep: 1, course, lessons, journals };
}

function exportNotebook() {
  if (!saveOpenLesson()) {
    alert(say('Your latest changes on this page could not be saved, so the file lacks them. Export this page too, under “Save and export”.',
      '本页最近的修改未能保存，因此不在这个文件里。请再通过“保存与导出”单独导出本页。'));
  }
  const json = JSON.stringify(wholeNotebook({ ...localStorage }, document.documentElement.dataset.course ?? ''), null, 2);
  element('a', { download: 'lockstep-notebook.json', href: URL.createObjectURL(new Blob([json], { type: 'application/json' })) }).click();
}

export const exportButton = () => element('button', { className: 'btn small', onclick: exportNotebook }, say('Export my notebook', '导出我的笔记本'));
