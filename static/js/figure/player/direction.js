/** Works out what the stages should highlight for the current sentence of a recording, in a page or an embedded frame. */

import {holdsAnything} from '../board/held.js';
import {hasShelves} from '../choice.js';
import {directionOfLine} from './tape.js';

/** @param {import('./tape-player.js').TapePlayer} show @param {string[]} services those on stage
 * @param {import('../../types.js').View} firstView @returns {import('../stage/direction.js').Direction} */
export function directionIn({ctx, beat, beats, index, end}, services, firstView) {
  if (beat.direction || services.some(name => hasShelves(ctx.lenses.of(name)))) return directionOfLine(beat, firstView);
  return {focus: beat.focus, prefersBoard: holdsAnything(ctx, beats[index + 1]?.seq ?? end.seq)};
}
