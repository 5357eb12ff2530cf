/** Runs all checks over a film. A check gets each frame with those before it, and yields what is wrong with it: a text, or
 * `{about, what}` where later faults about the same thing would be no news. */

import {colours, columns, newest, presence, seats} from './check-cast.js';
import {band, comparison, crosses, crown, faces, loss, notes, pill, rim} from './check-marks.js';
import {ROW_CHECKS} from './check-row.js';
import {names, sentence} from './check-sentences.js';

export const CHECKS = {seats, presence, colours, columns, newest, band, rim, crown, pill, notes, loss, crosses, comparison, faces, names, sentence};

/** Each fault once, at the first frame that has it. @param {import('./camera.js').Frame[]} frames */
export function faultsOf(frames) {
  const faults = new Map();
  frames.forEach((frame, i) => {
    const earlier = frames.slice(0, i);
    const place = frame.phase === 'rests' ? frame.place : `${frame.place}, ${frame.phase}`;
    for (const [check, find] of Object.entries(frame.isRow ? ROW_CHECKS : CHECKS))
      for (const found of find(frame, earlier)) {
        const {what = found, about = what} = found;
        faults.getOrInsert(`${check} ${about}`, {check, what, place, sentence: frame.sentence});
      }
  });
  return [...faults.values()];
}
