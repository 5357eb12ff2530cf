/** Draws the band that encloses the servers of a majority. Its edge bends inwards to leave the other servers outside. */

import {curve, distance, pathOf, shares, step} from './geometry.js';
import {group, rectangle} from './marks.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, Point, Seat} from './types.js' */

const TURN = 2 * Math.PI;
/** The band's margin around a server of the majority, and its distance from other servers, in radii of a server's disc. */
const MARGIN = 1.52;
/** The angles, in radians, by which the band's edge may bend inwards to avoid a server. They are tried in this order. */
const BENDS = shares(26).map(share => 0.12 + 1.3 * share);

/** Returns the points that the band must leave outside, for a server that is not in the majority: a circle of `MARGIN` radii
 * around its disc, and the four corners of its card.
 * @param {Seat} seat @returns {Point[]} */
function cornersOf(seat) {
  const {left, top, right, bottom} = seat.card;
  const around = shares(12).map(share => step(seat, MARGIN * seat.r, share * TURN));
  return [...around, ...[left, right].flatMap(x => [top, bottom].map(y => ({x, y})))];
}

/** Returns the band's edge from one server of the majority to the next one clockwise, bent inwards by the angle `bend`.
 * @param {Seat} from @param {Seat} to @param {number} margin @param {number} bend */
function edgeOf(from, to, margin, bend) {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const [leaves, arrives] = [angle - TURN / 4 + bend, angle - TURN / 4 - bend];
  const [start, end] = [step(from, margin, leaves), step(to, margin, arrives)];
  const reach = distance(from, to) * (0.3 + 0.08 * bend);
  const points = curve([start, step(start, reach, angle + bend), step(end, -reach, angle - bend), end]);
  return {points, leaves, arrives, to};
}

/** Returns the least bent edge between two servers that leaves all the points in `outside` out of the band.
 * @param {Seat} from @param {Seat} to @param {number} margin
 * @param {Point[]} outside */
function edgePast(from, to, margin, outside) {
  if (!outside.length) return edgeOf(from, to, margin, 0);
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const turned = (/** @type {Point} */ {x, y}) => ({ahead: x * cos + y * sin, outwards: x * sin - y * cos});
  const isClear = (/** @type {number} */ bend) => {
    const edge = edgeOf(from, to, margin, bend).points.map(turned);
    return outside.map(turned).every(({ahead, outwards}) => {
      const beside = ahead > edge[0].ahead && edge.find(point => point.ahead >= ahead);
      return !beside || outwards > beside.outwards + margin / 6;
    });
  };
  return edgeOf(from, to, margin, BENDS.find(isClear) ?? BENDS[BENDS.length - 1]);
}

/** Returns the outline of the band around `members` when the servers are drawn in a ring.
 * @param {string[]} members @param {Layout} layout @returns {Point[]} */
export function bandOutline(members, {seats}) {
  const ids = Object.keys(seats);
  const margin = MARGIN * Math.max(...ids.map(id => seats[id].r));
  const places = ids.flatMap((id, i) => (members.includes(id) ? [i] : []));
  if (places.length === 1) return shares(24).map(share => step(seats[members[0]], margin, share * TURN));
  const edges = places.map((place, i) => {
    const next = places[i + 1] ?? places[0] + ids.length;
    const outsiders = [...ids, ...ids].slice(place + 1, next).flatMap(id => cornersOf(seats[id]));
    return edgePast(seats[ids[place]], seats[ids[next % ids.length]], margin, outsiders);
  });
  return edges.flatMap(({points, arrives, to}, i) => {
    const sweep = (((edges[(i + 1) % edges.length].leaves - arrives) % TURN) + TURN) % TURN;
    return [...points, ...shares(12).map(share => step(to, margin, arrives + share * sweep))];
  });
}

/** Returns the majority's band when the servers are drawn in rows. It covers the discs of `members`, and curves around other
 * servers between them. @param {string[]} members @param {Layout} layout @returns {Shape[]} */
function linedBand(members, {seats, geometry}) {
  const ids = Object.keys(seats);
  const inside = ids.filter(id => members.includes(id));
  return inside.flatMap((id, i) => {
    const {x, y, r} = seats[id];
    const margin = 1.45 * r;
    const drop = i + 1 < inside.length ? seats[inside[i + 1]].y - y : 0;
    const isJoined = inside[i + 1] === ids[ids.indexOf(id) + 1];
    const box = {left: x - margin, right: x + margin, top: y - margin, bottom: y + margin + (isJoined ? drop : 0)};
    const out = (geometry === 'phone' ? 1.7 : 2) * margin;
    const way = curve(
      [
        [0, 0],
        [-out, 0.1],
        [-out, 0.9],
        [0, 1],
      ].map(([dx, dy]) => ({x: x + dx, y: y + dy * drop})),
    );
    /** @type {Shape} */ const swing = ['path', {d: pathOf(way), class: 'swing', 'stroke-width': 0.35 * margin}];
    return [rectangle(box, margin, ''), ...(drop && !isJoined ? [swing] : [])];
  });
}

/** @param {string[]} members @param {Layout} layout @returns {Shape} */
export function bandShape(members, layout) {
  /** @type {Shape[]} */ const shapes = layout.isLined
    ? linedBand(members, layout)
    : [['path', {d: `${pathOf(bandOutline(members, layout))}z`}]];
  const key = `${members} ${Object.keys(layout.seats)} ${layout.isLined}`;
  return group({key, class: 'band appears', 'data-members': members.join(' ')}, shapes);
}
