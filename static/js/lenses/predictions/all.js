/** Asks a lens what can be predicted of an experiment. Only pages that ask such questions load this. */

import {commit, ofLostVote} from './commit.js';
import {led, raft, zookeeper} from './leaders.js';
import {paxos} from './paxos.js';
import {quorum} from './quorum.js';

export const SHIPPED = {commit, led, paxos, quorum, raft, zookeeper};

/** @param {import('../../figure/story/experiment.js').Experiment} experiment as it stands right after its commands
 * @returns {import('./cluster.js').Prediction|null} null where luck decides, or the lens has no questions */
export function predictionOf(experiment) {
  if (experiment.mishap) return ofLostVote(experiment); // no other question is about a single message
  const isUnseen = experiment.commands.every(text => /^(timeout|link|erase|powerloss) /.test(text)); // not in the picture
  return (experiment.isRelevant && !isUnseen && experiment.lens.prediction?.(experiment, SHIPPED)) || null;
}
