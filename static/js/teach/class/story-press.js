/** The presses that belong to the story of a detour. The driver's page cuts that story, and the room keeps its position, so
 * the class's server cannot decide them. */

import {answerIn} from '../../figure/story/motion.js';

/**
 * @typedef {object} StoryState
 * @property {boolean} isComing whether the lead's command, or its story, is on its way
 * @property {boolean} [isArranging] whether the lead has stopped time to arrange something
 * @property {boolean} [offersMarks] whether something is arranged whose end the class can predict
 * @property {boolean} isCovered whether a question or its explanation comes first
 * @property {boolean} offersPrediction
 * @property {boolean} offersDemonstration
 * @property {boolean} [offersOtherEnding]
 * @property {boolean} [hasFirstEnding] whether this is an other ending, from which Back leads to the first
 * @property {boolean} [isNearAnswer] whether the picture is on its way to the sentence with the answer, which no press may skip
 * @property {number} index of the sentence on screen
 * @property {number} count of the sentences, or 0 without a story
 */

/** Each that leads forward is also the key of its button's text, except that the other ending has words of its own.
 * @typedef {'class.story.coming'|'class.predict.ask'|'class.predict.show'|'time.go'|'story.go'|'story.back'|'hands.other-ending'|'first-ending'} StoryPress */

/** Whether a story has said what became of the entry at stake. The client's retry, which follows, would seem to contradict that.
 * @param {import('../../figure/story/player.js').Player|null} [player] */
export const hasToldFate = player =>
  (player?.state.beats.slice(0, player.index + 1) ?? []).some(({narrations = {}}) =>
    Object.values(narrations).some(({params}) => params.isBeforeRetry),
  );

/** @param {import('../../figure/story/room-player.js').RoomPlayer|null} [player] */
const isNearAnswer = player =>
  Boolean(player?.beat && player.state.name === 'playing' && !player.isSuspended && answerIn([player.beat]));

/** @param {StoryState} story @param {import('./press-queue.js').Way} way @returns {StoryPress|null} null if the server decides */
export function storyPress(story, way) {
  if (way === 'next' && story.isNearAnswer) return 'class.story.coming';
  if (way === 'next' && story.offersOtherEnding && !story.isComing) return 'hands.other-ending';
  if (story.isCovered || (way !== 'next' && way !== 'back')) return null;
  if (story.isComing) return 'class.story.coming';
  if (way === 'back' && story.index > 0) return 'story.back';
  if (way === 'back') return story.hasFirstEnding ? 'first-ending' : null;
  if (story.offersMarks) return 'class.predict.ask';
  if (story.isArranging) return 'time.go';
  if (story.offersPrediction) return 'class.predict.ask';
  if (story.offersDemonstration) return 'class.predict.show';
  return story.index < story.count - 1 ? 'story.go' : null;
}

/** @param {import('../../types.js').Ctx} ctx @param {import('./model.js').ClassModel} model
 * @param {import('./predicting.js').Predicting} predicting @returns {StoryState} */
export function storyState(
  {playhead, store, hands},
  {lead, question, isPredicting, clip, screen, awaitsDetour},
  predicting,
) {
  const {player, roomPlayer, activity} = playhead;
  const isStory = (!clip || screen.kind === 'lead-up') && player?.beat?.narrations;
  const {index = 0, count = 0} = (isStory && player) || {};
  const isOwnPoll = Boolean(lead.lecture?.isAside) && !question?.predicts;
  const isExplained = Boolean(question?.predicts && question.explained && !predicting.marks.length);
  const {endings, marksHaveQuestion: offersMarks} = predicting;
  return {
    isComing: Boolean(
      activity.isWaiting ||
        predicting.isAsking ||
        endings.isRepeating ||
        offersMarks === undefined ||
        awaitsDetour ||
        (roomPlayer ? activity.name === 'offline' : store.transport.story?.holds),
    ),
    isArranging: Boolean(playhead.arrangement && hands?.isOffered),
    offersMarks: Boolean(offersMarks),
    isCovered: isOwnPoll || isPredicting || isExplained || Boolean(lead.lecture?.hasWithdrawn),
    offersPrediction: !clip && predicting.isOffered,
    offersDemonstration: Boolean(predicting.demonstration),
    offersOtherEnding: !clip && Boolean(endings.offered),
    hasFirstEnding: endings.hasFirst,
    isNearAnswer: isNearAnswer(roomPlayer),
    index,
    count: predicting.isAtFate ? index + 1 : count,
  };
}
