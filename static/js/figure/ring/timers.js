/** The thin rims that show how much of each server's time-out is left. They have their own layer, because they change while nothing
 * else does. */

import {DISC_RADIUS, RIM_RADIUS} from './disc.js';
import {arc, circle, group, transform} from './marks.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, Shot} from './types.js' */

/** The timers' rims. A server that counts votes shows those on its rim instead.
 * @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function timerShapes({servers}, {seats}) {
  return servers.flatMap(({id, timer, status, shelf}) => {
    if (timer === null || status === 'crashed' || shelf.votes) return [];
    const place = transform(seats[id], seats[id].r / DISC_RADIUS);
    const track = circle(RIM_RADIUS - 1, 'line tone-node', {'stroke-width': 3, opacity: 0.16});
    const left = timer > 0.005 ? arc(RIM_RADIUS - 1, 1 - timer, 1, 'node', 3) : null;
    return [group({key: id, class: 'timer slides', 'data-timer': id, transform: place}, [track, left])];
  });
}
