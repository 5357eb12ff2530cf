/** Asks a lens what can be predicted of an experiment. Only pages that ask such questions load this. */

import {ofArrangement} from './arranged.js';
import {commit} from '../../atomic-commit/predictions.js';
import {led, raft, zookeeper} from '../leaders/predictions.js';
import {paxos} from '../../paxos/predictions.js';
import {quorum} from '../../quorum/predictions.js';

export const SHIPPED = {commit, led, paxos, quorum, raft, zookeeper};

/** @param {import('../../../figure/story/experiment.js').Experiment} experiment as it stands right after its commands
 * @returns {import('./cluster.js').Prediction|null} null where luck decides, or the lens has no questions */
export function predictionOf(experiment) {
  const {mishaps, timers, asks, faults} = experiment;
  const answered = experiment.lens.prediction && ofArrangement(experiment);
  if (answered) return answered;
  if (mishaps.length || timers.length) return null; // no other question is about single messages or timers
  if (![...asks, ...faults].some(event => isInPicture(event, experiment))) return null;
  return experiment.lens.prediction?.(experiment, SHIPPED) || null;
}

/** @param {import('../../../types.js').Event} event of an action @param {import('../../../figure/story/experiment.js').Experiment} experiment */
function isInPicture(event, {before, scene}) {
  if (event.kind !== 'network') return event.kind !== 'timeout' && event.kind !== 'erase';
  const [was, is] = [before, scene].map(({view: {network}}) => String([network.cut, network.rules]));
  return was !== is;
}
