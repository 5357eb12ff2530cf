/** In Raft, a vote counts until the voter or its candidate leaves the term. */

import {supportersIn} from '../shared/leaders/supporters.js';
import {RAFT_LOG} from './log.js';

export const supporters = supportersIn(RAFT_LOG, (scene, id, leader) => {
  const {role, votes, currentTerm} = scene.state(leader);
  return ['candidate', 'leader'].includes(role) && votes?.includes(id) && scene.state(id).currentTerm <= currentTerm;
});
