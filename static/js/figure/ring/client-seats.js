/** Computes the positions of the clients, by their places in the cast. */

import {LINE_EM} from './text.js';

/** @import {Fitted} from './geometries.js' */
/** @import {ClientSeat, Point, Seat, Sizes} from './types.js' */

/** A client's words are at most this wide, so that they stay near its face. */
const MOST_WORDS_EM = 13;

/** Returns the position of a client's face, and a box for its words between the face and the x coordinate `limit`.
 * @param {Point} face @param {number} limit @param {Sizes} sizes
 * @param {number} [height] that it may take, if other clients are close above or below @returns {ClientSeat} */
function clientSeat({x, y}, limit, {disc, gap, roleType}, height = Infinity) {
  const r = Math.min(0.7 * disc, height / 2);
  const near = r + 2 * gap;
  const far = Math.min(Math.abs(limit - x), near + MOST_WORDS_EM * roleType);
  const [left, right] = limit > x ? [x + near, x + far] : [x - far, x - near];
  const half = Math.min(1.1 * LINE_EM * roleType, height / 2);
  return {x, y, r, words: {left, right, top: y - half, bottom: y + half}};
}

/** Returns a client's position beside the ring. The first two are in the top corners, and the next two under them. On a phone
 * all are in one column at the left, which is tighter with more than two.
 * @param {number} place @param {number} count of places @param {Seat} top the seat at the top of the ring @param {Fitted} geometry */
export function cornerSeat(place, count, top, {name, frame, sizes}) {
  const {disc, gap} = sizes;
  const inset = {laptop: 2.1, desk: 1.4, phone: 0.95}[name] * disc;
  const beforeDisc = top.x - top.r - 4 * gap;
  if (name === 'phone') {
    const [first, pitch] = count > 2 ? [-1.65 * disc, (2.9 * disc) / (count - 1)] : [-1.15 * disc, 1.65 * disc];
    return clientSeat({x: frame.left + inset, y: top.y + first + place * pitch}, beforeDisc, sizes, pitch);
  }
  const y = top.y + (place < 2 ? -1.05 : 0.45) * disc;
  if (place % 2) return clientSeat({x: frame.right - inset, y}, top.card.right + 2 * gap, sizes);
  return clientSeat({x: frame.left + inset, y}, beforeDisc, sizes);
}

/** Returns a client's position in the lined-up picture: in a column left of the rows, or on a phone in two columns above them.
 * @param {number} place @param {number} count of places @param {number} width of the room that all clients have
 * @param {Pick<Fitted, 'name'|'sizes'>} geometry */
export function seatBesideRows(place, count, width, {name, sizes}) {
  const {disc, gap} = sizes;
  if (name !== 'phone') return clientSeat({x: disc, y: (1.6 + 2 * place) * disc}, width, sizes);
  const [column, height] = [place % 2, (count > 2 ? 0.9 : 1.8) * disc];
  const face = {x: (column * width) / 2 + 0.8 * disc, y: (Math.floor(place / 2) + 0.5) * height};
  return clientSeat(face, (count > 1 && !column ? width / 2 : width) - gap, sizes, height);
}
