/** Over and between the columns of a brief board: a proposer's wish with the thread that leads to it, and the reach of a
 * leader's phase 1. */

import {textWidth} from '../../core/widths.js';
import {fittingPhrase, lineShapes, phraseShapes, wordsOf} from './shapes.js';

/** @import {Board, Thread} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */

/** From a column's left edge to its thread, and the radius of a bead. */
const THREAD_EM = 0.6,
  BEAD_EM = 0.36;

/** @param {Thread} thread @param {Grid} grid */
const rowsOf = ({beads}, {rows}) => rows.filter(({row}) => row.id in beads);

/** Under the cells: a band behind each row that reports the adopted ballot, and the thread from the first of them.
 * @param {Grid} grid @returns {Shape[]} */
export function threadShapes(grid) {
  const {columns, type, height, second} = grid;
  return columns.flatMap(({column: {key, thread, wish = []}, x, width}) => {
    const rows = thread ? rowsOf(thread, grid) : [];
    if (!thread || !rows.length) return [];
    const at = x - THREAD_EM * type;
    const ticks = rows.map(({y}) => `M${at} ${y}h${(THREAD_EM + 0.2) * type}`).join('');
    const words = wordsOf(fittingPhrase(wish, width, type));
    const toWish = `V${second}H${Math.max(x, x + (width - textWidth(words, type)) / 2 - 0.2 * type)}`;
    const d = `M${at} ${rows.at(-1)?.y}${toWish}${ticks}`;
    /** @type {Shape} */ const counted = ['path', {key: `counted ${key}`, class: 'thread', d}];
    const source = columns.find(({column}) => column.key === thread.source);
    const lit = thread.reporters.flatMap(id => rows.find(({row}) => row.id === id) ?? []);
    if (!lit.length) return [counted];
    const left = source?.x ?? at - THREAD_EM * type;
    /** @type {Shape[]} */
    const bands = lit.map(({row, y}) => [
      'rect',
      {
        key: `band ${row.id}`,
        class: 'overlap',
        x: left,
        y: y - height / 2,
        width: x + width - left,
        height,
        rx: type / 2,
      },
    ]);
    const from = source ? source.x + source.width / 2 : at;
    const way = `M${from} ${lit[0].y}H${at}${toWish}${tip(0.3 * type)}`;
    const stroke = `var(--${thread.beads[lit[0].row.id]})`;
    return [...bands, counted, ['path', {key: `adopted ${key}`, class: 'thread adopted', d: way, stroke}]];
  });
}

/** An arrowhead that points right, at the end of a path. @param {number} size */
const tip = size => `m${-size} ${-size}l${size} ${size}l${-size} ${size}`;

/** Over the cells: each column's wish, and a bead for each promise that its proposer has counted.
 * @param {Grid} grid @returns {Shape[]} */
export function wishShapes(grid) {
  const {columns, type, second} = grid;
  return columns.flatMap(({column: {key, wish, thread}, x, width}) => {
    if (!wish) return [];
    /** @type {Shape[]} */
    const beads = (thread ? rowsOf(thread, grid) : []).map(({row: {id}, y}) => {
      const ink = thread?.beads[id];
      const place = {cx: x - THREAD_EM * type, cy: y, r: BEAD_EM * type};
      return ['circle', {key: id, class: 'bead', ...place, fill: `var(--${ink || 'surface'})`}];
    });
    const words = phraseShapes(wish, {x: x + width / 2, y: second, room: width - 0.3 * type, type});
    return [/** @type {Shape} */ (['g', {key, class: 'wish'}, ['g', {}, ...words], ['g', {}, ...beads]])];
  });
}

/** An arrow without an end, from the first slot that a leader's phase 1 covers.
 * @param {NonNullable<Board['reach']>} reach @param {Grid} grid @returns {Shape} */
export function reachShape({from, texts, isOpen}, {columns, free, card, second: y, type}) {
  const last = columns.at(-1);
  const right = card.right - 0.6 * type;
  const first = columns.find(({column}) => Number(column.key) >= from);
  const left = Math.min(right - 2 * type, first?.x ?? (last ? last.x + last.width : free.left));
  const begins = !first || Number(first.column.key) === from;
  const d = `M${left} ${y + (begins ? 1.3 : 0.7) * type}V${y + 0.7 * type}H${right}`;
  const room = right - free.left;
  const text = texts.find(it => textWidth(it, type) <= room) ?? '';
  const x = Math.min(left, right - textWidth(text, type));
  return [
    'g',
    {key: 'reach', class: `reach${isOpen ? ' open' : ''}`},
    ['path', {class: 'thread', d: d + tip(0.3 * type)}],
    ...lineShapes({text}, {x, y: y - 0.1 * type, room, type, anchor: 'start'}),
  ];
}
