/** The question whether a write survives. Its key is the experiment's answer (lenses/conclusions/answers). */

import {nameOf} from './entries.js';
import {given, inFlight} from '../predictions/cluster.js';
import {withBallot} from '../../paxos/predictions.js';

/** Every such question has all three choices, or their number would tell the answer.
 * @param {{truth: string, reason: string, params: import('../../../types.js').Fields}} answer
 * @param {{unheard: string[], isRacing: boolean}} terms the question names them, because it has another answer without them
 * @returns {import('../predictions/cluster.js').Prediction} */
function askingOf({truth, reason, params}, terms) {
  const isValue = 'value' in params;
  const asked = {key: 'survives', params: {...params, ...terms, isValue}, choices: ['yes', 'no', 'either'], truth};
  const where = isValue ? 'reaches' : reason === 'replaced' ? 'stale' : 'entry';
  const question = given({...asked, reason: `survives.${reason}`}, reason === 'unsent' ? 'unaccepted' : where, params);
  if (reason === 'replaced' || !params.node) return question;
  return given(question, reason.startsWith('winner') ? 'first' : isValue ? 'proposed' : 'led', params);
}

/** The question about the write that an experiment puts at stake, or null.
 * @param {import('../../../figure/story/experiment.js').Experiment} experiment */
export function survival(experiment) {
  const answer = experiment.conclusions.answer?.(experiment);
  if (!answer || !('sides' in answer)) return null;
  const {after} = experiment;
  const isRacing = inFlight(after, 'Accept').length > 0 && inFlight(after, 'Prepare').length > 0;
  const isValue = 'value' in answer.params;
  const asked = askingOf(answer, {unheard: after.unheard, isRacing: isRacing && isValue});
  return isValue && lacksNextProposal(answer, after) ? {...asked, ...withBallot(after)} : asked;
}

/** Whether a value of Paxos is safe, and no other ending would show a proposal that adopts it, because no server can be spared.
 * @param {import('../conclusions/majorities.js').Survival} answer @param {import('../scene.js').Scene} scene */
const lacksNextProposal = ({truth, sides: {holders, lacking, need}}, scene) =>
  truth === 'yes' && holders.length + lacking.length === need && !inFlight(scene, 'Accept').length;

/** The same question with a custom lens's own answer.
 * @param {import('./entries.js').Entry} entry @param {string[]} nodes that it reaches
 * @param {string} truth @param {string} reason */
export const question = (entry, nodes, truth, reason, more = {}) =>
  askingOf({truth, reason, params: {...entry, entry: nameOf(entry), nodes, ...more}}, {unheard: [], isRacing: false});
