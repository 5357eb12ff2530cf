/** The strip over the board: the phases of the operation that we follow, with the present one lit. */

import {textWidth} from '../../core/widths.js';
import {STRIP_EM} from './grid.js';
import {lineShapes} from './shapes.js';

/** @import {Operation} from '../../lenses/shared/boards/types.js' */
/** @import {Area} from './parts.js' */
/** @import {Shape} from './shapes.js' */

/** @param {Operation} operation @param {number} i */
function lookOf({at, failed, steps, setback}, i) {
  if (failed && i === Math.min(at, steps.length - 1)) return 'failed';
  if (i < at) return i === setback ? 'setback' : 'done';
  return i > at ? 'later' : 'present';
}

/** Where space is short, the phases farthest from the present one lose their words first, and then the title goes.
 * A named phase outlasts even the present one.
 * @param {Operation} operation @param {number} room @param {number} type @param {number[]} named
 * @returns {string[]} the title and the phases */
function wordsOf(operation, room, type, named) {
  const {title, steps, at} = operation;
  const present = Math.min(at, steps.length - 1);
  const words = [title, ...steps.map((step, i) => (lookOf(operation, i) === 'done' ? `✓ ${step}` : step))];
  const farthest = [...steps.keys()]
    .filter(i => i !== present)
    .sort((a, b) => Math.abs(b - present) - Math.abs(a - present) || a - b);
  const last = named.length ? [present] : [];
  for (const i of [...farthest, -1, ...last].filter(one => !named.includes(one))) {
    if (words.reduce((sum, one) => sum + widthOf(one, type), 0) <= room) break;
    words[i + 1] = '';
  }
  return words;
}

/** @param {string} words @param {number} type */
const widthOf = (words, type) => (words ? textWidth(words, type) + 1.2 * type : 1.1 * type);

/** @param {Operation|null} operation @param {boolean} isPale @param {Area} area @param {number} type
 * @param {number[]} [named] the phases that a lesson's words name @returns {Shape} */
export function phaseShapes(operation, isPale, {left, right, top}, type, named = []) {
  if (!operation) return ['g', {class: 'phases'}];
  if (operation.failed) operation = {...operation, at: Math.min(operation.at, operation.steps.length - 1)}; // it can be over
  const words = wordsOf(operation, right - left, type, named);
  const [title, ...widths] = words.map((one, i) => (one || i ? widthOf(one, type) : 0));
  const spare = right - left - title - widths.reduce((sum, width) => sum + width, 0);
  const worded = words.slice(1).filter(Boolean).length;
  const y = top + (STRIP_EM * type) / 2;
  let x = left + title;
  /** @type {Shape[]} */
  const steps = widths.map((least, i) => {
    const width = least + (words[i + 1] ? spare / worded : 0);
    x += width;
    return [
      'g',
      {class: `phase ${lookOf(operation, i)}`},
      ['path', {d: arrow(x - width, x - 3, top, STRIP_EM * type)}],
      ...lineShapes({text: words[i + 1]}, {x: x - width / 2, y, room: width - 0.8 * type, type}),
    ];
  });
  return [
    'g',
    {class: isPale ? 'phases pale' : 'phases'},
    ['g', {}, ...lineShapes({text: words[0]}, {x: left + 0.6 * type, y, room: title, type, anchor: 'start'})],
    ...steps,
  ];
}

/** @param {number} from @param {number} to @param {number} top @param {number} height */
function arrow(from, to, top, height) {
  const [tip, half] = [0.2 * height, height / 2];
  return `M${from - tip / 2} ${top} H${to - tip / 2} l${tip} ${half} l${-tip} ${half} H${from - tip / 2} l${tip} ${-half} Z`;
}
