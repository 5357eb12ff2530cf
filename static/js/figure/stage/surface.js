/** The positions and hit tests for everything that can be clicked or touched in the picture *Details*. */

import {leaders} from '../../core/leaders.js';
import {linkAt} from './links.js';
import {timerSpots} from './timer-spots.js';

/** @param {Record<string, {x: number, y: number}>} places @param {number} r */
const discs = (places, r) => Object.fromEntries(Object.entries(places).map(([id, {x, y}]) => [id, {x, y, r}]));

/** @param {import('./stage.js').Stage} stage after it has been laid out @returns {import('../stage-types.js').Surface} */
export function surfaceOf(stage) {
  const {box, board, messages, ctx} = stage;
  return {
    servers: discs(box.nodes, box.r),
    clients: discs(box.clients, box.clientR),
    middle: {x: box.cx, y: box.cy},
    hasMenuButton: !box.column,
    crownAt(x, y) {
      const under = stage.pointing.discAt(x, y + box.r, 0);
      return leaders(stage.shown?.view, ctx.lens).find(id => id === under);
    },
    rowAt(x, y) {
      const id = board.rowAt(x, y);
      return id ? {id, column: board.columnAt(x)} : null;
    },
    linkAt: (x, y, margin) => (box.column ? null : linkAt(box, x, y, margin)),
    messageAt: (x, y, margin) => messages.hit(x, y, margin),
    placeOfMessage: id => messages.placeOf(id),
    messages: () =>
      messages.figures
        .filter(({isPast}) => !isPast)
        .map(({id, m, pill, centre, x, y}) => ({id, m, ...(pill ? centre : {x, y})})),
    timers: () => timerSpots(ctx, box),
  };
}
