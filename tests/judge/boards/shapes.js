/** What is wrong with the texts among a board's shapes, by their estimated widths. */

import {textWidth} from '../../../static/js/core/widths.js';

/** Each text with its box. */
function texts(shapes, dx = 0, dy = 0) {
  return shapes.filter(Boolean).flatMap(([tag, attributes, ...children]) => {
    const [, x = 0, y = 0] = /^translate\(([-\d.e]+)[ ,]+([-\d.e]+)\)/.exec(attributes.transform ?? '') ?? [];
    const [left, top] = [dx + Number(x), dy + Number(y)];
    if (tag !== 'text') return typeof children[0] === 'string' ? [] : texts(children, left, top);
    const size = attributes['font-size'];
    const width = textWidth(children[0], size) * (attributes.class === 'faint' ? 0.93 : 1);
    const from = left + (attributes.x ?? 0) - width * ({middle: 0.5, end: 1}[attributes['text-anchor']] ?? 0);
    return children[0] ? [{words: children[0], size, left: from, right: from + width, y: top + (attributes.y ?? 0)}] : [];
  });
}

export function faultsOf(shapes, area, type) {
  const all = texts(shapes);
  return all.flatMap((one, i) => {
    const over = all.find((other, k) => k < i && one.left < other.right && other.left < one.right && Math.abs(one.y - other.y) < type);
    const isInside = one.left >= area.left && one.right <= area.right + 1 && one.y > area.top && one.y < area.bottom;
    const faults = {
      'is too small': !(one.size >= type),
      'is outside the board': !isInside,
      'is cut off': /\S…$/.test(one.words),
      'is not in words': /undefined|NaN|\[object|\{\w+\}|^(stage|board)\./.test(one.words),
      [`covers “${over?.words}”`]: over,
    };
    return Object.keys(faults).flatMap(fault => (faults[fault] ? `“${one.words}” ${fault}` : []));
  });
}
