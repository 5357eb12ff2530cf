/** The parts of the picture that a message's label must not cover. */

import {labelsOf} from './labels.js';

/** Returns the bounding boxes of the servers with their crowns and cells, of the clients, and of all labels.
 * @param {import('./types.js').Shot} shot @param {import('./types.js').Layout} layout */
export const takenBoxes = (shot, layout) => labelsOf(shot, layout).taken;
