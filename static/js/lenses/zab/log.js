/** How the conclusions and the answers read ZAB's log. */

import {epochOf} from '../shared/zxids.js';

/** @import {Fields} from '../../types.js' */
/** @import {Log} from '../shared/leaders/entries.js' */

/** @type {Log} */
export const ZAB_LOG = {
  appends: 'propose',
  entriesOf: s => s.log.map((/** @type {Fields} */ it) => ({place: it.zxid, era: epochOf(it.zxid), op: it.command})),
  byAge: (a, b) => a.place - b.place,
  verdictOf(s, {place, era}) {
    if (place <= s.snapshot?.zxid) return 'compacted';
    if (s.log.some((/** @type {Fields} */ it) => it.zxid === place)) return place <= s.committed ? 'kept' : 'open';
    return s.phase === 'broadcast' && s.currentEpoch > era ? 'lost' : 'open';
  },
  hasReplaced: () => false, // a zxid contains its epoch, so no later leader uses it again
};

/** @type {import('../shared/leaders/answer.js').Copying} */
export const COPYING = {
  services: ['zab', 'zookeeper'],
  log: ZAB_LOG,
  band: 'beat.slots.synced',
  stalls: true,
  isLater: (s, {era}) => s.acceptedEpoch > era,
  competes: (s, {era}) => s.currentEpoch > era,
  carries: ({type, fields}, {place}) => type === 'Proposal' && fields.txn.zxid === place,
  fits({src, dst, fields}, {links}, {flying}) {
    const ahead = flying.filter(m => m.src === src && m.dst === dst && !m.held && m.fields.number < fields.number);
    return links[src]?.received + ahead.length + 1 === fields.number;
  },
};
