/** What the lens of Paxos is handed. */

import {paxos as conclusion} from '../paxos/conclusions.js';
import {paxos} from '../paxos/story.js';

export const stories = {paxos};
export const conclusions = {paxos: conclusion};
