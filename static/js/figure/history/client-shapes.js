/** The shapes of a lesson's lanes, and of the values beside its servers. */

import {textWidth} from '../../core/widths.js';
import {CHIP_EM} from './client-layout.js';
import {barShape, laneShape} from './shapes.js';
import {isWrite} from './verdict.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {LanesLayout} from './client-layout.js' */
/** @import {Chip, Picture} from './client-model.js' */
/** @import {BarPlace} from './shapes.js' */
/** @typedef {Chip & {id: string, x: number, y: number, w: number, h: number, r: number}} PlacedChip */

/** @param {Picture} picture @param {LanesLayout} layout @returns {PlacedChip[]} */
export const placedChips = ({chips}, layout) =>
  Object.entries(chips).flatMap(([id, own]) =>
    own.map((chip, i) => {
      const w = textWidth(chip.text, layout.type) + 0.7 * layout.type;
      return {...chip, id, ...layout.chipAt(id, i, own.length, w), w, h: 0.92 * CHIP_EM * layout.type, r: -1};
    }),
  );

/** @param {PlacedChip} chip @param {number} type @returns {Shape} */
export const chipShape = ({id, key, text, tone, x, y, w, h}, type) => [
  'g',
  {
    key: `${id} ${key}`,
    class: `op value${tone ? '' : ' missing'}`,
    'data-tone': tone,
    'data-part': `${id} at holds`,
  },
  ['rect', {x: x - w / 2, y: y - h / 2, width: w, height: h, rx: 0.3 * type}],
  ['text', {x, y, 'font-size': type}, text],
];

/** From a write to a read of its value in another lane. @param {BarPlace} write @param {BarPlace} read @param {number} tip @returns {string} */
function threadBetween(write, read, tip) {
  const way = Math.sign(read.y - write.y);
  const [x, from] = [write.x + write.width / 2, write.y + (way * write.height) / 2];
  if (x < read.x) return `M${x} ${from}V${read.y}H${read.x}m${-tip} ${-tip}l${tip} ${tip}l${-tip} ${tip}`;
  const to = read.y - (way * read.height) / 2;
  return `M${x} ${from}V${to}m${-tip} ${-way * tip}l${tip} ${way * tip}l${tip} ${-way * tip}`;
}

/** What the model is about: who has read whose write, or the moment at which a forbidden read began.
 * @param {Picture} picture @param {BarPlace[]} places @param {LanesLayout} layout @returns {Shape[]} */
function evidenceShapes({bars, model}, places, layout) {
  return bars.flatMap(({step, lane, isForbidden}, i) => {
    const source = bars.findIndex(it => it.number === step.source && it.lane !== lane);
    if (model === 'causal' && source >= 0)
      return [['path', {class: 'op-thread', d: threadBetween(places[source], places[i], 0.25 * layout.type)}]];
    if (model !== 'linearizable' || !isForbidden) return [];
    const lanes = bars.flatMap(it => (it.open ? [] : [it.lane]));
    const [top, bottom] = [Math.min(...lanes) - 0.5, Math.max(...lanes) + 0.5].map(it => layout.yOf(it));
    return [['path', {class: 'op-after', d: `M${places[i].x - 0.2 * layout.type} ${top}V${bottom}`}]];
  });
}

/** @param {number} rank @param {BarPlace} place @param {number} type @returns {Shape} */
const rankShape = (rank, {x, y, height}, type) => [
  'g',
  {key: `rank ${rank}`, class: 'op-rank', transform: `translate(${x + 0.15 * type} ${y - height / 2 + 0.25 * type})`},
  ['circle', {r: 0.68 * type}],
  ['text', {'font-size': type}, String(rank)],
];

/** @param {Picture} picture @param {LanesLayout} layout @param {string[]} absent the clients that are not shown
 * @param {string} axis the word for time @returns {Shape[]} */
export function lanesShapes(picture, layout, absent, axis) {
  const {bars, verdict} = picture;
  const {left, right, top, bottom, type} = layout;
  const places = layout.placesOf(bars);
  /** @param {string} look @param {number} y @param {string} words @returns {Shape} */
  const atRight = (look, y, words) => ['text', {key: look, class: look, x: right, y, 'font-size': type}, words];
  const looks = (/** @type {Picture['bars'][0]} */ {step, isForbidden}) =>
    `${isWrite(step) && !step.hasFailed ? 'write' : ''}${isForbidden ? ' forbidden' : ''}`;
  const said = verdict ? `${verdict.isKept ? '✓' : '✕'} ${verdict.text}` : '';
  return [
    ...Object.entries(layout.clients).flatMap(([id, {y}]) =>
      absent.includes(id) ? [] : [laneShape(id, left, right, y)],
    ),
    atRight('op-axis', top + 0.75 * type, `${axis} →`),
    ...bars.map((bar, i) => barShape(bar, places[i], bar.labels, type, {class: looks(bar), 'data-tone': bar.tone})),
    ['g', {key: 'evidence'}, ...evidenceShapes(picture, places, layout)],
    ...bars.flatMap(({rank}, i) => (rank ? [rankShape(rank, places[i], type)] : [])),
    ...(verdict ? [atRight(`op-verdict ${verdict.isKept ? 'good' : 'bad'}`, bottom - 0.75 * type, said)] : []),
  ];
}
