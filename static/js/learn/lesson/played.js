/** A challenge that offers only its own moves: the task above a quiet figure, and under it the buttons and the verdict. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {sentenceOf} from '../../core/api.js';
import {focusPart} from '../../core/focus.js';
import {inLines} from '../../figure/stage/words.js';
import {bringStoryIntoView} from '../../figure/story/in-view.js';
import {moment, playerOf} from '../../room/actions/common.js';
import {loadRoomStyles} from '../../core/styles.js';
import {loadPanel} from '../../room/panels/fetched.js';
import {assigned} from '../progress/assigned.js';
import {Aside} from './aside.js';
import {besideStage, showClocks} from './beside.js';
import {ignoreSecondPress} from './double-press.js';
import {keepingFocus} from './focus.js';
import {offerGestures} from './gestures.js';
import {findOut} from './task.js';
import {Turns} from './turns.js';

/** @import {Challenge} from '../../types.js' */

/** Of the room's actions, these stay. */
const KEPT_ACTIONS = /^(story\.(go|back|result|speed)|page\.(language|theme))$/;
/** The number of failed attempts after which a hint is shown unasked. */
const FAILURES_BEFORE_HINT = 2;
/** In virtual µs: the time that a move is given to take effect, even if its story ends at once. */
const SETTLE_US = 200_000;
/** How often that time is given to a shell that has no answer yet. */
const MOST_SETTLES = 10;
/** How many stories lead from a move to a goal that is only a matter of time. The rest of that time passes at once. */
const MOST_FOLLOW_UPS = 3;
/** A window that cannot hold the picture, the verdict and the buttons together, as at 400 %. */
const MAGNIFIED = '(max-height: 520px) and (max-width: 559px)';

export class Played extends Aside {
  bar = document.createElement('section');
  /** @type {Turns|null} */ turns = null;
  failures = 0;
  /** The stories that have followed the latest move's own. */
  followUps = 0;
  /** The virtual time until which the latest move takes effect. */
  settlesAt = 0;
  /** Whether the goal has been met, and its story told. */
  isWon = false;
  /** The command shell in which the learner types moves, if the challenge has one.
   * @type {ReturnType<typeof import('./typing.js').mountShell>|null} */
  shell = null;
  /** Whether the verdict is about an attempt that has come to rest. */
  isJudged = false;
  /** Whether there is no verdict to read. */
  isSilent = true;
  /** The beat at which the picture rests, or ''. */
  beat = '';

  get rules() {
    return /** @type {Challenge} */ (this.challenge);
  }
  get isMet() {
    return this.isWon;
  }
  /** In the exam, a refusal counts only together with the claim that it is impossible. */
  get isDone() {
    return this.isExam ? super.isMet : this.verdict.reached;
  }
  get isLost() {
    return this.isJudged && Boolean(this.verdict.back);
  }
  /** Whether a win is shown at the goal, since what follows can erase it. A shell's last answer comes later, and so does the
   * result of a refusal. */
  get restsAtGoal() {
    return !this.rules.shell.length && !this.verdict.refused;
  }
  /** The picture of the win, and the time at which a lost attempt will show why it is lost. */
  get ending() {
    return /** @type {{rest?: {seq: number, time: number}|null, explained?: number|null}} */ (this.verdict);
  }
  get hasTree() {
    return ['znodes', 'shell'].includes(this.step.panel ?? '');
  }

  async start() {
    const {ctx} = this;
    document.body.classList.add('has-moves');
    this.bar.className = 'lm';
    ignoreSecondPress(this.bar);
    document.getElementById('invitations')?.append(this.bar);
    ctx.playhead.judgedFrom = this.step.end.seq;
    Object.assign(ctx.story ?? {}, {hasMoves: true, isStepped: this.rules.stepped});
    this.narrowRoom();
    this.keepFocus();
    if (this.step.lanes) ctx.direction = {focus: [], lanes: this.step.lanes};
    this.draw();
    if (this.step.picture && !this.rules.stepped)
      await ctx.lenses.usePicture((ctx.showing.picture = this.step.picture), ctx);
    if (this.rules.shell.length) await this.showShell();
    else if (this.hasTree && !ctx.lenses.picture) this.showTree();
    else if (this.step.panel === 'vector') showClocks(ctx, 'vector');
    if (this.isExam) findOut(this.lesson.name).catch(() => {}); // it is asked again when it matters
    const turns = new Turns(ctx, await playerOf(ctx), () => this.judgeTurn());
    ctx.connection.subscribe(state => state === 'open' && this.forgetProblem());
    turns.onRest = () => this.draw();
    ctx.playhead.addView(turns);
    ctx.playhead.addView({everyFrame: true, draw: () => this.drawFrame()});
    await this.attempt(() => (ctx.store.head > this.step.end.seq && !turns.hasStory ? this.judgeTurn() : this.look()));
    this.turns = turns;
    this.draw();
  }

  /** No menus, and no keys that change the cluster. */
  narrowRoom() {
    const {actions, dialogs} = this.ctx;
    for (const {id} of actions.list()) if (!KEPT_ACTIONS.test(id)) actions.byId.delete(id);
    const enabled = (/** @type {unknown} */ _, /** @type {string} */ id) =>
      this.clickOn(id) ? true : 'actions.why.unknown';
    actions.add({id: 'node.click', label: 'actions.power', group: 'node', enabled, run: (_, id) => this.click(id)});
    const click = (/** @type {string} */ id) => this.click(id);
    Object.assign(dialogs, {node: click, client: click, message() {}, link() {}});
    offerGestures(this);
  }

  /** Shows the tree beside the ring. Only the tree prints the clients' names, so a click there counts as one on the stage. */
  async showTree() {
    const {ctx} = this;
    const root = besideStage('lm-side lm-tree').appendChild(document.createElement('div'));
    root.addEventListener('click', ({target}) => {
      const id = /** @type {Element} */ (target).closest('[data-machine]')?.getAttribute('data-machine');
      if (id && ctx.actions.enabled('node.click', id) === true) ctx.actions.run('node.click', id);
    });
    const {mountInset} = await import('../../figure/tree/inset.js');
    ctx.playhead.addView(mountInset(root, ctx));
    ctx.playhead.changed({all: true, size: true});
  }

  async showShell() {
    const {ctx} = this;
    const {mountShell} = await loadPanel('shell', () => import('./typing.js'), ctx);
    this.shell = mountShell(besideStage('lm-side lm-shell'), ctx, this.rules.shell, text => this.move([text], true));
    ctx.playhead.addView(this.shell);
    ctx.playhead.changed({all: true, size: true});
  }

  /** The quiet view lacks the styles of dialogs. */
  solve() {
    return loadRoomStyles().then(() => super.solve());
  }

  dare() {
    return loadRoomStyles().then(() => super.dare());
  }

  /** What has failed while the connection was lost can be tried again. */
  forgetProblem() {
    this.problem = '';
    this.draw();
  }

  // -- moves ---------------------------------------------------------------------------------------------------

  get mayMove() {
    const {most} = this.rules;
    return Boolean(this.turns) && !(this.isWon || this.isLost || (most && this.verdict.given >= most));
  }

  /** The command that a click on this machine gives now, or ''. @param {string} id */
  clickOn(id) {
    const {click, allow} = this.rules;
    const verb = this.ctx.playhead.shown.view?.nodes[id]?.status === 'crashed' ? 'restart' : 'crash';
    const isAllowed = click.includes(id) && (!allow.length || allow.includes(verb));
    return this.mayMove && isAllowed ? `${verb} ${id}` : '';
  }

  /** @param {string} id */
  click(id) {
    const text = this.clickOn(id);
    if (text) return this.move([text]);
    const nodes = this.rules.click.filter(it => this.clickOn(it));
    return this.ctx.actions.notice(this.t(nodes.length ? 'lesson.moves.click' : 'lesson.moves.buttons', {nodes}));
  }

  /** @param {string[]} commands @param {boolean} [isTyped] a shell's answer comes at once, without a story */
  async move(commands, isTyped = false) {
    const {story} = this.ctx;
    if (this.busy) return;
    const {most, stepped, paused} = this.rules;
    this.verdict = {...this.verdict, given: this.verdict.given + commands.length, coming: null};
    this.followUps = 0;
    this.settlesAt = stepped || paused ? 0 : this.ctx.store.now + SETTLE_US;
    if (story) story.isStepped = stepped && this.verdict.given < (most ?? Infinity);
    await this.attempt(() => this.turns?.give(commands, paused || isTyped)?.then(() => this.look()));
  }

  goOn() {
    const {stride} = this.rules;
    return this.attempt(() => (stride ? this.turns?.pass(stride) : this.turns?.goOn()));
  }

  /** Where timing is the task, it may be too late already at the moment of a move. */
  get retriesFrom() {
    const beginsAnew = this.rules.stepped && this.verdict.given <= 1;
    return (!beginsAnew && this.verdict.back) || this.step.end;
  }

  /** @param {{seq: number, time: number}} at */
  again(at = this.retriesFrom) {
    const {story} = this.ctx;
    if (story) story.isStepped = this.rules.stepped;
    this.settlesAt = 0;
    return this.attempt(() => this.turns?.returnTo(at).then(() => this.look()));
  }

  /** Does one thing at a time, and says if it is refused. @param {() => Promise<unknown>|undefined|void} act */
  async attempt(act) {
    if (this.busy) return;
    Object.assign(this, {busy: true, isJudged: false, problem: '', found: null});
    delete this.bar.dataset.rests;
    this.draw();
    await this.guarded(act);
    this.busy = false;
    this.draw();
  }

  /** @param {() => Promise<unknown>|undefined|void} act */
  async guarded(act) {
    try {
      await act();
    } catch (/** @type {any} */ error) {
      this.problem = error.code ? this.ctx.actions.explain(error) : sentenceOf(error, this, 'lesson.unreachable');
    }
  }

  /** A story has ended. If the goal is only a matter of time now, what leads to it is told, and the rest of that time passes. */
  judgeTurn() {
    const turn = this.turns?.turn;
    return this.guarded(async () => {
      if (this.problem) this.settlesAt = 0; // the move was refused
      if (await this.tellWayToGoal(turn)) return;
      if (!this.verdict.reached) await this.turns?.leapTo(this.settlesAt);
      if (!this.rules.paused) await this.awaitAnswers();
      await this.look();
      if (turn !== this.turns?.turn) return;
      const due = this.verdict.coming ?? this.ending.explained;
      if (due) await this.turns?.leapTo(due).then(() => this.look());
      if (turn !== this.turns?.turn) return;
      this.isJudged = true;
      this.isWon = this.isDone;
      if (this.isWon && this.restsAtGoal && this.ending.rest) await this.turns?.standAt(this.ending.rest);
      if (this.isLost && ++this.failures >= FAILURES_BEFORE_HINT) this.showHints(this.rules.hints.length);
      if (this.isWon) await this.count();
    });
  }

  /** A shell's answers come without a story. @param {number|undefined} turn @returns {Promise<boolean>} whether another turn has begun */
  async tellWayToGoal(turn) {
    const {turns, rules, ctx} = this;
    if (!turns || rules.shell.length || ctx.story?.isStepped || this.followUps >= MOST_FOLLOW_UPS) return false;
    await this.look();
    if (turn !== turns.turn) return true;
    if (this.verdict.reached || !this.verdict.coming) return false;
    this.followUps++;
    await turns.tellUpcoming();
    return true;
  }

  /** Lets time pass until the shells have their answers. */
  async awaitAnswers() {
    const {turns, ctx, shell} = this;
    const turn = turns?.turn;
    for (let i = 0; i < MOST_SETTLES && shell?.isWaiting() && turn === turns?.turn; i++)
      await turns?.leapTo(ctx.store.now + SETTLE_US);
  }

  /** The exam's claim that it is impossible. */
  async concede() {
    await this.callImpossible();
    this.isJudged = true;
    this.isWon = this.isDone;
    if (this.isWon) await this.guarded(() => this.count());
    this.draw();
  }

  // -- drawing -------------------------------------------------------------------------------------------------

  draw() {
    const {t, root, bar, ctx} = this;
    root.setAttribute('aria-label', t('lesson.challenge'));
    bar.setAttribute('aria-label', t('lesson.moves'));
    root.classList.toggle('met', this.isWon);
    const isNewState = bar.dataset.state !== this.state;
    bar.dataset.state = this.state;
    const said = this.said();
    this.isSilent = said === nothing;
    this.drawCaption();
    const first = () =>
      /** @type {HTMLElement|null} */ (bar.querySelector('.primary') ?? bar.querySelector('button')) ?? root;
    keepingFocus(
      root,
      () => render([this.assignment, this.head()], root),
      () => root.querySelector('.la-solve') ?? first(),
    );
    keepingFocus(bar, () => render(this.foot(said), bar), first);
    const hasEnded = this.isWon || this.isLost;
    if (isNewState && (hasEnded || document.activeElement === root)) first().focus({preventScroll: true}); // it waited during the story
    if (isNewState && this.isJudged) this.showVerdict();
    ctx.playhead.changed({size: true});
  }

  /** Where the page scrolls, the verdict and the buttons under it take the story's place in the window. The picture stays
   * while the focus is in it and there is nothing to read, and it stays above the words of a win. So does a shell. */
  showVerdict() {
    if (document.documentElement.scrollHeight <= innerHeight + 1) return;
    if (this.isSilent && document.activeElement?.closest('#stage')) return bringStoryIntoView();
    if (this.isSilent && document.activeElement?.closest('.lm-shell')) return;
    const said = this.bar.querySelector('.lm-said');
    if (said && this.isWon && matchMedia(MAGNIFIED).matches) {
      focusPart(said);
      return said.scrollIntoView({block: 'end'});
    }
    for (const part of ['.button', '.lm-said:not(:empty)'])
      this.bar.querySelector(part)?.scrollIntoView({block: 'nearest'});
  }

  /** Where a story waits at every beat, each may have other moves. */
  drawFrame() {
    this.drawCaption();
    if (this.restsAtGoal && !this.busy)
      this.turns?.endStoryAfter(this.ending.rest?.time ?? this.verdict.coming ?? Infinity);
    const beat = this.busy ? '' : (this.turns?.restsAt ?? '');
    if (beat === this.beat) return;
    this.beat = beat;
    delete this.bar.dataset.rests;
    if (!this.ctx.story?.isStepped) return;
    this.draw();
    if (!beat) return;
    this.guarded(() => this.look()).then(() => {
      if (beat === this.beat) this.bar.dataset.rests = '';
      this.draw();
    });
  }

  /** The caption has the place of the verdict. While a story is prepared, no other sentence flashes up there. Afterwards it
   * says how things stand, or nothing: a single event speaks of what the lesson has not explained. */
  drawCaption() {
    const {narrator, lens, story} = this.ctx;
    const kind = narrator?.speechOf(lens.service).kind;
    const isAtRest = this.isJudged && !this.turns?.isTelling;
    const isTold =
      this.isSilent &&
      (isAtRest ? kind === 'beat' || kind === 'situation' : kind === 'beat' && Boolean(this.turns?.isTelling));
    document.body.classList.toggle('is-told', isTold);
    document.body.classList.toggle('is-stepped', Boolean(story?.isStepped));
  }

  get state() {
    if (this.isWon) return 'won';
    if (this.isLost) return 'lost';
    return !this.turns || this.busy ? 'busy' : this.turns.isTelling ? 'telling' : 'open';
  }

  head() {
    const {t, rules} = this;
    const hints = this.isWon ? [] : rules.hints.slice(0, this.hints);
    const anew = html`<button type="button" class="quiet la-anew" @click=${() => this.again(this.step.end)}>${t('lesson.challenge.anew')}</button>`;
    return html`<h2 class="hidden">${t('lesson.challenge')}</h2>
      <div class="la-tools">${this.backLink()}
        ${this.isWon ? nothing : [this.help(rules), this.verdict.given ? anew : nothing]}</div>
      <p class="la-task" data-announce>${this.words(rules.task)}</p>
      ${hints.length ? html`<p class="la-hints">${this.words(hints[hints.length - 1])}</p>` : nothing}`;
  }

  /** What has come of the attempt. */
  said() {
    const {t, verdict, rules} = this;
    if (this.problem) return this.problem;
    if (this.finding && !this.isWon) return this.finding;
    if (!this.isJudged) return this.state === 'open' && !verdict.given ? this.howToClick() : nothing;
    if (this.isWon)
      return html`<b class="la-met">${t(verdict.refused && !this.isExam ? 'lesson.moves.held' : 'lesson.challenge.done')}</b>${this.ctx.i18n.gap}${this.words(rules.done)}${this.finding ? [this.ctx.i18n.gap, this.finding] : nothing}`;
    if (verdict.remark) return this.words(rules.remarks[verdict.remark]);
    const isSpent = verdict.given >= (rules.most ?? Infinity);
    if (verdict.back && !verdict.problem && rules.missed?.en.length) return this.words(rules.missed);
    if (verdict.back) return verdict.problem || t(isSpent ? 'lesson.moves.spent' : 'lesson.challenge.lost');
    return this.needsClick ? this.howToClick() : nothing;
  }

  /** Whether its buttons are used up, and a click leads on. */
  get needsClick() {
    const {moves, click} = this.rules;
    return this.state === 'open' && moves.length > 0 && !this.offered.length && click.some(id => this.clickOn(id));
  }

  /** The moves that have a button now. */
  get offered() {
    return this.mayMove ? this.rules.moves.filter(({id}) => this.verdict.moves?.includes(id) ?? true) : [];
  }

  /** Whether a move's condition was checked at another moment than the one on screen: the message that it drops may have
   * arrived. @param {Challenge['moves'][0]} move */
  isStale({isConditional}) {
    const isChecked = 'rests' in this.bar.dataset && !moment(this.ctx);
    return Boolean(isConditional && (this.turns?.isTelling || this.turns?.hasStory) && !isChecked);
  }

  howToClick() {
    const {click, allow} = this.rules;
    if (!click.length) return nothing;
    return this.t(!allow.length || allow.includes('restart') ? 'lesson.moves.how.restart' : 'lesson.moves.how');
  }

  /** @param {unknown} said */
  foot(said) {
    const buttons = this.isWon
      ? this.waysOn()
      : this.isLost
        ? large('primary la-return', this.t('lesson.moves.again'), () => this.again())
        : this.moves();
    return html`<p class="lm-said" data-announce>${said}</p><div class="lm-buttons">${buttons}</div>`;
  }

  /** Buttons change only between stories, unless the moment matters. */
  moves() {
    const {t, rules, verdict, turns, offered} = this;
    const {stepped, paused} = rules;
    if (!turns || (this.busy && verdict.back)) return nothing; // the verdict is still that of the lost attempt
    if (turns.isTelling && !this.ctx.story?.isStepped) return nothing;
    const isOnlyTyped = rules.shell.length > 0 && !rules.click.length && !paused;
    const hasNothingElse = !offered.length && !rules.click.some(id => this.clickOn(id)) && !rules.shell.length;
    const hasBegun = verdict.given > 0 && !isOnlyTyped;
    const waits = stepped || rules.stride > 0 || hasNothingElse || (hasBegun && !turns.isIdle);
    return html`${waits ? large(stepped ? 'primary lm-on' : 'lm-on', t(stepped ? 'lesson.moves.step' : 'lesson.moves.wait'), () => this.goOn()) : nothing}
      ${offered.map(it => html`<button type="button" class="button large" data-move=${it.id} aria-disabled=${this.isStale(it)} @click=${() => this.isStale(it) || this.move(it.do)}><span class="whole-words">${this.words(it.words)}</span></button>`)}
      ${this.isExam ? large('la-claim', t('lesson.exam.impossible'), () => this.concede()) : nothing}`;
  }

  waysOn() {
    const dare = html`<button type="button" class="button la-dare" @click=${() => this.dare()}>${this.t('lesson.dare')}</button>`;
    return [this.group || assigned ? this.backLink() : this.nextLink(), this.isExam ? this.whyLink() : dare];
  }
}

/** @param {string} className @param {string} label @param {() => unknown} run */
const large = (className, label, run) =>
  html`<button type="button" class="button large ${className}" @click=${run}><span class="whole-words">${inLines([label], words => words)}</span></button>`;
