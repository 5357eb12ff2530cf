/** What is going on in single-decree Paxos, the most urgent first. */

import {majority} from './leaders.js';
import {CALM, TROUBLE, TURN, WORK, absent, atRest, stuckIn, tell, withSlots} from './telling.js';

/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {{id: string, s: Record<string, any>}} Server */

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const decree = Math.max(0, ...scene.up.map(id => decreeOf(scene.state(id).promised)));
  const all = scene.members.map(id => ({id, s: inDecree(scene.state(id), decree)}));
  const servers = all.filter(({id}) => scene.up.includes(id));
  const acceptors = all.filter(({id}) => acceptorsOf(scene).includes(id));
  const active = servers.filter(({s}) => s.phase && s.phase !== 'idle').sort((a, b) => compare(b.s.ballot, a.s.ballot));
  const value = servers.find(({s}) => isSaid(s.learned))?.s.learned ?? chosenBy(acceptors);
  const proposals = active.map(proposer => proposing(proposer, acceptors));
  const left = limits(scene);
  if (isSaid(value)) {
    const unaware = proposals.filter(told => told.params.wanted !== undefined); // it may be chosen, for all that they know
    const stays = left?.isStuck ? tell('paxos.stays', {...left.params, value}, TROUBLE, value) : null;
    return [stays, ...unaware, ...tellChosen(scene, servers, value, active), ...proposals];
  }
  if (left?.isStuck) return [left];
  return [active.length > 1 ? duel(active) : null, ...proposals, active.length ? null : tellIdle(scene, servers)];
}

/** @param {Scene} scene @returns {string[]} */
export function acceptorsOf({members, lens}) {
  const named = lens.described.options?.acceptors ?? [];
  return named.length ? named : members;
}

/** @param {Scene} scene */
export function limits(scene) {
  const names = acceptorsOf(scene);
  const running = scene.up.filter(id => names.includes(id)).length;
  const count = {have: scene.largest(names), of: names.length, need: majority(names)};
  if (running < count.need) return stuckIn(tell('paxos.crashed', {...count, have: running}, TROUBLE));
  if (count.have < count.need) return stuckIn(tell('paxos.cut', count, TROUBLE));
  const nodes = absent(scene);
  const left = names.filter(id => !nodes.includes(id));
  if (!nodes.length || left.length < count.need) return null;
  const told = tell('paxos.without', {...count, have: left.length, nodes}, CALM, nodes.join());
  return withSlots(told, 'majority', count.need, left);
}

/** @param {any} value */
const isSaid = value => value !== null && value !== undefined;

/** @param {any} ballot */
export const decreeOf = ballot => ballot?.decree ?? 0;

/** Negative if the first is the lower one. @param {any} a @param {any} b */
export const compare = (a, b) =>
  decreeOf(a) - decreeOf(b) || a.round - b.round || Number(a.node > b.node) - Number(a.node < b.node);

/** What a node knows of this decree: of one that is over, it may still have the value. @param {Record<string, any>} s
 * @param {number} decree @returns {Record<string, any>} */
function inDecree(s, decree) {
  const accepted = s.accepted && decreeOf(s.accepted.ballot) === decree ? s.accepted : null;
  return decreeOf(s.promised) === decree
    ? {...s, accepted}
    : {...s, accepted, promised: null, learned: null, phase: 'idle'};
}

/** What a majority has accepted in one ballot, whether anybody knows it or not. @param {Server[]} acceptors */
function chosenBy(acceptors) {
  const accepted = acceptors.flatMap(({s}) => (s.accepted ? [s.accepted] : []));
  const need = majority(acceptors.map(({id}) => id));
  return accepted.find(a => accepted.filter(b => isSameBallot(a.ballot, b.ballot)).length >= need)?.value;
}

/** @param {any} a @param {any} b */
export const isSameBallot = (a, b) => a?.round === b?.round && a?.node === b?.node;

/** @param {Scene} scene @param {Server[]} servers */
function tellIdle(scene, servers) {
  const accepted = servers.filter(({s}) => s.accepted);
  if (!accepted.length) return atRest(scene, tell('paxos.idle', {}, CALM));
  const [{s}] = accepted;
  const nodes = accepted.filter(one => one.s.accepted.value === s.accepted.value).map(({id}) => id);
  return tell('paxos.left', {nodes, value: s.accepted.value}, TURN);
}

/** @param {Server[]} active the one with the highest ballot first */
function duel([first, second]) {
  const params = {first: first.id, second: second.id, ballot: first.s.ballot, highest: second.s.ballot};
  const again = second.s.ballot.round > 1;
  return tell(again ? 'paxos.duel' : 'paxos.two', params, again ? TROUBLE : TURN);
}

/** @param {Server} proposer @param {Server[]} acceptors */
function proposing({id, s}, acceptors) {
  const count = {of: acceptors.length, need: majority(acceptors.map(one => one.id))};
  const params = {node: id, ballot: s.ballot, ...count};
  if (s.phase === 'prepare') {
    const have = acceptors.filter(one => isSameBallot(one.s.promised, s.ballot)).length;
    return tell('paxos.prepare', {...params, have}, TURN, id, s.ballot.round);
  }
  if (s.phase !== 'accept') return tell('paxos.pause', {node: id}, TURN, id);
  const have = acceptors.filter(one => isSameBallot(one.s.accepted?.ballot, s.ballot)).length;
  const adopted = s.wanted !== null && s.wanted !== s.value;
  return tell(
    adopted ? 'paxos.adopted' : 'paxos.accept',
    {...params, have, value: s.value, ...(adopted ? {wanted: s.wanted} : {})},
    adopted ? TROUBLE : TURN,
    id,
    s.ballot.round,
  );
}

/** @param {Scene} scene @param {Server[]} servers @param {any} value @param {Server[]} active */
function tellChosen(scene, servers, value, active) {
  const learners = servers.filter(({s}) => s.roles?.includes('learner'));
  const have = learners.filter(({s}) => s.learned === value).length;
  const spreads = tell('paxos.chosen', {value, have, of: learners.length}, TURN, value);
  if (have < learners.length) return [spreads];
  const late = active.find(({s}) => s.phase === 'prepare');
  const settled = atRest(scene, tell('paxos.settled', {value}, CALM, value));
  return [late ? tell('paxos.too-late', {node: late.id, value}, WORK, late.id) : settled, spreads, settled];
}
