/** The question whether a write survives. Its key is the experiment's answer. */

import {inFlight} from '../conclusions/plain.js';
import {given} from './cluster.js';

/** Every such question has all three choices, or their number would tell the answer.
 * @param {{truth: string, reason: string, params: import('../../../types.js').Fields}} answer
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

/** The question about the write that an experiment puts at stake.
 * @param {import('../conclusions/majorities.js').Survival} answer @param {import('../scene.js').Scene} after its commands */
export function survival(answer, after) {
  const isRacing = inFlight(after, 'Accept').length > 0 && inFlight(after, 'Prepare').length > 0;
  return askingOf(answer, {unheard: after.unheard, isRacing: isRacing && 'value' in answer.params});
}
