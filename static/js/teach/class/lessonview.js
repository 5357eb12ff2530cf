/** What every stage of a class shows of its lesson. Classes without one do not fetch this. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {Spotlight} from '../../figure/stage/spotlight.js';
import {asTaught} from '../../figure/taught.js';
import {Course, wordElements} from './course.js';

/** @import {Desk} from './desk.js' */

export class LessonView {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.course = new Course(desk.ctx, desk.id);
    this.spotlight = new Spotlight(desk.ctx, /** @type {HTMLElement} */ (document.getElementById('stage')));
    this.taught = asTaught(() => this.course.step ?? this.course.steps.at(-1)); // students have heard of the latest
    /** Whether the step stands at its question. */
    this.asks = false;
    this.captions = document.createElement('div');
    /** @type {HTMLElement} */ (document.querySelector('.stage-area')).append(this.captions);
  }

  /** What the lesson says of this moment, over what the rules say. */
  draw() {
    const {
      course,
      desk: {agenda, ctx, follower, model},
    } = this;
    const first = course.steps[0];
    const id =
      (model.role === 'lead' ? course.current : model.place?.step) ||
      (first && ctx.store.head <= first.start.seq ? course.opening : ''); // what has not been played is not true yet
    const taught = id && agenda.teaches && !follower?.exploring && !model.everybody?.detour;
    const telling = taught ? course.telling(id, ctx.playhead.shown, model.question, this.seq) : null;
    const words = telling?.words;
    const isAtStart = !id && first && agenda.teaches && !follower?.exploring && ctx.store.head <= first.start.seq;
    this.direct(telling?.direction ?? {focus: [], hide: isAtStart ? first.hide : []});
    this.asks = Boolean(telling?.asks);
    this.desk.chooseLens();
    document.body.classList.toggle('taught', Boolean(words));
    document.body.classList.toggle('step-plays', Boolean(course.until ?? course.cut));
    render(
      words?.length
        ? html`<div class="caption k-caption" data-caption><p class="caption-words" data-announce="story">${wordElements(words)}</p></div>`
        : nothing,
      this.captions,
    );
  }

  /** A page that follows may run a little past the end of a beat, so it keeps the beat that it was last told of. */
  get seq() {
    const {ctx, model} = this.desk;
    return !model.guides && model.place?.playing ? model.place.seq : ctx.playhead.shown.seq;
  }

  /** Who is to tap a message needs the ring. @param {import('../../figure/stage/direction.js').Direction} direction */
  direct(direction) {
    const tapsMessage = this.desk.model.question?.kind === 'message';
    this.spotlight.aim(tapsMessage ? {focus: [], hide: direction.hide} : direction);
  }
}
