/** The answer about a log entry that a fault, a repair or a chosen timer puts at stake, in Raft, Multi-Paxos and ZAB. */

import {leaders} from '../../../core/leaders.js';
import {holdersOf} from '../conclusions/majorities.js';
import {allVote, isPlain, trapped, withClientsConnected} from '../conclusions/plain.js';
import {afterArrival, survivalOf} from '../conclusions/survival.js';
import {survivalInWords} from '../conclusions/wording.js';
import {entryAtStake, fateOf, finalFate, nameOf, writesIn} from './entries.js';
import {majorityIn, withoutObservers} from './situations.js';

/** @import {Experiment} from '../../../figure/story/experiment.js' */
/** @import {Run} from '../../../figure/story/run.js' */
/** @import {Entry, Log} from './entries.js' */
/** @import {Scene} from '../scene.js' */
/** @import {Histories} from '../conclusions/majorities.js' */
/** @import {Survival} from '../conclusions/survival.js' */
/**
 * @typedef {object} Leading
 * @property {string[]} services those that have answers. A custom protocol that borrows these conclusions may follow other rules
 * @property {Log} log
 * @property {string} band the words on the majority that makes a leader
 * @property {(scene: Scene, node: string) => boolean} [isSureToWin] whether a server whose timer has just run out will lead
 * @property {(scene: Scene, entry: Entry, server: string, on: string) => string[][]} [rivals] other writes through that server
 */
/** What a protocol with a leader and a log supplies, so that the fate of an entry can be predicted.
 * @typedef {Histories & Leading} Copying */

/** A delay in µs with which a round trip ends well before a server gives its leader up. @param {Scene} scene */
function harmlessDelay({lens}) {
  const {electionTimeout, tick, syncLimit = 1} = lens.described.options;
  const [, ms = 0] = /^([\d.]+)ms/.exec(electionTimeout ?? tick ?? '') ?? [];
  return (1000 * Number(ms) * syncLimit) / 3;
}

/** Whether reasoning about majorities is sound. @param {Scene} scene @param {string[]} [rules] that do no harm */
export const isUsual = (scene, rules) =>
  isPlain(scene, rules, harmlessDelay(scene)) && allVote(scene) && !trapped(scene).length;

/** Predicts whether the log entry that the story follows survives an action's faults and timeouts. If that gives no
 * prediction, it looks at the first write that a leader appends during the run, and returns that write's prediction if
 * it is sure to be lost.
 * @param {Copying} kind @param {Experiment} experiment @param {Run} [run] @returns {Survival|null} */
export function survivalOfEntry(kind, experiment, run) {
  const found = experiment.faults.length || experiment.timers.length ? survivalAfter(kind, experiment) : null;
  const [logged] = run?.all(kind.log.appends) ?? [];
  if (found || !run || !logged) return found;
  const scene = run.sceneAt(logged.time);
  const later = survivalAfter(kind, {before: scene, after: scene, timers: []});
  return later?.truth === 'no' ? later : null;
}

/** Predicts whether one log entry survives, just after an action. It prefers an entry that a reconnected or restarted
 * server is going to lose. Otherwise it takes the entry that the story follows, and returns null if the leader or at
 * least half of the connected servers already know whether that entry survives.
 * @param {Copying} kind @param {Pick<Experiment, 'before'|'after'|'timers'>} experiment @returns {Survival|null} */
function survivalAfter(kind, {before, after: scene, timers}) {
  const {lens} = scene;
  const {log, rivals} = kind;
  const {side, isMajority} = majorityIn(scene, withoutObservers(scene));
  if (!kind.services.includes(lens.service) || lens.described.mutant || !isMajority) return null;
  const isBack = (/** @type {string} */ id) => side.includes(id) && before.reach(id, side).length < side.length;
  const doomed = writesIn(log, scene).findLast(
    it => fateOf(log, scene, it) === 'lost' && holdersOf(log, scene, it).some(isBack),
  );
  const entry = doomed ?? entryAtStake(log, scene);
  if (!entry) return null;
  const leader = sittingLeader(kind, scene, side, entry);
  const unaware = side.filter(id => log.verdictOf(scene.state(id), entry) === 'open');
  if (!doomed && (2 * unaware.length <= side.length || (leader && !unaware.includes(leader)))) return null;
  const write = {...entry, entry: nameOf(entry), node: leader ?? leaders(before.view, lens)[0] ?? ''};
  const isLegible = doomed || side.every(id => log.verdictOf(scene.state(id), entry) !== 'compacted');
  const facts = {
    isUsual: Boolean(isLegible) && isUsual(withClientsConnected(scene), scene.view.network.rules),
    isLed: Boolean(leader),
  };
  const found = survivalOf(kind, {before, after: scene}, write, facts);
  if (doomed) return facts.isUsual ? {...found, truth: 'no', reason: 'replaced', assumes: undefined} : null;
  if (rivals) found.rivals = on => rivals(scene, entry, found.free.servers.filter(({id}) => id !== leader)[0].id, on);
  return timers.length && found.truth === 'either' ? withCandidate(kind, found, scene, timers) : found;
}

/** Returns the leader that will go on replicating its log, if there is one. No server of its side may know a later term.
 * Where a lost message stalls its link, as in ZAB, the entry must also reach a majority.
 * @param {Copying} kind @param {Scene} scene @param {string[]} side @param {Entry} entry */
function sittingLeader(kind, scene, side, entry) {
  const {lens, view} = scene;
  const leader = leaders(view, lens).find(id => side.includes(id));
  if (!leader || side.some(id => lens.era(scene.state(id)) > lens.era(scene.state(leader)))) return undefined;
  const stateOf = afterArrival(kind, scene);
  const reached = side.filter(id => kind.historyOf(stateOf(id), entry).has);
  return kind.isOrdered && 2 * reached.length <= withoutObservers(scene).length ? undefined : leader;
}

/** Refines the prediction “either” after a server's election timer was made to run out early. If that one server is sure to
 * win, its log decides. In Multi-Paxos, a winner without the write may still be told of it. Otherwise there is no prediction.
 * @param {Copying} kind @param {Survival} found @param {Scene} scene @param {Experiment['timers']} timers @returns {Survival} */
function withCandidate(kind, found, scene, [{node}, ...others]) {
  const {has} = kind.historyOf(scene.state(node), found.params);
  const isDecider = !kind.log.reproposes || (has && !found.params.newer.length);
  if (others.length || !isDecider || !kind.isSureToWin?.(scene, node))
    return {...found, truth: undefined, reason: 'unknown', isTimed: true};
  const [params, reason] = [{...found.params, node}, has ? 'winner-has' : 'winner-lacks'];
  return {...found, params, reason, truth: has ? 'yes' : 'no', assumes: 'candidate', isTimed: true};
}

/** @param {Copying} kind @param {Survival} found @param {Run} run */
export function entryInWords(kind, found, run) {
  const fate = finalFate(kind.log, run, /** @type {Entry} */ (found.params));
  if (!fate || (fate === 'open' && !kind.log.reproposes)) return null; // only in Multi-Paxos can a new leader leave it open
  const scene = run.sceneAt(run.end);
  const reached = [...found.params.nodes, ...(found.reason === 'unseen' ? holdersOf(kind, scene, found.params) : [])];
  const params = {...found.params, nodes: scene.members.filter(id => reached.includes(id))}; // also behind a cut
  const answer = {...found, params, truth: allVote(scene) ? found.truth : undefined}; // the voters may have changed meanwhile
  const elections = {wins: run.all('become-leader', 'established'), label: kind.band};
  return survivalInWords(kind, answer, run, fate === 'kept' ? 'yes' : fate === 'open' ? 'open' : 'no', elections);
}
