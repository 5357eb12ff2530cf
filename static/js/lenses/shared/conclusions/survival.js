/** Predicts whether a write survives an action. It applies the rule of majorities.js to the cluster just after the
 * action, and takes account of messages in flight, of servers that are not heard, and of a leader that is still in
 * office. */

import {majorityIn, withoutObservers} from '../leaders/situations.js';
import {Scene} from '../scene.js';
import {silencedBy} from '../unheard.js';
import {ELECTION_US, byRank, holdersOf, majorityFor, ranked, truthOf} from './majorities.js';

/** @import {Fields, Message} from '../../../types.js' */
/** @import {Experiment} from '../../../figure/story/experiment.js' */
/** @import {Histories, Ranking, Truth} from './majorities.js' */
/**
 * Whether a write survives, as long as nothing else fails or is repaired.
 * @typedef {object} Survival
 * @property {Truth} [truth] the prediction; absent where the rule does not apply
 * @property {string} reason selects the explanation `predict.why.survives.REASON` in the catalogues
 * @property {Assumption} [assumes] what the prediction assumes about timing. If absent, it holds whichever server is slow
 * @property {Fields} params for the texts: the write and its name `entry`, the `nodes` that it reaches, the counts, and its
 *   leader `node`
 * @property {Ranking} ranking
 * @property {Ranking} free the ranking as it would be if the action had silenced no server. If that one allows both
 *   endings, the silences have only selected one of them
 * @property {string[]} silenced the servers that are no longer heard because of the action
 * @property {boolean} [isTimed] whether both endings were possible, and the action has chosen whose timer runs out first
 * @property {(on: string) => string[][]} [rivals] returns alternative lists of commands that propose another value, for
 *   protocols in which only another value can displace the write
 * @property {{key: string, params: Fields}} [duel] the text about two competing proposers. The write is the first
 *   proposer's value
 */
/** An assumption about timing. `leader`: the write's leader is not replaced. `copies`: the copies in flight arrive before
 * any election. `candidate`: the candidate's messages are not delayed.
 * @typedef {'leader'|'copies'|'candidate'} Assumption */

/** No election can overtake a copy of a write that arrives at least this long before the first election timer runs out. */
const LEAD_US = 25_000;
const REQUESTS_FOR_VOTES = ['RequestVote', 'Prepare'];
const VOTES = ['RequestVoteReply', 'Promise', 'AckEpoch'];

/** Returns the messages in flight that will be delivered: they are not held, their link is not cut, and their receiver is
 * up. @param {Scene} scene */
const arrivingIn = ({flying, up, view}) =>
  flying.filter(m => !m.held && up.includes(m.dst) && !view.network.cut.some(([a, b]) => a === m.src && b === m.dst));

/** Returns a function that gives a server's state as it will be once these messages have arrived.
 * @param {Histories} kind @param {Scene} scene @param {Message[]} messages */
export function afterArrival(kind, scene, messages = arrivingIn(scene)) {
  const inOrder = messages.toSorted((a, b) => (kind.isOrdered ? a.id - b.id : a.arrives - b.arrives));
  return (/** @type {string} */ id) =>
    inOrder.filter(m => m.dst === id).reduce((s, m) => kind.receive(s, m, scene), scene.state(id));
}

/** Returns the time at which the first election timer of these servers runs out, unless a leader resets it.
 * @param {Scene} scene @param {Ranking} ranking */
const nextTimeout = ({view, lens}, {servers}) =>
  Math.min(...servers.map(({id}) => view.nodes[id].services[lens.service].timers.election?.[1] ?? Infinity));

/** Returns the servers outside `side` whose votes still count, because a candidate in `side` has them or they are in
 * flight. @param {Histories} kind @param {Scene} scene @param {string[]} side */
function absentVoters(kind, scene, side) {
  const coming = arrivingIn(scene).filter(m => VOTES.includes(m.type) && side.includes(m.dst));
  const voters = [...side.flatMap(id => kind.backers(scene.state(id))), ...coming.map(({src}) => src)];
  return scene.members.filter(id => voters.includes(id) && !side.includes(id));
}

/** Ranks the servers of the largest connected group by the histories that they will have once the messages have arrived.
 * Among servers with equal histories, the write's proposer counts as the oldest.
 * @param {Histories} kind @param {Scene} scene @param {Fields} write @param {Message[]} [messages] @returns {Ranking} */
function rankingIn(kind, scene, write, messages) {
  const {side, counts} = majorityIn(scene, withoutObservers(scene));
  const ids = side.toSorted((a, b) => Number(a === write.proposer) - Number(b === write.proposer));
  return {servers: ranked(kind, write, ids, afterArrival(kind, scene, messages)), need: counts.need};
}

/** Whether the outcome depends on timing in a way that the ranking does not show: an election may begin before a copy of
 * the write arrives, or may count the vote of a server that is now out of reach.
 * @param {Histories} kind @param {Scene} scene @param {Fields} write @param {Ranking} ranking */
function isInFlux(kind, scene, write, ranking) {
  const side = ranking.servers.map(({id}) => id);
  const arriving = arrivingIn(scene);
  const until = Math.min(scene.view.time + ELECTION_US, nextTimeout(scene, ranking) - LEAD_US);
  const soon = arriving.filter(m => m.arrives <= until);
  const copies = arriving.filter(m => !REQUESTS_FOR_VOTES.includes(m.type));
  const voters = [...side, ...absentVoters(kind, scene, side)];
  const others = [
    ...[soon, copies].map(messages => rankingIn(kind, scene, write, messages)),
    {...ranking, servers: ranked(kind, write, voters, afterArrival(kind, scene))},
  ];
  return others.some(other => truthOf(other) !== truthOf(ranking));
}

/** @param {Histories} kind @param {Pick<Experiment, 'before'|'after'>} experiment after which a majority is left
 * @param {Fields} write with its name `entry`, and its leader `node`
 * @param {{isUsual: boolean, isLed: boolean}} facts whether the rule applies, and whether that leader is still at work
 * @returns {Survival} */
export function survivalOf(kind, {before, after: scene}, write, {isUsual, isLed}) {
  const [ranking, stored] = [rankingIn(kind, scene, write), rankingIn(kind, scene, write, [])];
  const silenced = scene.unheard.filter(id => !before.unheard.includes(id));
  const rules = scene.view.network.rules.filter(rule => !silenced.includes(silencedBy(rule)));
  const heard = new Scene({...scene.view, network: {...scene.view.network, rules}}, scene.lens);
  const found = {ranking, silenced, free: rankingIn(kind, heard, write), params: factsOf(kind, scene, write, ranking)};
  const truth = truthOf(ranking);
  if (!isUsual || !isUnhindered(scene, ranking)) return {...found, reason: 'unknown'};
  const ofLeader = stored.servers.some(({id, has}) => id === write.node && has) ? 'yes' : 'no';
  const assumes = truthOf(stored) === ofLeader ? undefined : 'leader';
  const isChallenged = nextTimeout(scene, ranking) < scene.view.time + ELECTION_US;
  if (isLed && (assumes ? !isChallenged : ofLeader === 'yes'))
    return {...found, free: stored, truth: ofLeader, reason: ofLeader === 'yes' ? 'leader' : 'leader.without', assumes};
  if (isInFlux(kind, scene, write, ranking)) return {...found, reason: 'unknown'};
  const isOutranked = [...ranking.servers, ...stored.servers].some(({has}) => has);
  const reason = {yes: 'overlap', either: 'race', no: isOutranked ? 'beaten' : 'unseen'}[truth];
  return {...found, truth, reason, assumes: truth === 'either' || truth === truthOf(stored) ? undefined : 'copies'};
}

/** Whether these servers can all exchange messages, with no network rule (such as `drop`) between any two of them.
 * @param {Scene} scene @param {Ranking} ranking */
function isUnhindered(scene, {servers}) {
  const side = servers.map(({id}) => id);
  return side.every(id => scene.reachFreely(id, side).length === side.length);
}

/** Returns the parameters for the sentences and questions about a write. `newer` are the servers that lack the write but
 * have a newer history than a server that has it, and `rival` is the newest of them.
 * @param {Histories} kind @param {Scene} scene @param {Fields} write @param {Ranking} ranking */
function factsOf(kind, scene, write, ranking) {
  const voters = withoutObservers(scene);
  const reached = ranking.servers.filter(({has}) => has);
  const holders = [...holdersOf(kind, scene, write), ...reached.map(({id}) => id)];
  const newer = ranking.servers.filter(it => !it.has && reached.some(holder => byRank(it, holder) > 0));
  return {
    ...write,
    ...majorityIn(scene, voters).counts,
    nodes: voters.filter(id => holders.includes(id)),
    newer: newer.map(({id}) => id).sort(),
    rival: newer.at(-1)?.id,
    keeping: majorityFor(ranking, true).sort(),
    losing: majorityFor(ranking, false).sort(),
    later: {phrase: `answer.later.${kind.era}`, params: {}},
    isReported: kind.era === 'ballot',
  };
}
