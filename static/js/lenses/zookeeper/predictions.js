/** Predictions for ZooKeeper. */

import {isUsual} from '../shared/leaders/answer.js';
import {afterFault, hasObservers, settledLeader, withObservers} from '../shared/leaders/predictions.js';
import {majorityIn} from '../shared/leaders/situations.js';
import {byMajority} from '../shared/predictions/cluster.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */

/** A ZooKeeper client may lose its connection and never hear the answer, so the question is about the servers.
 * While their leader is well, a request leaves nothing to ask.
 * @param {Experiment} experiment */
export function prediction(experiment) {
  const {scene, asks, faults} = experiment;
  if (faults.some(({node}) => node && !scene.members.includes(node))) return null;
  if (!isUsual(scene)) return null;
  if (hasObservers(scene)) return withObservers(experiment);
  if (!asks.length) return afterFault(experiment);
  return settledLeader(scene) && majorityIn(scene).isMajority ? null : byMajority('majority', scene);
}
