/** The lesson that a class is held on: its steps, and going through them in the run that the room holds. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {plainText, readingTime} from '../../core/reading.js';
import {beatAt, directionOf} from '../../figure/beats.js';
import {inLines} from '../../figure/stage/words.js';

/** @import {Place, Question, Step} from './wire.js' */

/** Waits until the room's socket has brought that event. @param {import('../../types.js').Ctx['store']} store
 * @param {{branch: string, seq: number}} event */
export async function untilStoreHas(store, {branch, seq}) {
  const here = () => store.branch === branch && store.head >= seq;
  if (!here())
    await new Promise(come => {
      const leave = store.subscribe(() => here() && come(leave()));
    });
}

export class Course {
  /** @param {import('../../types.js').Ctx} ctx @param {string} id of the class */
  constructor(ctx, id) {
    this.ctx = ctx;
    this.id = id;
    /** @type {Step[]} */ this.steps = [];
    this.current = '';
    /** The one that holds the lesson's run. */
    this.branch = '';
    /** Where the step ends that is being played. @type {Step['end']|null} */ this.until = null;
    /** Where other words begin in it, and from when on they may, in wall ms. @type {{step: Step, at: Step['end'], wall: number}|null} */
    this.cut = null;
    /** The cut at which it stands. @type {Course['cut']} */ this.awaited = null;
    this.everyFrame = true;
    /** The span is over: said to whoever tells the class. */
    this.stops = () => {};
  }

  /** A first step in which nothing moves is where the class begins: whatever comes next moves something. */
  get opening() {
    const first = this.steps[0];
    return first && !first.predict && first.start.time === first.end.time ? first.id : '';
  }

  /** The last step that the room has played, as when the class comes back from another part; else the opening. */
  get reached() {
    const {branch, head, now} = this.ctx.store;
    const isPlayed = (/** @type {any} */ {start, end}) => start.time < end.time && end.seq <= head && end.time <= now;
    return (branch === this.branch && this.steps.findLast(isPlayed)?.id) || this.opening;
  }

  /** Another page of the lead's, or this one before it was loaded again, went there. @param {Place} place */
  resume(place) {
    this.current = place.step || this.reached;
    this.until = place.playing && this.step && place.seq < this.step.end.seq ? this.step.end : null;
  }

  async load() {
    for (const step of await fetchJson(`/api/classes/${this.id}/lesson`)) this.learn(step);
    return this;
  }

  /** Students learn of a step when the class comes to it, and what is said afterwards when it is over. @param {Step} step */
  learn(step) {
    this.branch = step.branch;
    const known = this.steps.find(s => s.id === step.id);
    if (!known?.over || step.over)
      this.steps = [...this.steps.filter(s => s !== known), step].sort(
        (a, b) => a.start.seq - b.start.seq || a.end.seq - b.end.seq,
      );
  }

  /** The room goes on to where the step begins, or to where it ends. @param {Step} step @param {boolean} end */
  async reach(step, end) {
    const {store, connection} = this.ctx;
    if (store.isPrivate) await connection.send({type: 'return'});
    const {branch, seq} = await fetchJson(`/api/classes/${this.id}/steps/${step.id}`, {
      method: 'POST',
      body: JSON.stringify({end}),
    });
    this.branch = branch;
    await untilStoreHas(store, {branch, seq});
  }

  get index() {
    return this.steps.findIndex(s => s.id === this.current);
  }
  get step() {
    return this.steps[this.index];
  }

  /** @template T @param {Record<'en'|'zh', T>} texts */
  words(texts) {
    return texts?.[this.ctx.i18n.lang()];
  }

  /** What its challenge asks for. @param {Step} step */
  task(step) {
    return wordElements(step.challenge && this.words(step.challenge.task));
  }

  /** The same as plain text. @param {Step} step */
  plainTask(step) {
    const parts = (step.challenge && this.words(step.challenge.task)) ?? [];
    return parts.map(part => (typeof part === 'string' ? part : part[0])).join('');
  }

  /** Its beginning or another moment of it, standing still. @param {Step} step @param {{seq: number, time: number}} [at] */
  async stand(step, at = step.start) {
    this.current = step.id;
    this.until = this.cut = null;
    this.show(step);
    await this.ctx.playhead.seek({seq: at.seq});
    this.ctx.playhead.stop(at);
  }

  /** Back in the lesson's run after an improvisation that began at that moment of the current step.
   * @param {{seq: number, time: number}} origin */
  async returnTo(origin) {
    const {step} = this;
    const wasPlayed = origin.seq > Math.max(1, step.start.seq) || origin.time > step.start.time;
    await this.reach(step, wasPlayed);
    await this.stand(step, wasPlayed ? step.end : step.start);
  }

  /** To its end. Before each beat it waits until the words before have been read. @param {Step} step */
  async play(step, from = step.start) {
    const {playhead} = this.ctx;
    this.current = step.id;
    this.show(step);
    this.until = step.end;
    const at = cutsOf(step).find(({seq}) => seq > from.seq);
    const reading = readingTime(plainText(this.words(beatAt(step, from.seq).caption)));
    this.cut = at ? {step, at, wall: playhead.wall() + reading} : null;
    await playhead.playTo(from.seq, at ? {seq: at.seq - 1, time: at.time} : step.end, step.speed);
    playhead.time = Math.max(playhead.time, from.time);
  }

  /** Unless the lead has gone elsewhere by then. @param {NonNullable<Course['cut']>} cut */
  playOnAfter(cut) {
    const {playhead} = this.ctx;
    this.awaited = cut;
    const playOn = () => {
      if (this.cut !== cut) return;
      this.cut = null;
      if (this.current === cut.step.id && standsBefore(cut.at, playhead.shown)) this.play(cut.step, cut.at);
    };
    playhead.later(playOn, Math.max(0, cut.wall - playhead.wall()));
  }

  /** @param {Step} step */
  show(step) {
    const {showing} = this.ctx;
    if (step.show.join() === showing.names.join()) return;
    showing.names = step.show;
    showing.aim(step.show[0]);
    showing.onChange();
  }

  /** The span is over. @param {import('../../types.js').Shown} shown */
  draw(shown) {
    const {cut, until} = this;
    if (cut && standsBefore(cut.at, shown)) {
      if (this.awaited !== cut) this.playOnAfter(cut);
      return;
    }
    if (!until || shown.playing || shown.time < until.time) return;
    this.until = this.cut = null;
    this.stops();
  }

  /** Whether the step still stands where it began, and nothing is asked any more that its run would answer.
   * @param {Question|null} question */
  waits(question) {
    const {step} = this;
    const {playing, time} = this.ctx.playhead.shown;
    const stands = step && !playing && step.start.time < step.end.time && time <= step.start.time;
    const isRead = this.cut && standsBefore(this.cut.at, this.ctx.playhead.shown);
    return Boolean(stands && !isRead && step.predict && question?.phase !== 'open');
  }

  /** What is said and shown of a step: while it is played, and when it has been; only the question while that would answer it.
   * Null where the stage shows another branch or moment.
   * @param {string} id @param {import('../../types.js').Shown} shown @param {Question|null} question
   * @param {number} seq of the event that decides the beat */
  telling(id, shown, question, seq) {
    const step = this.steps.find(s => s.id === id);
    if (!step || !this.shows(step, shown)) return null;
    const asks = isAboutToAsk(step, shown, question);
    const beat = beatAt(step, seq);
    const isOver = seq >= step.end.seq;
    const asked = question || !step.predict ? [] : [this.words(step.predict.question)].filter(Boolean);
    const told = isOver && this.words(step.after)?.length ? step.after : beat.caption;
    const words = asks ? asked : (this.words(told) ?? []);
    return {words, asks, direction: directionOf(step, beat, words, isOver, asks)};
  }

  /** @param {Step} step @param {import('../../types.js').Shown} shown */
  shows({start, end}, {branch, seq, time}) {
    return branch === this.branch && time >= start.time && time <= end.time && seq <= end.seq;
  }
}

/** Where the words of a step in beats change. @param {Step} step */
const cutsOf = ({beats, after, end}) => [
  ...beats.map(({start}) => start),
  ...(beats.length && after.en?.length ? [end] : []),
];

/** @param {Step['end']} cut @param {import('../../types.js').Shown} shown */
const standsBefore = (cut, {playing, seq, time}) => !playing && seq === cut.seq - 1 && time >= cut.time;

/** People answer, or soon will: a step with a question stands at its beginning until that is revealed.
 * @param {Step} step @param {import('../../types.js').Shown} shown @param {Question|null} question */
function isAboutToAsk(step, shown, question) {
  return (
    question?.phase === 'open' ||
    (Boolean(step.predict) && shown.time <= step.start.time && question?.phase !== 'revealed')
  );
}

/** Words in pieces, those that name something in its colour. @param {import('../../types.js').Parts|null} parts */
export function wordElements(parts) {
  return parts
    ? inLines(parts, (words, part) =>
        typeof part === 'string'
          ? words
          : part[1] === 'strong'
            ? html`<strong>${words}</strong>`
            : html`<b class="word ${part[1]}">${words}</b>`,
      )
    : nothing;
}
