/** The presses that belong to the story of a detour. The driver's page cuts that story, and the room keeps its position, so
 * the class's server cannot decide them. */

/**
 * @typedef {object} StoryState
 * @property {boolean} isComing whether the lead's command, or its story, is on its way
 * @property {boolean} [isArranging] whether the lead has stopped time to arrange something
 * @property {boolean} [hasMarks] whether something is arranged, so that the class can predict its end
 * @property {boolean} isCovered whether a question or its explanation comes first
 * @property {boolean} offersPrediction
 * @property {boolean} offersDemonstration
 * @property {number} index of the sentence on screen
 * @property {number} count of the sentences, or 0 without a story
 */

/** Each is also the key of its button's text.
 * @typedef {'class.story.coming'|'class.predict.ask'|'class.predict.show'|'time.go'|'story.go'|'story.back'} StoryPress */

/** Whether a story has said what became of the entry at stake. The client's retry, which follows, would seem to contradict that.
 * @param {import('../../figure/story/player.js').Player|null} [player] */
export const hasToldFate = player =>
  (player?.state.beats.slice(0, player.index + 1) ?? []).some(({narrations = {}}) =>
    Object.values(narrations).some(({params}) => params.isBeforeRetry),
  );

/** @param {StoryState} story @param {import('./press-queue.js').Way} way @returns {StoryPress|null} null if the server decides */
export function storyPress(story, way) {
  if (story.isCovered || (way !== 'next' && way !== 'back')) return null;
  if (story.isComing) return 'class.story.coming';
  if (way === 'back') return story.index > 0 ? 'story.back' : null;
  if (story.hasMarks) return 'class.predict.ask';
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
  const {player, roomPlayer, telling} = playhead;
  const isStory = (!clip || screen.kind === 'lead-up') && player?.beat?.narrations;
  const {index = 0, count = 0} = (isStory && player) || {};
  const isOwnPoll = Boolean(lead.lecture?.isAside) && !question?.predicts;
  const isExplained = Boolean(question?.predicts && question.explained && !predicting.marks.length);
  return {
    isComing: Boolean(
      telling || predicting.isAsking || awaitsDetour || (roomPlayer?.isPreparing ?? store.transport.story?.holds),
    ),
    isArranging: Boolean(playhead.arrangement && hands?.isOffered),
    hasMarks: predicting.marks.length > 0,
    isCovered: isOwnPoll || isPredicting || isExplained || Boolean(lead.lecture?.hasWithdrawn),
    offersPrediction: !clip && predicting.isOffered,
    offersDemonstration: Boolean(predicting.demonstration),
    index,
    count: predicting.isAtFate ? index + 1 : count,
  };
}
