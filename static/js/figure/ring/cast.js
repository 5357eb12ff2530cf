/** The cast of a story, a claim or a lesson: what is chosen once for its whole run, so that no two frames disagree. A shot reads
 * the cast, and decides none of this again. */

import {clientsInCast} from './cast-clients.js';
import {seatingOf} from './cast-seats.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Scene} from './shot.js' */

/**
 * @typedef {object} Cast
 * @property {string[]} clients by their places
 * @property {import('./types.js').Seating} seating
 */

/** @param {Ctx} ctx @param {Omit<Scene, 'cast'>} scene @returns {Cast} */
export function castOf(ctx, scene) {
  const clients = clientsInCast(ctx, scene);
  return {clients, seating: seatingOf(ctx, scene, clients)};
}
