/** What can be going on in ZooKeeper: what ZAB's servers are busy with, and when they are well, who holds a lock and who is in line. */

import {TROUBLE, TURN, tell, tellOn} from '../situations/telling.js';
import {situation as ensemble} from '../zab/situations.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {{path: string, owner: number}} Place */
/** @typedef {import('../../types.js').View} View */

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const below = ensemble(scene).filter(told => told !== null);
  const ahead = below.filter(told => told.weight >= TURN && told === below[0]);
  return [...ahead, firstInQueue(scene), ...below];
}

/** Who is first in the first queue that has a purpose. @param {Scene} scene */
function firstInQueue(scene) {
  const [queue] = queuesIn(mostRecentServer(scene.up.map(id => scene.state(id))));
  if (!queue) return null;
  const {path, purpose, places, holders} = queue;
  const names = places.map(place => clientOf(scene.view, scene.lens.client, place.owner));
  const [client, ...nodes] = names;
  if (!client) return tell(`zookeeper.${purpose}.lost`, {path, next: nodes.find(Boolean) ?? ''}, TROUBLE, path);
  const about = `zookeeper ${client} ${path}`,
    next = nodes[0] || '–';
  if (holders.length > 1)
    return tellOn(about, tell('zookeeper.lock.shared', {client, path, count: holders.length - 1}, TURN));
  if (!nodes.length) return tellOn(about, tell(`zookeeper.${purpose}`, {client, path}, TURN));
  return tellOn(about, tell(`zookeeper.${purpose}.waits`, {client, path, next, count: nodes.length}, TURN));
}

/** How our recipes, kazoo and Curator name the znode of a reader, who shares a lock with the readers next to it. */
const READER = /(-read-|__rlock__|__READ__)\d+$/;

/** What a queue is for, as far as names tell. kazoo's election names its znodes as its lock does, so a lock below a path
 * such as /master is only called a `line`. In a group, nobody is first: that is ''.
 * @param {string} parent @param {string} name of its first znode @returns {'lock'|'master'|'line'|''} */
function purposeOf(parent, name) {
  const lock = /(?<![a-z])lock|mutex/i;
  if (/-server-\d+$/.test(name)) return '';
  if (/candidate|latch/i.test(name)) return 'master';
  if (/master|leader|election|candidate/i.test(parent + name)) return 'line';
  return lock.test(parent + name) || READER.test(name) || /(-write-|__WRIT__)\d+$/.test(name) ? 'lock' : '';
}

/** The queues that a server knows of. Their `holders` have their turn. @param {any} server its state */
function queuesIn(server) {
  return [...linesIn(server)].flatMap(([path, places]) => {
    const purpose = purposeOf(path, places[0].path.slice(path.length));
    const writer = places.findIndex(place => !READER.test(place.path));
    const holders = writer < 0 ? places : places.slice(0, Math.max(1, writer));
    return purpose ? [{path, purpose, places, holders}] : [];
  });
}

/** What a client has won, as a server knows it: `lock`, `master` or ''.
 * @param {string} id @param {any} server its state @param {View} view @param {string} service the clients' */
export function heldBy(id, server, view, service) {
  const isHolder = (/** @type {Place} */ {owner}) => ownerOf(view, service, owner) === id;
  return queuesIn(server).find(({purpose, holders}) => purpose !== 'line' && holders.some(isHolder))?.purpose ?? '';
}

/** What a client holds, or else the other client whose znode it watches.
 * @param {string} id @param {string[]} watched @param {View} view @param {{service: string, client: string}} lens */
export function standingOf(id, watched, view, {service, client}) {
  const up = Object.values(view.nodes).filter(node => node.status === 'up');
  const server = mostRecentServer(up.map(node => node.services[service]?.state).filter(Boolean));
  if (!server) return {};
  const owners = watched.flatMap(path => readLog(server).live.get(path)?.owner || []);
  const ahead = owners.map(owner => ownerOf(view, client, owner)).find(other => other !== id);
  return {holds: heldBy(id, server, view, client), ahead};
}

/** @param {any[]} servers their states */
const mostRecentServer = servers =>
  servers
    .filter(s => s.log)
    .reduce((best, s) => ((s.lastProcessed ?? 0) > (best?.lastProcessed ?? -1) ? s : best), null);

/** @type {WeakMap<object, {until: number, live: Map<string, Place>, lines: Map<string, Place[]>}>} by log */
const read = new WeakMap();

/** The znodes that a server knows of, as far back as its log goes; whoever owns one goes with it. @param {any} server @returns {Place[]} */
export const znodesOf = server => (server.log ? [...readLog(server).live.values()] : []);

/** Sequential ephemeral znodes by their parent, in order, as its committed log leaves them. @param {any} server @returns {Map<string, Place[]>} */
function linesIn(server) {
  return server?.log ? readLog(server).lines : new Map();
}

/** @param {any} server */
function readLog(server) {
  const known = read.get(server.log);
  if (known && known.until === server.lastProcessed) return known;
  /** @type {Map<string, Place>} */
  const live = new Map();
  for (const txn of server.log) if (txn.zxid <= server.lastProcessed) apply(live, txn.command?.body);
  const found = {until: server.lastProcessed, live, lines: linesAmong(live)};
  read.set(server.log, found);
  return found;
}

/** @param {Map<string, Place>} live */
function linesAmong(live) {
  /** @type {Map<string, Place[]>} */
  const lines = new Map();
  for (const place of live.values()) {
    if (!place.owner || !number(place.path)) continue;
    const parent = place.path.slice(0, place.path.lastIndexOf('/'));
    lines.set(parent, [...(lines.get(parent) ?? []), place]);
  }
  for (const line of lines.values()) line.sort((a, b) => (number(a.path) < number(b.path) ? -1 : 1));
  return lines;
}

/** @param {Map<string, Place>} live @param {any} body */
function apply(live, body) {
  if (!body) return;
  if (body.txn === 'multi') for (const part of body.bodies ?? []) apply(live, part);
  if (body.txn === 'create') live.set(body.path, {path: body.path, owner: body.owner ?? 0});
  if (body.txn === 'delete') live.delete(body.path);
  if (body.txn === 'closeSession') for (const path of body.paths ?? []) live.delete(path);
}

/** What a sequential znode's name ends with. @param {string} path */
const number = path => /\d{10}$/.exec(path)?.[0] ?? '';

/** The client of a session; '' once it is gone. @param {import('../../types.js').View} view @param {string} service @param {number} session */
export function clientOf(view, service, session) {
  return (
    Object.keys(view.nodes).find(
      id => view.nodes[id].client && view.nodes[id].services[service]?.state.session === session,
    ) ?? ''
  );
}

/** The same also after it has crashed, as long as a server keeps its connection: until the session ends, its znodes are its own.
 * @param {import('../../types.js').View} view @param {string} service @param {number} session */
export function ownerOf(view, service, session) {
  const links = Object.values(view.nodes).flatMap(node =>
    Object.values(node.services).flatMap(({state}) => Object.entries(state.clients ?? {})),
  );
  return clientOf(view, service, session) || (links.find(([, link]) => link?.session === session)?.[0] ?? '');
}
