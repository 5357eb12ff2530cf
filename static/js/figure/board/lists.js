/** What a figure draws besides its board's cells, as lines of words: phases, lanes, and the messages in flight. */

import {joined} from './table.js';

/** @import {LaneMark, Lanes, Operation, Round} from '../../lenses/shared/boards/types.js' */
/** @import {I18n, Lens, Message} from '../../types.js' */
/** @typedef {I18n['t']} Translate */
/** A line with its place in time, and its rank among those of that place. @typedef {[place: number, rank: number, words: string]} Timed */

const MOST_MESSAGES = 20;

/** @param {Operation} operation @param {Translate} t */
export function phaseLines({steps, at, failed}, t) {
  const present = failed ? Math.min(at, steps.length - 1) : at;
  const stateOf = (/** @type {number} */ i) =>
    i < present ? 'done' : i > present ? 'later' : failed ? 'failed' : 'now';
  return steps.map((step, i) => t(`stage.table.phase.${stateOf(i)}`, {step}));
}

/** Equal words from one sender share a line. @param {Message[]} messages @param {Lens} lens @param {I18n} i18n */
export function messageLines(messages, lens, i18n) {
  /** @type {Map<string, {src: string, dst: string[], words: string}>} */ const groups = new Map();
  for (const m of messages) {
    const words = joined(lens.pill(m, i18n) || i18n.t('stage.table.message'), m.held && i18n.t('stage.table.held'));
    const key = `${m.src} ${words}`;
    groups.set(key, {src: m.src, words, dst: [...(groups.get(key)?.dst ?? []), m.dst]});
  }
  const lines = [...groups.values()]
    .slice(0, MOST_MESSAGES)
    .map(({dst, ...rest}) => i18n.t('stage.table.flies', {...rest, dst: joined(...dst)}));
  const count = groups.size - lines.length;
  return count ? [...lines, i18n.t('stage.board.others', {count})] : lines;
}

/** From left to right. @param {Lanes} lanes @param {Translate} t @returns {string[]} */
export function laneLines(lanes, t) {
  const all = [
    ...lanes.rounds.flatMap((round, i) => roundLines(round, i, t)),
    ...spanLines(lanes, t),
    ...arrowLines(lanes, t),
  ];
  return all.sort((a, b) => a[0] - b[0] || a[1] - b[1]).map(([, , words]) => words);
}

/** @param {Round} round @param {number} index @param {Translate} t @returns {Timed[]} */
function roundLines({title, out, back}, index, t) {
  const [requests, replies] = [Object.entries(out), Object.entries(back)];
  if (!requests.length && !replies.length)
    return title ? [[Number.MAX_VALUE, index, t('stage.table.phase.later', {step: title})]] : [];
  const fateOf = (/** @type {LaneMark} */ {fate}) => fate && t(`stage.board.key.${fate}`);
  const named = (/** @type {string} */ id, /** @type {string} */ more) => (more ? `${id} (${more})` : id);
  const meaningOf = (/** @type {LaneMark} */ {word, sign}) => word || (sign !== 'from' && t(`stage.board.key.${sign}`));
  const from = (/** @type {typeof requests} */ marks) =>
    joined(...marks.map(([id, mark]) => mark.sign !== 'to' && named(id, joined(meaningOf(mark), fateOf(mark)))));
  const to = (/** @type {typeof requests} */ marks) =>
    joined(...marks.map(([id, mark]) => mark.sign === 'to' && named(id, joined(mark.word, fateOf(mark)))));
  /** @type {(place: number, kind: string, src: string, dst?: string) => Timed[]} */
  const line = (place, kind, src, dst) =>
    src || dst ? [[place, 0, t(`stage.table.lane.${kind}`, {title, src, dst})]] : [];
  const alone = replies.filter(([, mark]) => mark.isAlone);
  return [
    ...line(2 * index, from(requests) ? 'out' : 'to', from(requests), to(requests)),
    ...line(2 * index + 1, 'back', from(replies.filter(one => !alone.includes(one)))),
    ...line(2 * index + 1, 'to', '', from(replies) ? '' : to(replies)),
    ...line(2 * index + 1, 'alone', from(alone)),
  ];
}

/** A bar's end is said unless the next one begins there. @param {Lanes} lanes @param {Translate} t @returns {Timed[]} */
function spanLines({spans, key}, t) {
  return spans.flatMap(span => {
    const {id, from, to, isOver} = span;
    const what = span.text || key?.recording || t('stage.table.lane.done');
    const isReplaced = spans.some(next => next !== span && next.id === id && next.from === to);
    /** @type {Timed[]} */ const lines = [[from, 1, t('stage.table.lane.begins', {id, what})]];
    if (isOver && !isReplaced) lines.push([to, 1, t('stage.table.lane.ends', {id, what})]);
    return lines;
  });
}

/** At one moment a node receives, then changes, then sends. @param {Lanes} lanes @param {Translate} t @returns {Timed[]} */
function arrowLines({arrows = [], key}, t) {
  return arrows.flatMap(({src, dst, from, to, text, fate}) => {
    const params = {src, dst, words: text ? `${key?.worded ?? ''} ${text}`.trim() : (key?.plain ?? '')};
    const sent = joined(t('stage.table.lane.sends', params), fate && t(`stage.board.key.${fate}`));
    /** @type {Timed[]} */ const lines = [[from, 2, sent]];
    if (!fate) lines.push([to, 0, t('stage.table.lane.receives', params)]);
    return lines;
  });
}
