/** What the boards of TCC and sagas share: a coordinator that calls participants, each with one account. */

import {natural} from '../../../core/i18n.js';
import {coordinatorOf} from '../transactions/situations.js';
import {withVisibleCrashes} from '../transactions/crashes.js';
import {mailOf} from '../boards/mail.js';
import {withNextTransfer} from '../transactions/next-transfer.js';
import {ROUND_END, Sheet, emptyRound} from '../transactions/sheet.js';
import {Traffic} from '../transactions/traffic.js';

/** @import {Fields, Lens} from '../../../types.js' */
/** @import {Moment} from '../boards/moment.js' */
/** @import {Letter} from '../boards/mail.js' */
/** @import {Message, Role} from '../transactions/traffic.js' */
/** @import {BoardCell, Lanes, LaneSpan, Note, Operation, Round} from '../boards/types.js' */

/** How many transfers that are over can still be followed. */
const KEPT = 3;

/** One transfer. `open` is the coordinator's entry, until it is over. */
export class Transfer {
  /** @param {Moment} moment @param {string} txn its name; '' before the first */
  constructor(moment, txn) {
    this.moment = moment;
    this.txn = txn;
    this.coordinator = coordinatorOf(moment);
    this.participants = moment.members.filter(id => id !== this.coordinator);
    /** @type {Fields|undefined} */ this.open = tableOf(moment)[txn];
    /** @param {string} key @param {Fields} [params] */
    this.t = (key, params) => moment.i18n.t(`board.${moment.lens.service}.${key}`, params);
  }

  /** The name of a participant's account, and what it holds. @param {string} id @returns {[string, any]|[]} */
  account(id) {
    return Object.entries(this.moment.state(id).accounts ?? {})[0] ?? [];
  }

  /** By how much it changes a participant's account, if that is still known. @param {string} id @param {Fields[]} mail */
  change(id, mail) {
    const amount = this.open?.amount ?? mail.find(m => 'amount' in m.fields)?.fields.amount ?? 0;
    return this.account(id)[0] === 'A' ? -amount : amount;
  }
}

/** @param {Moment} moment @returns {Record<string, Fields>} */
function tableOf(moment) {
  const {transactions, sagas} = moment.state(coordinatorOf(moment));
  return transactions ?? sagas ?? {};
}

/** The transfers under way, and the latest others that nobody has forgotten, oldest first. @param {Moment} moment */
function namesOf(moment) {
  const states = moment.members.map(id => moment.state(id));
  const forgotten = Math.max(0, ...states.map(s => s.forgotten ?? 0));
  const written = states.flatMap(s => Object.keys(s.fence ?? s.steps ?? {}).slice(-KEPT));
  const latest = [...new Set(written)].filter(txn => Number(txn.slice(1)) > forgotten).sort(natural);
  return [...new Set([...latest.slice(-KEPT), ...Object.keys(tableOf(moment))])].sort(natural);
}

/** Where a participant has last applied one of these rules. If the page has missed that, where the round with this title
 * begins. @typedef {(rules: string[], title: string) => number} PlaceOf */

/**
 * @typedef {object} Telling what a protocol says of a transfer
 * @property {(tx: Transfer) => string[]} plan the titles of the rounds that are drawn even before they have begun
 * @property {(tx: Transfer, m: Message, mail: Letter[]) => Role|undefined} roleOf
 * @property {string[]} effects the rules that show that an arrival has changed something
 * @property {(tx: Transfer, round: Round) => Round} worded a round in the reader's language
 * @property {(tx: Transfer, id: string, placeOf: PlaceOf, change: number) => Omit<LaneSpan, 'id'>[]} spans of a
 *   participant; one that lasts has no finite end
 * @property {(tx: Transfer, id: string) => BoardCell} cell
 * @property {(tx: Transfer) => Note|undefined} remark
 * @property {(tx: Transfer) => Pick<Operation, 'steps'|'at'|'failed'|'setback'>} phases
 */

/** @param {Telling} telling @returns {Pick<Lens, 'board'|'operations'>} */
export const branchBoard = telling => ({
  operations(moment) {
    const begun = namesOf(moment).map(txn => {
      const tx = new Transfer(moment, txn);
      const title = moment.i18n.t('board.money.title', {txn});
      return {key: txn, title, client: tx.open?.client, serial: tx.open?.serial, about: {txn}, ...telling.phases(tx)};
    });
    return withNextTransfer(moment, begun);
  },

  board(moment, followed) {
    const tx = new Transfer(moment, followed?.about?.txn ?? namesOf(moment).at(-1) ?? '');
    const hasGap = Boolean(tx.txn) && moment.hasMissed('begin', ({txn}) => txn === tx.txn);
    const lanes = lanesOf(tx, telling, hasGap);
    return {
      kind: 'lanes',
      about: {txn: tx.txn},
      columns: [{key: 'account', title: tx.t('column')}],
      rows: moment.members.map(id => ({
        id,
        ...headOf(tx, id),
        cells: Object.fromEntries(id === tx.coordinator ? [] : [['account', telling.cell(tx, id)]]),
      })),
      hasGap,
      remark: telling.remark(tx),
      lanes: followed && tx.open ? lanes : {...lanes, present: -1},
    };
  },
});

/** @param {Transfer} tx @param {Telling} telling @param {boolean} hasGap @returns {Lanes} */
function lanesOf(tx, telling, hasGap) {
  const {moment, txn} = tx;
  const mail = mailOf(moment).filter(m => m.fields.txn === txn);
  const plan = telling.plan(tx);
  const sheet = new Sheet(moment.members);
  const roleOf = (/** @type {Message} */ m) => telling.roleOf(tx, m, mail);
  const traffic = new Traffic(sheet, txn, {roleOf, effects: telling.effects}, moment.i18n.t('stage.board.key.late'));
  const events = eventsOf(tx);
  if (!hasGap && events.length) sheet.event = events[0];
  const firstSeen = mail.map(roleOf).find(role => role && !role.answers)?.title ?? '';
  const missed =
    hasGap && (firstSeen || !tx.open)
      ? plan.slice(0, plan.includes(firstSeen) ? plan.indexOf(firstSeen) : undefined)
      : [];
  for (const title of missed.length ? missed : plan.slice(0, 1)) sheet.add(title);
  const downFrom = hasGap && !tx.open && !firstSeen ? sheet.placeAt() - 0.6 : 0; // all of it lies in the gap
  for (const id of moment.members) if (wasDown(moment, id, events)) sheet.turn(id, 'down', downFrom);
  const applied = events.flatMap(e => {
    const place = traffic.hear(e);
    if ((e.kind === 'crash' || e.kind === 'restart') && e.node in sheet.lanes) sheet.power(e.node, e.kind === 'crash');
    const rules = e.why.flatMap(([rule, data]) => (data.txn === txn ? rule : []));
    if (rules.includes('no-answer')) sheet.giveUp(e.node);
    return rules.map(rule => ({node: e.node, rule, place}));
  });
  const now = 2 * (sheet.rounds.length - 1) + ROUND_END;
  const rounds = [...sheet.rounds, ...plan.filter(title => !sheet.kinds.has(title)).map(it => emptyRound(it, it))];
  const crashes = sheet.spans(now, () => moment.i18n.t('stage.status.crashed'));
  const spans = moment.members.flatMap(id => {
    /** @type {PlaceOf} */
    const placeOf = (rules, title) =>
      applied.findLast(({node, rule}) => node === id && rules.includes(rule))?.place ??
      2 *
        Math.max(
          0,
          rounds.findIndex(it => it.title === title),
        );
    const own = id === tx.coordinator ? [] : telling.spans(tx, id, placeOf, tx.change(id, mail));
    const ended = own.map(span => ({...span, id, to: Math.min(span.to, now), isOver: span.to <= now}));
    const down = crashes.filter(span => span.id === id);
    return [...down.reduce(interrupted, ended), ...down];
  });
  return {
    txn,
    rounds: rounds.map(round => telling.worded(tx, round)),
    spans: withVisibleCrashes(spans, now),
    present: sheet.rounds.findLastIndex(({out}) => Object.keys(out).length),
    roundEm: 1.8,
  };
}

/** The known events since a transfer began. @param {Transfer} tx */
function eventsOf({moment: {events, lens}, txn}) {
  const own = txn ? events.filter(e => e.service === lens.service) : [];
  const begun = own.findLastIndex(e => e.why.some(([rule, data]) => rule === 'begin' && data.txn === txn));
  return own.slice(Math.max(0, begun));
}

/** Whether a node was down before these events. @param {Moment} moment @param {string} id @param {Moment['events']} events */
function wasDown({view}, id, events) {
  const next = events.find(e => e.node === id && (e.kind === 'crash' || e.kind === 'restart'));
  return next ? next.kind === 'restart' : view.nodes[id].status === 'crashed';
}

/** The parts of these bars before and after a crash. @param {LaneSpan[]} spans @param {LaneSpan} crash @returns {LaneSpan[]} */
function interrupted(spans, crash) {
  return spans.flatMap(span => {
    if (span.to <= crash.from || span.from >= crash.to) return [span];
    const before = {...span, to: Math.max(span.from, crash.from), isOver: true};
    return span.to > crash.to ? [before, {...span, from: crash.to}] : [before];
  });
}

/** While a node is down, that takes the place of its title. @param {Transfer} tx @param {string} id */
function headOf(tx, id) {
  const {i18n, up} = tx.moment;
  const [name] = tx.account(id);
  const key = id === tx.coordinator ? 'role.coordinator' : `board.money.${name === 'book' ? name : 'account'}`;
  const title = i18n.t(key, {name: name ?? ''});
  const refusing = tx.moment.state(id).refusing ? tx.t('refusing') : undefined;
  return {title, brief: title, sub: up.includes(id) ? refusing : title};
}
