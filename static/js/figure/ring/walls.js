/** Lays out a network partition. The servers of each side are placed together, and a line (a wall) is drawn between the sides. */

import {between, mix, rounded} from './geometry.js';

/** @import {Layout, Point, Seat, Server, Shot} from './types.js' */

/** Returns the index of the partition's side that a node is on, or -1 if the node is on no side or on several.
 * @param {string[][]} sides @param {string} id */
function sideOf(sides, id) {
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

/** Returns the servers, ordered so that those on the same side of the partition are adjacent. @param {Shot} shot */
export function bySide(shot) {
  const {servers, sides} = shot;
  if (!hasWalls(shot)) return servers;
  const firstOfSide = (/** @type {Server} */ server) =>
    servers.findIndex(({id}) => sideOf(sides, id) === sideOf(sides, server.id));
  return [...servers].sort((a, b) => firstOfSide(a) - firstOfSide(b));
}

/** Whether a partition's dividing line separates the two clients. @param {Shot} shot */
export function areClientsApart(shot) {
  const [first = -1, second = -1] = shot.clients.map(({id}) => sideOf(shot.sides, id));
  return hasWalls(shot) && first >= 0 && second >= 0 && first !== second;
}

/** Returns the servers in clockwise order from the top, with each side of a partition together. The first client is drawn
 * beside the last server, so the ring is rotated until that server is on the client's side. If a second client is on another
 * side, the rotation also puts a server of that side at the top, if possible. @param {Shot} shot */
export function ringOrder(shot) {
  const {servers, sides, clients} = shot;
  if (!hasWalls(shot)) return servers;
  const own = servers.map(({id}) => sideOf(sides, id));
  const changes = own.filter((side, i) => side !== own[(i + 1) % own.length]).length;
  const order = changes <= new Set(own).size ? servers : bySide(shot);
  const seated = order.map(({id}) => sideOf(sides, id));
  const [first, second] = clients.map(({id}) => sideOf(sides, id));
  const turns = [...seated.keys()].filter(top => seated.at(top - 1) === first);
  const turn = (areClientsApart(shot) ? turns.find(top => seated[top] === second) : undefined) ?? turns[0] ?? 0;
  return [...order.slice(turn), ...order.slice(0, turn)];
}

/** Returns the piece of a partition's dividing line that leaves the ring between two neighbouring servers, from the inside
 * outwards. @param {Seat} a @param {Seat} b the next one clockwise @param {Layout} layout
 * @param {boolean} partsClients whether it also runs between the two clients @returns {Point[]} */
function wayOut(a, b, {seats, clients, hub, sizes, geometry}, partsClients) {
  const [top] = Object.values(seats);
  const [upper, lower] = a.y < b.y ? [a, b] : [b, a];
  const gate = between(a, b, 0.5);
  if (Math.abs(a.y - b.y) < 1) {
    const y = Math.max(a.card.bottom, a.y + a.r) + 0.5 * sizes.disc;
    return [between(gate, hub, 0.35), {x: gate.x, y}];
  }
  if (b === top) {
    const x = top.x - top.r - (geometry === 'phone' ? 0.7 : 2.4) * sizes.disc;
    const inner = [between(gate, hub, 0.3), {x, y: top.y + top.r}];
    if (!partsClients || geometry !== 'phone') return [...inner, {x: x - 0.1 * sizes.disc, y: top.y - 1.4 * top.r}];
    const [first, second] = Object.values(clients); // one under the other
    const y = mix(first.y, second.y, 0.5);
    return [...inner, {x, y}, {x: x - sizes.disc, y}, {x: first.x - first.r, y}];
  }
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
export function wallsOf(shot, layout) {
  if (!hasWalls(shot)) return [];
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
  const ways = gaps.map(([a, b]) => wayOut(a, b, layout, areClientsApart(shot)));
  if (ways.length !== 2) return ways.map(way => rounded([hub, ...way], 3));
  const [[a, aExit], [b, bExit]] = ways.map(way => [way[0], way[way.length - 1]]);
  const isOnOneSide = (aExit.x - a.x) * (bExit.x - b.x) > 0 && a.y === aExit.y && b.y === bExit.y;
  const turn = isOnOneSide ? [{x: mix(a.x, hub.x, 0.3), y: mix(a.y, b.y, 0.5)}] : [];
  return [rounded([...[...ways[0]].reverse(), ...turn, ...ways[1]], 3)];
}
