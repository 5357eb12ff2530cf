/**
 * The mode of a room's page, as a pure function. Buttons, keys and touches read it to decide what a press does.
 *
 * | mode      | time                                                   | a fault        | a request                   |
 * |-----------|--------------------------------------------------------|----------------|-----------------------------|
 * | running   | goes on by itself                                      | is given       | is given                    |
 * | stepping  | waits for Next in a story, also after Back             | becomes a mark | joins the marks and goes on |
 * | arranging | was stopped by Pause, Undo or a mark                   | becomes a mark | joins the marks and goes on |
 * | stopped   | is paused outside a story, or where no mark is allowed | is given       | is given                    |
 */

/** @import {Ctx} from '../../types.js' */
/** @typedef {'running'|'stepping'|'arranging'|'stopped'} Mode */

/**
 * @typedef {object} Facts
 * @property {boolean} allowsMarks false in a challenge, on a manual network, and at a speed that somebody has chosen
 * @property {boolean} isCommanding whether a command of this page is on its way to the room
 * @property {boolean} isPlaying whether the room's clock, or this page's replay, is switched on
 * @property {boolean} hasArrangement whether the room holds a list of marks, which may be empty
 * @property {boolean} isPausedInStory whether a story was paused
 * @property {boolean} awaitsNext whether a story waits for Next and has more to tell, or Back has led to its sentence
 */

/** @param {Facts} facts @returns {Mode} */
export function modeOf({allowsMarks, isCommanding, isPlaying, hasArrangement, isPausedInStory, awaitsNext}) {
  if (isCommanding) return 'running';
  if (allowsMarks && (hasArrangement || isPausedInStory)) return 'arranging';
  if (allowsMarks && awaitsNext) return 'stepping';
  return isPlaying ? 'running' : 'stopped';
}

/** @param {Pick<Ctx, 'playhead'|'layers'>} ctx @param {boolean} allowsMarks @returns {Facts} */
export function factsOf({playhead, layers}, allowsMarks) {
  const {player, roomPlayer, playing} = playhead;
  const isOwnStory = player === roomPlayer && Boolean(roomPlayer?.hasOwnStory);
  const story = player?.beat?.narrations && (isOwnStory || player !== roomPlayer) ? player : null;
  // With *Details*, several commands can be given in a paused room, although the first one has begun a story.
  const isPaused = !playing && isOwnStory && (layers.isFolded || Boolean(player?.state.elapsedMs));
  return {
    allowsMarks,
    isCommanding: playhead.pending.length > 0,
    isPlaying: playing,
    hasArrangement: Boolean(playhead.arrangement),
    isPausedInStory: isPaused,
    awaitsNext: story?.state.name === 'waiting' && (story.state.isBack || !(story.isLast && story.hasMoved)),
  };
}
