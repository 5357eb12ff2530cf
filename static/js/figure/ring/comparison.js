/** Draws the comparison that decides: an arrow from the winner to the server that it beats, with words such as “zxid 1.7 > 1.6”. */

import {along, lengthOf, pathBehind, step} from './geometry.js';
import {group, stroke} from './marks.js';
import {around} from './placing.js';
import {routeOf} from './routes.js';
import {BOLD, LINE_EM, textShape, widthOf} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Label} from './placing.js' */
/** @import {Box, Layout, Shot} from './types.js' */

const HEAD_PX = 10;
/** The angle between the arrow's line and each side of its head, in radians. */
const HEAD_ANGLE = 0.55;

/** Returns the comparison's words, on its arrow if there is room, and otherwise near it.
 * @param {Shot} shot @param {Layout} layout @returns {Label[]} */
export function comparisonLabels({shelves: {comparison}}, layout) {
  const route = comparison ? routeOf(layout, comparison.from, comparison.to) : [];
  if (!comparison || !route.length) return [];
  const size = layout.sizes.valueType;
  const [width, height] = [widthOf(comparison.words, size, BOLD) + 4, LINE_EM * size];
  // The words would hide a short arrow, so they stand beside one between rows, and above any other.
  const dx = layout.isLined ? width / 2 + 2 * layout.sizes.disc : 0;
  const dy = !dx && lengthOf(route) < width + 4 * HEAD_PX ? -height : 0;
  const onArrow = [0.5, 0.4, 0.6, 0.3, 0.7].map(at => along(route, at)).map(({x, y}) => ({x: x + dx, y: y + dy}));
  const places = [...onArrow, ...around(onArrow[0], 0.3 * layout.sizes.disc, 16)];
  const shapes = [textShape(comparison.words, {size, weight: BOLD})];
  return [{key: 'comparison', kind: 'comparison', width, height, places, shapes}];
}

/** @param {Shot} shot @param {Layout} layout @param {Box[]} words that interrupt the line @returns {Shape[]} */
export function comparisonArrow({shelves: {comparison}}, layout, words) {
  const route = comparison ? routeOf(layout, comparison.from, comparison.to) : [];
  if (!comparison || !route.length) return [];
  const [near, tip] = [along(route, 0.95), along(route, 1)];
  const back = Math.atan2(near.y - tip.y, near.x - tip.x);
  const head = [step(tip, HEAD_PX, back - HEAD_ANGLE), tip, step(tip, HEAD_PX, back + HEAD_ANGLE)];
  const key = `${comparison.from} beats ${comparison.to}`;
  return [group({key, class: 'appears'}, [stroke(pathBehind(route, words), 'ink', 1.8), stroke(head, 'ink', 1.8)])];
}
