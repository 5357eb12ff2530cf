/** Builds the shapes of one frame of the row from a page's context. It needs no DOM. */

import {flightShapes} from '../ring/flights.js';
import {layOut} from './layout.js';
import {pictureShapes} from './picture.js';
import {readShot} from './shot.js';

/** @import {Ctx, Shown, View} from '../../types.js' */

/** The row's shot as the ring's messages read it: they need only its servers.
 * @param {import('./shot.js').Shot} shot @returns {import('../ring/types.js').Shot} */
export function forMessages(shot) {
  const order = {servers: shot.order, clients: []};
  return {
    ...shot,
    picture: 'ring',
    clients: [],
    majority: null,
    seating: {corners: order, stacked: order, rows: order},
  };
}

/** @param {Ctx} ctx of one stage @param {Shown} shown with a view @param {number} width @param {number} height */
export function frameOf(ctx, shown, width, height) {
  const {shot} = readShot(ctx, /** @type {View} */ (shown.view), shown.time);
  return {shot, layout: layOut(shot, width, height)};
}

/** @param {Ctx} ctx of one stage @param {Shown} shown with a view @param {number} width @param {number} height */
export function frameShapes(ctx, shown, width, height) {
  const {shot, layout} = frameOf(ctx, shown, width, height);
  return [
    ...pictureShapes(shot, layout).filter(it => it !== null),
    ...flightShapes(ctx, shown, forMessages(shot), layout),
  ];
}
