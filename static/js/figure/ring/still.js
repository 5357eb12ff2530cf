/** Builds the shapes of one frame from a page's context. It needs no DOM. */

import {flightShapes} from './flights.js';
import {layOut} from './layout.js';
import {pictureShapes} from './picture.js';
import {sceneOf} from './position.js';
import {shotOf} from './shot.js';
import {timerShapes} from './timers.js';

/** @import {Ctx, Shown, View} from '../../types.js' */

/** @param {Ctx} ctx of one stage @param {Shown} shown with a view @param {number} width @param {number} height */
export function frameOf(ctx, shown, width, height) {
  const shot = shotOf(sceneOf(ctx, /** @type {View} */ (shown.view), shown.time));
  return {shot, layout: layOut(shot, width, height)};
}

/** @param {Ctx} ctx of one stage @param {Shown} shown with a view @param {number} width @param {number} height */
export function frameShapes(ctx, shown, width, height) {
  const {shot, layout} = frameOf(ctx, shown, width, height);
  return [...pictureShapes(shot, layout), ...timerShapes(shot, layout), ...flightShapes(ctx, shown, shot, layout)];
}
