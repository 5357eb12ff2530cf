/** How the conclusions and the answers read ZAB's log. */

import {epochOf} from '../shared/zxids.js';

/** @import {Fields} from '../../types.js' */
/** @import {Log} from '../shared/leaders/entries.js' */

/** Whether a server has an entry, in its log or in its snapshot. Snapshots count because a new leader's SNAP can hold
 * entries that are not committed yet. A snapshot that ends in a later epoch does not count, because it may have skipped the
 * entry. @param {Fields} s @param {{place: number}} entry */
const has = ({log, snapshot}, {place}) =>
  log.some((/** @type {Fields} */ it) => it.zxid === place) ||
  (place <= snapshot?.zxid && epochOf(snapshot.zxid) === epochOf(place));

/** @type {Log} */
export const ZAB_LOG = {
  appends: 'propose',
  entriesOf: s => s.log.map((/** @type {Fields} */ it) => ({place: it.zxid, era: epochOf(it.zxid), op: it.command})),
  historyOf: (s, entry) => ({rank: [s.currentEpoch, s.log.at(-1)?.zxid ?? s.snapshot?.zxid ?? 0], has: has(s, entry)}),
  byAge: (a, b) => a.place - b.place,
  verdictOf(s, {place, era}) {
    if (place <= s.snapshot?.zxid) return !has(s, {place}) ? 'compacted' : s.phase === 'broadcast' ? 'kept' : 'open';
    if (has(s, {place})) return place <= s.committed ? 'kept' : 'open';
    return s.phase === 'broadcast' && s.currentEpoch > era ? 'lost' : 'open';
  },
  hasReplaced: () => false, // a zxid contains its epoch, so no later leader uses it again
};

/** Returns a server's state after a message has arrived, as far as its history is concerned. NEWLEADER gives a follower the
 * history with which its leader began the epoch.
 * @type {import('../shared/conclusions/majorities.js').Histories['receive']} */
function receive(s, {type, src, fields}, scene) {
  const link = s.links[src];
  if (!link || link.connection !== fields.connection || link.received + 1 !== fields.number) return s;
  const next = {...s, links: {...s.links, [src]: {...link, received: fields.number}}};
  const upTo = (/** @type {Fields} */ {log}) => log.filter((/** @type {Fields} */ it) => it.zxid <= fields.zxid);
  const leader = scene.state(src);
  if (type === 'NewLeader')
    return {...next, currentEpoch: epochOf(fields.zxid), log: upTo(leader), snapshot: leader.snapshot};
  if (type === 'Trunc') return {...next, log: upTo(s)};
  const isStored =
    type === 'Proposal' && epochOf(fields.txn.zxid) === s.currentEpoch && fields.epoch === s.currentEpoch;
  return isStored ? {...next, log: [...s.log, fields.txn]} : next;
}

/** @type {import('../shared/leaders/answer.js').Copying} */
export const COPYING = {
  services: ['zab', 'zookeeper'],
  log: ZAB_LOG,
  band: 'beat.slots.synced',
  era: 'epoch',
  isOrdered: true,
  historyOf: ZAB_LOG.historyOf,
  receive,
  backers: s => (s.phase === 'discovery' ? s.epochAcks : []),
};
