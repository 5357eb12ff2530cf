/** The answer about a log entry that a fault, a repair or a chosen timer puts at stake, in Raft, Multi-Paxos and ZAB. */

import {leaders} from '../../../core/leaders.js';
import {hasFreeMajority, survivalInWords, survivalOf} from '../conclusions/majorities.js';
import {allVote, isPlain, trapped} from '../conclusions/plain.js';
import {fateOf, finalFate, holdersOf, nameOf, writesIn} from './entries.js';
import {majorityIn, withoutObservers} from './situations.js';

/** @import {Fields, Message} from '../../../types.js' */
/** @import {Experiment} from '../../../figure/story/experiment.js' */
/** @import {Run} from '../../../figure/story/run.js' */
/** @import {Entry, Log} from './entries.js' */
/** @import {Scene} from '../scene.js' */
/** @import {Survival} from '../conclusions/majorities.js' */
/**
 * How a protocol copies an entry to its servers.
 * @typedef {object} Copying
 * @property {string[]} services those that have answers. A custom protocol that borrows these conclusions may follow other rules
 * @property {Log} log
 * @property {string} band the words on the majority that makes a leader
 * @property {(s: Fields, entry: Entry) => boolean} isLater whether a server has heard of a term after the entry's
 * @property {(s: Fields, entry: Entry) => boolean} competes whether it has something that counts for more than the entry (Raft's figure 8)
 * @property {(m: Message, entry: Entry) => boolean} carries
 * @property {(m: Message, receiver: Fields, scene: Scene) => boolean} fits whether the receiver will store it
 * @property {boolean} [stalls] whether a lost message is never sent again
 * @property {(scene: Scene, node: string) => boolean} [isSureToWin] whether a server whose timer has just run out will lead
 */

/** A request for votes, a vote and the first heartbeat take at most this long. So does any copy that no election can overtake. */
export const ELECTION_US = 75_000;

/** A delay in µs with which a round trip ends well before a server gives its leader up. @param {Scene} scene */
function harmlessDelay({lens}) {
  const {electionTimeout, tick, syncLimit = 1} = lens.described.options;
  const [, ms = 0] = /^([\d.]+)ms/.exec(electionTimeout ?? tick ?? '') ?? [];
  return (1000 * Number(ms) * syncLimit) / 3;
}

/** Whether reasoning about majorities is sound. @param {Scene} scene @param {string[]} [rules] that do no harm */
export const isUsual = (scene, rules) =>
  isPlain(scene, rules, harmlessDelay(scene)) && allVote(scene) && !trapped(scene).length;

/** About an entry that a returning server will lose, or else the latest one, if most have yet to learn its fate.
 * @param {Copying} kind @param {Experiment} experiment @returns {Survival|null} */
export function survivalOfEntry(kind, {before, after: scene, faults, timers, lens}) {
  if (!kind.services.includes(lens.service)) return null;
  const voters = withoutObservers(scene);
  const isTouched = faults.length > 0 || timers.length > 0;
  if (!isTouched || !isUsual(scene, scene.view.network.rules) || !hasFreeMajority(scene, voters)) return null;
  const {log} = kind;
  const {side} = majorityIn(scene, voters);
  const isBack = (/** @type {string} */ id) => side.includes(id) && before.reach(id, side).length < side.length;
  const writes = writesIn(log, scene);
  const doomed = writes.findLast(it => fateOf(log, scene, it) === 'lost' && holdersOf(log, scene, it).some(isBack));
  if (doomed) {
    const write = {...doomed, entry: nameOf(doomed), nodes: holdersOf(log, scene, doomed)};
    return {...survivalOf(scene, voters, write, false), truth: 'no', reason: 'replaced'};
  }
  const entry = writes.at(-1);
  const unaware = side.filter(id => entry && log.verdictOf(scene.state(id), entry) === 'open');
  const found = entry && 2 * unaware.length > side.length ? ofOpenEntry(kind, before, scene, entry) : null;
  // A server that returns has waited long, so its election could overtake the copies in flight.
  const isOnItsWay = entry && found?.params.nodes.length > holdersOf(log, scene, entry).length;
  if (isOnItsWay && side.some(isBack)) return null;
  return found && timers.length ? withCandidate(kind, found, scene, timers) : found;
}

/** @param {Copying} kind @param {Scene} before @param {Scene} scene @param {Entry} entry */
function ofOpenEntry(kind, before, scene, entry) {
  const voters = withoutObservers(scene);
  const {side, counts} = majorityIn(scene, voters);
  const later = scene.members.filter(id => kind.isLater(before.state(id), entry));
  const nodes = reachedBy(kind, scene, entry);
  const isContested = scene.members.some(id => kind.competes(scene.state(id), entry));
  if (!nodes || isContested || later.some(id => !side.includes(id))) return null; // an absent server's vote could count
  const [node = ''] = leaders(before.view, scene.lens);
  const leads = side.includes(node) && leaders(scene.view, scene.lens).includes(node);
  if (leads && kind.log.verdictOf(scene.state(node), entry) !== 'open') return null;
  const isStalled = kind.stalls && side.filter(id => nodes.includes(id)).length < counts.need;
  const isChallenged = side.some(id => kind.isLater(scene.state(id), entry));
  const write = {...entry, entry: nameOf(entry), nodes, node};
  const isLed = leads && !isStalled && !isChallenged;
  const found = survivalOf(scene, voters, write, isLed, holdersOf(kind.log, scene, entry));
  const isElecting = later.length > 0 && majorityIn(before, voters).isMajority; // votes that are cast may have decided
  return found.truth === 'either' && isElecting ? null : found;
}

/** The servers that have an entry or are about to store it, or null if an election could overtake a copy.
 * @param {Copying} kind @param {Scene} scene @param {Entry} entry */
function reachedBy(kind, scene, entry) {
  const {up, view} = scene;
  const holders = holdersOf(kind.log, scene, entry);
  const arrives = (/** @type {Message} */ {src, dst, held}) =>
    !held && up.includes(dst) && !view.network.cut.some(link => link[0] === src && link[1] === dst);
  const copies = scene.flying.filter(
    m => arrives(m) && kind.carries(m, entry) && !holders.includes(m.dst) && !kind.isLater(scene.state(m.dst), entry),
  );
  const isElecting = up.some(id => kind.isLater(scene.state(id), entry));
  const isSure = (/** @type {Message} */ m) =>
    !isElecting && m.arrives <= view.time + ELECTION_US && kind.fits(m, scene.state(m.dst), scene);
  const receivers = copies.filter(isSure).map(({dst}) => dst);
  const isUnsure = copies.some(({dst}) => !receivers.includes(dst)) && !kind.stalls;
  const isLate = copies.some(m => !receivers.includes(m.dst) && m.arrives > view.time + ELECTION_US);
  return isUnsure || isLate
    ? null
    : withoutObservers(scene).filter(id => holders.includes(id) || receivers.includes(id));
}

/** In Raft, a candidate that is sure to win decides a race. Any other early timer leaves it without an answer.
 * @param {Copying} kind @param {Survival} found @param {Scene} scene @param {Experiment['timers']} timers
 * @returns {Survival|null} */
function withCandidate(kind, found, scene, [{node}, ...others]) {
  if (found.truth !== 'either') return found;
  if (others.length || !kind.isSureToWin?.(scene, node)) return null;
  const has = found.params.nodes.includes(node);
  const params = {...found.params, node};
  return {
    ...found,
    params,
    truth: has ? 'yes' : 'no',
    reason: has ? 'winner-has' : 'winner-lacks',
    assumes: 'candidate',
  };
}

/** A leader can be replaced before it has committed anything. The next majority then only confirms what an earlier one decided.
 * @param {Run} run @param {string[]} holders @param {boolean} isKept */
function decidingElection(run, holders, isKept) {
  const wins = run.all('become-leader', 'established');
  return wins.findLast(({data}) => holders.some(id => data.quorum.includes(id)) === isKept) ?? wins.at(-1);
}

/** @param {Copying} kind @param {Survival} found @param {Run} run */
export function entryInWords({log, band: label}, found, run) {
  const fate = finalFate(log, run, /** @type {Entry} */ (found.params));
  if (!fate || (fate === 'open' && !log.reproposes)) return null; // only in Multi-Paxos can a new leader leave it open
  if (!allVote(run.sceneAt(run.end))) return null; // the voters have changed meanwhile
  const win = decidingElection(run, found.sides.holders, fate === 'kept');
  const band = win && found.reason !== 'replaced' ? {label, node: win.node, members: win.data.quorum} : undefined;
  return survivalInWords(found, fate === 'kept' ? 'yes' : fate === 'open' ? 'open' : 'no', band);
}
