/** What is going on in single-decree Paxos, the most urgent first. */

import {compare, decreeOf, isSameBallot} from '../shared/ballot-order.js';
import {lackOfMajority, majority, majorityIn} from '../shared/leaders/situations.js';
import {CALM, TROUBLE, TURN, WORK, absent, atRest, stuckIn, tell, withSlots} from '../situations/telling.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {{id: string, s: Record<string, any>}} Server */

/** The latest decree: its running servers, its acceptors, and its value if one is chosen. @param {Scene} scene */
export function latestIn(scene) {
  const ballots = [
    ...scene.up.map(id => scene.state(id).promised),
    ...scene.members.map(id => scene.state(id).accepted?.ballot),
  ];
  const decree = Math.max(0, ...ballots.map(decreeOf));
  const all = scene.members.map(id => ({id, s: inDecree(scene.state(id), decree)}));
  const servers = all.filter(({id}) => scene.up.includes(id));
  const acceptors = all.filter(({id}) => acceptorsOf(scene).includes(id));
  return {servers, acceptors, value: servers.find(({s}) => isSaid(s.learned))?.s.learned ?? chosenBy(acceptors)};
}

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const {servers, acceptors, value} = latestIn(scene);
  const active = servers.filter(({s}) => s.phase && s.phase !== 'idle').sort((a, b) => compare(b.s.ballot, a.s.ballot));
  const proposals = active.map(proposer => proposing(proposer, acceptors));
  const left = limits(scene);
  if (isSaid(value)) {
    const unaware = proposals.filter(({params}) => params.wanted !== undefined && params.have < params.need); // it may be chosen, for all that they know
    return [left?.isStuck ? left : null, ...unaware, ...tellChosen(scene, servers, value, active), ...proposals];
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
  const lack = lackOfMajority(scene, names);
  if (lack) return withoutMajority(scene, lack.isCut ? 'paxos.cut' : 'paxos.crashed', lack.count);
  const count = majorityIn(scene, names).counts;
  const nodes = absent(scene);
  const left = names.filter(id => !nodes.includes(id));
  const reaching = scene.up.filter(id => scene.reachFreely(id, names).length >= count.need);
  if (!nodes.length || !reaching.length) return null;
  const isPartlyCut = nodes.some(id => scene.up.includes(id) && scene.reach(id, left).length);
  if (isPartlyCut || left.length < count.need) {
    return tell('paxos.through', {...count, nodes: reaching}, CALM, reaching.join());
  }
  const told = tell('paxos.without', {...count, have: left.length, nodes}, CALM, nodes.join());
  return withSlots(told, 'majority', count.need, left);
}

/** The loss of a majority does not undo a choice. @param {Scene} scene @param {string} key for when there is none
 * @param {Record<string, number>} count */
function withoutMajority(scene, key, count) {
  const {value} = latestIn(scene);
  return stuckIn(isSaid(value) ? tell('paxos.stays', {...count, value}, TROUBLE, value) : tell(key, count, TROUBLE));
}

/** @param {any} value */
const isSaid = value => value !== null && value !== undefined;

/** Whether a majority has promised more than this proposer's ballot. @param {Scene} scene @param {string} node */
export function isOutbid(scene, node) {
  const {ballot} = scene.state(node);
  const promises = acceptorsOf(scene).map(id => scene.state(id).promised);
  return promises.filter(it => it && compare(it, ballot) > 0).length >= majority(acceptorsOf(scene));
}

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
  const names = [first.id, second.id].sort(); // they take turns at having the highest ballot
  if (second.s.ballot.round > 1) return tell('paxos.duel', {first: names[0], second: names[1]}, TROUBLE);
  return tell(
    'paxos.two',
    {first: first.id, second: second.id, ballot: first.s.ballot, highest: second.s.ballot},
    TURN,
  );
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
