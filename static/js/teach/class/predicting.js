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
    const {ctx, model} = desk;
    /** The protocols on stage. */
    this.shown = String(ctx.showing.names);
    /** The last result of `prediction`, and the story that it is about. @type {{story: string, prediction: Prediction|null}} */
    this.cached = {story: '', prediction: null};
    ctx.playhead.addView({draw: () => this.followProtocol()});
    model.subscribe(() => this.holdStory(model.isPredicting), ctx.signal);
    this.holdStory(model.isPredicting);
    ctx.i18n.more('predictions').catch(() => {}); // offline: the question's words are fetched again when it is asked
  }

  /** A prediction leaves with its protocol. */
  followProtocol() {
    const {ctx, model} = this.desk;
    const before = this.shown;
    this.shown = String(ctx.showing.names);
    if (this.shown !== before && model.question?.predicts) this.desk.say('dismiss');
  }

  /** @param {boolean} holds */
  holdStory(holds) {
    const {playhead, story} = this.desk.ctx;
    if (!story || Boolean(story.awaitsAnswers) === holds) return;
    story.awaitsAnswers = holds;
    playhead.changed({all: true}); // the story's buttons depend on it
  }

  get origin() {
    return this.desk.ctx.playhead.roomPlayer?.untoldOrigin ?? null;
  }

  /** Names the story on stage. */
  get story() {
    return `${this.desk.ctx.store.branch} ${this.origin?.after}`;
  }

  /** What can be asked about the room's story. It follows from the room and the class alone, so all devices agree.
   * @returns {Prediction|null} */
  get prediction() {
    const {ctx, model} = this.desk;
    const {origin, story} = this;
    if (!origin || model.everybody.plays || ctx.playhead.roomPlayer?.count === 1) return null;
    if (story !== this.cached.story) {
      const cached = (this.cached = {story, prediction: predictionFor(ctx, origin)});
      const [[first, last]] = origin.actions;
      // A page that was loaded during the story lacks the moment before it.
      ctx.store.ensureRange(Math.max(1, first - 1), last).then(() => {
        if (story === this.story) cached.prediction ??= predictionFor(ctx, origin);
        this.desk.draw();
      });
    }
    return this.isDemonstration(origin) ? null : this.cached.prediction;
  }

  /** Names the story, and the command that shows its answer. The class stores it with the question. */
  get key() {
    const {ctx, model} = this.desk;
    const command = this.prediction?.demonstration;
    return [model.screen.visit, this.story, command && command + onService(ctx, ctx.lens.service)].join('\n');
  }

  /** The question about that story, if it has been asked. */
  get asked() {
    const {key} = this;
    return this.desk.model.lead.questions.findLast(it => it.key === key);
  }

  /** The question that the next press asks. */
  get offered() {
    const {ctx, model} = this.desk;
    const open = this.prediction;
    const isAsked = model.question?.predicts || this.asked?.phase === 'revealed';
    return open && !ctx.store.isPrivate && !isAsked ? open : null;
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
      const {asked, key} = this;
      if (asked) await desk.line.say('reopen', {question: asked.id});
      else
        await desk.line.say('ask', {
          kind: 'choices',
          text,
          choices,
          words,
          truth,
          key,
          reason: {en: en.reason, zh: zh.reason},
        });
    };
    await desk.reportErrors(send());
  }

  /** The command that the next press gives, in place of a story that would not show the answer. */
  get demonstration() {
    const {model, predictionPhase} = this.desk;
    return (model.guides && predictionPhase === 'reason' && this.prediction?.demonstration) || '';
  }

  /** @param {string} command */
  demonstrate(command) {
    const {ctx} = this.desk;
    return this.desk.reportErrors(experiment(ctx, [command + onService(ctx, ctx.lens.service)]));
  }

  /** Whether a story shows the answer of the last prediction, so that the class knows its end already.
   * @param {import('../../figure/story/types.js').Origin} origin */
  isDemonstration(origin) {
    const {ctx, model} = this.desk;
    const [visit, story, command] = (model.lead.questions.at(-1)?.key ?? '').split('\n');
    const event = ctx.store.event(origin.actions[0][0]);
    return Boolean(
      event && story !== this.story && visit === String(model.screen.visit) && bodyOf.command(event).text === command,
    );
  }

  /** Whether the story waits at its first sentence, where a question would be offered, and there is none. */
  get hasNone() {
    const {ctx, model} = this.desk;
    const isUnasked = this.origin && !this.prediction && !this.isDemonstration(this.origin);
    return Boolean(isUnasked) && !model.everybody.plays && !ctx.store.isPrivate;
  }
}
