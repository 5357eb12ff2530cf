/** How the lead moves the class on and back: through a story's beats, a lesson's steps and a plan's parts. */

import {endDetour} from './detour.js';
import {unlessWorking} from './moretime.js';
import {revealByStep} from './reveal.js';

/** @import {Question, Step} from './wire.js' */

export class Stepper {
  /** @param {import('./lead.js').LeadView} view */
  constructor(view) {
    this.view = view;
    this.desk = view.desk;
    /** The room is on its way to a step: until it is there, there is no next one. */
    this.going = false;
    /** What comes next is on its way. */
    this.busy = false;
    /** The view's `position` at which the lead has pressed on, though nothing follows. */
    this.lastAt = '';
    this.awaitedStory = false;
    /** The id of the question that the lead last took off the screens. */
    this.skipped = '';
    /** The `placeOf` the lead's own question when *Back* took it off the screens. */
    this.withdrawnAt = '';
    this.desk.ctx.playhead.addView({draw: () => this.noteAwaiting()});
  }

  /** The lead's command, or its story, is on its way. A press that moved the class now would throw it away. */
  get awaitsStory() {
    const {playhead, store} = this.desk.ctx;
    const {story} = store.transport;
    const awaitsPlayer = story?.holds && story.teller === store.you.id && !story.steps.length;
    return Boolean(playhead.telling || (playhead.roomPlayer?.isPreparing ?? awaitsPlayer));
  }

  noteAwaiting() {
    if (this.awaitedStory !== this.awaitsStory) this.desk.draw();
    this.awaitedStory = this.awaitsStory;
  }

  get returnLabel() {
    return this.desk.agenda.teaches ? 'class.detour.lesson' : 'class.detour.plan';
  }

  /** The step of the lesson that follows, while the class goes through one. */
  get nextStep() {
    const {agenda, course} = this.desk;
    return (agenda.teaches && course?.steps[course.index + 1]) || null;
  }

  /** People join, and the class does not begin by playing a step. A first step in which nothing moves is only shown. */
  get mayBegin() {
    const {agenda, course, model} = this.desk;
    const showsFirstStep = agenda.teaches && course?.showsOpening;
    return (showsFirstStep || !this.nextStep) && (agenda.plan ? !agenda.plan.begun : model.everybody.waits);
  }

  begin() {
    const {agenda, course} = this.desk;
    if (agenda.teaches && course?.step) return this.play(course.step);
    return agenda.plan ? agenda.goToPart(0) : this.desk.say('begin');
  }

  /** Nothing is left to do in this part of the plan. */
  get isDone() {
    const {agenda, course, model} = this.desk;
    const asked = model.question && model.question.phase !== 'revealed';
    return (
      !asked &&
      !model.everybody.detour &&
      !this.mayBegin &&
      !this.nextStep &&
      !this.hasBeatsLeft &&
      !this.mayExplain &&
      !(agenda.teaches && this.hasOpenQuestion(course?.step))
    );
  }

  /** The player of the room's story, such as that of the lead's last action, while a sentence of it is on screen. */
  get story() {
    const {player} = this.desk.ctx.playhead;
    return player?.beat?.narrations ? player : null;
  }

  /** The position in the lesson's step, while the stage shows that step and it has been played. */
  get stepPosition() {
    const {agenda, course, ctx, lessonView, model} = this.desk;
    const step = agenda.teaches && !model.everybody.detour && course?.step;
    const isPlayed = step && step.end.seq <= ctx.store.head && course.shows(step, ctx.playhead.meant);
    return isPlayed && !course.waits(model.question) ? course.position(step, lessonView?.beat) : null;
  }

  get hasBeatsLeft() {
    const at = this.stepPosition;
    return Boolean(at && at.index < at.beats.length - 1);
  }

  /** A prepared question's explanation has a press of its own. A prediction's reason comes with the reveal. */
  get mayExplain() {
    const q = this.desk.model.question;
    return Boolean(q?.phase === 'revealed' && q.reveal && !q.predicts && !q.explained);
  }

  /** One after the other: the question is revealed, or asked; a story goes on; the answer is explained; the lesson goes on,
   * and after it the plan.
   * @returns {[string, () => any]|null} what it is called, and how it is done */
  get coming() {
    const {agenda, course, model} = this.desk;
    const q = model.question;
    const last = model.lead.questions.at(-1);
    if (last && last.id !== q?.id && this.withdrawnAt === this.placeOf(last))
      return ['class.ask.reopen', () => this.reopen(last)];
    if (q && q.phase !== 'revealed') return revealByStep(this.view, q);
    if (this.awaitsStory) return ['class.story.coming', () => {}];
    if (q?.practice?.playing) return ['class.practice.return', () => this.desk.practice?.play('')];
    if (q?.practice && agenda.plan?.kind !== 'practice') return ['class.ask.dismiss', () => this.desk.say('dismiss')];
    const {predicting} = this.view;
    const prediction = predicting.offered;
    if (prediction) return ['class.predict.ask', () => predicting.ask(prediction)];
    const {demonstration} = predicting;
    if (demonstration) return ['class.predict.show', () => predicting.demonstrate(demonstration)];
    if (this.story && !this.story.isLast) return ['story.go', () => this.desk.ctx.actions.run('story.go')];
    if (model.everybody.detour) return [this.returnLabel, () => endDetour(this.desk)];
    if (q?.predicts) return ['class.ask.dismiss', () => this.dismiss()];
    if (agenda.teaches && course && this.hasOpenQuestion(course.step))
      return ['class.step.ask', () => this.askStep(course.step)];
    if (this.mayBegin) return ['class.begin', () => this.begin()];
    if (agenda.teaches && course?.waits(q)) return ['class.step.play', () => this.play(course.step)];
    if (course && this.hasBeatsLeft)
      return ['story.go', () => course.play(course.step, (this.stepPosition?.index ?? 0) + 1)];
    if (this.mayExplain) return ['class.step.explain', () => this.desk.say('explain', {on: true})];
    const [step, part] = [this.nextStep, agenda.nextPart];
    if (step) return ['class.next', () => this.goToStep(step)];
    return part === null ? null : ['class.plan.next', () => agenda.goToPart(part)];
  }

  goOn() {
    const go = () => (this.coming ? this.coming[1]() : this.sayLast());
    const isAsking = (this.desk.model.question?.phase ?? 'revealed') !== 'revealed'; // the reveal waits by itself
    return this.once(() => (isAsking ? go() : unlessWorking(this.view, go)));
  }

  sayLast() {
    const {agenda, lesson, course} = this.desk;
    if (agenda.plan || (lesson && course?.steps.length)) this.lastAt = this.view.position;
    this.desk.draw();
  }

  /** To the sentence before: in a story, in the lesson's step, or in the step or part before. */
  goBack() {
    const {agenda, course, model} = this.desk;
    return this.once(() => {
      const at = this.stepPosition;
      if (model.isPredicting) return this.view.predicting.withdraw();
      const q = model.question;
      if (q && q.phase !== 'revealed' && !q.step && !q.planned && !q.practice) return this.withdraw(q);
      if (this.awaitsStory) return false;
      if (q?.explained) return this.desk.say('explain', {on: false});
      if (this.story && (this.story.index || !model.everybody.detour)) return this.desk.ctx.actions.run('story.back');
      if (model.everybody.detour) return endDetour(this.desk);
      if (course && at?.index) return course.play(course.step, at.index - 1, true);
      if (agenda.teaches && course && course.index > 0) return this.goToStep(course.steps[course.index - 1], true);
      return agenda.plan && agenda.plan.at > 0 && agenda.goToPart(agenda.plan.at - 1);
    });
  }

  /** Moves the class, unless it is being moved. @param {() => any} move */
  async once(move) {
    const {everybody} = this.desk.model;
    if (this.busy || !everybody || everybody.ended) return;
    this.busy = true;
    try {
      await move();
    } finally {
      this.busy = false;
    }
  }

  /** Its question is still to be asked, or has left the screens before its reveal, and not because the lead skipped it.
   * @param {Step} [step] */
  hasOpenQuestion(step) {
    const asked = step && this.askedIn(step);
    if (!asked) return Boolean(step?.predict);
    const {course, model} = this.desk;
    return asked.phase !== 'revealed' && asked.id !== this.skipped && Boolean(course?.waits(model.question));
  }

  /** @param {Question} q */
  placeOf(q) {
    const {agenda, model} = this.desk;
    return [q.id, agenda.plan?.at, model.step, Boolean(model.everybody.detour)].join();
  }

  /** Until the next press forwards, which would otherwise reveal it. @param {Question} q */
  withdraw(q) {
    this.withdrawnAt = this.placeOf(q);
    return this.desk.say('dismiss');
  }

  /** @param {Question} q */
  reopen(q) {
    this.withdrawnAt = this.view.warnedOf = '';
    return this.desk.say('reopen', {question: q.id});
  }

  /** The lead is done with the question on the screens. */
  dismiss() {
    this.skipped = this.desk.model.question?.id ?? '';
    return this.desk.say('dismiss');
  }

  /** The question of that step, if it has been asked. @param {Step} step */
  askedIn(step) {
    const part = this.desk.agenda.plan?.at ?? 0;
    return this.desk.model.lead.questions.find(q => q.step === step.id && q.part === part);
  }

  /** A step that is predicted first stands still at its beginning, and people are asked at once: there would be nothing to
   * read. Once its answer has been revealed, it plays beside the results.
   * @param {Step} step @param {boolean} [isBack] to its last sentence */
  async goToStep(step, isBack = false) {
    const {course, model} = this.desk;
    this.going = true;
    this.desk.draw();
    if (model.question && !(model.question.step && model.question.explained)) await this.desk.say('dismiss'); // that one leaves with its step
    const asked = this.askedIn(step);
    if (!step.predict || asked?.phase === 'revealed') {
      await this.play(step, isBack);
      if (asked) await this.desk.say('reopen', {question: asked.id, votes: false});
    } else if (await this.reach(step, false)) {
      await course?.stand(step);
      await this.askStep(step);
    }
    this.desk.draw();
  }

  /** @param {Step} step @param {boolean} [isBack] stays at its last sentence */
  async play(step, isBack = false) {
    const {course, model} = this.desk;
    if (await this.reach(step, true)) course?.play(step, isBack ? course.position(step).beats.length - 1 : 0, isBack);
    if (model.question?.explained) await this.desk.say('explain', {on: false});
    this.desk.draw();
  }

  /** Whoever goes on with the lesson drives. No page follows the room meanwhile, or it would leap to the step's end.
   * @param {Step} step @param {boolean} end */
  async reach(step, end) {
    const {desk} = this;
    if (desk.model.everybody.driver) await desk.say('take-back');
    const {playhead, store} = desk.ctx;
    if (playhead.following) {
      playhead.stop({seq: store.head, time: store.now});
      playhead.leave();
      desk.follower?.guide?.draw();
    }
    return desk.reportErrors(desk.course?.reach(step, end)).finally(() => {
      this.going = false;
    });
  }

  /** @param {Step} step */
  askStep(step) {
    const {course} = this.desk;
    if (!course || !step.predict) return;
    const asked = this.askedIn(step);
    if (asked) return this.reopen(asked);
    const {question, choices, truth} = step.predict;
    /** @param {'en'|'zh'} lang */
    const wording = lang => ({text: question[lang], choices: choices.map((/** @type {any} */ c) => c[lang])});
    const words = Object.fromEntries(
      Object.keys(question).map(lang => [lang, wording(/** @type {'en'|'zh'} */ (lang))]),
    ); // each student's page has it afterwards, too
    return this.desk.say('ask', {
      kind: 'choices',
      ...wording(course.ctx.i18n.lang()),
      step: step.id,
      words,
      ...(truth ? {truth} : {}),
    });
  }
}
