/** What the lens of Paxos is handed. */

import {paxos as conclusion} from '../conclusions/paxos.js';
import {paxos} from '../stories/paxos.js';

export const stories = {paxos};
export const conclusions = {paxos: conclusion};
