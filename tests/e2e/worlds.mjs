// The worlds of the built site, and which pages belong to each. Nothing here names a world: each has a playground, and its pages
// load a part of the program with its name.
//
// With `WORLDS=nsq,stream` in the environment, the tests of each page and of each world cover only those worlds.

import assert from 'node:assert/strict';
import { lessons, pages, source } from './site.mjs';

export const ALL_WORLDS = pages().flatMap((path) => path.match(/^play\/([^/]+)\/$/)?.[1] ?? []);
assert.notEqual(ALL_WORLDS.length, 0, 'the site has no playground');

const selected = process.env.WORLDS ? process.env.WORLDS.split(',') : undefined;
for (const world of selected ?? []) assert.ok(ALL_WORLDS.includes(world), `WORLDS names ${world}, which has no playground`);

// The worlds under test.
export const WORLDS = selected ?? ALL_WORLDS;

// The world of an English page, or undefined for a page without one, such as the glossary.
export function worldOf(path) {
  const playground = path.match(/^play\/([^/]+)\//);
  if (playground) return playground[1];
  const parts = [...source(path).matchAll(/<link rel="part" href="[^"]*\/(\w+)-\w+\.wasm"/g)].map(([, name]) => name);
  return parts.find((name) => ALL_WORLDS.includes(name));
}

export const isUnderTest = (path) => !selected || selected.includes(worldOf(path));

const firstLessons = new Map(lessons().reverse().map((path) => [worldOf(path), path]));

// The path of a world's first lesson in the curriculum.
export function lessonOf(world) {
  assert.ok(firstLessons.has(world), `the world ${world} has no lesson`);
  return firstLessons.get(world);
}

export const isFirstLesson = (path) => firstLessons.get(worldOf(path)) === path;
