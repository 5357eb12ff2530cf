/** Where everything stands in the ring's part of the stage: nodes on a ring, labels outside it, clients in the corners. */

import {CROWN_RADII, discsOf, distanceTo, LINE_EM, optionsAround, Space, usualPart, WANTED_EM} from './labels.js';

/**
 * @typedef {import('./labels.js').Label} Label
 * @typedef {{x: number, y: number, angle: number, label?: Label}} Place without a label where there is no room for one
 * @typedef {{x: number, y: number, side: number, label?: Label}} ClientPlace
 * @typedef {{type: number, column?: boolean, gutter?: {left: number, right: number}, alone?: boolean,
 *   w: number, h: number, top: number, cx: number, cy: number, ring: number, r: number,
 *   unit: number, clientR: number, narrow: boolean, bare: boolean, nodes: Record<string, Place>,
 *   clients: Record<string, ClientPlace>, more: More|null, free?: ClientPlace[],
 *   own?: import('../history/client-lanes.js').ClientLanes}} Layout
 *   own: a picture with its own words and colours for messages and clients;
 *   free: places without a client
 * @typedef {{x: number, y: number, ids: Set<string>}} More clients for whom there is no room: one place stands for all
 * @typedef {{w: number, h: number, scale: number, top: number, bare: boolean, type: number, alone: boolean}} Frame
 */

const MARGIN_PX = 4;
/** The outer radius of the timer around a node, as a multiple of its disc's radius. */
const RIM = 1.16;
/** The radius of a node with its timer, as a multiple of `discRadius`. Lines and clients are sized by `discRadius`
 * itself. */
const GROWTH = 1.3;
/** More nodes than these have no labels. */
const MOST_LABELS = 9;
/** The ring is tried at these shares of its largest size. */
const SHARES = Array.from({length: 14}, (_, i) => 1 - 0.04 * i);
/** The ring always leaves room for two clients, so that no node moves when a client joins. If all clients are known in
 * advance (`isCastFixed`), it also leaves room for those in the lower corners. */
const USUAL_CLIENTS = ['a', 'b'];
const CORNERS = 4;

/**
 * @param {number} w @param {number} h room for the ring, without the caption
 * @param {string[]} nodes @param {string[]} clients
 * @param {{scale?: number, top?: number, bare?: boolean, type?: number, alone?: boolean, tall?: boolean, crowded?: boolean, isCastFixed?: boolean}} [options] type: the smallest size of
 *   text, in px; bare: no labels, so no room for them; alone: no board is beside the ring, so labels have a second line;
 *   tall: they have it also in a ring that keeps its size for a board; crowded: small clients, three on a side
 * @returns {Layout}
 */
export function layout(
  w,
  h,
  nodes,
  clients,
  {scale = 1, top = 0, bare = false, type = 16, alone = true, tall = alone, crowded = false, isCastFixed = false} = {},
) {
  const frame = {w, h, scale, top, bare, type, alone};
  const expected = isCastFixed && clients.length > USUAL_CLIENTS.length ? clients.slice(0, CORNERS) : USUAL_CLIENTS;
  const merits = SHARES.map(share => meritOf(arrange(frame, nodes, expected, share)) + share);
  return arrange(frame, nodes, clients, SHARES[merits.indexOf(Math.max(...merits))], tall, crowded);
}

/** Clients that a lesson speaks of are the last to be left out. Each takes the place of another, so that the rest stay.
 * @param {string[]} clients @param {string[]} wanted @param {number} places */
export function seatingOrder(clients, wanted, places) {
  const order = [...clients];
  clients.forEach((id, from) => {
    const to = order.slice(0, places).findLastIndex(other => !wanted.includes(other));
    if (from >= places && to >= 0 && wanted.includes(id)) [order[to], order[from]] = [id, order[to]];
  });
  return order;
}

/** What a smaller ring gains: room for the clients above all, then for words. @param {Layout} box */
function meritOf({nodes, clients, type}) {
  const worth = (/** @type {{label?: Label}} */ {label}) =>
    label ? Math.min(1, (label.right - label.left) / (WANTED_EM * type)) ** 2 * (0.6 + 0.2 * label.lines) : 0;
  const mean = (/** @type {{label?: Label}[]} */ places) =>
    places.reduce((sum, p) => sum + worth(p), 0) / (places.length || 1);
  const above = Object.values(clients);
  const under = above.map(place => (place.label && place.label.top > place.y ? place : {}));
  return 9 * Math.min(above.length, USUAL_CLIENTS.length) + 1.2 * mean(Object.values(nodes)) + 0.3 * mean(under);
}

/** @param {Frame} frame @param {string[]} nodes @param {string[]} clients @param {number} share of the largest ring
 * @param {boolean} [tall] whether nodes' labels have two lines @param {boolean} [crowded] @returns {Layout} */
function arrange(frame, nodes, clients, share, tall = frame.alone, crowded = false) {
  const {w, h, top, type, bare, alone} = frame;
  const angles = ringAngles(nodes.length);
  const {ring, r, cy} = ringSize(frame, angles, share);
  const places = angles.map(angle => ({x: w / 2 + ring * Math.cos(angle), y: cy + ring * Math.sin(angle), angle}));
  /** @type {Layout} */
  const box = {
    ...{w, h, top, type, bare, alone, ring, r, cx: w / 2, cy, narrow: w < 480},
    unit: Math.max(bare ? 0.55 : 0.72, Math.min(1.7, discRadius(frame) / 36)),
    clientR: crowded ? type : Math.max((bare ? 0.86 : 1.36) * type, (0.72 * r) / GROWTH),
    nodes: Object.fromEntries(nodes.map((id, i) => [id, places[i]])),
    clients: {},
    more: null,
  };
  placeClients(box, clients, frame.top, crowded);
  box.alone = tall;
  if (!bare) placeLabels(box, frame.top);
  return {...box, r: r / RIM};
}

/** From twelve o'clock, clockwise; two stand side by side. @param {number} n */
export function ringAngles(n) {
  if (n === 2) return [Math.PI, 0];
  return Array.from({length: n}, (_, i) => -Math.PI / 2 + (i * 2 * Math.PI) / n);
}

/** Of a node whose neighbours leave it room. @param {Frame} frame */
function discRadius({w, h, top, scale, type}) {
  const fitting = scale * Math.min(0.078 * (h - top), 0.06 * w);
  return Math.min(0.12 * (h - top), Math.max(1.75 * type, fitting));
}

/** The whole circle is in the frame, and so are the discs and the highest crown.
 * @param {Frame} frame @param {number[]} angles @param {number} share */
function ringSize(frame, angles, share) {
  const {w, h, top, type} = frame;
  const n = angles.length;
  const usual = discRadius(frame) * GROWTH;
  if (n < 2) return {ring: 0, r: 1.3 * usual, cy: (top + h) / 2};
  const [lowest, widest] = [Math.sin, Math.cos].map(fn => Math.max(...angles.map(fn)));
  const high = h - top - 2 * MARGIN_PX;
  const over = (/** @type {number} */ r) => (n === 2 ? 0 : (1 + CROWN_RADII) * r);
  const ringFor = (/** @type {number} */ r) =>
    share * Math.min((high - over(r)) / 2, (high - over(r) - r) / (1 + lowest), (w / 2 - MARGIN_PX - r) / widest);
  const between = (/** @type {number} */ r) => ringFor(r) * Math.sin(Math.PI / n); // half the way to a neighbour
  const radiusFor = (/** @type {number} */ r) =>
    Math.min(usual, Math.max(0.62 * between(r), Math.min(1.1 * type, 0.94 * between(r))));
  const r = radiusFor(radiusFor(radiusFor(usual)));
  const ring = Math.max(1, ringFor(r));
  const under = Math.max(ring, lowest * ring + r);
  const spare = high - over(r) - ring - under;
  const forLabels = lowest > 0.7 ? Math.min(spare, (frame.alone ? 2 : 1) * LINE_EM * type + MARGIN_PX) : 0;
  return {ring, r, cy: top + MARGIN_PX + over(r) + ring + (spare - (frame.bare ? 0 : forLabels)) / 2};
}

/** Corners first, then further along the edges, wherever no node stands. @param {Layout} box @param {string[]} ids @param {number} top
 * @param {boolean} crowded */
function placeClients(box, ids, top, crowded) {
  const {w, h, cx, ring, r, clientR, type, bare, alone} = box;
  const note = bare ? 0 : LINE_EM * type + MARGIN_PX;
  const edge = clientR + (crowded ? 1 : 2) * MARGIN_PX;
  const beside = ring + r + 12 * type; // clear of the nodes' labels
  const away = Math.min(w / 2 - edge - (w - h > 8 * type ? type : 0), beside);
  const first = alone && !bare && w > 2 * h ? Math.max(top, 2.6 * type) : top; // under the chips of a low stage
  const [upper, lower, step] = [first + edge, h - edge - note, 2 * edge + 2 * note];
  const rows = [upper, lower, ...(away === beside || !alone ? [upper + step, lower - step] : [])];
  if (crowded) rows.splice(1, 3, (upper + lower) / 2, lower);
  const discs = Object.values(box.nodes).flatMap(place => discsOf(place, r));
  /** @type {ClientPlace[]} */ const places = [];
  for (const y of rows)
    for (const side of [-1, 1]) {
      const x = cx + side * away;
      const isClear = discs.every(disc => Math.hypot(disc.x - x, disc.y - y) > disc.r + edge);
      const isApart = places.every(other => other.side !== side || Math.abs(other.y - y) >= 2 * edge + note);
      if (isClear && isApart && (y === upper || places.length > 1)) places.push({x, y, side});
    }
  const last = ids.length > places.length && places.length > 2 ? places.pop() : null;
  box.clients = Object.fromEntries(ids.slice(0, places.length).map((id, i) => [id, places[i]]));
  box.free = places.slice(ids.length);
  if (ids.length <= places.length) return;
  const {x, y} = last ?? {x: cx + away - clientR - 1.2 * type, y: top + 0.8 * type};
  box.more = {x, y, ids: new Set(ids.slice(places.length))};
}

/** The server's engine has no `structuredClone`. @template T @param {Record<string, T>} places @returns {Record<string, T>} */
const copied = places => Object.fromEntries(Object.entries(places).map(([id, place]) => [id, {...place}]));

/** The layout with a client at another of its places; whoever was there takes the client's.
 * @param {Layout} box @param {string} id @param {ClientPlace} place
 * @returns {Layout} */
export function withClientAt(box, id, place) {
  const free = box.free?.map(it => (it === place ? box.clients[id] : it));
  const holder = Object.keys(box.clients).find(it => box.clients[it] === place) ?? id;
  const clients = copied({...box.clients, [holder]: box.clients[id], [id]: place});
  const moved = {...box, free, clients, nodes: copied(box.nodes)};
  if (!box.bare) placeLabels({...moved, r: box.r * RIM}, box.top);
  return moved;
}

/** The disc of each node and client. @param {Pick<Layout, 'nodes'|'clients'|'r'|'clientR'>} box
 * @returns {Record<string, import('./labels.js').Disc>} */
const ownersOf = ({nodes, clients, r, clientR}) =>
  Object.fromEntries(
    Object.entries({...nodes, ...clients}).map(([id, {x, y}]) => [id, {x, y, r: id in nodes ? r : clientR}]),
  );

/** @param {Layout} box @param {number} top */
function placeLabels({w, h, r, clientR, type, alone, narrow, nodes, clients, more}, top) {
  const discs = [
    ...Object.values(nodes).flatMap(place => discsOf(place, r)),
    ...Object.values(clients).map(({x, y}) => ({x, y, r: clientR + MARGIN_PX})),
    ...(more ? [{...more, r: type}] : []),
  ];
  const edge = (narrow ? 1 : 2) * MARGIN_PX;
  const owners = ownersOf({nodes, clients, r, clientR});
  const space = new Space({left: edge, right: w - edge, top, bottom: h}, discs, Object.values(owners), type);
  for (const [id, place] of Object.keys(nodes).length <= MOST_LABELS ? Object.entries(nodes) : [])
    place.label = space.take(optionsAround(place, r, type, alone ? 2 : 1), owners[id]);
  for (const [id, place] of Object.entries(clients))
    place.label = clientLabel(space, place, owners[id], place.y > h / 2);
  space.widen();
}

/** @param {Space} space @param {ClientPlace} place @param {import('./labels.js').Disc} disc
 * @param {boolean} isLow whether it stands in the lower half, where its words may also be above it */
function clientLabel(space, {x, y, side}, disc, isLow) {
  const {type} = space;
  const away = disc.r + 1.5 * MARGIN_PX;
  const [under, over] = [
    [2, 1].map(lines => ({x, top: y + away, lines, way: 0, worth: lines > 1 ? 1 : 0.85})),
    [2, 1].map(lines => ({x, top: y - away - lines * LINE_EM * type, lines, way: 0, worth: lines > 1 ? 0.9 : 0.8})),
  ];
  const inward = {x: x - side * (disc.r + 2 * MARGIN_PX), top: y - (LINE_EM * type) / 2, lines: 1, way: -side};
  return space.take(isLow ? [...under, ...over] : under, disc) ?? space.take([inward], disc);
}

/** How far from a node, as an angle, the ring's line may begin: at the node's rim, or where its label is past.
 * @param {Layout} box @param {Place} place @param {1|-1} way clockwise, or against it */
function lineFrom({cx, cy, ring, r, type}, {angle, label}, way) {
  const rim = 2 * Math.asin(Math.min(1, (r + 2) / 2 / ring));
  const words = label && usualPart(label, type);
  let from = rim;
  for (let turn = rim; words && turn < rim + (WANTED_EM * type + r) / ring; turn += 0.02) {
    const at = angle + way * turn;
    if (!distanceTo({x: cx + ring * Math.cos(at), y: cy + ring * Math.sin(at)}, words)) from = turn + 0.02;
  }
  return from;
}

/** The ring's line ends at the nodes' rims, as it would be seen through those that are dimmed, and at their labels.
 * @param {Layout} box @param {string[]} [unlabelled] nodes whose labels show nothing
 * @returns {Record<string, number|string>} dashes of a circle, which begins at three o'clock */
export function ringDashes(box, unlabelled = []) {
  const places = Object.entries(box.nodes).map(([id, it]) =>
    unlabelled.includes(id) ? {...it, label: undefined} : it,
  );
  const apart = (2 * Math.PI) / places.length;
  const ends = places.map(place => [lineFrom(box, place, -1), lineFrom(box, place, 1)]);
  const dashes = ends.flatMap(([, from], i) => {
    const [before, after] = ends[(i + 1) % ends.length];
    const line = apart - before - from;
    if (line * box.ring < box.type) return [0, apart + after - from]; // a crumb between a label and a node
    return [line, before + after];
  });
  return {
    'stroke-dasharray': dashes.map(part => part * box.ring).join(' '),
    'stroke-dashoffset': -(places[0].angle + ends[0][1]) * box.ring,
  };
}

/** The centre and radius of an endpoint. @param {Layout} box @param {string} id */
export function spot(box, id) {
  const node = box.nodes[id];
  if (node) return {x: node.x, y: node.y, r: box.r};
  const client = box.clients[id];
  if (client) return {x: client.x, y: client.y, r: box.clientR};
  return box.more?.ids.has(id) ? {x: box.more.x, y: box.more.y, r: 10 * box.unit} : null;
}

/** The line between two rims; none from a node to itself. @param {Layout} box @param {string} src @param {string} dst
 * @returns {{x1: number, y1: number, x2: number, y2: number, ux: number, uy: number, rims?: number[], via?: {x: number, y: number}}|null}
 *   rims: in a column, the x at which it turns off to its two nodes; via: the control point of a curve (detours.js) */
export function line(box, src, dst) {
  let a = spot(box, src);
  let b = spot(box, dst);
  if (!a || !b || src === dst) return null;
  if (box.gutter) {
    const rim = box.gutter.right - 2;
    if (box.nodes[src] && box.nodes[dst]) {
      const uy = Math.sign(b.y - a.y),
        x = rim - (uy > 0 ? 0.7 : 1.4) * box.type; // one lane down, one lane up
      return {x1: x, y1: a.y, x2: x, y2: b.y, ux: 0, uy, rims: [rim, rim]};
    }
    if (box.nodes[src]) a = {x: rim, y: a.y, r: 0};
    if (box.nodes[dst]) b = {x: rim, y: b.y, r: 0};
  }
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const ux = (b.x - a.x) / length;
  const uy = (b.y - a.y) / length;
  return {
    x1: a.x + ux * (a.r + 3),
    y1: a.y + uy * (a.r + 3),
    x2: b.x - ux * (b.r + 3),
    y2: b.y - uy * (b.r + 3),
    ux,
    uy,
  };
}
