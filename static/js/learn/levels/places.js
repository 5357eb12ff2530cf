/**
 * Where waiting messages stand in the ring: pure geometry. Each takes the free place nearest to its link, and keeps it
 * for as long as it waits. Places are in rows of one height, which wastes little room.
 */

import {discsOf, distanceTo, usualPart} from '../../figure/stage/labels.js';
import {spot} from '../../figure/stage/layout.js';

/** @import {Area} from '../../figure/board/parts.js' */
/** @import {Layout} from '../../figure/stage/layout.js' */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{id: number, src: string, dst: string, width: number}} Wish */

const HEIGHT_EM = 2.6,
  MORE_EM = 5.2;
const GAP_PX = 3,
  STEP_PX = 4,
  /** Leaves room for an arrowhead. */
  AROUND_NODE_PX = 9;
/** How far along its link a message would like to stand. */
const SHARE = 0.55;

/** @param {Area} area @returns {Point} */
export const centreOf = ({left, right, top, bottom}) => ({x: (left + right) / 2, y: (top + bottom) / 2});

/** @param {Area} a @param {Area} b */
const touch = (a, b) =>
  a.left < b.right + GAP_PX && b.left < a.right + GAP_PX && a.top < b.bottom + 1 && b.top < a.bottom + 1;

export class Places {
  /** @param {Layout} box */
  constructor(box) {
    const {nodes, clients, r, clientR, type} = box;
    this.box = box;
    this.height = Math.round(HEIGHT_EM * type);
    this.discs = [
      ...Object.values(nodes).flatMap(place => discsOf(place, r)),
      ...Object.values(clients).map(({x, y}) => ({x, y, r: clientR})),
    ];
    const corner = {left: GAP_PX, right: MORE_EM * type, top: box.h - this.height, bottom: box.h};
    this.fixed = [
      ...Object.values(nodes).flatMap(({label}) => (label ? [usualPart(label, type)] : [])),
      ...Object.values(clients).flatMap(({label}) => label ?? []),
    ];
    /** The place of the button for all that has no place. */
    this.more = this.nearest({x: 0, y: box.h}, MORE_EM * type, []) ?? corner;
    this.fixed.push(this.more);
  }

  /** A place that has just been left stays empty once, so that a second tap there delivers nothing else.
   * @param {Map<number, Area>} before @param {Wish[]} waiting @returns {Map<number, Area>} without those that find none */
  after(before, waiting) {
    const taken = [...before.values()];
    const places = new Map();
    for (const wish of waiting) {
      const place = before.get(wish.id) ?? this.onLink(wish, taken);
      if (!place) continue;
      places.set(wish.id, place);
      if (!before.has(wish.id)) taken.push(place);
    }
    return places;
  }

  /** @param {Wish} wish @param {Area[]} taken */
  onLink({src, dst, width}, taken) {
    const [a, b] = [spot(this.box, src), spot(this.box, dst)];
    if (!a || !b || this.box.column) return null;
    return this.nearest({x: a.x + SHARE * (b.x - a.x), y: a.y + SHARE * (b.y - a.y)}, width, taken);
  }

  /** @param {Point} aim @param {number} width @param {Area[]} taken @returns {Area|null} */
  nearest(aim, width, taken) {
    const {box, height} = this;
    const others = [...this.fixed, ...taken];
    /** @type {Area|null} */ let best = null;
    let least = Infinity;
    for (let top = box.top; top + height <= box.h; top += height + GAP_PX)
      for (let left = GAP_PX; left + width <= box.w - GAP_PX; left += STEP_PX) {
        const away = Math.hypot(left + width / 2 - aim.x, top + height / 2 - aim.y);
        if (away >= least) continue;
        const area = {left, right: left + width, top, bottom: top + height};
        if (others.some(other => touch(area, other))) continue;
        if (this.discs.every(disc => distanceTo(disc, area) > disc.r + AROUND_NODE_PX)) [best, least] = [area, away];
      }
    return best;
  }
}
