/** Versions as apples: `fresh` is red and whole, `stale` green with a bite, and `hollow` none at all. */

/** On a 20 by 20 grid around the origin. */
const WHOLE = 'M0 -6 C5 -10 10.5 -6 9.5 1 C8.6 7 4.5 10.5 0 8.8 C-4.5 10.5 -8.6 7 -9.5 1 C-10.5 -6 -5 -10 0 -6 Z';
const BITTEN =
  'M0 -6 C3 -8.4 6 -8 7.7 -6.2 A4.3 4.3 0 0 0 9 1.8 C8 7 4.5 10.5 0 8.8 C-4.5 10.5 -8.6 7 -9.5 1 C-10.5 -6 -5 -10 0 -6 Z';
const STEM = 'M0 -6 Q0.4 -9.5 2.4 -11';
const LEAF = 'M1.2 -8.6 Q5.4 -13 7.6 -10 Q5 -7.4 1.2 -8.6 Z';

/** @param {string} kind @param {number} x @param {number} y @param {number} scale @returns {import('../board/shapes.js').Shape} */
export const appleShape = (kind, x, y, scale) => [
  'g',
  {class: `apple ${kind}`, transform: `translate(${x} ${y}) scale(${scale})`},
  ['path', {class: 'flesh', d: kind === 'stale' ? BITTEN : WHOLE}],
  ['path', {class: 'stem', d: STEM}],
  kind === 'fresh' ? ['path', {class: 'leaf', d: LEAF}] : null,
];
