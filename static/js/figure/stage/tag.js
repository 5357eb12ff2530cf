/** The tag at the foot of a server, and the words over one that nobody hears. */

import {fitText, textWidth} from '../../core/widths.js';
import {PADLOCK} from '../board/padlock.js';
import {areaOf} from './labels.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout} from './layout.js' */
/** @import {Taken} from './tracks.js' */

const LEAST_TYPE_PX = 12,
  LEAST_ON_WALL_PX = 24;
const PADLOCK_EM = 0.85,
  CLOCK_EM = 1.15;
/** An alarm clock, as on the board, about 22 wide around the origin. */
const CLOCK = 'M0-8a8 8 0 1 0 .1 0M0-4v5h4M-10-6l4-4M10-6l-4-4M-6 7l-2 3M6 7l2 3';
const USUAL_LETTERS = 8;

/** The size of the words on a disc's tag. @param {Layout} box @param {number} [radii] the size that suits the disc */
export const tagType = ({r, type}, radii = 0.5) =>
  Math.max(type < LEAST_ON_WALL_PX ? LEAST_TYPE_PX : LEAST_ON_WALL_PX, Math.min(type, radii * r));

/** Where a server's tag stands on the stage, and its words as far as they fit. @param {Layout} box @param {string} id
 * @param {string} whole @param {number} [more] the width of a sign before them @returns {Taken & {text: string}} */
function tagPlace(box, id, whole, more = 0) {
  const [{x, y}, type] = [box.nodes[id], tagType(box)];
  const others = Object.values(box.nodes).filter(it => it !== box.nodes[id] && Math.abs(it.y - y) < 2 * type);
  const text = fitText(whole, type, Math.min(10 * type, ...others.map(it => Math.abs(it.x - x) - type)) - more);
  const [w, h] = [textWidth(text, type) + more + 0.7 * type, 1.45 * type];
  const middle = Math.max(w / 2 + 1, Math.min(box.w - w / 2 - 1, x));
  return {text, x: middle, y: y + Math.max(box.r, 0.4 * box.r + type), w, h, r: 0};
}

/** Where a usual tag stands, whether the server has one now or not. @param {Layout} box @param {string} id */
export const tagArea = (box, id) => areaOf(tagPlace(box, id, 'x'.repeat(USUAL_LETTERS)));

/** Around the disc's middle. @param {Layout} box @param {string} id
 * @param {{tag?: import('../../lenses/shared/stake-types.js').Tag & {isLocked?: boolean}, unheard?: string}} model @param {boolean} hasCrown
 * @returns {{shapes: Shape[], written: Taken[]}} */
export function tagShapes(box, id, {tag, unheard}, hasCrown) {
  const [{x, y}, type] = [box.nodes[id], tagType(box)];
  /** @type {Shape[]} */ const shapes = [];
  /** @type {Taken[]} */ const written = [];
  if (tag) {
    const sign = tag.isLocked ? PADLOCK_EM * type : tag.isTimedOut ? CLOCK_EM * type : 0;
    const place = tagPlace(box, id, tag.text, sign);
    const {w, h} = place;
    const plate = {x: -w / 2, y: -h / 2, width: w, height: h, rx: 0.45 * type};
    const transform = `translate(${place.x - x} ${place.y - y})`;
    shapes.push([
      'g',
      {key: 'tag', class: `stake-tag ${tag.look}`, color: `var(--${tag.colour})`, transform},
      ['rect', plate],
      ['rect', {...plate, class: 'tint', 'stroke-width': 0.115 * type}],
      ['text', {x: sign / 2, 'font-size': type}, place.text],
      tag.isTimedOut
        ? ['path', {class: 'timed-out', d: CLOCK, transform: `translate(${0.8 * type - w / 2} 0) scale(${type / 22})`}]
        : null,
      tag.isLocked
        ? ['path', {class: 'padlock', d: PADLOCK, transform: `translate(${0.65 * type - w / 2} 0) scale(${type / 38})`}]
        : null,
      tag.look === 'removed'
        ? ['path', {class: 'strike', d: `M${-w / 2} ${0.3 * h}L${w / 2} ${-0.3 * h}`, 'stroke-width': 0.14 * type}]
        : null,
    ]);
    written.push(place);
  }
  if (unheard) {
    const w = textWidth(unheard, type);
    const middle = Math.max(w / 2 + 1, Math.min(box.w - w / 2 - 1, x));
    const over = Math.max(0.6 * type, y - (hasCrown ? 1.85 : 1.25) * box.r - 0.6 * type);
    shapes.push(['text', {key: 'unheard', class: 'not-heard', x: middle - x, y: over - y, 'font-size': type}, unheard]);
    written.push({x: middle, y: over, w, h: type, r: -1});
  }
  return {shapes, written};
}
