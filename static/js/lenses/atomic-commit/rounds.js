/** The lanes of a transaction of 2PC or 3PC: its messages in rounds, and what each node goes through meanwhile. */

import {withVisibleCrashes} from '../shared/transactions/crashes.js';
import {Sheet, emptyRound} from '../shared/transactions/sheet.js';
import {Traffic} from '../shared/transactions/traffic.js';

/** @import {Event as TraceEvent, Fields} from '../../types.js' */
/** @import {LaneMark, Lanes, LaneSpan} from '../shared/boards/types.js' */
/** @import {Message, Role} from '../shared/transactions/traffic.js' */
/** @import {Transaction} from './transaction.js' */

/** @type {Record<string, string>} */
const ROUNDS = {
  Prepare: 'prepare',
  CanCommit: 'canCommit',
  PreCommit: 'preCommit',
  PreAbort: 'preAbort',
  Commit: 'commit',
  DoCommit: 'doCommit',
  Abort: 'abort',
  DecisionRequest: 'ask',
  StateRequest: 'ask',
};
const DECISIONS = ['commit', 'doCommit', 'abort'];

/** What a node goes through from a rule on. @type {Record<string, LaneSpan['look']|''>} */
const SPANS = {
  'waits-for-lock': 'queued',
  'vote-yes': 'locked',
  'recovered-in-doubt': 'locked',
  prepared: 'ready',
  'prepared-to-abort': 'locked',
  blocked: 'blocked',
  'no-quorum': 'blocked',
};
/** The rules by which a participant decides alone, with their outcomes. @type {Record<string, string>} */
export const ALONE = {
  'timeout-commits': 'commit',
  'timeout-aborts': 'abort',
  'heuristic-commit': 'commit',
  'heuristic-abort': 'abort',
};
/** @type {Record<string, LaneMark['sign']>} */
const SIGNS = {commit: 'yes', abort: 'no'};
const NO_VOTES = ['vote-no-refused', 'vote-no-balance', 'lock-timeout'];
const VOTES = ['vote-yes', ...NO_VOTES];
/** The rules by which the coordinator stops waiting for replies. */
const GIVES_UP = ['votes-missing', 'acks-missing'];
const ABORTS = ['aborted', 'abort-before-work', 'abort-for-peer', 'terminated-abort'];
const RELEASES = ['committed', 'terminated-commit', ...ABORTS, ...NO_VOTES];
const EFFECTS = [...Object.keys(SPANS), ...RELEASES, 'vote-counted', 'vote-refused', 'ack-counted'];

/** @param {Transaction} tx @param {(key: string) => string} t @returns {Lanes} */
export function lanesOf(tx, t) {
  const story = new Story(tx, t);
  if (tx.txn && !tx.isWhole) story.beginAfterGap();
  for (const e of tx.events) story.hear(e);
  story.catchUp();
  const {sheet} = story;
  const now = sheet.placeAt(tx.moment.time);
  const rounds = [...sheet.rounds, ...story.ahead().map(name => emptyRound(name, name))];
  const spans = sheet.spans(now, look => t(`span.${look}`));
  return {
    txn: tx.txn,
    rounds: rounds.map(round => ({...round, title: t(`round.${round.title}`)})),
    present: sheet.rounds.length - 1,
    spans: withVisibleCrashes(spans, now),
  };
}

/** The last known event that had a part in the outcome: 0 if there is none, and Infinity while the outcome is open.
 * @param {Transaction} tx */
function settlingEvent(tx) {
  if (tx.doubting.length || !tx.moment.members.some(id => tx.outcome(id))) return Infinity;
  const rules = ['commit', 'abort', ...Object.keys(ALONE), ...RELEASES.filter(rule => rule !== 'abort-before-work')];
  return tx.events.findLast(e => e.why.some(([rule, {txn}]) => txn === tx.txn && rules.includes(rule)))?.seq ?? 0;
}

class Story {
  /** @param {Transaction} tx @param {(key: string) => string} t */
  constructor(tx, t) {
    this.tx = tx;
    this.t = t;
    this.plan = tx.hasThreePhases ? ['canCommit', 'preCommit', 'doCommit'] : ['prepare', 'commit'];
    this.sheet = new Sheet(tx.moment.members);
    const roleOf = (/** @type {Message} */ m) => (m.type in ROUNDS ? this.request(m) : this.reply(m));
    this.traffic = new Traffic(
      this.sheet,
      tx.txn,
      {roleOf, effects: EFFECTS},
      tx.moment.i18n.t('stage.board.key.late'),
    );
    this.settledAt = settlingEvent(tx);
  }

  /** An empty round stands for the events that the page lacks. Logs say what a node has come to, but not through which
   * messages or time-outs, so that round has no marks. */
  beginAfterGap() {
    const {sheet} = this;
    sheet.add('gap');
    for (const id of this.tx.moment.members) {
      const look = this.lookAfterGap(id);
      const isLater = look === 'down' && !this.settledAt;
      sheet.turn(id, look, isLater ? sheet.placeOf(sheet.kinds.get('later') ?? sheet.add('later')) : 0);
    }
  }

  /** Crashes after the outcome begin a round of their own, or they would pass for its cause. @param {TraceEvent} e */
  crash({node, seq}) {
    const {sheet} = this;
    if (seq < this.settledAt || sheet.kinds.has('later')) return sheet.power(node, true);
    sheet.power(node, true, sheet.placeOf(sheet.add('later')));
    sheet.latest.time = -Infinity; // the bar has its full length at once
  }

  /** What a node goes through when the known events begin. @param {string} id @returns {LaneSpan['look']|''} */
  lookAfterGap(id) {
    const {tx} = this;
    const power = tx.events.find(e => e.node === id && (e.kind === 'crash' || e.kind === 'restart'));
    const next = tx.rules.find(
      ({node, rule}) => node === id && (rule in SPANS || rule in ALONE || RELEASES.includes(rule)),
    );
    if (!power && !next) return this.lookOf(id);
    if (power?.kind === 'restart') return 'down';
    const wasInDoubt = next ? ![...VOTES, 'waits-for-lock'].includes(next.rule) : !tx.outcome(id);
    return tx.has(id, 'yes') && wasInDoubt ? 'locked' : '';
  }

  /** @param {TraceEvent} e */
  hear(e) {
    if (!this.sheet.rounds.length) this.begin(e);
    const place = this.traffic.hear(e);
    if (e.kind === 'crash') this.crash(e);
    if (e.kind === 'restart') this.sheet.power(e.node, false);
    const locksNothing = !e.patch.some(([field]) => field === 'locks'); // a mutant votes yes without a lock
    for (const [rule, data] of e.why)
      if (data.txn === this.tx.txn && !(rule === 'vote-yes' && locksNothing)) this.apply(e, rule, data, place);
  }

  /** Who is down already is so from the start. @param {TraceEvent} first */
  begin(first) {
    const {moment, events} = this.tx;
    this.sheet.event = first;
    this.sheet.add(this.plan[0]);
    for (const id of moment.members) {
      const next = events.find(e => e.node === id && (e.kind === 'crash' || e.kind === 'restart'));
      if (next ? next.kind === 'restart' : moment.view.nodes[id].status === 'crashed') this.sheet.turn(id, 'down', 0);
    }
  }

  /** @param {TraceEvent} e @param {string} rule @param {Fields} data @param {number} place */
  apply(e, rule, data, place) {
    const {sheet} = this;
    const id = e.node;
    if (rule in ALONE) this.decideAlone(id, rule);
    else if (rule in SPANS) sheet.turn(id, data.state === 'p' ? 'ready' : SPANS[rule], place);
    else if (RELEASES.includes(rule)) sheet.turn(id, '', place);
    else if (GIVES_UP.includes(rule)) this.giveUp(e);
  }

  /** The coordinator's time-out. Under quorums it decides nothing and is repeated, so only the first is marked.
   * @param {TraceEvent} e */
  giveUp({node, why}) {
    const {sheet} = this;
    sheet.giveUp(node);
    if (sheet.rounds.some(({back}) => back[node]?.isTimeout)) return;
    const [outcome = 'retry'] = why.find(([rule, {txn}]) => txn === this.tx.txn && rule in SIGNS) ?? [];
    this.markAlone(node, 'timeout', outcome);
  }

  /** @param {string} id @param {string} rule */
  decideAlone(id, rule) {
    this.sheet.turn(id, '', this.markAlone(id, rule.split('-')[0], ALONE[rule]));
  }

  /** @param {string} id @param {string} title @param {string} outcome @returns {number} its place */
  markAlone(id, title, outcome) {
    const {sheet} = this;
    const known = sheet.kinds.get(title);
    const round = known && sheet.isFree(id, known, 'back') && sheet.isLastFor(id, known) ? known : sheet.add(title);
    const mark = {sign: SIGNS[outcome] ?? 'defers', isAlone: true, word: this.t(`mark.${outcome}`)};
    return sheet.mark(id, round, 'back', title === 'timeout' ? {...mark, isTimeout: true} : mark);
  }

  /** @param {Message} m @returns {Role} */
  request({src, type, fields}) {
    const title = ROUNDS[type];
    if (title === 'ask') return {title, mark: {sign: 'asks'}, isMinor: true};
    const isPassedOn = src === this.tx.coordinator && this.sheet.kinds.get(title)?.out[src]?.sign === 'to';
    const kind = fields.ballot ? `${title} of ${src}` : isPassedOn ? `${title} passed on` : title;
    return {title, kind, mark: {sign: 'from'}};
  }

  /** An acknowledgement with a ballot answers a preparation, and one without a decision. @param {Message} m @returns {Role} */
  reply({type, fields}) {
    if (type === 'Vote') {
      const word = fields.yes ? '' : this.t('mark.no');
      return {title: 'vote', mark: {sign: fields.yes ? 'yes' : 'no', word}, answers: [this.plan[0]]};
    }
    if (type === 'Uncertain' || type === 'StateReply')
      return {title: 'doubt', mark: {sign: 'asks'}, answers: ['ask'], isMinor: true};
    if (!('ballot' in fields))
      return {title: 'done', mark: {sign: 'from', word: this.t('mark.done')}, answers: DECISIONS, isMinor: true};
    return {title: 'ack', mark: {sign: 'from'}, answers: ['preCommit', 'preAbort']};
  }

  /** Each lane ends in what is so now, whatever the events have told. */
  catchUp() {
    const {tx, sheet} = this;
    const place = Math.min(sheet.placeAt(tx.moment.time), sheet.latest.place + 0.3);
    for (const id of tx.txn ? tx.moment.members : []) sheet.turn(id, this.lookOf(id), place);
  }

  /** @param {string} id @returns {LaneSpan['look']|''} */
  lookOf(id) {
    const {moment, txn} = this.tx;
    const s = moment.state(id);
    if (moment.view.nodes[id].status === 'crashed') return 'down';
    if (this.tx.isQueued(id)) return 'queued';
    if (!Object.values(s.locks ?? {}).includes(txn)) return '';
    return s.blocked ? 'blocked' : s.states[txn] === 'p' ? 'ready' : 'locked';
  }

  /** The rounds that are still to come if all goes well. */
  ahead() {
    const {tx, sheet, plan} = this;
    const names = sheet.rounds.map(({title}) => title);
    if (names.some(name => DECISIONS.includes(name) || name === 'timeout')) return [];
    if (
      tx.txn &&
      tx.participants.every(id => tx.outcome(id)) &&
      !tx.moment.state(tx.coordinator).transactions?.[tx.txn]
    )
      return [];
    if (['ask', 'gap', 'later'].some(name => names.includes(name))) return [];
    return plan.filter(name => !names.includes(name)).map(name => (name === 'commit' ? 'decision' : name));
  }
}
