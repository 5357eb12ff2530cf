/** In ZAB, a vote counts while the voter holds it, and a follower while it follows the leader that has synchronised it. */

import {supportersIn} from '../shared/leaders/supporters.js';
import {ZAB_LOG} from './log.js';

export const supporters = supportersIn(ZAB_LOG, (scene, id, leader, label) => {
  const [voter, own] = [scene.state(id), scene.state(leader)];
  if ([voter, own].some(({vote}) => vote?.leader !== leader)) return false;
  return label === 'beat.slots.votes' || (voter.role !== 'looking' && own.leaderAcks.includes(id));
});
