/** Where things stand in the shop. All layouts have the same units, so each figure is drawn in one size. */

/** @typedef {import('./types.js').Scene} Scene */
/** @typedef {{x: number, y: number}} Point */

export const SERVER_RADIUS = 36;

/** How far a cut reaches beyond the ring, and how far from two servers it runs around them. */
const CUT_OVERHANG = 30,
  CUT_MARGIN = 50;

/** A tighter layout must gain this much in size. */
const CLEARLY_LARGER = 1.08;

/** @param {number} x @param {number} y @returns {Point} */
const point = (x, y) => ({x, y});

/**
 * `x` counts from the middle. `wall` is half the shop's width, `floor` its lower edge, and `ground` where people stand.
 * `three` and `five` are half the width of such a ring, and its lowest servers' `y`. What exists on both sides is given
 * for the right one.
 */
export const WIDE = {
  isNarrow: false,
  width: 1200,
  height: 500,
  wall: 300,
  awning: 58,
  floor: 486,
  ground: 486,
  top: 134,
  three: point(135, 330),
  five: point(160, 356),
  topLetters: [point(-146, 104), point(-146, 170)],
  lowLetters: [point(190, 420), point(200, 246)],
  person: {x: 526, scale: 1.15},
  bubble: point(508, 232),
  goods: 394,
  queue: {x: 350, step: 72},
  stamp: {x: -452, y: 82, width: 270, height: 68, degrees: -7},
};
/** @typedef {typeof WIDE} Frame */
/** @type {Frame} */
export const NARROW = {
  isNarrow: true,
  width: 520,
  height: 600,
  wall: 257,
  awning: 36,
  floor: 410,
  ground: 594,
  top: 106,
  three: point(104, 238),
  five: point(126, 290),
  topLetters: [point(-150, 72), point(-150, 138)],
  lowLetters: [point(158, 313), point(158, 377)],
  person: {x: 218, scale: 1},
  bubble: point(86, 462),
  goods: 100,
  queue: {x: 96, step: 63},
  stamp: {x: 0, y: 20, width: 320, height: 36, degrees: -1},
};
/** For a phone held sideways: the narrow shop, with its street in one row. @type {Frame} */
export const LOW = {
  ...NARROW,
  width: 732,
  height: 526,
  ground: 520,
  person: {x: 331, scale: 1},
  bubble: point(218, 464),
  goods: 70,
  queue: {x: 272, step: 63},
};

/** The layout that is drawn largest in a box of this size, in px. @param {number} width @param {number} height */
export function frameFor(width, height) {
  const scaleOf = (/** @type {Frame} */ it) => Math.min(width / it.width, height / it.height);
  return [WIDE, NARROW, LOW].reduce((best, it) => (scaleOf(it) > CLEARLY_LARGER * scaleOf(best) ? it : best));
}

/** @param {Point} a @param {Point} b */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/** @param {Point} a @param {Point} b @param {number} part of the way from `a` to `b` @returns {Point} */
export const between = (a, b, part = 0.5) => ({x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part});

/** Points along a quadratic curve. @param {Point} a @param {Point} control @param {Point} b */
export const curve = (a, control, b) =>
  Array.from({length: 21}, (_, i) => between(between(a, control, i / 20), between(control, b, i / 20), i / 20));

/** @param {Point[]} points */
export const pathOf = points => `M${points.map(({x, y}) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

/** The first is at the top. Three follow from left to right, as one reads, and more go clockwise.
 * @param {Scene} scene @param {Frame} frame @returns {Point[]} */
function ring({servers: {length: count}, goods}, frame) {
  const corner = count > 3 ? frame.five : frame.three;
  // Customers for parcels walk through the shop, below the servers.
  const bottom = goods === 'parcel' && count <= 3 ? Math.min(corner.y, frame.ground - 198) : corner.y;
  const angles = Array.from({length: count}, (_, i) => (2 * Math.PI * i) / count);
  const [widest, lowest] = [Math.sin, (/** @type {number} */ a) => 1 - Math.cos(a)].map(fn =>
    Math.max(0.1, ...angles.map(fn)),
  );
  return angles.map(angle => ({
    x: Math.round(((count > 3 ? 1 : -1) * corner.x * Math.sin(angle)) / widest),
    y: Math.round(frame.top + ((bottom - frame.top) * (1 - Math.cos(angle))) / lowest),
  }));
}

/** Customers for parcels queue on the left and leave on the right, in turn. Otherwise the first is on the left.
 * @param {Scene} scene @param {Frame} frame @returns {[string, Point][]} */
function street({goods, people, confirmed}, frame) {
  const y = frame.ground;
  if (goods !== 'parcel') return people.map(({id}, i) => [id, {x: frame.person.x * (i ? 1 : -1), y}]);
  const inTurn = people.map((_, i) => people[(i + confirmed) % people.length]);
  const served = inTurn.filter(it => it.order === 'confirmed').reverse();
  const waiting = [
    ...inTurn.filter(it => it.order === 'open'),
    ...inTurn.filter(it => !['open', 'confirmed'].includes(it.order)),
  ];
  return people.map(it => {
    const [side, row] = served.includes(it) ? [1, served] : [-1, waiting];
    const first = Math.min(frame.queue.x, frame.width / 2 - 34 - frame.queue.step * (row.length - 1));
    return [it.id, {x: side * (first + frame.queue.step * row.indexOf(it)), y}];
  });
}

/** A letter lies by its sender, or between its senders, and keeps its place while it waits.
 * @param {Scene} scene @param {Frame} frame @param {Map<string, Point>} senders @param {Map<string, Point>} [before] */
function post({letters, accounts}, frame, senders, before = new Map()) {
  const placed = new Map([...before].filter(([id]) => letters.some(it => it.id === id)));
  const low = accounts.length ? [point(58, frame.floor - 38)] : frame.lowLetters;
  const onSide = (/** @type {number} */ side) => low.map(({x, y}) => point(side * x, y));
  for (const {id, srcs} of letters.filter(it => !placed.has(it.id))) {
    const {x, y} = senders.get(srcs[0]) ?? point(0, 0);
    const side = srcs.length > 1 ? 0 : Math.sign(x);
    const own = y === frame.ground ? [point(side * frame.goods, y - 44)] : x ? onSide(side) : [];
    const places = [...own, ...frame.topLetters, ...onSide(-1), ...onSide(1)];
    const free = places.find(it => [...placed.values()].every(taken => distance(it, taken)));
    if (free) placed.set(id, free);
  }
  return placed;
}

/** A closed line around two servers, narrow in the middle. @param {Point} a @param {Point} b */
function around(a, b) {
  const heading = Math.atan2(b.y - a.y, b.x - a.x);
  const cap = (/** @type {Point} */ {x, y}, /** @type {number} */ from) =>
    Array.from({length: 13}, (_, i) => from + (Math.PI * i) / 12).map(angle => ({
      x: x + CUT_MARGIN * Math.cos(angle),
      y: y + CUT_MARGIN * Math.sin(angle),
    }));
  const [first, second] = [cap(b, heading - Math.PI / 2), cap(a, heading + Math.PI / 2)];
  return [
    ...first,
    ...curve(first[12], between(a, b), second[0]),
    ...second,
    ...curve(second[12], between(a, b), first[0]),
  ];
}

/** The lines of a cut. Each enters the ring between two servers of different sides, and leaves it between the next two.
 * No such line parts two servers that aren't neighbours from the rest, so these are encircled.
 * @param {Point[]} places @param {boolean[]} isInside for each, whether it is on the smaller side @param {Point} centre */
function cutLines(places, isInside, centre) {
  const next = (/** @type {number} */ i) => (i + 1) % places.length;
  const gaps = places.map((_, i) => i).filter(i => isInside[i] !== isInside[next(i)]);
  const inside = places.filter((_, i) => isInside[i]);
  if (gaps.length > 2 && inside.length === 2) return [around(inside[0], inside[1])];
  // Nearer to the outer server, since the other has its crown or its slips there.
  const outward = (/** @type {number} */ i) => Math.sign(Math.abs(places[next(i)].x) - Math.abs(places[i].x));
  const doors = gaps.map(i => between(places[i], places[next(i)], 0.5 + 0.08 * outward(i)));
  const beyond = (/** @type {Point} */ door) => between(centre, door, 1 + CUT_OVERHANG / distance(centre, door));
  return doors.flatMap((door, i) =>
    i % 2 ? [[beyond(doors[i - 1]), ...curve(doors[i - 1], centre, door), beyond(door)]] : [],
  );
}

/** @param {Scene} scene @param {Frame} frame @param {Map<string, Point>} [lettersBefore] where they lay */
export function layOut(scene, frame, lettersBefore) {
  const places = ring(scene, frame);
  const servers = new Map(scene.servers.map(({id}, i) => [id, places[i]]));
  const centre = {x: 0, y: places.reduce((sum, {y}) => sum + y, 0) / places.length};
  const [smaller = []] = scene.sides
    .map(side => side.filter(id => servers.has(id)))
    .sort((a, b) => a.length - b.length);
  const cuts = cutLines(
    places,
    scene.servers.map(({id}) => smaller.includes(id)),
    centre,
  );
  const people = new Map(street(scene, frame));
  const letters = post(scene, frame, new Map([...servers, ...people]), lettersBefore);
  return {frame, servers, centre, cuts, people, letters};
}
/** @typedef {ReturnType<typeof layOut>} Layout */

/** The middle of somebody's head. @param {Layout} layout @param {Point} feet */
export const headOf = ({frame}, {x, y}) => ({x, y: y - 116 * frame.person.scale});

/** The curve from a person to a server that is least often behind other things, and else the straightest.
 * @param {Frame} frame @param {Point} from @param {Point} to @param {import('./picture.js').Sprite[]} things */
export function wayTo(frame, from, to, things) {
  const middle = between(from, to);
  const ways = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5].map(bend =>
    curve(from, point(middle.x + 0.12 * bend * (to.y - from.y), middle.y + 0.12 * bend * (from.x - to.x)), to),
  );
  const costAt = (/** @type {Point} */ p) => {
    if (p.y < frame.awning || p.y > frame.ground - 8 || Math.abs(p.x) > frame.width / 2) return 9;
    const hit = things.find(
      ({x, y, size}) => size && Math.abs(p.x - x) < size[0] / 2 + 12 && Math.abs(p.y - y) < size[1] / 2 + 12,
    );
    return !hit || !distance(hit, to) ? 0 : hit.kind === 'server' ? 9 : 1;
  };
  const costs = ways.map((way, i) => way.reduce((sum, p) => sum + costAt(p), 0.2 * i));
  return ways[costs.indexOf(Math.min(...costs))];
}

/** Where a message is, and whether it has been lost by now. One that is lost ends at the cut, or at its receiver's rim.
 * @param {Layout} layout @param {import('./types.js').Flight} flight @param {number} progress from 0 to 1 */
export function flightAt(layout, {src, dst, isLost}, progress) {
  const [from, to] = [src, dst].map(id => {
    const feet = layout.people.get(id);
    return feet ? headOf(layout, feet) : layout.servers.get(id);
  });
  if (!from || !to || from === to) return null;
  const rim = (SERVER_RADIUS + 8) / distance(from, to);
  const way = curve(from, between(from, to), to);
  const isInner = layout.servers.has(src) && layout.servers.has(dst);
  const atCut = isLost && isInner ? way.findIndex(p => layout.cuts.flat().some(it => distance(p, it) < 11)) : -1;
  const end = atCut < 0 ? 1 - rim : atCut / 20;
  const part = rim + (1 - 2 * rim) * progress * (isLost ? 1.3 : 1);
  return {...between(from, to, Math.min(part, end)), isGone: isLost && part >= end};
}
