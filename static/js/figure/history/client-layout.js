/** Where the servers, the lanes and the bars of a lesson stand: pure geometry. */

import {ringAngles} from '../stage/layout.js';

/** @typedef {{left: number, top: number, w: number, h: number}} Frame */
/** @import {ClientBar} from './client-model.js' */

/** In em: the least width for lanes beside the ring, the most that the picture takes, a lane's height, and a line of text. */
const BESIDE_EM = 40,
  WIDEST_EM = 66,
  LANE_EM = 3.5,
  LINE_EM = 1.5;
/** In em: the room for a server's values, under it or beside it, and the height of one. */
const VALUES_EM = 9;
export const CHIP_EM = 1.55;
const MOST_CHIPS = 2;
/** In widths of a bar: between two calls or answers, and from an answer to a call. */
const STAGGER = 0.14,
  GAP = 0.06;
/** Bars are as wide as if at least this many widths had to fit. */
const LEAST_ABREAST = 2.6;

export class LanesLayout {
  /** @param {Frame} frame @param {number} type @param {string[]} servers @param {string[]} clients */
  constructor(frame, type, servers, clients) {
    const w = Math.min(0.98 * frame.w, WIDEST_EM * type);
    const left = frame.left + (frame.w - w) / 2;
    const isBeside = w >= BESIDE_EM * type;
    const most = (isBeside ? 1 : 0.5) * frame.h;
    this.type = type;
    this.pitch = Math.min(LANE_EM * type, (most - 2 * LINE_EM * type) / clients.length);
    const high = clients.length * this.pitch + 2 * LINE_EM * type;
    this.top = frame.top + (frame.h - high) / (isBeside ? 2 : 1);
    this.bottom = this.top + high;
    this.clientR = Math.min(1.2 * type, 0.42 * this.pitch);
    const ring = isBeside ? {...frame, left, w: 0.38 * w} : {...frame, h: frame.h - high + LINE_EM * type};
    const heads = (isBeside ? left + 0.41 * w : left) + 1.15 * this.clientR;
    this.left = heads + 1.35 * this.clientR;
    this.right = left + w;
    this.clients = Object.fromEntries(clients.map((id, i) => [id, {x: heads, y: this.yOf(i), side: -1}]));
    this.ring = ringIn(ring, type, servers);
  }

  /** @param {number} lane */
  yOf(lane) {
    return this.top + LINE_EM * this.type + (lane + 0.5) * this.pitch;
  }

  /** Calls and answers keep their order, and every bar has room for its words. So the axis is no scale.
   * @param {ClientBar[]} bars @returns {import('./shapes.js').BarPlace[]} */
  placesOf(bars) {
    const moments = [...new Set(bars.flatMap(({step}) => [step.called, step.returned ?? Infinity]))].sort(
      (a, b) => a - b,
    );
    /** In widths of a bar. @type {Map<number, number>} */ const at = new Map();
    let [last, wasAnswer] = [-STAGGER, false];
    for (const moment of moments) {
      const ends = bars.filter(({step}) => (step.returned ?? Infinity) === moment);
      const next = last + (wasAnswer && !ends.length ? GAP : STAGGER);
      last = Math.max(next, ...ends.map(({step}) => Number(at.get(step.called)) + 1));
      wasAnswer = ends.length > 0;
      at.set(moment, last);
    }
    const unit = (this.right - this.left - 2) / Math.max(LEAST_ABREAST, last);
    return bars.map(({step, lane}) => {
      const [from, to] = [step.called, step.returned ?? Infinity].map(it => unit * Number(at.get(it)));
      return {
        x: this.left + from,
        y: this.yOf(lane),
        width: to - from,
        height: Math.min(2.6 * this.type, this.pitch - 4),
      };
    });
  }

  /** The middle of a server's value: beside the highest server, and under the others.
   * @param {string} id @param {number} index @param {number} count of its values @param {number} width */
  chipAt(id, index, count, width) {
    const {x, y, angle} = this.ring.nodes[id];
    const [high, away] = [CHIP_EM * this.type, this.ring.r + 0.4 * this.type];
    if (Math.sin(angle) < -0.9) return {x: x + away + width / 2, y: y + (index - (count - 1) / 2) * high};
    return {x, y: y + away + (index + 0.4) * high};
  }
}

/** @param {Frame} frame @param {number} type @param {string[]} servers */
function ringIn({left, top, w, h}, type, servers) {
  const angles = ringAngles(servers.length);
  const [lowest, widest] = [Math.sin, Math.cos].map(fn => Math.max(0.5, ...angles.map(fn)));
  const r = Math.min(2.1 * type, 0.115 * h);
  const high = h - 2 * r - (1 + MOST_CHIPS * CHIP_EM) * type;
  const ring = Math.max(r, Math.min(high / (1 + lowest), (w - VALUES_EM * type) / 2 / widest, 8 * type));
  const [cx, cy] = [left + w / 2, top + 0.5 * type + r + ring + (high - (1 + lowest) * ring) / 2];
  const at = (/** @type {number} */ angle) => ({x: cx + ring * Math.cos(angle), y: cy + ring * Math.sin(angle), angle});
  return {cx, cy, ring, r, nodes: Object.fromEntries(servers.map((id, i) => [id, at(angles[i])]))};
}
