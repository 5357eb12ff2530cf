/** Room for the words at nodes and clients: each gets a rectangle that meets no disc and no other rectangle, and in
 * which words of any length stand nearer to their own disc than to another. */

/**
 * @typedef {{left: number, right: number, top: number, bottom: number}} Area
 * @typedef {Area & {x: number, lines: number}} Label words stand as near to x as the area allows
 * @typedef {{x: number, y: number, r: number}} Disc
 * @typedef {{x: number, top: number, lines: number, way: number, worth?: number}} Option way: -1 grows to the left, 1 to the
 *   right, 0 to both sides; worth: less than 1 where words are in the way of messages
 */

/** In the size of the type: a line's height, the width that a usual role needs, and the widths beyond which more or less is no use. */
export const LINE_EM = 1.25,
  WANTED_EM = 6.6;
const WIDEST_EM = 15,
  NARROWEST_EM = 3;
/** Words are at least this much farther from other discs than from their own. */
const APART_EM = 0.3;
/** A label that comes too near to another disc is shortened in steps of this size. */
const STEP_EM = 0.4;
const GAP_PX = 4;
/** How far a crown reaches over its disc, in radii. */
export const CROWN_RADII = 0.6;

/** A node's disc and the place of its crown. @param {{x: number, y: number}} place @param {number} r @returns {Disc[]} */
export const discsOf = ({x, y}, r) => [
  {x, y, r},
  {x, y: y - 1.15 * r, r: (CROWN_RADII - 0.15) * r},
];

/** @param {{x: number, y: number, w: number, h: number}} box around its centre @returns {Area} */
export const areaOf = ({x, y, w, h}) => ({left: x - w / 2, right: x + w / 2, top: y - h / 2, bottom: y + h / 2});

/** From a point to an area, in px. @param {{x: number, y: number}} point @param {Area} area */
export const distanceTo = ({x, y}, {left, right, top, bottom}) =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

/** The part of a label that a usual word covers, or words of a given width.
 * @param {Label} label @param {number} type @returns {Area} */
export function usualPart({x, left, right, top, bottom}, type, ems = WANTED_EM) {
  const width = Math.min(right - left, ems * type);
  const from = Math.max(left, Math.min(x - width / 2, right - width));
  return {left: from, right: from + width, top, bottom};
}

/** The disc to which words in an area would seem to belong as much as to their own, if there is one.
 * @param {Area} area @param {Disc} own @param {Disc[]} others @param {number} type */
export function rivalOf(area, own, others, type) {
  const gap = distanceTo(own, area) - own.r + APART_EM * type;
  return others.find(disc => disc !== own && distanceTo(disc, area) - disc.r < gap);
}

/** As much of a label as has no rival, with short words in its first line or with all lines full. Null if that is too little.
 * @param {Label} label @param {Disc} own @param {Disc[]} others @param {number} type @returns {Label|null} */
function ownPart(label, own, others, type) {
  const part = {...label};
  while (part.right - part.left >= NARROWEST_EM * type && part.left <= part.x && part.x <= part.right) {
    const line = {...part, bottom: part.top + LINE_EM * type};
    const areas = [part, line, usualPart(line, type, NARROWEST_EM)];
    const rival = areas.map(area => rivalOf(area, own, others, type)).find(Boolean);
    if (!rival) return part;
    const cutsRight = part.x === part.left || (part.x < part.right && rival.x > part.x);
    if (cutsRight) part.right -= STEP_EM * type;
    else part.left += STEP_EM * type;
  }
  return null;
}

export class Space {
  /** @param {Area} bounds @param {Disc[]} discs all that is in the way @param {Disc[]} owners the discs of nodes and clients
   * @param {number} type */
  constructor(bounds, discs, owners, type) {
    this.owners = owners;
    /** @type {Map<Label, Disc>} */ this.ownerOf = new Map();
    this.bounds = bounds;
    this.discs = discs;
    this.type = type;
    /** @type {Label[]} */ this.labels = [];
  }

  /** Takes the first option that is wide enough, or else the widest. @param {Option[]} options
   * @param {Disc} own one of the owners @returns {Label|undefined} */
  take(options, own) {
    const wanted = WANTED_EM * this.type;
    const found = options.flatMap(option => {
      const free = this.free(option);
      const label = free && ownPart(free, own, this.owners, this.type);
      return label ? [{label, worth: Math.min(wanted, label.right - label.left) * (option.worth ?? 1)}] : [];
    });
    const best = found.sort((a, b) => b.worth - a.worth)[0]?.label;
    if (!best) return undefined;
    this.labels.push(Object.assign(best, usualPart(best, this.type)));
    this.ownerOf.set(best, own);
    return best;
  }

  /** When each has its share, labels take what is left beside them, in two turns so that the first does not take all. */
  widen() {
    for (const ems of [1.25 * WANTED_EM, WIDEST_EM])
      for (const [label, own] of this.ownerOf) {
        const way = label.x === label.left ? 1 : label.x === label.right ? -1 : 0;
        const free = this.free({...label, way}, label, ems);
        const wider = free && ownPart(free, own, this.owners, this.type);
        if (wider && wider.right - wider.left > label.right - label.left) Object.assign(label, wider);
      }
  }

  /** @param {Option} option @param {Label} [own] is not in the way @param {number} [ems] its greatest width
   * @returns {Label|null} */
  free({x, top, lines, way}, own, ems = WIDEST_EM) {
    const {bounds, type} = this;
    const bottom = top + lines * LINE_EM * type;
    if (top < bounds.top || bottom > bounds.bottom || x < bounds.left || x > bounds.right) return null;
    const reach = ems * type * (way ? 1 : 0.6);
    let [left, right] = [
      way > 0 ? x : Math.max(bounds.left, x - reach),
      way < 0 ? x : Math.min(bounds.right, x + reach),
    ];
    for (const [from, to] of this.spans(top, bottom, own)) {
      if (to <= x + 0.01) left = Math.max(left, Math.min(x, to));
      else if (from >= x - 0.01) right = Math.min(right, Math.max(x, from));
      else return null;
    }
    return {x, left, right, top, bottom, lines};
  }

  /** From where to where things stand between two heights. @param {number} top @param {number} bottom @param {Label} [own] */
  spans(top, bottom, own) {
    const discs = this.discs.flatMap(({x, y, r}) => {
      const away = Math.max(top - y, 0, y - bottom);
      const half = Math.sqrt(r * r - away * away) + GAP_PX;
      return away < r ? [[x - half, x + half]] : [];
    });
    const labels = this.labels.filter(it => it !== own && it.top < bottom && it.bottom > top);
    return [...discs, ...labels.map(it => [it.left - 2 * GAP_PX, it.right + 2 * GAP_PX])];
  }
}

/** Where a node's label may stand, best first: outside the ring, and with all its lines.
 * @param {{x: number, y: number, angle: number}} place @param {number} r @param {number} type @param {number} most lines
 * @returns {Option[]} */
export function optionsAround({x, y, angle}, r, type, most) {
  const way = Math.cos(angle) > -0.01 ? 1 : -1;
  const sine = Math.sin(angle);
  return [most, 1].slice(0, most).flatMap(lines => {
    const high = lines * LINE_EM * type;
    const lean = Math.abs(sine) > 0.7 ? (high / 2) * Math.sign(sine) : 0; // away from the ring's line
    const low = sine > 0.7 ? [r - high / 2] : sine > -0.7 ? [high / 3] : []; // past a client in the corner
    const beside = [lean, 0, ...low].map(by => ({
      x: x + way * (1.15 * r + GAP_PX),
      top: y + by - high / 2,
      lines,
      way,
    }));
    const under = {x, top: y + r + GAP_PX, lines, way: 0, worth: sine < -0.7 ? 0.75 : 1};
    const over = {x, top: y - (1 + CROWN_RADII) * r - high - 1, lines, way: 0, worth: sine < -0.7 ? 1 : 0.75};
    /** @type {Option[]} */ const all = sine > 0.7 ? [under, ...beside] : [...beside, under, over];
    return all.map(one => (lines < most ? {...one, worth: 0.75 * (one.worth ?? 1)} : one));
  });
}
