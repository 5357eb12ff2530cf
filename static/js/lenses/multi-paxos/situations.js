/** What is going on in Multi-Paxos, the most urgent first. */

import {isSameBallot} from '../shared/ballot-order.js';
import {leaderless, leadership, majority, withoutSome} from '../shared/leaders/situations.js';
import {CALM, TROUBLE, TURN, WORK, tell} from '../situations/telling.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {{id: string, s: Record<string, any>}} Server */

/** So many of the latest slots are still told of, to whoever has not read it. */
const STILL = 4;

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const servers = scene.up.map(id => ({id, s: scene.state(id)}));
  const leaders = servers.filter(({s}) => s.role === 'leader').sort((a, b) => a.s.ballot.round - b.s.ballot.round);
  const candidates = servers.filter(({s}) => s.role === 'candidate');
  const trouble = leadership(
    scene,
    leaders.map(l => l.id),
    scene.members,
  );
  if (trouble) return [trouble];
  const [leader] = leaders;
  if (!leader) return [candidates.length ? election(scene, candidates) : null, leaderless(scene, 'multi-paxos')];
  const {log} = leader.s;
  return [
    working(scene, leader),
    lagging(scene, leader),
    withoutSome(scene, leader.id, scene.members) ??
      tell('multi-paxos.steady', {leader: leader.id, ballot: leader.s.ballot}, CALM, leader.id),
    ...Array.from({length: STILL}, (_, before) => slotOf(scene, leader, log.length - before, log.at(-1 - before))),
  ];
}

/** How many of the nodes, and of how many. @param {Scene} scene @param {(s: Record<string, any>) => boolean} is */
const count = (scene, is) => ({
  have: scene.members.filter(id => is(scene.state(id))).length,
  of: scene.members.length,
  need: majority(scene.members),
});

/** @param {Scene} scene @param {Server[]} candidates */
function election(scene, candidates) {
  const {id, s} = candidates.reduce((best, c) => (c.s.ballot.round >= best.s.ballot.round ? c : best));
  const params = {node: id, ballot: s.ballot, ...count(scene, other => isSameBallot(other.promised, s.ballot))};
  if (candidates.length > 1) return tell('multi-paxos.rivals', {...params, nodes: candidates.map(c => c.id)}, TROUBLE);
  return tell('multi-paxos.election', params, TURN, id, s.ballot.round);
}

/** The first slot whose value is not chosen yet. @param {Scene} scene @param {Server} leader */
function working(scene, leader) {
  const {s} = leader;
  const slot = Object.keys(s.proposals)
    .map(Number)
    .filter(n => n > s.log.length && !(n in s.chosen))
    .sort((a, b) => a - b)[0];
  if (!slot) return null;
  const value = s.proposals[slot];
  return value ? slotOf(scene, leader, slot, value) : tell('multi-paxos.hole', {leader: leader.id, slot}, TURN, slot);
}

/** What a client has sent, and who has accepted it. @param {Scene} scene @param {Server} leader @param {number} slot @param {any} value */
function slotOf(scene, {id}, slot, value) {
  if (!value?.client) return null;
  const {client, serial} = value;
  const has = (/** @type {Record<string, any>} */ s) => {
    const known = s.log?.[slot - 1] ?? s.chosen?.[slot] ?? s.accepted?.[slot]?.value;
    return known?.client === client && known.serial === serial;
  };
  return tell('multi-paxos.writing', {leader: id, slot, client, op: value, ...count(scene, has)}, WORK, slot, id);
}

/** @param {Scene} scene @param {Server} leader */
function lagging(scene, {id, s}) {
  const known = (/** @type {string} */ peer) =>
    Math.max(scene.state(peer).log?.length ?? 0, ...Object.keys(scene.state(peer).accepted ?? {}).map(Number));
  const node = scene.reachFreely(id).find(peer => known(peer) < s.log.length - 1);
  return node ? tell('multi-paxos.lagging', {node, leader: id, count: s.log.length - known(node)}, TURN, node) : null;
}
