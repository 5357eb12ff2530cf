/** Predictions for Raft: who can be elected, and otherwise those of any protocol with a leader. */

import {leaders} from '../../core/leaders.js';
import {inFlight} from '../shared/conclusions/plain.js';
import {isUsual} from '../shared/leaders/answer.js';
import {led} from '../shared/leaders/predictions.js';
import {majorityIn} from '../shared/leaders/situations.js';
import {yesOrNo} from '../shared/predictions/cluster.js';
import {compareLogs} from './situations.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */
/** @import {Scene} from '../shared/scene.js' */

/** Where an election is due and the logs differ: whether the server with the oldest log can win it. @param {Scene} scene */
function electable(scene) {
  const {side, isMajority, counts} = majorityIn(scene);
  const isDue = isMajority && !leaders(scene.view, scene.lens).some(id => side.includes(id));
  const isOpen = inFlight(scene, 'RequestVote', 'RequestVoteReply', 'InstallSnapshot').length > 0;
  const isGrowing = inFlight(scene, 'AppendEntries').some(m => m.fields.entries.length);
  if (!isDue || isOpen || isGrowing || side.some(id => scene.state(id).role !== 'follower')) return null;
  const compare = (/** @type {string} */ a, /** @type {string} */ b) => compareLogs(scene.state(a), scene.state(b));
  const [node] = side.toSorted(compare);
  const have = side.filter(id => compare(node, id) >= 0).length;
  return have < side.length ? yesOrNo('electable', have >= counts.need, {...counts, have, node}) : null;
}

/** @param {Experiment} experiment */
export function prediction(experiment) {
  const {asks, scene} = experiment;
  return (!asks.length && isUsual(scene) && electable(scene)) || led(experiment);
}
