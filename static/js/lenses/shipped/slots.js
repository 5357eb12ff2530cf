/** The slots of a lesson: whose answers a node has counted for the operation that is followed. A story brings its own. */

import {votersOf} from '../raft/situations.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Operation} from '../shared/boards/types.js' */
/** @typedef {{label: string, node: string, need: number, names: string[], entry?: {place: number, era: number}}} Slots */

/** @param {string} label @param {string} node @param {number} need @param {string[]} names @returns {Slots} */
const slots = (label, node, need, names) => ({
  ...{label: `beat.slots.${label}`, node, need},
  names: [...new Set(names)].slice(0, need),
});

/** The data of a node's rules with this name, oldest first. @param {Moment} moment @param {string} node @param {string} name
 * @returns {Fields[]} */
const applied = ({events}, node, name) =>
  events.flatMap(e => (e.node === node ? e.why.flatMap(([rule, data]) => (rule === name ? [data] : [])) : []));

/** Those whom the state counts, in the order in which they were counted. @param {string[]} names @param {string[]} order */
const inOrder = (names, order) => [...order.filter(id => names.includes(id)), ...names];

/** @param {Moment} moment @param {Operation} operation */
function raft(moment, {election, about: {node, leader, index} = {}}) {
  const id = election ? node : leader;
  const s = moment.state(id);
  const {voters: own = [], oldVoters = []} = s.configuration ?? {};
  const voters = own.length ? own : votersOf(moment);
  if (!id || oldVoters.length || s.role === 'pre-candidate') return null; // one row cannot show two majorities
  const need = moment.lens.majority(voters.length);
  if (election) {
    const order = applied(moment, id, 'vote-counted').slice(-s.votes.length);
    return slots('votes', id, need, inOrder(s.votes, [id, ...order.map(({voter}) => voter)]));
  }
  if (s.log[index - 1 - (moment.lens.compacted?.(s) ?? 0)]?.term !== s.currentTerm) return null; // its copies commit nothing
  const holders = voters.filter((/** @type {string} */ peer) => peer === id || s.matchIndex?.[peer] >= index);
  const order = applied(moment, id, 'append-confirmed').flatMap(it => (it.index >= index ? [it.peer] : []));
  return {...slots('copies', id, need, inOrder(holders, [id, ...order])), entry: {place: index, era: s.currentTerm}};
}

/** In an election the cards say more than a count. @param {Moment} moment @param {Operation} operation */
function zab(moment, {election, about: {zxid, leader} = {}}) {
  if (!leader) return null;
  const s = moment.state(leader);
  const voters = moment.members.filter(id => moment.lens.isVoter?.(id, []) ?? true);
  const need = moment.lens.majority(voters.length);
  if (election) return s.phase === 'synchronization' ? slots('synced', leader, need, s.leaderAcks ?? []) : null;
  if (!zxid) return null;
  const acks = applied(moment, leader, 'acknowledged').filter(it => Number(it.zxid) >= zxid);
  const holders = voters.filter(id => id === leader || s.acked?.[id] >= zxid);
  return slots('copies', leader, need, inOrder(holders, [leader, ...acks.map(({follower}) => follower)]));
}

/** @param {Moment} moment @param {Operation} operation */
function multiPaxos(moment, {about: {candidate, leader, slot} = {}}) {
  const need = moment.lens.majority(moment.members.length);
  if (candidate) return slots('promises', candidate, need, Object.keys(moment.state(candidate).promises));
  const counted = moment.state(leader).acceptances?.[slot];
  return counted ? slots('acceptances', leader, need, counted) : null;
}

/** The majority that has promised explains the proposal, until a majority has accepted it.
 * @param {Moment} moment @param {Operation} operation */
function paxos(moment, {failed, about: {node, promises, acceptances} = {}}) {
  if (failed) return null;
  const need = moment.lens.majority(moment.lens.voters?.(moment.members.map(id => moment.state(id))) ?? 0);
  return acceptances?.length >= need
    ? slots('acceptances', node, need, acceptances)
    : slots('promises', node, need, promises);
}

/** Once it has decided, or crashed, a coordinator counts no more. @param {Moment} moment @param {Operation} operation */
function commit(moment, {about: {txn} = {}}) {
  const node = moment.up.find(id => moment.state(id).transactions?.[txn]);
  if (!node || moment.state(node).states[txn] === 'a') return null;
  const {yes = [], prepared = [], acked = []} = moment.state(node).transactions[txn];
  const order = applied(moment, node, 'vote-counted').flatMap(it => (it.txn === txn ? [it.voter] : []));
  const isOver = !yes.length && moment.state(node).states[txn] !== 'w';
  if (isOver || prepared.length || acked.length) return null;
  return slots('yes', node, moment.members.length - 1, inOrder(yes, order));
}

/** @type {Record<string, (moment: Moment, operation: Operation) => Slots|null>} */
const COUNTERS = {raft, zab, zookeeper: zab, 'multi-paxos': multiPaxos, paxos, '2pc': commit, '3pc': commit};

/** While only timers run, a leader that is cut off still counts for its client.
 * @param {Moment} moment @param {Operation} followed @returns {Slots|null} */
export function slotsOf(moment, followed) {
  const isWaiting = (/** @type {Operation} */ {client, at, steps}) => client && at < steps.length;
  const operation = followed.key === 'timers' ? moment.lens.operations(moment).findLast(isWaiting) : followed;
  return (operation && COUNTERS[moment.lens.service]?.(moment, operation)) ?? null;
}
