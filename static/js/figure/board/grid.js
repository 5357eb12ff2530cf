/** Where the rows and columns of a board stand: pure geometry. Lengths are in em of the figure's type. */

import {fitClauses, textWidth} from '../../core/widths.js';
import {foldedColumns} from './folds.js';
import {ABOVE_CARD_EM, MOST_ROWS} from './parts.js';

/** @import {Board, Column, Row} from '../../lenses/shared/boards/types.js' */
/** @import {Area} from './parts.js' */
/** @import {Fold, Placed} from './folds.js' */
/** @typedef {ReturnType<typeof gridOf>} Grid */

/** The height of the strip of phases. */
export const STRIP_EM = 2.1;
const TITLES_EM = 1.9,
  LINE_EM = 1.25,
  /** A row of this height has two lines. */
  TALL_EM = 2.75,
  WIDE_EM = 40,
  NOTES_EM = 11,
  TIMER_EM = 6;
/** A narrower head has one line. */
export const TWO_LINE_HEAD_EM = 6;

/** How many lines stand under the rows, where there is room. @type {Record<string, number>} */
const MOST_FEET = {ballots: 3, replicas: 2};

/** The rows' places and the card around them, which do not depend on what the rows say.
 * @param {Area} area @param {number} type @param {number} count @param {string} kind */
export function frameOf(area, type, count, kind) {
  const card = {...area, top: area.top + ABOVE_CARD_EM * type};
  const first = card.top + TITLES_EM * type;
  const spare = (card.bottom - first) / type - 0.5;
  const feet = Math.max(1, Math.min(MOST_FEET[kind] ?? 1, Math.floor((spare - 2 * count) / LINE_EM)));
  const height = Math.min(4.6, (spare - feet * LINE_EM) / count) * type;
  const bottom = first + count * height;
  card.bottom = bottom + (feet * LINE_EM + 0.5) * type;
  const r = Math.min(1.2 * type, 0.46 * height);
  return {
    ...{card, type, feet, bottom, height, r},
    top: card.top + 0.55 * TITLES_EM * type,
    foot: bottom + 0.75 * type,
    disc: card.left + 0.6 * type + r,
    middles: Array.from({length: count}, (_, i) => first + (i + 0.5) * height),
  };
}

/** Returns the positions of a board's rows and columns. On a narrow board in a lesson, the notes beside the rows are left
 * out if that makes room for more columns, unless the sentence points at a note.
 * @param {Board} board @param {Area} area @param {number} type */
export function gridOf(board, area, type) {
  if (board.whole) return wholeGrid(board, board.whole, area, type);
  const noted = namedGrid(board, area, type);
  if (!board.hasSideNotes || board.areNotesNamed !== false || area.right - area.left >= WIDE_EM * type) return noted;
  const bare = namedGrid({...board, notes: undefined}, area, type);
  return bare.columns.length > noted.columns.length ? bare : noted;
}

/** Before a column is folded, all parts give up their spare room. The words in the heads of logs give way if that shows
 * more of the columns that a sentence names, or more of the only value that has room.
 * @param {Board} board @param {Area} area @param {number} type */
function namedGrid(board, area, type) {
  const hasBareHeads = board.kind === 'replicas' || board.isSqueezed;
  const roomy = fittedGrid(board, area, type, {hasBareHeads});
  if (board.kind === 'replicas' || (roomy.columns.length === board.columns.length && !roomy.folds.length)) return roomy;
  const usual = fittedGrid(board, area, type, {hasBareHeads, isTight: true});
  const missing = (/** @type {typeof usual} */ {columns}) =>
    board.columns.filter(one => one.named && !columns.some(({column}) => column === one)).length;
  const isCut = usual.folds.length > 0 && usual.columns.length <= 1;
  if (board.kind !== 'logs' || !(missing(usual) || isCut)) return usual;
  const bare = fittedGrid(board, area, type, {hasBareHeads: true, isTight: true});
  const [width, usualWidth] = [bare, usual].map(({columns}) => columns[0]?.width ?? 0);
  return missing(bare) < missing(usual) || width > usualWidth + 1 ? bare : usual;
}

/** @param {Board} board @param {Area} area @param {number} type
 * @param {{hasBareHeads?: boolean, isTight?: boolean}} options hasBareHeads: if it is narrow, its heads have no words;
 *   isTight: nothing is wider than its words need */
function fittedGrid(board, area, type, {hasBareHeads, isTight = false}) {
  const rows = folded(board.rows);
  const frame = frameOf(area, type, Math.min(board.rows.length, MOST_ROWS), board.isCloseUp ? '' : board.kind);
  const wide = (area.right - area.left) / type;
  const isTall = frame.height >= TALL_EM * type;
  const needs = isTight ? neededEm(board) : {head: Infinity, notes: Infinity};
  const isBare = board.isCloseUp || (hasBareHeads && wide < 36);
  const head = {
    x: frame.disc + frame.r + 0.5 * type,
    room: (isBare ? 0 : Math.min(headEm(board, wide), needs.head)) * type,
  };
  const notes = {
    room: (board.notesEm ?? Math.min(notesEm(board, wide, isTall), needs.notes)) * type,
    x: 0,
  };
  notes.x = area.right - 0.5 * type - notes.room;
  const [left, right] = [head.x + head.room + 0.3 * type, notes.x - (notes.room ? 0.7 * type : 0)];
  const placed = board.kind === 'replicas' ? [] : columnsOf(board, {left, right}, type, {isTall, isTight});
  const columns = placed.filter(one => 'column' in one);
  return {
    ...{...frame, area, head, notes, isTall, columns},
    folds: placed.filter(one => 'counts' in one),
    free: {left, right: (columns[0]?.x ?? right) - 0.5 * type},
    rows: rows.map((one, i) => ({...one, y: frame.middles[i], height: frame.height})),
  };
}

/** The least room in which heads and notes lose no words. @param {Board} board */
function neededEm({rows, notes: title = ''}) {
  const widest = (/** @type {(string|undefined)[]} */ lines) =>
    Math.max(...lines.map(words => (words ? textWidth(words, 1) + 0.1 : 0)));
  const hasTimers = rows.some(({timer}) => timer !== undefined);
  return {
    head: Math.max(TWO_LINE_HEAD_EM, widest(rows.flatMap(row => [row.title, row.sub, row.brief]))),
    notes: Math.max(hasTimers ? TIMER_EM : 0, widest([title, ...rows.flatMap(({note}) => [note?.text, note?.sub])])),
  };
}

/** @param {Board} board @param {NonNullable<Board['whole']>} whole @param {Area} area @param {number} type */
function wholeGrid({rows, columns, notesEm = 0}, {nameEm, columnEm}, area, type) {
  const frame = frameOf(area, type, rows.length, '');
  const [left, width] = [area.left + (nameEm + 1.1) * type, columnEm * type];
  return {
    ...{...frame, area, isTall: true, disc: area.left + (0.6 + nameEm / 2) * type},
    head: {x: left, room: 0},
    notes: {x: area.right - (notesEm + 0.5) * type, room: (notesEm + 0.1) * type},
    columns: columns.map((column, i) => ({column, x: left + i * width, width})),
    folds: /** @type {Fold[]} */ ([]),
    free: {left, right: left},
    rows: rows.map((row, i) => ({
      row,
      others: /** @type {string[]} */ ([]),
      y: frame.middles[i],
      height: frame.height,
    })),
  };
}

/** A narrow log's heads hold a term, or the word that its rows give in its place. @param {Board} board @param {number} wide */
function headEm({kind, rows}, wide) {
  if (wide >= WIDE_EM) return 7.4;
  if (wide >= 30 && kind === 'lanes') return 6.6;
  return wide >= 30 || kind !== 'logs' ? 6.3 : rows.some(row => row.brief) ? 5.8 : 4.5;
}

/** Where space is short, only notes that are named or have a title stay, with room for lines that would be cut.
 * @param {Board} board @param {number} wide @param {boolean} isTall */
function notesEm({notes: title, areNotesNamed, rows}, wide, isTall) {
  if (title === undefined) return 0;
  if (wide >= WIDE_EM) return NOTES_EM;
  if (!title && !areNotesNamed) return 0;
  const usual = Math.min(NOTES_EM, 0.32 * wide);
  const needs = rows.map(({note: {text = '', sub = ''} = {}, timer}) => {
    const line = text || sub;
    const fits = (isTall && !(text && sub)) || (!areNotesNamed && fitClauses(line, 1, usual));
    return timer === undefined ? Math.min(textWidth(line, 1), fits ? usual : NOTES_EM, 0.45 * wide) : usual;
  });
  return Math.max(title ? usual : 0, ...needs);
}

/** Above nine, identical rows are one. The last row stands for all that are still left over. @param {Row[]} rows
 * @returns {{row: Row, others: string[]}[]} */
function folded(rows) {
  if (rows.length <= MOST_ROWS) return rows.map(row => ({row, others: []}));
  /** @type {Map<string, {row: Row, others: string[]}>} */ const kinds = new Map();
  for (const row of rows) {
    const key = JSON.stringify({...row, id: '', controls: '', timer: row.timer === undefined});
    if (kinds.has(key)) kinds.get(key)?.others.push(row.id);
    else kinds.set(key, {row, others: []});
  }
  const all = [...kinds.values()];
  if (all.length <= MOST_ROWS) return all;
  const [id, ...others] = all.splice(MOST_ROWS - 1).flatMap(one => [one.row.id, ...one.others]);
  return [...all, {row: {id, title: '…', cells: {}}, others}];
}

/** The columns that fit, and the folds that stand for the others. @param {Board} board @param {{left: number, right: number}} span
 * @param {number} type @param {{isTall: boolean, isTight: boolean}} options @returns {(Placed|Fold)[]} */
function columnsOf(board, {left, right}, type, options) {
  const besideLanes = Math.min((board.lanes?.columnsEm ?? 8.8) * type, (options.isTight ? 0.75 : 0.6) * (right - left));
  const room = board.kind === 'lanes' ? besideLanes : right - left;
  const share = Math.max((board.leastEm ?? 1.8) * type, Math.min(8 * type, room / board.columns.length));
  const all = board.columns.map(column => ({
    column,
    x: 0,
    width: board.isSqueezed ? share : Math.min(room, widthOf(column, board, type, options)),
  }));
  const placed = foldedColumns(board, all, room, type);
  const spare = room - placed.reduce((sum, {width}) => sum + width, 0);
  const count = placed.filter(one => 'column' in one).length;
  let x = board.kind === 'lanes' ? right - room : left;
  for (const one of placed) {
    if (board.kind !== 'logs' && 'column' in one)
      one.width = Math.max(one.width, Math.min(14 * type, one.width + spare / count));
    one.x = x;
    x += one.width;
  }
  return placed;
}

/** @param {Column} column @param {Board} board @param {number} type @param {{isTall: boolean, isTight: boolean}} options */
function widthOf({key, title, foot}, {rows, kind, isCloseUp}, type, {isTall, isTight}) {
  const cells = rows.flatMap(({cells: {[key]: cell}}) =>
    cell ? (isTall ? [cell.text, cell.sub ?? ''] : [cell.brief ?? cell.text]) : [],
  );
  const widest = Math.max(
    ...cells.map(words => textWidth(words, type) + (isTight ? 0.9 : 1.1) * type),
    ...[title, foot?.text ?? '', foot?.sub ?? ''].map(words => textWidth(words, type) + 0.4 * type),
  );
  const leastEm = isTight ? 2.4 : isCloseUp ? 4 : 4.8;
  return Math.min((kind === 'logs' ? 13 : 18) * type, Math.max(leastEm * type, widest));
}
