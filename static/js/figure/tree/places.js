/** Beside which znode each client stands. One that has no znode in the picture waits on the bench. */

import {natural} from '../../core/i18n.js';
import {clientsIn, hasFinished, isPersonal} from './clients.js';
import {nameOfSession} from './model.js';
import {comingIn, exceptionsIn, indexOf} from './rows.js';
import {watchesOf} from './watchers.js';
import {znodesOf} from './znodes.js';

/** @import {Client} from './clients.js' */
/** @import {Model} from './model.js' */
/**
 * @typedef {object} Choice
 * @property {string} [server] whose copy is shown
 * @property {string[]} [present] clients that are shown even while idle
 * @property {string[]} [named] by the sentence
 * @property {string} [pinned] the client that the visitor has asked to see
 * @property {Record<string, string>} [homes] of the cast
 * @property {boolean} [omitsFormer] leaves out the earlier sessions of restarted clients
 */
/** `paths` are the znodes beside which a client may stand, the best first. It owns the first `owned` of them.
 * @typedef {{client: Client, paths: string[], owned: number}} Wish */
/** `beside` has each row's clients from the top down, and `bench` the others, the most important first.
 * @typedef {{beside: Map<string, Client[]>, bench: Client[]}} Places */

/** The smaller, the sooner a client gets a place. @param {Model} model @param {Client} client @param {Choice} choice
 * @param {string[]} told */
function rankOf(model, {name, session, phase, belief}, {pinned, named = []}, told) {
  const reasons = [
    name === pinned,
    named.includes(name),
    name === told.at(-1),
    ['lock', 'master', 'first'].includes(belief),
    told.includes(name) || ['connecting', 'expired', 'silent'].includes(phase),
    isPersonal(model, session),
    phase !== 'idle',
    true,
  ];
  return reasons.indexOf(true);
}

/** The clients that are worth drawing, the most important first. @param {Model} model @param {Choice} choice @returns {Wish[]} */
export function wishesOf(model, choice) {
  const {server = '', present = [], named = [], homes = {}, omitsFormer} = choice;
  const {bySession} = indexOf(znodesOf(model.tree));
  const unusual = [...exceptionsIn(model, server).values(), ...comingIn(model, server)].filter(({owner}) => owner);
  const watches = watchesOf(model, server);
  const told = model.recent.flatMap(({kind, who}) => (kind === 'moved' ? [] : who)); // after an election, all have moved
  const wishOf = (/** @type {Client} */ client) => {
    const {name, session, belief} = client;
    const isOwn = (/** @type {number} */ owner) => (session ? owner === session : nameOfSession(model, owner) === name);
    const owned = [...(bySession.get(session) ?? []), ...unusual.flatMap(it => (isOwn(it.owner) ? it.path : []))];
    const watched = watches.flatMap(it => (it.name === name && (it.session ?? session) === session ? it.path : []));
    const asked = model.trips.find(it => it.name === name && !it.reply)?.operation.path;
    const touched = model.recent.findLast(({who, paths}) => who[0] === name && paths.length)?.paths[0];
    const visited = belief === 'former' ? [] : [homes[name], asked, touched].filter(Boolean);
    return {
      client,
      paths: [...owned, ...watched, ...visited],
      owned: owned.length,
      hasTies: owned.length + watched.length > 0,
    };
  };
  const isMentioned = (/** @type {string} */ name) => [told, present, named].some(names => names.includes(name));
  return clientsIn(model)
    .filter(({belief}) => !omitsFormer || belief !== 'former')
    .map(wishOf)
    .filter(
      ({client, hasTies}) =>
        isMentioned(client.name) || (client.phase !== 'idle' && (hasTies || !hasFinished(model, client))),
    )
    .map(wish => ({...wish, rank: rankOf(model, wish.client, choice, told)}))
    .sort((a, b) => a.rank - b.rank);
}

/** Owners come first, and the others stand under them. The root's row is kept free, because the bench may be there.
 * @param {Wish[]} wishes @param {(path: string) => boolean} isListed @param {number} most beside one row @returns {Places} */
export function placesOf(wishes, isListed, most) {
  /** @type {Places['beside']} */ const beside = new Map();
  /** @type {Set<Client>} */ const owners = new Set();
  for (const {client, paths, owned} of wishes) {
    const path = paths.slice(0, owned).find(it => isListed(it) && !beside.has(it));
    if (!path) continue;
    beside.set(path, [client]);
    owners.add(client);
  }
  const hasRoom = (/** @type {string} */ path) =>
    path !== '/' && isListed(path) && (beside.get(path)?.length ?? 0) < most;
  const order = (/** @type {Client} */ a, /** @type {Client} */ b) =>
    Number(owners.has(b)) - Number(owners.has(a)) || natural(a.name, b.name);
  const bench = [];
  for (const {client, paths} of wishes.filter(it => !owners.has(it.client))) {
    const path = paths.find(hasRoom);
    if (path) beside.set(path, [...(beside.get(path) ?? []), client].sort(order));
    else bench.push(client);
  }
  return {beside, bench};
}
