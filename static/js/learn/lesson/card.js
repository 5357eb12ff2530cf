/** The words under the stage: what a step says, asks and wants done, and the way through the lesson. */

import {spokenText} from '../../core/announcer.js';
import {BASE} from '../../core/base.js';
import {withoutShortcuts} from '../../core/keys.js';
import {plainText} from '../../core/reading.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {ICONS} from '../../core/dom.js';
import {isStill} from '../../figure/beats.js';
import {inLines, renderParts} from '../../figure/stage/words.js';
import {Trail} from '../../figure/story/trail.js';
import {inHeader, markOverflow} from '../../pages/frame.js';
import {drawEnding} from './ending.js';
import {keepingFocus} from './focus.js';
import {linkAfter} from './path.js';
import {COURSE_ADDRESS, assigned} from '../progress/assigned.js';
import {hasRead} from '../progress/kinds.js';
import {progress} from '../progress/store.js';
import {hasMoves, openChallenge, openRoom} from './source.js';
import {TASK, allowed, isShown, isSolved} from './task.js';
import {Voice} from './voice.js';

/** @import {Choice, Said} from '../../types.js' */
/** @typedef {import('./navigation.js').Navigation} Navigation */

/** Answers have letters: numbers would be taken for what they say. */
export const LETTERS = 'ABCDEFGHI';

/** The lesson whose protocol a learner can first invent in *Build it*. */
const AFTER_BUILD_IT = 'paxos-parliament';

export class Card {
  /** @param {HTMLElement} root @param {import('../../types.js').LessonCtx} ctx @param {Navigation} navigation */
  constructor(root, ctx, navigation) {
    this.root = root;
    this.ctx = ctx;
    this.navigation = navigation;
    this.problem = '';
    /** Whether a room could not be made on this screen, for lack of a connection. */
    this.isCutOff = false;
    this.notice = '';
    this.busy = false;
    /** The words that the page last scrolled to. */
    this.followed = '';
    /** The screen that was drawn last. Another one begins at its top. */
    this.screen = '';
    /** Whether the focus went to the choices, whose name says that this is a question. */
    this.wasLedToChoices = false;
    /** The step whose unsolved challenge is shown, or ''. */
    this.offered = '';
    this.trail = new Trail(ctx.i18n, ['back', 'pace'], it =>
      it === 'pace' ? navigation.changePace() : navigation.back(),
    );
    this.voice = new Voice(ctx.i18n);
    /** @type {ResizeObserver|undefined} */ this.barWatched = undefined;
    addEventListener('online', () => {
      if (!this.isCutOff) return;
      this.isCutOff = false;
      this.draw();
    });
    document.getElementById('skip')?.addEventListener('click', e => {
      e.preventDefault(); // the address's fragment is the step
      this.wayOn?.focus();
    });
  }

  get t() {
    return this.ctx.i18n.t;
  }
  /** @returns {'en'|'zh'} */
  get lang() {
    return this.ctx.i18n.lang();
  }

  /** In the exam an answer is a guess until its task was done. */
  get isExam() {
    return document.body.dataset.contents === 'exam';
  }

  /** Whether an answer cannot be taken back, and the run cannot be left for a room. */
  get isFixed() {
    return this.isExam;
  }

  /** @param {Said} words */
  words(words) {
    return renderParts(words[this.lang], this.ctx, this.ctx.spotlight);
  }

  /** Which keys there are; asked once more, no longer. */
  tellKeys() {
    this.notice = this.notice ? '' : this.t('lesson.keys.text');
    this.draw();
  }

  /** To the choices of an open question; else to the next words. */
  next() {
    if (this.navigation.phase === 'ask') this.wayOn?.focus();
    else this.navigation.next();
  }

  /** The step is played, and its words are spoken, from the beginning. */
  replay() {
    this.voice.forget();
    this.navigation.replay();
    this.draw();
  }

  /** Where the focus goes when its control has gone. @returns {HTMLElement|null} */
  get wayOn() {
    return this.root.querySelector('.l-choices, .l-challenge .primary, #next');
  }

  draw() {
    const {step, phase, sequel, player} = this.navigation;
    const isNewQuestion = phase === 'ask' && this.root.dataset.phase !== 'ask';
    const name = sequel || (phase === 'ask' ? phase : player.index + 1);
    const screen = `${step.id} ${name}`;
    if (screen !== this.screen) this.isCutOff = false;
    keepingFocus(
      this.root,
      () => {
        render(this.template(), this.root);
        this.fit();
      },
      () => this.wayOn,
    );
    this.drawSteps();
    Object.assign(this.root.dataset, {phase, screen: name});
    if (screen !== this.screen) this.root.scrollTop = 0;
    this.screen = screen;
    const isOnWay = document.activeElement?.id === 'next';
    if (isNewQuestion) this.wasLedToChoices = isOnWay;
    const offered = this.root.querySelector('.l-challenge .primary') ? this.navigation.step.id : '';
    if (isOnWay) this.followWords(isNewQuestion || Boolean(offered && offered !== this.offered));
    this.offered = offered;
    this.barWatched ??= this.watchBar();
    this.voice.update(this.sentences());
  }

  /** The list that the lesson's title opens. A phone has no row of dots, only a line that shows how far one is. */
  drawSteps() {
    const {route, lesson, place} = this.navigation;
    render(
      route.map((i, n) => this.dot(lesson.steps[i], i, 'l-place', n + 1)),
      inHeader('#steps'),
    );
    document.getElementById('topbar')?.style.setProperty('--progress', `${(100 * (place + 1)) / route.length}%`);
  }

  /** From the way on, the focus goes to a new question's choices or a new challenge's start. Else a page that scrolls, as at
   * 400 %, ends with the new words, so that their picture is above them. @param {boolean} isNewTask */
  followWords(isNewTask) {
    const words = this.root.querySelector('.l-words')?.textContent ?? '';
    const isNew = words !== this.followed;
    this.followed = words;
    if (isNewTask) this.wayOn?.focus({preventScroll: true});
    if (!(isNew || isNewTask) || document.documentElement.scrollHeight <= innerHeight + 1) return;
    document.activeElement?.scrollIntoView({block: 'end'});
    if (isNewTask) this.root.querySelector('.l-caption')?.scrollIntoView({block: 'nearest'});
  }

  /** After a shortcut, a page that scrolls must follow the words too, and it follows the focus. */
  takeFocus() {
    if (document.activeElement !== document.body || document.documentElement.scrollHeight <= innerHeight + 1) return;
    this.wayOn?.focus({preventScroll: true});
    this.followWords(this.navigation.phase === 'ask');
  }

  /** The card keeps its height, so what does not fit is set more tightly. */
  fit() {
    const {root} = this;
    root.classList.remove('tight');
    root.classList.toggle('tight', root.scrollHeight > root.clientHeight + 1);
    markOverflow(root);
  }

  get position() {
    return this.t('lesson.step', {at: this.navigation.place + 1, of: this.navigation.route.length});
  }

  /** The same in figures. */
  get count() {
    return `${this.navigation.place + 1} / ${this.navigation.route.length}`;
  }

  /** What is on the card, for listeners. */
  sentences() {
    const {navigation, t} = this;
    const isOpen = navigation.phase === 'ask' && !this.isGuess;
    const choices = isOpen ? (navigation.step.predict?.choices ?? []) : [];
    return [
      t('lesson.spoken.step', {step: this.position}),
      isOpen && !this.wasLedToChoices ? t('lesson.predict') : '',
      navigation.sequel === 'challenge' ? t('lesson.challenge.task') : '',
      ...[...this.root.querySelectorAll('.l-caption')].map(spokenText),
      choices.map((it, i) => t('lesson.spoken.choice', {letter: LETTERS[i], choice: this.label(it)})).join(' '),
      ...[...this.root.querySelectorAll('.l-verdict, .l-solved')].map(spokenText),
    ];
  }

  template() {
    const {navigation} = this;
    const {step, phase, sequel} = navigation;
    return html`
      <div class="l-words">
        <div><h2 class="l-step" id="step">${this.position}</h2>
          <div class="l-earlier">${navigation.earlierWords.map(words => html`<p>${plainText(words[this.lang])}</p>`)}</div>
          ${sequel ? this[sequel]() : this.sentence()}</div>
        ${phase === 'done' && step.predict && !sequel ? this.verdict() : nothing}
      </div>
      ${phase === 'ask' ? html`<div class="l-asked">${this.isGuess ? this.guess() : this.question()}</div>` : nothing}
      ${this.context()}
      ${this.gameLink()}
      ${this.problem ? html`<p class="l-problem" data-announce>${this.problem}</p>` : nothing}
      ${this.isCutOff ? html`<p class="l-problem" data-announce>${this.t('lesson.unreachable')}</p>` : nothing}
      ${this.notice ? html`<p class="l-notice" data-announce>${this.notice}</p>` : nothing}
      ${this.bar()}`;
  }

  sentence() {
    const {phase, words} = this.navigation;
    return html`${phase === 'ask' ? html`<p class="l-kind">${this.t('lesson.predict')}</p>` : nothing}<p class="l-caption" data-caption>${this.words(words)}</p>`;
  }

  /** A phone draws no scroll bar, so a button shows that the words go on. Keys and screen readers scroll by themselves. */
  moreButton() {
    const {root} = this;
    const scroll = () => root.scrollBy({top: root.clientHeight / 2, behavior: 'smooth'});
    return html`<button type="button" class="l-more" tabindex="-1" aria-hidden="true" @click=${scroll}>${this.t('lesson.more')} ↓</button>`;
  }

  /** How much of the card its bar covers: what gets the focus is scrolled above it. */
  watchBar() {
    const bar = /** @type {HTMLElement} */ (this.root.querySelector('.l-bar'));
    const watch = new ResizeObserver(() => this.root.style.setProperty('--l-bar', `${bar.offsetHeight}px`));
    watch.observe(bar);
    return watch;
  }

  // -- predictions -------------------------------------------------------------------------------------------

  /** @param {Choice} choice */
  label(choice) {
    return plainText(choice.words[this.lang]);
  }

  /** A screen reader takes the first line of a focused group for read, so that line is no answer. */
  question() {
    const {navigation, t} = this;
    const choices = navigation.step.predict?.choices ?? [];
    return html`<div class="l-choices" role="group" tabindex="-1" aria-label=${t('lesson.predict')}>
        <p class="hidden">${t('lesson.predict.choices')}</p>
        ${choices.map((choice, i) => html`<button type="button" class="l-choice" data-choice=${choice.id} @click=${() => navigation.choose(choice.id)}><kbd aria-hidden="true">${LETTERS[i]}</kbd> <span class="whole-words">${inLines([this.label(choice)], words => words)}</span></button>`)}
      </div>
      ${choices.every(c => c.endpoint) ? html`<p class="l-aside">${t('lesson.predict.node')}</p>` : nothing}`;
  }

  /** Whether a question of the exam was answered, and its task not done yet. */
  get isGuess() {
    return this.isExam && this.navigation.phase === 'ask' && Boolean(this.navigation.answer);
  }

  /** Whether it was a right one, and what is still to be done. */
  guess() {
    const {navigation, t} = this;
    const {gap} = this.ctx.i18n;
    const {answer, choices} = /** @type {import('../../types.js').Predict} */ (navigation.step.predict);
    const said = this.label(/** @type {Choice} */ (choices.find(c => c.id === navigation.answer)));
    const word = navigation.answer === answer ? 'right' : 'wrong';
    return html`<div class="l-verdict ${word}">
      <p><span class="l-said">${t('lesson.predict.said', {choice: said})}</span>${gap}<b>${t(`lesson.exam.${word}`)}</b>${gap}${t(`lesson.exam.counts.${answer}`)}</p></div>
      <div class="l-choices" tabindex="-1"><button type="button" class="button l-button primary" aria-busy=${this.busy} @click=${() => this.leave(true, TASK)}>${t('lesson.exam.show')}</button></div>`;
  }

  /** How the guess has turned out, the words that repeat it, and words about the right answer by their key. */
  get outcome() {
    const {step, answer} = this.navigation;
    const predict = /** @type {import('../../types.js').Predict} */ (step.predict);
    const [chosen, right] = [answer, predict.answer].map(id => predict.choices.find(c => c.id === id));
    const word = !chosen ? 'was' : chosen === right ? 'right' : predict.chance ? 'chance' : 'wrong';
    const say = (/** @type {string} */ key) =>
      html`<b>${this.t(`lesson.predict.${key}`, {choice: this.label(/** @type {Choice} */ (right))})}</b>${this.ctx.i18n.gap}`;
    const said = chosen
      ? html`<span class="l-said">${this.t('lesson.predict.said', {choice: this.label(chosen)})}</span>${this.ctx.i18n.gap}`
      : nothing;
    return {word, say, said};
  }

  /** Under the step's last sentence: only whether the guess was right. */
  verdict() {
    const {navigation, t} = this;
    const {word, say, said} = this.outcome;
    return html`<p class="l-verdict ${word}">${said}${say(word)}${
      this.isFixed
        ? nothing
        : html`<button type="button" class="quiet l-quiet" data-announce="off" @click=${() => navigation.askAgain()}>${t('lesson.predict.change')}</button>`
    }</p>`;
  }

  /** Why not the guess. */
  mistake() {
    return html`<p class="l-caption l-answer" data-caption>${this.outcome.said}${this.words(this.navigation.words)}</p>`;
  }

  /** The right answer, and why. */
  explanation() {
    const {word, say} = this.outcome;
    return html`<p class="l-caption l-answer" data-caption>${say(word === 'chance' || word === 'was' ? word : 'correct')}${this.words(this.navigation.words)}</p>`;
  }

  // -- challenges and the ending -----------------------------------------------------------------------------

  challenge() {
    const {navigation, t} = this;
    const {challenge, id} = navigation.step;
    if (!challenge) return nothing;
    const solved = isSolved(navigation.lesson.name, id);
    const bounds = [
      challenge.allow.length && !hasMoves(challenge) ? t('lesson.challenge.allow', {allow: allowed(challenge, t)}) : '',
      challenge.most ? t(`lesson.challenge.most${challenge.most === 1 ? '.one' : ''}`, {most: challenge.most}) : '',
    ];
    return html`<section class="l-challenge ${solved ? 'solved' : ''}" aria-label=${t('lesson.challenge')}>
      <div><h3 class="l-kind">${t('lesson.challenge')}</h3>
        <p class="l-caption l-task" data-caption>${this.words(challenge.task)} <span class="l-bounds">${bounds.filter(Boolean).join(this.ctx.i18n.gap)}</span></p></div>
      <p class="l-buttons"><button type="button" class="button l-button ${solved ? '' : 'primary'}" aria-busy=${this.busy} @click=${() => this.leave(true)}>${t(solved ? 'lesson.challenge.anew' : 'lesson.challenge.start')}</button>
        ${solved && !this.isExam ? html`<button type="button" class="button l-button" @click=${() => this.dare()}>${t('lesson.dare')}</button>` : nothing}</p>
      ${solved ? html`<p class="l-solved"><b>${t('lesson.challenge.solved')}</b>${this.ctx.i18n.gap}${this.words(challenge.done)}</p>` : nothing}
    </section>`;
  }

  ending() {
    return drawEnding(this.navigation, this.ctx.i18n);
  }

  gameLink() {
    const {lesson, at} = this.navigation;
    if (at || this.isFixed || lesson.name !== AFTER_BUILD_IT) return nothing;
    return html`<p class="l-aside"><a href="${BASE}/lessons/build-it">${this.t('lessons.build')}</a></p>`;
  }

  /** Homework can set a challenge alone, and then leads past the steps that prepare it. */
  context() {
    const {navigation, t} = this;
    if (!assigned || !navigation.step.challenge || !navigation.skipped.some(i => i < navigation.at)) return nothing;
    return html`<p class="l-notice l-context">${t('lesson.context', {at: navigation.at + 1})}
      <button type="button" class="quiet l-quiet" @click=${() => navigation.go(0, 'start')}>${t('lesson.context.begin')}</button></p>`;
  }

  async dare() {
    const {Dare} = await import('../../pages/share/dare.js');
    const {lesson, step} = this.navigation;
    if (step.challenge)
      await new Dare(this.ctx.i18n, {name: lesson.name, step: step.id, words: step.challenge.dare}).open();
  }

  /** To a room of one's own: for the challenge, or at the shown moment to do as one likes.
   * @param {boolean} challenge @param {string} step */
  leave(challenge, step = this.navigation.step.id) {
    const {navigation} = this;
    const {lesson} = navigation;
    const {seq, time} = navigation.detourStart;
    const show = lesson.services.length > 1 ? navigation.step.show : [];
    return this.goTo(() =>
      challenge
        ? openChallenge(lesson, step, {group: new URLSearchParams(location.search).get('class') ?? ''})
        : openRoom(lesson.name, {step, seq, time: Math.floor(time)}, {show, picture: navigation.step.picture}),
    );
  }

  /** Leaves for a room, or says why it cannot be made. @param {() => Promise<string>} makeRoom gives its address */
  async goTo(makeRoom) {
    if (this.busy) return;
    this.busy = true;
    this.problem = '';
    this.isCutOff = false;
    this.draw();
    try {
      location.href = await makeRoom();
    } catch (error) {
      const refused = /** @type {any} */ (error);
      if (refused.code) this.problem = refused.message;
      else this.isCutOff = true;
    }
    this.busy = false;
    this.draw();
  }

  // -- the bar -----------------------------------------------------------------------------------------------

  bar() {
    const {navigation, t} = this;
    const {phase, at, lesson} = navigation;
    const isOpenChallenge = navigation.sequel === 'challenge' && !isSolved(lesson.name, navigation.step.id);
    const guesses = this.isExam && isOpenChallenge && !isShown(lesson.name);
    const mayPeek = phase === 'ask' && !this.isExam;
    const on = guesses ? 'lesson.exam.answer' : 'lesson.next';
    const moving = phase === 'playing' && navigation.player.state.name !== 'waiting';
    const isAtStart =
      at === 0 && !navigation.player.index && !navigation.sequel && (phase === 'ready' || isStill(navigation.step));
    const main = phase === 'ready' ? 'lesson.play' : on;
    const over = navigation.isOver || this.isGuess;
    // The way on comes first, so that it is one Tab away from the words and the choices.
    return html`<nav class="l-bar frame-controls" aria-label=${t('lesson.steps')}>
      ${over ? this.nextLink() : html`<button type="button" class="button l-button ${isOpenChallenge ? '' : 'primary'} l-next" id="next" aria-disabled=${phase === 'ask'} @click=${() => this.next()}>${t(main)} <span aria-hidden="true">→</span></button>`}
      <div class="l-ways">
        ${this.trail.draw(navigation.player, navigation.settings.speed, it => it === 'pace' || !isAtStart)}
        ${mayPeek ? html`<button type="button" class="quiet l-peek" @click=${() => navigation.peek()}><span class="whole-words">${t('lesson.predict.skip')}</span></button>` : this.playButton(moving)}
      </div>
      <ol class="l-dots" role="list">${this.dots()}</ol>
      <span class="l-count" aria-hidden="true">${this.count}</span>
      ${this.isFixed ? nothing : html`<button type="button" class="button l-button l-leave" title=${t('lesson.leave.text')} aria-busy=${this.busy} @click=${() => this.leave(false)}>${t('lesson.leave')}</button>`}
      ${this.settings()}${this.moreButton()}
    </nav>`;
  }

  /** @param {boolean} isMoving whether the step is under way, or paused on its way */
  playButton(isMoving) {
    const {navigation, t} = this;
    const {player, step, phase} = navigation;
    if (!isMoving) return round('lesson.replay', REPLAY, () => this.replay(), t, isStill(step) || phase === 'ask');
    const [key, icon] = player.isRunning ? ['lesson.pause', PAUSE] : ['lesson.resume', PLAY];
    return round(key, icon, () => navigation.toggle(), t);
  }

  /** For those who listen or magnify. They are shown in short windows, and while they have the focus. */
  settings() {
    const {navigation, t} = this;
    const wait = (/** @type {{target: HTMLInputElement}} */ e) =>
      navigation.changePace(e.target.checked ? 'wait' : 'read');
    const open = () => withoutShortcuts(import('../../pages/access.js').then(m => m.openAccessSettings(this.ctx.i18n)));
    return html`<div class="l-settings">
      <label><input type="checkbox" .checked=${navigation.settings.speed === 'wait'} @change=${wait}> ${t('lesson.waits')}</label>
      <button type="button" class="quiet" @click=${() => this.tellKeys()}>${t('lesson.keys')}</button>
      <button type="button" class="quiet" aria-haspopup="dialog" @click=${open}>${t('lesson.access')}</button></div>`;
  }

  /** After the last step: to the next lesson, or task of the exam. It does not stand out beside an open task. */
  nextLink() {
    const {navigation, t} = this;
    const {href, key} = linkAfter(navigation.lesson.name, document.body.dataset.after ?? '', this.isExam);
    const open =
      this.isGuess || (navigation.sequel === 'challenge' && !isSolved(navigation.lesson.name, navigation.step.id));
    if (assigned)
      return html`<a class="button l-button l-next ${open ? '' : 'primary'}" id="next" href=${COURSE_ADDRESS}>${t('lesson.return.course')}</a>`;
    return html`<a class="button l-button l-next ${open ? '' : 'primary'}" id="next" href=${href}>${t(key)} <span aria-hidden="true">→</span></a>`;
  }

  dots() {
    const {route, lesson} = this.navigation;
    return route.map(i => this.dot(lesson.steps[i], i));
  }

  /** @param {import('../../types.js').Step} step @param {number} i @param {number} [number] to show */
  dot(step, i, className = 'l-dot', number) {
    const {navigation, t} = this;
    const more = [step.predict ? t('lesson.step.question') : '', step.challenge ? t('lesson.step.challenge') : '']
      .filter(Boolean)
      .join(', ');
    const {route} = navigation;
    const name = [t('lesson.step', {at: route.indexOf(i) + 1, of: route.length}), more].filter(Boolean).join(', ');
    const kind = step.challenge ? 'challenge' : step.predict ? 'question' : '';
    const past = i === navigation.at || hasRead(progress.of('lesson', navigation.lesson.name), i);
    return html`<li><button type="button" class="${className} ${kind} ${past ? 'past' : ''}" aria-label=${name} title=${name} aria-current=${i === navigation.at ? 'step' : nothing} @click=${() => navigation.go(i, 'start')}>${number}</button></li>`;
  }
}

const {play: PLAY, pause: PAUSE} = ICONS;
const REPLAY = 'M4.2 10a5.8 5.8 0 1 0 2-4.4M6.4 2.6v3.4h3.4';

/** @param {string} key @param {string} path @param {() => any} run @param {(key: string) => string} t @param {boolean} [off] */
function round(key, path, run, t, off = false) {
  const solid = path === PLAY || path === PAUSE;
  return html`<button type="button" class="round l-round" aria-label=${t(key)} title=${t(key)} aria-disabled=${off} @click=${run}><svg class="icon" viewBox="0 0 20 20" aria-hidden="true" focusable="false"><path class=${solid ? 'solid' : 'line'} d=${path}></path></svg></button>`;
}
