/** The way through the first edition of *Break it*, whose rounds are played in rooms, and the runs that were kept of it. */

import {BASE} from '../../core/base.js';
import {withWaitNotice} from '../../core/loading.js';
import {progress} from '../progress/store.js';
import {fetchLesson, openChallenge} from './source.js';

/** @import {Lesson} from './source.js' */

/** The address of a new room for a round's first challenge. @param {string} name */
async function openRound(name) {
  const lesson = await withWaitNotice(fetchLesson(name));
  return openChallenge(lesson, lesson.steps.find(step => step.challenge)?.id ?? '');
}

/** The address of what follows a challenge. @param {Lesson} lesson @param {string} id of its step */
export function nextRound(lesson, id) {
  const later = lesson.steps.slice(lesson.steps.findIndex(step => step.id === id) + 1).find(step => step.challenge);
  if (later) return openChallenge(lesson, later.id);
  return lesson.round && lesson.round.number < lesson.round.count
    ? openRound(lesson.after)
    : `${BASE}/lessons/break-it`;
}

/** Notes this room as the one in which a round was played. @param {string} name */
export const keepRun = name => progress.note('run', name, {address: location.pathname + location.hash});
