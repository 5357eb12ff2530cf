/** The shapes of messages. The live stage and exported images use the same shapes. */

import {cellShapes} from './cell.js';
import {boxOf, headOf, radiusOf} from './flights-way.js';
import {along, lengthOf, mix, pathOf, shares} from './geometry.js';
import {textShape} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Air, Flight, Words} from './flights-placed.js' */
/** @import {Box, Layout, Point} from './types.js' */

const LINE = {fill: 'none', stroke: 'currentColor', 'stroke-linecap': 'round', 'stroke-linejoin': 'round'};
/** A message's line is tested for overlap with text at points this far apart. */
const STEP_PX = 6;
const DOTTED = {'stroke-dasharray': '0.5 7', opacity: 0.7};

/** @param {Flight['tone']} tone */
const colourOf = tone => ({class: `tone-${tone}`});

/** Returns a message's position at the progress `at` (0 to 1), and its rotation in degrees. A message drawn as a log entry is
 * not rotated. @param {Flight} flight @param {number} at */
export function poseOf({way, cargo}, at) {
  const {x, y} = along(way, at);
  return {x, y, turn: cargo ? 0 : directionAt(way, at)};
}

/** @param {Point[]} way @param {number} at */
function directionAt(way, at) {
  const [a, b] = [along(way, Math.max(0, at - 0.03)), along(way, Math.min(1, at + 0.03))];
  return (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI;
}

/** Returns the shapes of a message's dot or log entry, centred on the origin and heading right.
 * @param {Flight} flight @param {Layout} layout @returns {Shape[]} */
export function bodyShapes(flight, layout) {
  const {cargo, look, tone, state} = flight;
  if (cargo) {
    const [width, height] = [cargo.width, layout.sizes.cellHeight];
    const card = {x: -width / 2, y: -height / 2, width, height, rx: 0.2 * height};
    const shadow = {
      ...card,
      y: card.y + 3,
      fill: '#000',
      stroke: '#000',
      'stroke-width': 4,
      'fill-opacity': 0.1,
      'stroke-opacity': 0.05,
    };
    return [['rect', shadow], ['rect', {...card, class: 'plate'}], ...cellShapes(cargo.cell, width, layout.sizes)];
  }
  const r = radiusOf(flight, layout);
  const isHollow = look === 'reply' || look === 'echo';
  /** @type {Shape[]} */ const tail = (state === 'flying' ? [4.4, 2.6] : []).map(length => [
    'path',
    {...LINE, d: `M0 0H${-length * r}`, 'stroke-width': r, opacity: 0.16},
  ]);
  const dot = isHollow ? {class: 'plate', stroke: 'currentColor', 'stroke-width': 2.4} : {class: 'solid'};
  return [['g', colourOf(tone), ...tail, ['circle', {r, ...dot}]]];
}

/** Returns the SVG path for a part of a route, with gaps where it crosses the boxes in `taken`, such as labels.
 * @param {Point[]} route @param {number} from @param {number} to @param {Box[]} taken */
function pathClearOf(route, from, to, taken) {
  const count = Math.ceil((lengthOf(route) * (to - from)) / STEP_PX);
  const points = count > 0 ? shares(count).map(share => along(route, mix(from, to, share))) : [];
  /** @type {Point[][]} */ const runs = [[]];
  for (const point of points) {
    const {x, y} = point;
    if (taken.some(({left, right, top, bottom}) => x > left && x < right && y > top && y < bottom)) runs.push([]);
    else runs[runs.length - 1].push(point);
  }
  return runs
    .filter(run => run.length > 1)
    .map(run => pathOf(run))
    .join('');
}

/** @param {Point} place @param {number} size @returns {Shape} */
const crossShape = ({x, y}, size) => [
  'path',
  {
    ...LINE,
    ...colourOf('bad'),
    'stroke-width': 2.6,
    d: `M${x - size} ${y - size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`,
  },
];

/** @param {Point[]} route @param {number} width @returns {Shape} */
function arrowShape(route, width) {
  const {x, y} = along(route, 1);
  return [
    'path',
    {
      ...LINE,
      d: 'M-9-5.5L0 0l-9 5.5',
      'stroke-width': width,
      transform: `translate(${x} ${y}) rotate(${directionAt(route, 1)})`,
    },
  ];
}

/** Returns the line behind a message, from its sender up to the progress `at` (0 to 1).
 * @param {Flight} flight @param {number} at @param {Air} air @returns {Shape[]} */
export function wakeShapes(flight, at, {layout, taken}) {
  const {route, isDoomed, tone, state} = flight;
  const width = layout.geometry === 'phone' ? 1.6 : 2;
  const look = isDoomed
    ? {...DOTTED, ...colourOf('muted')}
    : {opacity: tone === 'muted' ? 0.55 : 0.8, ...colourOf(tone)};
  const d = pathClearOf(route, 0, headOf(flight, at), taken);
  const arrow = state === 'arrived' ? [arrowShape(route, width)] : [];
  return [['g', look, ['path', {...LINE, d, 'stroke-width': width}], ...arrow]];
}

/** Returns the dotted line along the remaining route of a stationary message, which shows where it is going.
 * @param {Flight} flight @param {Air} air @returns {Shape} */
function restOfWay(flight, {taken}) {
  const {route, at, stop, fate} = flight;
  const from = flight.hasWake ? headOf(flight, at) : 0;
  const to = fate === 'drop' ? headOf(flight, at) : headOf(flight, stop);
  const line = ['path', {...LINE, ...DOTTED, d: pathClearOf(route, from, to, taken), 'stroke-width': 2}];
  return ['g', {...colourOf('muted'), opacity: 0.8}, line, ...(to < 1 ? [] : [arrowShape(route, 1.6)])];
}

/** Returns the mark on a message that the user has chosen to drop or delay. The fault has not happened yet, so the message
 * stays visible. @param {Flight} flight @param {Layout} layout @returns {Shape[]} */
function markShapes(flight, layout) {
  const {fate, isChosen, cargo} = flight;
  const {left, top, right, bottom} = boxOf(flight, layout);
  const [width, height] = [right - left + 8, bottom - top + 8];
  const frame = {
    ...LINE,
    x: left - 4,
    y: top - 4,
    width,
    height,
    rx: cargo ? 0.26 * height : height / 2,
    'stroke-width': 2,
  };
  /** @type {Shape[]} */ const shapes = [];
  if (isChosen) shapes.push(['rect', {...frame, ...colourOf('node'), 'stroke-width': 3}]);
  else if (fate !== 'none')
    shapes.push(['rect', {...frame, ...colourOf(fate === 'drop' ? 'bad' : 'ink'), 'stroke-dasharray': '4 4'}]);
  if (fate === 'drop') shapes.push(crossShape(along(flight.way, flight.at), 0.24 * height));
  return shapes;
}

/** @param {Words} words @returns {Shape} */
function wordsShape({text, tone, size, box}) {
  const middle = {x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2};
  return ['g', {key: 'words', class: 'flight-words'}, textShape(text, {...middle, size, tone})];
}

/** @param {Flight} flight @param {Layout} layout @returns {Shape[]} */
function endShapes(flight, layout) {
  const {state, way, at, fate, tone} = flight;
  if (state === 'arrived') return [];
  if (state === 'lost') return [crossShape(along(way, at), layout.sizes.disc * (tone === 'node' ? 0.09 : 0.15) + 1)];
  const {x, y, turn} = poseOf(flight, at);
  const body = {transform: `translate(${x} ${y}) rotate(${turn})`, opacity: fate === 'drop' ? 0.35 : 1};
  return [['g', body, ...bodyShapes(flight, layout)], ...markShapes(flight, layout)];
}

/** Returns the shapes of all messages in a frame, in drawing order: lines, the label, and then dots and log entries.
 * @param {Air} air @param {Flight[]} [flights] those that are drawn @returns {Shape[]} */
export function airShapes(air, flights = air.flights) {
  /** @type {(flight: Flight, name: string, shapes: Shape[]) => Shape[]} */
  const group = ({id, state, look}, name, shapes) =>
    shapes.length
      ? [
          [
            'g',
            {key: `${name} ${id}`, class: name, 'data-message': id, 'data-state': state, 'data-look': look},
            ...shapes,
          ],
        ]
      : [];
  const lines = (/** @type {Flight} */ it) => [
    ...(it.hasWake ? wakeShapes(it, it.at, air) : []),
    ...(it.state === 'parked' && (it.tone !== 'node' || air.timing.state === 'arranging') ? [restOfWay(it, air)] : []),
  ];
  return [
    ...flights.flatMap(it => group(it, 'wake', lines(it))),
    ...(air.words ? [wordsShape(air.words)] : []),
    ...flights.flatMap(it => group(it, 'flight', endShapes(it, air.layout))),
  ];
}
