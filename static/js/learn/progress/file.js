/** The progress as a file, for another browser. */

import {orElse} from '../../core/keeping.js';
import {fromReleasedFile} from './released.js';
import {progress} from './store.js';

/** Why a file is not loaded. `lessons.progress.PROBLEM` is the sentence.
 * @typedef {'wrong'|'damaged'|'empty'|'newer'} Problem */

const VERSION = 2;
/** How a progress file begins, in any layout, and also below other text. */
const BEGINNING = /\{\s*"(version|tasks)"/;

/** It is ASCII, so that no editor's encoding changes it, and no cut splits a character. */
export const progressAsFile = () =>
  JSON.stringify({version: VERSION, tasks: Object.fromEntries(progress.entries())}).replace(
    /[^ -~]/g,
    it => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** @param {string} text @returns {import('./released.js').Entries|Problem} */
function entriesIn(text) {
  if (!text.trim()) return 'empty';
  const file = orElse(() => JSON.parse(text), undefined);
  if (file === undefined) return BEGINNING.test(text) ? 'damaged' : 'wrong';
  if (file?.version === 1 && file.lessons) return fromReleasedFile(file);
  if (file?.tasks?.constructor !== Object) return 'wrong';
  if (Number(file.version) === VERSION) return Object.entries(file.tasks);
  return file.version > VERSION ? 'newer' : 'wrong';
}

/** Merges the text of an exported progress file into the progress stored in this browser.
 * @param {string} text @returns {ReturnType<typeof progress['add']>|Problem} */
export function loadProgress(text) {
  const entries = entriesIn(text);
  if (typeof entries === 'string') return entries;
  return entries.length ? progress.add(entries) : 'empty';
}
