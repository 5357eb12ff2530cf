/** In ZAB, a vote counts while the voter holds it, and a follower while it follows the leader that has synchronised it. */

import {supportersIn} from '../shared/leaders/supporters.js';
import {majority} from '../shared/leaders/situations.js';
import {ZAB_LOG} from './log.js';
import {votersOf} from './situations.js';

const holding = supportersIn(ZAB_LOG, (scene, id, leader, label) => {
  const [voter, own] = [scene.state(id), scene.state(leader)];
  if ([voter, own].some(({vote}) => vote?.leader !== leader)) return false;
  const isSynchronised =
    own.leaderAcks.includes(id) || (voter.phase === 'broadcast' && scene.reach(leader).includes(id));
  return label === 'beat.slots.votes' || (voter.role !== 'looking' && isSynchronised);
});

/** While too few voters are up, an earlier majority would contradict the shelves' remark that says so.
 * @type {typeof holding} */
export function supporters(scene, count) {
  const voters = votersOf(scene);
  return voters.filter(id => scene.up.includes(id)).length < majority(voters) ? [] : holding(scene, count);
}
