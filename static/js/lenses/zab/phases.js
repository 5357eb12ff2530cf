/** The operations of ZAB and ZooKeeper: the way to a new leader, a server that joins one, and writes. */

import {COUNTERS} from '../shared/zxids.js';
import {votersOf} from './situations.js';

/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Operation} from '../shared/boards/types.js' */
/** @typedef {Record<string, any>} State */
/**
 * A client's write, as its service knows it.
 * @typedef {object} Write
 * @property {string} client
 * @property {number} [serial] its number, in the key-value store
 * @property {number} [xid] its number, in ZooKeeper
 * @property {string} text
 * @property {(command: any) => boolean} is whether a transaction's command is this write
 * @property {'connecting'|'asked'|'waits'|'replied'|'answered'} stage `waits`: its request is no longer on the way
 * @property {string} [error] with which it has failed
 */

const PHASES = ['election', 'discovery', 'synchronization', 'broadcast'];

/** The server that leads the latest epoch, or is about to; '' if none does. @param {Moment} moment */
export function leaderOf(moment) {
  const epoch = (/** @type {string} */ id) => moment.state(id).newEpoch || moment.state(id).currentEpoch || 0;
  const leading = moment.up.filter(id => moment.state(id).role === 'leading');
  const isNew = (/** @type {string} */ id) =>
    Number(moment.state(id).phase === 'discovery' && !moment.state(id).newEpoch);
  return leading.sort((a, b) => isNew(b) - isNew(a) || epoch(b) - epoch(a))[0] ?? '';
}

/** A server's vote in its present election. @param {Moment} moment @param {string} id @returns {State|undefined} */
export const voteOf = (moment, id) => moment.state(id).votes?.[id];

/** A learner's third packet, after FOLLOWERINFO and ACKEPOCH, acknowledges NEWLEADER. @param {State} s */
export const hasSaved = s => s.links?.[s.leaderId]?.sent > 2;

/** @param {Moment} moment */
const needOf = moment => moment.lens.majority(votersOf(moment).length);

/** @param {Moment} moment @param {Write[]} writes @returns {Operation[]} */
export function operationsOf(moment, writes) {
  const leader = leaderOf(moment);
  const serves = moment.state(leader).phase === 'broadcast';
  const lookers = votersOf(moment).filter(id => moment.up.includes(id) && moment.state(id).role === 'looking');
  const isReplaced = serves && moment.largest(lookers) >= needOf(moment);
  const joins = serves && !isReplaced ? moment.up.flatMap(id => joining(moment, id, leader)) : [];
  const all = [
    ...election(moment, isReplaced ? '' : leader, lookers),
    ...writes.map(one => write(moment, one, leader)),
  ];
  // In the order of the history: what is over and in no log is the oldest, what is open and in none the newest.
  const place = (/** @type {Operation} */ {about, at, steps}) =>
    about?.zxid ?? (at < steps.length ? Number.MAX_VALUE : 0);
  return [...joins, ...all.sort((a, b) => place(a) - place(b))];
}

/** The candidate with the most votes among servers that look for a leader, and how many it has.
 * @param {Moment} moment @param {string[]} lookers @returns {[string, number]|undefined} */
function tally(moment, lookers) {
  /** @type {Map<string, number>} */
  const votes = new Map();
  for (const id of lookers) {
    const {leader} = voteOf(moment, id) ?? {};
    if (leader) votes.set(leader, (votes.get(leader) ?? 0) + 1);
  }
  const [best, second] = [...votes].sort((a, b) => b[1] - a[1]);
  return best?.[1] === second?.[1] ? undefined : best;
}

/** @param {Moment} moment @param {string} leader @param {string[]} lookers @returns {Operation[]} */
function election(moment, leader, lookers) {
  if (!leader && !lookers.length) return [];
  const {t} = moment.i18n;
  const s = moment.state(leader);
  const need = needOf(moment);
  const steps = PHASES.map(phase => t(`board.zab.${phase}`));
  const at = leader ? Math.max(1, PHASES.indexOf(s.phase)) : 0;
  // One that has already settled on its leader still counts for it.
  const settled = moment.up.filter(
    id => moment.state(id).role === 'following' && moment.state(id).phase === 'discovery',
  );
  const [node, have = 0] = tally(moment, [...lookers, ...settled]) ?? [];
  const acks = {discovery: s.epochAcks, synchronization: s.leaderAcks}[String(s.phase)];
  if (leader) steps[0] = t('board.zab.election.won', {node: leader});
  else if (node)
    steps[0] = t(have < need ? 'board.zab.election.tally' : 'board.zab.election.majority', {node, have, need});
  if (acks) steps[at] = t(`board.zab.${s.phase}.count`, {have: Math.max(1, acks.length), need});
  const round = leader ? s.round : Math.max(...lookers.map(id => moment.state(id).round ?? 0));
  const title = t('board.zab.election.title');
  const failed = at < 3 && moment.largest(votersOf(moment)) < need;
  const about = at < 3 ? {leader} : {zxid: s.currentEpoch * COUNTERS};
  return [{key: `election ${round ?? 0}`, title, steps, at: at < 3 ? at : steps.length, failed, election: true, about}];
}

/** A server that comes to an established leader goes through the same phases alone.
 * @param {Moment} moment @param {string} id @param {string} leader @returns {Operation[]} */
function joining(moment, id, leader) {
  const {t} = moment.i18n;
  const s = moment.state(id);
  const looks = s.role === 'looking';
  // One that has voted in the election is part of that. A late one has its vote from a server that had a leader.
  const isLate = looks || (s.leaderId === leader && s.vote && s.vote.state !== 'looking');
  if (id === leader || !isLate || !moment.talk(id, leader)) return [];
  const at = Math.max(0, PHASES.indexOf(s.phase));
  const steps = ['joins.finds', ...PHASES.slice(1)].map(key => t(`board.zab.${key}`));
  const key = `joins ${id} ${(s.connection ?? 0) + Number(looks)}`;
  return [{key, title: t('board.zab.joins', {node: id}), steps, at: at < 3 ? at : steps.length, election: true}];
}

/** How far back in a log a client's latest write is looked for. */
const RECENT_ENTRIES = 200;

/** @param {State} s @param {Write['is']} is @returns {number|undefined} */
const zxidIn = (s, is) =>
  s.log?.slice(-RECENT_ENTRIES).findLast((/** @type {any} */ txn) => txn.command && is(txn.command))?.zxid;

/** @param {Moment} moment @param {Write} write @param {string} leader @returns {Operation} */
function write(moment, {client, serial, xid, text, is, stage, error}, leader) {
  const {t} = moment.i18n;
  const s = moment.state(leader);
  const need = needOf(moment);
  const zxid = zxidIn(s, is);
  const others = votersOf(moment).filter(id => id !== leader);
  const have = 1 + others.filter(id => zxid && s.acked?.[id] >= zxid).length;
  const count = {node: leader, have, need};
  const isLogged = others.some(id => zxidIn(moment.state(id), is) === zxid);
  const progress = !zxid ? 0 : zxid <= s.committed ? 3 : isLogged ? 2 : 1;
  const at = stage === 'answered' ? 5 : stage === 'replied' ? 4 : progress;
  const isStranded = !at && stage === 'waits' && others.some(id => zxidIn(moment.state(id), is));
  const steps = [
    t(`board.zab.write.${stage === 'connecting' ? 'session' : isStranded ? 'stranded' : 'sent'}`),
    t('board.zab.write.proposed'),
    t(at === 2 && s.phase === 'broadcast' ? 'board.zab.write.acks.count' : 'board.zab.write.acks', count),
    t('board.zab.write.committed'),
    error ? t('board.zab.write.refused', {error}) : t('board.zab.write.answered'),
  ];
  const isStuck = at < 3 && (s.phase !== 'broadcast' || moment.reach(leader, votersOf(moment)).length < need);
  const failed = isStuck || (!at && stage === 'waits') || Boolean(error);
  return {key: `${client} ${serial ?? xid}`, title: text, steps, at, failed, client, serial, about: {zxid, leader}};
}
