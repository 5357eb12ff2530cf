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
  return [...ahead, lock(scene), ...below];
}

/** Whoever has the lowest sequential ephemeral znode of a lock has the lock. @param {Scene} scene */
function lock(scene) {
  const [parent, places] = [...linesOf(scene)].find(([path, line]) => KINDS.test(path + line[0].path)) ?? [];
  if (!parent || !places) return null;
  const names = places.map(place => clientOf(scene.view, scene.lens.client, place.owner));
  const [client, ...nodes] = names;
  const kind = /lock|mutex/i.test(places[0].path) ? 'lock' : 'line';
  if (!client) return tell(`zookeeper.${kind}.lost`, {path: parent, next: nodes.find(Boolean) ?? ''}, TROUBLE, parent);
  const about = `zookeeper ${client} ${parent}`,
    next = nodes[0] || '–';
  if (!nodes.length) return tellOn(about, tell(`zookeeper.${kind}`, {client, path: parent}, TURN));
  return tellOn(about, tell(`zookeeper.${kind}.waits`, {client, path: parent, next, count: nodes.length}, TURN));
}

/** What such a line is for, as far as names tell: in a group, say, nobody is first. */
const KINDS = /lock|mutex|master|leader|election|candidate/i;

/** Who has the first lock that a server knows of, or ''. @param {any} server its state @param {import('../../types.js').View} view @param {string} service the clients' */
export function holderOf(server, view, service) {
  const line = [...linesIn(server)].find(([path]) => /lock|mutex/i.test(path))?.[1];
  return line ? ownerOf(view, service, line[0].owner) : '';
}

/** Whom a client of a lock is in line with: itself if it has the lock, else the client whose znode it watches; '' if it
 * is in no line. @param {string} id @param {string[]} watched @param {View} view @param {{service: string, client: string}} lens */
export function aheadOf(id, watched, view, {service, client}) {
  const up = Object.values(view.nodes).filter(node => node.status === 'up');
  const server = mostRecentServer(up.map(node => node.services[service]?.state).filter(Boolean));
  if (!server) return '';
  if (holderOf(server, view, client) === id) return id;
  const owner = watched.map(path => readLog(server).live.get(path)?.owner).find(Boolean);
  return owner ? ownerOf(view, client, owner) : '';
}

/** By the server that knows most. @param {Scene} scene */
const linesOf = scene => linesIn(mostRecentServer(scene.up.map(id => scene.state(id))));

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
