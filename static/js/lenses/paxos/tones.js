/** The values that the buttons of Paxos propose, which are names of colours, and the colour in which a shelf draws a
 * value. */

import {COLOUR_WORDS, namedHue} from '../values.js';

/** @import {Tone} from '../shared/shelf-types.js' */

/** Each value is drawn in the colour that it names. Red and green are not used, because in the picture they mean loss
 * and agreement. */
export const VALUES = ['purple', 'blue', 'orange', 'navy'];

/** @type {Record<string, Tone>} */
const TONES = {discover: 'purple', forward: 'blue', append: 'stake'};

/** Returns the colour in which a value is drawn. A value that names a colour which shelves lack, such as “red”, gets the
 * plain text colour, so that its colour does not contradict it. Any other text gets purple or blue.
 * @param {string} value @returns {Tone} */
export function toneOf(value) {
  const hue = namedHue(value);
  if (hue) return TONES[hue] ?? 'ink';
  return [...String(value)].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % 2 ? 'purple' : 'blue';
}

/** A value's colour follows from its text, and so is the same in every story. @type {import('../shared/shelf-types.js').Colours} */
export const COLOURS = {names: COLOUR_WORDS.filter(word => /^\w+$/.test(word)), ofName: toneOf};
