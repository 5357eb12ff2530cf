/** A drawing as plain data, and the SVG that is kept in step with it. */

import {set, svg, text} from '../../core/dom.js';
import {fitClauses, fitText, fitTwoLines} from '../../core/widths.js';

/** A shape keeps its element for as long as it has the same `key`, or without one the same place. Its children are
 * shapes, or one text.
 * @typedef {[tag: string, attributes: Record<string, string|number|boolean>, ...children: any[]]} Shape */

/** How long a shape that leaves is still seen, in wall ms. */
const LEAVES_MS = 450;

/** @type {WeakMap<Element, Map<string, Element>>} */
const elements = new WeakMap();

/** A new shape is painted under those that follow it in the list. @param {Element} parent @param {(Shape|null)[]} shapes
 * @param {boolean} moves whether those of the class `moves` are seen to come and go */
export function drawShapes(parent, shapes, moves) {
  const before = elements.get(parent) ?? new Map();
  /** @type {Map<string, Element>} */ const now = new Map();
  /** @type {Element|undefined} */ let previous;
  shapes.forEach((shape, i) => {
    if (!shape) return;
    const [tag, {key = i, ...attributes}, ...children] = shape;
    const name = `${tag} ${key}`;
    const el = before.get(name) ?? svg(tag, moves ? {'data-new': ''} : {}, parent);
    if (before.size && !before.has(name)) {
      if (previous) previous.after(el);
      else parent.insertBefore(el, [...before.values()][0]);
    }
    previous = el;
    set(el, attributes);
    now.set(name, el);
    if (typeof children[0] === 'string') text(el, children[0]);
    else drawShapes(el, children, moves);
  });
  for (const [name, el] of before) if (!now.has(name)) remove(el, moves);
  elements.set(parent, now);
}

/** @param {Element} el @param {boolean} moves */
function remove(el, moves) {
  if (!moves || !el.classList.contains('moves')) return el.remove();
  el.setAttribute('data-gone', '');
  setTimeout(() => el.remove(), LEAVES_MS);
}

/** One line, or two around `y`, of which `sub` is grey. A line that is too long takes the other's place if that is free,
 * or loses its last clauses. Only a single clause, such as a long value, is cut.
 * @param {{text: string, sub?: string, tone?: string, ink?: string}} note
 * @param {{x: number, y: number, room: number, type: number, anchor?: string, isTall?: boolean}} place isTall: it has
 *   room for two lines @returns {Shape[]} */
export function lineShapes({text: first, sub = '', tone = '', ink}, {x, y, room, type, anchor = 'middle', isTall}) {
  const fitted = (/** @type {string} */ words, /** @type {number} */ wide) => {
    const whole = isTall && !(first && sub) ? fitTwoLines(words, type, wide) : [fitClauses(words, type, wide)];
    return whole[0] ? whole : [fitText(words, type, wide)];
  };
  const lines = [
    ...(first ? fitted(first, room).map(words => [words, `strong ${ink ? 'inked' : tone}`]) : []),
    ...(sub ? fitted(sub, REGULAR * room).map(words => [words, 'faint']) : []),
  ];
  return lines.map(([words, look], i) => [
    'text',
    {
      ...{x, y: y + (i - (lines.length - 1) / 2) * 1.2 * type, 'font-size': type, 'text-anchor': anchor, class: look},
      color: ink && look !== 'faint' ? `var(--${ink})` : 'inherit',
    },
    words,
  ]);
}

/** How much more fits into the same room in regular type than in semi-bold. */
export const REGULAR = 1.07;
