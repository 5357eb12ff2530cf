/** The lead's page: the question that is asked, questions to ask, who is here, hands, and what is left afterwards. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {focusOn} from '../focus.js';
import {downloads, endButton, homework, rankedQuestions, waysOut} from './afterwards.js';
import {wordElements} from './steps.js';
import {Clicker} from './clicker.js';
import {endDetour} from './detour.js';
import {PrivateLink} from './link.js';
import {grid} from './grid.js';
import {onTheirWay} from './flying.js';
import {freeAnswers} from './freeanswers.js';
import {badge, hands} from './hands.js';
import {joining, strays} from './joining.js';
import {LeadAgenda} from './leadagenda.js';
import {leadLines} from './leadspeech.js';
import {moderationButton} from './moderation.js';
import {slowdown, stillWorking, unlessWorking, workingNote} from './moretime.js';
import {answerCount, explanation, questionText, results} from './question.js';
import {PracticeChooser} from './practice/chooser.js';
import {askAgain, revealLabel, revealWarning, truthForm, warningOf} from './reveal.js';
import {Predicting} from './predicting.js';
import {Roster} from './roster.js';
import {Speech} from './speech.js';
import {Stepper} from './stepper.js';
import {nodesVotes} from './teams.js';

/** @import {Person, Question, Says, Step} from './wire.js' */
/** @import {Desk} from './desk.js' */
export {beginClass} from './desk.js';

const SLOW = 1 / 200; // virtual per wall, while people are nodes
const KINDS = ['choices', 'node', 'message', 'number', 'text'];
const isWide = () => matchMedia('(min-width: 1200px)').matches;

export class LeadView {
  static Agenda = LeadAgenda;

  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = /** @type {Desk & {agenda: LeadAgenda}} */ (desk);
    this.stepper = new Stepper(this);
    this.remote = new Clicker(desk);
    this.predicting = new Predicting(desk);
    this.kind = 'choices';
    this.open = '';
    this.sure = '';
    /** The vote of which the lead has been told that most have not answered. */
    this.warnedOf = '';
    /** The `position` at which the lead was told that students with more time are working. */
    this.heldAt = '';
    this.speech = new Speech();
    this.copyLabel = 'class.invite.copy';
    this.chooser = new PracticeChooser(this);
    this.roster = new Roster(desk, this);
    if (document.body.dataset.scores) this.roster.watchScores();
    /** Whether the class is shown as a grid; until the lead chooses, on a wide screen once it has ended.
     * @type {boolean|null} */
    this.grid = null;
    this.link = new PrivateLink(desk, desk.link);
    /** The personal link of the student whose row is open. @type {import('./seatlink.js').SeatLink|null} */ this.seatLink =
      null;
    /** @type {any} */ this.dialog = null;
    /** Those of all lessons of the class. @type {any[]} */ this.challenges = [];
    /** The step, question and part at which the column was last scrolled to its top. */
    this.position = '';
    fetchJson(`/api/classes/${desk.id}/challenges`).then(
      challenges => {
        this.challenges = challenges;
        desk.draw();
      },
      () => {}, // the page says why it cannot lead
    );
  }

  template() {
    const e = this.desk.model.everybody;
    if (!e) return nothing;
    const showsGrid = this.grid ?? (e.ended && this.desk.model.lead.roster.length > 0 && isWide());
    document.body.classList.toggle('quiet-desk', this.isQuiet);
    return html`${badge(this)}${this.detail(() => waysOut(this))}${e.ended ? this.afterClass() : this.duringClass(e)}
      ${this.isQuiet ? this.quietWaysOut() : nothing}${this.detail(() => downloads(this))}${showsGrid ? grid(this) : nothing}`;
  }

  /** The class can be ended whenever no answer is awaited. */
  quietWaysOut() {
    if (!this.stepper.coming) return waysOut(this);
    const {phase = 'revealed'} = this.desk.model.question ?? {};
    return phase !== 'revealed' ? nothing : html`<p class="k-row k-end">${endButton(this)}</p>`;
  }

  /** During a lecture, the desk has only what the lecture needs. The rest comes with *Details*. */
  get isQuiet() {
    const {ctx, model} = this.desk;
    const {waits, ended, plays} = model.everybody;
    return !ctx.layers.hasDetails && !waits && !ended && !plays;
  }

  /** A part that the quiet desk leaves out. @param {() => unknown} part */
  detail(part) {
    return this.isQuiet ? nothing : part();
  }

  speak() {
    this.speech.say(leadLines(this.desk));
    this.remote.tellWall(this.whyNotMoved);
    this.remote.deliver();
  }

  /** The key of the text that says why the last press has not moved the class, or ''. */
  get whyNotMoved() {
    const {question, everybody} = this.desk.model;
    if (everybody.ended) return '';
    if (question && question.phase !== 'revealed') return warningOf(this, question);
    return this.stepper.lastAt === this.position && !this.stepper.coming ? 'class.plan.last' : '';
  }

  goOn() {
    return this.stepper.goOn();
  }

  goBack() {
    return this.stepper.goBack();
  }

  /** The current step comes first, and how to join only while people do. @param {Says['class']} e */
  duringClass(e) {
    const {desk} = this;
    const isLinkFirst = e.waits || this.link.qr;
    const isPlanFirst = e.question?.planned && !this.isQuiet; // it has the button that goes on, and the answers may be long
    const plan = desk.agenda.template(
      this.button.bind(this),
      this.stepper.isDone,
      move => unlessWorking(this, move),
      this.isQuiet,
    );
    this.scrollToCurrentStep();
    const last =
      this.whyNotMoved === 'class.plan.last'
        ? html`<p class="k-line" data-announce>${desk.ctx.i18n.t('class.plan.last')}</p>`
        : nothing;
    return html`${last}${isLinkFirst ? this.link.template() : nothing}${this.clicker()}${this.noPrediction()}${e.question && e.question.phase !== 'revealed' ? nothing : workingNote(this)}${e.waits ? joining(this) : nothing}
      ${e.detour ? this.detour() : this.lesson()}${isPlanFirst ? plan : nothing}${this.question()}${nodesVotes(desk)}
      ${this.isQuiet ? hands(this) : nothing}${isPlanFirst ? nothing : plan}${strays(this)}${e.waits ? nothing : joining(this)}${this.ask()}
      ${this.detail(() => [hands(this), isLinkFirst ? nothing : this.link.template(), this.roster.template(), this.controls(e), rankedQuestions(this)])}`;
  }

  afterClass() {
    this.scrollToCurrentStep();
    return html`${this.link.template()}${homework(this)}${hands(this)}${rankedQuestions(this)}${this.roster.template()}`;
  }

  /** Whenever the class moves on. */
  scrollToCurrentStep() {
    const {agenda, course, model, root} = this.desk;
    const {detour, ended} = model.everybody;
    const position = [agenda.plan?.at, course?.current, model.question?.id, Boolean(detour), ended].join();
    if (position !== this.position) root.scrollTo(0, 0);
    this.position = position;
  }

  /** @param {boolean} on */
  async showGrid(on) {
    this.grid = on;
    this.desk.draw();
    await null; // until it has been drawn
    focusOn(this.desk.root.querySelector(on ? '#k-grid' : '.k-show-grid'));
  }

  detour() {
    const {t} = this.desk.ctx.i18n;
    const {coming, returnLabel} = this.stepper;
    const isNext = this.isQuiet && coming?.[0] === returnLabel;
    return html`<section class="card k-card k-lesson k-detour" aria-labelledby="k-detour"><div class="k-head"><h2 id="k-detour">${t('class.detour')}</h2>
      ${isNext ? nothing : this.button(returnLabel, () => this.stepper.once(() => endDetour(this.desk)), this.isQuiet ? '' : 'primary')}</div>
      ${this.detail(() => html`<p class="k-note">${t('class.detour.text')}</p>`)}</section>`;
  }

  /** @param {string} key @param {() => any} run @param {string} [style] @param {boolean} [off] */
  button(key, run, style = '', off = false) {
    return html`<button type="button" class="button ${style}" aria-disabled=${off ? 'true' : nothing} @click=${off ? nothing : run}>${this.desk.ctx.i18n.t(key)}</button>`;
  }

  /** A link and a frame for a page of the course. */
  async share() {
    const e = this.desk.model.everybody;
    const {i18n} = this.desk.ctx;
    const [{makeDialog}, {agendaSource}] = await Promise.all([
      import('../../pages/share/dialog.js'),
      import('../../pages/share/sources.js'),
    ]);
    this.dialog ??= await makeDialog(i18n);
    await this.dialog.open(agendaSource('class', e.id, e.title[i18n.lang()], `/join?id=${e.id}`));
  }

  /** A clicker's two keys as buttons. The second says what its next press does. With *Details*, the cards have buttons
   * of their own, except for a prediction, for the explanation of a plan's question, and on a phone. */
  clicker() {
    const {coming} = this.stepper;
    const back = this.isQuiet ? this.button('class.clicker.back', () => this.goBack()) : nothing;
    const isOff = coming?.[0] === 'class.story.coming';
    const next = coming ? this.button(coming[0], () => this.goOn(), 'primary', isOff) : nothing;
    const isPredicted = this.predicting.offered || this.desk.predictionPhase === 'reason';
    const isShown = this.isQuiet || isPredicted || (this.desk.model.question?.planned && this.stepper.mayExplain);
    return coming || isShown ? html`<div class="k-next ${isShown ? 'shown' : ''}">${back}${next}</div>` : nothing;
  }

  noPrediction() {
    const {ctx, model} = this.desk;
    if (model.question || !this.predicting.hasNone) return nothing;
    return html`<p class="k-note k-no-prediction" data-announce="story">${ctx.i18n.t('class.predict.unfair')}</p>`;
  }

  /** What is right is seen when the cluster runs on. @param {Question} q */
  runDecides(q) {
    return Boolean(q.step) || (this.desk.model.everybody.cluster && q.kind !== 'text' && !this.withAnswers(q)?.truth);
  }

  /** The question as only the lead has it. @param {Question} q */
  withAnswers(q) {
    return this.desk.model.lead.questions.find(asked => asked.id === q.id);
  }

  // -- the lesson --------------------------------------------------------------------------------------------

  lesson() {
    const {agenda, course, ctx, model} = this.desk;
    if (!course?.steps.length || !agenda.teaches) return nothing;
    const {t} = ctx.i18n;
    const {index, step, steps} = course;
    const hasMore = this.stepper.nextStep || (step && !this.stepper.isDone) || course.waits(model.question);
    const label = hasMore && !this.stepper.mayBegin && this.stepper.coming?.[0]; // *Begin* stands beside the code to join
    return html`<section class="card k-card k-lesson" aria-labelledby="k-lesson"><div class="k-head"><h2 id="k-lesson">${step ? t('class.step', {at: index + 1, of: steps.length}) : t('class.lesson')}</h2>
        ${this.detail(() => html`<span class="k-row">${index > 0 ? this.button('class.step.back', () => this.stepper.goToStep(steps[index - 1]), '', this.stepper.going) : nothing}${label ? this.button(label, () => this.goOn(), 'primary', this.stepper.going) : nothing}</span>`)}</div>
      ${step ? (model.question ? nothing : this.script(step)) : model.everybody.waits ? html`<p class="k-note">${t('class.lesson.text')}</p>` : nothing}</section>`;
  }

  /** @param {Question} [q] */
  askAgainButton(q) {
    return q ? this.button('class.ask.reopen', () => this.stepper.once(() => askAgain(this, q))) : nothing;
  }

  /** @param {Step|null} [step] */
  notes(step) {
    const {course, ctx} = this.desk;
    const notes = step && course?.words(step.notes);
    return notes ? html`<p class="k-note k-notes"><b>${ctx.i18n.t('class.notes')}</b> ${notes}</p>` : nothing;
  }

  /** What the lead says and does in a step. @param {Step} step */
  script(step) {
    const {course} = this.desk;
    const captions = () =>
      [step, ...step.beats].map(({caption}) => html`<p>${wordElements(course?.words(caption) ?? null)}</p>`);
    const again = () =>
      html`<div class="k-row">${this.askAgainButton(this.stepper.askedIn(step))}${step.start.time === step.end.time ? nothing : this.button('class.step.play', () => this.stepper.play(step))}</div>`;
    return html`${this.detail(captions)}${this.notes(step)}${step.challenge ? this.challenge(step) : nothing}${this.detail(again)}`;
  }

  /** It waits on the students' pages as soon as the step has been played. @param {Step} step */
  challenge(step) {
    const {course, ctx, model} = this.desk;
    const {t} = ctx.i18n;
    return html`<p><b>${t('class.challenge.task')}</b>${ctx.i18n.gap}${course?.task(step)}</p><p class="k-note">${t('class.challenge.count', model.solvedCount(step.id))}</p>`;
  }

  // -- questions ---------------------------------------------------------------------------------------------

  question() {
    const {agenda, course, model, ctx} = this.desk;
    const q = model.question;
    if (!q) return nothing;
    if (q.practice) return this.desk.practice?.leadCard(this) ?? nothing;
    const known = this.withAnswers(q);
    const step = agenda.teaches && !model.everybody.detour ? course?.step : null;
    const revealed = q.phase === 'revealed';
    return html`<section class="card k-card k-asked">${questionText(q, ctx.i18n)}
      ${revealed ? nothing : answerCount(q, ctx.i18n)}${revealWarning(this, q)}
      <div class="k-row">
        ${this.detail(() => (revealed ? this.askAgainButton(q) : this.revealButtons(q)))}
        ${this.detail(() => (q.phase === 'open' ? this.button('class.ask.close', () => this.desk.say('close')) : nothing))}
        ${q.round === 1 && !revealed ? this.button('class.ask.again', () => this.desk.say('again')) : nothing}
        ${q.planned || (this.isQuiet && q.step) ? nothing : this.button('class.ask.dismiss', () => this.stepper.dismiss())}
        ${revealed && q.step && step && !course?.waits(q) && !this.isQuiet ? this.button('class.step.play', () => this.stepper.play(step)) : nothing}
      </div>
      ${this.notes(step)}
      ${known?.kind === 'text' ? html`${explanation(q)}${freeAnswers(this.desk, known)}` : known ? this.answers({...known, text: q.text, choices: q.choices, reveal: q.reveal, outcome: q.outcome}, revealed) : nothing}
      ${truthForm(this.desk, q, known)}</section>`;
  }

  /** The scenario of a plan's question always plays: the answer describes its end. A prediction's story waits until
   * the reason has been read. @param {Question} q */
  revealButtons(q) {
    const {agenda, model} = this.desk;
    const hasScenario = q.planned && agenda.plan?.run;
    return html`${this.button(revealLabel(this, q), () => this.reveal(), 'primary')}
      ${model.everybody.cluster && !hasScenario && !q.predicts ? this.button('class.ask.play', () => this.reveal(true)) : nothing}`;
  }

  /** Many a lead's screen is on the wall as well: before the reveal, how the class answers is there to be opened. @param {Question} q @param {boolean} revealed */
  answers(q, revealed) {
    const {i18n} = this.desk.ctx;
    return revealed
      ? results(q, i18n)
      : html`<details><summary>${i18n.t('class.ask.peek')}</summary>${results(q, i18n)}</details>`;
  }

  /** Only now does anybody's browser get the events that decide it. While students with more time are answering, the
   * first press only closes the vote for the others. @param {boolean} [play] */
  async reveal(play = false) {
    const {agenda, ctx, course, model} = this.desk;
    if (model.question?.phase === 'open' && stillWorking(this.desk).length) return void (await this.desk.say('close'));
    if (model.question?.predicts) return this.predicting.reveal();
    if (model.question?.planned && agenda.plan?.run) return void (await this.desk.reportErrors(agenda.revealWithRun()));
    const step = course?.steps.find(s => s.id === model.question?.step);
    if (step && !(await this.stepper.reach(step, true))) return;
    await this.desk.say('reveal');
    if (!play) return;
    if (step) course?.play(step);
    else if (!ctx.playhead.playing) ctx.actions.run('time.toggle');
  }

  ask() {
    const {agenda, course, ctx, model} = this.desk;
    const {t} = ctx.i18n;
    if (this.open === 'practice') return this.chooser.template();
    if (this.open !== 'ask' && this.isQuiet && model.question && model.question.phase !== 'revealed') return nothing;
    if (this.open !== 'ask')
      return html`<div class="k-row k-open">${this.button('class.ask', () => this.toggle('ask'), model.question || course?.steps.length || agenda.plan || this.stepper.mayBegin || this.isQuiet ? '' : 'primary')}
        ${this.detail(() => this.button('class.practice.open', () => this.chooser.open()))}</div>`;
    const send = async (/** @type {Event} */ e) => {
      e.preventDefault();
      const data = new FormData(/** @type {HTMLFormElement} */ (e.target));
      const choices =
        this.kind === 'choices'
          ? String(data.get('choices') ?? '')
              .split('\n')
              .map(line => line.trim())
              .filter(Boolean)
          : [];
      const messages = this.kind === 'message' ? await onTheirWay(this.desk) : {};
      if (!messages) return ctx.actions.notice(t('class.question.message.none'));
      if (await this.desk.say('ask', {kind: this.kind, text: String(data.get('text') ?? ''), choices, messages}))
        this.toggle('');
    };
    return html`<section class="card k-card"><form class="k-form" aria-label=${t('class.ask')} @submit=${send}>
      <div class="k-kinds" role="radiogroup" aria-label=${t('class.ask')}>${KINDS.map(
        kind =>
          html`<label><input type="radio" name="kind" value=${kind} .checked=${kind === this.kind} @change=${() => {
            this.kind = kind;
            this.desk.draw();
          }}><span>${t(`class.kind.${kind}`)}</span></label>`,
      )}</div>
      <label class="k-field"><span>${t('class.ask.text')}</span><textarea name="text" data-focus rows="2" maxlength="300" required></textarea></label>
      ${this.kind === 'choices' ? html`<label class="k-field"><span>${t('class.ask.choices')}</span><textarea name="choices" rows="4" required></textarea></label>` : nothing}
      <div class="k-row"><button class="button primary">${t('class.ask.send')}</button>${this.button('class.cancel', () => this.toggle(''))}</div></form></section>`;
  }

  /** @param {string} what */
  async toggle(what) {
    const closed = this.open;
    this.open = closed === what ? '' : what;
    this.seatLink = null;
    this.desk.draw();
    await null; // until it has been drawn
    const opener = ['ask', 'practice'].indexOf(closed);
    if (!this.open && opener >= 0)
      focusOn(this.desk.root.querySelector('.k-open')?.children[opener], {preventScroll: true});
  }

  // -- people ------------------------------------------------------------------------------------------------

  /** @param {Person} p */
  drives(p) {
    return this.desk.model.everybody.driver?.id === p.id;
  }

  // -- the class ---------------------------------------------------------------------------------------------

  /** @param {Says['class']} e */
  controls(e) {
    const {t} = this.desk.ctx.i18n;
    return html`<section class="card k-card k-row"><h2 class="hidden">${t('class.controls')}</h2>
      ${Object.keys(e.ways ?? {}).length ? html`${this.button(e.plays ? 'class.play.off' : 'class.play.on', () => this.letPlay(!e.plays))}${e.plays ? nothing : this.button('class.play.teams', () => this.letPlay(true, true))}` : nothing}
      ${this.button(e.locked ? 'class.unlock' : 'class.lock', () => this.desk.say('lock', {on: !e.locked}))}
      ${this.button(e.devices ? 'class.devices.off' : 'class.devices.on', () => this.desk.say('devices', {on: !e.devices}))}
      ${moderationButton(this)}
      ${this.button('class.link.new', () => this.link.renew())}
      ${e.plays ? html`<p class="k-note">${t('class.play.begin')}</p>` : nothing}</section>`;
  }

  /** The cluster runs, for a lesson lets it stand still; and four times slower than usual, for people take longer than
   * machines. The lead's slider changes that. @param {boolean} on @param {boolean} [teams] */
  async letPlay(on, teams = false) {
    const {playhead} = this.desk.ctx;
    if (!(await this.desk.say('play', {on, teams})) || !on) return;
    if (!playhead.following) playhead.follow();
    if (!playhead.mayDrive) return;
    const speed = SLOW / slowdown(this.desk);
    if (playhead.speed > speed) await this.desk.reportErrors(playhead.setSpeed(speed));
    if (!playhead.playing) await this.desk.reportErrors(playhead.play());
  }

  /** @param {string} key @param {() => any} run */
  ifSure(key, run) {
    const {t} = this.desk.ctx.i18n;
    if (this.sure !== key)
      return this.button(key, () => {
        this.sure = key;
        this.desk.draw();
      });
    const over = (/** @type {boolean} */ yes) => {
      this.sure = '';
      if (yes) run();
      this.desk.draw();
    };
    return html`<span class="k-sure"><span tabindex="-1" data-focus>${t(`${key}.sure`)}</span> ${this.button('class.yes', () => over(true), 'danger')}${this.button('class.cancel', () => over(false))}</span>`;
  }
}
