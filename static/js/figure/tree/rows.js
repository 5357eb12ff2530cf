/** Which znodes a picture shows that nobody scrolls: those of the story first. The rest are counted at their parents. */

import {watchesInUse} from '../../lenses/zookeeper/watches.js';
import {parentOf} from '../zookeeper-values.js';
import {isPersonal} from './clients.js';
import {clientIn} from './facts.js';
import {copyOf, nameOfSession} from './model.js';
import {numberOf, znodeAt, znodesOf} from './znodes.js';

/** @import {Model} from './model.js' */
/** @import {Znode, Znodes} from './znodes.js' */
/** A znode has just been `deleted`, or is `absent` and only watched. A server's copy `lacks` it, has it as an `extra`, or
 * `differs` in its data. One that is `coming` has been asked for. @typedef {''|'coming'|'deleted'|'absent'|'lacks'|'extra'|'differs'} State */
/** `above` is the nearest ancestor that is shown, and `folded` counts the children that are not. `priority` is 0 for
 * the most important row. Only one that the visitor can fold has `isOpen`.
 * @typedef {Znode & {state: State, above: string, depth: number, folded: number, priority: number, isOpen?: boolean}} Row */

/** A deeper path is shown without its middle. */
const MAX_DEPTH = 4;
/** Of the znodes that one fact is about, no more are opened. */
const MAX_PATHS_OF_FACT = 5;
/** This many of people's own programs and shells keep a row, whatever the story is about. */
const MAX_PERSONAL = 3;
/** The `flags` of a request to create a znode. */
const EPHEMERAL_FLAGS = [1, 3],
  SEQUENTIAL_FLAGS = [2, 3, 6];

/** `owners` has each session's latest znode, and `bySession` all of them.
 * @type {WeakMap<Znodes, {children: Map<string, string[]>, owned: string[], owners: Map<number, string>,
 *   bySession: Map<number, string[]>}>} */
const indexes = new WeakMap();

/** @param {Znodes} znodes */
export function indexOf(znodes) {
  let index = indexes.get(znodes);
  if (index) return index;
  indexes.set(
    znodes,
    (index = {children: new Map(), owners: new Map(), bySession: new Map(), owned: /** @type {string[]} */ ([])}),
  );
  for (const {path, owner} of [...znodes.values()].sort(byAge)) {
    if (!index.children.has(parentOf(path))) index.children.set(parentOf(path), []);
    if (path !== '/') index.children.get(parentOf(path))?.push(path);
    if (!owner) continue;
    index.owned.push(path);
    index.owners.set(owner, path);
    if (!index.bySession.get(owner)?.push(path)) index.bySession.set(owner, [path]);
  }
  return index;
}

/** New znodes come last, so that the others keep their places. @param {Znode} a @param {Znode} b */
export const byAge = (a, b) => a.czxid - b.czxid || (a.path < b.path ? -1 : 1);

/** As zkCli lists them. @param {Znode} a @param {Znode} b */
export const byName = (a, b) => (a.path < b.path ? -1 : 1);

/** A path with the ancestors that are shown, from the root down. @param {string} path */
function lineageOf(path) {
  const all = [path];
  while (all[0] !== '/') all.unshift(parentOf(all[0]));
  return all.length > MAX_DEPTH + 1 ? [...all.slice(0, 2), ...all.slice(1 - MAX_DEPTH)] : all;
}

/** The znodes that are drawn otherwise than the committed tree has them. @param {Model} model @param {string} server */
export function exceptionsIn(model, server) {
  const committed = znodesOf(model.tree);
  /** @type {Map<string, Znode & {state: State}>} */ const found = new Map();
  if (server) {
    const copy = znodesOf(copyOf(model, server));
    for (const [path, znode] of committed) if (!copy.has(path)) found.set(path, {...znode, state: 'lacks'});
    for (const [path, znode] of copy)
      if (committed.get(path)?.mzxid !== znode.mzxid)
        found.set(path, {...znode, state: committed.has(path) ? 'differs' : 'extra'});
    return found;
  }
  for (const {write, paths} of model.recent.filter(it => it.write).slice(-3))
    for (const path of paths.slice(0, MAX_PATHS_OF_FACT)) {
      const znode = !committed.has(path) && write?.previous && znodesOf(write.previous).get(path);
      if (znode) found.set(path, {...znode, children: 0, state: 'deleted'});
    }
  return found;
}

/** The znodes that simulated clients have asked for, and that do not exist yet. A sequential one ends in a question mark.
 * @param {Model} model @param {string} server whose copy is shown, or '' @returns {(Znode & {state: State})[]} */
export function comingIn(model, server) {
  const znodes = znodesOf(model.tree);
  return model.trips.flatMap(({machine, xid, reply, zxid, operation: {op, path: asked, flags}}) => {
    const {requests = [], session, outside} = clientIn(model, machine);
    const isOpen = !reply && !zxid && !outside && requests.some((/** @type {{xid: number}} */ it) => it.xid === xid);
    if (server || !isOpen || !op.startsWith('create') || model.view.nodes[machine].status === 'crashed') return [];
    const path = SEQUENTIAL_FLAGS.includes(flags) ? `${asked}?` : asked;
    if (!path.startsWith('/') || znodes.has(path) || !znodes.has(parentOf(path))) return [];
    const owner = EPHEMERAL_FLAGS.includes(flags) ? session : 0;
    return {...znodeAt(path, {owner, czxid: Number.MAX_VALUE}), state: 'coming'};
  });
}

/** All watches, except those that a recipe has left on a missing znode and no longer waits for. @param {Model} model
 * @param {string} [only] the server whose watches are wanted */
export function shownWatches(model, only) {
  const znodes = znodesOf(model.tree);
  return model.watches.filter(({client, path, server}) => {
    const state = clientIn(model, client);
    const isLeftOver = !znodes.has(path) && state.watched?.exist.includes(path) && !watchesInUse(state).includes(path);
    return path.startsWith('/') && !isLeftOver && server === (only || server);
  });
}

/** One path for each of the latest personal sessions: the last that it has come to own, or else to watch.
 * @param {Model} model @param {import('./watches.js').Watch[]} watches */
function personalPaths(model, watches) {
  const {owners} = indexOf(znodesOf(model.tree));
  const paths = new Map(watches.map(({session, path}) => [session, path]));
  for (const [session, path] of owners) paths.set(session, path);
  return [...paths].flatMap(([session, path]) => (isPersonal(model, session) ? path : [])).slice(-MAX_PERSONAL);
}

/** The paths that are worth a row, the most important first. @param {Model} model @param {{chosen: string, server: string}} choice
 * @param {string[]} exceptions @param {number} most */
function* wishesOf(model, {chosen, server}, exceptions, most) {
  const znodes = znodesOf(model.tree);
  const {children, owned, owners} = indexOf(znodes);
  const below = (/** @type {string} */ path) => children.get(path)?.slice(0, most) ?? [];
  const told = model.recent
    .toReversed()
    .flatMap(({paths, notice}) =>
      paths.slice(0, MAX_PATHS_OF_FACT).filter(path => notice || znodes.has(path) || exceptions.includes(path)),
    );
  const queueOf = (/** @type {string} */ path) => below(numberOf(path) ? parentOf(path) : path).filter(numberOf);
  const isOwned = (/** @type {string} */ path) => znodes.get(path)?.owner;
  const around = told.slice(0, 2).flatMap(path => [...below(path), ...queueOf(path)]);
  const frontsOf = (/** @type {string[]} */ paths) => paths.flatMap(path => queueOf(path).filter(isOwned).slice(0, 2));
  const watches = shownWatches(model, server);
  const personal = personalPaths(model, watches);
  const speaker = [...owners].find(([session]) => nameOfSession(model, session) === model.recent.at(-1)?.who[0]);
  if (znodes.has(chosen)) yield chosen;
  yield* told.slice(0, 2);
  yield* below(chosen);
  yield* speaker ? [speaker[1]] : [];
  yield* frontsOf(told.slice(0, 2));
  yield* server ? exceptions : [];
  yield* personal;
  yield* told.slice(0, most >> 1);
  yield* exceptions;
  yield* around.filter(isOwned);
  yield* frontsOf([...personal, ...owned.slice(0, most)]);
  yield* watches.slice(-most).map(({path}) => path);
  yield* owned.slice(0, most);
  yield* around;
  yield* model.recent
    .slice(-1)
    .flatMap(({paths: [path = '/']}) => (parentOf(path) === '/' ? [] : below(parentOf(path))));
  const queue = below('/').filter(path => path !== '/zookeeper');
  for (let i = 0; i < Math.min(queue.length, 4 * most); i++) queue.push(...below(queue[i]));
  yield* [...queue, '/zookeeper', ...(queue.length ? [] : below('/zookeeper'))];
}

/** @param {Model} model @param {number} most @param {{chosen?: string, server?: string}} [choice] a znode
 * that is opened, and the server whose copy is shown @returns {Row[]} from top to bottom */
export function rowsOf(model, most, {chosen = '', server = ''} = {}) {
  const [znodes, exceptions] = [znodesOf(model.tree), exceptionsIn(model, server)];
  const coming = comingIn(model, server);
  const wanted = wishesOf(model, {chosen, server}, [...exceptions.keys()].slice(0, most), most);
  const wishes = [...new Set([...coming.map(({path}) => path), ...wanted])];
  for (const znode of coming) exceptions.set(znode.path, znode);
  const shown = new Map([['/', 0]]);
  for (const [priority, path] of wishes.entries()) {
    const missing = lineageOf(path).filter(it => !shown.has(it));
    const needed = shown.size === 1 ? missing.slice(1 - most) : missing;
    if (shown.size + needed.length <= most) for (const it of needed) shown.set(it, priority);
  }
  const rows = [...shown].map(([path, priority]) => {
    const znode = znodes.get(path) ?? {
      ...znodeAt(path, {czxid: Number.MAX_VALUE}),
      state: model.partialSince ? '' : 'absent',
    };
    let above = parentOf(path);
    while (!shown.has(above)) above = parentOf(above);
    const open = [...shown.keys()].filter(it => it !== '/' && parentOf(it) === path && znodes.has(it)).length;
    const folded = Math.max(0, znode.children - open);
    return /** @type {Row} */ ({
      state: '',
      ...znode,
      ...exceptions.get(path),
      above: path === '/' ? '' : above,
      depth: 0,
      folded,
      priority,
    });
  });
  /** @param {string} path @param {number} depth @returns {Row[]} */
  const under = (path, depth) =>
    rows
      .filter(({above}) => above === path)
      .sort(byAge)
      .flatMap(row => [{...row, depth}, ...under(row.path, depth + 1)]);
  return under('', 0);
}
