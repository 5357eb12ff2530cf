/** What every stage of a class shows of its lesson. Classes without one do not fetch this. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {Spotlight} from '../../figure/stage/spotlight.js';
import {asTaught} from '../../learn/lesson/taught.js';
import {Course, wordElements} from './course.js';

/** @import {Desk} from './desk.js' */

export class LessonView {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.course = new Course(desk.ctx, desk.id);
    this.spotlight = new Spotlight(desk.ctx, /** @type {HTMLElement} */ (document.getElementById('stage')));
    this.taught = asTaught(() => this.course.step ?? this.course.steps.at(-1)); // students have heard of the latest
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
    const words = taught ? course.saying(id, ctx.playhead.shown, model.question) : null;
    this.point(taught ? course.focus(id, ctx.playhead.shown) : []);
    document.body.classList.toggle('taught', Boolean(words));
    render(
      words?.length
        ? html`<div class="caption k-caption"><p class="caption-words">${wordElements(words)}</p></div>`
        : nothing,
      this.captions,
    );
  }

  /** What the step is about stands out on every stage. @param {any[]} focus */
  point(focus) {
    this.spotlight.aim({focus});
  }
}
