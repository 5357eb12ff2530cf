/** What is announced after a move. It does not wait for the frames to be played. */

import {caption, interference, lossText, messageName, violations} from './words.js';

/** @import {Game} from './game.js' */

/** Of a move with more frames, such as a run, the first and the last ones are told. */
const MOST_CAPTIONS = 4;
const MOST_MESSAGES = 4;

/** @param {Game} game */
export function scoreText({ctx, level, attempt, showsSolution}) {
  const count = attempt.moves.length;
  const score = showsSolution ? 'shown' : ['under', 'at', 'over'][Math.sign(count - level.par) + 1];
  return ctx.i18n.t(`levels.score.${score}`, {count, par: level.par});
}

/** @param {Game} game */
export const hintText = ({ctx, hints, hintTexts}) =>
  hintTexts[hints - 1]
    ? ctx.i18n.t('levels.hint.numbered', {number: hints, of: hintTexts.length, hint: hintTexts[hints - 1]})
    : '';

/** @param {Game} game @param {import('./types.js').Flying[]} known the messages that need no mention */
export function waitingText(game, known = []) {
  const {t, comma} = game.ctx.i18n;
  const {messages = []} = game.attempt.position.frames.at(-1) ?? {};
  const fresh = messages.filter(({id}) => !known.some(it => it.id === id)).slice(0, MOST_MESSAGES);
  const named = fresh.map(it => messageName(game, it));
  return t(named.length ? 'levels.said.new' : 'levels.said.waiting', {
    count: messages.length,
    messages: named.join(comma),
  });
}

/** @param {Game} game */
export const countText = ({ctx, level, attempt}) =>
  ctx.i18n.t('levels.said.count', {count: attempt.moves.length, most: level.most});

/** What the last move has come to. @param {Game} game */
export function moveResult(game) {
  const {ctx, level, attempt} = game;
  const {t, gap} = ctx.i18n;
  const {frames, outcome, loop} = attempt.position;
  const before = attempt.positions.at(-2)?.frames.at(-1);
  const [first, ...later] = new Set(frames.map(it => interference(game, it.move, before) || caption(ctx, it)));
  const broken = frames.flatMap(frame => violations(ctx, frame)).flatMap(({law, text}) => [law, text]);
  const repeats = loop !== null && t(loop === frames.length - 1 ? 'levels.idle' : 'levels.repeats');
  const goesOn = [broken.length && t('levels.not-yet'), waitingText(game, before?.messages), countText(game)];
  const ending =
    outcome === 'won'
      ? [scoreText(game), level.why[ctx.i18n.lang()]]
      : attempt.isLost
        ? [t('levels.outcome.lost'), lossText(ctx, attempt)]
        : goesOn;
  return [first, ...later.slice(1 - MOST_CAPTIONS), repeats, ...broken, ...ending].filter(Boolean).join(gap);
}
