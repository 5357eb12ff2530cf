/** Predictions for 2PC and 3PC. How a transfer ends is the experiment's answer. Where there is none, something else is asked. */

import {inFlight, isOrdinary, isPlain, trapped} from '../shared/conclusions/plain.js';
import {given, yesOrNo} from '../shared/predictions/cluster.js';
import {coordinatorOf} from '../shared/transactions/situations.js';
import {hasThreePhases} from './answer.js';
import {doubtedIn, whetherItLearns} from './doubt.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */
/** @import {Outcome, Progress} from './answer.js' */
/** @import {Scene} from '../shared/scene.js' */
/** @import {Circumstance, Prediction} from '../shared/predictions/cluster.js' */

/** The question names the variant, because textbooks differ in what a participant does without its coordinator.
 * @param {Outcome} answer @param {Experiment} experiment @returns {Prediction} */
export function outcome({truth, reason, params, progress}, {scene, mishap}) {
  const isThreePhase = hasThreePhases(scene);
  const choices = ['commit', 'abort', 'blocked', ...(isThreePhase ? ['split'] : [])];
  const asked = {key: 'outcome', truth, reason, params: {...params, txn: progress.txn, isThreePhase}, choices};
  const facts = {...asked, circumstances: howFar(scene, progress)};
  return mishap?.verb === 'drop' ? given(facts, 'lost', {src: mishap.message.src, dst: mishap.message.dst}) : facts;
}

/** @param {Scene} scene @param {Progress} progress @returns {Circumstance[]} */
function howFar(scene, {txn, stage, states, counted, refusing, funds}) {
  const node = coordinatorOf(scene);
  const are = (/** @type {string} */ some) => Object.keys(states).filter(id => some.includes(states[id]));
  const fact = (/** @type {string} */ key, /** @type {string[]} */ nodes) =>
    nodes.length ? [{key, params: {nodes}}] : [];
  const refusers = [...refusing, ...(scene.state(node).refusing ? [node] : [])];
  const refusal = funds ? [{key: 'funds', params: funds}] : fact('refuses', refusers);
  if (!txn) return [...refusal, ...fact('trap', trapped(scene))];
  const runs = scene.up.includes(node);
  if (stage === 'w') {
    const uncounted = scene.members.filter(id => id !== node && !counted.includes(id));
    const votes = runs && !uncounted.length ? [{key: 'counted', params: {}}] : fact('uncounted', runs ? uncounted : []);
    return [...fact('yes', are('w')), ...refusal, ...votes, ...fact('trap', trapped(scene))];
  }
  if (stage === 'p') return are('w').length ? fact('unprepared', are('w')) : [{key: 'sent.p', params: {}}];
  const isBeyondReach = (/** @type {string} */ id) => !runs || !scene.talk(node, id);
  const logged = {key: stage === 'c' ? 'logged.commit' : 'logged.abort', params: {node}};
  return [
    logged,
    ...fact('untold', are('wp').filter(isBeyondReach)),
    ...(hasThreePhases(scene) && stage === 'c' ? fact('unprepared', are('w')) : []),
  ];
}

/** @param {Scene} scene @param {string} id */
const isUndecided = (scene, id) =>
  Object.values(scene.state(id).states ?? {}).some(state => state !== 'c' && state !== 'a');

/** What holds after a fault or a repair, whichever links are slow or cut. @param {Experiment} experiment */
export function prediction({scene, asks}) {
  if (asks.length || !isOrdinary(scene) || trapped(scene).length) return null;
  const coordinator = coordinatorOf(scene);
  const missing = scene.members.filter(id => !scene.up.includes(id) || !scene.talk(coordinator, id));
  const txn = !hasThreePhases(scene) && !inFlight(scene, 'ClientRequest').length && doubtedIn(scene);
  const aboutDoubt = txn && whetherItLearns(scene, coordinator, txn);
  if (aboutDoubt) return aboutDoubt;
  if (isUndecided(scene, coordinator) || scene.isWriting(coordinator) || inFlight(scene, 'ClientReply').length)
    return null;
  const isIdle = !scene.waiting.length && !scene.up.some(id => isUndecided(scene, id) || scene.state(id).refusing);
  const isSure = missing.length > 0 || (isIdle && isPlain(scene));
  return isSure ? yesOrNo('commits', !missing.length, {nodes: missing}) : null;
}
