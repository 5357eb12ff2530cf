/** The question whether a write survives. Its key is the experiment's answer (lenses/conclusions/answers). */

import {nameOf} from '../conclusions/entries.js';
import {given, inFlight} from './cluster.js';

/** Every such question has all three choices, or their number would tell the answer.
 * @param {{truth: string, reason: string, params: import('../../types.js').Fields}} answer
 * @param {{unheard: string[], isRacing: boolean}} terms the question names them, because it has another answer without them
 * @returns {import('./cluster.js').Prediction} */
function askingOf({truth, reason, params}, terms) {
  const isValue = 'value' in params;
  const asked = {key: 'survives', params: {...params, ...terms, isValue}, choices: ['yes', 'no', 'either'], truth};
  const where = isValue ? 'reaches' : reason === 'replaced' ? 'stale' : 'entry';
  const question = given({...asked, reason: `survives.${reason}`}, reason === 'unsent' ? 'unaccepted' : where, params);
  if (reason === 'replaced' || !params.node) return question;
  return given(question, reason.startsWith('winner') ? 'first' : isValue ? 'proposed' : 'led', params);
}

/** The question about the write that an experiment puts at stake, or null.
 * @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function survival(experiment) {
  const answer = experiment.conclusions.answer?.(experiment);
  if (!answer || !('sides' in answer)) return null;
  const {after} = experiment;
  const isRacing = inFlight(after, 'Accept').length > 0 && inFlight(after, 'Prepare').length > 0;
  return askingOf(answer, {unheard: after.unheard, isRacing: isRacing && 'value' in answer.params});
}

/** The same question with a custom lens's own answer.
 * @param {import('../conclusions/entries.js').Entry} entry @param {string[]} nodes that it reaches
 * @param {string} truth @param {string} reason */
export const question = (entry, nodes, truth, reason, more = {}) =>
  askingOf({truth, reason, params: {...entry, entry: nameOf(entry), nodes, ...more}}, {unheard: [], isRacing: false});
