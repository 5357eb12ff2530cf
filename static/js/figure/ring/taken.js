/** The parts of the picture that a message and its label must not cover. */

import {clockBoxes} from './clocks.js';
import {labelsOf} from './labels.js';

/** Returns the bounding boxes of the servers with their crowns and cells, of the clients, of all labels, and of the clocks if
 * those are shown. @param {import('./types.js').Shot} shot @param {import('./types.js').Layout} layout @param {boolean} hasClocks */
export const takenBoxes = (shot, layout, hasClocks) =>
  layout.taken ?? [...labelsOf(shot, layout).taken, ...(hasClocks ? clockBoxes(shot, layout) : [])];
