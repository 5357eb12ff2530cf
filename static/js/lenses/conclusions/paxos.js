/** The conclusions that the lens of Paxos is handed. */

import {ofValues} from './answers/values.js';
import {ownOrdersOnly} from './any.js';
import {paxos as ofProposals} from './others.js';
import {stalled} from './stall.js';

export const paxos = ownOrdersOnly({...ofProposals, ...ofValues, obstacle: stalled});
