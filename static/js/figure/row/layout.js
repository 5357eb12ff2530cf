/** Computes where the row's parts stand, and the routes between them. The result is also a layout of the ring's kind, so that the
 * ring's discs, cells and messages can be drawn on it. */

import {boxAround, clamp, mix, rounded, sampled} from '../ring/geometry.js';
import {widthOf} from '../ring/text.js';
import {areApart, isAnswer, sideOfMessage} from './model.js';

/** @import {Message} from '../../types.js' */
/** @import {Box, ClientSeat, Layout as RingLayout, Point, Seat} from '../ring/types.js' */
/** @import {Client, Side} from './model.js' */
/** @import {Shot} from './shot.js' */

/** A client's face and words. `box` encloses both. @typedef {ClientSeat & {client: Client, box: Box}} Place */
/** The heights on one side of the servers: the `outer` and `inner` edge of the rail, the `lane` in which messages travel and
 * wait, the `door` at which they reach a server, and the `end` of a tab.
 * @typedef {{outer: number, inner: number, lane: number, door: number, end: number}} Band */
/**
 * @typedef {object} RowParts
 * @property {number} step from one server to the next
 * @property {number} scale of discs and cells, which is 1 on a laptop
 * @property {{height: number, type: number, isStacked: boolean}} header of the formula. If stacked, the verdict is below it
 * @property {Record<Side, Band>} bands
 * @property {number} noteY the height of the line under the cells
 * @property {string[]} noted the servers that have words there
 * @property {Place[]} places
 * @property {Box[]} lateBoxes one for each of the shot's late messages
 */
/** @typedef {RingLayout & RowParts} Layout */

/** In px at the scale 1. */
const STEP = 190,
  LEAST_STEP = 118,
  DISC = 40,
  CELL_WIDTH = 112,
  CELL_HEIGHT = 42,
  GAP = 8,
  RAIL = 68,
  LANE = 46,
  NOTE = 26,
  FACE = 27,
  WORDS = 150,
  BODY = 2 * (RAIL + LANE + DISC + GAP) + CELL_HEIGHT + NOTE + GAP;
const PHONE_SCALE = 0.72,
  LEGIBLE_PX = 12,
  MARGIN_PX = 4;
/** Under this width, the verdict stands below the formula. */
const BESIDE_PX = 760;

/** @param {number} width */
const largestScale = width => Math.max(clamp(width / 900, PHONE_SCALE, 1), width / 1366);

/** A formula that is a control keeps a thumb's height. @param {Shot} shot @param {number} width @param {number} height */
function headerOf({header}, width, height) {
  const isStacked = width < BESIDE_PX && height > 0.5 * width;
  const scale = header === 'control' ? 1 : clamp(height / 440, 0.6, 1);
  const zoom = clamp(Math.min(largestScale(width), height / 472), 1, 1.6) * scale;
  return {height: header ? zoom * (isStacked ? 92 : 58) : 0, type: zoom * (width < 1000 ? 18 : 24), isStacked};
}

/** Returns the heights of all parts. Lanes take some of the spare room. `text` is the scale of all that has words.
 * @param {number} top @param {number} room @param {number} scale @param {number} text */
function heightsOf(top, room, scale, text) {
  const needed = 2 * (DISC + GAP) * scale + (2 * (RAIL + LANE) + CELL_HEIGHT + NOTE + GAP) * text;
  const lane = LANE * text + clamp((room - needed) / 2, 0, 26 * text);
  const outer = top + Math.max(0, room - needed - 2 * (lane - LANE * text)) / 3;
  const inner = outer + RAIL * text;
  const y = inner + lane + (GAP + DISC) * scale;
  const cellY = y + (DISC + GAP) * scale + (CELL_HEIGHT * text) / 2;
  const floor = cellY + (CELL_HEIGHT * text) / 2;
  const below = floor + NOTE * text;
  const over = inner + lane - 0.4 * GAP * scale;
  /** @type {Record<Side, Band>} */ const bands = {
    w: {outer, inner, lane: inner + 0.46 * lane, door: y - (DISC + 4) * scale, end: floor + 10 * text},
    r: {outer: below + lane + RAIL * text, inner: below + lane, lane: below + 0.46 * lane, door: floor + 6, end: over},
  };
  return {y, cellY, noteY: floor + 0.85 * NOTE * text, bands};
}

/** Clients on one side stand as near to their places as they can without covering each other.
 * @param {Client[]} clients @param {(index: number) => number} xAt @param {Band} band @param {number} width
 * @param {number} text the scale of words @param {number} type @returns {Place[]} */
function placesOf(clients, xAt, band, width, text, type) {
  const [r, y, padding] = [FACE * text, mix(band.outer, band.inner, 0.5), 18 * text];
  const share = (width - 2 * MARGIN_PX) / clients.length;
  const sorted = clients.toSorted((a, b) => a.at - b.at);
  const widths = sorted.map(({title, sub}) =>
    Math.min(
      share,
      2 * r +
        2.5 * padding +
        Math.max(WORDS * text, widthOf(title, type), widthOf(sub, Math.max(LEGIBLE_PX, 0.92 * type))),
    ),
  );
  let free = MARGIN_PX;
  return sorted.map((client, i) => {
    const last = width - MARGIN_PX - widths.slice(i).reduce((a, b) => a + b);
    const left = clamp(xAt(client.at) - widths[i] / 2, free, last);
    free = left + widths[i];
    const box = {left, right: free, top: y - (RAIL * text) / 2, bottom: y + (RAIL * text) / 2};
    const words = {...box, left: left + 2 * r + 1.5 * padding, right: free - padding / 2};
    return {client, x: left + padding + r, y, r, box, words};
  });
}

/** @param {Shot} shot @param {number} width @param {number} height @returns {Layout} */
export function layOut(shot, width, height) {
  const {order} = shot;
  const header = headerOf(shot, width, height);
  const room = height - header.height - MARGIN_PX;
  const most = Math.min(largestScale(width), room / BODY);
  const step = Math.min(
    (width - 2 * MARGIN_PX) / order.length,
    STEP * largestScale(width) * (order.length < 5 ? 1.2 : 1),
  );
  const scale = Math.min(most, step / LEAST_STEP);
  const text = Math.max(scale, Math.min(PHONE_SCALE, most));
  const {y, cellY, noteY, bands} = heightsOf(header.height, room, scale, text);
  const xAt = (/** @type {number} */ index) => width / 2 + (index - (order.length - 1) / 2) * step;
  const typeOf = (/** @type {number} */ px) => Math.max(LEGIBLE_PX, px * text);
  const sizes = {
    ...{disc: DISC * scale, cellHeight: CELL_HEIGHT * text, gap: 6 * scale, columnWidth: step},
    ...{valueType: typeOf(22), roleType: typeOf(20), labelType: typeOf(18), leastType: LEGIBLE_PX},
    shelfWidth: Math.min(0.74 * step, 1.6 * CELL_WIDTH * text),
  };
  const seats = Object.fromEntries(
    shot.servers.map(({id, shelf, version}) => {
      const wanted = Math.max(
        CELL_WIDTH * text,
        widthOf(`${shelf.cells[0]?.text} ${version}`, sizes.valueType) + 2 * sizes.gap,
      );
      const wide = shelf.cells.length > 1 ? sizes.shelfWidth : Math.min(wanted, sizes.shelfWidth);
      const x = xAt(order.indexOf(id));
      return [id, seatAt({x, y, r: sizes.disc}, boxAround({x, y: cellY}, wide, sizes.cellHeight), noteY, step)];
    }),
  );
  const places = /** @type {Side[]} */ (['w', 'r']).flatMap(side => {
    const own = shot.clients.filter(it => it.side === side);
    return placesOf(own, xAt, bands[side], width, text, sizes.roleType);
  });
  const lateBoxes = shot.late.map(({id, side, text: words}) => {
    const wide = Math.min(0.92 * step, widthOf(words, sizes.labelType) + sizes.labelType);
    return boxAround({x: seats[id].x, y: bands[side].lane}, wide, 1.6 * sizes.labelType);
  });
  /** @type {Layout} */ const layout = {
    ...{geometry: width < 560 ? 'phone' : 'laptop', isLined: false, width, height, hub: {x: width / 2, y}},
    ...{sizes, seats, step, scale, header, bands, noteY, places, lateBoxes, walls: []},
    clients: Object.fromEntries(places.map(it => [it.client.id, it])),
    noted: shot.servers.filter(it => it.note.length).map(it => it.id),
    routeOf: m => routeOfMessage(m, shot, layout),
  };
  return Object.assign(layout, {walls: wallsOf(shot, layout), taken: takenIn(shot, layout)});
}

/** @param {Point & {r: number}} disc @param {Box} shelf @param {number} noteY @param {number} step @returns {Seat} */
const seatAt = (disc, shelf, noteY, step) => ({
  ...{...disc, shelf, card: shelf, isShelfBelow: true, cells: {}},
  role: {x: disc.x, y: noteY, anchor: 'middle', room: 0.96 * step},
});

/** What messages and their words must not cover. @param {Shot} shot @param {Layout} layout @returns {Box[]} */
const takenIn = ({servers, unreached}, {seats, places, bands, lateBoxes, header, width, sizes}) => [
  {left: 0, top: 0, right: width, bottom: header.height},
  ...servers.flatMap(({id, note}) => {
    const seat = seats[id];
    const words = widthOf(note.map(it => it.text).join(''), sizes.labelType);
    return [boxAround(seat, 1.8 * seat.r), seat.shelf, ...(words ? [boxAround(seat.role, words, sizes.roleType)] : [])];
  }),
  ...places.map(({x, y, r, words}) => ({left: x - r, right: words.right, top: y - r, bottom: y + r})),
  ...lateBoxes,
  ...unreached.map(({id, side}) => boxAround({x: seats[id].x, y: bands[side].lane}, 0.5 * sizes.disc)),
];

/** A wall stands between neighbours on different sides of a partition. @param {Shot} shot @param {Layout} layout */
function wallsOf({servers, sides}, {seats, bands}) {
  return servers.slice(1).flatMap(({id}, i) => {
    const x = mix(seats[servers[i].id].x, seats[id].x, 0.5);
    return areApart(sides, [servers[i].id, id]) ? [[bands.w.inner + 4, bands.r.inner - 4].map(y => ({x, y}))] : [];
  });
}

/** Returns the route from a client or a coordinator along a lane to a server, or none if one of them is not drawn.
 * @param {Layout} layout @param {string} from @param {string} to @param {Side} side @returns {Point[]} */
export function routeOf({seats, places, bands, sizes, noted, noteY}, from, to, side) {
  const own = places.filter(it => it.client.id === from);
  const place = own.find(it => it.client.side === side) ?? own[0];
  if (!seats[to] || !(place || seats[from])) return [];
  const way = place?.client.side ?? side;
  const {lane, inner} = bands[way];
  const doorOf = (/** @type {string} */ id) =>
    way === 'r' && noted.includes(id) ? noteY + 0.6 * sizes.labelType : bands[way].door;
  const door = doorOf(to);
  const {x} = seats[to];
  const start = place
    ? {x: clamp(x, place.x, place.words.right - place.r), y: mix(inner, place.y, 0.15)}
    : {x: seats[from].x + 0.45 * Math.sign(x - seats[from].x) * sizes.disc, y: doorOf(from)};
  const bend = clamp((x - start.x) / 2, -0.7 * sizes.disc, 0.7 * sizes.disc);
  const corners = [start.x, start.x + bend, x - bend, x].map(at => ({x: at, y: lane}));
  const points = bend ? [start, ...corners, {x, y: door}] : [start, {x, y: door}];
  return [start, ...sampled(rounded(points, 3), 24)];
}

/** Whether a finished request's message has been lost to a crash or a partition. @param {Message} m @param {Shot} shot */
function isSpent({type, src, dst, fields}, {clients, servers, sides}) {
  const own = clients.filter(it => it.side === sideOfMessage({type, fields}) && it.request?.server === src);
  const isOver = own.length > 0 && own.every(it => it.request?.state !== 'open');
  return isOver && (areApart(sides, [src, dst]) || servers.some(it => it.id === dst && it.status === 'crashed'));
}

/** A held or a spent message has no route, because the picture has a mark for it beside its replica.
 * @param {Message} m @param {Shot} shot @param {Layout} layout */
function routeOfMessage(m, shot, layout) {
  const {clients, parked} = shot;
  if (parked.includes(m.id) || (/^(Store|Fetch)Request$/.test(m.type) && isSpent(m, shot))) return [];
  const isBack = isAnswer(m.type);
  const [from, to] = isBack ? [m.dst, m.src] : [m.src, m.dst];
  const side = clients.find(it => it.id === from && it.isLatest)?.side ?? sideOfMessage(m);
  const route = routeOf(layout, from, to, side);
  return isBack ? route.toReversed() : route;
}

/** The place of a point in the row, as an index of the servers that need not be whole. @param {Layout} layout @param {number} x */
export function indexAt({seats, step}, x) {
  const all = Object.values(seats);
  return clamp((x - all[0].x) / step, 0, all.length - 1);
}
