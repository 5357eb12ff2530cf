/** What is true of a write that an action leaves without a majority. It has no answer until a majority is back. */

import {majorityIn, withoutObservers} from '../leaders/situations.js';
import {isStuck} from '../scene.js';
import {allVote} from './plain.js';
import {say} from '../../conclusions/saying.js';

/** @import {Fields, Sentence} from '../../../types.js' */
/** @import {Run} from '../../../figure/story/run.js' */

/** Returns the sentence that says that a write stays undecided because the run ends without a majority, or null if it does
 * not end so. If a majority has stored the write, the sentence differs: the write may be decided already, although no
 * server knows it.
 * @param {Run} run @param {Fields} write with its name `entry`
 * @param {string[]} holders the servers that have the write, including those that are down @returns {Sentence|null} */
export function withoutMajority(run, write, holders) {
  const scene = run.sceneAt(run.end);
  const voters = withoutObservers(scene);
  const {isMajority, counts} = majorityIn(scene, voters);
  const isBlocked = !isMajority && isStuck(scene.view, run.lens);
  if (!isBlocked || !holders.length || voters.length < scene.members.length || !allVote(scene)) return null;
  const params = {...write, ...counts, nodes: holders, count: holders.length};
  return say(holders.length < counts.need ? 'undecided' : 'undecided.stored', params);
}
