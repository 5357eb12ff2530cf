/**
 * Where everything stands on the stage: pure geometry, from a size and the names to positions. Nodes on a ring,
 * their labels and log strips outside it, clients in the corners.
 */

/**
 * @typedef {{x: number, y: number, angle: number, label: Label}} Place
 * @typedef {{x: number, y: number, anchor: 'start'|'middle'|'end', cells: number, name: number, strip: number,
 *   up: boolean, end: number, room: number}} Label up: small print grows upwards from the name; end: where there is no more
 *   room for it; room: how wide the name may be, to a client or the stage's edge
 * @typedef {{type: number, column?: boolean, gutter?: {left: number, right: number}, w: number, h: number, cx: number, cy: number, ring: number, r: number, unit: number, cell: number,
 *   cellHeight: number, name: number, clientR: number, narrow: boolean, bare: boolean, low?: boolean, packed?: boolean, nodes: Record<string, Place>,
 *   clients: Record<string, {x: number, y: number, side: number}>, more: More|null}} Layout
 * @typedef {{left: number, right: number, top: number, bottom: number}} Area
 * @typedef {{x: number, y: number, ids: Set<string>}} More clients for whom there is no room: one place stands for all
 */

const MOST_CELLS = 9;
/** So many clients are drawn, or as many as a small stage has room for. @param {any} box @param {number} clientR @param {number} top */
function mostClients({narrow, low, packed, h}, clientR, top) {
  if (!narrow && !low) return 8;
  return packed || (low && h - top < 4 * clientR + 30) ? 2 : 3; // the third stands over the first
}

/**
 * @param {number} w @param {number} h room for the ring, without the caption
 * @param {string[]} nodes @param {string[]} clients @param {{scale?: number, top?: number, bare?: boolean, names?: number, type?: number}} [options] type: the smallest size of text, in px; bare: no
 *  labels, so no room for them; names: how much larger they are than usual, and who sits far away needs no more than them
 * @returns {Layout}
 */
export function layout(w, h, nodes, clients, {scale = 1, top = 0, bare = false, names = 1, type = 16} = {}) {
  const narrow = w < 640 && (bare || w < (w < 480 ? 1.25 : 1.05) * h); // there is no room beside the nodes, but over and under them
  const least = bare ? 0.55 : 0.72 * Math.max(1, 0.9 * scale);
  const unit = Math.min(1.7, Math.max(least, scale * Math.min(w / (narrow ? 430 : 960), h / (narrow ? 480 : 580))));
  const angles = ringAngles(nodes.length);
  const sizes = {
    ...{type, unit, narrow, bare, name: 15.5 * unit * names},
    ...{cell: (narrow ? (nodes.length > 5 ? 22 : 25) : 29) * unit, cellHeight: 21 * unit},
  };
  const room =
    bare || nodes.length === 1 ? {over: 0, under: 0} : labelRoom(nodes.length, narrow, unit, clients.length, h);
  const ring = ringSize(w, h - top, angles, unit, narrow, nodes.length, room, bare);
  const box = {w, h, ...sizes, ...ring, cx: w / 2, cy: centreY(h, top, angles, ring, room)};
  const crowd = narrow && clients.length > 2; // one stands under another, over a node
  const clientR = Math.max(17, Math.min((crowd ? 18 : 26) * unit, ring.r * 0.72));
  const places = nodes.map((id, i) => [id, nodePlace(box, angles[i], nodes.length)]);
  const shown = clients.slice(0, mostClients(box, clientR, top));
  const result = /** @type {Layout} */ ({
    ...box,
    clientR,
    nodes: Object.fromEntries(places),
    more: null,
    clients: clientPlaces(box, shown, clientR, top, nodes.length),
  });
  if (shown.length < clients.length) result.more = morePlace(result, clients.slice(shown.length));
  for (const {label, ...place} of Object.values(result.nodes)) {
    label.cells = result.packed ? 0 : cellRoom(result, label);
    label.room = label.anchor === 'middle' ? Infinity : nameRoom(result, label);
    label.end = label.up ? Math.max(top - 16 * unit, -4 * unit) : printRoom(result, place, label);
  }
  return result;
}

/** From twelve o'clock, clockwise; two stand side by side. @param {number} n */
function ringAngles(n) {
  if (n === 2) return [Math.PI, 0];
  return Array.from({length: n}, (_, i) => -Math.PI / 2 + (i * 2 * Math.PI) / n);
}

/** Labels at the very top and bottom stand above and below when the neighbours are near. @param {number} n */
const crowded = n => n >= 7;

/** So many stand so near to each other that only their names have room, all round the ring. @param {number} n */
const isCrowded = n => n > 9;

/** Room kept for labels over the highest and under the lowest node, and for two lines of small print where no client is
 *  pushed onto the ring by that. @param {number} n @param {boolean} narrow @param {number} unit @param {number} clients @param {number} h */
function labelRoom(n, narrow, unit, clients, h) {
  if (isCrowded(n)) return {over: 26 * unit, under: 26 * unit};
  const over = narrow || crowded(n) ? 46 * unit : 0;
  const under = n > 2 && n % 2 === 0 ? Math.max(over, 26 * unit) : narrow ? over : 0; // the name of the lowest node is below the ring
  return {over, under: narrow && (n === 3 ? h > 340 : h > 440 && clients < 3) ? under + 36 * unit : under};
}

/** @param {number} w @param {number} h @param {number[]} angles @param {number} unit @param {boolean} narrow @param {number} n
 *  @param {{over: number, under: number}} room @param {boolean} bare */
function ringSize(w, h, angles, unit, narrow, n, {over, under}, bare) {
  const r = (narrow && n > 5 ? 33 : 46) * unit * Math.sqrt(5 / Math.max(5, n));
  if (n === 1) return {ring: 0, r: Math.min(64 * unit, r * 1.4)};
  if (isCrowded(n)) return packedRing(w, h - over - under, unit, n);
  const spanX = Math.max(...angles.map(a => Math.abs(Math.cos(a))), 0.001);
  const side = (narrow ? 30 : w < 640 ? 126 : 112) * unit;
  const byHeight = (h - 2 * r - over - under - 20 * unit) / Math.max(0.001, extent(angles, Math.sin));
  const byWidth = (w / 2 - r - side) / spanX;
  const whole = (h - r - over - 14 * unit) / 2; // its foot hangs lower than the lowest of three nodes
  const ring = Math.max(
    r * 1.3,
    Math.min(byHeight, byWidth, n === 3 ? whole : Infinity, n === 2 ? 190 * unit : 235 * unit),
  );
  if (!narrow && !bare && n > 2 && ring < 2.1 * r) return lowRing(h, angles, unit);
  return {ring, r: narrow && !bare ? Math.max(15, Math.min(r, roomBetween(angles, ring, unit))) : r};
}

/** As large as the stage allows, the nodes as large as their neighbours do. @param {number} w @param {number} h @param {number} unit @param {number} n */
function packedRing(w, h, unit, n) {
  const between = Math.sin(Math.PI / n); // half the way from node to node, of the ring's radius
  const ring = Math.min(h, w - 80 * unit) / 2 / (1 + between);
  return {ring, r: Math.min(0.75 * between * ring, between * ring - 6 * unit), packed: true};
}

/** On a very low stage the nodes are smaller, and the ring fills its height. @param {number} h @param {number[]} angles @param {number} unit */
function lowRing(h, angles, unit) {
  const across = extent(angles, Math.sin);
  const ring = Math.max(24, (h - 16 * unit) / (across + 0.84));
  return {ring, r: Math.max(15, 0.42 * ring), low: true};
}

/** The radius that leaves room for a label between neighbours that stand over each other.
 * @param {number[]} angles @param {number} ring @param {number} unit */
function roomBetween(angles, ring, unit) {
  const gaps = angles.slice(1).map((a, i) => ({
    gap: Math.abs(Math.sin(a) - Math.sin(angles[i])) * ring,
    side: Math.cos(a) * Math.cos(angles[i]) > 0.2,
  }));
  return Math.min(...gaps.filter(g => g.side).map(g => (g.gap - 54 * unit) / 2));
}

/** @param {number[]} angles @param {(a: number) => number} fn */
function extent(angles, fn) {
  return Math.max(...angles.map(fn)) - Math.min(...angles.map(fn));
}

/** In the middle of what the labels leave, and the ring itself not over the edge: three nodes leave its foot bare. @param {number} h @param {number} top @param {number[]} angles
 *  @param {{ring: number}} ring @param {{over: number, under: number}} room */
function centreY(h, top, angles, {ring}, {over, under}) {
  const low = Math.min(...angles.map(Math.sin)) * ring;
  const high = Math.max(...angles.map(Math.sin)) * ring;
  return Math.min((top + over + h - under) / 2 - (low + high) / 2, Math.max(h / 2, h - ring - 4));
}

/** @param {any} box @param {number} angle @param {number} n @returns {Place} */
function nodePlace(box, angle, n) {
  const x = box.cx + box.ring * Math.cos(angle);
  const y = box.cy + box.ring * Math.sin(angle);
  if (box.packed) return {x, y, angle, label: labelAround(box, angle)};
  return {x, y, angle, label: box.narrow ? labelOver(box, x, y, angle) : labelBeside(box, x, y, angle, n)};
}

/** Beside the node, outwards; over or under it at the poles of a crowded ring.
 * @param {any} box @param {number} x @param {number} y @param {number} angle @param {number} n @returns {Label} */
function labelBeside(box, x, y, angle, n) {
  const {unit, r} = box;
  const flat = Math.abs(Math.cos(angle));
  if (n === 1 || (crowded(n) && flat < 0.2)) return labelOver(box, x, y, angle);
  const right = Math.cos(angle) > -0.01;
  const reach = r + (14 + 14 * (1 - flat)) * unit;
  const hangs = Math.sin(angle) > 0 && !crowded(n) && flat > 0.1; // low nodes' small print hangs down: it begins higher, but where the ring passes
  const middle = y + (hangs ? -12 : 14) * Math.sin(angle) * unit;
  return {
    x: x + (right ? reach : -reach),
    y: middle,
    anchor: right ? 'start' : 'end',
    cells: 4,
    name: middle - 7 * unit,
    strip: middle + 1 * unit,
    up: false,
    end: 0,
    room: 0,
  };
}

/** Outside the ring, in the node's direction. @param {any} box @param {number} angle @returns {Label} */
function labelAround({cx, cy, ring, r, unit}, angle) {
  const away = ring + r + 15 * unit;
  const across = Math.cos(angle);
  const y = cy + away * Math.sin(angle) + 5 * unit;
  return {
    x: cx + away * across,
    y,
    anchor: Math.abs(across) < 0.3 ? 'middle' : across > 0 ? 'start' : 'end',
    cells: 0,
    name: y,
    strip: y,
    up: false,
    end: y,
    room: 0,
  };
}

/** Centred over the node in the upper half, under it in the lower. @param {any} box @param {number} x @param {number} y
 *  @param {number} angle @returns {Label} */
function labelOver(box, x, y, angle) {
  const {unit, r, cellHeight} = box;
  const up = Math.sin(angle) < -0.6;
  const gap = r + 9 * unit;
  const name = up ? y - gap - cellHeight - 7 * unit : y + gap + 0.78 * box.name;
  return {
    x,
    y: name,
    anchor: 'middle',
    cells: 3,
    name,
    strip: up ? y - gap - cellHeight : name + 7 * unit,
    up,
    end: 0,
    room: 0,
  };
}

/** Corners first, then further along the edges. @param {any} box @param {string[]} ids @param {number} r @param {number} top
 *  @param {number} n */
function clientPlaces(box, ids, r, top, n) {
  const {w, h, unit, narrow} = box;
  if (box.low) return lowCorners(box, ids, r, top, n);
  const edge = r + (narrow ? 12 : Math.max(30, w * 0.075)) * unit;
  const upper = top + r + (w < 640 ? 26 : 74) * unit; // on a small stage as high as can be: the names beside the ring's shoulders are near
  const lower = h - r - 24 * unit;
  const down = 2 * r + 34 * unit;
  return Object.fromEntries(
    ids.map((id, i) => {
      const side = i % 2 ? 1 : -1;
      const depth = Math.floor(i / 4) * down;
      const low = !narrow && Math.floor(i / 2) % 2;
      const y = low ? lower - depth : upper + (narrow ? Math.floor(i / 2) * down : depth);
      return [id, {x: side < 0 ? edge : w - edge, y, side}];
    }),
  );
}

/** The ring fills what is between the corners. Beside three nodes the upper ones are free: the names of two are in the lower.
 * @param {any} box @param {string[]} ids @param {number} r @param {number} top @param {number} n */
function lowCorners({w, h}, ids, r, top, n) {
  const [upper, lower] = [top + r + 6, h - r - 20];
  const [first, last] = n === 3 ? [upper, lower] : [lower, upper];
  return Object.fromEntries(
    ids.map((id, i) => {
      const side = i % 2 ? 1 : -1;
      return [id, {x: side < 0 ? r + 10 : w - r - 10, y: i < 2 ? first : last, side}];
    }),
  );
}

/** Over the second client. @param {Layout} box @param {string[]} ids @returns {More} */
function morePlace({clients, clientR, unit}, ids) {
  const {x, y} = Object.values(clients)[1];
  return {x, y: y - clientR - 14 * unit, ids: new Set(ids)};
}

/** How far a name beside a node may reach. @param {Layout} box @param {Label} label */
function nameRoom({w, clients, clientR, name}, {x, name: y, anchor}) {
  const away = anchor === 'start' ? 1 : -1;
  const beside = Object.values(clients).filter(c => c.side === away && Math.abs(c.y - y) < clientR + 0.7 * name);
  const ends = beside.map(c => away * (c.x - x) - clientR);
  return Math.min(away > 0 ? w - x : x, ...ends) - 4;
}

/** How many cells of a log fit between a label and whatever is beside it. @param {Layout} box @param {Label} label */
function cellRoom(box, label) {
  const margin = 10 * box.unit;
  if (label.anchor === 'middle') {
    const half = Math.min(label.x - margin, box.w - margin - label.x, 70 * box.unit);
    return Math.max(2, Math.min(box.narrow ? 3 : 5, Math.floor((2 * half) / box.cell)));
  }
  const away = label.anchor === 'start' ? 1 : -1;
  let limit = away > 0 ? box.w - margin : margin;
  for (const c of Object.values(box.clients)) {
    const beside = Math.abs(c.y - label.y) < box.clientR + 56 * box.unit && c.side === away;
    if (beside)
      limit = away > 0 ? Math.min(limit, c.x - box.clientR - margin) : Math.max(limit, c.x + box.clientR + margin);
  }
  const room = away * (limit - label.x) - 15 * box.unit; // the dots that stand for what is left out
  return Math.max(box.low ? 0 : 2, Math.min(MOST_CELLS, Math.floor(room / box.cell)));
}

/** How far down small print may reach: to the next node or client under it, or the caption. @param {Layout} box @param {{x: number, y: number}} place
 *  @param {Label} label */
function printRoom(box, place, label) {
  const reach = box.r + 44 * box.unit;
  const under = Object.values(box.nodes).filter(p => p.y > place.y + box.r && Math.abs(p.x - label.x) < reach);
  const away = label.anchor === 'end' ? -1 : 1;
  const clients = Object.values(box.clients).filter(
    c => c.y > label.y && (c.x - label.x) * away > -box.clientR && (c.x - label.x) * away < 80 * box.unit + box.clientR,
  );
  return Math.min(
    box.h + 6 * box.unit,
    ...under.map(p => p.y - box.r - 6 * box.unit),
    ...clients.map(c => c.y - box.clientR - 2 * box.unit),
  );
}

/** Half the part of the ring that a node takes, as an angle. @param {{ring: number, r: number, unit: number}} box */
const rimAngle = ({ring, r, unit}) => 2 * Math.asin(Math.min(1, (r + 5 * unit) / 2 / ring));

/** How far from a node, as an angle, the ring's line may begin: at the node's rim, or where its name and log are past.
 * @param {Layout} box @param {Place} place @param {1|-1} way clockwise, or against it */
export function lineFrom(box, {x, y, angle, label}, way) {
  const {cx, cy, ring, unit, cellHeight} = box;
  const stands = label.anchor === 'middle' && !box.bare && !box.packed;
  const [high, low] = label.up ? [label.name - 15 * unit, y] : [y, label.strip + cellHeight + 3 * unit];
  const behind = (/** @type {number} */ at) => {
    const height = cy + ring * Math.sin(at);
    return stands && height > high && height < low && Math.abs(cx + ring * Math.cos(at) - x) < 50 * unit;
  };
  let from = rimAngle(box);
  while (from < Math.PI && behind(angle + way * from)) from += 0.02;
  return from;
}

/** The ring's line ends at the nodes' rims, as it would be seen through those that are dimmed, and at their names.
 * @param {Layout} box @returns {Record<string, number|string>} dashes of a circle, which begins at three o'clock */
export function ringDashes(box) {
  const places = Object.values(box.nodes);
  const apart = (2 * Math.PI) / places.length;
  const ends = places.map(place => [lineFrom(box, place, -1), lineFrom(box, place, 1)]);
  const dashes = ends.flatMap(([, from], i) => {
    const [before, after] = ends[(i + 1) % ends.length];
    const line = apart - before - from;
    if (line * box.ring < (box.narrow ? 14 * box.unit : 0)) return [0, apart + after - from]; // a crumb between a name and a node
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

/** The line between two rims; none from a node to itself. @param {Layout} box @param {string} src @param {string} dst */
export function line(box, src, dst) {
  const a = spot(box, src);
  const b = spot(box, dst);
  if (!a || !b || src === dst) return null;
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
