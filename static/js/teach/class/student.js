/** A student's page: the question, hands and questions, and the way out to explore and back. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {inLines} from '../../figure/stage/words.js';
import {announce} from '../../core/announcer.js';
import {BASE} from '../../core/base.js';
import {pageScrolls} from '../../core/keys.js';
import {bringStoryIntoView} from '../../figure/story/in-view.js';
import {Moment} from '../../lenses/shared/boards/moment.js';
import {closeDrops, markOverflow} from '../../pages/frame.js';
import {focusOn, isWriting} from '../focus.js';
import {checkRequiredOnSubmit} from '../required.js';
import {ChallengeCard} from './challengecard.js';
import {detourInWords} from './detourspeech.js';
import {experimentTitle} from './experiment.js';
import {USUAL_PERCENT, inWords, nameOf} from './model.js';
import {NewestInView} from './newest.js';
import {questionText, explanation, extraTime, forClass, raised, results} from './question.js';
import {ShortQuestion} from './short-question.js';
import {StudentSpeech, mistakeIn, verdictOn} from './studentspeech.js';
import {Turns} from './turns.js';
import {voicesToVote} from './voices.js';
import {solutionCard} from './words.js';
import {hasDraft, writingForm} from './writing.js';

/** @import {Question} from './wire.js' */
/** @import {Desk} from './desk.js' */
export {Desk} from './desk.js';

/** What only some classes or moments have: fetched with its words when it is first shown.
 * @type {Record<string, (desk: Desk) => Promise<{template: () => any}>>} */
const LATER = {
  home: desk => import('./home.js').then(({Home}) => new Home(desk, desk.id)),
  seat: desk => import('./seatlink.js').then(({SeatLink}) => new SeatLink(desk, 'seat/link')),
  playing: async desk => {
    const [{Playing}] = await Promise.all([import('./playing.js'), desk.ctx.i18n.more('playing')]);
    return new Playing(desk);
  },
};

/** What takes the focus from a card that has gone, such as a question: the next card's title, or that of the controls.
 * That is a heading: Orca takes a paragraph for a neighbour that is removed, and then reads the bar aloud. */
const WHAT_IS_ON = '.k-card h2:not(.hidden), .k-own-controls';

/** The parts of a question. What a student needs to answer, the result and the beginning of its reason never wait.
 * Nor does anything in a window that is so short that it scrolls. */
const PROMPT = {
  text: 'h2 .k-piece',
  ways: '.k-ways',
  verdict: ':is(.k-verdict, .k-truth)',
  results: '.k-results:not(.k-tally *)',
  reason: '.k-why .k-piece:first-child',
};
const PARTS = {
  ...PROMPT,
  advice: '.k-advice',
  why: '.k-why .k-piece + .k-piece',
  tally: '.k-tally',
};

/** A class that is open must not keep a student from the course. @param {(key: string) => string} t */
function toCourse(t) {
  const {coursePage} = document.body.dataset;
  return coursePage ? html` <a href=${coursePage}>${t('class.to-due')}</a>` : nothing;
}

/** Closes what may lie over a new question, except a dialog in which the student has typed something.
 * @param {import('../../types.js').Ctx} ctx */
function uncover({dialogs, layers}) {
  dialogs.close();
  closeDrops();
  if (layers.has('panel')) layers.toggle('panel', false);
  for (const dialog of document.querySelectorAll('dialog')) if (!isWriting(dialog)) dialog.close();
}

/** How many different logs the board shows, or 0 if it has none. @param {import('../../types.js').Ctx} ctx */
function countLogs({lens, playhead, i18n, store}) {
  const {view, time} = playhead.shown;
  const board = view && lens.board?.(new Moment(view, lens, time, i18n, store), null);
  if (board?.kind !== 'logs') return 0;
  return new Set(
    board.rows.map(({cells}) => String(board.columns.map(({key}) => [cells[key]?.text, cells[key]?.colour]))),
  ).size;
}

export class StudentView {
  /** @param {Desk} desk what the page's parts share */
  constructor(desk) {
    this.desk = desk;
    checkRequiredOnSubmit();
    this.challenge = new ChallengeCard(desk);
    this.shortQuestion = new ShortQuestion(desk);
    this.newest = new NewestInView(desk);
    this.turns = new Turns(desk, PARTS, name => name in PROMPT || pageScrolls());
    this.writing = hasDraft();
    this.naming = false;
    this.speech = new StudentSpeech();
    /** The vote to which the focus was last moved. */
    this.focused = '';
    /** The vote for which the page was last uncovered. */
    this.uncovered = '';
    /** How many different logs a prediction was asked about. @type {{question?: string, count: number}} */
    this.logs = {count: 0};
    /** @type {Record<string, {template: () => any}|null>} null while it is on its way */ this.parts = {};
  }

  /** The parts hold the old seat's answers and personal link. */
  forgetSeat() {
    this.parts = {};
  }

  /** @param {string} name of one of LATER */
  part(name) {
    const {desk, parts} = this;
    if (parts[name] === undefined) {
      parts[name] = null;
      LATER[name](desk).then(
        part => {
          parts[name] = part;
          desk.draw();
        },
        () => delete parts[name], // tried again with the next drawing
      );
    }
    return parts[name]?.template() ?? nothing;
  }

  template() {
    const {model} = this.desk;
    if (!model.everybody || !model.you) return nothing;
    if (model.everybody.ended) return this.part('home');
    const {agenda} = this.desk;
    const task = model.question ? nothing : agenda.break();
    const isLess = agenda.breakIsOver || model.everybody.plays; // whoever plays a node needs its buttons more than the task
    return html`${experimentTitle(this.desk)}${this.question()}${isLess ? nothing : task}${voicesToVote(this.desk)}${this.challenge.template()}${solutionCard(this.desk)}${model.everybody.plays ? this.part('playing') : nothing}${isLess ? task : nothing}${this.ownQuestions()}${this.bar()}`;
  }

  /** Where ring and board do not both fit, a prediction keeps the one that has its evidence. Equal logs decide nothing, and logs
   * that differ stay through the run. */
  fit() {
    const {ctx, model, predictionPhase, root} = this.desk;
    const id = model.question?.id;
    if (predictionPhase && (predictionPhase === 'question' || this.logs.question !== id))
      this.logs = {question: id, count: countLogs(ctx)};
    const {count} = this.logs;
    const needsBoard = predictionPhase === 'question' ? count !== 1 : Boolean(predictionPhase) && count > 1;
    document.body.classList.toggle('asked-of-board', needsBoard);
    this.shortQuestion.fit();
    markOverflow(root);
  }

  /** A new vote takes the focus, so that Tab leads to its answers, unless the student is in the middle of something. */
  speak() {
    const {desk} = this;
    const {model, practice, root} = desk;
    if (!model.you) return;
    const q = model.everybody.ended ? null : model.question;
    const vote = q?.phase === 'open' ? `${q.id} ${q.round}` : '';
    if (vote && vote !== this.uncovered) uncover(desk.ctx);
    this.uncovered = vote;
    const text = q?.practice
      ? practice?.sheet && root.querySelector('.pq-prompt')
      : root.querySelector('.k-asked .k-eyebrow');
    const isBusy = this.writing || this.naming || document.querySelector('dialog[open]');
    const takesFocus = Boolean(vote && text) && vote !== this.focused && !isBusy;
    if (takesFocus) focusOn(text);
    else if (document.activeElement === root)
      focusOn(root.querySelector(WHAT_IS_ON), {preventScroll: !root.matches(':focus-visible')});
    if (text || !vote) this.focused = vote;
    this.challenge.showOutcome();
    this.speech.tell(desk, takesFocus);
  }

  // -- the question ------------------------------------------------------------------------------------------

  question() {
    const {model, ctx} = this.desk;
    const q = model.question;
    if (!q) return nothing;
    if (q.practice) return this.desk.practice?.studentCard() ?? html`<p class="k-note">${q.text}</p>`;
    const {t} = ctx.i18n;
    const {missed, waiting} = /** @type {{missed: string, waiting: string}} */ (this.desk); // only practice takes a response
    const {answer: own, firstAnswer: first} = model;
    const label = q.phase === 'revealed' ? 'class.question.revealed' : 'class.question'; // it takes the focus from the answers
    return html`<section class="card k-card k-asked">${questionText(q, ctx.i18n, true, label)}${extraTime(this.desk)}
      ${missed ? html`<p class="k-own" data-announce>${t('class.offline.late', {value: inWords(q, missed)})}</p>` : nothing}
      ${
        q.phase === 'revealed'
          ? html`${this.verdict(q, own || missed)}${this.truth(q, own || missed)}${explanation(forClass(q))}${this.tally(q, own)}`
          : html`${q.phase === 'open' ? this.answerChoices(q, waiting || own) : nothing}
          ${
            q.phase === 'open' && q.round > 1 && !own
              ? html`<p class="k-again" data-announce>${first ? t('class.question.again', {value: inWords(q, first)}) : t('class.question.again.none')}</p>`
              : waiting && q.phase === 'open'
                ? nothing // what is kept stands in its place, where a phone shows it
                : q.phase === 'open'
                  ? html`<p class="k-note k-advice">${t('class.question.open')}</p>`
                  : html`<p class="k-note">${t('class.question.closed')}</p>`
          }
          ${
            waiting
              ? html`<p class="k-own" data-announce>${t('class.offline.answer', {value: inWords(q, waiting)})}</p>`
              : own
                ? html`<p class="k-own" data-announce>${t('class.question.yours', {value: inWords(q, own)})}</p>`
                : nothing
          }`
      }
    </section>`;
  }

  /** One paragraph for all verdicts: Orca reads a paragraph that replaces the one that it is on, as after a detour.
   * @param {Question} q @param {string} own */
  verdict(q, own) {
    const kind = verdictOn(q, own);
    if (!kind) return nothing;
    const {yours, whyNot} = mistakeIn(this.desk, q);
    return html`<p class="k-yours">${yours}</p><p class="k-verdict ${kind}">${this.desk.ctx.i18n.t(`class.question.${kind}`)}</p>
      <p class="k-why-not">${whyNot}</p>`;
  }

  /** Next to the verdict, because a small screen does not reach to its bar. @param {Question} q @param {string} own */
  truth(q, own) {
    const [key, value] = q.truth === null ? ['chance', q.outcome] : ['truth', q.truth !== own && q.truth];
    const text = q.awaitsRun
      ? this.whileRunning(q, own)
      : value
        ? this.desk.ctx.i18n.t(`class.question.${key}`, {value: inWords(q, value)})
        : nothing;
    return html`<p class="k-truth">${text}</p>`; // also if empty: Orca takes a removed paragraph for the one that it is on
  }

  /** @param {Question} q @param {string} own */
  whileRunning(q, own) {
    const {t} = this.desk.ctx.i18n;
    return html`${own ? html`${t('class.question.yours', {value: inWords(q, own)})}<br>` : nothing}${t('class.question.running')}`;
  }

  /** Folded where the right answer and its explanation are the news; the wall shows it. @param {Question} q @param {string} own */
  tally(q, own) {
    const {i18n} = this.desk.ctx;
    const bars = results({...q, reveal: '', outcome: ''}, i18n, own);
    if (!q.awaitsRun && (q.truth === null || !(q.reveal || q.step))) return bars;
    return html`<details class="k-tally"><summary>${i18n.t('class.question.tally')}</summary>${bars}</details>`;
  }

  /** @param {Question} q @param {string} own */
  answerChoices(q, own) {
    if (q.kind === 'number' || q.kind === 'text') return this.answerField(q.kind, own);
    const {ctx} = this.desk;
    const {t} = ctx.i18n;
    const values = /** @type {string[]} */ (
      q.kind === 'choices'
        ? q.choices.map((/** @type {string} */ _, /** @type {number} */ i) => String(i))
        : q.kind === 'node'
          ? this.desk.model.everybody.nodes
          : Object.keys(q.messages)
    );
    const states = Object.values(this.desk.head()?.nodes ?? {}).flatMap(
      it => it.services[ctx.lens.service]?.state ?? [],
    );
    const isSpare = (/** @type {string} */ id) => q.kind === 'node' && ctx.lens.isOutsider?.(id, states);
    const hint = q.kind === 'choices' ? '' : t(`class.question.${q.kind}`);
    return html`${hint ? html`<p class="k-note">${hint}</p>` : nothing}
      <div class="k-ways ${q.kind}">${values.map(
        value => html`
        <button type="button" class="button large k-way" aria-pressed=${String(value === own)} @click=${() => this.desk.answer(value)}><span class="whole-words">${inLines([inWords(q, value)], words => words)}</span>${isSpare(value) ? html` <small>${t('stage.status.outside')}</small>` : nothing}</button>`,
      )}</div>`;
  }

  /** @param {string} kind number or text @param {string} own */
  answerField(kind, own) {
    const {t} = this.desk.ctx.i18n;
    const send = (/** @type {Event} */ e) => {
      e.preventDefault();
      this.desk.answer(String(new FormData(/** @type {HTMLFormElement} */ (e.target)).get('value') ?? ''));
    };
    const input =
      kind === 'number'
        ? html`<input name="value" aria-required="true" type="number" step="any" inputmode="decimal" aria-label=${t('class.question.number')}>`
        : html`<input name="value" aria-required="true" maxlength="64" aria-label=${t('class.question.text')} placeholder=${t('class.question.text')}>`;
    return html`<form class="k-row" @submit=${send}>${input}<button class="button ${own ? '' : 'primary'}">${t('class.question.send')}</button></form>`;
  }

  // -- hands -------------------------------------------------------------------------------------------------

  /** @param {boolean} up */
  async moveHand(up) {
    this.newest.release();
    if (await this.desk.say('hand', {up}))
      announce(this.desk.ctx.i18n.t(up ? 'class.hand.raised' : 'class.hand.lowered'));
  }

  /** What this student has asked. */
  ownQuestions() {
    const {model, ctx} = this.desk;
    const {t} = ctx.i18n;
    const written = model.you?.written ?? [];
    if (!written.length) return nothing;
    return html`<section class="card k-card k-hands"><ul class="k-written" role="list">${written.map(w => html`<li class=${w.done ? 'done' : ''}><span>${w.text}</span> <small>${t(w.done ? 'class.write.done' : 'class.write.waiting')}</small></li>`)}</ul></section>`;
  }

  rename() {
    const {model, ctx} = this.desk;
    const {t} = ctx.i18n;
    if (document.body.dataset.coursePage) return nothing; // the name is the course's
    const send = async (/** @type {Event} */ e) => {
      e.preventDefault();
      const name = String(new FormData(/** @type {HTMLFormElement} */ (e.target)).get('name') ?? '');
      if (await this.desk.say('rename', {name})) this.toggle('naming');
    };
    const closeOnEscape = (/** @type {KeyboardEvent} */ e) => e.key === 'Escape' && this.toggle('naming');
    return html`<form class="k-row k-rename" @submit=${send} @keydown=${closeOnEscape}><input name="name" maxlength="24" autocomplete="nickname" required .value=${model.you?.name} aria-label=${t('class.name')}>
      <button class="button primary">${t('class.save')}</button></form>`;
  }

  /** @param {'writing'|'naming'} what */
  async toggle(what) {
    const on = !this[what];
    Object.assign(this, {writing: false, naming: false, [what]: on});
    this.desk.draw();
    await null; // until it has been drawn
    const [field, button] = what === 'writing' ? ['.k-write textarea', '.k-ask'] : ['.k-rename input', '.k-name'];
    focusOn((on && this.desk.root.querySelector(field)) || this.desk.root.querySelector(button));
  }

  /** To a cluster of one's own, always in sight; the main thing to do where the class is to try something. */
  explore() {
    const {agenda, ctx, follower, model, trial} = this.desk;
    const {start} = trial;
    if (!model.everybody.mayExplore || model.screen.scene) return nothing;
    const due = start || (agenda.plan?.kind === 'explore' && !model.question);
    const go = () => (start ? this.challenge.begin() : follower?.explore().then(bringStoryIntoView));
    return html`<button type="button" class="button ${due ? 'primary' : ''}" @click=${go}>${ctx.i18n.t(start ? 'class.challenge.start' : 'class.plan.explore')}</button>`;
  }

  /** The student's answers stay, and the code leads back to the same seat. Nobody waits for the hand or the node. */
  leaveLink() {
    const {ctx, line, model} = this.desk;
    const leave = () => {
      if (model.you?.hand) line.say('hand', {up: false}).catch(() => {});
      if (model.you?.node) line.say('claim').catch(() => {});
    };
    return html`<a class="k-leave" href=${document.body.dataset.coursePage ?? `${BASE}/`} @click=${leave}>${ctx.i18n.t('class.leave')}</a>`;
  }

  bar() {
    const {model, ctx, follower} = this.desk;
    const {t} = ctx.i18n;
    const {everybody: e, you} = model;
    const out = follower?.exploring;
    const state = model.drives
      ? t('class.driver.you')
      : out
        ? t(follower.device ? 'class.follow.device' : ctx.store.isPrivate ? 'class.follow.no' : 'class.follow.past')
        : model.isLeadAway
          ? t('class.lead.away')
          : e.driver
            ? t('class.driver.other', {name: nameOf(e.driver, ctx.i18n)})
            : this.desk.line.state === 'open'
              ? t('class.follow.yes')
              : '';
    const follows = !(model.drives || out || model.isLeadAway || e.driver);
    return html`<div class="k-bar-bottom frame-controls"><h2 class="hidden k-own-controls">${t('class.own-controls')}</h2>
      ${this.naming ? html`${this.rename()}${this.part('seat')}` : nothing}${this.writing ? writingForm(this.desk, () => this.toggle('writing')) : nothing}
      <p class="k-me"><button type="button" class="k-name" aria-expanded=${String(this.naming)} title=${document.body.dataset.coursePage ? nothing : t('class.rename')} @click=${() => this.toggle('naming')}>${you?.name}</button> ${follows && e.detour && !model.screen.experiment ? html`<span class="k-aside">${detourInWords(this.desk)}<b class="k-aside-mark" aria-hidden="true">${t('class.aside')}</b></span>` : nothing}<span class="k-state ${out ? 'out' : follows ? 'hidden' : ''}" data-announce="story">${state}</span>${e.ended ? nothing : toCourse(t)}
        ${model.percent === USUAL_PERCENT ? nothing : html`<span class="k-state" data-announce>· ${t(`class.time.${model.percent}`)}</span>`}${this.leaveLink()}</p>
      ${out ? html`<p class="hidden" data-announce>${t('class.return.how')}</p>` : nothing}
      ${follower?.refused ? html`<p class="k-line" data-announce>${follower.refused}</p>` : nothing}
      <div class="k-row">
        ${
          model.drives
            ? nothing
            : out
              ? html`<button type="button" class="button primary" data-focus @click=${() => follower.returnToLead()}>${t('class.return')}</button>`
              : this.explore()
        }
        ${this.shortQuestion.button()}
        <button type="button" class="button k-raise ${you?.hand ? 'up' : ''}" @click=${() => this.moveHand(!you?.hand)}>${raised} ${t(you?.hand ? 'class.hand.down' : 'class.hand.up')}</button>
        <button type="button" class="button k-ask" aria-expanded=${String(this.writing)} @click=${() => this.toggle('writing')}>${t('class.write')}</button>
      </div></div>`;
  }
}
