/** The presses that belong to the story of a detour. The driver's page cuts that story, and the room keeps its position, so
 * the class's server cannot decide them. */

import {NEXT_TURN} from '../../core/double-tap.js';
import {answerIn, movementMs} from '../../figure/story/motion.js';
import {NEXT, offerOf} from '../../figure/story/offer.js';
import {awaitsMarks, showPose} from './experiment.js';
import {EXPIRY_MS} from './press-queue.js';

/** @import {LeadView} from './lead.js' */
/** @import {Way} from './press-queue.js' */
/** @import {Facts} from '../../figure/story/offer.js' */

/** The action of a press that the class's server decides. */
export const LECTURE = 'lecture';
const RETURNS = ['class.detour.lesson', 'class.detour.plan', 'class.live.back'];
const WAIT_CHECK_MS = 30;

/** Whether a story has said what became of the entry at stake. The client's retry, which follows, would seem to contradict that.
 * @param {import('../../figure/story/player.js').Player|null} [player] */
export const hasToldFate = player =>
  (player?.state.beats.slice(0, player.index + 1) ?? []).some(({narrations = {}}) =>
    Object.values(narrations).some(({params}) => params.isBeforeRetry),
  );

/** Whether a question or its explanation comes before the story. @param {LeadView} view */
function isCovered({desk, predicting}) {
  const {lead, question, isPredicting} = desk.model;
  const isOwnPoll = lead.lecture?.isAside && !question?.predicts;
  const isExplained = question?.predicts && question.explained && !predicting?.marks.length;
  return Boolean(isOwnPoll || isPredicting || isExplained || lead.lecture?.hasWithdrawn);
}

/** Whether the room has yet to show a detour, the live cluster, a lead-up or its marks. The server's Next would leave them unseen.
 * @param {LeadView} view */
function isOpening({desk}) {
  const {model, stage} = desk;
  const {isLive, detour, question} = model.everybody;
  if (!stage) return (isLive || Boolean(detour)) && !question;
  return awaitsMarks(desk) || Boolean(model.clip && model.screen.kind === 'lead-up' && stage.player.due);
}

/** Whether the room or the class has yet to answer. @param {LeadView} view */
function isWaiting({desk, predicting}) {
  if (!desk.stage || !predicting) return false;
  const {name} = desk.ctx.playhead.activity;
  return name === 'waiting' || name === 'offline' || predicting.marksHaveQuestion === undefined;
}

/** The player whose sentences the presses step through, if any. @param {LeadView} view */
function storyPlayer({desk: {ctx, model, stage}}) {
  const {player} = ctx.playhead;
  return stage && (!model.clip || model.screen.kind === 'lead-up') && player?.beat?.narrations ? player : null;
}

/** Whether the picture is on its way to the sentence with the answer, which no press may skip. @param {LeadView} view */
function isNearAnswer({desk}) {
  const player = desk.ctx.playhead.roomPlayer;
  return Boolean(player?.beat && player.state.name === 'playing' && !player.isSuspended && answerIn([player.beat]));
}

/** @param {LeadView} view @returns {Facts} */
function storyFacts(view) {
  const {desk, predicting} = view;
  const {playhead, hands} = desk.ctx;
  if (!desk.stage || !predicting) return {story: 'none'};
  const next = {...NEXT, key: NEXT.action};
  const otherEnding = desk.model.clip ? undefined : predicting.endings.offered;
  if (isNearAnswer(view)) return {story: 'open', next};
  if (otherEnding) return {story: 'over', otherEnding};
  const player = storyPlayer(view);
  const resume = playhead.arrangement && hands?.isOffered ? 'time.go' : '';
  const story = player && !player.isLast && !predicting.isAtFate ? 'open' : 'over';
  const ask = {action: 'class.predict.ask', key: predicting.hasVoted ? 'class.predict.again' : 'class.predict.ask'};
  if (predicting.marksHaveQuestion || (!resume && !desk.model.clip && predicting.isOffered))
    return {story, prediction: ask};
  const show = {action: 'class.predict.show', key: 'class.predict.show', turn: NEXT_TURN};
  return {story, resume, next, prediction: !resume && predicting.demonstration ? show : undefined};
}

/** What the desk's main button and a clicker's forward key do. Its `key` is '' if nothing follows. @param {LeadView} view */
export function deskOffer(view) {
  const {model, ctx} = view.desk;
  const key = model.lead.lecture?.label ?? '';
  const lecture = {action: LECTURE, key, turn: RETURNS.includes(key) || model.isPredicting ? key : NEXT_TURN};
  if (isOpening(view)) return offerOf('waiting', {story: 'none'});
  const facts = storyFacts(view);
  const state = isWaiting(view) ? 'waiting' : view.desk.stage ? ctx.playhead.activity.name : 'following';
  const comesFirst = isCovered(view) && !isNearAnswer(view) && (!facts.otherEnding || state === 'waiting');
  return offerOf(state, {...facts, question: comesFirst ? lecture : undefined, atRest: lecture, followUp: lecture});
}

/** Whether it is not yet known what a press does. @param {LeadView} view @param {Way} way */
const mustWait = (view, way) =>
  way === 'next' ? deskOffer(view).key === NEXT.key : way === 'back' && !isCovered(view) && isWaiting(view);

/** A press waits until it is known what it does. A *Next* that then finds the story over neither leaves it nor starts another.
 * @param {LeadView} view @param {Way} way */
async function pressInTurn(view, way) {
  const deadline = performance.now() + EXPIRY_MS;
  while (mustWait(view, way) && performance.now() < deadline)
    await new Promise(resolve => setTimeout(resolve, WAIT_CHECK_MS));
  const {action} = deskOffer(view);
  const isOver = action === 'hands.other-ending' || (action === LECTURE && !view.desk.model.clip);
  if (!mustWait(view, way) && !(way === 'next' && isOver)) return view.presses.carryOut(way, '');
  view.presses.say('class.clicker.dropped');
  return false;
}

/** What a press does in the story, or undefined if the server decides. If it returns false, the presses behind it are dropped.
 * @param {LeadView} view @param {Way} way @returns {(() => unknown)|undefined} */
export function inStory(view, way) {
  const {desk, predicting, presses} = view;
  const {ctx, model, follower} = desk;
  if (mustWait(view, way)) return () => pressInTurn(view, way);
  if (!predicting || !desk.stage) return undefined;
  const step = (/** @type {1|-1} */ by) =>
    model.clip ? follower?.guide?.stepBeat(by) : ctx.actions.run(by > 0 ? NEXT.action : 'story.back');
  if (way === 'back' && !isCovered(view)) {
    if (storyPlayer(view)?.index) return () => step(-1);
    if (predicting.endings.hasFirst) return () => predicting.endings.showFirst(it => presses.toServer(it));
  }
  /** @type {Record<string, () => unknown>} */
  const forward = {
    'story.go': () => (isNearAnswer(view) ? showAnswer(ctx.playhead.roomPlayer) : step(1)),
    'time.go': () => {
      showPose(desk);
      return ctx.actions.run('time.go');
    },
    'class.predict.ask': () => predicting.ask().then(() => false), // no waiting press may skip the vote
    'class.predict.show': () => predicting.demonstrate(predicting.demonstration),
    'hands.other-ending': () => predicting.endings.showOther(),
  };
  return way === 'next' ? forward[deskOffer(view).action] : undefined;
}

/** Completes the movement that leads to the answer. @param {import('../../figure/story/player.js').Player|null} player */
function showAnswer(player) {
  const {beats = [], index = 0} = player?.state ?? {};
  player?.send({type: 'load', beats, index, elapsedMs: movementMs(beats[index])});
  return false;
}
