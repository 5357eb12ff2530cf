/** The board of replicas: apples for what each one holds, marks for the write's and the read's replicas, and the controls. */

import {fitText, textWidth} from '../../core/widths.js';
import {appleShape} from '../stage/apples.js';

/** @import {Board, BoardCell, Column, Control} from '../../lenses/boards/types.js' */
/** @import {Shape} from './shapes.js' */
/** `y` is the middle. @typedef {{x: number, y: number, width: number, height: number}} Place */

/** The least side of something to press. */
const TARGET_PX = 24;
const MOST_APPLES = 3;

/** @param {Board} board @param {import('./grid.js').Grid} grid @returns {Shape[]} */
export function replicaShapes(board, grid) {
  const {type} = grid;
  const [holds, ...quorums] = grid.columns;
  const heads = grid.columns.flatMap(({column, x, width}) =>
    headShapes(column, {x, width, y: grid.top, height: Math.max(TARGET_PX, 1.7 * type)}, type),
  );
  const rows = grid.rows.flatMap(({row: {cells, controls = {}, id}, y, height}) => {
    const whole = {x: holds.x, y, width: quorums[1].x + quorums[1].width - holds.x, height: height - 4};
    /** @type {Shape} */ const band = ['rect', {key: `overlap ${id}`, class: 'overlap', ...box(whole), rx: 8}];
    return [
      ...(cells.w && cells.r ? [band] : []),
      ...(cells.holds ? [heldShape(id, cells.holds, {x: holds.x, width: holds.width, y, height}, type)] : []),
      ...quorums.flatMap(({column: {key}, x, width}) =>
        quorumShapes(`${key} ${id}`, cells[key], controls[key], {x, y, width, height}, type),
      ),
    ];
  });
  return [...heads, ...rows];
}

/** @param {Place} place */
const box = ({x, y, width, height}) => ({x, y: y - height / 2, width, height});

/** A column's title, between its controls. @param {Column} column @param {Place} place @param {number} type @returns {Shape[]} */
function headShapes({key, title, controls = []}, {x, y, width, height}, type) {
  const middle = x + width / 2;
  if (key === 'holds') return [['text', {key, class: 'strong', x: x + type / 2, y}, fitText(title, type, width - type / 2)]];
  const side = Math.max(TARGET_PX, Math.min(height, (width - textWidth(title, type)) / 2 - 4));
  const away = Math.min(width / 2 - side - 1, textWidth(title, type) / 2 + type / 2);
  return [
    ['text', {key, class: `strong middle level-${key}`, x: middle, y}, title],
    ...controls.map((one, i) =>
      controlShape(`${key} ${one.text}`, one, {x: i ? middle + away : middle - away - side, y, width: side, height: side}),
    ),
  ];
}

/** @param {string} id @param {BoardCell} cell @param {Place} place @param {number} type @returns {Shape} */
function heldShape(id, {text, sub, apples = []}, {x, y, width, height}, type) {
  const shown = apples.slice(0, MOST_APPLES);
  const size = Math.min(height * 0.72, 2.6 * type, width / 4.5);
  const left = x + type / 2 + size * (0.4 + 0.6 * shown.length) + type / 3;
  const room = x + width - left;
  return [
    'g',
    {key: `holds ${id} ${text}`, class: 'board-cell held'},
    ...shown.map((kind, i) => appleShape(kind, x + type / 2 + size * (0.5 + 0.6 * i), y + size / 20, size / 22)),
    ...lines(fitText(text, type, room), sub, {x: left, y, width: room, height}, type),
  ];
}

/** Where the second line is too long, only its part before the comma is shown.
 * @param {string} text @param {string|undefined} sub @param {Place} place @param {number} type @returns {Shape[]} */
function lines(text, sub, {x, y, width, height}, type) {
  if (!sub || height < 2.4 * type) return [['text', {x, y, class: 'strong'}, text]];
  const brief = textWidth(sub, type) > width ? sub.split(/[,，]/)[0] : sub;
  return [
    ['text', {x, y: y - 0.6 * type, class: 'strong'}, text],
    ['text', {x, y: y + 0.6 * type, class: 'faint'}, fitText(brief, type, width)],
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
      ['text', {class: 'middle strong letter', x: left + side / 2, y}, key[0].toUpperCase()],
      ...(words ? lines(cell.text, cell.sub, {x: left + side + 6, y, width: words, height}, type) : []),
    ]);
  if (control && wide) {
    const place = {x: Math.min(left + side + type / 2, x + width - wide - 2), y, width: wide, height: Math.max(TARGET_PX, side)};
    shapes.push(controlShape(key, {...control, text: fitText(control.text, type, wide)}, place));
  }
  return shapes;
}

/** @param {string} key @param {Control} control @param {Place} place @returns {Shape} */
const controlShape = (key, {text, name, move, on}, place) => [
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
  ['text', {class: 'middle', x: place.x + place.width / 2, y: place.y}, text],
];
