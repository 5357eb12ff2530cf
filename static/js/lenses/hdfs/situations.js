/** What is going on in HDFS with two NameNodes, the most urgent first. */

import {majorityIn} from '../shared/leaders/situations.js';
import {CALM, TROUBLE, TURN, WORK, cutOffClients, stuckIn, tell} from '../situations/telling.js';

/** So many of the latest edits are still told of, to whoever has not read it. */
const STILL = 3;

/** @param {import('../shared/scene.js').Scene} scene */
export function machinesOf({members, lens}) {
  const count = Number(lens.described.options?.namenodes ?? 2);
  return {namenodes: members.slice(0, count), journals: members.slice(count)};
}

/** @param {import('../shared/scene.js').Scene} scene @param {string} namenode */
export function reachesJournals(scene, namenode) {
  const {journals} = machinesOf(scene);
  return scene.reach(namenode, journals).length > journals.length / 2;
}

/** The NameNode whose failover controller runs at a client, or ''. @param {import('../../types.js').View} view @param {string} id @returns {string} */
export function controlledBy(view, id) {
  const programs = Object.values(view.nodes[id]?.services['client-zookeeper']?.state.tasks ?? {});
  return programs.find((/** @type {any} */ task) => task.name === 'zkfc')?.args[1] ?? '';
}

/** In virtual µs: a new room starts its failover controllers once all ZooKeeper servers serve, which takes less. */
const CONTROLLERS_START_US = 1_000_000;

/** What a NameNode lacks for its controller to have the lock, or ''.
 * @param {import('../shared/scene.js').Scene} scene @param {string} namenode */
export function lackOf(scene, namenode) {
  const {nodes, time} = scene.view;
  const {side, isMajority} = majorityIn(scene);
  const controls = (/** @type {string} */ id) => {
    const {tasks = {}, queue = []} = nodes[id].services['client-zookeeper']?.state ?? {};
    const programs = [...Object.values(tasks).map(({name, args}) => [name, args]), ...queue];
    return programs.some(([name, args]) => name === 'zkfc' && args.includes(namenode));
  };
  const controllers = scene.clients.filter(controls);
  const isConnected = (/** @type {string} */ id) => scene.talk(id, namenode) && scene.reach(id, side).length > 0;
  if (!isMajority) return 'majority';
  const isUntouched = !scene.cut.size && scene.members.every(id => nodes[id].status === 'up' && !nodes[id].since);
  const isStarting = time < CONTROLLERS_START_US && isUntouched;
  if (controllers.some(isConnected) || isStarting) return '';
  return controllers.length ? 'link' : 'controller';
}

/** That the active NameNode cannot write, or null. A JournalNode that has restarted, or missed an edit, refuses the rest of
 * the log's segment. @param {import('../shared/scene.js').Scene} scene @param {string} node */
export function outOfSync(scene, node) {
  const {journals} = machinesOf(scene);
  const {role, call, synced} = scene.state(node);
  const reached = scene.reach(node, journals);
  const nodes = reached.filter(id => !scene.state(id).writing || scene.state(id).segments.at(-1).last < synced);
  const canWrite = reached.length - nodes.length > journals.length / 2;
  return role !== 'active' || call || canWrite ? null : tell('hdfs.out-of-sync', {node, nodes}, TROUBLE, node);
}

/** A refused edit ends the active NameNode, so writes go on only if a standby can take over.
 * @param {import('../shared/scene.js').Scene} scene @param {string[]} namenodes */
function refusedEdits(scene, [node, ...others]) {
  const told = others.length ? null : outOfSync(scene, node);
  return told && stuckIn(told);
}

/** @param {import('../shared/scene.js').Scene} scene */
export function limits(scene) {
  const running = machinesOf(scene).namenodes.filter(id => scene.up.includes(id) && scene.state(id).role !== 'stopped');
  if (!running.length) return {...stuckIn(tell('hdfs.no-namenode', {}, TROUBLE)), next: 'restart'};
  const able = running.filter(id => reachesJournals(scene, id));
  if (!able.length) return stuckIn(tell('hdfs.no-journals', {}, TROUBLE));
  const serving = able.filter(id => scene.state(id).role !== 'standby' || !lackOf(scene, id));
  if (serving.length) return refusedEdits(scene, serving) ?? cutOffClients(scene, able);
  const [node] = able;
  return stuckIn(tell(`hdfs.no-failover.${lackOf(scene, node)}`, {node}, TROUBLE));
}

/** @param {import('../shared/scene.js').Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const {up} = scene;
  const {namenodes, journals} = machinesOf(scene);
  const of = journals.length,
    need = Math.floor(of / 2) + 1;
  const running = journals.filter(id => up.includes(id)).length;
  if (up.length && running < need) return tell('hdfs.journals', {have: running, of, need}, TROUBLE);
  const active = namenodes
    .map(id => ({id, s: scene.state(id)}))
    .filter(({id, s}) => s.role === 'active' && up.includes(id))
    .sort((a, b) => a.s.epoch - b.s.epoch);
  const newest = active.at(-1);
  const standby = namenodes.some(id => up.includes(id) && scene.state(id).role === 'standby');
  if (active.length > 1)
    return tell('hdfs.two', {old: active[0].id, fresh: newest?.id, epoch: newest?.s.epoch}, TROUBLE, newest?.id);
  if (!newest) {
    const gone = namenodes.find(id => !up.includes(id));
    if (!gone) return tell('hdfs.none', {}, TURN);
    return tell(standby ? 'hdfs.gone' : 'hdfs.nobody', {node: gone}, standby ? TURN : TROUBLE, gone);
  }
  const {id: node, s} = newest;
  const writes = (/** @type {{txid: number}} */ {txid}) => {
    const have = journals.filter(id =>
      scene.state(id).edits?.some((/** @type {any} */ edit) => edit.txid === txid),
    ).length;
    return tell('hdfs.writing', {node, txid, have, need, of}, WORK, node, txid);
  };
  const edits = (s.edits ?? []).slice(-STILL).reverse();
  const open = edits.filter((/** @type {any} */ edit) => edit.txid > s.synced).slice(0, 1);
  const steady = tell(standby ? 'hdfs.steady' : 'hdfs.alone', {node, epoch: s.epoch}, CALM, node, s.epoch);
  return [...open.map(writes), steady, ...edits.map(writes)];
}
