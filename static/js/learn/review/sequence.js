/** A review is a few wrong predictions, each on its own page, and then the skills that are due. Only the address says
 * where one is in it: `?review=2&of=5`. */

import {fetchJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {duePredictions} from '../progress/guesses.js';
import {isDue, today} from '../progress/mastery.js';
import {progress} from '../progress/store.js';
import {nextLessonAddress} from './onward.js';

/** @import {Askable, Prediction} from '../progress/guesses.js' */
/** The `number`th question of a review, from 1. @typedef {{number: number, of: number}} Place */

export const MAX_PREDICTIONS = 5;
export const PRACTICE_ADDRESS = `${BASE}/practice?review`;

/** Without a connection, nothing can be asked. @returns {Promise<Askable>} */
export const fetchAskable = () => fetchJson('/review.json').catch(() => ({lesson: {}, topic: {}}));

/** @param {string} search of an address @returns {Place|null} null outside a review */
export function placeIn(search) {
  const query = new URLSearchParams(search);
  const read = (/** @type {string} */ name) =>
    Math.min(Math.max(Math.floor(Number(query.get(name))) || 1, 1), MAX_PREDICTIONS);
  return query.has('review') ? {number: read('review'), of: Math.max(read('review'), read('of'))} : null;
}

/** @param {Prediction} prediction @param {Place} place */
export const addressOf = ({kind, name, id}, {number, of}) =>
  `${BASE}/${kind === 'topic' ? 'topics' : 'lessons'}/${name}?review=${number}&of=${of}#${id}`;

/** What practice has for today: nothing once today's session is done, and else an exam's session or skills that are due. */
export function practiceToday() {
  const {exam, session} = progress.of('plan', 'exam');
  if (session.day === today() && session.asked.length >= session.of) return {daysToExam: 0, skills: 0};
  const skills = progress.names('skill').filter(name => isDue(progress.of('skill', name))).length;
  return {daysToExam: Math.max(0, exam - today()), skills};
}

/** The link to what follows a question, with the key of its words. The answer does not change it.
 * @param {Prediction} current @param {Place} place */
export async function linkAfterQuestion(current, {number, of}) {
  const isCurrent = (/** @type {Prediction} */ it) =>
    it.kind === current.kind && it.name === current.name && it.id === current.id;
  const next = number < of && duePredictions(await fetchAskable()).find(it => !isCurrent(it));
  if (next) return {href: addressOf(next, {number: number + 1, of}), key: 'review.next'};
  const {daysToExam, skills} = practiceToday();
  if (daysToExam || skills) return {href: PRACTICE_ADDRESS, key: 'review.practise'};
  const lesson = await nextLessonAddress();
  return lesson ? {href: lesson, key: 'review.lesson'} : {href: `${BASE}/lessons`, key: 'review.contents'};
}
