/** Nothing that a node holds disappears from a board of logs or ballots: in every view, each of its cells is drawn with its
 * value, or counted by a fold in its row, or the row says where its log ends. So a value leaves the picture only when it leaves the node. */

import {boardShapes} from '../../../static/js/figure/board/draw.js';
import {divide} from '../../../static/js/figure/board/parts.js';

const STAGES = {
  laptop: {w: 1366, h: 456, top: 50, type: 16},
  phone: {w: 390, h: 530, top: 34, type: 13},
  wall: {w: 1920, h: 760, top: 20, type: 27},
};

/** A lesson that speaks of the oldest column pushes the newest ones out. */
const namingFirst = board => ({...board, columns: board.columns.map((column, i) => ({...column, named: !i}))});

/** The board as Details and a lesson show it, each with its area. */
function viewsOf(board, stage) {
  const count = board.rows.length;
  const usual = divide(stage, count, 'board').board;
  return [
    ['Details', board, usual],
    ['a lesson', namingFirst(board), usual],
  ];
}

const wordsIn = ([tag, , ...children]) => (tag === 'text' ? children : children.filter(Array.isArray).flatMap(wordsIn));

/** The cells and folds among some shapes. */
function marksIn(shapes, column = '') {
  return shapes.filter(Array.isArray).flatMap(shape => {
    const [, {class: look = '', 'data-key': key = column, 'data-label-of': id}, ...children] = shape;
    const looks = look.split(' ');
    const isMark = looks.includes('board-cell') || looks.includes('board-fold');
    return isMark ? [{id, key, looks, words: wordsIn(shape)[0] ?? ''}] : marksIn(children, key);
  });
}

/** A value that is too long for its cell keeps its beginning. */
const says = ({text, brief = text}, words) =>
  Boolean(words) && [text, brief].some(it => words.startsWith(it) || it.startsWith(words.split('…')[0]));

function lossesInRow({id, cells, status}, marks, saysItsEnd) {
  const blocks = marks.filter(({key}) => cells[key]?.isCompacted);
  const isInBlock = (key, cell) => cell.isCompacted && blocks.length > 0 && key !== blocks[0].key;
  const held = Object.entries(cells).filter(([key, cell]) => cell.look !== 'none' && !isInBlock(key, cell));
  const drawn = held.flatMap(([key, cell]) => marks.filter(it => it.key === key).map(mark => ({...mark, cell})));
  const folded = marks.reduce((sum, {looks, words}) => sum + (looks.includes('board-fold') ? Number(words) : 0), 0);
  return [
    marks.filter(({words}) => /^(snapshot|checkpoint)/.test(words)).length > 1 && `the snapshot of ${id} is in pieces`,
    drawn.length + folded < held.length && !saysItsEnd && `cells of ${id} are gone without a mark`,
    drawn.some(({cell, words}) => cell.text && !says(cell, words)) && `a cell of ${id} does not say what it holds`,
    drawn.some(({looks}) => looks.includes('down') !== (status === 'crashed')) && `the disk of ${id} has the wrong colour`,
  ].filter(Boolean);
}

/** The first round of a transaction is drawn, or a mark says that it has given way. */
function lossesInLanes(board, i18n) {
  const [first] = board.lanes?.rounds ?? [];
  if (!Object.keys(first?.out ?? {}).length) return [];
  return Object.entries(STAGES).flatMap(([size, stage]) => {
    const {shapes} = boardShapes(board, divide(stage, board.rows.length, 'board').board, stage.type, i18n);
    const drawn = JSON.stringify(shapes);
    return drawn.includes(`"${first.key} out `) || drawn.includes('"key":"fold"') ? [] : `${size}: a round is gone without a mark`;
  });
}

/** @param {any} board as the lens gives it to a stage @param {any} complete the same with all positions of long logs
 * @returns {string[]} */
export function lossesOn(board, complete, ctx) {
  if (board.kind === 'lanes') return lossesInLanes(board, ctx.i18n);
  if (board.kind !== 'logs' && board.kind !== 'ballots') return [];
  return Object.entries(STAGES).flatMap(([size, stage]) =>
    viewsOf(board, stage).flatMap(([name, shown, area]) => {
      const {shapes, grid} = boardShapes(shown, area, stage.type, ctx.i18n);
      const marks = marksIn(shapes);
      const ends = shapes.find(shape => shape[1].class === 'board-earlier').slice(2);
      const saysItsEnd = i => ends.some(([, {y}]) => y === grid.rows[i].y);
      const losses = complete.rows.flatMap((row, i) => lossesInRow(row, marks.filter(({id}) => id === row.id), saysItsEnd(i)));
      return losses.map(loss => `${size}, ${name}: ${loss}`);
    }),
  );
}
