/** The question whose key is an experiment's answer (lenses/conclusions/answers). */

import {outcome} from '../../atomic-commit/predictions.js';
import {survival} from '../leaders/survival.js';

/** @param {import('../../../figure/story/experiment.js').Experiment} experiment */
export function ofArrangement(experiment) {
  const answer = experiment.conclusions.answer?.(experiment);
  if (!answer) return null;
  return 'sides' in answer ? survival(experiment) : outcome(answer, experiment);
}
