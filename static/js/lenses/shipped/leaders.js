/** What the lenses of Raft and Multi-Paxos are handed. */

import * as concluded from '../conclusions/with-leader.js';
import {multiPaxos, raft} from '../stories/leaders.js';

export const stories = {multiPaxos, raft};
export const conclusions = {multiPaxos: concluded.multiPaxos, raft: concluded.raft};
