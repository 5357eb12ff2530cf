/** For those who begin in the middle of the course: the words that a lesson takes for granted can be touched in its sentences. */

import {addWords} from '../../core/terms.js';
import {progress} from '../progress/store.js';

/** A term, with the lesson and the step that explain it. @typedef {{term: string, lesson: string, step: number}} Assumed */

/** One Chinese character is also a part of many other words. */
const ONE_CHARACTER = /^\p{Script=Han}$/u;

/** Whether this visitor has come by its explanation. @param {Assumed} assumed */
function isMet({lesson, step}) {
  const {at, far, done} = progress.of('lesson', lesson);
  return done || (at !== '' && far >= step);
}

/** Adds the terms that this visitor has not met to those of the glossary, in the page's language.
 * @param {import('../../types.js').Ctx['i18n']} i18n @param {Assumed[]} assumed */
export async function addAssumedTerms(i18n, assumed) {
  const keys = assumed.filter(it => !isMet(it)).map(({term}) => `term.${term}`);
  if (!keys.length) return;
  await i18n.more('terms');
  addWords(Object.fromEntries(keys.map(key => [i18n.t(key), key]).filter(([word]) => !ONE_CHARACTER.test(word))));
}
