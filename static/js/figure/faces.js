/** The heads of Anna, Bob and passers-by, for the shop and the stage. They have the same colours in every theme. */

import {area, disc, group, line, shape} from './sketch.js';

export const HEAD_RADIUS = 30;
const FEATURES = '#1b2530';

const SHORT = 'M-30 0C-36-42 36-42 30 0Q26-14 20-17Q0-12-20-17Q-26-14-30 0';
const PARTED = 'M-31 4C-38-42 38-42 31 4Q24-12 8-20Q-8-8-31 4';
const CURLS = 'M-30-2a10 10 0 0 1 1-18a12 12 0 0 1 18-12a14 14 0 0 1 22 0a12 12 0 0 1 18 12a10 10 0 0 1 1 18Q0-32-30-2';
const BUN = 'M-12-35a12 12 0 1 1 24 0a12 12 0 1 1-24 0';
const LONG = 'M-33 26C-46-52 46-52 33 26Z';

/** @typedef {{skin: string, hair: string, front: string, back?: string}} Look */
/** @type {Map<string, Look>} */
const KNOWN = new Map([
  ['anna', {skin: '#f6cfae', hair: '#8a4420', front: PARTED, back: BUN}],
  ['bob', {skin: '#c68e63', hair: '#45332c', front: SHORT}],
]);
/** @type {Look[]} */
const PASSERS_BY = [
  {skin: '#e9b98f', hair: '#c2571f', front: SHORT},
  {skin: '#efc39c', hair: '#9aa3ad', front: PARTED, back: LONG},
  {skin: '#a8734f', hair: '#4a3a36', front: CURLS},
  {skin: '#d9a273', hair: '#262a33', front: PARTED, back: LONG},
];

/** The lines of a mouth, with those of brows or of closed eyes. */
const MOODS = {
  calm: 'M-7 14q7 5 14 0',
  waiting: 'M-5 16h10',
  worried: 'M-7 17q4-3 7-1t7-1M-16-6l9-3M16-6l-9-3',
  glad: 'M-11 11q11 15 22 0Z',
  sad: 'M-9 19q9-9 18 0M-16-5l9-4M16-5l-9-4',
  cross: 'M-9 19q9-9 18 0M-17-9l11 5M17-9l-11 5',
  asleep: 'M-16 2q6 6 12 0M4 2q6 6 12 0M-3 17a3 3.5 0 1 0 6 0a3 3.5 0 1 0-6 0',
  out: 'M-14-2l8 8m0-8l-8 8M6-2l8 8m0-8l-8 8M-6 17h12',
};
/** @typedef {keyof typeof MOODS} Mood */

/** @param {string} id */
export const hasFace = id => KNOWN.has(id);

/** Which of the passers-by's looks somebody has. @param {string} id */
export const lookOf = id => id.charCodeAt(id.length - 1) % PASSERS_BY.length;

/** A head around the origin. @param {string} id @param {Mood} mood */
export function head(id, mood) {
  const {skin, hair, front, back} = KNOWN.get(id) ?? PASSERS_BY[lookOf(id)];
  const looks = mood !== 'asleep' && mood !== 'out';
  return shape(
    'g',
    {'stroke-linecap': 'round', 'stroke-linejoin': 'round'},
    line(front + (back ?? ''), 'line', 2.5), // dark hair on dark paper
    back && area(back, hair),
    disc(0, 0, HEAD_RADIUS, skin),
    area(front, hair),
    ...[-1, 1].map(side =>
      group(disc(19 * side, 11, 5, '#e8705a', {opacity: 0.3}), looks && disc(10 * side, 2, 3.2, FEATURES)),
    ),
    mood === 'glad' && area(MOODS.glad, '#ffffff'),
    line(MOODS[mood], FEATURES, 2.6),
  );
}
