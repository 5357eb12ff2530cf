/**
 * Where a learner is in a lesson. A step is first asked about, if it has a question, then played, and then done. The player
 * (figure/story) plays the beats of one step. All steps are parts of one recorded run, so every way leads back.
 * After a step's last sentence, each of these has a screen of its own: why a guess was wrong, the explanation, the challenge,
 * and the lesson's ending.
 */

import {Story} from '../../core/story.js';
import {noteLessonGuess} from '../progress/guesses.js';
import {hasRead} from '../progress/kinds.js';
import {progress} from '../progress/store.js';
import {beatsOfStep, directionOf, indexAt, isStill, lastRest} from '../../figure/beats.js';
import {restMs} from '../../figure/story/machine.js';
import {msUntil} from '../../figure/story/motion.js';
import {StagePlayer} from '../../figure/story/stage-player.js';
import {isShown, isTask, noteAnswer} from './task.js';

/** @typedef {import('../../types.js').Step} Step */
/** @typedef {import('./source.js').Lesson} Lesson */
/** A screen that follows a step's last sentence. @typedef {'mistake'|'explanation'|'challenge'|'ending'} Sequel */

/** @type {import('../../types.js').Said} */
const NO_WORDS = {en: [], zh: []};

export class Navigation {
  /** @param {import('../../types.js').LessonCtx} ctx @param {Lesson} lesson @param {() => void} onChange
   * @param {string[]} [without] the steps that the learner's path leaves out */
  constructor(ctx, lesson, onChange, without = []) {
    this.without = without;
    this.ctx = ctx;
    this.lesson = lesson;
    this.onChange = onChange;
    this.settings = new Story();
    /** The index of the step. */
    this.at = 0;
    /** What the step waits for before it is played: the answer to its question, or Play. @type {'ask'|'ready'|''} */
    this.awaits = 'ready';
    this.peeked = false;
    /** The one on screen, or '' for a sentence or a question. @type {Sequel|''} */
    this.sequel = '';
    /** The step that was last recorded in the learner's progress, and whether it was done. */
    this.noted = '';
    /** @type {Promise<unknown>|undefined} */ this.plans = undefined;
    this.beats = beatsOfStep(this.step);
    this.player = new StagePlayer(ctx, {
      pace: () => (document.querySelector('dialog[open]') ? 'wait' : this.settings.pace), // words stay behind a dialog
      onChange: effects => this.playerChanged(effects),
    });
    document.addEventListener('close', () => ctx.playhead.wake(true), true);
  }

  /** @returns {Step} */
  get step() {
    return this.lesson.steps[this.at];
  }
  /** The indices of the steps that are shown. */
  get route() {
    return this.lesson.steps.flatMap(({id}, i) => (this.without.includes(id) ? [] : [i]));
  }
  /** How many shown steps come before this one. */
  get place() {
    return this.route.indexOf(this.at);
  }
  get last() {
    return Math.max(...this.route);
  }
  get isLast() {
    return this.at === this.last;
  }
  get answer() {
    return progress.of('lesson', this.lesson.name).answers[this.step.id] ?? '';
  }
  /** Whether its question is still to be answered; in the exam, by what one does. */
  get isAsked() {
    const {name} = this.lesson;
    return Boolean(this.step.predict) && !(isTask(name) ? isShown(name) : this.answer);
  }
  /** @returns {'ask'|'ready'|'playing'|'done'} */
  get phase() {
    return this.awaits || (this.player.isLast && this.player.hasMoved ? 'done' : 'playing');
  }
  /** What speaks against the learner's answer, unless that is the right one. */
  get whyNot() {
    const {predict} = this.step;
    return predict?.choices.find(({id}) => id === this.answer && id !== predict.answer)?.why;
  }
  /** @returns {Sequel[]} of this step, in their order */
  get sequels() {
    const {predict, challenge} = this.step;
    /** @type {(Sequel|false)[]} */
    const all = [
      Boolean(this.whyNot?.en.length) && 'mistake',
      Boolean(predict) && 'explanation',
      Boolean(challenge) && 'challenge',
      this.isLast && !isTask(this.lesson.name) && 'ending',
    ];
    return all.filter(it => it !== false);
  }
  /** @returns {Sequel|undefined} */
  get nextSequel() {
    const {sequel, sequels} = this;
    return sequels[sequel ? sequels.indexOf(sequel) + 1 : 0];
  }
  /** Whether this is the lesson's last screen. */
  get isOver() {
    return this.phase === 'done' && this.isLast && !this.nextSequel;
  }
  get beat() {
    return this.beats[this.player.index];
  }
  /** Where *Try it* begins. Before Play, the caption already tells the step's commands, so they have been given. */
  get detourStart() {
    const {playhead, store} = this.ctx;
    const {seq, time} = playhead.meant;
    const {start, end} = this.step;
    const given = this.phase === 'ready' ? Math.min(store.seqAt(start.time), end.seq) : 0;
    return {seq: Math.max(seq, given), time};
  }
  /** What is said now. */
  get words() {
    const {predict, challenge} = this.step;
    if (predict && this.phase === 'ask') return predict.question;
    if (this.whyNot && this.sequel === 'mistake') return this.whyNot;
    if (predict && this.sequel === 'explanation') return predict.reveal;
    if (challenge && this.sequel === 'challenge') return challenge.task;
    return this.sequel ? NO_WORDS : this.beat.words;
  }
  /** What this step has said before that. */
  get earlierWords() {
    const {step, words} = this;
    const all = [step.predict?.question, step.caption, ...step.beats.map(it => it.caption), step.after];
    return (this.sequel ? all : all.slice(0, all.indexOf(words))).flatMap(it => (it?.[this.lang].length ? [it] : []));
  }
  /** @returns {'en'|'zh'} */
  get lang() {
    return this.ctx.i18n.lang();
  }

  /** To a step: where it begins, or where it ends. @param {number} at @param {'start'|'end'|'play'} where */
  go(at, where) {
    const {ctx} = this;
    ctx.away.end();
    this.at = Math.max(0, Math.min(at, this.lesson.steps.length - 1));
    this.peeked = false;
    this.sequel = '';
    const {step} = this;
    if (this.without.includes(step.id)) this.without = []; // a link to such a step opens the whole lesson
    const isAsked = where !== 'end' && this.isAsked;
    this.awaits = isAsked ? 'ask' : where === 'start' && !isStill(step) ? 'ready' : '';
    const beats = (this.beats = beatsOfStep(step));
    const [index, elapsedMs] = where === 'end' ? [beats.length - 1, restMs(beats[beats.length - 1])] : [0, 0];
    this.showServices();
    this.player.send({
      type: 'load',
      beats,
      index,
      elapsedMs,
      isPaused: Boolean(this.awaits) || where === 'end' || isStill(step),
    });
    if (isAsked) ctx.playhead.stop(step.start);
  }

  /** To a screen after the step's last sentence, if the step is done and has it. @param {Sequel|''} [sequel] */
  showSequel(sequel = '') {
    this.sequel = sequel && this.sequels.includes(sequel) ? sequel : '';
    this.playerChanged([]);
  }

  /** To where somebody was in a step. @param {number} at @param {number} seq @param {Sequel|''} [sequel] */
  async resume(at, seq, sequel) {
    const {start, end} = this.lesson.steps[at];
    this.go(at, seq >= end.seq ? 'end' : 'start');
    this.showSequel(sequel);
    if (this.phase === 'ready' && seq > start.seq) await this.standAt(seq, false);
  }

  /** To a sentence of this step, past its question; in the exam, that would give the answer away.
   * @param {number} index of its beat, or -1 to stay */
  showBeat(index) {
    if (index < 0 || (this.isAsked && isTask(this.lesson.name))) return;
    if (index === this.beats.length - 1) return void this.go(this.at, 'end');
    this.awaits = 'ready';
    this.player.send({type: 'seek', index, elapsedMs: restMs(this.beats[index])});
  }

  /** Plays the step from its beginning. */
  play() {
    this.ctx.away.end();
    this.awaits = '';
    this.sequel = '';
    this.player.send({type: 'load', beats: this.beats});
  }

  /** Plays the step from where it stands. */
  playOn() {
    this.ctx.away.end();
    this.awaits = '';
    this.player.send({type: 'resume'});
    this.playerChanged([]);
  }

  /** On by one screen, which may be the first of the next step. */
  next() {
    const {phase} = this;
    if (phase === 'ready') this.playOn();
    else if (phase === 'playing') this.player.press('next');
    else if (phase === 'done' && this.nextSequel) this.showSequel(this.nextSequel);
    else if (phase === 'done' && !this.isLast) this.go(this.route[this.place + 1], 'play');
  }

  /** Back by one screen, which may be the last of the step before. */
  back() {
    const {sequel, sequels} = this;
    if (sequel) return this.showSequel(sequels[sequels.indexOf(sequel) - 1]);
    if (this.player.index === 0 && this.place === 0) return this.go(0, 'start');
    if (this.player.index === 0) {
      this.go(this.route[this.place - 1], 'end');
      return this.showSequel(this.sequels.at(-1));
    }
    this.ctx.away.end();
    this.awaits = '';
    return this.player.press('back');
  }

  /** To the end of the step, unless its question is open. */
  skip() {
    if (this.phase !== 'ask' && !this.sequel) this.go(this.at, 'end');
  }

  replay() {
    if (!this.isAsked || this.peeked) this.play();
  }

  toggle() {
    if (this.phase === 'ready') this.playOn();
    else if (this.phase === 'playing') this.player.send({type: this.player.isRunning ? 'pause' : 'resume'});
  }

  /** The picture is moved by other hands. */
  hold() {
    if (this.phase === 'playing') this.awaits = 'ready';
    this.player.send({type: 'pause'});
    this.onChange();
  }

  /** One event forth or back, inside the step. @param {number} n */
  nudge(n) {
    const {step, ctx} = this;
    if (this.phase === 'ask' || ctx.away.isAway) return undefined;
    return this.standAt(Math.max(step.start.seq, Math.min(lastRest(step).seq, ctx.playhead.meant.seq + n)), true);
  }

  /** @param {number} seq @param {boolean} glide */
  standAt(seq, glide) {
    const {playhead, store} = this.ctx;
    const {time} = playhead;
    const isEnd = seq >= lastRest(this.step).seq && !isStill(this.step);
    const index = isEnd ? this.beats.length - 1 : indexAt(this.beats, seq);
    const elapsedMs = isEnd ? restMs(this.beats[index]) : msUntil(this.beats[index], store.viewAt(seq)?.time ?? 0);
    this.awaits = isEnd ? '' : 'ready';
    this.player.send({type: 'seek', index, elapsedMs});
    playhead.time = time; // it glides from where it was
    return playhead.seek({seq, glide});
  }

  /** @param {string} choice */
  choose(choice) {
    const {name} = this.lesson;
    if (!this.step.predict?.choices.some(c => c.id === choice) || (isTask(name) && this.answer)) return undefined;
    noteAnswer(name, this.step.id, choice);
    if (!isTask(name)) noteLessonGuess(name, this.step, choice);
    if (progress.of('lesson', name).done) this.finish(); // it may be the answer that an assignment still lacks
    return this.phase === 'ask' && !isTask(name) ? this.play() : this.onChange();
  }

  /** Without a guess. */
  peek() {
    this.peeked = true;
    return this.play();
  }

  /** The question once more. */
  askAgain() {
    noteAnswer(this.lesson.name, this.step.id, '');
    return this.go(this.at, 'start');
  }

  /** @param {import('../../figure/story/machine.js').Pace} [speed] the next one, unless it is named */
  changePace(speed) {
    this.settings.changeSpeed(speed);
    this.ctx.playhead.wake(true);
    this.onChange();
  }

  showServices() {
    const {ctx, step} = this;
    if (ctx.showing.names.join() === step.show.join()) return;
    ctx.showing.names = step.show;
    ctx.showing.settle();
    ctx.playhead.changed({all: true, size: true});
  }

  /** A step that does not freeze leads on to the next one when it has been read.
   * @param {import('../../figure/story/machine.js').Effect[]} effects */
  playerChanged(effects) {
    const {step, phase, player} = this;
    if (phase !== 'done') this.sequel = '';
    const leadsOn =
      effects.includes('ended') && !step.freeze && !this.isLast && !this.sequels.length && player.pace() !== 'wait';
    if (leadsOn) return this.go(this.route[this.place + 1], 'play');
    this.ctx.spotlight.aim({...this.direction, hasShell: step.panel === 'shell'});
    if ([step, this.lesson.steps[this.route[this.place + 1]]].some(it => it?.planned.length)) this.showPlans();
    const place = `${step.id} ${phase === 'done'}`;
    if (place !== this.noted) this.note();
    this.noted = place;
    return this.onChange();
  }

  /** The marks of a question's faults are fetched one step before the first is needed. Without them, the words still say it. */
  showPlans() {
    const {ctx} = this;
    this.plans ??= import('../../room/hands/plans.js')
      .then(async ({mountPlans}) => ctx.playhead.addView(await mountPlans(ctx, ctx.stages)))
      .then(() => ctx.playhead.changed({all: true}))
      .catch(() => (this.plans = undefined));
  }

  /** What the stage shows. An explanation keeps the evidence that the step's last sentence has pointed at. */
  get direction() {
    const {step, passage, phase, sequel, lang} = this;
    const during = (/** @type {import('../../types.js').Said} */ words) =>
      directionOf(step, passage, words[lang], phase === 'done', phase === 'ask');
    const own = during(this.words);
    if (sequel !== 'mistake' && sequel !== 'explanation') return own;
    return {...own, named: [own, during(this.beat.words)].flatMap(({named = []}) => named)};
  }

  /** What the author says of the picture at this beat. */
  get passage() {
    return this.phase === 'ask' ? this.step : this.beat.passage;
  }

  /** Records the lesson as done, with the answers to the questions that it has today. */
  finish() {
    const {name, steps} = this.lesson;
    const given = Object.entries(progress.of('lesson', name).answers);
    const isKnown = (/** @type {string[]} */ [id, choice]) =>
      steps.find(step => step.id === id)?.predict?.choices.some(it => it.id === choice);
    const answers = Object.fromEntries(given.filter(isKnown));
    progress.note('lesson', name, {answers});
    progress.attempt('lesson', name, {done: true}, {answers});
  }

  /** The indices of the steps that the learner has passed over, by a link or by the step marks. */
  get skipped() {
    const {done, unread} = progress.of('lesson', this.lesson.name);
    return done ? [] : this.route.filter(i => i !== this.at && unread.includes(i));
  }

  /** Records the place. A step is read once it was opened, and the last step once it was played. */
  note() {
    const {name, steps} = this.lesson;
    const before = progress.of('lesson', name);
    const far = Math.max(before.far, this.at);
    const end = steps.length - 1;
    const isRead = (/** @type {number} */ i) =>
      before.done || hasRead(before, i) || (i === this.at && (i < end || this.phase === 'done'));
    const unread = this.route.filter(i => i <= far && !isRead(i));
    const next = this.at === this.last && unread.length ? unread[0] : this.at;
    progress.note('lesson', name, {at: steps[next].id, far, unread});
    const isAtEnd = this.at === end && this.phase === 'done';
    if (far >= end && !unread.length && (isAtEnd || before.unread.length)) this.finish();
    const hash = `#${this.step.id}`;
    if (location.hash !== hash) history.replaceState(null, '', hash);
  }
}
