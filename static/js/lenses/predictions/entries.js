/** The question whether a write survives. Its key is the experiment's answer (lenses/conclusions/answers). */

import {given} from './cluster.js';

/** Every such question has all three choices, or their number would tell the answer.
 * @param {import('../conclusions/answers/majorities.js').Survival} answer
 * @param {string[]} unheard the question names them, because it has another answer without them
 * @returns {import('./cluster.js').Prediction} */
export function survival({truth, reason, params}, unheard) {
  const isValue = 'value' in params;
  const silence = {isSilenced: unheard.length > 0, silenced: unheard.length ? unheard : ''};
  const asked = {key: 'survives', params: {...params, ...silence, isValue}, choices: ['yes', 'no', 'either'], truth};
  const where = isValue ? 'reaches' : reason === 'replaced' ? 'stale' : 'entry';
  const question = given({...asked, reason: `survives.${reason}`}, reason === 'unsent' ? 'unaccepted' : where, params);
  if (reason === 'replaced' || !params.node) return question;
  return given(question, reason.startsWith('winner') ? 'first' : isValue ? 'proposed' : 'led', params);
}
