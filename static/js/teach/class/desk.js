/** What the parts of a class's page share: the class as the server has it, and what this browser says to it. */

import {BASE, entitle} from '../../core/base.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {keepingFocus} from '../focus.js';
import {Agenda} from './agenda.js';
import {Trial} from './challenge.js';
import {layoutOf, showsControls} from './layout.js';
import {ClassLine} from './line.js';
import {keepLinksInClass} from './links.js';
import {ClassStage} from './stage.js';
import {classPolicy} from './story-policy.js';

/** In ms: an answer that takes longer is shown as one that still has to be sent. */
const LATE = 2000;
/** In ms: a page fetches what practice needs between these times after its start, so that not all phones do when it begins. */
const [PRELOAD_FROM, PRELOAD_UNTIL] = [10_000, 40_000];

const {class: id = '', seat: role = 'student', join = '', days = '', planned = ''} = document.body.dataset;
const root = /** @type {HTMLElement} */ (document.getElementById('class'));

/** @typedef {{link: string, problem: string}} Arrival the lead's private link, or why a personal link was refused */

/** The lead's, a student's or the wall's part of the page.
 * @typedef {{template(): ReturnType<typeof html>|typeof nothing, turns?: import('./turns.js').Turns, leaveRoom?(): void, enterRoom?(): void, forgetSeat?(): void, fit?(): void, speak?(): void, press?(way: 'next'|'back'): void}} PageView */
/** @typedef {{new (desk: Desk): PageView}} ViewClass */

/** What the page's parts share. */
export class Desk {
  /** @param {import('../../room/mount.js').RoomFrame} frame with its first room mounted @param {Arrival} arrival @param {ViewClass} View */
  constructor(frame, {link, problem}, View) {
    this.frame = frame;
    /** The context of the room that was mounted last. */
    this.ctx = frame.ctx;
    /** Null until the class has answered, and between two rooms. @type {ClassStage|null} */ this.stage = null;
    this.root = root;
    this.join = join;
    this.days = days;
    this.id = id;
    /** Whether the class's plan has any parts. */
    this.hasParts = Boolean(planned);
    this.link = link;
    this.problem = problem;
    /** @type {import('./board.js').Board|null} */ this.board = null;
    /** @type {import('./practice/round.js').Practice|null} */ this.practice = null;
    /** @type {Promise<void>|null} */ this.practiceLoading = null;
    this.line = new ClassLine({id, role, lang: () => frame.i18n.lang()});
    this.model = this.line.model;
    this.model.isClipPlaying = () => Boolean(this.stage?.player.isMoving);
    this.model.subscribe(what => what !== 'place' && this.onChange());
    /** @type {any} */ this.verdict = null;
    /** @type {{question: string, round: number, value: string|Record<string, string[]>}|null} */ this.unsent = null;
    this.scheduled = false;
    this.trial = new Trial(this, id);
    this.agenda = new Agenda(this);
    this.view = new View(this);
  }

  start() {
    const {frame, line} = this;
    if (role === 'projector') frame.page.useWallTheme();
    entitle(frame.i18n.t('class.title'));
    line.subscribe(state => {
      if (state === 'open') this.sendAgain();
      this.draw();
    });
    frame.i18n.subscribe(() => this.draw());
    line.open();
    if (this.hasParts) {
      frame.prefetch();
      this.loadBoard();
    }
    keepLinksInClass(root);
    setInterval(() => this.dependsOnTime && this.draw(), 1000);
    setTimeout(() => this.loadPractice(), PRELOAD_FROM + Math.random() * (PRELOAD_UNTIL - PRELOAD_FROM));
  }

  onChange() {
    const {ctx, frame, line, model} = this;
    if (!model.everybody) return;
    if (model.you?.merged) this.changeSeat();
    else if (model.everybody.room !== frame.page.room) this.changeRoom();
    else if (!this.stage && ctx === frame.ctx) this.enterRoom(ctx);
    if (model.question?.practice) this.loadPractice();
    if (role === 'student' && model.you?.removed) line.become('failed');
    this.draw();
  }

  /** The lead has merged this seat into another, which the same cookie opens. */
  changeSeat() {
    this.model.forgetSeat();
    this.view.forgetSeat?.();
    this.line.reopen();
    this.changeRoom();
  }

  async changeRoom() {
    this.stage = null;
    this.view.leaveRoom?.();
    const ctx = await this.frame.replace(this.model.everybody.room);
    if (ctx) this.enterRoom(ctx);
  }

  /** @param {import('../../types.js').Ctx} ctx of a room that has been mounted */
  enterRoom(ctx) {
    this.ctx = ctx;
    if (ctx.story) ctx.story.policy = classPolicy(ctx, role, this);
    this.stage = new ClassStage(this);
    this.stage.start();
    this.view.enterRoom?.();
    this.draw();
  }

  async loadBoard() {
    const {Board} = await import('./board.js');
    this.board ??= new Board(this);
    this.draw();
  }

  loadPractice() {
    this.practiceLoading ??= import('./practice/round.js')
      .then(({Practice}) => Practice.load(this))
      .then(
        practice => {
          this.practice = practice;
          this.draw();
        },
        () => {
          this.practiceLoading = null; // offline: tried again with the next message
        },
      );
  }

  /** @returns {import('./follow.js').Follower|undefined} */
  get follower() {
    return this.stage?.follower;
  }

  /** @returns {string} */
  get predictionPhase() {
    return this.stage?.predictionPhase ?? '';
  }

  /** Whether a command of the driver's leaves something prepared, to which the class will return. */
  get hasDetours() {
    const {ended, plan, plays} = this.model.everybody;
    return Boolean(plan) && !ended && !plays;
  }

  /** A student explores on this page, or it watches one who does. */
  get showsOwnCluster() {
    return Boolean(this.follower && (this.follower.exploring || this.ctx.store.isPrivate));
  }

  /** Whether the page can change without a message: it has a clock, or waits for the lead to come back. */
  get dependsOnTime() {
    const {question, lead, ended} = this.model.everybody ?? {};
    return this.hasParts || question?.phase === 'closed' || (lead === false && !ended);
  }

  /** The room as it stands now, wherever this page looks. */
  head() {
    return this.ctx.store.viewAt(this.ctx.store.head);
  }

  draw() {
    if (this.scheduled) return;
    this.scheduled = true;
    queueMicrotask(() => {
      this.scheduled = false;
      this.drawNow();
      if (this.model.everybody && !this.isOut()) this.view.speak?.();
    });
  }

  drawNow() {
    if (this.model.awaitsLecture && this.line.state === 'open') return;
    keepingFocus(root, () => {
      this.practice?.update();
      render(this.template(), root);
      const isDirected = Boolean(this.stage) || this.isOut();
      document.body.classList.toggle('informed', isDirected);
      if (isDirected) document.body.classList.remove('undirected');
      if (!this.model.everybody) return;
      this.trial.watch();
      this.stage?.draw();
      this.board?.draw();
      this.applyLayout();
      document.body.dataset.prediction = this.predictionPhase;
      this.view.fit?.();
      this.view.turns?.look();
    });
  }

  /** @returns {ReturnType<typeof layoutOf>} */
  get layout() {
    const {model, stage, showsOwnCluster} = this;
    return layoutOf(model, {
      showsOwnCluster,
      isExploring: Boolean(stage?.follower.exploring),
      isStoryUntold: Boolean(stage?.isStoryUntold),
      hasStory: Boolean(this.ctx.store.transport.story),
      hasScript: Boolean(model.everybody.plan?.run && stage?.script?.ownsCaption),
    });
  }

  applyLayout() {
    const {body} = document;
    for (const [name, isOn] of Object.entries(this.layout)) body.classList.toggle(name, isOn);
    body.toggleAttribute('data-lesson', Boolean(this.model.screen.hasLesson));
  }

  template() {
    return html`${this.state()}${this.driverHint()}${this.isOut() ? this.departureNote() : this.view.template()}`;
  }

  /** Tells a driving student whose turn it is. */
  driverHint() {
    const {ctx, model} = this;
    if (!showsControls(model) || model.everybody.ended || this.showsOwnCluster) return nothing;
    const inStory = model.everybody.lead ? 'class.driver.waits' : 'class.driver.alone';
    return html`<div class="k-note k-turn" data-announce="story">${ctx.i18n.t(ctx.store.transport.story?.holds ? inStory : 'class.driver.tap')}</div>`;
  }

  isOut() {
    return this.model.deleted || Boolean(this.model.you?.removed) || this.line.state === 'failed';
  }

  /** Only the lead can act on the server's trouble. Students learn if their answers are at risk, and a wall only that it is stale. */
  state() {
    const {line} = this;
    const isOpen = line.state === 'open';
    let key = line.state === 'reconnecting' ? 'class.offline' : '';
    if (isOpen && !line.kept && role !== 'projector') key = 'class.unkept';
    else if (isOpen && line.lacksSockets && role === 'lead') key = 'class.fallback';
    return key ? html`<p class="k-line" data-announce>${this.ctx.i18n.t(key)}</p>` : nothing;
  }

  departureNote() {
    const {t} = this.ctx.i18n;
    const {error} = this.line;
    const said = this.model.deleted
      ? t('class.after.deleted')
      : this.model.you?.removed
        ? this.ctx.actions.explain({code: 'class-removed'})
        : error
          ? this.problem || this.ctx.actions.explain(error)
          : t('class.gone');
    return html`<section class="card k-card"><p class="k-question" data-announce>${said}</p>${role === 'student' && !this.model.deleted ? html`<a class="button primary" href=${`${BASE}/join${this.model.you?.removed ? '' : `?id=${id}`}`}>${t('join.again')}</a>` : nothing}</section>`;
  }

  /** @param {string} type @param {Record<string, any>} [fields] @returns {Promise<boolean>} whether it was taken */
  say(type, fields = {}) {
    return this.reportErrors(this.line.say(type, fields));
  }

  /** What came of it is said until the next answer. @param {string} way @param {number} [message] */
  async act(way, message) {
    this.verdict = null;
    await this.reportErrors(
      this.line.act(way, message).then(({verdict}) => {
        this.verdict = verdict ? {...verdict, node: this.model.you?.node} : null;
      }),
    );
    this.draw();
  }

  /** Lets the page wait for a press's work. @param {() => unknown} work @returns {Promise<boolean>} whether it has succeeded */
  during(work) {
    return this.reportErrors(this.ctx.playhead.activity.during(work));
  }

  /** @param {Promise<unknown>|undefined} request */
  async reportErrors(request) {
    try {
      await request;
      return true;
    } catch (error) {
      this.ctx.actions.notice(this.ctx.actions.explain(error));
      return false;
    }
  }

  /** An answer that finds no connection is sent when there is one again, if it is still asked for.
   * @param {string|Record<string, string[]>} value a practice question takes a response */
  async answer(value) {
    const {ctx, line, model} = this;
    if (!model.question) return;
    const {id: question, round} = model.question;
    /** @type {typeof this.unsent} */ let own = null;
    const keep = () => {
      this.unsent = own = {question, round, value};
      this.draw();
    };
    this.unsent = null;
    const late = setTimeout(keep, LATE);
    try {
      await (typeof value === 'string'
        ? line.say('answer', {question, value})
        : line.say('respond', {question, response: value}));
      if (this.unsent === own) this.unsent = null;
    } catch (error) {
      if (/** @type {any} */ (error).code === 'offline') keep();
      else ctx.actions.notice(ctx.actions.explain(error));
    }
    clearTimeout(late);
  }

  /** The answer to the present question that the server has not heard. */
  get answerToSend() {
    const {
      unsent,
      model: {question},
    } = this;
    return unsent && question?.id === unsent.question && question.round === unsent.round ? unsent.value : '';
  }

  /** That answer, while it can still be sent. */
  get waiting() {
    return this.model.question?.phase === 'open' ? this.answerToSend : '';
  }

  /** That answer, once it is too late for it. */
  get missed() {
    return this.waiting ? '' : this.answerToSend;
  }

  sendAgain() {
    if (this.waiting) this.answer(this.waiting);
  }

  /** A tap on the stage is the answer, where a node or a message is asked for. @param {string} kind @param {string} id */
  answerByTap(kind, id) {
    const q = this.model.question;
    if (role !== 'student' || q?.kind !== kind || q.phase !== 'open' || (kind === 'message' && !(id in q.messages)))
      return false;
    this.answer(id);
    this.ctx.selection.set({node: '', message: 0}); // the card shows the answer
    return true;
  }

  async forget() {
    await this.reportErrors(fetchJson(`/api/classes/${id}/delete`, {method: 'POST', body: '{}'}));
  }
}
