/**
 * Where waiting messages stand: pure geometry. Each takes the free place nearest to its link, and keeps it
 * for as long as it waits. Places are in rows of one height, which wastes little room.
 */

import {along, between, boxAround, gapBetween} from '../../figure/ring/geometry.js';

/** @import {Box as Area, Point} from '../../figure/ring/types.js' */
/**
 * What a picture leaves to the messages. It is the same in every frame.
 * @typedef {object} Ground
 * @property {Area} area where they may stand
 * @property {boolean} [isTray] whether they fill that in columns from the top, instead of standing near their links
 * @property {number} type the size of their words
 * @property {Record<string, Point & {r: number}>} discs of servers and clients
 * @property {Area[]} taken what else they keep clear of
 * @property {(src: string, dst: string) => Point[]} [routeOf] where a straight link would pass through other discs
 */
/** @typedef {{id: number, src: string, dst: string, width: number}} Wish */

const HEIGHT_EM = 2.6,
  MORE_EM = 5.2,
  TRAY_COLUMN_EM = 14;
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
  /** @param {Ground} ground */
  constructor(ground) {
    const {area, type, taken} = ground;
    this.ground = ground;
    this.height = Math.round(HEIGHT_EM * type);
    this.fixed = [...taken];
    this.pitch = ground.isTray
      ? (area.right - GAP_PX) / Math.max(1, Math.floor(area.right / (TRAY_COLUMN_EM * type)))
      : STEP_PX;
    /** The position of the button that stands for all messages that do not fit. If even this button does not fit, the
     * picture has no space for messages. */
    this.more = this.nearest({x: ground.isTray ? area.right : 0, y: area.bottom}, MORE_EM * type, []);
    if (this.more) this.fixed.push(this.more);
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
    const {area, isTray, discs, routeOf} = this.ground;
    if (isTray)
      return this.nearest({x: 0, y: area.top - 10 * area.right}, Math.max(width, this.pitch - GAP_PX - 1), taken);
    if (!discs[src] || !discs[dst]) return null;
    const route = routeOf?.(src, dst) ?? [];
    return this.nearest(route.length ? along(route, SHARE) : between(discs[src], discs[dst], SHARE), width, taken);
  }

  /** @param {Point} aim @param {number} width @param {Area[]} taken @returns {Area|null} */
  nearest(aim, width, taken) {
    const {ground, height} = this;
    const discs = Object.values(ground.discs);
    const others = [...this.fixed, ...taken];
    /** @type {Area|null} */ let best = null;
    let least = Infinity;
    for (let top = ground.area.top; top + height <= ground.area.bottom; top += height + GAP_PX)
      for (let left = GAP_PX; left + width <= ground.area.right - GAP_PX; left += this.pitch) {
        const away = Math.hypot(left + width / 2 - aim.x, top + height / 2 - aim.y);
        if (away >= least) continue;
        const area = {left, right: left + width, top, bottom: top + height};
        if (others.some(other => touch(area, other))) continue;
        if (discs.every(disc => gapBetween(boxAround(disc, 0), area) > disc.r + AROUND_NODE_PX))
          [best, least] = [area, away];
      }
    return best;
  }
}
