/**
 * The rule that gives every ending in Raft, ZAB, Paxos and Multi-Paxos: in each majority, the member with the newest history
 * decides, and the write is kept if that member has it. If all majorities agree, the ending is certain.
 */

/** @import {Fields, Message} from '../../../types.js' */
/** @import {Scene} from '../scene.js' */
/** `rank` is compared from its first element on, and the higher one is newer. @typedef {{rank: any[], has: boolean}} History */
/**
 * What a protocol supplies.
 * @typedef {object} Histories
 * @property {'term'|'epoch'|'ballot'} era what makes a history newer. With ballots, voters report their values to the winner
 * @property {(s: Fields, write: any) => History} historyOf
 * @property {(s: Fields, m: Message, scene: Scene) => Fields} receive a server's state once a message has arrived
 * @property {(s: Fields) => string[]} backers whose votes a candidate has collected
 * @property {boolean} [isOrdered] whether messages are delivered in the order of sending, so that a lost one stalls its link
 */
/** The servers, sorted from the oldest history to the newest, and the size `need` of a majority. Each server from the
 * `need`-th on has the newest history in at least one majority, and so can decide.
 * @typedef {{servers: (History & {id: string})[], need: number}} Ranking */
/** @typedef {'yes'|'no'|'either'} Truth */

/** The longest time that an election takes: a request for votes, a vote and the first heartbeat. A copy of a write that
 * takes longer to arrive may be overtaken by an election. */
export const ELECTION_US = 75_000;

/** @param {History} a @param {History} b */
export function byRank({rank: a}, {rank: b}) {
  const i = a.findIndex((it, k) => it !== b[k]);
  return i < 0 ? 0 : a[i] > b[i] ? 1 : -1;
}

/** Returns the servers' histories, sorted from oldest to newest. Of servers with equal histories, the first in `ids` counts
 * as the newest.
 * @param {Histories} kind @param {Fields} write
 * @param {string[]} ids @param {(id: string) => Fields} stateOf */
export const ranked = (kind, write, ids, stateOf) =>
  ids
    .map(id => ({id, ...kind.historyOf(stateOf(id), write)}))
    .reverse()
    .sort(byRank);

/** Returns the servers that have the write, including crashed servers that have it on disk. Predictions, sentences and
 * shelves all use this function, so that they agree.
 * @param {Pick<Histories, 'historyOf'>} kind @param {Scene} scene @param {Fields} write */
export const holdersOf = (kind, scene, write) =>
  scene.members.filter(id => scene.hasStarted(id) && kind.historyOf(scene.state(id), write).has);

/** @param {Ranking} ranking */
export const decidersOf = ({servers, need}) => servers.slice(need - 1);

/** @param {Ranking} ranking @returns {Truth} */
export function truthOf(ranking) {
  const deciders = decidersOf(ranking);
  return deciders.every(it => it.has) ? 'yes' : deciders.some(it => it.has) ? 'either' : 'no';
}

/** Returns the fewest servers whose messages must be dropped so that every remaining majority keeps the write (if
 * `isKept`) or loses it (if not). Returns null if no majority gives that outcome.
 * @param {Ranking} ranking @param {boolean} isKept @param {string} [leader] the current leader, which must be silenced too */
export function silencesFor({servers, need}, isKept, leader) {
  const deciders = decidersOf({servers: servers.filter(({id}) => id !== leader), need});
  const others = deciders.filter(({has}) => has !== isKept).map(({id}) => id);
  return others.length < deciders.length ? [...others, ...(leader ? [leader] : [])].sort() : null;
}

/** Returns an example of a majority that keeps the write (`isKept`) or loses it: the `need` - 1 oldest servers, and the
 * next server whose history gives that ending. @param {Ranking} ranking @param {boolean} isKept */
export function majorityFor(ranking, isKept) {
  const decider = decidersOf(ranking).filter(({has}) => has === isKept)[0] ?? [];
  return [...ranking.servers.slice(0, ranking.need - 1), decider].flat().map(({id}) => id);
}
