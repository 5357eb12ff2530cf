/** What the stories of elections share. Each follows the candidate that will win. */

import {isEqual} from '../../stories/cues.js';
import {ELECTION_US} from '../conclusions/majorities.js';

/** @import {Fields} from '../../../types.js' */
/** @import {Cue, Slots} from '../../../figure/story/types.js' */
/** @import {Applied, Run} from '../../../figure/story/run.js' */

/** The wins to tell in full: the one that is an action's result, and otherwise all. @param {Run} run @param {string} rule */
const electionsIn = (run, rule) => run.all(rule).slice(run.isConcluded ? -1 : 0);

/** Returns the cue for the winner's last request for votes or promises.
 * @param {Cue[]} cues @param {Applied} won @returns {Cue[]} */
export const candidacyOf = (cues, won) =>
  cues.filter(({phase, params}) => phase === 'candidate' && params.node === won.node).slice(-1);

/** Whether a step of an election's story depends on which servers vote. If the user has dropped some servers' messages
 * to force an outcome, the story keeps only these steps, because the others are the same for any voters.
 * @param {Cue} step */
const dependsOnVoters = ({phase}) => phase === 'votes';

/**
 * Every election of a run. One that is soon superseded gets only its result.
 * @param {Run} run @param {string} rule @param {(run: Run, won: Applied) => Cue[]} tell
 * @param {(cues: Cue[], won: Applied) => Cue[]} [essential] the steps that are told even while a write is at stake
 */
export const everyElection = (run, rule, tell, essential = candidacyOf) =>
  run.all(rule).flatMap(won => {
    const cues = tell(run, won);
    const isInFull = electionsIn(run, rule).includes(won);
    const brief = run.briefElection(won, cues);
    if (!brief) return cues.filter(({phase}) => isInFull || phase === 'leader');
    const steps = isInFull && brief.some(({params}) => params.entry) ? essential(cues, won) : [];
    const told = run.sceneAt(won.time).unheard.length ? steps.filter(dependsOnVoters) : steps;
    return [...told.map(it => ({...it, isMinor: false, isDetail: false})), ...brief].sort((a, b) => a.from - b.from);
  });

/** Whether a server has just asked for votes, and nothing can get in its way: all others follow, their timers outlast an election,
 * and no other message will arrive. @param {Run['before']} scene @param {string} node
 * @param {(s: Fields) => boolean} isBehind whether a server's term or promise is below the candidate's */
export function isOnlyCandidate(scene, node, isBehind) {
  const {view, up, flying, lens} = scene;
  const waits = (/** @type {string} */ id) => {
    const {state, timers} = view.nodes[id].services[lens.service];
    return state.role === 'follower' && isBehind(state) && timers.election?.[1] > view.time + ELECTION_US;
  };
  const isCalm = flying.every(m => (m.src === node && m.arrives <= view.time + ELECTION_US / 3) || !up.includes(m.dst));
  return isCalm && scene.state(node).role === 'candidate' && up.every(id => id === node || waits(id));
}

/** The candidacies before a win and after the previous one, on the winner's side of the network.
 * @param {Run} run @param {string} rule @param {Applied} won */
export function candidaciesOf(run, rule, won) {
  const since = run.all(won.rule).findLast(({time}) => time < won.time)?.time ?? -1;
  const isPart = (/** @type {Applied} */ {node, time}) =>
    time > since && time <= won.time && run.sceneAt(time).talk(node, won.node);
  return run.all(rule).filter(isPart);
}

/** @param {Run} run @param {any} ballot */
export const promisesTo = (run, ballot) =>
  run.sent.filter(({type, fields}) => type === 'Promise' && isEqual(fields.ballot, ballot));

/** The acceptors whose promises have brought a value that the new leader adopts.
 * @param {Run} run @param {{node: string, time: number}} won @param {Applied|undefined} adopted */
export function reportersOf(run, {node, time}, adopted) {
  const {promises = {}} = run.sceneAt(time).state(node);
  const {slot, highest} = adopted?.data ?? {};
  return Object.keys(promises).filter(id => adopted && isEqual(promises[id][slot]?.ballot, highest));
}
