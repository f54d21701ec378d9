// The combinations of language, theme and width, and which of them a page is checked in by default.

import { createHash } from 'node:crypto';
import { LANGUAGES, THEMES, WIDTHS } from './site.mjs';

export const COMBINATIONS = LANGUAGES.flatMap((language) => THEMES.flatMap((theme) => WIDTHS.map((width) => ({ language, theme, width }))));

// Depends on the English page's path alone, so a new page changes no other page's combination.
export function combinationOf(path) {
  return COMBINATIONS[createHash('sha256').update(path).digest().readUInt32BE() % COMBINATIONS.length];
}

export const translated = (path, language) => (language === 'en' ? path : `${language}/${path}`);
