/** The lead turns what was just done to the cluster into a poll: how will its story end? */

import {bodyOf} from '../../core/events.js';
import {predictionFor, wordsIn} from '../../figure/story/prediction.js';
import {experiment, onService} from '../../room/actions/common.js';

/** @import {Prediction} from '../../lenses/predictions/cluster.js' */

const LANGS = /** @type {const} */ (['en', 'zh']);

export class Predicting {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** Each is offered once, unless it is withdrawn. @type {WeakSet<Prediction>} */
    this.asked = new WeakSet();
    const {ctx, model} = desk;
    /** The protocols on stage. */
    this.shown = String(ctx.showing.names);
    /** The command of the latest demonstration, whose end the class knows already. */
    this.demonstrated = '';
    if (ctx.story)
      ctx.story.predict = origin =>
        model.everybody?.plays || this.isDemonstration(origin) ? null : predictionFor(ctx, origin);
    ctx.playhead.addView({draw: () => this.followProtocol()});
    let wasDetour = false;
    model.subscribe(() => {
      this.holdStory(model.isPredicting);
      if (wasDetour && !model.everybody?.detour) this.demonstrated = ''; // the same command is a new question then
      wasDetour = Boolean(model.everybody?.detour);
    });
    ctx.i18n.more('predictions').catch(() => {}); // offline: the question's words are fetched again when it is asked
  }

  /** A prediction leaves with its protocol. */
  followProtocol() {
    const {ctx, model} = this.desk;
    const before = this.shown;
    this.shown = String(ctx.showing.names);
    if (this.shown !== before && model.question?.predicts && model.guides) this.desk.say('dismiss');
  }

  /** @param {boolean} holds */
  holdStory(holds) {
    const {playhead, story} = this.desk.ctx;
    if (!story || Boolean(story.awaitsAnswers) === holds) return;
    story.awaitsAnswers = holds;
    playhead.changed({all: true}); // the story's buttons depend on it
  }

  /** The question that the next press asks. */
  get offered() {
    const {ctx, model} = this.desk;
    const open = ctx.playhead.roomPlayer?.openPrediction;
    const isAsked = model.question?.predicts || (open && this.asked.has(open));
    return open && model.guides && !ctx.store.isPrivate && !isAsked ? open : null;
  }

  /** @param {Prediction} prediction */
  async ask(prediction) {
    const {desk} = this;
    const {i18n} = desk.ctx;
    const send = async () => {
      const [en, zh] = await Promise.all(LANGS.map(lang => wordsIn(prediction, lang, i18n)));
      if (this.offered !== prediction) return; // the story has gone on meanwhile
      const words = {en: {text: en.text, choices: en.choices}, zh: {text: zh.text, choices: zh.choices}};
      const {text, choices} = words[/** @type {'en'|'zh'} */ (i18n.lang())];
      const truth = String(prediction.choices.indexOf(prediction.truth));
      const last = desk.model.lead.questions.at(-1);
      if (last?.predicts && last.phase !== 'revealed' && last.text === text && last.truth === truth)
        await desk.line.say('reopen', {question: last.id});
      else
        await desk.line.say('ask', {
          kind: 'choices',
          text,
          choices,
          words,
          truth,
          reason: {en: en.reason, zh: zh.reason},
        });
      this.asked.add(prediction);
    };
    await desk.reportErrors(send());
  }

  /** The command that the next press gives, in place of a story that would not show the answer. */
  get demonstration() {
    const {ctx, predictionPhase} = this.desk;
    return (predictionPhase === 'reason' && ctx.playhead.roomPlayer?.openPrediction?.demonstration) || '';
  }

  /** @param {string} command */
  demonstrate(command) {
    const {ctx} = this.desk;
    this.demonstrated = command + onService(ctx, ctx.lens.service);
    return this.desk.reportErrors(experiment(ctx, [this.demonstrated]));
  }

  /** @param {import('../../figure/story/types.js').Origin} [origin] */
  isDemonstration(origin) {
    const event = origin?.actions.length && this.desk.ctx.store.event(origin.actions[0][0]);
    return Boolean(event && bodyOf.command(event).text === this.demonstrated);
  }

  /** Takes the question off the screens. The next press goes on with its vote. */
  withdraw() {
    const open = this.desk.ctx.playhead.roomPlayer?.openPrediction;
    if (open) this.asked.delete(open);
    return this.desk.say('dismiss');
  }

  /** Whether the story waits at its first sentence, where a question would be offered, and there is none. */
  get hasNone() {
    const {ctx, model} = this.desk;
    const player = ctx.playhead.roomPlayer;
    const isAtStart = player?.hasOwnStory && !player.furthest && player.plan?.origin.actions.length;
    const isUnasked = isAtStart && !player.prediction && !this.isDemonstration(player.plan?.origin);
    return Boolean(isUnasked) && model.guides && !model.everybody.plays && !ctx.store.isPrivate;
  }

  /** Marks the answers. The story waits for the next press, so that the reason can be read. */
  async reveal() {
    if (await this.desk.say('reveal')) this.holdStory(false);
  }
}
