/** The parts of the picture that a message's label must not cover. */

import {labelsOf} from './labels.js';

/** Discs, crowns, shelves, faces and labels. @param {import('./types.js').Shot} shot @param {import('./types.js').Layout} layout */
export const takenBoxes = (shot, layout) => labelsOf(shot, layout).taken;
