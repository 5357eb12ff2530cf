/** In a room that was opened from a lesson: the challenge with its hints and its verdict, and the way back. */

import {announce} from '../../core/announcer.js';
import {BASE} from '../../core/base.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {Refused} from '../../core/refused.js';
import {isHere} from '../../core/server.js';
import {findOwnSeat, fetchJson, journalOf, sentenceOf} from '../../core/api.js';
import {judgeFrom} from '../../core/laws.js';
import {pieces} from '../../core/linebreaks.js';
import {plainText} from '../../core/reading.js';
import {namesOf} from '../../figure/stage/direction.js';
import {showClocks} from './beside.js';
import {keepingFocus} from './focus.js';
import {Offers} from './offers.js';
import {ENDING_HASH, linkAfter, stepAfter} from './path.js';
import {ASSIGNED_QUERY, assigned} from '../progress/assigned.js';
import {assignmentBar} from '../progress/barplace.js';
import {progress} from '../progress/store.js';
import {setupOf} from './setup.js';
import {addressOf, openChallenge} from './source.js';
import {allowed, callImpossible, findOut, isTask, isTyped} from './task.js';

/** How often the server is asked whether the goal is reached. */
const ASK = 1000;

export class Aside {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./source.js').Lesson} lesson @param {string} step @param {boolean} challenge @param {string} group the class for which it is done, if for one */
  constructor(ctx, lesson, step, challenge, group) {
    this.ctx = ctx;
    this.group = group;
    if (group) findOwnSeat(group);
    this.lesson = lesson;
    this.step = lesson.steps.find(s => s.id === step) ?? lesson.steps[0];
    this.challenge = challenge ? this.step.challenge : null;
    this.hints = 0;
    this.saidSetup = '';
    this.folded = false;
    this.problem = '';
    /** @type {{reached: boolean, seq: number, time: number, given: number, problem: string, back: {seq: number, time: number}|null, again?: import('../../core/laws.js').BrokenAgain, refused?: boolean,
     *   moves?: string[], remark?: string, coming?: number|null}} */
    this.verdict = {reached: false, seq: 0, time: 0, given: 0, problem: '', back: null};
    /** What came of calling a task of the exam impossible. @type {import('./task.js').Found|null} */ this.found = null;
    this.busy = false;
    /** Whether every order of events is being tried. */
    this.isSearching = false;
    /** The branch whose clock a command has started. Each attempt has a branch of its own. */
    this.startedBranch = '';
    this.assignment = assigned && challenge ? assignmentBar(ctx.i18n, `challenge:${lesson.name}/${step}`) : nothing;
    this.root = document.createElement('section');
    Object.assign(this.root, {className: 'la', tabIndex: -1});
    const stage = /** @type {HTMLElement} */ (document.getElementById('stage'));
    stage.before(this.root);
    stage.parentElement?.classList.add('with-lesson');
    ctx.i18n.subscribe(() => this.draw());
  }

  start() {
    const {ctx, lesson} = this;
    this.draw();
    ctx.connection.onCommand = () => this.startClock();
    if (ctx.store.transport.story?.holds) this.startClock(); // a click has come before the lesson was loaded
    if (this.challenge) {
      ctx.playhead.judgedFrom = this.step.end.seq;
      ctx.connection.allowed = this.challenge.allow;
      ctx.connection.forbids = (/** @type {string} */ text) => this.forbids(text);
      ctx.offers = new Offers(ctx, this.challenge, this.isExam);
      if (this.isExam) findOut(lesson.name).catch(() => {}); // it is asked again when it matters
      this.ask();
    } else ctx.playhead.addView({draw: () => this.setup() === this.saidSetup || this.draw()});
    if (this.challenge && 'zookeeper' in ctx.store.services) this.lend();
    this.turn();
    this.keepFocus();
  }

  /** The room shows the step's fields of znodes, and how long requests take if the lesson measures that. */
  keepFocus() {
    const {showing, playhead} = this.ctx;
    const {fields = []} = this.step;
    const focus = this.lesson.steps.flatMap(step => step.focus);
    if (namesOf(focus, 'measure').includes('times')) showing.lessonFocus.push(['measure', ['times']]);
    if (fields.length) showing.lessonFocus.push(['field', fields]);
    playhead.changed({all: true});
  }

  /** To the tab that the step has beside its stage; or to the shell, where something is to be typed. On a small screen the panel stays closed. */
  turn() {
    const {selection, layers, showing} = this.ctx;
    const tab = this.challenge && isTyped(this.challenge) ? 'shell' : this.step.panel;
    if (!tab || tab === 'map' || tab === 'logs') return; // a room has no map, and its logs are on the board
    if (tab === 'znodes' && showing.picture) return; // the tree is on the stage
    if (['znodes', 'shell'].includes(tab) && !showing.names.includes('zookeeper')) return; // only its panel has them
    if (tab === 'lamport' || tab === 'vector') {
      showClocks(this.ctx, tab);
      return;
    }
    if (layers.isFolded && !this.challenge) return;
    selection.set({tab});
    layers.lend('panel');
  }

  /** The shell is at first that of a client of the lesson: the task speaks of it, and another one would have to join. */
  async lend() {
    const {handOf} = await import('../../room/actions/hand.js');
    const hand = handOf(this.ctx);
    hand.name ||= hand.candidates()[0]?.name ?? '';
    this.ctx.playhead.changed({all: true});
  }

  get t() {
    return this.ctx.i18n.t;
  }
  /** In the exam nobody is shown a solution, nor told that a friend has found one: that would be the answer. */
  get isExam() {
    return isTask(this.lesson.name);
  }
  /** Where the goal cannot be met, a node has shown why, and the learner has said so. */
  get isMet() {
    const {reached, refused} = this.verdict;
    return reached && (!refused || this.found?.is === 'proven');
  }

  /** @param {import('../../types.js').Said} said */
  text(said) {
    return plainText(said[/** @type {'en'|'zh'} */ (this.ctx.i18n.lang())]);
  }

  /** The text, in which <wbr> says where a line of Chinese may end. @param {import('../../types.js').Said} said */
  words(said) {
    return pieces([this.text(said)])[0].map((piece, i) => (i ? html`<wbr>${piece}` : piece));
  }

  async ask() {
    const {store, connection} = this.ctx;
    try {
      if (connection.state === 'open' && store.room) {
        await this.look();
        this.problem = '';
        if (this.isMet) await this.count();
      }
    } catch (error) {
      const refused = /** @type {any} */ (error);
      this.problem = refused.code ? refused.message : '';
    }
    this.draw();
    if (!this.isMet) setTimeout(() => this.ask(), ASK);
  }

  /** The server's verdict on what was done until now. */
  async look() {
    const {store} = this.ctx;
    const query = new URLSearchParams({room: store.room?.id ?? '', branch: store.branch});
    this.verdict = await fetchJson(`${addressOf(this.lesson.name)}/steps/${this.step.id}/verdict?${query}`);
    judgeFrom(this.ctx.playhead, this.step.end.seq, this.verdict.again);
  }

  /** It has been met. */
  async count() {
    progress.attempt(
      'challenge',
      `${this.lesson.name}/${this.step.id}`,
      {solved: true},
      assigned ? await this.submission() : undefined,
    );
    if (this.group) await this.report();
  }

  /** The server has its own rooms. Of a room on this device it needs the commands. */
  async submission() {
    const {store} = this.ctx;
    const {room, branch} = store;
    if (!isHere(room.id)) return {room: room.id, branch};
    const {commands, seq} = JSON.parse(await journalOf(store, {branch, ...this.verdict}));
    return {journal: {commands, seq}};
  }

  /** Every order of events is tried. What the learner has done has to show the reason, too. */
  async callImpossible() {
    if (this.busy) return;
    this.busy = this.isSearching = true;
    this.problem = '';
    this.draw();
    try {
      await this.look();
      this.found = await callImpossible(this.lesson.name, Boolean(this.verdict.reached));
      if (this.found.is === 'guess') this.showHints(this.hints || 1);
      if (this.isMet) await this.count();
    } catch (error) {
      this.problem = sentenceOf(error, this, 'lesson.unreachable');
    }
    this.busy = this.isSearching = false;
    this.draw();
  }

  /** The class counts it, until the date that its plan names. */
  async report() {
    const {store} = this.ctx;
    const {room, branch} = store;
    const tried = {lesson: this.lesson.name, step: this.step.id};
    const body = isHere(room.id)
      ? `${JSON.stringify(tried).slice(0, -1)},"journal":${await journalOf(store, {branch, ...this.verdict})}}`
      : JSON.stringify({...tried, room: room.id, branch});
    return fetchJson(`/api/classes/${encodeURIComponent(this.group)}/home`, {method: 'POST', body});
  }

  /** Once in each attempt: a learner who pauses afterwards wants to give several commands at one moment. */
  startClock() {
    const {store, playhead} = this.ctx;
    const isByHand = this.challenge?.paused || store.viewAt(store.head)?.network.manual;
    if (isByHand || playhead.arrangement || store.branch === this.startedBranch) return;
    this.startedBranch = store.branch;
    if (!store.transport.playing) playhead.transport('play');
  }

  /** What would not count is not even done. @param {string} text */
  forbids(text) {
    const {challenge} = this;
    const {given} = this.verdict;
    if (this.isMet || !challenge) return null;
    const {allow, most} = challenge;
    if (allow.length && !allow.includes(text.split(' ')[0]))
      return this.refusalOf('challenge-allow', {text, known: allowed(challenge, this.t)});
    return most && given >= most && this.ctx.playhead.meant.live
      ? this.refusalOf('challenge-most', {count: given + 1, most})
      : null;
  }

  /** @param {string} code @param {Record<string, any>} params */
  refusalOf(code, params) {
    return new Refused({code, params, message: this.t(`errors.${code}`, params)});
  }

  /** To the last moment from which the goal can be reached; what was done since then stays in a branch of its own. */
  async returnToSolvable() {
    const {store, connection, actions} = this.ctx;
    if (!this.verdict.back) return;
    await connection.send({type: 'fork', private: false, at: {branch: store.branch, ...this.verdict.back}}).then(
      () => {
        this.verdict = {...this.verdict, problem: '', back: null};
      },
      error => actions.notice(actions.explain(error)),
    );
    this.draw();
  }

  async dare() {
    const {Dare} = await import('../../pages/share/dare.js');
    const {lesson, step, challenge, ctx} = this;
    if (challenge) await new Dare(ctx.i18n, {name: lesson.name, step: step.id, words: challenge.dare}).open();
  }

  async anew() {
    try {
      location.href = await openChallenge(this.lesson, this.step.id, {group: this.group});
    } catch (error) {
      const refused = /** @type {any} */ (error);
      this.problem = refused.message;
      this.draw();
    }
  }

  /** To the lesson, or to the class. */
  backLink() {
    const from = this.group
      ? `${BASE}/class/${encodeURIComponent(this.group)}`
      : `${BASE}/lessons/${this.lesson.name}${ASSIGNED_QUERY}#${this.step.id}`;
    return html`<a class="button small la-back" href=${from}>← <span>${this.t(this.group ? 'lesson.return.class' : 'lesson.return')}</span></a>`;
  }

  draw() {
    const {t} = this;
    this.root.setAttribute('aria-label', t(this.challenge ? 'lesson.challenge' : 'lesson.return'));
    const isJustMet = this.isMet && !this.root.classList.contains('met');
    this.root.classList.toggle('met', this.isMet);
    const back = this.backLink();
    const content = this.challenge
      ? this.task(this.challenge, back)
      : html`<div class="la-row">${back}<p class="la-setup">${(this.saidSetup = this.setup())}</p></div>`;
    keepingFocus(
      this.root,
      () => render([this.assignment, content], this.root),
      () => this.root.querySelector('.la-next') ?? this.root.querySelector('.la-solve') ?? this.root,
    );
    if (isJustMet) this.root.querySelector('.la-task')?.scrollIntoView({block: 'nearest'});
    this.ctx.playhead.changed({size: true});
  }

  /** What somebody who experiments must know about this cluster. */
  setup() {
    const {ctx, t} = this;
    const {view} = ctx.playhead.shown;
    const bugs = Object.values(ctx.store.services).flatMap(({mutant}) =>
      mutant ? [t('detour.mutant'), t(`mutant.${mutant}.text`)] : [],
    );
    const phrases = view && setupOf(ctx, view, this.lesson.steps).join(t('detour.separator'));
    return [...bugs, ...(phrases ? [t('detour.setup', {phrases})] : [])].join(ctx.i18n.gap) || t('lesson.free');
  }

  /** Why it does not go on, and the way back to where it does. */
  trouble() {
    const {
      t,
      verdict: {problem, back},
    } = this;
    const why = problem || this.problem || (back ? t('lesson.challenge.lost') : '');
    return why
      ? html`<div class="la-row la-more" data-announce><span class="la-problem">${why}</span>
      ${back ? html`<button type="button" class="button small primary la-return" @click=${() => this.returnToSolvable()}>${t('lesson.challenge.back')}</button>` : nothing}</div>`
      : nothing;
  }

  /** On a small screen the shell is closed at first. */
  type() {
    this.ctx.selection.set({tab: 'shell'});
    this.ctx.layers.toggle('panel', true);
    this.draw();
  }

  /** Whoever has solved it goes on. In a class or a course, the way back leads on. */
  nextLink() {
    const {t, lesson, isExam, group} = this;
    if (group || assigned) return nothing;
    const next = stepAfter(lesson, this.step.id);
    if (!isExam)
      return html`<a class="button small primary la-next" href="${BASE}/lessons/${lesson.name}${next ? `#${next.id}` : ENDING_HASH}">${t('lesson.next')} <span aria-hidden="true">→</span></a>`;
    const {href, key} = linkAfter(lesson.name, lesson.after, isExam);
    return html`<a class="button small primary la-next" href=${href}>${t(key)} <span aria-hidden="true">→</span></a>`;
  }

  async solve() {
    const {showSolution} = await import('./solution.js');
    showSolution(this.ctx.i18n, this.lesson.name, this.step);
  }

  /** How often something was done. @param {import('../../types.js').Challenge} challenge */
  attemptsNote({most}) {
    const {t, verdict, ctx} = this;
    const {given} = verdict;
    const said = [most ? t('lesson.challenge.given.most', {given, most}) : t('lesson.challenge.given', {given})];
    if (isHere(ctx.store.room.id)) said.push(t('stage.device.text'));
    return said.join(' · ');
  }

  /** While commands wait for a clock that is stopped. */
  playButton() {
    const {playhead} = this.ctx;
    const {given, back} = this.verdict;
    if (!given || this.isMet || back || !playhead.meant.live || playhead.playing) return nothing;
    const play = () => playhead.play().then(() => this.draw());
    return html`<button type="button" class="button small primary la-play" @click=${play}>${this.t('lesson.challenge.paused')}</button>`;
  }

  /** @param {number} count */
  showHints(count) {
    for (const hint of this.challenge?.hints.slice(this.hints, count) ?? []) announce(this.text(hint));
    this.hints = count;
  }

  /** One hint after the other, then the solution; but not in the exam. @param {import('../../types.js').Challenge} challenge */
  help({hints}) {
    const next = () => {
      this.showHints(this.hints + 1);
      this.draw();
    };
    if (this.hints < hints.length)
      return html`<button type="button" class="button small" @click=${next}>${this.t(`lesson.challenge.hint${this.hints ? '.next' : ''}`)}</button>`;
    return this.isExam
      ? nothing
      : html`<button type="button" class="button small la-solve" @click=${() => this.solve()}>${this.t('lesson.challenge.solution')}</button>`;
  }

  /** In the exam: the claim that it is impossible, and what came of it; afterwards, why. */
  claim() {
    const {t, busy, finding, isMet} = this;
    if (!this.isExam) return nothing;
    const say = html`<button type="button" class="button small la-claim" aria-busy=${busy} @click=${() => this.callImpossible()}>${t('lesson.exam.impossible')}</button>`;
    return html`${isMet ? this.whyLink() : say}${finding ? html`<span class="la-found" data-announce>${finding}</span>` : nothing}`;
  }

  /** What has come of that claim, or ''. */
  get finding() {
    const {t, found} = this;
    if (this.isSearching) return t('lesson.exam.trying');
    return found ? t(`lesson.exam.${found.is}`, {moments: found.moments.toLocaleString(this.ctx.i18n.lang())}) : '';
  }

  whyLink() {
    const href = `${BASE}/lessons/${this.lesson.name}${ASSIGNED_QUERY}#answer`;
    return this.group ? nothing : html`<a class="button small la-back" href=${href}>${this.t('lesson.exam.why')}</a>`;
  }

  /** @param {import('../../types.js').Challenge} challenge @param {any} back */
  task(challenge, back) {
    const {t, isMet} = this;
    const state = isMet
      ? html`<b class="la-met">${t('lesson.challenge.done')}</b> ${this.words(challenge.done)}`
      : html`<b>${t('lesson.challenge.task')}</b>${this.ctx.i18n.gap}${this.words(challenge.task)}`;
    return html`<h2 class="hidden">${t('lesson.challenge')}</h2><div class="la-row">${back}<p class="la-task" data-announce>${state}</p>
        <button type="button" class="quiet la-fold" aria-expanded=${!this.folded} @click=${() => {
          this.folded = !this.folded;
          this.draw();
        }}>${t(this.folded ? 'lesson.challenge.unfold' : 'lesson.challenge.fold')}</button></div>
      ${
        this.folded
          ? nothing
          : html`<div class="la-row la-more">
        <span class="la-given">${this.attemptsNote(challenge)}</span>
        ${this.playButton()}
        ${isTyped(challenge) && !this.ctx.layers.has('panel') && !isMet ? html`<button type="button" class="button small primary la-shell" @click=${() => this.type()}>${t('lesson.challenge.shell')}</button>` : nothing}
        ${isMet ? this.nextLink() : this.help(challenge)}
        ${isMet && !this.isExam ? html`<button type="button" class="button small la-dare" @click=${() => this.dare()}>${t('lesson.dare')}</button>` : nothing}
        <button type="button" class="button small" @click=${() => this.anew()}>${t('lesson.challenge.anew')}</button>
        ${this.claim()}
      </div>
      ${this.trouble()}
      ${
        this.hints && !isMet
          ? html`<ol class="la-hints">${challenge.hints.slice(0, this.hints).map(hint => html`<li>${this.words(hint)}</li>`)}</ol>`
          : nothing
      }`
      }`;
  }
}
