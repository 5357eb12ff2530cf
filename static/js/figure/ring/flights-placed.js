/** Computes where each message is drawn, as a pure function of the trace, the frame's content (`Shot`) and the layout. */

import {share} from '../../core/reduce.js';
import {Moment} from '../../lenses/shared/boards/moment.js';
import {withoutChatter} from './chatter.js';
import {timingOf, tripsOf} from './flights-chosen.js';
import {isOfHealedCut, withoutCrossedArrows} from './flights-crosses.js';
import {atFreePlaces} from './flights-resting.js';
import {eased, reachedAt} from './flights-way.js';
import {speakerOf, wordsOf} from './flights-words.js';
import {along, clamp, curve, distance, mix, rounded} from './geometry.js';
import {routeOf} from './routes.js';
import {takenBoxes} from './taken.js';
import {unwalledCuts} from './walls.js';

/** @import {Ctx, Message, Shown, View} from '../../types.js' */
/** @import {Cell, Tone} from '../../lenses/shared/shelf-types.js' */
/** @import {Timing, Trip} from './flights-chosen.js' */
/** @import {Box, Layout, Point, Shot} from './types.js' */
/**
 * @typedef {object} Flight
 * @property {number} id
 * @property {Message} m its `from` is when it is seen to leave
 * @property {'entry'|'message'|'passing'|'reply'|'heartbeat'|'echo'} look no sentence is about a passing one. An echo
 *   answers a heartbeat
 * @property {Tone|'node'} tone
 * @property {{cell: Cell, width: number}} [cargo]
 * @property {Point[]} route from rim to rim
 * @property {Point[]} way what its body follows: the route, and for an entry also the way from shelf to shelf
 * @property {[from: number, to: number]} onRoute the part of the way that lies on the route
 * @property {number} stop the share of the way at which it ends
 * @property {number} at how far it has come
 * @property {'flying'|'parked'|'arrived'|'lost'} state
 * @property {boolean} isDoomed whether it ends in a cross
 * @property {boolean} isLostAsSent whether the network has lost it as it left. It is then seen to fly up to its cross
 * @property {boolean} isOpen whether it is still in the network, so that it can be touched
 * @property {boolean} isSlow whether it takes unusually long, although it is not held
 * @property {boolean} hasWake
 * @property {'none'|'drop'|'hold'} fate what is arranged for it, or that it is held
 * @property {boolean} isChosen whether it is selected, or under the pointer
 */
/** @typedef {{text: string, tone: Tone, size: number, box: Box}} Words */
/** `taken` is what wakes pass behind. @typedef {{flights: Flight[], words?: Words, taken: Box[], timing: Timing, layout: Layout}} Air */

/** Where the cross for a lost message is drawn, as a fraction of its route: `LOST_AT` if the message was lost when it was sent,
 * and `AT_THE_DOOR` if its receiver is down. */
const LOST_AT = 0.55,
  AT_THE_DOOR = 0.88;
/** While time is stopped for the user to click messages, each is drawn between these fractions of its route, where the routes
 * lie furthest apart. */
const PARKS_FROM = 0.4,
  PARKS_TO = 0.6;
/** While time is stopped, a message that has covered this fraction of its path is drawn as arrived. This is needed because a
 * story pauses just before the arrival that its next sentence describes. */
const ALL_BUT_THERE = 0.97;
/** @type {Record<Trip['role'], Record<'request'|'reply', Flight['look']>>} */
const LOOKS = {
  told: {request: 'message', reply: 'reply'},
  other: {request: 'passing', reply: 'reply'},
  routine: {request: 'heartbeat', reply: 'echo'},
};

/** @param {Ctx} ctx @param {Shown} shown @param {Shot} shot @param {Layout} layout @param {number} [hovered] @returns {Air} */
export function airOf(ctx, shown, shot, layout, hovered = 0) {
  const timing = timingOf(ctx, shown);
  const {view} = shown;
  if (!view) return {flights: [], taken: [], timing, layout};
  const {trips, worded} = ctx.beat?.tripsOf(ctx, {...shown, view}, timing) ?? tripsOf(ctx, {...shown, view}, timing);
  const chosen = hovered || ctx.selection?.get().message;
  const cargoOf = cargoFinder(ctx, view, shown.time, shot, layout);
  const hasLosses = trips.some(({role, end}) => role === 'told' && end?.kind === 'drop');
  const isStill = timing.state !== 'flying' || Boolean(ctx.playhead?.reduced());
  // The messages that the sentence describes come first, so that they have priority for showing their log entry and for
  // a free position.
  const isByHand = timing.state === 'arranging' || view.network.manual;
  const news = trips.filter(trip => !repeatsComparison(trip, shot, ctx.lens) && !isOfHealedCut(trip, ctx.store, view));
  const few = isByHand ? trips : withoutChatter(news, worded, shot.shelves, view);
  const ranked = few.toSorted((a, b) => Number(b.role === 'told') - Number(a.role === 'told'));
  const all = ranked.flatMap(trip => {
    const flight = flightOf(ctx, trip, view, layout, cargoOf(trip));
    if (!flight) return [];
    const hasWake = trip.role === 'told' && (!flight.cargo || (!layout.isLined && (hasLosses || trip.isDelayed)));
    return [{...flight, ...progressOf(flight, trip, shown.time, timing), hasWake, isChosen: flight.id === chosen}];
  });
  // With reduced motion, or while time is stopped, moving messages are not drawn.
  const seen = all.filter(({state}) => !isStill || state !== 'flying');
  const taken = takenBoxes(shot, layout, timing.state === 'arranging');
  const flights = atFreePlaces(withoutCrossedArrows(seen, worded), taken, layout);
  const speaker = speakerOf(flights, worded, timing);
  const cuts = unwalledCuts(shot);
  const words = speaker && wordsOf(ctx, speaker, flights, taken, {timing, layout, cuts, colours: shot.colours});
  const isOnWaitingLine = shot.shelves.waits?.some(it => it.words === words?.text);
  const areDue = words && !isOnWaitingLine && (speaker.state !== 'flying' || speaker.at > 0.4);
  return {
    flights,
    words: areDue ? words : undefined,
    taken: words && !isOnWaitingLine ? [...taken, words.box] : taken,
    timing,
    layout,
  };
}

/** Whether a message is a refusal to the server that the picture's comparison already shows as beaten.
 * @param {Trip} trip @param {Shot} shot @param {Ctx['lens']} lens */
function repeatsComparison({m}, {shelves: {comparison}}, lens) {
  if (m.dst !== comparison?.to || m.held) return false;
  const {reply, ok} = lens.message(m);
  return reply && !ok;
}

/** Returns a function that gives the cell (such as a log entry) to draw on a message. If several messages bring a server the
 * same entry, only the first shows it.
 * @param {Ctx} ctx @param {View} view @param {number} time @param {Shot} shot @param {Layout} layout
 * @returns {(trip: Trip) => Flight['cargo']} */
function cargoFinder({lens, i18n, store}, view, time, shot, {seats, sizes}) {
  const shelves = {...shot.shelves, servers: Object.fromEntries(shot.servers.map(({id, shelf}) => [id, shelf]))};
  const moment = new Moment(view, lens, time, i18n, store);
  const nameOf = (/** @type {string} */ id, /** @type {Cell} */ {key, text}) => `${id} ${key} ${text}`;
  const supplied = new Set(shot.servers.flatMap(({id, shelf}) => shelf.cells.map(cell => nameOf(id, cell))));
  return ({m, role, end, hidesCargo}) => {
    const cell = role === 'routine' || hidesCargo ? undefined : lens.cargo?.(m, shelves, moment)?.cell;
    if (!cell || (role !== 'told' && cell.look === 'outline')) return undefined; // in an election, all send votes to all
    if (!end && supplied.has(nameOf(m.dst, cell))) return undefined;
    if (!end) supplied.add(nameOf(m.dst, cell));
    const place = seats[m.dst]?.cells[cell.key] ?? seats[m.src]?.cells[cell.key];
    return {cell, width: place?.width ?? sizes.shelfWidth / 3};
  };
}

/** @param {Ctx} ctx @param {Trip} trip @param {View} view @param {Layout} layout @param {Flight['cargo']} carried */
function flightOf({lens, store}, {m, end, role, leaves, startShare, isDelayed, mark}, view, layout, carried) {
  const isSeated = (/** @type {string} */ id) => id in layout.seats || id in layout.clients;
  const route =
    m.src !== m.dst && isSeated(m.src) && isSeated(m.dst) ? (layout.routeOf?.(m) ?? routeOf(layout, m.src, m.dst)) : [];
  if (route.length < 2) return undefined;
  const isDropped = end?.kind === 'drop';
  const {groups} = ((isDropped && store.viewAt(end.seq)) || view).network;
  const drawn = {...m, from: leaves, at: startShare ?? m.at};
  const isCut =
    end?.kind !== 'deliver' &&
    groups.some(it => it.includes(m.src) !== it.includes(m.dst)) &&
    [m.src, m.dst].every(id => groups.flat().includes(id));
  const wall = isCut ? wallOn(route, layout.walls) : undefined;
  const isDoomed = isDropped || (!end && (wall !== undefined || view.nodes[m.dst]?.status === 'crashed') && !m.held);
  const lostAt =
    isDropped && end.time > m.sent ? clamp(eased(share(startShare ? drawn : m, end.time)), 0.3, AT_THE_DOOR) : LOST_AT;
  const stop = wall ?? (isDropped ? lostAt : isDoomed ? AT_THE_DOOR : 1);
  const isLostAsSent =
    isDropped && end.time === m.sent && !store.range(m.id, end.seq).some(it => it.kind === 'command');
  const cargo = isDoomed ? undefined : carried;
  const {reply, ok} = lens.message(m);
  const isRoutine = role === 'routine';
  return /** @type {Omit<Flight, 'at'|'state'|'hasWake'|'isChosen'>} */ ({
    ...{id: m.id, m: drawn, route, stop, isDoomed, isLostAsSent, cargo, isOpen: !end},
    isSlow: isDelayed && !m.held && !end,
    ...(cargo ? wayOfEntry(m, cargo.cell.key, route, layout) : {way: route, onRoute: [0, 1]}),
    look: cargo ? 'entry' : LOOKS[role][reply ? 'reply' : 'request'],
    tone: isRoutine ? 'node' : (carried?.cell.tone ?? (reply ? (ok ? 'good' : 'bad') : 'muted')),
    fate: mark === 'drop' ? 'drop' : (m.held && !end ? !mark : mark === 'hold' || mark === 'message') ? 'hold' : 'none',
  });
}

/** @param {Pick<Flight, 'm'|'stop'|'cargo'|'onRoute'|'isLostAsSent'>} flight @param {Trip} trip @param {number} time @param {Timing} timing
 * @returns {Pick<Flight, 'at'|'state'>} */
function progressOf(flight, {m, end}, time, timing) {
  const {stop, onRoute, cargo} = flight;
  const at = reachedAt(flight, time);
  const isFlying = timing.state === 'flying';
  if (end?.kind === 'deliver') return {at: 1, state: 'arrived'};
  if (end) return at < stop && isFlying && flight.isLostAsSent ? {at, state: 'flying'} : {at: stop, state: 'lost'};
  if (timing.state === 'arranging' || (!isFlying && timing.parks))
    return {at: stop * mix(...onRoute, mix(PARKS_FROM, PARKS_TO, share(m, time))), state: 'parked'};
  if (!isFlying && !m.held && at >= ALL_BUT_THERE && !cargo) return {at: 1, state: 'arrived'};
  const isHalted = at < 1 && at >= reachedAt(flight, Infinity);
  return {at, state: isFlying && !isHalted ? 'flying' : 'parked'};
}

/** Returns the path of a message that is drawn as a log entry. The entry leaves the sender's cell, passes over both servers,
 * and drops into the receiver's cell. When the servers are drawn in rows, it stays in its column.
 * @param {Message} m @param {string} key @param {Point[]} route @param {Layout} layout @returns {Pick<Flight, 'way'|'onRoute'>} */
function wayOfEntry({src, dst}, key, route, {seats, sizes, isLined}) {
  const [from, to] = [src, dst].map(id => seats[id]?.cells[key]);
  if (isLined && from && to) {
    const bow = {x: from.x + Math.min(from.width, Math.abs(to.y - from.y) / 3), y: (from.y + to.y) / 2};
    return {way: curve([from, bow, to]), onRoute: [0, 1]};
  }
  const fromShelf = (/** @type {string} */ id, /** @type {Point} */ rim) => {
    const [seat, cell] = [seats[id], seats[id]?.cells[key]];
    if (!cell) return [seat ?? rim];
    return [cell, {x: cell.x, y: cell.y - (seat.isShelfBelow || isLined ? 0 : 1.3 * sizes.cellHeight)}, seat];
  };
  const ends = [fromShelf(src, route[0]), fromShelf(dst, along(route, 1)).reverse()];
  const way = rounded([...ends[0], ...[0.15, 0.5, 0.85].map(at => along(route, at)), ...ends[1]], 3);
  return {way, onRoute: [shareNear(way, [route[0]]).at, shareNear(way, route.slice(-1)).at + 1e-6]};
}

/** Finds where `way` comes nearest to any of the points `others`. Returns that position as a fraction of the way's length, and
 * the distance there. @param {Point[]} way @param {Point[]} others */
function shareNear(way, others) {
  let [length, best] = [0, {far: 0, gap: Infinity}];
  way.forEach((point, i) => {
    length += distance(way[i - 1] ?? point, point);
    const gap = Math.min(...others.map(other => distance(point, other)));
    if (gap < best.gap) best = {far: length, gap};
  });
  return {at: best.far / length, gap: best.gap};
}

/** Returns the fraction of a route at which it first crosses the dividing line of a partition, or about half if it crosses
 * none. @param {Point[]} route @param {Point[][]} walls */
function wallOn(route, walls) {
  /** @type {(a: Point, b: Point, c: Point) => number} */
  const sideOf = (a, b, c) => Math.sign((b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x));
  /** @type {(a: Point, b: Point, c: Point, d: Point) => boolean} */
  const cross = (a, b, c, d) => sideOf(a, b, c) !== sideOf(a, b, d) && sideOf(c, d, a) !== sideOf(c, d, b);
  const met = route.find(
    (a, i) =>
      i + 1 < route.length && walls.some(wall => wall.some((c, j) => j && cross(a, route[i + 1], wall[j - 1], c))),
  );
  return met ? shareNear(route, [met]).at : LOST_AT;
}
