/** The band around the majority that has decided. It narrows to stay clear of other servers and their tags.
 * Where that is not enough, each member is marked by itself. */

import {textWidth} from '../../core/widths.js';
import {areaOf, distanceTo} from './labels.js';
import {tagType} from './tag.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout} from './layout.js' */
/** @import {Taken} from './tracks.js' */
/** @import {Point} from './wall.js' */

/** In radii of a disc: how far it reaches around a member; how far between two, the widest first; and how far it stays from others. */
const REACH = 1.42,
  WAISTS = [REACH, 1, 0.6, 0.3],
  GAP = 0.4;
/** Among more servers, a band always passes too near to one that it leaves out. */
const MOST_SERVERS = 5;
/** An edge is tried at this many points. */
const EDGE_POINTS = 24;

/** @param {Point} a @param {Point} b @param {number} share @returns {Point} */
const between = (a, b, share) => ({x: a.x + share * (b.x - a.x), y: a.y + share * (b.y - a.y)});

/** The centres of the discs stand on a circle, so a band through some of them can reach another only with an edge.
 * @param {Layout} box @param {Point[]} corners @param {Point[]} others @param {Taken[]} tags of those others
 * @returns {number} from the edges to the nearest of these, in radii */
function clearance({r}, corners, others, tags) {
  const edges = corners.flatMap((a, i) =>
    Array.from({length: EDGE_POINTS}, (_, k) => between(a, corners[(i + 1) % corners.length], k / EDGE_POINTS)),
  );
  const gaps = edges.flatMap(at => [
    ...others.map(({x, y}) => Math.hypot(x - at.x, y - at.y) - r),
    ...tags.map(tag => distanceTo(at, areaOf(tag))),
  ]);
  return Math.min(...gaps) / r;
}

/** The middle of the band, or else the nearest place towards the ring's middle at which the words cover nothing.
 * @param {Layout} box @param {Point} middle @param {{w: number, h: number}} size @param {Taken[]} taken @returns {Taken|undefined} */
function wordsPlace({cx, cy, r, nodes}, middle, size, taken) {
  const isFree = (/** @type {Taken} */ it) =>
    Object.values(nodes).every(disc => distanceTo(disc, areaOf(it)) > 1.1 * r) &&
    taken.every(({x, y, w, h}) => Math.abs(x - it.x) > (w + it.w) / 2 || Math.abs(y - it.y) > (h + it.h) / 2);
  return [0, 0.25, 0.5, 0.75, 1]
    .map(share => ({...between(middle, {x: cx, y: cy}, share), ...size, r: 0}))
    .find(isFree);
}

/** @param {import('../story/types.js').Band|null|undefined} band @param {Layout} box @param {string} words
 * @param {Record<string, Taken[]>} tags by server @param {Taken[]} labels @returns {{shapes: Shape[], written: Taken[]}} */
export function bandShapes(band, box, words, tags, labels) {
  const ids = Object.keys(box.nodes);
  const members = ids.filter(id => band?.members.includes(id));
  if (!members.length || !box.ring || box.column) return {shapes: [], written: []};
  const others = ids.filter(id => !members.includes(id));
  const [corners, outside] = [members, others].map(some => some.map(id => box.nodes[id]));
  const theirTags = others.flatMap(id => tags[id] ?? []);
  const free = ids.length <= MOST_SERVERS ? clearance(box, corners, outside, theirTags) : 0;
  const waist = WAISTS.find(it => it + GAP <= free);
  const isWhole = waist !== undefined;
  const points = corners.map(({x, y}) => `${x} ${y}`);
  /** @type {[d: string, radii: number][]} */
  const parts = [[points.map(at => `M${at}h0`).join(''), REACH]];
  if (isWhole) parts.push([`M${points.join('L')}Z`, waist]);
  const paths = (/** @type {string} */ look, /** @type {number} */ less) =>
    parts.map(([d, radii]) => ['path', {class: look, d, 'stroke-width': 2 * (radii * box.r - less)}]);
  const type = tagType(box);
  const mean = (/** @type {'x'|'y'} */ axis) => corners.reduce((sum, at) => sum + at[axis], 0) / corners.length;
  const middle = isWhole ? {x: mean('x'), y: mean('y')} : {x: box.cx, y: box.cy};
  const place = wordsPlace(box, middle, {w: textWidth(words, type), h: type}, [
    ...Object.values(tags).flat(),
    ...labels,
  ]);
  return {
    shapes: [
      [
        'g',
        {key: `${members}`, class: isWhole ? 'whole' : 'apart'},
        ...paths('edge', 0),
        ...paths('', 1.5),
        place ? ['text', {x: place.x, y: place.y, 'font-size': type}, words] : null,
      ],
    ],
    written: place ? [place] : [],
  };
}
