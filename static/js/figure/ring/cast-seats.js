/** Chooses the order of the servers and of the clients, so that a wall can show each partition of a run. A prepared run gets an
 * order for all its partitions from the start. Otherwise the order changes only at a partition that no wall could show, and
 * then it stays. */

import {bodyOf} from '../../core/events.js';
import {serversOf} from '../../core/leaders.js';
import {groupsOf} from '../../core/pending.js';
import {sideOf} from './walls.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Scene} from './shot.js' */
/** @import {Order, Seating} from './types.js' */

/** @typedef {string[][]} Groups */
/** Whether a wall can part servers and clients that are on these sides, in the order of their places. A client that needs no
 * wall has the side -1. @typedef {(servers: number[], clients: number[]) => boolean} Rule */

/** @param {number[]} sides */
const countRuns = sides => sides.filter((side, i) => side !== sides[i - 1]).length;

/** Whether the servers of each side are neighbours in a row. @param {number[]} sides */
const isGrouped = sides => countRuns(sides) === new Set(sides).size;

/** The same on a ring, where the last server is next to the first. @param {number[]} sides */
const isGroupedOnRing = sides => countRuns(sides) - Number(sides[0] === sides.at(-1)) <= new Set(sides).size;

/** Whether a wall can pass a column of clients at the left. It leaves the ring between the last server and the top one, so the
 * clients above it are on the top server's side, and those below on the last one's. @type {Rule} */
function passesColumn(servers, clients) {
  const walled = clients.filter(side => side >= 0);
  const below = walled.findIndex(side => side !== servers[0]);
  return below < 0 || walled.slice(below).every(side => side === servers.at(-1));
}

/** In the corners, the clients take turns between left and right. Those at the right are beside the top server.
 * @type {Record<keyof Seating, Rule>} */
const RULES = {
  corners: (servers, clients) =>
    isGroupedOnRing(servers) &&
    passesColumn(
      servers,
      clients.filter((_, place) => place % 2 === 0),
    ) &&
    clients.every((side, place) => place % 2 === 0 || [-1, servers[0]].includes(side)),
  stacked: (servers, clients) => isGroupedOnRing(servers) && passesColumn(servers, clients),
  rows: isGrouped,
};

/** @param {Order} order @param {Groups} groups @param {Rule} rule */
function fits({servers, clients}, groups, rule) {
  const sides = servers.map(id => sideOf(groups, id));
  const ofClients = clients.map(id => sideOf(groups, id)).map(side => (sides.includes(side) ? side : -1));
  return sides.includes(-1) || rule(sides, ofClients); // a partition that leaves out a server has no wall
}

/** @param {string[]} servers @param {Groups} groups */
const bySide = (servers, groups) =>
  [...new Set(servers.map(id => sideOf(groups, id)))].flatMap(side =>
    servers.filter(id => sideOf(groups, id) === side),
  );

/** @param {string[]} ids @returns {string[][]} the given order first */
const permutations = ids =>
  ids.length < 2 ? [ids] : ids.flatMap((id, i) => permutations(ids.toSpliced(i, 1)).map(rest => [id, ...rest]));

/** Returns the orders to choose from, those that move the fewest servers first. @param {Order} order @param {Groups[]} partitions */
function alternatives({servers, clients}, partitions) {
  const grouped = [servers, partitions.reduceRight(bySide, servers), ...partitions.map(it => bySide(servers, it))];
  const turned = grouped.flatMap(ids => ids.map((_, top) => [...ids.slice(top), ...ids.slice(0, top)]));
  const countMoved = (/** @type {string[]} */ ids) => ids.filter((id, place) => id !== servers[place]).length;
  return turned
    .sort((a, b) => countMoved(a) - countMoved(b))
    .flatMap(ids => permutations(clients).map(them => ({servers: ids, clients: them})));
}

/** Returns the order nearest to `order` that fits the most partitions. @param {Order} order @param {Groups[]} partitions @param {Rule} rule */
function reordered(order, partitions, rule) {
  const countFitting = (/** @type {Order} */ it) => partitions.filter(groups => fits(it, groups, rule)).length;
  if (countFitting(order) === partitions.length) return order;
  return alternatives(order, partitions).reduce((best, it) => (countFitting(it) > countFitting(best) ? it : best));
}

/** @param {Order} order that of the cluster @param {Groups[]} planned the partitions that the run is known to make
 * @param {Groups[]} made those so far @returns {Seating} */
export function seatingFor(order, planned, made) {
  const under = (/** @type {Rule} */ rule) =>
    made.reduce((it, groups) => reordered(it, [groups], rule), reordered(order, planned, rule));
  return {corners: under(RULES.corners), stacked: under(RULES.stacked), rows: under(RULES.rows)};
}

/** A view's network stays the same object until an event changes it. @type {WeakMap<View['network'], Groups[]>} */
const knownPartitions = new WeakMap();

/** Returns the partitions up to a view's own, among the events that the page has loaded. @param {Ctx['store']} store @param {View} view */
function partitionsUpTo(store, {network, seq}) {
  if (!knownPartitions.has(network)) {
    const changes = store.range(store.oldest, seq).filter(({kind}) => kind === 'network');
    knownPartitions.set(network, [...changes.map(e => bodyOf.network(e).state.groups), network.groups]);
  }
  return /** @type {Groups[]} */ (knownPartitions.get(network));
}

/** A class is told its lesson's partitions, a scenario has them in its script, and a lesson's page or a recording has the whole
 * run. @param {Ctx} ctx @returns {Groups[]} */
function plannedIn({direction, store}) {
  if (direction?.partitions) return direction.partitions;
  const ending = store.isRecording && store.viewAt(store.head);
  if (ending) return partitionsUpTo(store, ending);
  /** @type {{do?: string[]}[]} */ const script = store.room?.config?.script ?? [];
  return script.flatMap(step => step.do ?? []).map(groupsOf);
}

/** @param {Ctx} ctx @param {Omit<Scene, 'cast'>} scene @param {string[]} clients @returns {Seating} */
export const seatingOf = (ctx, {lens, view}, clients) =>
  seatingFor({servers: serversOf(view, lens), clients}, plannedIn(ctx), partitionsUpTo(ctx.store, view));
