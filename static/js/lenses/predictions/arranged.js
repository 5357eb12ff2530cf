/** The question whose key is an experiment's answer (lenses/conclusions/answers). */

import {outcome} from './commit.js';
import {survival} from './entries.js';

/** @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function ofArrangement(experiment) {
  const answer = experiment.conclusions.answer?.(experiment);
  if (!answer) return null;
  return 'sides' in answer ? survival(experiment) : outcome(answer, experiment);
}
