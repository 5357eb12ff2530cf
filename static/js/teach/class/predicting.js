/** The lead lets the class predict how a story ends. As in a lesson, the class votes, sees its votes, sees the run, and then gets
 * the explanation. */

import {bodyOf} from '../../core/events.js';
import {shortServiceName} from '../../core/words.js';
import {predictionFor, standaloneText, wordsOf} from '../../figure/story/prediction.js';
import {experiment, onService} from '../../room/actions/common.js';
import {isAfterDeparture} from '../../room/hands/undo.js';
import {Endings, isOtherEnding, outcomeOf} from './endings.js';
import {commandsOf, isAsPlanned, runsWithoutVote, showPose, useOwnSentences} from './experiment.js';
import {inBothLanguages} from './languages.js';
import {haveQuestion} from './marks-question.js';
import {Watched} from './watched.js';
import {hasToldFate} from './story-press.js';
import {shownSentence} from './turns.js';

/** @import {Prediction} from '../../lenses/shared/predictions/cluster.js' */
/** The fields of the event `ask`. @typedef {Record<string, unknown>} Ask */

/** The prediction that a retry does not count for. */
const OF_ENTRY = 'survives';

/** A short name for a text of any length. @param {string} text */
const digest = text => [...text].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) >>> 0, 0);

/** @param {number} seq the event before its commands @param {number} time @param {string[]} commands sorted */
const nameOfStory = (seq, time, commands) => `${seq} ${time} ${digest(commands.join('\n'))}`;

/** The words that a class keeps. They are read without the picture, too. @param {Prediction} prediction @param {import('../../types.js').Ctx} ctx */
export function wordsForClass(prediction, ctx) {
  const {i18n, lens} = ctx;
  const text = i18n.t('predict.in', {
    protocol: shortServiceName(ctx, lens.service),
    text: standaloneText(prediction, i18n),
  });
  return {...wordsOf(prediction, i18n), text};
}

export class Predicting {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    const {ctx, model} = desk;
    /** The protocols on stage, and their branch. */
    this.shown = {names: String(ctx.showing.names), branch: ctx.store.branch};
    /** The last result of `prediction`, and the story that it is about. @type {{story: string, prediction: Prediction|null}} */
    this.cached = {story: '', prediction: null};
    /** The id of the last question whose run has been reported as over. */
    this.answered = '';
    useOwnSentences(desk);
    this.endings = new Endings(desk, this);
    this.watched = new Watched(desk, this);
    const draw = () => {
      this.dismissIfLeft();
      this.answerAtEnd();
    };
    ctx.playhead.addView({everyFrame: true, draw});
    model.subscribe(() => this.holdStory(model.isPredicting), ctx.signal);
    this.holdStory(model.isPredicting);
    ctx.i18n.more('predictions').catch(() => {}); // offline: the question's words are fetched again when it is asked
  }

  /** A prediction leaves with its protocol, with *Start over*, and with Undo, which stands still on a new branch. */
  dismissIfLeft() {
    const {ctx, line, model} = this.desk;
    const before = this.shown;
    this.shown = {names: String(ctx.showing.names), branch: ctx.store.branch};
    const isNewBranch = this.shown.branch !== before.branch && !ctx.store.isPrivate;
    const isUndone = isNewBranch && (ctx.playhead.arrangement || isAfterDeparture(ctx.store));
    if ((isUndone || this.shown.names !== before.names) && model.question?.predicts)
      line.say('dismiss').catch(() => {}); // another device was first
  }

  /** Whether the run has answered a question about an entry, or shown its other ending, and so ends before the client's retry. */
  get isAtFate() {
    const {ctx, model} = this.desk;
    const asked = model.lead.questions.find(({id}) => id === model.question?.id);
    const isAboutEntry = asked?.key?.split('\n')[3] === OF_ENTRY || isOtherEnding(this.desk);
    return isAboutEntry && hasToldFate(ctx.playhead.roomPlayer);
  }

  /** Whether the story on stage shows its last sentence. */
  get isAtEnd() {
    const player = this.desk.ctx.playhead.roomPlayer;
    return Boolean(player?.beat && (player.isLast || this.isAtFate));
  }

  /** The server keeps the answer from the class until the story's last sentence has been played. */
  answerAtEnd() {
    const {ctx, line, model} = this.desk;
    const {id, awaitsRun} = model.everybody.question ?? {};
    const player = ctx.playhead.roomPlayer;
    if (!id || !awaitsRun || id === this.answered || line.state !== 'open' || ctx.store.isPrivate) return;
    if (!this.isAtEnd || !(player?.hasMoved || player?.isFinished)) return;
    this.answered = id;
    line.say('reveal').catch(({code}) => {
      if (code === 'offline') this.answered = ''; // otherwise another device was first
    });
  }

  /** @param {boolean} holds */
  holdStory(holds) {
    const {playhead, story} = this.desk.ctx;
    if (!story || Boolean(story.awaitsAnswers) === holds) return;
    story.awaitsAnswers = holds;
    playhead.changed({all: true}); // the story's buttons depend on it
  }

  // -- what can be asked -------------------------------------------------------------------------------------

  /** What the lead has arranged for the class, and has yet to send off. */
  get marks() {
    const {ctx, model} = this.desk;
    return ctx.hands?.isOffered && !ctx.store.isPrivate && !model.everybody.plays ? ctx.hands.marks : [];
  }

  /** Whether the next press can ask about those marks; undefined while that is being found out. */
  get marksHaveQuestion() {
    const {desk, marks} = this;
    if (!marks.length || desk.ctx.playhead.activity.isWaiting || runsWithoutVote(desk)) return false;
    return Boolean(isAsPlanned(desk) && desk.model.lead.lecture?.question) || haveQuestion(desk, marks);
  }

  /** Of the class's story, while that waits at its first sentence. */
  get origin() {
    const {ctx, model} = this.desk;
    const player = ctx.playhead.roomPlayer;
    return player && !model.everybody.plays && !ctx.store.isPrivate ? player.untoldOrigin : null;
  }

  /** Names the story on stage by what was done, and when. The same action on another branch has the same story. */
  get story() {
    const {playhead, store} = this.desk.ctx;
    const origin = playhead.roomPlayer?.origin;
    return origin ? nameOfStory(origin.since, origin.began, commandsOf(store, origin)) : '';
  }

  /** Whether the class has already had the vote about the marks that wait. They keep it. */
  get hasVoted() {
    const {ctx, model} = this.desk;
    const {seq, time} = ctx.playhead.shown;
    const story = nameOfStory(seq, time, this.marks.flatMap(mark => mark.commands).sort());
    return model.lead.questions.some(
      ({key, phase}) => key?.startsWith(`${this.scope}\n${story}\n`) && phase === 'revealed',
    );
  }

  /** Our question about the room's story. It follows from the room and the class alone, so all devices agree.
   * @returns {Prediction|null} */
  get prediction() {
    const {ctx} = this.desk;
    const {origin} = this;
    if (!origin || ctx.playhead.roomPlayer?.count === 1 || runsWithoutVote(this.desk)) return null;
    const story = `${ctx.store.branch} ${origin.after}`;
    if (story !== this.cached.story) {
      const cached = (this.cached = {story, prediction: predictionFor(ctx, origin)});
      const [[first, last]] = origin.actions;
      // A page that was loaded during the story lacks the moment before it.
      ctx.store.ensureRange(Math.max(1, first - 1), last).then(() => {
        if (cached === this.cached && this.origin) cached.prediction ??= predictionFor(ctx, origin);
        this.desk.draw();
      });
    }
    return this.showsKnownAnswer(origin) ? null : this.cached.prediction;
  }

  /** The question that the teacher has written for the plan's experiment, unless that has been changed. @returns {Ask|null} */
  get planned() {
    return (this.origin && isAsPlanned(this.desk) && this.desk.model.lead.lecture?.question) || null;
  }

  /** A plan's experiment keeps its votes when the class comes back to it. */
  get scope() {
    const {experiment, id, visit} = this.desk.model.screen;
    return experiment ? id : String(visit);
  }

  /** Names the story, the command that shows its answer, and our question. The class stores it with the question. */
  get key() {
    const {ctx} = this.desk;
    const {demonstration: command, key} = (!this.planned && this.prediction) || {};
    return [this.scope, this.story, command && command + onService(ctx, ctx.lens.service), key].join('\n');
  }

  /** The question about that story, if it has been asked. */
  get asked() {
    const {key} = this;
    return this.desk.model.lead.questions.findLast(it => it.key === key);
  }

  /** Whether the next press asks a question about the story on stage. */
  get isOffered() {
    const hasQuestion = Boolean(this.prediction || this.planned);
    return hasQuestion && !this.desk.model.question?.predicts && this.asked?.phase !== 'revealed';
  }

  /** Whether the story waits at its first sentence, where a question would be offered, and there is none. */
  get hasNone() {
    const {origin} = this;
    return Boolean(
      origin && !this.prediction && !this.planned && !this.showsKnownAnswer(origin) && !runsWithoutVote(this.desk),
    );
  }

  /** What the lead's own question begins as, where it is about a story. */
  get suggestion() {
    const {i18n} = this.desk.ctx;
    const sentence = (this.origin || this.marks.length ? shownSentence()?.textContent : '') ?? '';
    return !sentence || /[?？]$/.test(sentence) ? sentence : sentence + i18n.gap + i18n.t('class.predict.next');
  }

  // -- asking ------------------------------------------------------------------------------------------------

  /** Asks the question about the arrangement, or about the story on stage. One that has been asked comes back with its votes.
   * @returns {Promise<boolean>} whether a question is on the screens now */
  ask() {
    return this.askWith(async () => {
      const {asked, planned, prediction} = this;
      if (!this.origin) return null;
      if (asked) return ['reopen', {question: asked.id, votes: asked.phase !== 'revealed'}];
      const question = planned ?? (prediction && (await this.inWords(prediction)));
      const outcome = planned ? undefined : outcomeOf(this.desk, prediction);
      return question && ['ask', await this.aboutStory({...question, outcome})];
    });
  }

  /** The lead's own question is a prediction if something is arranged, or a story is under way.
   * @param {Ask} question @returns {Promise<boolean>} whether it was asked */
  askOwn(question) {
    return this.askWith(async () => {
      const isAboutStory = this.origin || this.desk.stage?.isStoryRunning;
      return ['ask', isAboutStory ? await this.aboutStory(question) : question];
    });
  }

  /** Sends the marks off first. Their story waits at its first sentence, which only says what was done.
   * @param {() => Promise<[event: string, fields: Ask]|null>} prepare */
  async askWith(prepare) {
    const {desk} = this;
    let isAsked = false;
    await desk.during(async () => {
      if (this.marks.length) {
        showPose(desk);
        await desk.ctx.hands?.goOn();
      }
      const {story} = this;
      const event = await prepare();
      if (!event || story !== this.story) return; // another device has done something meanwhile
      await desk.line.say(...event);
      isAsked = true;
    });
    return isAsked;
  }

  /** @param {Prediction} prediction @returns {Promise<Ask>} */
  async inWords(prediction) {
    const {i18n} = this.desk.ctx;
    const {en, zh} = await inBothLanguages(this.desk.ctx, speaking => wordsForClass(prediction, speaking));
    const words = {en: {text: en.text, choices: en.choices}, zh: {text: zh.text, choices: zh.choices}};
    const truth = String(prediction.choices.indexOf(prediction.truth));
    const reason = {en: en.reason, zh: zh.reason};
    return {kind: 'choices', ...words[/** @type {'en'|'zh'} */ (i18n.lang())], words, truth, reason};
  }

  /** @param {Ask} question @returns {Promise<Ask>} */
  async aboutStory(question) {
    return {...question, predicts: true, key: this.key, link: (await this.watched.record)?.link};
  }

  /** Such a story is not asked about again. @param {import('../../figure/story/types.js').Origin} origin */
  showsKnownAnswer(origin) {
    return this.isDemonstration(origin) || isOtherEnding(this.desk);
  }

  // -- a question that its story would not answer ------------------------------------------------------------

  /** The command that the next press gives, in place of a story that would not show the answer. */
  get demonstration() {
    const {model} = this.desk;
    const isDue = model.guides && model.question?.predicts && model.question.phase === 'revealed';
    return (isDue && !this.planned && this.prediction?.demonstration) || '';
  }

  /** @param {string} command */
  demonstrate(command) {
    const {ctx} = this.desk;
    return this.desk.reportErrors(experiment(ctx, [command + onService(ctx, ctx.lens.service)]));
  }

  /** Whether a story shows the answer of the last prediction.
   * @param {import('../../figure/story/types.js').Origin} origin */
  isDemonstration(origin) {
    const {ctx, model} = this.desk;
    const [scope, story, command] = (model.lead.questions.at(-1)?.key ?? '').split('\n');
    const event = ctx.store.event(origin.actions[0][0]);
    return Boolean(event && story !== this.story && scope === this.scope && bodyOf.command(event).text === command);
  }
}
