/** The layout of a class's page as a pure function. Its names become classes of `<body>`, for the style sheets.
 * figure/narrator/present.js also reads `exploring`. */

/**
 * What the class's messages do not say.
 * @typedef {object} Local
 * @property {boolean} showsOwnCluster a student explores on this page, or it watches one who does
 * @property {boolean} isExploring
 * @property {boolean} isStoryUntold
 * @property {boolean} [hasStory] whether the room keeps a story. An ending that Back has returned to has none
 * @property {boolean} hasScript whether the room's scenario has sentences of its own
 */

/** A driving student's controls make way for a question, unless it is over and no lead is there to remove it.
 * @param {import('./model.js').ClassModel} model */
export const showsControls = ({drives, question, everybody}) =>
  drives && (!question || (question.phase === 'revealed' && !everybody.lead));

/** @param {import('./model.js').ClassModel} model @param {Local} local */
export function layoutOf(model, {showsOwnCluster, isExploring, isStoryUntold, hasStory, hasScript}) {
  const {everybody, question, role, screen} = model;
  const {ballots, cluster, detour, ended, plan, plays, shared, teams} = everybody;
  const follows = !showsOwnCluster;
  const kind = detour || ended ? '' : screen.kind;
  const isPrepared = Boolean(question?.planned) && follows;
  const isScenario = kind === 'sentence' && !screen.hasLesson && follows;
  const hasTask =
    kind === 'explore' || (screen.experiment && !ended) || (['challenge', 'solution'].includes(kind) && !plays);
  return {
    'no-cluster': !cluster && follows,
    guessing: question?.planned
      ? question.phase !== 'revealed'
      : kind === 'lobby' && plan?.kind === 'question' && follows,
    prepared: isPrepared,
    predicting: Boolean(question?.predicts),
    explaining: Boolean(question?.explained) && follows,
    'students-turn': kind === 'explore' && follows,
    'scripted-run': isScenario || (isPrepared && Boolean(plan?.run) && hasScript),
    'past-ending': Boolean(screen.experiment && screen.isBack && question?.predicts) && !hasStory && follows,
    untold: isStoryUntold,
    asking: Boolean(question) || (role === 'projector' && Boolean(hasTask || shared || teams || ballots.length)),
    exploring: isExploring || showsControls(model),
    ended,
    plays,
  };
}
