/** What is going on in a quorum store, the most urgent first. */

import {settingsOf} from './policies.js';
import {includes, newestOf, preference, replaces} from './versions.js';
import {CALM, TROUBLE, TURN, WORK, atRest, tell} from '../situations/telling.js';

export {limits} from './replicas.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {{id: string, s: Record<string, any>}} Server */
/** @typedef {{id: string, work: Record<string, any>}} Request */

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const servers = scene.up.map(id => ({id, s: scene.state(id)}));
  const {n = 0, w = 0, r = 0, isOneForAll = true} = scene.lens.described.options ?? {};
  const steady = isOneForAll ? tell('quorum.steady', {n, w, r}, CALM) : tell('quorum.own', {n}, CALM);
  const first = oldestRequest(servers);
  const left = scene.lens.limits?.(scene);
  return [
    tellMissingQuorum(scene, first, n),
    conflict(servers),
    standIn(scene, servers),
    first ? progress(scene, first, n) : null,
    readOfFailedWrite(scene),
    left?.weight ? left : null,
    different(scene),
    atRest(scene, n === 1 ? tell('quorum.alone', {}, CALM) : steady),
    ...answered(servers).map(request => progress(scene, request, n)),
  ];
}

/** What a client still waits for, the request that has waited longest. @param {Server[]} servers @returns {Request|undefined} */
function oldestRequest(servers) {
  const open = servers.flatMap(({id, s}) =>
    Object.values(s.working ?? {})
      .filter((/** @type {any} */ work) => !work.answered)
      .map((/** @type {any} */ work) => ({id, work})),
  );
  return open.sort((a, b) => a.work.since - b.work.since)[0];
}

/** What coordinators have answered already, as far as they remember. @param {Server[]} servers @returns {Request[]} */
const answered = servers =>
  servers.flatMap(({id, s}) =>
    [...Object.values(s.working ?? {}).filter((/** @type {any} */ work) => work.answered), s.done]
      .filter(Boolean)
      .map(work => ({id, work})),
  );

/** A request that cannot get its quorum for now. @param {Scene} scene @param {Request|undefined} first @param {number} n */
function tellMissingQuorum(scene, first, n) {
  if (!first) return null;
  const {need, phase, answers = {}, quorum = []} = first.work;
  const replying = scene.flying.filter(({dst, src}) => dst === first.id && scene.members.includes(src));
  const counted = [...(phase === 'read' ? Object.keys(answers) : quorum), ...replying.map(({src}) => src)];
  const reached = scene.reach(first.id);
  if (new Set([...reached, ...counted]).size >= need) return null;
  return tell('quorum.short', {node: first.id, have: reached.length, need, n}, TROUBLE, first.id);
}

/** Two values that do not know of each other. @param {Server[]} servers */
function conflict(servers) {
  for (const {id, s} of servers) {
    for (const [key, versions] of Object.entries(s.store ?? {})) {
      if (versions.length > 1)
        return tell(
          'quorum.siblings',
          {node: id, key, values: versions.map((/** @type {any} */ v) => v.value)},
          TROUBLE,
          key,
        );
    }
  }
  return null;
}

/** @param {Scene} scene @param {Server[]} servers */
function standIn(scene, servers) {
  const keeper = servers.find(({s}) => s.hints?.length);
  if (!keeper) return null;
  const {home, key} = keeper.s.hints[0];
  const back = scene.reach(keeper.id).includes(home);
  return tell(back ? 'quorum.hands-over' : 'quorum.stands-in', {node: keeper.id, home, key}, TURN, keeper.id, home);
}

/** A read by who has answered it, a write by who has stored it, whatever the coordinator has heard.
 * @param {Scene} scene @param {Request} request @param {number} n */
function progress(scene, {id, work}, n) {
  const {client, serial, key, op} = work.command;
  const reads = op === 'get';
  const stores = scene.members.filter(one =>
    scene.state(one).store?.[key]?.some((/** @type {any} */ v) => v.client === client && v.serial === serial),
  );
  const have = (reads ? Object.keys(work.answers ?? {}) : stores).length;
  const params = {client, node: id, key, op: work.command, have, of: n, need: work.need};
  return tell(reads ? 'quorum.reads' : 'quorum.writes', params, WORK, client, serial);
}

/** The first key whose newest value a running server lacks. @param {Scene} scene */
function different(scene) {
  for (const key of new Set(scene.members.flatMap(id => Object.keys(scene.state(id).store ?? {})))) {
    const told = spreadOf(scene, key);
    if (told) return told;
  }
  return null;
}

/** Who has a key's newest value, also on the disk of a crashed server. It counts the copies, because the write may have
 * failed, or had another W than the clients have now. @param {Scene} scene @param {string} key */
function spreadOf(scene, key) {
  const options = scene.lens.described.options ?? {};
  const {n, r, sloppy, isOneForAll = true} = options;
  /** @type {(id: string) => import('./versions.js').Version[]} */
  const versionsAt = id => scene.state(id).store?.[key] ?? [];
  const newest = newestOf(options, scene.members.flatMap(versionsAt)).at(-1);
  if (!newest || !scene.up.length) return null;
  const holders = scene.members.filter(id => includes(options, versionsAt(id), newest));
  if (!holders.some(id => scene.up.includes(id)))
    return tell('quorum.away', {nodes: holders, key, value: newest.value}, TROUBLE, key);
  const nodes = scene.up.filter(id => versionsAt(id).some(it => replaces(options, [newest], it)));
  if (!nodes.length || !isOneForAll) return null;
  const replicas = preference(key, scene.members).slice(0, n);
  const have = replicas.filter(id => holders.includes(id)).length;
  if (have + r <= n) return tell('quorum.stale', {nodes, key, have, n, r}, TROUBLE, key);
  return sloppy ? null : tell('quorum.overlap', {nodes, key, have, n, r}, TURN, key);
}

/** @param {Scene} scene @param {string} key */
export const replicasOf = (scene, key) => preference(key, scene.members).slice(0, settingsOf(scene, key).n);

/** The write that a read has returned although its client was told that it had failed, or null.
 * @param {Scene} scene @param {Record<string, any>} read its outcome @returns {{value: string, have: number, need: number}|null} */
export function failedWriteIn({view, lens}, read) {
  for (const {client, serial, value} of read.versions) {
    const answers = view.nodes[client]?.services[lens.client]?.state.answers ?? [];
    const write = answers.find((/** @type {any} */ a) => a.serial === serial && a.outcome === 'failed');
    if (write) return {value, have: write.quorum.length, need: write.level};
  }
  return null;
}

/** Of a stale read, it matters more that it is stale. @param {Scene} scene */
function readOfFailedWrite(scene) {
  for (const [client, node] of Object.entries(scene.view.nodes)) {
    const last = node.services[scene.lens.client]?.state.answers?.at(-1);
    const failed = last?.op === 'get' && !scene.lens.isStale?.(scene.view, last) && failedWriteIn(scene, last);
    if (failed) return tell('quorum.failed-write', {...failed, client, key: last.key}, TURN, client, last.serial);
  }
  return null;
}
