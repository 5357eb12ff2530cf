/** The shapes of a board's columns, of the notes at the end of its rows, and of what stands under them. */

import {fitClauses, fitText, textWidth} from '../../core/widths.js';
import {endsEarlier} from './folds.js';
import {lineShapes} from './shapes.js';

/** @import {Board, BoardCell} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */

/** From a cell's border to its frame. */
const FRAME_PX = 3;

/** @param {import('../../lenses/shared/boards/types.js').Row & {status?: string}} row */
const isCrashed = ({status}) => status === 'crashed';

/** Each column is a group, so that it slides as a whole. @param {Grid} grid @param {Board} board @returns {Shape[]} */
export function columnShapes(grid, {kind, isCloseUp}) {
  const hasDisks = kind === 'logs' || kind === 'ballots';
  const {type, card, top, foot, bottom} = grid;
  return grid.columns.map(({column, x, width}, i) => {
    const place = {x: width / 2, room: width - 0.3 * type, type};
    const said = column.foot && fittingFoot(column.foot, place.room, grid);
    const end = said ? foot + (said.sub ? 1.95 : 0.72) * type : bottom + 1; // above the words that are not its own
    const from = Math.max(card.top + 4, top - 0.9 * type); // under what spans the columns
    const band = {y: from, width, height: end - from, rx: 0.5 * type};
    const fitting = column.short && textWidth(column.title, type) > place.room ? column.short : column.title;
    const title = isCloseUp && column.title === grid.columns[i - 1]?.column.title ? '' : fitting;
    return [
      'g',
      {
        key: column.key,
        class: 'column',
        'data-key': column.key,
        'data-title': column.title,
        transform: `translate(${x} 0)`,
      },
      ['rect', {...band, class: column.lit ? 'band lit' : 'band'}],
      ['g', {}, ...lineShapes({text: title, tone: 'muted'}, {...place, y: top})],
      ['g', {}, ...(said ? lineShapes(said, {...place, y: foot + (said.sub ? 0.6 * type : 0)}) : [])],
      [
        'g',
        {},
        ...grid.rows.map(({row, y}) => {
          const span = spanOf(row, grid.columns, i);
          return (
            span &&
            cellShape(row.id, row.cells[column.key], {...span, y}, grid, {
              isCloseUp,
              isDown: hasDisks && isCrashed(row),
            })
          );
        }),
      ],
    ];
  });
}

/** @param {import('../../lenses/shared/boards/types.js').Note} foot @param {number} room @param {Grid} grid */
const fittingFoot = (foot, room, {type, feet}) => ({
  ...foot,
  text: foot.short && textWidth(foot.text, type) > room ? foot.short : foot.text,
  sub: feet > 1 ? foot.sub : '',
});

/** Where a row's cell stands in a column, if it has one. A snapshot is drawn in its last column, and reaches back over the others.
 * @param {import('../../lenses/shared/boards/types.js').Row} row @param {Grid['columns']} columns @param {number} i */
function spanOf({cells}, columns, i) {
  const isCompacted = (/** @type {number} */ at) => cells[columns[at]?.column.key]?.isCompacted;
  if (!cells[columns[i].column.key] || (isCompacted(i) && isCompacted(i + 1))) return null;
  let first = i;
  while (isCompacted(first) && isCompacted(first - 1)) first--;
  const x = columns[first].x - columns[i].x;
  return {x, width: columns[i].width - x};
}

/** A cell's one line. Where that is too long, the command is cut and not the term behind it, which its colour stands for.
 * @param {BoardCell} cell @param {number} room @param {number} type */
export function briefOf({text, brief = text}, room, type) {
  const term = brief.startsWith(`${text} · `) ? brief.slice(text.length) : '';
  const left = room - textWidth(term, type);
  if (!term || textWidth(brief, type) <= room) return brief;
  return left > 2 * type ? fitText(text, type, left - 1) + term : term.slice(' · '.length);
}

/** @param {string} id @param {BoardCell} cell @param {{x: number, y: number, width: number}} place @param {Grid} grid
 * @param {{isCloseUp?: boolean, isDown: boolean}} options isDown: it is on the disk of a crashed node @returns {Shape} */
function cellShape(id, cell, {x, y, width}, {type, height: row, isTall}, {isCloseUp, isDown}) {
  const height = Math.min(row - 0.25 * type, (isCloseUp && !cell.sub ? 2.4 : 3.1) * type);
  const room = width - (cell.short ? 0.55 : 0.8) * type;
  const fitting = (words = '') => (cell.short && textWidth(words, type) > room ? '' : words);
  const text = fitting(isTall ? cell.text : briefOf(cell, room, type)) || (cell.short ?? '');
  const sub = isTall ? fitting(cell.sub) : '';
  const words = {text: fitText(text, type, room), sub}; // a value without its last clause would be another value
  const colour = cell.colour || 'era-0';
  const hue = `var(--${colour})`; // as attributes: the pages' policy allows no inline styles
  const states = {
    lit: cell.lit,
    pale: colour.startsWith('era-'),
    faded: cell.isFaded,
    down: isDown,
  };
  const look = [
    'board-cell moves',
    cell.look,
    ...Object.entries(states).flatMap(([name, is]) => (is ? name : [])),
  ].join(' ');
  const box = {x: x + 0.2 * type, y: y - height / 2, width: width - 0.4 * type, height, rx: 0.45 * type};
  return [
    'g',
    {key: `${id} ${cell.text} ${cell.sub}`, class: look, 'data-label-of': id},
    ['rect', {...box, fill: hue, stroke: hue}],
    ...lineShapes({...words, ink: cell.ink}, {x: x + width / 2, y, room, type}),
    cell.look === 'dashed' || cell.look === 'doomed' ? frameShape(box) : null,
  ];
}

/** Dashes have a meaning, so a dashed cell stands out by a frame around them, and not by heavier ones.
 * @param {{x: number, y: number, width: number, height: number, rx: number}} box @returns {Shape} */
function frameShape({x, y, width, height, rx}) {
  const [r, across, down] = [rx + FRAME_PX, width - 2 * rx, height - 2 * rx].map(Math.round);
  const turn = (/** @type {number} */ dx, /** @type {number} */ dy) => `a${r} ${r} 0 0 1 ${dx * r} ${dy * r}`;
  const sides = `h${across}${turn(1, 1)}v${down}${turn(-1, 1)}h${-across}${turn(-1, -1)}v${-down}${turn(1, -1)}`;
  return ['path', {class: 'frame', d: `M${x + width / 2 - across / 2} ${y + height / 2 - down / 2 - r}${sides}`}];
}

/** A row says where its log ends if that is before the columns shown. @param {Grid} grid @returns {Shape[]} */
export function earlierShapes({rows, columns, folds, notes, card, type, height}) {
  return rows.flatMap(({row, y}) => {
    if (!row.earlier || !endsEarlier(row, columns)) return [];
    const x = Math.min(columns[0].x, folds[0]?.x ?? Infinity) + 0.3 * type;
    const inset = row.isApart ? 0.5 * type : 0;
    const isLong = textWidth(row.earlier, type) > notes.x - x - 2 * inset;
    const end =
      isLong && !row.note?.text && !row.note?.sub && row.timer === undefined ? card.right - 0.5 * type : notes.x;
    const room = end - x - 2 * inset;
    const sub = row.earlierShort && textWidth(row.earlier, type) > room ? row.earlierShort : row.earlier;
    const words = lineShapes({text: '', sub}, {x: x + inset, y, room, type, anchor: 'start'});
    const tall = Math.min(height - 0.25 * type, 2.2 * type);
    const panel = {x: x - 0.3 * type, y: y - tall / 2, width: end - x - 0.2 * type, height: tall, rx: 0.45 * type};
    return row.isApart ? [/** @type {Shape} */ (['g', {class: 'apart'}, ['rect', panel], ...words])] : words;
  });
}

/** @param {Board} board @param {Grid} grid @returns {Shape[]} */
export function noteShapes({notes: title = ''}, {notes: {x, room}, rows, top, type, isTall}) {
  if (!room) return [];
  const place = {x, room, type, anchor: 'start'};
  /** @type {Shape[]} */
  const notes = rows.flatMap(({row: {id, note, timer}, y}) => {
    if (!note) return timer === undefined ? [] : [timerShape(id, timer, {x, y, room, type})];
    const hasRoom = !note.text || (isTall && textWidth(note.sub ?? '', type) < 1.07 * room);
    const lines = lineShapes({...note, sub: hasRoom ? note.sub : ''}, {...place, y, isTall});
    return [['g', {key: `${id} ${note.text}`, class: 'board-note', 'data-label-of': id}, ...lines]];
  });
  return [['g', {key: 'title'}, ...lineShapes({text: title, tone: 'muted'}, {...place, y: top})], ...notes];
}

/** @param {string} id @param {number} part @param {{x: number, y: number, room: number, type: number}} place @returns {Shape} */
function timerShape(id, part, {x, y, room, type}) {
  const bar = {x, y: y - 0.3 * type, height: 0.6 * type, rx: 0.3 * type};
  return [
    'g',
    {key: `${id} timer`, class: 'board-timer', 'data-label-of': id},
    ['rect', {...bar, width: 0.9 * room}],
    ['rect', {...bar, width: Math.round(0.9 * room * Math.max(0, part)), class: 'run'}],
  ];
}

/** The line at `x`. It goes around entries that can never be committed. @param {Grid} grid @param {number} x
 * @param {number} end its lower end @returns {Shape} */
function ruleShape({rows, columns, middles, height}, x, end) {
  const top = middles[0] - height / 2;
  const offsets = rows.map(({row}) => {
    const doomed = columns.find(({column}) => row?.cells[column.key]?.look === 'doomed');
    return Math.min(0, (doomed?.x ?? x) - x);
  });
  if (!offsets.some(Boolean)) return ['line', {class: 'board-line', y1: top, y2: end}];
  const steps = rows.map(({y}, i) => `H${offsets[i]}V${y + height / 2}`).join('');
  return ['path', {class: 'board-line', fill: 'none', d: `M${offsets[0]} ${top}${steps}H0V${end}`}];
}

/** The line behind what is committed, with its word where that has room, and the remark, which gives way to the
 * columns' feet, and to that word if it is grey. @param {Board} board @param {Grid} grid
 * @returns {(Shape|null)[]} */
export function footShapes({line, remark}, grid) {
  const {columns, folds, card, foot, feet, type, bottom} = grid;
  const left = card.left + 0.6 * type;
  const right = card.right - 0.6 * type;
  const hasLogEnds = grid.rows.some(({row}) => endsEarlier(row, columns)); // whose words stand over the folds
  const after =
    columns.find(({column}) => column.key === line?.after) ??
    folds.find(({last}) => line && !hasLogEnds && last === line.after);
  const x = after ? after.x + after.width : 0;
  const whole = [remark?.text, remark?.sub].filter(Boolean).join(' ');
  const taken = Math.max(left, x, ...columns.map(one => (one.column.foot ? one.x + one.width : 0)));
  const short = remark?.short ?? (remark?.isKey ? remark.text : whole);
  const words = right - textWidth(whole, type) < taken && (remark?.isKey || feet === 1) ? short : whole;
  const from = right - textWidth(words, type);
  const isCovered = columns.some(
    ({column, ...at}) => column.foot && feet <= (column.foot.sub ? 2 : 1) && at.x + at.width > from,
  );
  const said = isCovered || (remark?.tone === 'muted' && from < Math.max(left, x)) ? '' : words;
  const isFree = line && (!said || from > x) && !columns.some(one => one.column.foot && one.x < x);
  const forms = isFree ? [line.text, line.text.replace('← ', '')] : [];
  const word = forms.map(one => fitClauses(one, type, x - left - 0.5 * type)).find(Boolean) ?? '';
  const place = {y: foot, type, anchor: 'end'};
  const last = {...place, x: right, y: foot + (feet - 1) * 1.25 * type, room: right - left};
  /** @type {Shape} */
  const rule = [
    'g',
    {class: 'column', transform: `translate(${x} 0)`},
    ruleShape(grid, x, bottom + (word ? 1.2 * type : 0)),
    ...lineShapes({text: word, tone: 'good'}, {...place, x: -0.5 * type, room: x - left}),
  ];
  return [
    after ? rule : null,
    ['g', {class: 'board-remark'}, ...lineShapes({text: said, tone: remark?.tone, ink: remark?.ink}, last)],
  ];
}
