/** What is kept of a solved round: progress, the final picture, and the report to a course or a class. */

import {postJson} from '../../core/api.js';
import {assigned} from '../progress/assigned.js';
import {rememberGame} from '../progress/games.js';
import {betterFinal} from '../progress/kinds.js';
import {progress} from '../progress/store.js';

/** @import {Turn} from './types.js' */
/** @import {Place} from './address.js' */

const REPORT_RETRY_MS = 3000;

/** @param {Turn} turn @param {Place} place */
export function noteSolved(turn, place) {
  const {lesson, step, next, number} = turn.round;
  progress.attempt('challenge', `${lesson}/${step}`, {solved: true}, assigned ? {journal: turn.journal} : undefined);
  if (assigned && next?.lesson !== lesson) progress.attempt('lesson', lesson, {done: true}, {answers: {}});
  if (number && !assigned) rememberGame(next ? `${next.lesson}/${next.step}` : '');
  noteFinal(turn, place);
}

/** An ending without a stamp is a miss, or comes after the win, as when the shop has been opened again.
 * @param {Turn} turn @param {Place} place */
export function noteFinal({scene, ending}, {lesson, step, moves, struck}) {
  if (!ending?.stamp) return;
  const final = {moves, scene, kind: ending.kind, stamp: ending.stamp};
  const name = `${lesson}/${step}`;
  const variant = struck ? 'struck' : 'played';
  progress.note('ending', name, {[variant]: betterFinal(final, progress.of('ending', name)[variant])});
}

/** With the rule, and without it. @param {string} lesson @param {string} step */
export function finalsAt(lesson, step) {
  const {played, struck} = progress.of('ending', `${lesson}/${step}`);
  return [played, struck].flatMap(it => (it ? [{...it, lesson, step, struck: it === struck}] : []));
}

/** Tries until the class has answered, and rejects with its refusal. The class replays the commands on the lesson's own
 * cluster, so it reads neither `config` nor `time`.
 * @param {string} group the id of the class @param {Turn} turn @param {() => void} onFailure @returns {Promise<void>} */
export async function reportToClass(group, turn, onFailure) {
  const {lesson, step} = turn.round;
  const trial = {lesson, step, journal: {config: {}, time: 0, ...turn.journal}};
  try {
    await postJson(`/api/classes/${encodeURIComponent(group)}/home`, trial);
  } catch (/** @type {any} */ error) {
    if (error.code && error.code !== 'challenge-judging') throw error;
    if (!error.code) onFailure();
    await new Promise(resolve => setTimeout(resolve, REPORT_RETRY_MS));
    await reportToClass(group, turn, () => {});
  }
}
