/** The board of replicas: apples for what each one holds, marks for the write's and the read's replicas, and the controls. */

import {fitClauses, textWidth} from '../../core/widths.js';
import {appleShape} from './apples.js';
import {lineShapes} from './shapes.js';

/** @import {Board, BoardCell, Column, Control} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */
/** `y` is the middle. @typedef {{x: number, y: number, width: number, height: number}} Place */

/** The least side of something to press. */
const TARGET_PX = 24;
const MOST_APPLES = 3;

/** It lays out its own columns, none of which can give way. @param {Board} board @param {Grid} grid */
export function quorumColumns({columns}, {type, card, free}) {
  const left = free.left - type / 2;
  const whole = card.right - 4 - left;
  const hasControls = columns.some(({controls}) => controls?.length);
  const least = hasControls ? Math.max(3 * type + 2 * TARGET_PX, 6.4 * type) : 4 * type;
  const width = Math.min(9.6 * type, Math.max(whole < 30 * type ? 0 : 0.29 * whole, least));
  const quorums = columns.slice(1).map((column, i) => ({column, x: left + whole - (2 - i) * width, width}));
  return [{column: columns[0], x: left, width: whole - quorums.length * width}, ...quorums];
}

/** @param {Board} board @param {Grid} grid @returns {Shape[]} */
export function replicaShapes(board, grid) {
  const {remark} = board;
  const {type, card, top} = grid;
  const [holds, ...quorums] = quorumColumns(board, grid);
  const heads = [holds, ...quorums].flatMap(({column, ...span}) =>
    headShapes(column, {...span, y: top, height: 1.6 * type}, type),
  );
  const rows = grid.rows.flatMap(({row: {cells, controls = {}, id}, y, height}) => {
    const band = box({x: holds.x, y, width: card.right - 4 - holds.x, height: height - 4});
    return /** @type {Shape[]} */ ([
      ['rect', {key: `band ${id}`, class: cells.w && cells.r ? 'band lit' : 'band', ...band, rx: 8}],
      ...quorums.flatMap(({column: {key}, x, width}) =>
        quorumShapes(`${key} ${id}`, cells[key], controls[key], {x, y, width, height}, type),
      ),
    ]);
  });
  const held = grid.rows.flatMap(({row: {cells, id}, y, height}) =>
    cells.holds ? [heldShape(id, cells.holds, {...holds, y, height}, type)] : [],
  );
  const bands = [holds, ...quorums].map(({column: {key}, x, width}) => {
    const band = {
      class: 'band',
      x: x + 3,
      y: top - 0.8 * type,
      width: width - 6,
      height: grid.bottom - top + type,
      rx: 8,
    };
    const cells = key === 'holds' ? held : [];
    return /** @type {Shape} */ ([
      'g',
      {key: `column ${key}`, class: 'column', 'data-key': key},
      ['rect', band],
      ...cells,
    ]);
  });
  const said = {text: '', ...remark, sub: grid.feet > 1 ? remark?.sub : ''};
  const y = (grid.bottom + card.bottom) / 2;
  const foot = lineShapes(said, {x: (card.left + card.right) / 2, y, room: card.right - card.left - type / 2, type});
  return [...heads, ...rows, ...bands, ['g', {key: 'remark', class: 'board-remark'}, ...foot]];
}

/** @param {Place} place */
const box = ({x, y, width, height}) => ({x, y: y - height / 2, width, height});

/** @param {number} type */
const sized = (type, anchor = 'middle') => ({'font-size': type, 'text-anchor': anchor});

/** A column's title, between its controls. @param {Column} column @param {Place} place @param {number} type @returns {Shape[]} */
function headShapes({key, title, short = title, controls = []}, {x, y, width, height}, type) {
  const middle = x + width / 2;
  if (key === 'holds')
    return [
      [
        'text',
        {key, class: 'strong', ...sized(type, 'start'), x: x + type / 2, y},
        textWidth(title, type) <= width - type / 2 ? title : short,
      ],
    ];
  const side = Math.max(TARGET_PX, Math.min(height, (width - textWidth(title, type)) / 2 - 4));
  const away = Math.min(width / 2 - side - 1, textWidth(title, type) / 2 + type / 2);
  return [
    ['text', {key, class: `strong level-${key}`, ...sized(type), x: middle, y}, title],
    ...controls.map((one, i) =>
      controlShape(
        `${key} ${one.text}`,
        one,
        {x: i ? middle + away : middle - away - side, y, width: side, height: side},
        type,
      ),
    ),
  ];
}

/** @param {string} id @param {BoardCell} cell @param {Place} place @param {number} type @returns {Shape} */
function heldShape(id, {text: value, sub = '', apples = []}, {x, y, width, height}, type) {
  const shown = apples.slice(0, MOST_APPLES);
  const size = Math.min(height * 0.72, 2.6 * type, width / 4.5);
  const left = x + type / 2 + (shown.length && size * (0.4 + 0.6 * shown.length) + type / 3);
  const room = x + width - left;
  const isOneLine = Boolean(value && sub) && height < 2.4 * type;
  const isTight = isOneLine && !fitClauses(sub, type, room - textWidth(value, type) - type / 3);
  const text = isTight ? value.replace(' = ', '=') : value;
  const indent = isOneLine ? textWidth(text, type) + type / 3 : 0;
  const brief = fitClauses(sub, type, room - indent) || (indent ? '' : sub);
  const words = Math.max(textWidth(text, type), indent + textWidth(brief, type));
  const place = {x: left, y, room, type, anchor: 'start'};
  const outline = box({x, y, width: Math.min(width, left - x + words + type), height: height - 6});
  return [
    'g',
    {key: `holds ${id} ${text}`, class: 'board-cell held none', 'data-label-of': id},
    ['rect', {...outline, rx: 8}],
    ...shown.map((kind, i) => appleShape(kind, x + type / 2 + size * (0.5 + 0.6 * i), y + size / 20, size / 22)),
    ...lineShapes({text, sub: indent ? '' : brief}, place),
    ...lineShapes({text: '', sub: indent ? brief : ''}, {...place, x: left + indent}),
  ];
}

/** A row's mark in the column of W or of R, with words where they fit, and its button.
 * @param {string} key @param {BoardCell|undefined} cell @param {Control|undefined} control @param {Place} place
 * @param {number} type @returns {Shape[]} */
function quorumShapes(key, cell, control, {x, y, width, height}, type) {
  const side = Math.min(height - 4, 1.75 * type);
  const wide = control && height >= TARGET_PX ? Math.min(4.6 * type, width - side - 10) : 0;
  const words = !wide && cell && textWidth(cell.text, type) + side + 10 <= width ? textWidth(cell.text, type) + 6 : 0;
  const left = x + Math.max(2, (width - side - (wide ? wide + type / 2 : words)) / 2);
  /** @type {Shape[]} */ const shapes = [];
  if (cell)
    shapes.push([
      'g',
      {key: `mark ${key}`, class: `board-note took-part level-${key[0]}`},
      ['rect', {...box({x: left, y, width: side, height: side}), rx: side / 2}],
      ['text', {class: 'strong letter', ...sized(type), x: left + side / 2, y}, key[0].toUpperCase()],
      words ? ['text', {x: left + side + 6, y, ...sized(type, 'start')}, cell.text] : null,
    ]);
  if (control && wide) {
    const place = {
      x: Math.min(left + side + type / 2, x + width - wide - 2),
      y,
      width: wide,
      height: Math.max(TARGET_PX, side),
    };
    shapes.push(
      controlShape(key, textWidth(control.text, type) <= wide ? control : {...control, text: '▶'}, place, type),
    );
  }
  return shapes;
}

/** @param {string} key @param {Control} control @param {Place} place @param {number} type @returns {Shape} */
const controlShape = (key, {text, name, move, on}, place, type) => [
  'g',
  {
    key: `control ${key}`,
    class: on ? 'board-control on' : 'board-control',
    role: 'button',
    tabindex: 0,
    'aria-label': name,
    'aria-disabled': String(!move),
    'data-action': 'board.play',
    'data-target': JSON.stringify(move),
  },
  ['title', {}, name],
  ['rect', {...box(place), rx: 8}],
  ['text', {...sized(type), x: place.x + place.width / 2, y: place.y}, text],
];
