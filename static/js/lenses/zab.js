/** How ZAB is drawn: votes as they change, phases, zxids as epoch and counter, the colours of a broadcast. */

import {write} from './invitations.js';
import {interruptProposal} from './shared/interruptions.js';
import {ZAB_LOG} from './zab/log.js';
import {logStake} from './shared/leaders/stake.js';
import {COUNTERS, epochOf, zxidText} from './shared/zxids.js';
import {candidateHue, commandText, mapValues} from './values.js';
import {board, operations} from './zab/board.js';
import {cargo, shelves} from './zab/shelf.js';
import {limits, situation} from './zab/situations.js';
import {supporters} from './zab/supporters.js';

/** @typedef {import('../types.js').Message} Message */
/** @typedef {Record<string, any>} State */

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  story: (run, shipped) => shipped.zab(run),
  conclusions: shipped => shipped.zab,
  prediction: (experiment, shipped) => shipped.zab(experiment),
  situation,
  crashedKey: ({since, services}) =>
    since === 0 && services[base.service]?.state.acceptedEpoch === 0 ? 'role.unstarted' : '',
  board,
  shelves,
  hasLogShelves: true,
  cargo,
  supporters,
  stops: {Request: 'forwards'},
  stake: (moment, leads) => logStake(ZAB_LOG, moment, leads, ({zxid}) => ({place: zxid})),
  operations,
  limits,
  invitations: {...base.invitations, calm: [...base.invitations.calm, interruptProposal(write, s => !s.pending)]},

  voters: states => states.length - (base.described.options?.observers?.length ?? 0),
  isVoter: id => !base.described.options?.observers?.includes(id),
  isObserver: id => Boolean(base.described.options?.observers?.includes(id)),

  standing: s =>
    s.role === 'leading' ? (s.phase === 'broadcast' ? 'leads' : 'looks') : (STANDINGS[s.role] ?? 'looks'),

  /** Whom it votes for while it looks; else what the newest transaction that it executed has written. */
  centre(s) {
    if (s.role === 'looking') return s.vote ? `→${s.vote.leader}` : '?';
    const done = (s.log ?? []).filter((/** @type {any} */ txn) => txn.zxid <= s.lastProcessed);
    const key = done.at(-1)?.command?.key ?? Object.keys(s.data ?? {}).at(-1);
    return key === undefined ? '' : `${key}=${s.data?.[key] ?? '–'}`;
  },

  /** For whom it votes, as its votes have it: who looks on sees them agree. */
  tint: s => (s.role === 'looking' && s.vote ? candidateHue(s.vote.leader) : ''),

  ring: (_s, timers) => ['finalize', 'silence', 'notification'].find(name => timers[name]) ?? '',
  rings: timer => timer === 'finalize' || timer === 'silence' || timer === 'notification',

  cell: (txn, i, s) => ({
    index: i + 1,
    era: epochOf(txn.zxid),
    name: zxidText(txn.zxid),
    label: commandText(txn.command),
    committed: txn.zxid <= s.committed,
    durable: true,
  }),
  /** A zxid does not say which entry it is: count what the others have of the history before this log's first. */
  logOffset(s, states) {
    if (!s.snapshot?.zxid) return 0;
    const first = s.log?.[0]?.zxid ?? s.snapshot.zxid + 1;
    const before = states.flatMap(other => {
      /** @type {number[]} */ const zxids = (other.log ?? []).map((/** @type {any} */ txn) => txn.zxid);
      const agrees = zxids.includes(first) ? first : Math.max(other.committed ?? 0, other.snapshot?.zxid ?? 0);
      return zxids.filter(zxid => zxid < first && (zxid <= agrees || !states.some(one => skips(one, zxid))));
    });
    return new Set(before).size;
  },
  marks(s, peer) {
    const at = (s.log ?? []).findLastIndex((/** @type {any} */ txn) => txn.zxid <= (s.acked?.[peer] ?? 0));
    return at < 0 ? [] : [{key: 'match', index: at + 1}];
  },

  lines(s, {i18n}) {
    const {lastProcessed = 0, round} = s; // null where nobody knows: a real server's logs may not say
    const zxid =
      lastProcessed === null
        ? []
        : [{label: 'zxid', value: zxidText(lastProcessed), era: Math.floor(lastProcessed / COUNTERS)}];
    if (s.role === 'looking') {
      const rounds = round === null ? [] : [{label: i18n.t('note.zab.round'), value: String(round)}];
      const vote = s.vote ? [{label: i18n.t('note.zab.vote'), value: s.vote.leader}] : [];
      return [...rounds, ...vote, ...zxid];
    }
    if (s.phase === 'broadcast') return zxid;
    return [{label: i18n.t(`note.zab.phase.${s.phase}`), value: s.syncMode ?? ''}, ...zxid];
  },

  message(m) {
    const elects = m.type === 'Notification' && m.fields.leader;
    const color = elects ? candidateHue(elects) : m.type === 'ClientRequest' ? 'ink' : base.message(m).color;
    const tag = m.type in TAGS ? TAGS[m.type] : base.message(m).tag;
    const reply = m.type === 'ClientReply';
    return {...base.message(m), tag, color, reply, small: m.type === 'Ping'};
  },
  /** A follower acknowledges UPTODATE, but its leader has counted it already. */
  isIdle: (m, {why}) =>
    m.type === 'Ack' && m.fields.zxid % COUNTERS === 0 && why.some(([rule]) => rule === 'up-to-date'),
  messageKey(m) {
    if (m.type === 'Notification')
      return m.fields.leader
        ? `Notification.${m.fields.state === 'looking' ? 'looking' : 'settled'}`
        : 'Notification.asks';
    if (m.type === 'Ack') return m.fields.zxid % COUNTERS ? 'Ack' : 'Ack.leader';
    return m.type === 'AckEpoch' && !m.fields.lastZxid ? `${m.type}.empty` : base.messageKey(m);
  },
  messageParams: m => ({
    ...base.messageParams(m),
    op: m.fields.command ?? m.fields.txn?.command,
    zxid: zxidText(zxidOf(m)),
    lastZxid: zxidText(m.fields.lastZxid ?? 0),
  }),
  /** A zxid of 0 is no transaction, or in a real server's logs an unknown one: it is not printed. */
  pill(m, i18n) {
    const key = `pill.zab.${this.messageKey(m)}.empty`;
    const isEmpty = !zxidOf(m) && !m.fields.lastZxid;
    return isEmpty && i18n.has(key) ? i18n.t(key, m.fields) : base.pill.call(this, m, i18n);
  },

  say: (name, value) => base.say(name, readable(value)),
  fields: readable,

  weight: rule => WEIGHTS[rule] ?? base.weight(rule),
});

/** @type {Record<string, import('../types.js').Standing>} */
const STANDINGS = {following: 'follows', observing: 'observes', looking: 'looks'};
/** Where it is not the first letter. @type {Record<string, string>} */
const TAGS = {ClientRequest: 'Q', Sync: 'Y', Ping: '', Notification: 'V', AckEpoch: 'E'};
/** @type {Record<string, number>} */
const WEIGHTS = {
  truncate: 4,
  'quorum-lost': 4,
  'leader-silent': 4,
  'send-trunc': 4,
  'send-snap': 3,
  'join-established': 4,
  'election-over': 3,
  'new-epoch': 3,
  'epoch-quorum': 3,
  'better-vote': 3,
  'quorum-of-votes': 3,
  propose: 3,
  'read-locally': 3,
  'follower-ahead': 4,
  'epoch-refused': 4,
  'packet-dropped': 0,
  'packet-early': 0,
  'vote-heard': 1,
  'vote-agrees': 1,
  'answer-looking': 1,
  'connected-already': 0,
  'not-leading': 0,
  apply: 1,
  acknowledged: 1,
  'settled-heard': 1,
  'older-round': 1,
};

/** The same with zxids as people say them. In a ZAB state or packet only they are so large. @param {any} value @returns {any} */
function readable(value) {
  if (typeof value === 'number') return value >= COUNTERS ? zxidText(value) : value;
  return value !== null && typeof value === 'object' ? mapValues(value, readable) : value;
}

/** @param {Message} m */
const zxidOf = m => m.fields.zxid ?? m.fields.txn?.zxid ?? m.fields.snapshot?.zxid ?? 0;

/** Whether a server's history is known to go past a zxid without it. @param {Record<string, any>} s @param {number} zxid */
function skips({log, snapshot}, zxid) {
  const next = log?.findIndex((/** @type {any} */ txn) => txn.zxid >= zxid);
  return log?.[next]?.zxid > zxid && (next > 0 || zxid > (snapshot?.zxid ?? 0));
}
