/** What a page knows of its class: what everybody sees, what is its own, and where whoever drives is. */

import {Emitter} from '../../core/emitter.js';
import {withoutBreaks} from '../../core/linebreaks.js';

/** @import {Message, Named, Question, Says} from './wire.js' */

/** A student's time, in percent of the others'. */
export const [USUAL_PERCENT, NO_LIMIT] = [100, 0];
const LEAD_AWAY_MS = 15_000;

/** @extends {Emitter<string>} */
export class ClassModel extends Emitter {
  /** @param {string} role lead, student or projector */
  constructor(role) {
    super();
    this.role = role;
    /** Not before the first message. @type {Says['class']} */ this.everybody = /** @type {any} */ (null);
    /** A student's. @type {Says['you']|null} */ this.you = null;
    /** @type {Says['lead']} */ this.lead = {roster: [], written: [], questions: [], lecture: null};
    /** It takes effect together with the message `class` that follows it. @type {Says['screen']} */
    this.screen = /** @type {any} */ (null);
    this.announcedScreen = this.screen;
    /** @type {Says['place']|null} */ this.lastPlace = null;
    /** Who came last, for a wall while people join. @type {Named[]} */ this.arrived = [];
    /** The slide that the class came to last. @type {Says['slide']|null} */ this.slide = null;
    /** This page's practice question, with its key after the reveal. @type {Says['sheet']|null} */ this.sheet = null;
    /** The student's answers by vote. A question that comes back is here before the answer to it. @type {Map<string, string>} */
    this.answers = new Map();
    this.deleted = false;
    /** This page's clock, less the server's. */
    this.skew = 0;
    this.lang = () => 'en';
    /** Whether this page's picture has yet to reach the end of the screen's clip. */
    this.isClipPlaying = () => false;
    /** Whether the room's story has yet to reach its result on this page. */
    this.isStoryRunning = () => false;
    this.transport = {playing: false};
  }

  /** For the connection: whether it has ever been there. */
  get branch() {
    return this.everybody ? 'class' : '';
  }

  forgetSeat() {
    this.you = this.sheet = null;
    this.answers.clear();
  }

  /** @param {Message} message */
  receive(message) {
    const {type} = message;
    if (type === 'class') {
      this.screen = this.announcedScreen;
      this.everybody = message;
      this.skew = Date.now() - message.now;
    } else if (type === 'you') {
      this.you = message;
      if (message.answer) this.answers.set(`${message.answer.question} ${message.answer.round}`, message.answer.value);
    } else if (type === 'lead') this.lead = message;
    else if (type === 'place') this.lastPlace = message;
    else if (type === 'slide') this.slide = message;
    else if (type === 'sheet') this.sheet = message;
    else if (type === 'arrived') this.arrived = message.people;
    else if (type === 'screen') this.announcedScreen = message;
    else if (type === 'deleted') this.deleted = true;
    this.notify(type);
  }

  /** Of the students who are here, or have solved the step's challenge and left, how many have solved it. @param {string} step */
  solvedCount(step) {
    const {here, solved, solvedAway} = this.everybody;
    return {count: solved[step] ?? 0, of: here + (solvedAway[step] ?? 0)};
  }

  /** Whether the message `class` has brought a new turn, and the `lead` that follows it has yet to say what Next does there. */
  get awaitsLecture() {
    return Boolean(this.lead.lecture && this.everybody?.turn > this.lead.lecture.turn);
  }

  /** The server's time. */
  get serverTime() {
    return Date.now() - this.skew;
  }

  /** A reload or a short loss of the connection is no absence. */
  get isLeadAway() {
    const {lead, led} = this.everybody;
    return !lead && this.serverTime - led > LEAD_AWAY_MS;
  }

  /** Milliseconds for which a closed vote stays open with that much time, as in app/teach/classes/more_time.py.
   * @param {number} percent */
  extraTimeOf(percent) {
    const {phase, closed = 0, lasted = 0} = this.everybody?.question ?? {};
    if (phase !== 'closed' || !closed || percent === USUAL_PERCENT) return 0;
    return percent === NO_LIMIT ? Infinity : Math.max(0, closed + lasted * (percent / 100 - 1) - this.serverTime);
  }

  /** This page's time in class, in percent. */
  get percent() {
    return this.you?.percent ?? USUAL_PERCENT;
  }

  get extraTime() {
    return this.extraTimeOf(this.percent);
  }

  /** Until when this student's homework counts. */
  get deadline() {
    return Math.max(this.everybody.until, this.you?.due ?? 0);
  }

  /** Where the driver has moved the picture by hand, if that was on the present screen. */
  get place() {
    const {lastPlace, screen} = this;
    return lastPlace && (lastPlace.visit ?? screen?.visit) === screen?.visit ? lastPlace : null;
  }

  /** The stretch of the run that the screen plays, unless the class is doing something else with the cluster. */
  get clip() {
    const {detour, ended, plays} = this.everybody;
    return detour || ended || plays ? null : this.screen.clip;
  }

  /** Each page asks in its own language, as far as the question was written in it, and for as long as it may answer.
   * @returns {Question|null} */
  get question() {
    const common = this.everybody?.question;
    if (!common) return null;
    const lang = /** @type {'en'|'zh'} */ (this.lang());
    const asked = inOwnLanguage(this.extraTime ? {...common, phase: /** @type {const} */ ('open')} : common, lang);
    if (this.awaitsRun) return {...asked, truth: null, outcome: undefined, reveal: '', awaitsRun: true};
    if (common.step !== this.screen.step?.id) return asked;
    const {reveal = this.lead.lecture?.explanation, why, outcome} = this.screen.step.predict ?? {};
    return {...asked, reveal: reveal?.[lang], whyNot: why?.map(it => it[lang]), outcome};
  }

  /** Whether the screen's clip, its running cluster, or the room's story is the run that answers a revealed question. */
  get runAnswers() {
    const {phase, planned, predicts, step} = this.everybody.question ?? {};
    return Boolean(phase === 'revealed' && (predicts || ((planned || step) && (this.clip || this.screen.runGoesOn))));
  }

  /** Whether that run is still being shown. The right answer is marked after it. */
  get awaitsRun() {
    const {predicts, awaitsRun, explained} = this.everybody.question ?? {};
    if (!this.runAnswers) return false;
    return predicts
      ? awaitsRun || (!explained && this.isStoryRunning())
      : this.screen.runGoesOn || this.isClipPlaying();
  }

  /** Whether this page's student has the controls. */
  get drives() {
    return this.role === 'student' && Boolean(this.you) && this.everybody?.driver?.id === this.you?.id;
  }

  /** Whether the others go where this page's owner goes: one drives at any time. */
  get guides() {
    return this.role === 'lead' ? Boolean(this.everybody) && !this.everybody.driver : this.drives;
  }

  /** Whether the class predicts how the story ends. Until the reveal, the story waits. */
  get isPredicting() {
    return Boolean(this.question?.predicts) && this.question?.phase !== 'revealed';
  }

  /** What this student has answered in the vote that is open. */
  get answer() {
    const {question} = this;
    const given = question && this.answers.get(`${question.id} ${question.round}`);
    return given || (question?.phase === 'revealed' ? this.firstAnswer : ''); // without a second answer, the first counts
  }

  /** What it answered in the first vote, once there is a second. */
  get firstAnswer() {
    return (this.question?.round ?? 0) > 1 ? (this.you?.first ?? '') : '';
  }
}

/** A question with its text, choices and explanation in that language, if it has them.
 * @template {Question} T @param {T} asked @param {string} lang */
export function inOwnLanguage(asked, lang) {
  const {explanation = {}, words} = asked;
  return {...asked, ...words[lang], reveal: explanation[lang] || Object.values(explanation)[0]};
}

/** A name as it is shown; a hidden one is a number. @param {Named} person @param {import('../../types.js').Ctx['i18n']} i18n */
export const nameOf = (person, i18n) => person.name || i18n.t('class.guest', {number: person.number});

/** An answer in words. @param {Question} question @param {string} value */
export const inWords = (question, value) =>
  (question.kind === 'choices'
    ? withoutBreaks(question.choices[Number(value)] ?? value)
    : question.kind === 'message'
      ? (question.messages?.[value] ?? `#${value}`)
      : value) ?? value;
