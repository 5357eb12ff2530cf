/** The things in the shop, each drawn around its own origin. */

import {textWidth} from '../../core/widths.js';
import {hasFace, lookOf} from '../../figure/faces.js';
import {area, at, disc, edge, group, line, paint, plate, shape} from '../../figure/sketch.js';

/** @typedef {import('../../figure/sketch.js').Part} Part */

/** The smallest text, in the picture's units: 13 px on a phone. */
export const TYPE = 19;
export const COIN_HEIGHT = 13;

/** The colour of somebody's coat, letters and slips. @param {string} id */
export const colourOf = id => (hasFace(id) ? id : id ? `passer-${lookOf(id) % 2}` : 'append');

/** Centred text, which gets smaller if it is wider than `room`. @param {number} x @param {number} y @param {string} words */
export function label(x, y, words, colour = 'ink', size = TYPE, room = Infinity) {
  const fitting = Math.min(size, Math.floor(room / textWidth(words, 1)));
  return shape('text', {x, y, dy: '0.35em', 'font-size': fitting, fill: paint(colour)}, words);
}

/** Bad news, in front of a thing. @param {string} words */
export const notice = words =>
  group(plate(textWidth(words, TYPE) + 10, 28, 'surface', {rx: 6, ...edge('bad', 2)}), label(0, 0, words, 'bad'));

/** The number of an attempt in Paxos. @param {number} number */
export const badge = number =>
  group(disc(0, 0, 14, 'gold', edge('gold-edge', 1.5)), label(0, 0, `${number}`, '#1b2530', TYPE, 25));

/** It stands on the origin. */
export const bicycle = (frame = 'bicycle', tyre = 'ink', dashes = 'none') =>
  group(
    ...[-39, 39].map(x =>
      at(
        x,
        -27,
        shape(
          'g',
          {class: 'wheel'},
          disc(0, 0, 25, 'none', edge(tyre, 4.5, dashes)),
          dashes === 'none' && line('M-22 0H22M-11-19L11 19M11-19L-11 19', 'line', 1.5),
        ),
      ),
    ),
    line('M-39-27L-15-62H27L-4-27H-39M-4-27L-19-72M39-27L23-76', frame, 5, dashes),
    line('M-28-74h17M23-77h-9q-5 0-5 4', tyre, 5),
  );

export const PARCEL = group(
  plate(40, 32, '#d9a866', {rx: 3, ...edge('#a8733a', 2)}),
  line('M0-15V15M-19 0H19M0-16l-7-7M0-16l7-7', '#8a5524', 2.5),
);
/** @param {string} colour */
export const envelope = colour => group(plate(26, 18, colour, {rx: 3}), line('M-11-7L0 2L11-7', 'surface', 2));
export const HOURGLASS = group(
  area('M-8 13H8L0 4ZM-5-8H5L0-1Z', 'waits'),
  line('M-12-15H12M-12 15H12M-9-15C-9 0 9 0 9 15M9-15C9 0-9 0-9 15', 'ink', 2.5),
);
export const TICK = line('M-11 1l8 9l15-19', 'good', 6);
export const CROSS = line('M-9-9l18 18m0-18l-18 18', 'bad', 6);
export const crown = (fill = 'gold') => area('M-21 0l-4-25l14 10l11-16l11 16l14-10l-4 25Z', fill, edge('ink', 2.5));

const KEY_PATH = 'M-8 0a11 11 0 1 0-22 0a11 11 0 1 0 22 0H29v11M17 0v9';
export const KEY = group(line(KEY_PATH, 'gold-edge', 9), line(KEY_PATH, 'gold', 5));
export const PADLOCK = group(
  line('M-11-12v-9a11 11 0 0 1 22 0v9', 'ink', 5),
  plate(38, 30, 'ink', {rx: 6, ...edge('surface', 2)}),
  disc(0, -3, 4, 'surface'),
  line('M0-2v9', 'surface', 3),
);
export const SCISSORS = line('M-6-6a4.5 4.5 0 1 0-.1.1L14 7M-6 6a4.5 4.5 0 1 1-.1-.1L14-7', 'cut', 2.6);
export const COBWEB = line(
  'M0 0L-4 46M0 0L20 42M0 0L38 26M0 0L47 2M-2 20Q4 15 9 19Q10 12 17 12Q15 5 21 1M-3 36Q7 27 16 33Q18 21 30 21Q27 10 37 2',
  'muted',
  1.5,
);

/** The sign on a server or a clerk that has crashed or is paused. @param {import('./types.js').Status} status */
export const statusSign = status =>
  status !== 'up' &&
  group(
    disc(0, 0, 13, 'ink', edge('surface', 2)),
    line(status === 'crashed' ? 'M-5-5L5 5M5-5L-5 5' : 'M-3.5-5V5M3.5-5V5', 'surface', 3),
  );

/** A stack that stands on the origin. With an `outline`, the coins are not there. @param {number} count */
export const coins = (count, outline = '') =>
  group(
    ...Array.from({length: count}, (_, i) =>
      at(
        [0, 2, -2][i % 3],
        -COIN_HEIGHT * (i + 0.5),
        outline
          ? plate(70, COIN_HEIGHT - 4, 'none', {rx: 5, ...edge(outline, 1.5, '7 4')})
          : plate(70, COIN_HEIGHT, 'gold', {rx: 6, ...edge('gold-edge', 2)}),
      ),
    ),
  );

/** A block of ice that stands on the origin. @param {number} height */
export const ice = height =>
  group(
    at(0, -height / 2, plate(92, height, 'ice', {'fill-opacity': 0.5, ...edge('ice-edge', 3)})),
    area(
      `M-46 ${8 - height}q0-10 10-10h72q10 0 10 10l-7 22l-8-18l-9 12l-9-12l-10 26l-10-26l-9 14l-9-14l-11 20Z`,
      '#ffffff',
      edge('ice-edge', 2),
    ),
    at(0, -26, line('M0-15V15M-13-7.5L13 7.5M13-7.5L-13 7.5M-4-13l4 4l4-4M-4 13l4-4l4 4', 'ice-edge', 2.5)),
  );

/** Shows that something can be pressed, or is picked. The style sheet says when. @param {import('../../figure/sketch.js').Shape} outline */
export const halo = outline => shape('g', {class: 'halo', opacity: 0}, outline);
