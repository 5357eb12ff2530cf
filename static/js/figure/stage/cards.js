/** A message that is a card: its pill has a field for each of its values. */

import {textWidth} from '../../core/widths.js';

/** No line is broken at these spaces. */
const DIVIDER = '\u00a0|\u00a0';

/** The words from which such a pill gets its size. @param {string[]} values */
export const cardWords = values => values.join(DIVIDER);

/** The values in a pill's lines, each with its left edge and its middle, from the pill's middle. None if it is no card.
 * @param {import('./pills.js').Pill} pill */
export function fieldsOf({lines: [line], w, type}) {
  const values = line.includes(DIVIDER) ? line.split(DIVIDER) : [];
  const padding = (w - textWidth(values.join(''), type)) / values.length;
  let edge = -w / 2;
  return values.map(words => {
    const left = edge;
    edge += textWidth(words, type) + padding;
    return {words, left, middle: (left + edge) / 2};
  });
}
