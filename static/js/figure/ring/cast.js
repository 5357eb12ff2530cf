/** The cast of a story, a claim or a lesson: what is chosen once for its whole run, so that no two frames disagree. A shot reads
 * the cast, and decides none of this again. */

import {clientsInCast} from './cast-clients.js';
import {coloursOf} from '../value-colours.js';
import {seatingOf} from './cast-seats.js';
import {outlineOf} from './cast-story.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Scene} from './shot.js' */

/**
 * @typedef {object} Cast
 * @property {string[]} clients by their places
 * @property {import('./types.js').Seating} seating
 * @property {import('../../lenses/shared/shelf-types.js').Colours} [colours]
 * @property {import('../../lenses/shared/shelf-types.js').Outline} [outline] for shelves of logs, which choose their columns from it
 */

/** @param {Ctx} ctx @param {Omit<Scene, 'cast'>} scene @returns {Cast} */
export function castOf(ctx, scene) {
  const clients = clientsInCast(ctx, scene);
  const colours = coloursOf(ctx, scene.view);
  const outline = ctx.lens.hasLogShelves ? outlineOf(ctx, scene.view, Boolean(colours?.beginsWithWrite)) : undefined;
  return {clients, colours, outline, seating: seatingOf(ctx, scene, clients)};
}
