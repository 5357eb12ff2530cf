/** What the lenses of Raft and Multi-Paxos are handed. */

import * as concluded from '../shared/leaders/conclusions.js';
import {multiPaxos, raft} from '../shared/leaders/story.js';

export const stories = {multiPaxos, raft};
export const conclusions = {multiPaxos: concluded.multiPaxos, raft: concluded.raft};
