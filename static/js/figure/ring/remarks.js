/** Builds the labels under a server's cells: a verdict, a note, a discarded entry, an entry's term, and an account's coins. */

import {cellShapes} from './cell.js';
import {boxAround, gapBetween} from './geometry.js';
import {at, circle, coin, group, padlock, rectangle, stroke} from './marks.js';
import {around, insideRing} from './placing.js';
import {struckOut} from './roles.js';
import {drawnCells} from './rows.js';
import {BOLD, fitted, LINE_EM, REGULAR, SEMIBOLD, textShape, widthOf} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Cell, Coin} from '../../lenses/shared/shelf-types.js' */
/** @import {Label} from './placing.js' */
/** @import {Layout, Point, Seat, Server, Shot, Sizes} from './types.js' */
/** A label's size and shapes, without its position. @typedef {Pick<Label, 'kind'|'width'|'height'|'shapes'|'tone'>} Remark */

const ORIGIN = {x: 0, y: 0};

/** @param {string} kind @param {string} words @param {{size: number, tone: string, weight: number}} type @param {number} room
 * @returns {Remark} */
function lineRemark(kind, words, type, room) {
  const text = fitted(words, room, {...type, least: 0.9 * type.size});
  const shapes = [textShape(text.words, {...type, size: text.size})];
  return {kind, width: text.width + 4, height: LINE_EM * text.size, shapes};
}

/** @param {Cell} cell @param {Layout} layout @returns {Remark} */
function verdictRemark({verdict = '', tone = 'good'}, {sizes, isLined}) {
  if (isLined) return lineRemark('verdict', verdict, {size: sizes.labelType, tone, weight: BOLD}, sizes.shelfWidth);
  const size = 1.08 * sizes.valueType;
  const [width, height] = [widthOf(verdict, size, BOLD) + 1.1 * size, 1.36 * size];
  const pill = rectangle(boxAround(ORIGIN, width, height), height / 2, `solid tone-${tone}`);
  const shapes = [pill, textShape(verdict, {y: -0.5, size, tone: 'inverse', weight: BOLD})];
  return {kind: 'verdict', width, height, shapes, tone};
}

/** Returns the label for an entry that a server has discarded: a word such as “lost”, and the entry itself.
 * @param {NonNullable<Cell['discarded']>} entry @param {number} cellWidth @param {Layout} layout @returns {Remark} */
function discardedRemark({text, tone, why}, cellWidth, {sizes, isLined}) {
  const size = isLined ? sizes.labelType : sizes.valueType;
  const cellHeight = 0.84 * sizes.cellHeight;
  const short = fitted(text, 1.5 * cellWidth, {size, least: size, weight: SEMIBOLD});
  const entryWidth = isLined ? short.width + 4 : cellWidth;
  const width = widthOf(why, size, BOLD) + 1.5 * sizes.gap + entryWidth;
  const [dx, dy] = [cellWidth / 2 - sizes.gap, 0.3 * cellHeight];
  const entry = isLined
    ? struckOut(short.words, size, tone)
    : [
        ...cellShapes({key: '', text, tone, look: 'dashed'}, cellWidth, {...sizes, cellHeight}),
        stroke(`M${-dx} ${dy}L${dx} ${-dy}`, 'bad', 1.8),
      ];
  const shapes = [
    textShape(why, {x: -width / 2, size, tone: 'bad', weight: BOLD, anchor: 'start'}),
    at({x: (width - entryWidth) / 2, y: 0}, [group({class: 'falls'}, entry)], 1, isLined ? 0 : 5),
  ];
  return {kind: 'discarded', width, height: isLined ? LINE_EM * size : cellHeight + 2 * sizes.gap, shapes};
}

/** Yields positions to try for a label: under its cell, further down, to either side, and then elsewhere near its server.
 * Positions nearer to another server are skipped, because the label would seem to belong to that server.
 * @param {Remark} remark @param {number} x @param {Seat} seat @param {Layout} layout */
function* placesUnder({width, height, tone}, x, seat, layout) {
  const {seats, sizes, isLined} = layout;
  const y = seat.card.bottom + height / 2 + (tone ? sizes.gap + 4 : 1);
  yield {x, y};
  if (!isLined) yield {x, y: seat.card.bottom + height / 2 + 1.4 * sizes.labelType};
  const shares = [0.25, 0.5, 0.75, 1, ...(isLined ? [1.25, 1.5, 1.75, 2] : [])];
  for (const share of shares) for (const side of [1, -1]) yield {x: x + side * share * width, y};
  if (isLined) {
    for (const down of [0, 1, -1])
      for (let left = seat.card.right + 3 * sizes.gap; left < seat.role.x + seat.role.room; left += 3 * sizes.gap)
        yield {x: left + width / 2, y: seat.y + 0.95 * down * height};
    yield {x: seat.x - 1.5 * seat.r - width / 2, y: seat.y};
    return;
  }
  /** @type {Point[]} */ const besideRole = [];
  for (const point of around({x, y: seat.card.top}, 0.6 * sizes.labelType, 14)) {
    const box = boxAround(point, width, height);
    const gapTo = (/** @type {Seat} */ it) =>
      Math.min(gapBetween(box, it.card), gapBetween(box, boxAround(it, 2 * it.r)));
    const isOwn = Object.values(seats).every(other => other === seat || gapTo(other) > 2 * gapTo(seat));
    if (!isOwn || gapTo(seat) >= sizes.labelType) continue;
    if (Math.abs(point.y - seat.role.y) < height) besideRole.push(point);
    else yield point;
  }
  yield* insideRing(seat, width, height, layout);
  yield* besideRole; // there, the label and the role read as one phrase
}

/** Returns the labels for the verdicts and notes in one server's cells. Of its discarded entries, only the write at stake or
 * else the first gets a label, because more would crowd the picture.
 * @param {Server} server @param {Shot} shot @param {Layout} layout @returns {Label[]} */
export function remarkLabels({id, shelf}, {shelves}, layout) {
  const {seats, sizes, isLined} = layout;
  const seat = seats[id];
  const cells = drawnCells(shelf, seat, isLined);
  const emptied = cells.findLast(it => it.discarded && it.discarded.tone !== 'muted') ?? cells.find(it => it.discarded);
  return cells.flatMap(cell => {
    const place = seat.cells[cell.key];
    const noteType = {size: isLined ? sizes.labelType : sizes.roleType, tone: 'ink', weight: BOLD};
    /** @type {Remark[]} */ const remarks = [];
    if (cell.note) remarks.push(lineRemark('note', cell.note, noteType, sizes.shelfWidth));
    if (cell.verdict && !(isLined && shelves.committed)) remarks.push(verdictRemark(cell, layout));
    if (cell.discarded && cell === emptied) remarks.push(discardedRemark(cell.discarded, place.width, layout));
    return remarks.map(remark => {
      const x = remark.kind === 'discarded' ? place.x - (remark.width - place.width) / 2 : place.x;
      const points = {x: place.x, y: seat.card.bottom};
      return {...remark, key: `${remark.kind} ${id} ${cell.key}`, points, places: placesUnder(remark, x, seat, layout)};
    });
  });
}

/** Returns the small labels under a server's cells, such as “term 2”. A label that does not fit there is left out,
 * and so is one beside a note, with which it would read as one phrase.
 * @param {Server} server @param {Layout} layout @returns {Label[]} */
export function footLabels({id, shelf, status}, {seats, sizes, isLined}) {
  const type = {size: sizes.labelType, tone: status === 'crashed' ? 'crashed' : 'muted', weight: REGULAR};
  return drawnCells(shelf, seats[id], isLined).flatMap(({key, foot}, i, cells) => {
    if (!foot || (!isLined && (cells[i - 1]?.note || cells[i + 1]?.note))) return [];
    const {x} = seats[id].cells[key];
    const remark = lineRemark('foot', foot, type, sizes.shelfWidth);
    const y = seats[id].card.bottom + remark.height / 2;
    return [{...remark, key: `foot ${id} ${key}`, places: [0, 1, -1].map(side => ({x: x + side * 2 * sizes.gap, y}))}];
  });
}

/** @param {Coin} look @param {number} r @returns {Shape[]} */
function coinShapes(look, r) {
  if (look === 'due') return [circle(r, 'dashed tone-muted')];
  if (look === 'missing')
    return [circle(r, 'dashed tone-bad'), textShape('?', {size: 1.8 * r, tone: 'bad', weight: BOLD})];
  return look === 'locked' ? [...coin(r), at({x: 0, y: -1}, padlock('coin'), r / 17)] : coin(r);
}

/** The radius of a coin. @param {Sizes} sizes */
export const coinRadius = sizes => 0.37 * sizes.cellHeight;

/** Returns the coins that show an account's balance, under the server's cells or after its role. Many coins overlap to fit.
 * @param {Server} server @param {Layout} layout @returns {Label[]} */
export function coinLabels({id, shelf: {coins}}, layout) {
  if (!coins?.length) return [];
  const {seats, sizes, isLined} = layout;
  const {shelf, card, role} = seats[id];
  const r = coinRadius(sizes) * (isLined ? 0.7 : 1);
  const room = isLined ? role.room - sizes.gap : shelf.right - shelf.left;
  const pitch = Math.min(2.4 * r, (room - 2 * r) / Math.max(5, coins.length - 1));
  const width = pitch * (coins.length - 1) + 2 * r;
  const shapes = coins.map((look, i) => at({x: r + i * pitch - width / 2, y: 0}, coinShapes(look, r)));
  /** @type {Point[]} */ const places = isLined
    ? [{x: role.x + width / 2, y: role.y + 0.6 * sizes.roleType + r + 1}]
    : [sizes.gap + 1, 1].map(margin => ({x: shelf.left + width / 2, y: card.bottom + r + margin}));
  places.push(...insideRing(seats[id], width, 2 * r, layout));
  return [{key: `coins ${id}`, kind: 'coins', width, height: 2 * r, shapes, places}];
}
