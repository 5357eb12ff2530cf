/** Writes logical clocks into the space-time diagram, and marks what happened before, after and beside one event. */

import {token} from './palette.js';

/** @typedef {import('./clocks.js').Clocks} Clocks */
/** @typedef {import('./spacetimepaint.js').Painter} Painter */
/** @typedef {'lamport'|'vector'} Mode */
/** @typedef {{seq: number, x: number, y: number}} Place */

const GAP = 6; // pixels between two numbers of a lane; what finds no room is left out until one zooms in
/** A diagram of this width has room for the figure's type. */
const WIDE_PX = 1000;

/** @param {Painter} painter @param {Clocks} clocks @param {Mode} mode @param {string[]} names @param {number} chosen the event that the others are compared with
 * @param {string[]} [named] the timestamps that a lesson speaks of */
export function drawClocks(painter, clocks, mode, names, chosen, named = []) {
  const places = placesOf(painter);
  if (!places.length) return;
  const numbers = places.map(place => place.seq);
  clocks.cover(Math.min(...numbers, chosen || Infinity), Math.max(...numbers, chosen));
  for (const place of places) drawOrderMark(painter.c, place, clocks.order(place.seq, chosen));
  write(painter.c, places, seq => text(clocks, seq, mode, names), painter.scale.width < WIDE_PX ? 13 : 18, named);
}

/** Every event in view that has a place on a lifeline, from left to right. @param {Painter} painter @returns {Place[]} */
function placesOf(painter) {
  const {left, width} = painter.scale;
  /** @type {Map<number, Place>} */
  const places = new Map();
  for (const {line, x1, y1, x2, y2} of painter.drawn) {
    places.set(line.id, {seq: line.id, x: x1, y: y1});
    const end = painter.diagram.ends.get(line.id);
    if (end?.kind === 'deliver') places.set(end.seq, {seq: end.seq, x: x2, y: y2});
  }
  for (const {seq, x, y} of painter.points) places.set(seq, {seq, x, y});
  return [...places.values()]
    .filter(({seq, x}) => x >= left && x <= left + width && seq <= painter.seen)
    .sort((a, b) => a.x - b.x || a.seq - b.seq);
}

/** @param {Clocks} clocks @param {number} seq @param {Mode} mode @param {string[]} names */
function text(clocks, seq, mode, names) {
  const stamp = clocks.stamps.get(seq);
  if (!stamp) return '';
  return mode === 'lamport' ? String(stamp.lamport) : names.map(name => stamp.vector[name] ?? 0).join(' ');
}

/** @param {CanvasRenderingContext2D} c @param {Place[]} places @param {(seq: number) => string} say @param {number} type in px
 * @param {string[]} named */
function write(c, places, say, type, named) {
  /** @type {Map<number, {x: number, end: number, number: string}>} each line's last number, and where it begins and ends */
  const taken = new Map();
  c.font = `600 ${type}px ${token('mono', 'monospace')}`;
  Object.assign(c, {strokeStyle: token('surface'), lineWidth: 4, lineJoin: 'round'}); // a halo, where a line crosses
  c.textAlign = 'left';
  c.textBaseline = 'middle';
  c.fillStyle = token('ink');
  const away = 0.75 * type;
  for (const {seq, x, y} of places) {
    const number = say(seq);
    const above = taken.get(Math.round(y - away));
    const again = above?.x === x;
    const line = again ? y + away + 1 : y - away; // what is sent at the moment of a receipt stands below the lifeline
    const last = taken.get(Math.round(line));
    const [left, words] = last?.x === x ? [last.end, `→ ${number}`] : [x, number]; // a third event of one moment
    const isRepeated = again && [above.number, last?.number].includes(number);
    if (!number || isRepeated || left < (last?.end ?? -Infinity)) continue;
    if (named.includes(number)) highlight(c, left, line, c.measureText(words).width, type);
    else c.strokeText(words, left + 2, line);
    c.fillText(words, left + 2, line);
    taken.set(Math.round(line), {x, end: left + c.measureText(words).width + GAP, number});
  }
}

/** As a board outlines what words name. @param {CanvasRenderingContext2D} c @param {number} x @param {number} y
 * @param {number} width @param {number} type */
function highlight(c, x, y, width, type) {
  c.save();
  Object.assign(c, {fillStyle: token('changed'), strokeStyle: token('ink'), lineWidth: 2});
  c.beginPath();
  c.roundRect(x - 2, y - 0.7 * type, width + 8, 1.3 * type, 5);
  c.fill();
  c.stroke();
  c.restore();
}

/** Filled: before; a ring: after; a square: concurrent. @param {CanvasRenderingContext2D} c @param {Place} place @param {import('./clocks.js').Order|''} order */
function drawOrderMark(c, {x, y}, order) {
  if (!order) return;
  c.fillStyle = c.strokeStyle = token(order === 'concurrent' ? 'accent' : 'ink');
  c.lineWidth = 1.5;
  c.beginPath();
  if (order === 'concurrent') c.rect(x - 3.5, y - 3.5, 7, 7);
  else c.arc(x, y, order === 'same' ? 6 : 3.2, 0, Math.PI * 2);
  if (order === 'after' || order === 'same') c.stroke();
  else c.fill();
}
