/** How the conclusions and the answers read the slots of Multi-Paxos. */

import {compare} from '../shared/ballot-order.js';
import {isSameRequest} from '../stories/cues.js';

/** @import {Log} from '../shared/leaders/entries.js' */

/** @type {Log} */
const SLOTS = {
  appends: 'assign-slot',
  reproposes: true,
  entriesOf: s =>
    Object.entries(s.accepted)
      .map(([slot, {ballot, value}]) => ({place: Number(slot), era: ballot, op: value}))
      .filter(entry => SLOTS.verdictOf(s, entry) !== 'lost'),
  byAge: (a, b) => compare(a.era, b.era) || a.place - b.place,
  verdictOf(s, {place, op}) {
    if (place > s.log.length) return 'open';
    const chosen = s.log[place - 1];
    return isSameRequest(chosen, op) && chosen.again === op.again ? 'kept' : 'lost';
  },
  hasReplaced: (s, {place}) => place <= s.log.length,
};

/** @type {import('../shared/leaders/answer.js').Copying} */
export const COPYING = {
  services: ['multi-paxos'],
  log: SLOTS,
  band: 'beat.slots.promises',
  isLater: (s, {era}) => compare(s.promised, era) > 0,
  competes: (s, {place, era}) =>
    compare(s.accepted[place]?.ballot ?? era, era) !== 0 || (s.role === 'leader' && compare(s.ballot, era) > 0),
  carries: ({type, fields}, {place}) => type === 'Accept' && fields.slot === place,
  fits: () => true,
};
