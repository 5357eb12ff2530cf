/** Draws the thin arc around each server that shows how much of its timeout is left. The arcs have their own layer, because
 * they change while nothing else does. */

import {DISC_RADIUS, RIM_RADIUS} from './disc.js';
import {arc, circle, group, transform} from './marks.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, Shot} from './types.js' */

/** Returns the timer arc of each server. A server that is counting votes gets none, because its votes are shown in that place.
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
