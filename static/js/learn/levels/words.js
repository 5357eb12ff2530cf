/** Moves, messages and events in the reader's language. */

import {bodyOf} from '../../core/events.js';
import {plainSentence} from '../../figure/stage/sentences.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

const MAX_SENTENCES = 3;

/** The server or client whose menu has this move; '' for `run`. @param {string} move */
export const ownerOf = move => (move.includes(' -> ') ? '' : (move.split(' ')[1] ?? ''));

/** The label of a move of a server or client. @param {Ctx} ctx @param {string} move */
export function moveLabel({i18n}, move) {
  const [verb, , ...rest] = move.split(' ');
  if (verb === 'timeout') {
    const key = `levels.timer.${rest[0]}`;
    return i18n.has(key) ? i18n.t(key) : i18n.t('levels.timer', {name: rest[0]});
  }
  if (verb === 'request' || verb === 'tell') return rest.join(' ').replace(/ at (\S+)$/, ' → $1');
  return i18n.t(`levels.move.${[verb, ...rest].join('-')}`);
}

/** A whole move, for readers who do not see where its button is. @param {Ctx} ctx @param {string} move */
export function moveText(ctx, move) {
  const [verb, ...rest] = move.split(' ');
  if (ownerOf(move)) return ctx.i18n.t('levels.move.of', {node: ownerOf(move), move: moveLabel(ctx, move)});
  return ctx.i18n.t(`levels.move.${verb}`, {message: rest.join(' ').replace('->', '→')});
}

/** A waiting message's words, and its way. An old message can wait beside a new one, so it also says what tells them apart.
 * It has its type if the level's task or hints call it that.
 * @param {{ctx: Ctx, level: import('./types.js').Level}} game @param {import('../../types.js').Message} message @returns {[string, string]} */
export function messageLines({ctx: {lens, i18n}, level}, message) {
  const {fields, src, dst, type} = message;
  const isNamed = [level.task[i18n.lang()], ...level.hints[i18n.lang()]].join(' ').split(/\W/).includes(type);
  const words = lens.pill(message, i18n);
  const [term, after, commit] = ['term', 'prevLogIndex', 'leaderCommit'].map(field =>
    fields[field] ? i18n.t(`levels.brief.${field}`, fields) : '',
  );
  const join = (/** @type {string[]} */ ...parts) => parts.filter(Boolean).join(i18n.lang() === 'zh' ? '，' : ', ');
  return [join(words, after), join(`${src} → ${dst}`, isNamed ? type : '', words.includes(term) ? '' : term, commit)];
}

/** Tells equal messages on one link apart: ` (2)` for the second. @param {import('./types.js').Flying} message */
export const ordinalOf = ({name}) => name.match(/ \(\d+\)$/)?.[0] ?? '';

/** A waiting message within a sentence or a button's name.
 * @param {Parameters<typeof messageLines>[0]} game @param {import('./types.js').Flying} message */
export function messageName(game, message) {
  const [words, route] = messageLines(game, message);
  const spoken = route.replace(`${message.src} → ${message.dst}`, game.ctx.i18n.t('levels.route', message));
  return game.ctx.i18n.t('levels.message', {words, route: spoken}) + ordinalOf(message);
}

/** What happened in a frame: its weightiest sentences, in their order. @param {Ctx} ctx @param {import('./types.js').Frame} frame
 * @param {boolean} [isCorrect] whether the correct protocol ran */
export function caption(ctx, frame, isCorrect = false) {
  if (frame.skipped) return ctx.i18n.t('levels.skipped', {move: moveText(ctx, frame.move)});
  const telling = frame.events.filter((event, i) => i === 0 || event.why.length || event.kind === 'crash');
  const said = telling.flatMap(event => sentencesOf(ctx, event, isCorrect));
  const kept = [...said].sort((a, b) => b.weight - a.weight).slice(0, MAX_SENTENCES);
  const texts = said.filter(sentence => kept.includes(sentence)).map(({text}) => text);
  return [...new Set(texts)].join(ctx.i18n.gap) || (frame.move && moveText(ctx, frame.move));
}

/** A move that drops or duplicates a message, in that message's words; else ''.
 * @param {import('./game.js').Game} game @param {string} move @param {import('./types.js').Frame} [before] */
export function interference(game, move, before) {
  const [, verb, name] = move.match(/^(drop|duplicate) (.*)/) ?? [];
  const message = before?.messages.find(m => m.name === name);
  if (!message) return '';
  const [words, route] = messageLines(game, message);
  return game.ctx.i18n.t(verb === 'drop' ? 'levels.dropped' : 'levels.duplicated', {words, route});
}

/** A rule's usual sentence gives the correct protocol's reason, which can be false under a changed rule. Such rules have
 * a second sentence that only says what happened.
 * @param {Ctx} ctx @param {import('../../types.js').Event} event @param {boolean} isCorrect @returns {{text: string, weight: number}[]} */
function sentencesOf(ctx, event, isCorrect) {
  if (event.kind === 'violation') return [];
  if (!event.why.length) return [{text: plainSentence(ctx, event), weight: 1}];
  return ctx.i18n.why(event).map(({text, rule, data}) => {
    const plain = `levels.did.${event.service}.${rule}`;
    return {
      text: !isCorrect && ctx.i18n.has(plain) ? ctx.i18n.t(plain, data) : text,
      weight: ctx.lens.weight(rule, data),
    };
  });
}

/** Why an attempt is lost: how it has ended, and whether the changed rule has played a part.
 * @param {Ctx} ctx @param {import('./attempt.js').Attempt} attempt */
export function lossText(ctx, {level, position, moves}) {
  const {t, gap} = ctx.i18n;
  const {outcome, parts, frames} = position;
  const {nodes, time} = frames[frames.length - 1];
  const down = Object.keys(nodes).filter(id => nodes[id].status === 'crashed');
  const hasRun = moves.at(-1) === 'run';
  const where = parts === null ? 'nowhere' : hasRun && parts === moves.length ? 'run' : 'move';
  return [
    t(`levels.outcome.${outcome}`, {...level, time: ctx.i18n.span(time - level.start.frames[0].time)}),
    !hasRun && outcome !== 'correct-too' && t(`levels.lacks.${level.verdict}`),
    hasRun && down.length && t('levels.down', {nodes: down}),
    outcome !== 'correct-too' && t(`levels.parts.${where}`, {number: parts}),
  ]
    .filter(Boolean)
    .join(gap);
}

/** The laws that break in a frame, each with what happened. @param {Ctx} ctx @param {import('./types.js').Frame} frame */
export function violations({i18n}, frame) {
  return frame.events
    .filter(event => event.kind === 'violation')
    .map(bodyOf.violation)
    .map(({law, data}) => ({
      law: i18n.t('levels.broken', {law: i18n.t(`law.${law}`)}),
      text: i18n.t(`law.${law}.broken`, data),
    }));
}

/** Exactly what the search of a safe change covered. @param {Ctx} ctx @param {import('./types.js').Searched} searched */
export function searchedText({i18n}, searched) {
  const params = {...searched, states: searched.states.toLocaleString('en'), runs: searched.runs.toLocaleString('en')};
  return [searched.states && 'complete', searched.runs && 'random', 'limits']
    .filter(Boolean)
    .map(part => i18n.t(`levels.searched.${part}`, params))
    .join(i18n.gap);
}
