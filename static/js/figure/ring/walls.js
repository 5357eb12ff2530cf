/** Lays out a network partition as a line (a wall) between its sides. cast-seats.js has seated the servers of each side together. */

import {between, mix, rounded, shares, step} from './geometry.js';

/** @import {Layout, Point, Seat, Shot} from './types.js' */

/** Returns the index of the partition's side that a node is on, or -1 if the node is on no side or on several.
 * @param {string[][]} sides @param {string} id */
export function sideOf(sides, id) {
  const own = sides.filter(side => side.includes(id));
  return own.length === 1 ? sides.indexOf(own[0]) : -1;
}

/** Whether the partition can be drawn as dividing lines. That requires every server to be on exactly one side.
 * @param {Shot} shot */
const hasWalls = ({servers, sides}) => sides.length > 0 && servers.every(({id}) => sideOf(sides, id) >= 0);

/** Returns the cut links that must be drawn individually, because no dividing line of a partition shows them.
 * @param {Shot} shot @returns {[from: string, to: string][]} */
export function unwalledCuts(shot) {
  const {sides, servers, clients, cutLinks} = shot;
  const ids = (hasWalls(shot) ? [] : [...servers, ...clients])
    .map(({id}) => id)
    .filter(id => sides.flat().includes(id));
  const apartFrom = (/** @type {string} */ from) =>
    ids.filter(to => !sides.some(it => it.includes(from) && it.includes(to)));
  return [...cutLinks, ...ids.flatMap(from => apartFrom(from).map(to => /** @type {[string, string]} */ ([from, to])))];
}

/** Returns the piece of a wall that leaves the ring between the last server and the top one. It passes below those clients at the
 * left that are on the top server's side, and above the others. @param {Seat} last @param {Shot} shot @param {Layout} layout */
function wayPastClients(last, {sides}, {seats, clients, hub, sizes, geometry}) {
  const [[topId, top]] = Object.entries(seats);
  const inner = between(between(last, top, 0.5), hub, 0.3);
  const x = top.x - top.r - (geometry === 'phone' ? 0.7 : 2.4) * sizes.disc;
  const above = Object.entries(clients)
    .filter(([id, seat]) => seat.x < top.x && seat.y < last.y && sideOf(sides, id) === sideOf(sides, topId))
    .map(([, seat]) => seat);
  if (!above.length) return [inner, {x, y: top.y + top.r}, {x: x - 0.1 * sizes.disc, y: top.y - 1.4 * top.r}];
  const lowest = above.reduce((a, b) => (b.y > a.y ? b : a));
  const y = lowest.y + (geometry === 'phone' ? 1.2 : 1.7) * lowest.r;
  return [inner, {x, y: Math.max(y, top.y + top.r)}, {x: x - sizes.disc, y}, {x: lowest.x - lowest.r, y}];
}

/** Returns the piece of a partition's dividing line that leaves the ring between two neighbouring servers, from the inside
 * outwards. @param {Seat} a @param {Seat} b the next one clockwise @param {Shot} shot @param {Layout} layout @returns {Point[]} */
function wayOut(a, b, shot, layout) {
  const {seats, hub, sizes} = layout;
  const [top] = Object.values(seats);
  const [upper, lower] = a.y < b.y ? [a, b] : [b, a];
  const gate = between(a, b, 0.5);
  if (Math.abs(a.y - b.y) < 1) {
    const y = Math.max(a.card.bottom, a.y + a.r) + 0.5 * sizes.disc;
    return [between(gate, hub, 0.35), {x: gate.x, y}];
  }
  if (b === top) return wayPastClients(a, shot, layout);
  const overLower = lower.y - lower.r - (lower.isShelfBelow ? 1.55 : 1.05) * sizes.disc;
  const y = Math.max(overLower, mix(upper.card.bottom, lower.y - lower.r, 0.4));
  const isRight = gate.x > hub.x;
  const inner = isRight ? Math.min(a.x, b.x) : Math.max(a.x, b.x);
  const outer = isRight ? Math.max(a.card.right, b.card.right) : Math.min(a.card.left, b.card.left);
  const start = a === top || lower.isShelfBelow ? mix(hub.x, isRight ? upper.card.left : upper.card.right, 0.5) : inner;
  return [
    {x: mix(start, hub.x, 0.2), y},
    {x: mix(inner, outer, a === top ? 0.6 : 0.75), y},
  ];
}

/** @param {Shot} shot @param {Layout} layout @returns {Point[][]} */
function wallsBetweenServers(shot, layout) {
  const {seats, isLined, hub, width, sizes} = layout;
  const ids = Object.keys(seats);
  const neighbours = ids.map((id, i) => [id, ids[(i + 1) % ids.length]]).slice(0, isLined ? -1 : undefined);
  const gaps = neighbours
    .filter(([a, b]) => sideOf(shot.sides, a) !== sideOf(shot.sides, b))
    .map(pair => pair.map(id => seats[id]));
  if (isLined)
    return gaps.map(([a, b]) => {
      const y = mix(a.card.bottom, b.card.top, 0.6);
      return [Math.max(0, a.x - 4 * a.r), Math.min(width, a.card.right + sizes.disc)].map(x => ({x, y}));
    });
  const ways = gaps.map(([a, b]) => wayOut(a, b, shot, layout));
  if (ways.length !== 2) return ways.map(way => rounded([hub, ...way], 3));
  const [[a, aExit], [b, bExit]] = ways.map(way => [way[0], way[way.length - 1]]);
  const isOnOneSide = (aExit.x - a.x) * (bExit.x - b.x) > 0 && a.y === aExit.y && b.y === bExit.y;
  const turn = isOnOneSide ? [{x: mix(a.x, hub.x, 0.3), y: mix(a.y, b.y, 0.5)}] : [];
  return [rounded([...[...ways[0]].reverse(), ...turn, ...ways[1]], 3)];
}

/** Returns a wall around each client that reaches no server. @param {Shot} shot @param {Layout} layout @returns {Point[][]} */
function wallsAroundClients({sides}, {seats, clients}) {
  const isAlone = (/** @type {string} */ id) => sides[sideOf(sides, id)]?.every(it => !(it in seats));
  return Object.entries(clients)
    .filter(([id]) => isAlone(id))
    .map(([, seat]) => shares(24).map(share => step(seat, 1.2 * seat.r, 2 * Math.PI * share)));
}

/** @param {Shot} shot @param {Layout} layout */
export const wallsOf = (shot, layout) =>
  hasWalls(shot) ? [...wallsBetweenServers(shot, layout), ...wallsAroundClients(shot, layout)] : [];
