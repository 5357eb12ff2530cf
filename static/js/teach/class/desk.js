/** What the parts of a class's page share: the class as the server has it, and what this browser says to it. */

import {BASE, entitle} from '../../core/base.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {isShortcut} from '../../core/keys.js';
import {explained, unconcluded, uncounted} from '../../figure/unconcluded.js';
import {focusOn, isWriting, keepingFocus} from '../focus.js';
import {Agenda} from './agenda.js';
import {offerOnlyMoves} from '../../learn/lesson/narrowed.js';
import {Trial} from './challenge.js';
import {awaitDetourStories, followCommands} from './detour.js';
import {Follower, Guide} from './follow.js';
import {ClassLine} from './line.js';
import {nameOf} from './model.js';
import {ScriptCaption} from './scriptcaption.js';

/** In ms: an answer that takes longer is shown as one that still has to be sent. */
const LATE = 2000;
/** In ms: a page fetches what practice needs between these times after its start, so that not all phones do when it begins. */
const [PRELOAD_FROM, PRELOAD_UNTIL] = [10_000, 40_000];

const {
  class: id = '',
  seat: role = 'student',
  join = '',
  days = '',
  lesson = '',
  planned = '',
  room = '',
} = document.body.dataset;
const root = /** @type {HTMLElement} */ (document.getElementById('class'));

/** The page is loaded again when the class goes to another room, which loses the focus. */
const wasReloaded = () =>
  /** @type {PerformanceNavigationTiming|undefined} */ (performance.getEntriesByType('navigation')[0])?.type ===
  'reload';

/** @typedef {{link: string, problem: string}} Arrival the lead's private link, or why a personal link was refused */

/** The lead's, a student's or the wall's part of the page.
 * @typedef {{template(): ReturnType<typeof html>|typeof nothing, turns?: import('./turns.js').Turns, stepper?: import('./stepper.js').Stepper, fit?(): void, speak?(): void, goOn?(): void, goBack?(): void}} PageView */
/** @typedef {{new (desk: Desk): PageView, Agenda?: typeof Agenda}} ViewClass */

/** What the page's parts share. */
export class Desk {
  /** @param {import('../../types.js').Ctx} ctx @param {Arrival} arrival @param {ViewClass} View */
  constructor(ctx, {link, problem}, View) {
    this.ctx = ctx;
    this.root = root;
    this.join = join;
    this.days = days;
    this.id = id;
    this.lesson = lesson;
    this.link = link;
    this.problem = problem;
    /** Where the class has a plan. @type {import('./board.js').Board|null} */ this.board = null;
    /** @type {import('./practice/round.js').Practice|null} */ this.practice = null;
    /** @type {Promise<void>|null} */ this.practiceLoading = null;
    /** Where the room has a script. @type {ScriptCaption|null} */ this.script = null;
    this.line = new ClassLine({id, role, lang: () => ctx.i18n.lang()});
    this.model = this.line.model;
    /** @type {Follower|null} */ this.follower = null;
    /** Where the class is held on a lesson. @type {import('./lessonview.js').LessonView|null} */ this.lessonView =
      null;
    /** @type {any} */ this.verdict = null;
    this.trial = new Trial(this, id);
    this.agenda = new (View.Agenda ?? Agenda)(this);
    this.view = new View(this);
    this.scheduled = false;
    this.moving = false;
    /** What the stage hides. */
    this.hidden = '';
    /** The vote that is open. */
    this.vote = '';
    /** The step of the lesson at which the class is. */
    this.at = '';
    this.model.subscribe(what => this.onChange(what));
    /** @type {{question: string, round: number, value: string|Record<string, string[]>}|null} */ this.unsent = null;
    this.line.subscribe(state => {
      if (state === 'open') this.sendAgain();
      this.draw();
    });
    ctx.i18n.subscribe(() => this.draw());
    ctx.store.subscribe(what => {
      document.body.classList.toggle('untold', this.isStoryUntold);
      document.body.classList.toggle('scripted-run', this.isRunScripted);
      this.chooseLens();
      if (what === 'snapshot') this.draw();
    });
  }

  /** The story of an action has not got past its first sentence, so the class may still predict its end. */
  get isStoryUntold() {
    const {story} = this.ctx.store.transport;
    if (!story?.holds || this.showsOwnCluster) return false;
    return !story.steps.length || (story.steps.length === 1 && story.count > 1 && story.origin?.actions.length !== 0);
  }

  /** @param {string} what */
  onChange(what) {
    if (what === 'class') {
      if (this.model.everybody.room !== room) return this.move();
      this.standStill();
      this.name();
      if (this.model.question?.practice) this.loadPractice();
    }
    const {place} = this.model;
    if (what === 'place' && place) {
      if (role === 'lead') this.course?.resume(place);
      this.lessonView?.draw(); // the place decides the beat
      if (place.step === this.at) return; // it comes many times a second while somebody drags
      this.at = place.step;
    }
    if (this.model.you?.merged) return this.move(); // its cookie opens the other seat now
    if (role === 'student' && this.model.you?.removed) this.line.become('failed');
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

  /** Whoever drives lets the run stand while people answer: else it gives the answer away. */
  standStill() {
    const {ctx, model} = this;
    const {id: asked = '', phase, round} = model.everybody.question ?? {};
    const vote = phase === 'open' ? `${asked} ${round}` : '';
    if (vote && vote !== this.vote && model.guides && ctx.playhead.playing) ctx.actions.run('time.toggle');
    if (vote && vote !== this.vote) this.course?.player?.send({type: 'pause'}); // nor does the next beat begin
    this.vote = vote;
  }

  /** The class is held in another room from now on, or the seat is another. A crowd of phones does not come all at once. */
  move() {
    if (this.moving) return;
    this.moving = true;
    document.body.classList.add('moving');
    const patience = role === 'student' ? Math.random() * this.model.everybody.here * 5 : 0;
    const go = () => {
      if (isWriting()) setTimeout(go, 500);
      else location.reload();
    };
    setTimeout(go, patience);
  }

  /** On every stage a node that is played is called after its player. */
  name() {
    const {ctx, model} = this;
    const {players: played, teams} = model.everybody;
    const players = Object.fromEntries(
      Object.entries(played).map(([node, person]) => [
        node,
        teams ? ctx.i18n.t('class.team', {count: teams[node] ?? 0}) : nameOf(person, ctx.i18n),
      ]),
    );
    if (JSON.stringify(players) === JSON.stringify(ctx.players ?? {})) return;
    ctx.players = players;
    ctx.playhead.changed({all: true});
  }

  /** The lesson. */
  get course() {
    return this.lessonView?.course ?? null;
  }

  /** A student explores on this page, or it watches one who does. */
  get showsOwnCluster() {
    return Boolean(this.follower?.exploring) || this.ctx.store.isPrivate;
  }

  /** Whether the page can change without a message: it has a clock, or waits for the lead to come back. */
  get dependsOnTime() {
    const {question, lead, ended} = this.model.everybody ?? {};
    return Boolean(planned) || question?.phase === 'closed' || (lead === false && !ended);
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
      keepingFocus(root, () => this.drawNow());
      if (this.model.everybody && !this.isOut()) this.view.speak?.();
    });
  }

  drawNow() {
    this.practice?.update();
    render(this.template(), root);
    this.trial.watch();
    this.lessonView?.draw();
    this.chooseLens();
    this.script?.follow(this.model.everybody ?? {});
    this.board?.draw();
    const {body} = document;
    const {everybody, question} = this.model;
    if (everybody) body.classList.toggle('no-cluster', !everybody.cluster && !this.showsOwnCluster);
    body.classList.toggle('informed', Boolean(everybody) || this.isOut());
    if (this.isOut() || (everybody && (!lesson || this.course?.isLoaded))) body.classList.remove('arriving');
    const isAboutToAsk = !question && everybody?.plan?.kind === 'question' && !everybody.detour && !everybody.ended;
    body.classList.toggle(
      'guessing',
      question?.planned ? question.phase !== 'revealed' : isAboutToAsk && !this.showsOwnCluster,
    );
    body.classList.toggle('prepared', Boolean(question?.planned) && !this.showsOwnCluster);
    body.classList.toggle('predicting', Boolean(question?.predicts));
    body.dataset.prediction = this.predictionPhase;
    body.classList.toggle('explaining', Boolean(question?.explained) && !this.showsOwnCluster);
    const isStudentsTurn = ['voices', 'explore'].includes(everybody?.plan?.kind ?? '') && !everybody.detour;
    body.classList.toggle('students-turn', isStudentsTurn && !this.showsOwnCluster);
    body.classList.toggle('scripted-run', this.isRunScripted);
    body.classList.toggle('ended', Boolean(everybody?.ended));
    body.classList.toggle(
      'asking',
      Boolean(this.model.question) ||
        (role === 'projector' &&
          (Boolean(this.trial.step) ||
            ['explore', 'voices'].includes(this.agenda.plan?.kind ?? '') ||
            Boolean(this.model.everybody?.shared) ||
            Boolean(this.model.everybody?.teams || this.model.everybody?.ballots.length))),
    );
    body.classList.toggle('plays', Boolean(this.model.everybody?.plays));
    body.classList.toggle('exploring', Boolean(this.follower?.exploring) || this.model.drives);
    this.ctx.layers.needWhole(this.needsWholeFigure);
    this.view.fit?.();
    this.view.turns?.look();
  }

  /** The run of a plan's question has sentences of its own. Between two of them, no other one could be read. */
  get isRunScripted() {
    const {question, everybody} = this.model;
    return Boolean(question?.planned && everybody.plan?.run && this.script?.ownsCaption) && !this.showsOwnCluster;
  }

  /** Unless a lesson directs the figure, a question may be about anything in it. So may playing a node, and exploring. */
  get needsWholeFigure() {
    const {question, everybody} = this.model;
    return Boolean((question && !question.predicts && !question.step) || everybody?.plays || this.follower?.exploring);
  }

  /** What has the attention in a prediction: the question, its reason, or the story that has gone on since. */
  get predictionPhase() {
    const {question} = this.model;
    if (!question?.predicts) return '';
    if (question.phase !== 'revealed') return 'question';
    return this.ctx.playhead.roomPlayer?.isAtFirstSentence && !this.showsOwnCluster ? 'reason' : 'story';
  }

  /** The card, the lens and the sentence change in one frame. */
  followPrediction() {
    if (this.predictionPhase !== document.body.dataset.prediction) keepingFocus(root, () => this.drawNow());
  }

  /** No stage shows what the lesson has not explained yet, nor the conclusion that a question asks for. A prediction's
   * reason is about the picture that was asked about, which stays until the story goes on. */
  chooseLens() {
    const {ctx, model, lessonView, course} = this;
    const taught = course?.steps.length ? lessonView?.taught : undefined;
    const {question: q} = model;
    const explains = this.predictionPhase === 'reason';
    const asks = q ? q.phase !== 'revealed' || explains : Boolean(lessonView?.asks);
    const mayAsk = this.isStoryUntold && !q?.predicts;
    const hidden = `${Boolean(taught)} ${course?.step?.plain} ${asks} ${explains} ${mayAsk}`;
    if (hidden === this.hidden) return;
    this.hidden = hidden;
    document.body.classList.toggle('unconcluded', asks);
    ctx.lenses.onStage = lens => {
      const less = taught?.(lens) ?? lens;
      return explains ? explained(less) : asks ? unconcluded(less) : mayAsk ? uncounted(less) : less;
    };
    ctx.playhead.changed({all: true});
  }

  template() {
    return html`${this.state()}${this.isOut() ? this.departureNote() : this.view.template()}`;
  }

  isOut() {
    return this.model.deleted || Boolean(this.model.you?.removed) || this.line.state === 'failed';
  }

  state() {
    const {t} = this.ctx.i18n;
    if (this.line.state === 'open' && !this.line.kept)
      return html`<p class="k-line" data-announce>${t('class.unkept')}</p>`;
    if (this.line.state === 'open' && this.line.usesHttp)
      return html`<p class="k-line" data-announce>${t('class.fallback')}</p>`;
    return this.line.state === 'reconnecting'
      ? html`<p class="k-line" data-announce>${t('class.offline')}</p>`
      : nothing;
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
  picked(kind, id) {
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

/** A page that follows does not move in time, and leaves those keys to the browser: people read with them. A student goes
 * out into a branch only by a button, and comes back by a button or B.
 * @param {import('../../types.js').Ctx} ctx @param {Desk} desk */
function letExplore({actions}, desk) {
  const fork = actions.get('branch.fork');
  if (role === 'student' && fork) Object.assign(fork, {label: 'class.plan.explore', shortcut: ''});
  const isLocked = (/** @type {import('../../types.js').Action|undefined} */ action) =>
    action?.group === 'time' && role !== 'lead' && !desk.model.drives && !desk.follower?.exploring;
  const [run, forKey] = [actions.run.bind(actions), actions.forKey.bind(actions)];
  actions.forKey = e => (isLocked(forKey(e)) ? undefined : forKey(e));
  actions.run = async (action, target) => {
    const {follower} = desk;
    if (action === 'branch.fork' && follower && role === 'student' && !desk.model.drives)
      return follower.isAlone ? follower.returnToLead() : follower.explore(desk.trial.start);
    return isLocked(actions.get(action)) ? undefined : run(action, target);
  };
  addEventListener(
    'keydown',
    e => {
      if (!desk.follower?.exploring || e.key.toLowerCase() !== 'b' || !isShortcut(e)) return;
      e.preventDefault(); // in a room this key goes to the moment before
      desk.follower.returnToLead();
    },
    {capture: true},
  );
}

/** @param {import('../../types.js').Ctx} ctx @param {Desk} desk */
function answerByTap(ctx, desk) {
  offerOnlyMoves(ctx, () => (desk.follower?.exploring && desk.trial.start ? desk.trial.step?.challenge : null));
  const {node, message} = ctx.dialogs;
  ctx.asksForNode = () => desk.model.question?.kind === 'node' && desk.model.question.phase === 'open';
  ctx.dialogs.node = (/** @type {string} */ name, /** @type {any} */ spot) =>
    desk.picked('node', name) || node(name, spot);
  ctx.dialogs.message = (/** @type {number} */ number, /** @type {any} */ spot) =>
    desk.picked('message', String(number)) || message(number, spot);
}

/** Puts the class around a room that has started. @param {import('../../types.js').Ctx} ctx @param {Arrival} arrival @param {ViewClass} View
 * @param {typeof import('./lessonview.js').LessonView|null} LessonView where the class is held on a lesson */
export async function beginClass(ctx, arrival, View, LessonView) {
  if (role === 'projector') ctx.page.theme = 'projector'; // whatever this browser likes elsewhere
  const desk = new Desk(ctx, arrival, View);
  entitle(ctx.i18n.t('class.title'));
  if (LessonView) {
    desk.lessonView = new LessonView(desk);
    const {course, spotlight} = desk.lessonView;
    desk.model.course = course;
    if (role === 'lead') {
      const [{StagePlayer}] = await Promise.all([
        import('../../figure/story/stage-player.js'),
        course.load().catch(() => {}),
      ]);
      course.player = new StagePlayer(ctx, {pace: () => ctx.story?.pace ?? 'wait', onChange: () => desk.draw()});
      course.current ||= course.reached;
    } else
      desk.line.subscribe(state => {
        const draw = () => desk.draw();
        if (state === 'open') course.load().then(draw, draw);
      });
    ctx.playhead.addView(desk.lessonView);
    ctx.playhead.addView(spotlight);
  }
  if (ctx.store.room.config.scenario) desk.script = new ScriptCaption(ctx);
  if (planned) {
    import('./board.js').then(({Board}) => {
      desk.board ??= new Board(desk);
      desk.draw();
    });
    if (role === 'lead') /** @type {import('./leadagenda.js').LeadAgenda} */ (desk.agenda).load().catch(() => {});
  }
  setInterval(() => desk.dependsOnTime && desk.draw(), 1000);
  setTimeout(() => desk.loadPractice(), PRELOAD_FROM + Math.random() * (PRELOAD_UNTIL - PRELOAD_FROM));
  const guide = role === 'projector' ? null : new Guide(ctx, desk.line, () => desk.model.step);
  if (role === 'lead') ctx.playhead.addView({draw: (_, changed) => (changed.speech || changed.all) && desk.draw()}); // what the next press does
  desk.follower = new Follower(ctx, desk.line, guide, () => desk.draw());
  desk.line.open();
  followCommands(desk);
  awaitDetourStories(desk);
  letExplore(ctx, desk);
  answerByTap(ctx, desk);
  ctx.playhead.addView({everyFrame: true, draw: () => desk.followPrediction()}, true);
  // The inboxes of nodes that are played follow the room: of one's own, and of those whose answers one predicts.
  ctx.playhead.addView({draw: () => role === 'student' && desk.model.everybody?.plays && desk.draw()});
  if (wasReloaded() && role !== 'projector' && document.activeElement === document.body) focusOn(root);
  desk.draw();
}
