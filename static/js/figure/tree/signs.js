/** The small signs of the tree, each drawn around its middle for type of 16 px. */

import {transform} from '../ring/marks.js';

const SIGNS = {
  eye: 'M-12 0Q0-14 12 0Q0 14-12 0Z',
  shut: 'M-11-2Q0 9 11-2M-7 2l-2 4M0 4v4M7 2l2 4',
  key: 'M-3 0a4.5 4.5 0 1 0 0 .1H11v4.5M6.5 0v4',
  star: 'M0-9 2.6-3 9-2.5 4.2 1.8 5.6 8 0 4.7-5.6 8-4.2 1.8-9-2.5-2.6-3Z',
  crashed: 'M-2.6-2.6 2.6 2.6M2.6-2.6-2.6 2.6',
  paused: 'M-2-3v6M2-3v6',
  open: 'M-4-2 0 2 4-2',
  folded: 'M-2-4 2 0-2 4',
  padlock: 'M-3-1v-2.5a3 3 0 0 1 6 0V-1M-4.5-1h9v7h-9Z',
  child: 'M0 7v3M-6 14v-4H6v4M0 10v4',
};

/** @param {keyof typeof SIGNS} name @param {import('../ring/types.js').Point} point @param {number} size of the type around it
 * @returns {import('../board/shapes.js').Shape} */
export const sign = (name, point, size) => [
  'path',
  {key: name, class: `zt-${name}`, d: SIGNS[name], transform: transform(point, size / 16)},
];

/** The attributes with which a screen reader finds something. @param {string} key @param {string} label @param {unknown} isOperable */
export const named = (key, label, isOperable) => ({
  key: `${key} ${Boolean(isOperable)}`,
  'aria-label': label,
  role: isOperable ? 'button' : 'img',
  ...(isOperable ? {tabindex: 0} : null),
});
