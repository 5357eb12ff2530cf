/** Places labels, the texts and icons around the servers. Each label lists the positions that would suit it, and gets the first
 * that is free, so that labels never overlap. */

import {boxAround, clamp, overlaps, shares, step} from './geometry.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Box, Layout, Point, Seat} from './types.js' */

/**
 * @typedef {object} Label
 * @property {string} key the same for as long as it is the same label
 * @property {string} kind its class
 * @property {number} width
 * @property {number} height
 * @property {Shape[]} shapes around the origin
 * @property {Iterable<Point>} places for its middle, the best first. It is left out if none is free
 * @property {Point} [points] what it is about. An arrowhead points there if that is right over it
 * @property {string} [tone] of that arrowhead
 */

/** @typedef {Label & {middle: Point, box: Box}} Placed */

/** Labels may overlap vertically by this much, because a line of text does not fill its box. */
const SLACK_PX = 1;
const EDGE_PX = 6;

/** Yields `point`, and then points on ever wider circles around it, `pitch` apart.
 * @param {Point} point @param {number} pitch @param {number} circles */
export function* around(point, pitch, circles) {
  yield point;
  for (let i = 1; i <= circles; i++)
    for (const share of shares(6 * i).slice(1)) yield step(point, i * pitch, (share + 0.25) * 2 * Math.PI);
}

/** Returns positions for a label beside a server's disc, on the inside of the ring. In a crowded ring, only these are free.
 * @param {Seat} seat @param {number} width @param {number} height @param {Layout} layout @returns {Point[]} */
export function insideRing({x, y, r}, width, height, {hub, isLined}) {
  const inwards = Math.sign(hub.x - x) || -1;
  return isLined ? [] : [0, 1, -1].map(down => ({x: x + inwards * (1.32 * r + width / 2), y: y + 0.6 * down * height}));
}

/** @param {Label} label @param {Box[]} taken @param {Layout} layout @returns {Placed|null} */
function place(label, taken, layout) {
  const {width, height} = label;
  for (const {x, y} of label.places) {
    if (y < height / 2 || y > layout.height - height / 2) continue;
    const middle = {x: clamp(x, width / 2 + EDGE_PX, layout.width - width / 2 - EDGE_PX), y};
    const inner = boxAround(middle, width, height - 2 * SLACK_PX);
    if (!taken.some(box => overlaps(box, inner))) return {...label, middle, box: boxAround(middle, width, height)};
  }
  return null;
}

/** @param {Label[]} labels the most important first @param {Box[]} fixed what they must keep clear of @param {Layout} layout */
export function placeLabels(labels, fixed, layout) {
  const taken = [...fixed];
  return labels.flatMap(label => {
    const placed = place(label, taken, layout);
    if (placed) taken.push(placed.box);
    return placed ?? [];
  });
}
