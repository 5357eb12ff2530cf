/** How the story on stage ends, and the presses that lead to its other ending and back. */

import {answerIn} from '../../figure/story/motion.js';
import {loggedActions} from '../../room/actions/action-log.js';
import {otherEndingOf} from '../../room/hands/other-ending.js';
import {commandsOf, isAsPlanned, showPose, silencesAnybody} from './experiment.js';

/** @import {Desk} from './desk.js' */

/** Where timing decides: the choice that this run shows. The story is cut before it is told, so that is known at the question.
 * @param {Desk} desk @param {import('../../lenses/shared/predictions/cluster.js').Prediction|null} prediction */
export function outcomeOf({ctx: {playhead}}, prediction) {
  const answer = prediction?.truth === 'either' && answerIn(playhead.roomPlayer?.state.beats ?? []);
  const index = answer ? prediction.choices.indexOf(answer.params.ending) : -1;
  return index < 0 ? undefined : String(index);
}

/** The other ending repeats an action with a mark of its own. That of a large button has no marks, and differs from a plain
 * *Nobody hears it* by the button's commands. A plan's link may be an other ending itself, and is then asked about.
 * @param {Desk} desk */
export function isOtherEnding(desk) {
  const {playhead, store} = desk.ctx;
  const origin = playhead.roomPlayer?.origin;
  if (!origin || isAsPlanned(desk)) return false;
  const {marks = []} = loggedActions(store).findLast(it => it.origin?.since === origin.since) ?? {};
  if (marks.length) return marks.some(({kind}) => kind === 'ending');
  const commands = commandsOf(store, origin);
  return silencesAnybody(commands) && !commands.every(text => silencesAnybody([text]));
}

/** The marks of a plan's pose come within this time. */
const MAX_POSE_MS = 5000;

export class Endings {
  /** @param {Desk} desk @param {import('./predicting.js').Predicting} predicting */
  constructor(desk, predicting) {
    this.desk = desk;
    this.predicting = predicting;
    const {ctx, model} = desk;
    if (ctx.story)
      ctx.story.planned = () => ({before: model.screen.experiment?.before ?? [], isOnStage: isAsPlanned(desk)});
  }

  /** The words of the press that plays the other ending, once the class has had the answer and its reason. A class of release
   * 1.3.0 may have its own, as a second pose with a timer. */
  get offered() {
    const {ctx, model} = this.desk;
    const {everybody, lead, screen} = model;
    const {question} = everybody;
    const ending = otherEndingOf(ctx); // asked early, so that its copy has been run when the story ends
    const isAnswered = question?.predicts && question.phase === 'revealed' && !question.awaitsRun;
    const isDue = !question || (isAnswered && (question.explained || !Object.keys(question.explanation ?? {}).length));
    const hasSecondPose = screen.experiment?.isOther || lead.lecture?.label === 'class.experiment.other';
    const isHeldUp = hasSecondPose || lead.lecture?.hasWithdrawn || ctx.store.isPrivate;
    return isDue && !isHeldUp && this.predicting.isAtEnd ? ending : undefined;
  }

  /** Whether Back, at the story's first sentence, leads to the first ending. Only a plan has the marks to give again. */
  get hasFirst() {
    const {screen, question} = this.desk.model;
    return screen.kind === 'experiment' && !question && isOtherEnding(this.desk);
  }

  /** @returns {Promise<false>} the second half of a double press would skip its first sentence */
  showOther() {
    return this.desk.during(() => this.desk.ctx.actions.runNow('hands.other-ending')).then(() => false);
  }

  /** The first ending's branch is gone, so it is run again, to its result and explanation.
   * @param {(way: 'next'|'back') => Promise<unknown>} press goes straight to the server */
  showFirst(press) {
    const {desk, predicting} = this;
    const {ctx, model} = desk;
    const isPosed = () => predicting.marks.length > 0 && isAsPlanned(desk);
    return desk.during(async () => {
      await press('back');
      const timeout = new Promise(resolve => ctx.playhead.later(() => resolve(null), MAX_POSE_MS));
      if (!isPosed()) await Promise.race([ctx.store.until(isPosed), timeout]);
      showPose(desk);
      await ctx.hands?.goOn();
      const {asked} = predicting;
      const wasAnswered = asked?.phase === 'revealed';
      if (wasAnswered) await desk.line.say('reopen', {question: asked.id, votes: false});
      await ctx.actions.runNow('story.result');
      if (wasAnswered && model.lead.lecture?.label === 'class.step.explain') await press('next');
    });
  }
}
