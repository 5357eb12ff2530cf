/** The row above the picture, for a shared experiment's question and for the verdict on a guess. The picture makes room for it,
 * so that it covers nothing. */

import {h} from '../../core/dom.js';

/** Returns the row, which is made when it is first needed. Its styles are in what-if.css. */
export function topRow() {
  const known = document.querySelector('.what-if');
  if (known) return known;
  const row = h('div', {class: 'what-if'});
  document.getElementById('stage')?.before(row);
  new ResizeObserver(() => document.body.style.setProperty('--what-if', `${row.offsetHeight}px`)).observe(row);
  return row;
}
