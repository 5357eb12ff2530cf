/** What every stage of a class shows of its lesson. Classes without one do not fetch this. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {Spotlight} from '../../figure/stage/spotlight.js';
import {asTaught} from '../../figure/taught.js';
import {LessonPanel} from './lessonpanel.js';
import {LessonSteps, wordElements} from './steps.js';

/** @import {Desk} from './desk.js' */
/** @import {Moment} from './steps.js' */

export class LessonView {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.course = new LessonSteps(desk.ctx, desk.id);
    this.spotlight = new Spotlight(desk.ctx, /** @type {HTMLElement} */ (document.getElementById('stage')));
    this.taught = asTaught(() => this.course.step ?? this.course.steps.at(-1)); // students have heard of the latest
    /** Whether the step stands at its question. */
    this.asks = false;
    /** After a detour, the room passes the step's end on its way to the moment that the class had left. */
    this.isReturning = false;
    const area = /** @type {HTMLElement} */ (document.querySelector('.stage-area'));
    this.captions = area.appendChild(document.createElement('div'));
    this.panel = new LessonPanel(desk.ctx, area);
  }

  /** What the lesson says of this moment, over what the rules say. */
  draw() {
    const {
      course,
      desk: {agenda, ctx, follower, model},
    } = this;
    if (model.question?.step) course.phases.set(model.question.step, model.question.phase);
    const first = course.steps[0];
    const asking = model.question?.phase === 'open' && model.question.step; // it comes before the lead's place
    const id =
      (model.role === 'lead' ? course.current : asking || (model.place?.step ?? course.reached)) ||
      (first && ctx.store.head <= first.start.seq ? course.opening : ''); // what has not been played is not true yet
    const taught = id && agenda.teaches && !follower?.exploring && !model.everybody?.detour;
    const tellingAt = (/** @type {Moment} */ at) => (taught ? course.telling(id, at, model.question, this.beat) : null);
    const shownTelling = tellingAt(ctx.playhead.shown);
    const telling = shownTelling ?? tellingAt(this.destination);
    this.isReturning =
      Boolean(model.everybody?.detour) || (this.isReturning && (ctx.playhead.following || !shownTelling));
    const isAtStart = !id && agenda.teaches && !follower?.exploring && this.isUntouched;
    /** @type {import('../../types.js').Parts|undefined} */
    const words = isAtStart ? [[this.title, 'strong', []]] : taught && this.isReturning ? [] : telling?.words;
    const isBetweenSteps = Boolean(taught) && !telling && !ctx.playhead.following; // the board and the panel stay
    const prefersBoard = isBetweenSteps && this.spotlight.root.matches('.on-board');
    this.direct(telling?.direction ?? {focus: [], hide: (isAtStart && first?.hide) || [], prefersBoard});
    if (!isBetweenSteps) this.panel.show(telling?.panel ?? null);
    const hasBoard = Boolean(ctx.lens.board) && !ctx.direction?.hide?.includes('board');
    if (telling) this.panel.root.classList.toggle('under-board', hasBoard);
    this.asks = Boolean(telling?.asks);
    this.desk.chooseLens();
    document.body.classList.toggle('taught', Boolean(words));
    document.body.classList.toggle('returning', Boolean(taught) && this.isReturning);
    document.body.classList.toggle(
      'step-plays',
      Boolean(course.player?.hasStage && course.player.isRunning && !(course.player.isLast && course.player.hasMoved)),
    );
    render(
      words?.length
        ? html`<div class="caption k-caption" data-caption><p class="caption-words" data-announce="story">${wordElements(words)}</p></div>`
        : nothing,
      this.captions,
    );
  }

  /** Where the stage is about to be. A page learns of a step before it has fetched that moment. @returns {Moment} */
  get destination() {
    const {ctx, follower, model} = this.desk;
    return follower?.guide?.used || !model.place || model.place.live ? ctx.playhead.meant : model.place;
  }

  /** Nobody has done anything to the cluster, or plays a node of it. */
  get isUntouched() {
    const {everybody} = this.desk.model;
    return Boolean(everybody) && !everybody.detour && !everybody.plays && !this.desk.ctx.playhead.shown.playing;
  }

  /** The lesson's. It stands in the sentence's place until the first step. */
  get title() {
    const {store, i18n} = this.desk.ctx;
    return store.room.title?.[i18n.lang()] ?? '';
  }

  /** The index of the beat on screen, if the lead's player has said it. */
  get beat() {
    const {course, model, follower} = this.desk;
    return course?.playedBeat ?? (follower?.guide?.used ? undefined : (model.place?.beat ?? undefined));
  }

  /** Who is to tap a message needs the ring. @param {import('../../figure/stage/direction.js').Direction} direction */
  direct(direction) {
    const tapsMessage = this.desk.model.question?.kind === 'message';
    this.spotlight.aim(tapsMessage ? {focus: [], hide: direction.hide} : {...direction, isLecture: true});
  }
}
