/** The shell around the game (game.js): it carries out the effects, plays the beats, and draws the page. */

import {render} from '../../../vendor/lit-html/lit-html.js';
import {findOwnSeat} from '../../core/api.js';
import {BASE, PROGRAM, addressForOthers, entitle} from '../../core/base.js';
import {button, icon, set} from '../../core/dom.js';
import {BEAT_KEYS, isShortcut, keyOf} from '../../core/keys.js';
import {PATIENCE_MS} from '../../core/loading.js';
import {wantsNoMotion} from '../../core/motion.js';
import {readingTime} from '../../core/reading.js';
import {Story} from '../../core/story.js';
import {Player} from '../../figure/story/player.js';
import {Trail} from '../../figure/story/trail.js';
import {fitText, inHeader} from '../../pages/frame.js';
import {ignoreSecondPress} from '../lesson/double-press.js';
import {keepingFocus} from '../lesson/focus.js';
import {takeLinkedBeat} from '../lesson/linked-beat.js';
import {assigned} from '../progress/assigned.js';
import {isSameRound, openingOf, pageAddress, turnAddress} from './address.js';
import {breakable, head, isChoosing, more, reportEntry, roundName, ruleCard, tools, waysOn} from './controls.js';
import {begin, decide, hasCard, isLoop} from './game.js';
import {writeAddress} from './history.js';
import {pressableIn, targetsOf} from './moves.js';
import {noteFinal, noteSolved, reportToClass} from './record.js';
import {howToPlay, interjection, noteText} from './sentence.js';
import {frameAt, playable, storyOf} from './story.js';
import {isRefusal} from './turns.js';
import {ShopView} from './view.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Effect, Input, Request} from './game.js' */
/** @import {ShopBeat, Turn} from './types.js' */

/** A second press on the same thing within this time is half of a double click, and would take the first one back. */
const DOUBLE_PRESS_MS = 350;
/** A sentence that takes longer to read is set smaller, so that it fits its place. */
const LONG_SENTENCE_MS = 7000;

export class ShopPage {
  /** @type {ShopBeat[]} */ story = [];
  settings = new Story();
  isLoopPaused = wantsNoMotion()();
  group = new URLSearchParams(location.search).get('class') ?? '';
  /** The id of the animation frame that has been asked for, or 0. */
  frame = 0;
  lastPress = {target: '', atMs: -Infinity};
  /** The tool whose targets were offered last. The focus returns to its button. */
  lastTool = '';
  wasAtRest = true;
  /** Whether the story was played here, and not reached by a link or by going back. */
  isPlayed = false;
  /** Whether the task has been done here. That lasts through the stories that follow, until a new attempt begins. */
  isAchieved = false;

  /** @param {HTMLElement} root @param {I18n} i18n @param {import('./turns.js').Turns} turns @param {Turn} opening */
  constructor(root, i18n, turns, opening) {
    this.root = root;
    this.i18n = i18n;
    this.turns = turns;
    this.state = begin(opening);
    /** The path of the front page, if the game has begun there. */
    this.frontPath = root.classList.contains('is-front') ? location.pathname : null;
    this.firstRound = opening.round;
    this.player = new Player({
      now: () => performance.now(),
      reading: index => ({appearsMs: 0, readMs: readingTime(this.story[index].words?.[i18n.lang()] ?? '')}),
      pace: () => (isLoop(this.state) ? 'read' : this.settings.pace),
      onChange: effects => (effects.includes('ended') && isLoop(this.state) ? this.load(true) : this.draw()),
    });
    this.trail = new Trail(i18n, ['back', 'marks', 'next', 'skip', 'pace'], control => this.control(control));
    this.pause = button('round', () => this.toggleLoop(), [], {'data-do': 'loop'});
    this.view = new ShopView(this.part('picture'), i18n, {
      onPress: (kind, id) => this.press(kind, id),
      onCut: side => this.send({type: 'move', move: ['cut', ...side].join(' ')}),
      onSend: (person, server) => this.send({type: 'move', move: `send ${person} ${server}`}),
      onCarry: (letter, server) => this.send({type: 'carry', letter, server}),
    });
  }

  start() {
    if (this.group && !PROGRAM) findOwnSeat(this.group);
    this.part('task').replaceChildren();
    ignoreSecondPress(this.part('buttons'));
    addEventListener('keydown', e => this.onKey(e));
    addEventListener('resize', () => this.draw());
    this.i18n.subscribe(() => this.draw());
    this.load(true);
  }

  /** @param {string} name */
  part(name) {
    return /** @type {HTMLElement} */ (this.root.querySelector(`.sp-${name}`));
  }

  get isFront() {
    return location.pathname === this.frontPath;
  }
  get isAlone() {
    return Boolean(this.group || assigned);
  }
  get isAtRest() {
    return isLoop(this.state) || (this.player.isLast && this.player.hasMoved);
  }

  // -- inputs --------------------------------------------------------------------------------------------------

  /** @param {Input} input */
  send(input) {
    const [state, effects] = decide(this.state, input);
    this.state = state;
    this.lastTool = state.selection.tool || this.lastTool;
    for (const effect of effects) this.carryOut(effect);
    this.draw();
  }

  /** @param {'server'|'person'|'letter'|'cut'} kind @param {string} id */
  press(kind, id) {
    const press = {target: `${kind} ${id}`, atMs: performance.now()};
    if (press.target === this.lastPress.target && press.atMs - this.lastPress.atMs < DOUBLE_PRESS_MS) return;
    this.lastPress = press;
    this.send({type: 'press', kind, id});
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    if (e.key === 'Escape' && isChoosing(this.state)) return this.send({type: 'tool', tool: ''});
    if (!BEAT_KEYS[keyOf(e)] || isLoop(this.state) || !isShortcut(e)) return;
    e.preventDefault();
    this.control(BEAT_KEYS[keyOf(e)]);
  }

  /** @param {import('../../figure/story/trail.js').Control} control */
  control(control) {
    if (control === 'pace') this.settings.changeSpeed();
    else if (this.state.note) this.send({type: 'read', note: this.state.note});
    if (control !== 'pace' && !isChoosing(this.state)) this.player.press(control);
    this.draw();
  }

  /** The link counts beats from the end, which is the same for the last move's story and for a replay of all moves. */
  report() {
    const {state, i18n} = this;
    const link = new URL(addressForOthers(pageAddress(state.place)));
    if (state.place.moves.length) link.searchParams.set('beat', `${this.player.index - this.story.length}`);
    const said = [this.part('task'), this.part('sentence'), this.part('rule').querySelector('.sp-rule-words')];
    const sentence = said.flatMap(part => part?.textContent || []).join(' / ');
    import('../../core/report.js')
      .then(({openReport}) => openReport(i18n.lang(), sentence, link.href))
      .catch(() => this.send({type: 'say', message: i18n.t('shop.report.failed')}));
  }

  toggleLoop() {
    this.isLoopPaused = !this.isLoopPaused;
    this.player.send({type: this.isLoopPaused ? 'pause' : 'resume'});
  }

  // -- effects -------------------------------------------------------------------------------------------------

  /** @param {Effect} effect */
  carryOut(effect) {
    switch (effect.type) {
      case 'ask':
        return effect.delayMs ? setTimeout(() => this.ask(effect.request), effect.delayMs) : this.ask(effect.request);
      case 'show':
        return this.show(effect.isPlayed);
      case 'skip':
        return isLoop(this.state) || this.player.send({type: 'end'});
      case 'expire': {
        const readMs = readingTime(noteText(effect.note, this.state.turn, this.i18n));
        return setTimeout(() => this.send({type: 'read', note: effect.note}), readMs + PATIENCE_MS);
      }
      case 'solved':
        return this.count();
      case 'leave':
        return location.assign(`${BASE}/lessons/break-it`);
    }
  }

  /** @param {Request} request */
  ask({id, place, purpose}) {
    if (this.state.request?.id !== id) return;
    const timer = setTimeout(() => this.send({type: 'late', id}), PATIENCE_MS);
    this.turns
      .get(turnAddress(place, purpose === 'replay' || new URLSearchParams(location.search).has('beat')))
      .finally(() => clearTimeout(timer))
      .then(
        turn => this.send({type: 'answer', id, turn}),
        error => this.send(isRefusal(error) ? {type: 'refused', id, message: error.message} : {type: 'failed', id}),
      );
  }

  /** @param {boolean} isPlayed */
  show(isPlayed) {
    const {place} = this.state;
    const staysInFront = this.isFront && !place.moves.length && isSameRound(place, this.firstRound);
    const linked = takeLinkedBeat(storyOf(this.state.turn).length);
    if (!staysInFront) writeAddress(place, this.isFront);
    if (isPlayed && place.struck) noteFinal(this.state.turn, place);
    this.load(isPlayed);
    if (linked >= 0) for (let at = this.player.index; at > linked; at--) this.player.send({type: 'back'});
    if (!staysInFront) this.fetchAhead();
  }

  /** @param {boolean} isPlayed */
  load(isPlayed) {
    const {turn} = this.state;
    const loops = isLoop(this.state);
    this.isPlayed = isPlayed;
    this.isAchieved &&= Boolean(turn.ending);
    this.story = loops ? turn.beats : storyOf(turn);
    this.player.send({type: 'load', beats: this.story.map(playable), isPaused: loops && this.isLoopPaused});
    if (!isPlayed && !loops) this.player.send({type: 'end'});
  }

  /** The next round and the replay without the rule are there before they are asked for. */
  fetchAhead() {
    const {turn, place} = this.state;
    if (turn.round.next) this.turns.get(turnAddress(openingOf(turn.round.next)));
    if (hasCard(this.state) && !place.struck) this.turns.get(turnAddress({...place, struck: true}, true));
  }

  count() {
    const {turn, place} = this.state;
    noteSolved(turn, place);
    if (!this.group || PROGRAM) return;
    const say = (/** @type {string} */ message) => this.send({type: 'say', message});
    reportToClass(this.group, turn, () => say(this.i18n.t('shop.class.unsent'))).catch(error => say(error.message));
  }

  // -- drawing -------------------------------------------------------------------------------------------------

  /** The story stands while something else is said in its place. A hidden tab gets no frames, so it stands there too. */
  get isMoving() {
    return this.player.isRunning && (isLoop(this.state) || !interjection(this.state, this.i18n));
  }

  /** The time in which the story stood does not count. */
  animate() {
    if (this.frame || !this.isMoving) return;
    this.player.tickedAt = performance.now();
    this.frame = requestAnimationFrame(() => this.onFrame());
  }

  onFrame() {
    if (this.isMoving) this.player.tick();
    this.drawPicture();
    this.frame = this.isMoving ? requestAnimationFrame(() => this.onFrame()) : 0;
  }

  drawPicture() {
    const {state, player} = this;
    const {turn, selection, request} = state;
    const {kind, stamp: words} = (this.isAtRest && turn.ending) || {};
    const pressed = request?.purpose === 'move' ? targetsOf(request.place.moves.at(-1) ?? '') : [];
    this.view.draw({
      ...frameAt(turn, this.story, player.index, player.state.elapsedMs),
      stamp: kind && words ? {kind, words} : null,
      pressable: pressableIn(turn, selection),
      canCut: turn.offers.includes('cut'),
      chosen: [selection.person, selection.letter, ...selection.side, ...pressed].filter(Boolean),
      isLoop: isLoop(state),
    });
  }

  draw() {
    const {state, i18n, root, isAtRest, isFront} = this;
    const {round, ending} = state.turn;
    root.classList.toggle('is-front', isFront);
    this.isAchieved ||= this.isPlayed && isAtRest && (ending?.kind ?? 'missed') !== 'missed';
    root.classList.toggle('is-achieved', this.isAchieved);
    root.classList.toggle('is-choosing', isChoosing(state));
    set(root, {
      'data-state': state.request ? 'asking' : isAtRest ? (ending?.kind ?? 'open') : 'telling',
      'data-round': `${round.lesson}/${round.step}`,
    });
    if (round.number) entitle(i18n.t(isFront ? 'home.title' : 'shop.title', round));
    render(breakable(round.task[i18n.lang()]), this.part('task'));
    this.drawSentence();
    this.drawPace();
    this.drawButtons();
    for (const name of ['task', 'sentence']) fitText(this.part(name));
    this.drawPicture();
    this.animate();
  }

  drawSentence() {
    const {state, i18n} = this;
    const {turn, place} = state;
    const words = isLoop(state) ? turn.remark : this.story[this.player.index].words;
    const isSilent = this.isFront || state.request?.purpose === 'move';
    const told = isSilent ? '' : (words?.[i18n.lang()] ?? (place.moves.length ? '' : howToPlay(turn, i18n)));
    const other = interjection(state, i18n);
    const el = this.part('sentence');
    el.classList.toggle('is-how', !other && !place.moves.length && !turn.ending);
    el.classList.toggle('is-note', Boolean(other));
    el.classList.toggle('is-silent', !other && !told);
    el.classList.toggle('is-long', readingTime(other || told) > LONG_SENTENCE_MS);
    render(breakable(other || told), el);
  }

  /** The trail of a story, or the button that pauses the loop. */
  drawPace() {
    const {player, pause} = this;
    const label = this.i18n.t(this.isLoopPaused ? 'shop.loop.play' : 'shop.loop.pause');
    if (pause.title !== label) pause.replaceChildren(icon(this.isLoopPaused ? 'play' : 'pause'));
    set(pause, {'aria-label': label, title: label});
    const isEnabled = (/** @type {string} */ control) =>
      control === 'pace' || (control === 'back' ? player.index > 0 : !this.isAtRest);
    const trail = this.state.place.moves.length ? this.trail.draw(player, this.settings.pace, isEnabled) : '';
    render(isLoop(this.state) ? pause : trail, this.part('pace'));
  }

  drawButtons() {
    const {state, i18n, isAtRest, isAchieved, isAlone, isFront, group} = this;
    const classAddress = group && `${BASE}/class/${encodeURIComponent(group)}`;
    /** @type {import('./controls.js').Panel} */
    const panel = {
      state,
      i18n,
      isAtRest,
      isAchieved,
      isAlone,
      isFront,
      classAddress,
      send: input => this.send(input),
      report: () => this.report(),
    };
    const drawAll = () => {
      for (const [name, part] of Object.entries({rule: ruleCard, tools, ways: waysOn}))
        render(part(panel), this.part(name));
    };
    this.drawHeader(panel);
    keepingFocus(this.root, drawAll, () => this.successor());
    if (isAtRest && !this.wasAtRest && document.activeElement === this.part('buttons'))
      this.successor().focus({preventScroll: true});
    this.wasAtRest = isAtRest;
  }

  /** @param {import('./controls.js').Panel} panel */
  drawHeader(panel) {
    const {round} = this.state.turn;
    render(roundName(panel), inHeader('.top-name'));
    render(head(panel), inHeader('.top-right'));
    render(more(panel), inHeader('.sp-more'));
    render(reportEntry(panel), inHeader('.sp-report'));
    document.getElementById('topbar')?.classList.toggle('titled', !panel.isFront);
    inHeader('#places').hidden = this.isAlone || !round.number;
    inHeader('#places [aria-current]')?.removeAttribute('aria-current');
    inHeader(`[data-lesson-name="${round.lesson}"]`)?.setAttribute('aria-current', 'true');
  }

  /** What gets the focus when its button has gone. */
  successor() {
    const selectors = isChoosing(this.state)
      ? ['.sp-tools button']
      : ['.sp-ways .primary', `.sp-tools [data-do="${this.lastTool}"]`, '.sp-tools button'];
    const found = selectors.map(selector => this.root.querySelector(selector)).find(Boolean);
    return /** @type {HTMLElement} */ (found ?? this.part('buttons'));
  }
}
