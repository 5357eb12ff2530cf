/** The game that a learner has left unfinished, for *Continue*. */

import {progress} from './store.js';

/** @param {string} challenge `LESSON/STEP`, with which the game goes on; '' if it is over, or the learner has turned to a lesson */
export const rememberGame = challenge => progress.note('latest', 'place', {challenge, at: Date.now()});

/** The open challenge of the game that was played last, or '' if a lesson came later. */
export function challengeToContinue() {
  const {challenge} = progress.of('latest', 'place');
  return challenge && !progress.of('challenge', challenge).solved ? challenge : '';
}
