/** What the lens of Paxos is handed. */

import {ownOrdersOnly} from '../conclusions/any.js';
import {paxos as conclusion} from '../conclusions/others.js';
import {stalled} from '../conclusions/stall.js';
import {paxos} from '../stories/paxos.js';

export const stories = {paxos};
export const conclusions = {paxos: ownOrdersOnly({...conclusion, obstacle: stalled})};
