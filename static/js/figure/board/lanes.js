/**
 * The lanes of a transaction. Time runs to the right in rounds of equal width. A round is two upright lines, its requests
 * and their replies, with a mark on each lane that takes part: no two messages cross. Locks and crashes are bars.
 */

import {textWidth} from '../../core/widths.js';

/** @import {Board, LaneMark, LaneSpan, Lanes} from '../../lenses/boards/types.js' */
/** @import {Shape} from './shapes.js' */
/** @import {Grid} from './grid.js' */
/** @typedef {ReturnType<typeof measure>} Measures */

/** The least width of a round, once there are more than three: its title fits. */
const ROUND_EM = 5.6;

/** What is drawn in a mark of radius 10. @type {Record<string, string>} */
const SIGNS = {
  yes: 'M-4.5 .5l3 3.5 6-7.5',
  no: 'M-4-4l8 8m0-8l-8 8',
  asks: 'M-3.2-2.6a3.2 3.2 0 1 1 4.6 2.9q-1.4.6-1.4 1.9m0 3.4v.1',
};

/** @param {Board} board @param {Grid} grid @returns {Shape[]} */
export function laneShapes(board, grid) {
  const {left, right} = grid.free;
  if (!board.lanes || !grid.rows.length || right <= left) return [];
  const lanes = latest(board.lanes, Math.max(3, Math.floor((right - left) / (ROUND_EM * grid.type))));
  const at = measure(lanes, grid);
  return [
    ...headings(lanes, grid, at),
    ...grid.rows.map(({row, y}) => shape('path', `lane ${row.id}`, 'lane', {d: `M${left} ${y}H${right}`})),
    ...lanes.spans.flatMap((span, i) => bar(span, i, lanes, grid, at)),
    ...lanes.rounds.flatMap(({key, out, back}, i) => [
      ...line(`${key} out`, out, at.x(2 * i), at),
      ...line(`${key} back`, back, at.x(2 * i + 1), at),
    ]),
  ];
}

/** @param {string} tag @param {string} key @param {string} name its class @param {Record<string, any>} attributes @param {...any} children @returns {Shape} */
const shape = (tag, key, name, attributes, ...children) => [tag, {key, class: name, ...attributes}, ...children];

/** The oldest rounds give way. @param {Lanes} lanes @param {number} most @returns {Lanes} */
function latest({txn, rounds, present, spans}, most) {
  const gone = Math.max(0, rounds.length - most);
  const moved = (/** @type {number} */ place) => (place < 2 * gone ? -1 : place - 2 * gone);
  return {
    txn,
    rounds: rounds.slice(gone),
    present: present - gone,
    spans: spans.map(span => ({...span, from: moved(span.from), to: moved(span.to)})),
  };
}

/** @param {Lanes} lanes @param {Grid} grid */
function measure({rounds}, {free, rows, type}) {
  const width = (free.right - free.left) / Math.max(1, rounds.length);
  const radius = Math.min(0.62 * type, 0.4 * rows[0].height, 0.23 * width);
  const inset = Math.min(1.1 * type, width / 4);
  const gap = Math.min(1.9 * type, width / 2);
  const line = (/** @type {number} */ n) =>
    n < 0 ? free.left : Math.min(free.right, free.left + Math.floor(n / 2) * width + inset + (n % 2) * gap);
  return {
    width,
    radius,
    /** Of a place in time. @param {number} place */
    x: place => line(Math.floor(place)) + (place % 1) * (line(Math.floor(place) + 1) - line(Math.floor(place))),
    y: new Map(rows.map(({row, y}) => [row.id, y])),
  };
}

/** The rounds' titles, and a tint behind the present one. Where they do not all fit, the latest is named.
 * @param {Lanes} lanes @param {Grid} grid @param {Measures} at @returns {Shape[]} */
function headings({rounds, present}, {free, rows, top, type}, {width}) {
  const doAllFit = rounds.every(({title}) => textWidth(title, type) <= width);
  const newest = rounds.findLastIndex(({out, back}) => Object.keys({...out, ...back}).length);
  const last = rows[rows.length - 1];
  const y = top - 0.8 * type;
  const tint = {x: free.left + present * width, y, width, height: last.y + last.height / 2 - y, rx: type / 2};
  return [
    ...(present < 0 ? [] : [shape('rect', 'present round', 'lane-present', tint)]),
    ...rounds.flatMap(({key, title}, i) => {
      const half = textWidth(title, type) / 2;
      if (!(doAllFit || i === Math.max(0, newest)) || 2 * half > free.right - free.left) return [];
      const x = Math.min(
        free.right - half,
        free.left + i * width + half + Math.max(0, Math.min(0.5 * type, width / 2 - half)),
      );
      const name = `lane-title${i === present ? ' present' : ''}`;
      return [shape('text', `round ${key}`, name, {x, y: top, 'font-size': type, 'text-anchor': 'middle'}, title)];
    }),
  ];
}

/** With its word, where that fits between two lines. @param {LaneSpan} span @param {number} index @param {Lanes} lanes @param {Grid} grid
 * @param {Measures} at @returns {Shape[]} */
function bar({id, look, from, to, text}, index, {rounds, spans}, {rows, type}, at) {
  const y = at.y.get(id);
  const [left, right] = [at.x(from), at.x(to)];
  if (y === undefined || right <= left) return [];
  const key = `span ${id} ${spans.slice(0, index).filter(span => span.id === id).length}`;
  const height = Math.min(1.5 * type, 0.8 * rows[0].height);
  const lines = rounds.flatMap(({out, back}, i) =>
    [out, back].flatMap((marks, k) => (Object.keys(marks).length ? [at.x(2 * i + k)] : [])),
  );
  const crossing = lines.filter(x => x > left - at.radius && x < right + at.radius);
  const starts = [left, ...crossing.map(x => x + at.radius)];
  const ends = [...crossing.map(x => x - at.radius), right];
  const gap = starts.findIndex((x, i) => ends[i] - x >= textWidth(text, type) + 2);
  const box = {x: left, y: y - height / 2, width: right - left, height, rx: Math.min(height / 4, (right - left) / 2)};
  const shapes = [shape('rect', key, `lane-span ${look}`, box)];
  if (gap < 0 || height < 1.15 * type) return shapes;
  const place = {
    x: Math.min(starts[gap] + 0.3 * type + textWidth(text, type) / 2, (starts[gap] + ends[gap]) / 2),
    y,
    'font-size': type,
    'text-anchor': 'middle',
  };
  return [...shapes, shape('text', `${key} word`, `lane-word ${look}`, place, text)];
}

/** One line for all messages: solid as far as one has arrived. @param {string} key @param {Record<string, LaneMark>} marks @param {number} x
 * @param {Measures} at @returns {Shape[]} */
function line(key, marks, x, at) {
  const all = Object.entries(marks).flatMap(([id, mark]) =>
    at.y.has(id) ? [{...mark, id, y: Number(at.y.get(id))}] : [],
  );
  const joined = all.filter(mark => !mark.isAlone);
  const arrived = joined.filter(mark => !mark.fate);
  const source = all.find(mark => mark.sign !== 'to')?.y ?? -Infinity;
  const stretch = (/** @type {string} */ name, /** @type {typeof all} */ some) => {
    const ys = some.map(({y}) => y);
    const d = `M${x} ${Math.min(...ys)}V${Math.max(...ys)}`;
    return some.length > 1 ? [shape('path', `${key} ${name}`, `lane-line ${name}`, {d})] : [];
  };
  return [
    ...(arrived.length < joined.length ? stretch('open', joined) : []),
    ...stretch('arrived', arrived.some(mark => mark.sign === 'to') ? arrived : []),
    ...all.map(mark => {
      const transform = `translate(${x} ${mark.y}) scale(${at.radius / 10})`;
      const name = `lane-mark ${mark.sign} ${mark.fate ?? ''}`.trim();
      return shape('g', `${key} ${mark.id}`, 'lane-at', {}, [
        'g',
        {class: name, transform},
        ...sign(mark, mark.y < source),
      ]);
    }),
  ];
}

/** @param {LaneMark} mark @param {boolean} isUpwards @returns {Shape[]} */
function sign({sign: name, fate}, isUpwards) {
  if (name === 'from') return [['circle', {r: 5}]];
  if (name !== 'to')
    return [
      ['circle', {r: 10}],
      ['path', {d: SIGNS[name]}],
    ];
  return [['path', {d: fate === 'lost' ? 'M-6-6L6 6M6-6L-6 6' : isUpwards ? 'M-7 6H7L0-7Z' : 'M-7-6H7L0 7Z'}]];
}
