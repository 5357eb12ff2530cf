/** The lead's page: the question that is asked, questions to ask, who is here, hands, and what is left afterwards. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {focusOn} from '../focus.js';
import {AddToPlan} from './add-to-plan.js';
import {downloads, endButton, homework, rankedQuestions, waysOut} from './afterwards.js';
import {solutionCard, taskOf, wordElements} from './words.js';
import {DeskClicker} from './clicker.js';
import {inBrowser} from '../../core/keeping.js';
import {withWaitNotice} from '../../core/loading.js';
import {setupOf} from '../../learn/lesson/setup.js';
import {PrivateLink} from './link.js';
import {otherEnding} from './experiment.js';
import {grid} from './grid.js';
import {onTheirWay} from './flying.js';
import {freeAnswers} from './freeanswers.js';
import {badge, hands} from './hands.js';
import {deskLobby, joining, strays} from './joining.js';
import {letRun, pausedNote} from './pacing.js';
import {planCard} from './leadagenda.js';
import {leadLines} from './leadspeech.js';
import {connectTabs, placeLargeButtons} from './live-cluster.js';
import {MainButton} from './main-button.js';
import {moderationButton} from './moderation.js';
import {slowdown, workingNote} from './moretime.js';
import {answerCount, explanation, questionText, results} from './question.js';
import {PracticeChooser} from './practice/chooser.js';
import {revealWarning, truthForm} from './reveal.js';
import {Predicting} from './predicting.js';
import {preview} from './preview.js';
import {Rest} from './rest.js';
import {startStories} from './room-stories.js';
import {Roster} from './roster.js';
import {Speech} from './speech.js';
import {PressQueue} from './press-queue.js';
import {deskOffer, inStory} from './story-press.js';
import {nodesVotes} from './teams.js';

/** @import {Person, Question, Says, Step} from './wire.js' */
/** @import {Desk} from './desk.js' */
export {Desk} from './desk.js';

const SLOW = 1 / 200; // virtual per wall, while people are nodes
const KINDS = ['choices', 'node', 'message', 'number', 'text'];
const isWide = () => matchMedia('(min-width: 1200px)').matches;

export class LeadView {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.presses = new PressQueue(
      desk.line,
      way => inStory(this, way),
      key => desk.ctx.actions.notice(desk.ctx.i18n.t(key)),
    );
    this.addToPlan = new AddToPlan(this);
    this.mainButton = new MainButton(this);
    this.remote = new DeskClicker(desk);
    /** One for each room. @type {Predicting|null} */ this.predicting = null;
    /** Once a lecture has ended. @type {Rest|null} */ this.rest = null;
    this.isBusy = false;
    this.kind = 'choices';
    this.open = '';
    this.sure = '';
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
    this.scrolledAt = '';
    fetchJson(`/api/classes/${desk.id}/challenges`).then(
      challenges => {
        this.challenges = challenges;
        desk.draw();
      },
      () => {}, // the page says why it cannot lead
    );
  }

  leaveRoom() {
    placeLargeButtons(this.desk);
  }

  enterRoom() {
    const {desk} = this;
    const {ctx} = desk;
    inBrowser.write(`quorumscope.class.${ctx.store.room.id}`, desk.id); // the room's own page leads back here
    this.predicting = new Predicting(desk);
    startStories(desk);
    connectTabs(this);
    if (desk.hasParts) ctx.i18n.more('detour').catch(() => {}); // offline: the desk does without that line
    ctx.playhead.addView({
      draw: (_, {speech, all, hand, transport}) => (speech || all || hand || transport) && desk.draw(),
    });
  }

  template() {
    const e = this.desk.model.everybody;
    if (!e) return nothing;
    const showsGrid = this.grid ?? (e.ended && this.hasResults && isWide());
    document.body.classList.toggle('quiet-desk', this.isQuiet);
    const isOnlyLobby = e.waits && !e.ended && !e.detour && !this.desk.ctx.layers.hasDetails;
    document.body.classList.toggle('only-lobby', isOnlyLobby);
    if (isOnlyLobby) return html`${waysOut(this)}${deskLobby(this)}${hands(this)}${showsGrid ? grid(this) : nothing}`;
    return html`${badge(this)}${e.ended ? this.afterClass() : this.duringClass(e)}
      ${this.detail(() => downloads(this))}${showsGrid ? grid(this) : nothing}`;
  }

  /** Whether the grid of students has anything but their names. */
  get hasResults() {
    const {roster, questions} = this.desk.model.lead;
    return roster.length > 0 && questions.length + this.challenges.length > 0;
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
    this.goOnAtReadingPace();
  }

  /** @param {import('./press-queue.js').Way} way @param {string} [screen] the id to jump to, or the tab and the live cluster */
  async press(way, screen) {
    const {desk} = this;
    const poll = way === 'next' && desk.model.question?.phase !== 'revealed' && desk.model.question;
    const playsAfterwards = poll && this.runDecides(poll);
    desk.follower?.guide?.take();
    await desk.reportErrors(withWaitNotice(this.presses.press(way, screen)));
    if (playsAfterwards || (poll && desk.model.screen.runGoesOn)) this.playIfRevealed();
  }

  /** The key of the text that says what Next does, or '' if nothing follows. */
  get nextLabel() {
    const {action, key = ''} = deskOffer(this);
    return action === 'hands.other-ending' ? action : key;
  }

  /** A lead who has chosen reading pace needs no press between the sentences of a step. */
  goOnAtReadingPace() {
    const {ctx, line, model, stage} = this.desk;
    const isRead = stage?.player.hasStage && stage.player.isFinished && !stage.player.due;
    const isWanted = ctx.story?.pace !== 'wait' && model.screen.kind === 'sentence' && this.nextLabel === 'story.go';
    if (isRead && isWanted && line.state === 'open' && !this.presses.last) this.press('next');
  }

  /** Ignores a second click while the first one's request is on its way. @param {() => unknown} request */
  async once(request) {
    if (this.isBusy) return;
    this.isBusy = true;
    await Promise.allSettled([request()]);
    this.isBusy = false;
  }

  /** What changes with each press comes first. How to join is open only while people do. @param {Says['class']} e */
  duringClass(e) {
    const {desk, link} = this;
    this.scrollToCurrentStep();
    const last =
      e.warning === 'class.plan.last'
        ? html`<p class="k-line" data-announce>${desk.ctx.i18n.t('class.plan.last')}</p>`
        : nothing;
    const isImprovised = e.detour && desk.model.screen.kind !== 'experiment';
    const isVoting = e.question && e.question.phase !== 'revealed';
    return html`${this.clicker()}${e.waits ? waysOut(this) : nothing}${last}${link.qr ? link.template() : nothing}
      ${desk.ctx.playhead.arrangement ? nothing : pausedNote(this)}${e.waits ? nothing : preview(this)}${this.noPrediction()}${otherEnding(this)}${this.addToPlan.template()}
      ${isVoting ? nothing : workingNote(this)}${e.waits ? joining(this) : nothing}${isImprovised ? this.detour() : nothing}
      ${hands(this)}${strays(this)}${solutionCard(desk)}${this.question()}${nodesVotes(desk)}${isImprovised ? nothing : this.lesson()}
      <div class="k-foot">${planCard(this)}${this.ask()}${e.waits ? nothing : this.waysOutInFoot()}
        ${e.waits ? nothing : joining(this)}${this.roster.template()}</div>
      ${this.detail(() => [link.qr ? nothing : link.template(), this.controls(e), rankedQuestions(this)])}`;
  }

  /** The quiet desk offers the end whenever no answer is awaited. */
  waysOutInFoot() {
    if (!this.isQuiet || !this.nextLabel) return waysOut(this);
    const {phase = 'revealed'} = this.desk.model.question ?? {};
    return phase !== 'revealed' ? nothing : html`<p class="k-row k-end">${endButton(this)}</p>`;
  }

  afterClass() {
    this.scrollToCurrentStep();
    if (this.desk.hasParts) this.rest ??= new Rest(this);
    return html`${waysOut(this)}${this.rest?.template()}${this.link.template()}${homework(this)}${rankedQuestions(this)}${hands(this)}${this.roster.template()}`;
  }

  /** Whenever the class moves on. */
  scrollToCurrentStep() {
    const {agenda, model, root} = this.desk;
    const {detour, ended} = model.everybody;
    const position = [agenda.plan?.at, model.screen.step?.id, model.question?.id, Boolean(detour), ended].join();
    if (position !== this.scrolledAt) root.scrollTo(0, 0);
    this.scrolledAt = position;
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
    const returnLabel = this.desk.agenda.teaches ? 'class.detour.lesson' : 'class.detour.plan';
    const isNext = this.nextLabel === returnLabel;
    return html`<section class="card k-card k-lesson k-detour" aria-labelledby="k-detour"><div class="k-head"><h2 id="k-detour">${t('class.detour')}</h2>
      ${isNext ? nothing : this.button(returnLabel, () => this.press('return'))}</div>
      ${this.setup()}${this.detail(() => html`<p class="k-note">${t('class.detour.text')}</p>`)}</section>`;
  }

  /** What the lesson has staged, because that can decide how a detour ends. */
  setup() {
    const {ctx, agenda} = this.desk;
    const {t} = ctx.i18n;
    const {view} = ctx.playhead.shown;
    const phrases =
      view && agenda.teaches && ctx.i18n.has('detour.setup') && setupOf(ctx, view, []).join(t('detour.separator'));
    return phrases ? html`<p class="k-note k-setup">${t('detour.setup', {phrases})}</p>` : nothing;
  }

  /** @param {string|import('../../types.js').Sentence} words or their key @param {() => any} run @param {string} [style] @param {boolean} [off] */
  button(words, run, style = '', off = false) {
    const {key, params} = typeof words === 'string' ? {key: words, params: {}} : words;
    return html`<button type="button" class="button ${style}" aria-disabled=${off ? 'true' : nothing} @click=${off ? nothing : run}>${this.desk.ctx.i18n.t(key, params)}</button>`;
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

  /** A clicker's two keys as buttons. The second says what it does. */
  clicker() {
    const {everybody, screen} = this.desk.model;
    const back =
      screen.kind === 'lobby' && !everybody.detour
        ? nothing
        : this.button('class.clicker.back', () => this.press('back'));
    return html`<div class="k-next">${back}${this.mainButton.template()}</div>`;
  }

  noPrediction() {
    const {ctx, model} = this.desk;
    if (model.question || !this.predicting?.hasNone) return nothing;
    return html`<div class="k-head k-no-prediction"><span class="k-note" data-announce="story">${ctx.i18n.t('class.predict.unfair')}</span>
      ${this.open === 'ask' ? nothing : this.button('class.predict.own', () => this.toggle('ask'))}</div>`;
  }

  /** Whether the answer to a question is seen when the live cluster runs on. @param {Question} q */
  runDecides(q) {
    const {clip, everybody} = this.desk.model;
    return everybody.cluster && !clip && q.kind !== 'text' && !q.predicts && !this.withAnswers(q)?.truth;
  }

  playIfRevealed() {
    const {model} = this.desk;
    if (model.question?.phase === 'revealed' && !model.clip) letRun(this.desk);
  }

  /** The question as only the lead has it. @param {Question} q */
  withAnswers(q) {
    return this.desk.model.lead.questions.find(asked => asked.id === q.id);
  }

  // -- the lesson --------------------------------------------------------------------------------------------

  /** The notes of the teacher and of the step's author, and the step's challenge. */
  lesson() {
    const {ctx, model, trial} = this.desk;
    const {t} = ctx.i18n;
    const {note, authorNotes} = model.lead.lecture ?? {};
    const notes = [note, authorNotes?.[ctx.i18n.lang()]].filter(Boolean).join('\n');
    if (model.everybody.isLive) return nothing;
    const waits = model.everybody.waits && model.screen.step;
    return html`${waits ? html`<p class="k-note">${t('class.lesson.text')}</p>` : nothing}
      ${trial.step ? html`<section class="card k-card k-lesson">${this.challenge(trial.step)}</section>` : nothing}
      ${notes ? html`<p class="k-note k-notes" role="note" tabindex="0"><b>${t('class.notes')}</b> ${notes}</p>` : nothing}`;
  }

  /** A prepared question returns to the picture before its answer. @param {Question} q */
  askAgainButton(q) {
    const {desk} = this;
    const isInPlace = desk.model.lead.lecture?.isAside || q.practice;
    return this.button('class.ask.reopen', () =>
      isInPlace ? desk.say('reopen', {question: q.id}) : this.press('ask-again'),
    );
  }

  /** For the lead's own question. A prediction that is dropped makes way for its story. */
  dismissButton() {
    const {ctx, model} = this.desk;
    const dismiss = async () => {
      const {isPredicting} = model;
      await this.press('dismiss');
      if (isPredicting && this.predicting?.isOffered) await ctx.actions.runNow('story.go');
    };
    return model.lead.lecture?.isAside && this.nextLabel !== 'class.ask.dismiss'
      ? this.button('class.ask.dismiss', () => this.desk.during(dismiss))
      : nothing;
  }

  /** It waits on the students' pages as soon as the step has been played. @param {Step} step */
  challenge(step) {
    const {ctx, model} = this.desk;
    const {t} = ctx.i18n;
    return html`<p><b>${t('class.challenge.task')}</b>${ctx.i18n.gap}${wordElements(taskOf(step, ctx.i18n), ctx)}</p><p class="k-note">${t('class.challenge.count', model.solvedCount(step.id))}</p>`;
  }

  // -- questions ---------------------------------------------------------------------------------------------

  question() {
    const {model, ctx} = this.desk;
    const q = model.question;
    if (!q) return nothing;
    if (q.practice) return this.desk.practice?.leadCard(this) ?? nothing;
    const known = this.withAnswers(q);
    const revealed = q.phase === 'revealed';
    return html`<section class="card k-card k-asked">${questionText(q, ctx.i18n)}
      ${revealed ? nothing : answerCount(q, ctx.i18n)}${revealWarning(this)}
      <div class="k-row">
        ${this.detail(() => (revealed ? this.askAgainButton(q) : this.revealButtons(q)))}
        ${this.detail(() => (q.phase === 'open' ? this.button('class.ask.close', () => this.desk.say('close')) : nothing))}
        ${q.round === 1 && !revealed ? this.button('class.ask.again', () => this.desk.say('again')) : nothing}
        ${q.phase === 'closed' ? this.askAgainButton(q) : nothing}${this.dismissButton()}
      </div>
      ${known?.kind === 'text' ? html`${explanation(q)}${freeAnswers(this.desk, known)}` : known ? this.answers({...known, truth: q.awaitsRun ? null : known.truth, text: q.text, choices: q.choices, reveal: q.reveal, outcome: q.outcome}, revealed) : nothing}
      ${truthForm(this.desk, q, known)}</section>`;
  }

  /** These do not wait for answers. A prediction's story goes on with the next press. @param {Question} q */
  revealButtons(q) {
    const {clip, everybody} = this.desk.model;
    const reveal = () => this.press('reveal');
    const mayPlay = q.step || (everybody.cluster && !clip && !q.predicts);
    return html`${q.step ? nothing : this.button('class.ask.reveal', reveal)}
      ${mayPlay ? this.button('class.ask.play', () => reveal().then(() => this.playIfRevealed())) : nothing}`;
  }

  /** Many a lead's screen is on the wall as well: before the reveal, how the class answers is there to be opened. @param {Question} q @param {boolean} revealed */
  answers(q, revealed) {
    const {i18n} = this.desk.ctx;
    return revealed
      ? results(q, i18n)
      : html`<details><summary>${i18n.t('class.ask.peek')}</summary>${results(q, i18n)}</details>`;
  }

  ask() {
    const {ctx, model} = this.desk;
    const {t} = ctx.i18n;
    if (this.open === 'practice') return this.chooser.template();
    if (this.open !== 'ask' && this.isQuiet && model.question && model.question.phase !== 'revealed') return nothing;
    if (this.open !== 'ask' && this.isQuiet && !model.question && this.predicting?.hasNone) return nothing;
    if (this.open !== 'ask')
      return html`<div class="k-row k-open">${this.button('class.ask', () => this.toggle('ask'), this.nextLabel || this.desk.hasParts || this.isQuiet ? '' : 'primary')}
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
      const question = {kind: this.kind, text: String(data.get('text') ?? ''), choices, messages};
      if (await (this.predicting?.askOwn(question) ?? this.desk.say('ask', question))) this.toggle('');
    };
    return html`<section class="card k-card"><form class="k-form" data-publishes aria-label=${t('class.ask')} @submit=${send}>
      <div class="k-kinds" role="radiogroup" aria-label=${t('class.ask')}>${KINDS.map(
        kind =>
          html`<label><input type="radio" name="kind" value=${kind} .checked=${kind === this.kind} @change=${() => {
            this.kind = kind;
            this.desk.draw();
          }}><span>${t(`class.kind.${kind}`)}</span></label>`,
      )}</div>
      <label class="k-field"><span>${t('class.ask.text')}</span><textarea name="text" data-focus rows="2" maxlength="300" required .defaultValue=${this.predicting?.suggestion ?? ''}></textarea></label>
      <label class="k-field" ?hidden=${this.kind !== 'choices'}><span>${t('class.ask.choices')}</span><textarea name="choices" rows="4" required ?disabled=${this.kind !== 'choices'}></textarea></label>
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
    playhead.roomPlayer?.cancel(); // a detour's story holds the clock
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
