/** In Multi-Paxos, a promise counts until the acceptor promises a higher ballot, or the leader gives its ballot up. */

import {compare} from '../shared/ballot-order.js';
import {supportersIn} from '../shared/leaders/supporters.js';
import {SLOTS} from './log.js';

export const supporters = supportersIn(SLOTS, (scene, id, leader) => {
  const {promises, ballot} = scene.state(leader);
  return id in promises && compare(scene.state(id).promised, ballot) <= 0;
});
