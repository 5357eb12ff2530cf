/** The lesson that a class is held on: its steps, and which of them the class has come to. On the lead's page, the player
 * (figure/story) plays a step's beats. All other pages follow that page's place (follow.js). */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {beatsOfStep, directionOf, indexAt} from '../../figure/beats.js';
import {inLines} from '../../figure/stage/words.js';

/** @import {Place, Question, Step} from './wire.js' */
/** @typedef {{branch: string, seq: number, time: number}} Moment */

/** Waits until the room's socket has brought that event. @param {import('../../types.js').Ctx['store']} store
 * @param {{branch: string, seq: number}} event */
export async function untilStoreHas(store, {branch, seq}) {
  const here = () => store.branch === branch && store.head >= seq;
  if (!here())
    await new Promise(come => {
      const leave = store.subscribe(() => here() && come(leave()));
    });
}

/** @param {Step} step */
const isStill = ({predict, start, end}) => !predict && start.time === end.time;

export class LessonSteps {
  /** @param {import('../../types.js').Ctx} ctx @param {string} id of the class */
  constructor(ctx, id) {
    this.ctx = ctx;
    this.id = id;
    /** @type {Step[]} */ this.steps = [];
    /** Whether the request for them has ended, also in vain. */
    this.isLoaded = false;
    this.current = '';
    /** The one that holds the lesson's run. */
    this.branch = '';
    /** Only the lead's page has one. @type {import('../../figure/story/stage-player.js').StagePlayer|null} */
    this.player = null;
    /** How far each step's question had come when this page last showed it. @type {Map<string, Question['phase']>} */
    this.phases = new Map();
  }

  /** A first step in which nothing moves is where the class begins: whatever comes next moves something. */
  get opening() {
    const first = this.steps[0];
    return first && isStill(first) ? first.id : '';
  }

  get showsOpening() {
    return this.index === 0 && this.current === this.opening;
  }

  /** The last step that the room has played, as when the class comes back from another part; else the opening. If nothing
   * moves or is asked after that one, as in a final challenge, it is the lesson's last. */
  get reached() {
    const {branch, head, now} = this.ctx.store;
    const isPlayed = (/** @type {any} */ {start, end}) => start.time < end.time && end.seq <= head && end.time <= now;
    const index = branch === this.branch ? this.steps.findLastIndex(isPlayed) : -1;
    if (index < 0) return this.opening;
    return this.steps[this.steps.slice(index + 1).every(isStill) ? this.steps.length - 1 : index].id;
  }

  /** Another page of the lead's, or this one before it was loaded again, went there. @param {Place} place */
  resume(place) {
    this.current = place.step || this.reached;
  }

  async load() {
    try {
      for (const step of await fetchJson(`/api/classes/${this.id}/lesson`)) this.learn(step);
    } finally {
      this.isLoaded = true;
    }
    return this;
  }

  /** Students learn of a step when the class comes to it, and what is said afterwards when it is over. @param {Step} step */
  learn(step) {
    this.branch = step.branch;
    if (step.breaks.length) this.ctx.playhead.taught = step.breaks;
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
    this.show(step);
    await this.ctx.playhead.seek({seq: at.seq});
    this.ctx.playhead.stop(at);
  }

  /** Back in the lesson's run after an improvisation that began at that moment of the current step.
   * @param {{seq: number, time: number}} origin @param {number|null} beat its index, if a player showed it */
  async returnTo(origin, beat) {
    const {step} = this;
    const wasPlayed = beat !== null || origin.seq > Math.max(1, step.start.seq) || origin.time > step.start.time;
    await this.reach(step, wasPlayed);
    if (beat !== null) this.play(step, beat, true);
    else await this.stand(step, !wasPlayed ? step.start : origin.time < step.end.time ? origin : step.end);
  }

  /** Plays a step from one of its beats on, or stays at that beat as after Back. @param {Step} step */
  play(step, index = 0, isBack = false) {
    this.current = step.id;
    this.show(step);
    this.player?.send({type: 'load', beats: beatsOfStep(step, this.ctx.store), index, isBack});
  }

  /** The index of the beat that this page's player shows, if it has the stage. */
  get playedBeat() {
    return this.player?.hasStage ? this.player.index : undefined;
  }

  /** Which of a step's beats is on screen, and how many it has.
   * @param {Step} step @param {number} [index] if a player has said it; otherwise the shown event decides */
  position(step, index = this.playedBeat) {
    const beats = beatsOfStep(step, this.ctx.store);
    const at = Math.min(index ?? indexAt(beats, this.ctx.playhead.meant.seq), beats.length - 1);
    return {beats, beat: beats[at], index: at};
  }

  /** @param {Step} step */
  show(step) {
    const {showing} = this.ctx;
    if (step.show.join() === showing.names.join()) return;
    showing.names = step.show;
    showing.aim(step.show[0]);
    showing.onChange();
  }

  /** Whether the step still stands where it began, and nothing is asked any more that its run would answer.
   * @param {Question|null} question */
  waits(question) {
    const {step} = this;
    const {playing, time} = this.ctx.playhead.shown;
    const stands = step && !playing && step.start.time < step.end.time && time <= step.start.time;
    return Boolean(stands && !this.player?.hasStage && step.predict && question?.phase !== 'open');
  }

  /** What is said and shown of a step: while it is played, and when it has been; only the question while that would answer it.
   * Null where the stage shows another branch or moment.
   * @param {string} id @param {Moment} shown @param {Question|null} question
   * @param {number} [index] of the beat, if a player has said it */
  telling(id, shown, question, index) {
    const step = this.steps.find(s => s.id === id);
    if (!step || !this.shows(step, shown)) return null;
    const phase = this.phases.get(id);
    const asks = question?.phase === 'open' || standsAtQuestion(step, shown, question?.phase ?? phase);
    const {beat} = this.position(step, index);
    const isOver = shown.seq >= step.end.seq;
    const asked = step.predict ? [this.words(step.predict.question)].filter(Boolean) : [];
    const words = asks ? asked : (this.words(beat.words) ?? []);
    const direction = directionOf(step, asks ? step : beat.passage, words, isOver, asks);
    const panel = direction.hasPanel ? step.panel : null;
    return {words: asks && (question || phase) ? [] : words, asks, direction, panel}; // it has or had a card
  }

  /** @param {Step} step @param {Moment} shown */
  shows({start, end}, {branch, seq, time}) {
    return branch === this.branch && time >= start.time && time <= end.time && seq <= end.seq;
  }
}

/** A step with a question stands at its beginning until that is revealed.
 * @param {Step} step @param {Moment} shown @param {Question['phase']} [phase] */
const standsAtQuestion = ({predict, start}, shown, phase) =>
  Boolean(predict) && shown.time <= start.time && phase !== 'revealed';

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
