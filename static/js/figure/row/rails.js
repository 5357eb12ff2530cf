/** Draws a quorum as a rail behind its client, with a tab around each replica that has answered in time. */

import {between, distance, round} from '../ring/geometry.js';
import {group, rectangle} from '../ring/marks.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Point} from '../ring/types.js' */
/** @import {Layout, Place} from './layout.js' */
/** @import {Side} from './model.js' */

/** A tab's width, as a share of the step between servers. The two differ, so that both edges show where they overlap. */
const TAB_SHARES = {w: 0.94, r: 0.85};
/** A tab this near to the end of its rail, in the same unit, reaches that end. */
const LEAST_LEDGE = 0.13;
const CORNER_PX = 26;

/** Returns the left and right edge of each run of neighbours. @param {string[]} ids @param {Side} side @param {Layout} layout */
function tabsOf(ids, side, {seats, step}) {
  const half = (TAB_SHARES[side] * step) / 2;
  /** @type {{left: number, right: number}[]} */ const tabs = [];
  for (const x of ids.flatMap(id => seats[id]?.x ?? []).sort((a, b) => a - b)) {
    const last = tabs.at(-1);
    if (last && x - half - last.right < step / 2) last.right = x + half;
    else tabs.push({left: x - half, right: x + half});
  }
  return tabs;
}

/** Returns the corners of a rail. It reaches over its client, its tabs and the `spanned` servers.
 * @param {Place} place @param {string[]} ids @param {string[]} spanned @param {Layout} layout @returns {Point[]} */
export function outlineOf({client: {side}, box}, ids, spanned, layout) {
  const {outer, inner, end} = layout.bands[side];
  const all = [box, ...tabsOf([...ids, ...spanned], side, layout)];
  const [left, right] = [Math.min(...all.map(it => it.left)), Math.max(...all.map(it => it.right))];
  const flush = (/** @type {number} */ x) =>
    [left, right].find(it => Math.abs(it - x) < LEAST_LEDGE * layout.step) ?? x;
  const tabs = tabsOf(ids, side, layout).map(tab => ({left: flush(tab.left), right: flush(tab.right)}));
  const edge = tabs.flatMap(tab => [
    ...[inner, end].map(y => ({x: tab.left, y})),
    ...[end, inner].map(y => ({x: tab.right, y})),
  ]);
  const points = [...[outer, inner].map(y => ({x: left, y})), ...edge, ...[inner, outer].map(y => ({x: right, y}))];
  return points.filter(point => !points.some(other => other !== point && distance(point, other) < 0.01));
}

/** @param {Point[]} corners @param {number} radius */
function roundedPath(corners, radius) {
  const write = (/** @type {Point} */ {x, y}) => `${round(x)} ${round(y)}`;
  const pieces = corners.map((corner, i) => {
    const neighbours = [corners.at(i - 1) ?? corner, corners[(i + 1) % corners.length]];
    const reach = Math.min(radius, ...neighbours.map(it => distance(corner, it) / 2));
    const [from, to] = neighbours.map(it => write(between(corner, it, reach / distance(corner, it))));
    return `${from}Q${write(corner)} ${to}`;
  });
  return `M${pieces.join('L')}z`;
}

/** An empty tab stops short of its replica, which is no part of the quorum.
 * @param {string} id @param {Side} side @param {Layout} layout @returns {Shape} */
function emptyTab(id, side, layout) {
  const {inner, lane} = layout.bands[side];
  const [{left, right}] = tabsOf([id], side, layout);
  const [top, bottom] = [inner, inner + 2 * (lane - inner)].sort((a, b) => a - b);
  const box = {left: left + 2, right: right - 2, top, bottom};
  return rectangle(box, 12 * layout.scale, 'rail empty', {key: id, 'data-empty': id});
}

/** The rail of a client's request, and the dotted one of its next. @param {Place} place @param {Layout} layout @returns {Shape} */
export function railShape(place, layout) {
  const {id, side, request, aim, isMoved, tone, isPointedAt = false} = place.client;
  /** @type {(look: string, ids: string[], spanned?: string[]) => Shape} */
  const rail = (look, ids, spanned = []) => {
    const d = roundedPath(outlineOf(place, ids, spanned, layout), CORNER_PX * layout.scale);
    return ['path', {key: look, class: `rail ${look}`, 'data-tabs': ids.toSorted().join(' '), d}];
  };
  const isAimed = aim && (isMoved || !request || request.state === 'open');
  const empty = request && !(isAimed && request.state === 'open') ? request.missing : [];
  const colour = side === 'r' ? 'purple' : (request?.tone ?? tone) === 'rival' ? 'blue' : 'stake';
  return group({key: side + id, class: `row-request ${side} tone-${colour}`, 'data-pointed': isPointedAt}, [
    isAimed ? rail('aimed', aim) : null,
    request ? rail(request.state, request.quorum, empty) : null,
    ...empty.filter(it => it in layout.seats).map(it => emptyTab(it, side, layout)),
  ]);
}
