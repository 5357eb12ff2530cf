/** Draws the messages at a time: each as a dot on its route, and the sentence's also as arrows with words. */

import {share} from '../../core/reduce.js';
import {along, boxAround, part, pathBehind} from '../ring/geometry.js';
import {at, circle, cross, group, rectangle, stroke} from '../ring/marks.js';
import {textShape} from '../ring/text.js';
import {chipSize} from './layout-wires.js';

/** @import {View} from '../../types.js' */
/** @import {Shape} from '../board/shapes.js' */
/** @import {Point} from '../ring/types.js' */
/** @import {Layout, PlacedWire} from './types.js' */

/** Where a broken link has its cross. */
const BREAKS_AT = 0.8;

/** @param {Point[]} route @param {string} tone */
function arrowhead(route, tone) {
  const [a, b] = route.slice(-2);
  return at(b, [stroke('M-9-5.5L0 0l-9 5.5', tone, 2)], 1, (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI);
}

/** @param {PlacedWire} wire @param {Layout} layout @returns {(Shape|null)[]} */
function lineOf({kind, route, tone, from}, {taken, seats, em}) {
  const path = pathBehind(route, taken);
  if (kind === 'slow') return [stroke(path, tone, 2, {'stroke-dasharray': '1 6'})];
  if (kind !== 'broken') return [stroke(path, tone, 2), arrowhead(route, tone)];
  const places = (from in seats ? [0.5] : [BREAKS_AT, 0.7, 0.6, 0.5, 0.9]).map(it => along(route, it));
  const isFree = (/** @type {Point} */ {x, y}) =>
    !taken.some(it => x > it.left - 6 && x < it.right + 6 && y > it.top - 6 && y < it.bottom + 6);
  return [
    stroke(path, tone, 1.8, {'stroke-dasharray': '5 6', opacity: 0.75}),
    at(places.find(isFree) ?? places[0], [cross(0.4 * em, tone, 2.8)]),
  ];
}

/** A reply is hollow. A client's message that is not told leaves a faint wake.
 * @param {PlacedWire} wire @param {number} reached @param {Layout} layout @returns {(Shape|null)[]} */
function dotOf({kind, route, tone, isTold}, reached, {taken, em}) {
  const look = kind === 'reply' ? 'outline' : 'solid';
  const hasWake = !isTold && kind !== 'work';
  return [
    hasWake
      ? stroke(pathBehind(part(route, Math.max(0, reached - 0.3), reached), taken), tone, 2, {opacity: 0.35})
      : null,
    at(along(route, reached), [circle((kind === 'work' ? 0.24 : 0.36) * em, `${look} tone-${tone}`)]),
  ];
}

/** @param {PlacedWire} wire @param {number} size @returns {Shape|null} */
function chipOf({chip, words, tone}, size) {
  const {width, height} = chipSize(words, size);
  const plate = rectangle(boxAround({x: 0, y: 0}, width, height), 0.36 * size, `outline tone-${tone}`);
  return chip && at(chip, [plate, textShape(words, {size, tone})]);
}

/** @param {Layout} layout @param {View['messages']} messages in the network @param {number} time @returns {Shape[]} */
export const wireShapes = (layout, messages, time) => [
  ...layout.wires.map(wire => {
    const {kind, from, to, message, isTold} = wire;
    const reached = message in messages ? share(messages[message], time) : 0;
    return group({key: `${kind} ${from} ${to} ${message}`, 'data-wire': kind}, [
      group({}, isTold ? lineOf(wire, layout) : []),
      group({}, reached ? dotOf(wire, reached, layout) : []),
    ]);
  }),
  group(
    {key: 'words'},
    layout.wires.map(wire => chipOf(wire, layout.words)),
  ),
];
