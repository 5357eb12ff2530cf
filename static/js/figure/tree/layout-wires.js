/** Finds the routes of messages between clients and servers, and a free place for their words. */

import {along, between, boxAround, curve, distance, overlaps, step} from '../ring/geometry.js';
import {widthOf} from '../ring/text.js';
import {RIM} from './layout-clients.js';

/** @import {Point, Seat} from '../ring/types.js' */
/** @import {Layout, PlacedFace, PlacedWire, Wire} from './types.js' */
/** @typedef {Omit<Layout, 'trunks'|'eyes'|'wires'|'moreClients'>} Parts */

/** The places on a route that are tried for its words, from the client's end. */
const CHIP_SHARES = [0.4, 0.3, 0.5, 0.2, 0.6, 0.14, 0.7, 0.8];

/** @param {string} words @param {number} size */
export const chipSize = (words, size) => ({width: widthOf(words, size) + size, height: 1.5 * size});

/** The point just outside a disc, towards another. @param {Point & {r: number}} disc @param {Point} towards */
const edgeOf = (disc, towards) => step(disc, 1.25 * disc.r, Math.atan2(towards.y - disc.y, towards.x - disc.x));

/** @param {Point[]} points @param {number} radius @returns {Point[]} */
const withRoundCorners = (points, radius) =>
  points.flatMap((corner, i) => {
    const neighbours = [points[i - 1], points[i + 1]];
    if (!neighbours.every(Boolean)) return corner;
    const [a, b] = neighbours.map(it => between(corner, it, Math.min(0.5, radius / (distance(corner, it) || 1))));
    return curve([a, corner, b]).filter((_, n) => n % 4 === 0);
  });

/** @param {Seat} a @param {Seat} b @param {Parts} parts */
function betweenServers(a, b, {isRing, hub}) {
  const bend = isRing ? between(between(a, b, 0.5), hub, 0.6) : {x: (a.x + b.x) / 2, y: a.y - 2.5 * a.r};
  const isUnderCell = (/** @type {Seat} */ it) =>
    isRing && bend.y > it.card.bottom && Math.abs(bend.x - it.x) < bend.y - it.y;
  const endAt = (/** @type {Seat} */ it) =>
    isUnderCell(it)
      ? {x: it.x + 0.2 * (bend.x - it.x), y: it.card.bottom + 0.2 * it.r}
      : edgeOf(it, isRing ? bend : {x: it.x + Math.sign(bend.x - it.x), y: it.y - 1});
  return curve([endAt(a), bend, endAt(b)]);
}

/** From a client to a server. A message to the ring's far side goes through its middle.
 * @param {PlacedFace} face @param {Seat} seat @param {Parts} parts @param {number} shift keeps the way back apart */
function toServer(face, seat, {isRing, hub, hasSide, seats, faces, em, top, right, side}, shift) {
  const start = face.home
    ? {x: face.words.right + 0.5 * em, y: face.y + shift}
    : {x: face.x + shift, y: face.y - RIM * face.r - 3};
  if (!isRing) {
    const end = {x: seat.x + shift, y: seat.card.bottom + 0.25 * em};
    if (!face.home)
      return curve([start, {x: start.x, y: (start.y + end.y) / 2}, {x: end.x, y: (start.y + end.y) / 2 + em}, end]);
    const labels = faces.filter(it => it.home && it.y <= face.y).map(it => it.words.right);
    const lane = Math.min(right + 0.1 * em, Math.max(...labels) + 2.5 * em + shift);
    if (hasSide || end.x > lane) return curve([start, {x: end.x, y: start.y}, end]);
    const y = top + 1.1 * em + shift;
    if (y > start.y - em) return curve([start, {x: end.x, y: start.y}, end]);
    return withRoundCorners([start, {x: lane, y: start.y}, {x: lane, y}, {x: end.x, y}, end], 1.6 * em);
  }
  const middle = {x: hub.x, y: hub.y + shift};
  if (!face.home)
    return curve([start, seat.y > hub.y ? {x: (start.x + hub.x) / 2, y: seat.y} : middle, endInRing(seat, middle)]);
  if (seat.x < hub.x + 1) {
    const end = {x: seat.x - 1.3 * seat.r, y: seat.y + shift};
    const x = Math.max(start.x + em, (start.x + Math.min(end.x, side.left)) / 2);
    return curve([start, {x, y: start.y}, {x, y: end.y}, end]);
  }
  const near = Object.values(seats)
    .filter(({x}) => x < hub.x - 1)
    .sort((a, b) => b.y - a.y);
  const y = near.length > 1 ? (near[1].shelf.bottom + near[0].y - near[0].r) / 2 : near[0].y - 2.5 * seat.r;
  const gate = {x: side.left, y: y + shift};
  const outside = curve([start, {x: (start.x + gate.x) / 2, y: start.y}, {x: (start.x + gate.x) / 2, y: gate.y}, gate]);
  const turn = {x: hub.x + (seat.x - hub.x) / 3, y: gate.y};
  return [...outside, ...curve([gate, turn, edgeOf(seat, turn)]).slice(1)];
}

/** @param {Seat} seat @param {Point} from inside the ring */
const endInRing = (seat, from) =>
  Math.abs(seat.x - from.x) < 1 ? {x: seat.x, y: seat.card.bottom + 0.2 * seat.r} : edgeOf(seat, from);

/** A wire is left out if its client is not in sight. Equal words are written once. @param {Wire[]} wires @param {Parts} parts
 * @returns {PlacedWire[]} */
export function placeWires(wires, parts) {
  const {seats, faces, words: size, width, em} = parts;
  const taken = [...parts.taken];
  const written = new Set(['']);
  return wires.flatMap(wire => {
    const {from, to, words, isTold} = wire;
    const isBack = from in seats;
    if (isBack && to in seats) {
      const route = betweenServers(seats[from], seats[to], parts);
      const chip = along(route, 0.5);
      const {width: w, height: h} = chipSize(words, size);
      const fits = words && chip.y > h / 2 && !taken.some(box => overlaps(box, boxAround(chip, w, h)));
      if (fits) taken.push(boxAround(chip, w, h));
      return {...wire, route, chip: fits ? chip : null};
    }
    const face = faces.findLast(({name, status}) => name === (isBack ? to : from) && status !== 'crashed');
    const seat = seats[isBack ? from : to];
    if (!face || !seat) return [];
    const route = toServer(face, seat, parts, (isBack || wire.kind === 'broken' ? 0.3 : -0.3) * em);
    const {width: w, height: h} = chipSize(words, size);
    const places = CHIP_SHARES.map(it => along(route, it)).map(({x, y}) => ({x: Math.min(x, width - w / 2 - 2), y}));
    const isFree = (/** @type {Point} */ it) =>
      distance(it, route[route.length - 1]) > h && !taken.some(box => overlaps(box, boxAround(it, w, h)));
    const chip = (isTold && !written.has(words) && places.find(isFree)) || null;
    if (chip) {
      written.add(words);
      taken.push(boxAround(chip, w, h));
    }
    return {...wire, route: isBack ? route.toReversed() : route, chip};
  });
}
