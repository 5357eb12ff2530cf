/** One transaction of 2PC or 3PC, as the nodes' logs and the recent events tell it. */

import {natural} from '../../core/i18n.js';
import {coordinatorOf} from '../shared/transactions/situations.js';

/** @import {Event as TraceEvent, Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */

/** How many transactions that are over can still be followed. */
const KEPT = 3;
/** A long wait fills the trace with repeated messages. The lanes look this many events back for its beginning. */
const FARTHEST_EVENTS = 20_000;

/** @param {Fields[]} records @returns {string} `commit`, `abort` or '' */
export const outcomeIn = records => records.find(({kind}) => kind === 'commit' || kind === 'abort')?.kind ?? '';

/** t7 comes before t1.1, the first after the coordinator's first restart. @param {string} txn */
const age = txn => (txn.includes('.') ? txn : `t0.${txn.slice(1)}`);

/** Sorts transactions, oldest first. @param {string} a @param {string} b */
const byAge = (a, b) => natural(age(a), age(b));

/** The transactions that some nodes have committed and others aborted, as far as the logs go back. @param {Fields[]} states */
function splitIn(states) {
  const records = states.flatMap(s => s.log ?? []);
  const aborted = new Set(records.flatMap(({kind, txn}) => (kind === 'abort' ? txn : [])));
  return [...new Set(records.flatMap(({kind, txn}) => (kind === 'commit' && aborted.has(txn) ? txn : [])))];
}

/** The transactions that a sentence can be about, oldest first: those that somebody still works on or has just ended,
 * the latest that are split, and the latest others.
 * @param {import('../shared/scene.js').Scene} moment */
export function transactionNames(moment) {
  const states = moment.members.map(id => moment.state(id));
  const open = states.flatMap(s => [
    ...(s.inDoubt ?? []),
    ...(s.queue ?? []).map((/** @type {Fields} */ work) => work.txn),
    ...Object.keys(s.transactions ?? {}).filter(txn => 'wp'.includes(s.states[txn])),
  ]);
  const logged = states.flatMap(s => (s.log ?? []).slice(-4 * KEPT).map((/** @type {Fields} */ r) => r.txn));
  const asked = moment.flying.filter(m => 'amount' in m.fields).map(m => m.fields.txn);
  const ended = states.flatMap(s => (s.log ?? []).slice(-KEPT).map((/** @type {Fields} */ r) => r.txn));
  const kept = [...open, ...ended, ...splitIn(states).sort(byAge).slice(-KEPT)];
  const all = [...new Set([...kept, ...logged, ...asked])].sort(byAge);
  return all.filter((txn, i) => kept.includes(txn) || i >= all.length - KEPT);
}

/** The transaction that the board shows unless a sentence names another. That is the latest, but one that blocks a
 * participant without its coordinator comes back as soon as the latest has nothing more to show.
 * @param {Moment} moment @param {string[]} names oldest first @returns {string} */
export function transactionAtStake(moment, names) {
  const [latest = ''] = names.slice(-1);
  const coordinator = coordinatorOf(moment);
  const reached = moment.up.includes(coordinator) ? moment.reach(coordinator) : [];
  const isDecided = ['a', 'c'].includes(moment.state(coordinator).states?.[latest]);
  const earlier = moment.up.flatMap(id => moment.state(id).inDoubt ?? []).find(txn => txn !== latest);
  if (moment.start && moment.lens.isUnconcluded && isDecided && earlier) return earlier; // a step asks what is still open
  const stuck = moment.up.find(
    id => moment.state(id).blocked && moment.state(id).inDoubt?.length && !reached.includes(id),
  );
  const isRunning = reached.some(id => ['q', 'w', 'p'].includes(moment.state(id).states?.[latest]));
  return stuck && !isRunning && !moment.start ? moment.state(stuck).inDoubt[0] : latest;
}

/** @param {TraceEvent} e @param {string} txn */
const begins = (e, txn) => e.why.some(([rule, data]) => rule === 'begin' && data.txn === txn);

/** The service's events from a transaction's beginning up to the moment's own; none if the page lacks any of them.
 * @param {Moment} moment @param {string} txn */
function earlierEvents({trace, view, missing, lens}, txn) {
  const loaded = missing ? trace.range(Math.max(1, view.seq - FARTHEST_EVENTS), missing) : [];
  const first = loaded.findLastIndex(e => e.service === lens.service && begins(e, txn));
  const isComplete = first >= 0 && loaded.length - first === missing - loaded[first].seq + 1;
  return isComplete ? loaded.slice(first).filter(e => e.service === lens.service) : [];
}

export class Transaction {
  /** @param {Moment} moment @param {string} txn its name; '' before the first
   * @param {boolean} [looksFarBack] whether it is worth a search for its beginning */
  constructor(moment, txn, looksFarBack = false) {
    this.moment = moment;
    this.txn = txn;
    this.coordinator = coordinatorOf(moment);
    this.participants = moment.members.filter(id => id !== this.coordinator);
    this.hasThreePhases = Boolean(moment.lens.described.messages?.includes('PreCommit'));
    const recent = txn ? moment.events.filter(e => e.service === moment.lens.service) : [];
    const isOlder = looksFarBack && txn && !recent.some(e => begins(e, txn));
    const events = isOlder ? earlierEvents(moment, txn).concat(recent) : recent;
    const begun = events.findLastIndex(e => begins(e, txn));
    /** Whether the events go back to its beginning. */
    this.isWhole = begun >= 0;
    this.events = events.slice(Math.max(0, begun));
    /** The rules that were applied to it. @type {Fields[]} */
    this.rules = this.events.flatMap(({node, why}) =>
      why.filter(([, data]) => data.txn === txn).map(([rule, data]) => ({...data, rule, node})),
    );
  }

  /** @param {string} id @returns {Fields[]} */
  records(id) {
    return (this.moment.state(id).log ?? []).filter((/** @type {Fields} */ r) => r.txn === this.txn);
  }

  /** @param {string} id @param {string} kind */
  has(id, kind) {
    return this.records(id).some(r => r.kind === kind);
  }

  /** @param {string} id */
  outcome(id) {
    return outcomeIn(this.records(id));
  }

  /** The last time that one of these rules was applied. @param {...string} names */
  last(...names) {
    return this.rules.findLast(({rule}) => names.includes(rule));
  }

  /** Who has voted yes and knows no decision, whether it runs or not. */
  get doubting() {
    return this.participants.filter(id => this.has(id, 'yes') && !this.outcome(id));
  }

  /** Whether some have committed it and others have aborted it. */
  get isMixed() {
    return new Set(this.moment.members.map(id => this.outcome(id)).filter(Boolean)).size > 1;
  }

  /** Why a node has decided by itself: an operator has told it to, or its time was up. @param {string} id */
  whyAlone(id) {
    return this.records(id).some(r => r.byHand) ? 'heuristic' : 'timeout';
  }

  get blocked() {
    return this.doubting.filter(id => this.moment.state(id).blocked);
  }

  /** Whether it waits at this node for another one's lock. @param {string} id @returns {boolean} */
  isQueued(id) {
    return this.moment.state(id).states?.[this.txn] === 'q';
  }
}
