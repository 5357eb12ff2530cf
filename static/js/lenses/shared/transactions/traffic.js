/**
 * The messages of one transaction as marks on a sheet. A message arrives on the line on which it left, unless its receiver
 * has done something else meanwhile: then it is late, and arrives in a round of its own. What is sent again adds a round
 * only if it gets through for the first time, so that a long wait takes no more room than a short one.
 */

import {bodyOf, endedBy} from '../../../core/events.js';

/** @import {Event as TraceEvent, Fields} from '../../../types.js' */
/** @import {Sheet} from './sheet.js' */
/** @import {LaneMark, Round} from '../boards/types.js' */
/** @typedef {{src: string, dst: string, type: string, fields: Fields}} Message */

/**
 * What a message is on the lanes.
 * @typedef {object} Role
 * @property {string} title of a request's round, or of the round that a reply gets if it cannot stand behind its request
 * @property {LaneMark} mark on its sender's lane
 * @property {string} [kind] requests of one kind share a round; by default their title
 * @property {string[]} [answers] only of a reply: the titles of the requests that it can answer
 * @property {boolean} [isMinor] it is left out where it would need a round of its own
 */
/**
 * @typedef {object} Reading how a protocol's messages are drawn
 * @property {(m: Message) => Role|undefined} roleOf
 * @property {string[]} effects the rules that show that an arrival has changed something
 */
/** `after` is where its sender's lane had come to. It has a `round` if it was drawn when it left.
 * @typedef {Role & {src: string, dst: string, seq: number, after: number, round?: Round}} Sent */

/** @param {Role} role */
const sideOf = ({answers}) => (answers ? 'back' : 'out');
/** @param {LaneMark|undefined} mark */
const isFlyingTo = mark => mark?.sign === 'to' && mark.fate === 'flying';

export class Traffic {
  /** @param {Sheet} sheet @param {string} txn @param {Reading} reading @param {string} late the word for a late arrival */
  constructor(sheet, txn, reading, late) {
    this.sheet = sheet;
    this.txn = txn;
    this.reading = reading;
    this.late = late;
    /** By their ids. @type {Map<number, Sent>} */ this.sent = new Map();
    /** Who knows a request, and whose reply has got through. @type {Set<string>} */ this.known = new Set();
    /** Whose requests a round has, also where that lane has no mark. @type {Map<Round, string>} */
    this.askers = new Map();
  }

  /** @param {TraceEvent} e @returns {number} the place of what its node does at this event */
  hear(e) {
    this.sheet.event = e;
    if (e.kind === 'send') this.send(e);
    const m = this.sent.get(endedBy(e));
    if (m && e.kind === 'drop') this.lose(m);
    const hasEffect = e.why.some(([rule]) => this.reading.effects.includes(rule));
    const place = m && e.kind === 'deliver' ? this.arrive(m, hasEffect) : undefined;
    return place ?? this.sheet.placeAt();
  }

  /** @param {TraceEvent} e */
  send(e) {
    const {seq, node: src} = e;
    const {dst, type, fields, copyOf} = bodyOf.send(e);
    const role = fields.txn === this.txn && this.reading.roleOf({src, dst, type, fields});
    if (!role) return;
    /** @type {Sent} */ const m = {...role, src, dst, seq, after: this.sheet.lanes[src].front};
    if (copyOf) return void this.sent.set(seq, this.sent.get(copyOf) ?? {...m, seq: 0}); // the network has sent it
    const round = m.answers ? this.roundOfReply(m) : m.isMinor ? this.roundOfQuestion(m) : this.roundOfRequest(m);
    this.sent.set(seq, {...m, round});
    if (!round) return;
    if (this.sheet.isFree(src, round, sideOf(m)))
      this.sheet.mark(src, round, sideOf(m), m.answers ? {...m.mark, fate: 'flying'} : m.mark);
    round[sideOf(m)][dst] ??= {sign: 'to', fate: 'flying'};
    if (!m.answers) this.known.add(`${m.title} ${src}`);
  }

  /** A node that tells one after the other has one mark for all, even if the first have replied meanwhile.
   * @param {Sent} m @returns {Round|undefined} nothing for what has been sent before */
  roundOfRequest({src, dst, title, kind = title}) {
    const {sheet} = this;
    const round = sheet.kinds.get(kind) ?? sheet.add(kind, title);
    const isNew = round === sheet.rounds.at(-1) && !round.out[dst] && round.out[src]?.sign !== 'to';
    return isNew && sheet.isFree(src, round, round.out[src] ? 'back' : 'out') ? round : undefined;
  }

  /** Questions about the outcome are asked over and over, so all share a round as long as their lanes allow it.
   * @param {Sent} m @returns {Round|undefined} */
  roundOfQuestion({src, title}) {
    const {sheet} = this;
    const round = sheet.kinds.get(title);
    if (!round) return sheet.add(title);
    if (sheet.isFree(src, round, 'back') && sheet.isLastFor(src, round))
      return sheet.isFree(src, round, 'out') ? round : undefined;
    return this.known.has(`${title} ${src}`) ? undefined : sheet.add(title);
  }

  /** @param {Sent} m @returns {Round|undefined} */
  roundOfReply({src, dst, title, answers, isMinor}) {
    const {sheet} = this;
    const isAsked = (/** @type {Round} */ it) =>
      answers?.includes(it.title) && it.out[src] && !it.out[src].fate && (isMinor || this.askers.get(it) === dst);
    const round = sheet.rounds.findLast(it => isAsked(it) || (it.title === title && it.back[src] && it.back[dst]));
    const earlier = round?.back[src]?.sign === 'to' ? undefined : round?.back[src];
    const isFree = round && sheet.isFree(src, round, 'back');
    if (round && earlier) return earlier.fate && isFree && sheet.isFree(dst, round, 'back') ? round : undefined;
    if (isFree) return round;
    return isMinor ? undefined : this.roundApart(`${title} to ${dst}`, title, 'back', [src, dst]);
  }

  /** The latest round of a kind if these lanes are free for it, else a new one.
   * @param {string} kind @param {string} title @param {'out'|'back'} side @param {string[]} ids @param {number} [least] place */
  roundApart(kind, title, side, ids, least = 0) {
    const {sheet} = this;
    const round = sheet.kinds.get(kind);
    const fits = round && sheet.placeOf(round, side) >= least && ids.every(id => sheet.isFree(id, round, side));
    return fits ? round : sheet.add(kind, title);
  }

  /** @param {Sent} m */
  lose(m) {
    const {src, dst, round} = m;
    if (!round) return;
    const marks = round[sideOf(m)];
    if (m.answers && marks[src].fate === 'flying') marks[src].fate = 'lost';
    if (isFlyingTo(marks[dst])) marks[dst].fate = 'lost';
    if (marks[dst]?.fate === 'lost') this.sheet.wasDownAt(dst, this.sheet.placeOf(round, sideOf(m)));
  }

  /** @param {Sent} m @param {boolean} hasEffect @returns {number|undefined} its place, if it is drawn */
  arrive(m, hasEffect) {
    const name = m.answers ? `${m.title} from ${m.src} to ${m.dst}` : `${m.title} ${m.dst}`;
    const isFirst = !this.known.has(name);
    if (m.answers || !m.isMinor) this.known.add(name);
    const isNews = !m.isMinor && (m.answers ? isFirst && hasEffect : isFirst || hasEffect);
    const {round} = m;
    const isOpen = round?.[sideOf(m)][m.answers ? m.src : m.dst]?.fate;
    if (!round || !isOpen) return isNews ? this.arriveAgain(m) : undefined;
    if (this.sheet.isFree(m.dst, round, sideOf(m))) return this.arriveInTime(m, round);
    return this.arriveLate(m, round, isNews);
  }

  /** @param {Sent} m @param {Round} round */
  arriveInTime(m, round) {
    const marks = round[sideOf(m)];
    if (m.answers) delete marks[m.src].fate;
    return marks[m.dst].sign === 'to' ? this.markArrival(m, round) : undefined;
  }

  /** @param {Sent} m @param {Round} sentIn @param {boolean} isNews */
  arriveLate(m, sentIn, isNews) {
    const {src, dst, title} = m;
    const side = sideOf(m);
    const marks = sentIn[side];
    if (m.answers) marks[src].fate = 'late';
    if (isFlyingTo(marks[dst])) marks[dst].fate = 'late';
    if (!isNews) return undefined;
    if (marks[dst]?.sign === 'to' && marks[dst].fate === 'late') delete marks[dst];
    const kind = `${title} late, ${m.answers ? `to ${dst}` : `from ${src}`}`;
    const round = this.roundApart(kind, title, side, [dst], this.sheet.placeOf(sentIn, side));
    return this.markArrival(m, round, this.late);
  }

  /** It joins a round unless more than that round's replies came before it left. Its sender gets a mark too, unless that
   * lane has gone on since. @param {Sent} m */
  arriveAgain(m) {
    const {src, dst, title, seq, after} = m;
    const {sheet} = this;
    const side = sideOf(m);
    const round = this.roundApart(`${title} again, from ${src}`, title, side, [dst], after - 1);
    if (sheet.lanes[src].changedAt < seq && sheet.isFree(src, round, side)) sheet.mark(src, round, side, m.mark);
    return this.markArrival(m, round);
  }

  /** @param {Sent} m @param {Round} round @param {string} [word] */
  markArrival(m, round, word) {
    if (!m.answers) this.askers.set(round, m.src);
    return this.sheet.mark(m.dst, round, sideOf(m), {sign: 'to', word});
  }
}
