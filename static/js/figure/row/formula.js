/** Draws the formula where it is no control: in a lesson, a recording or a still. */

import {boxAround} from '../ring/geometry.js';
import {group, rectangle} from '../ring/marks.js';
import {BOLD, fitted, REGULAR, SEMIBOLD, textShape, widthOf} from '../ring/text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout} from './layout.js' */
/** @import {Shot} from './shot.js' */
/** @typedef {{n: number, w: number, r: number}} Levels */

/** @param {Levels} levels */
export const signOf = ({n, w, r}) => (w + r > n ? '>' : '≤');

/** Such as “2 + 2 > 3”. @param {Levels} levels */
export const inNumbers = levels => `${levels.w} + ${levels.r} ${signOf(levels)} ${levels.n}`;

/** In letters and in numbers, for a screen reader. @param {Levels} levels */
export const formulaInWords = levels => `W + R ${signOf(levels)} N: ${inNumbers(levels)}`;

/** @param {Shot} shot @param {Layout} layout @returns {Shape|null} */
export function formulaShape(
  {formula, verdict, isFormulaPointedAt},
  {header: {height, type, isStacked}, width, sizes},
) {
  if (!formula) return null;
  const {n, w, r} = formula;
  const words = verdict?.text ?? formula.note;
  const [y, pitch] = [height * (isStacked ? 0.3 : 0.48), 6 * type];
  const size = Math.max(sizes.leastType, 0.8 * type);
  const beside = isStacked ? 0 : Math.min(widthOf(words, size), width - 3 * pitch - type);
  const middle = Math.min(width / 2, width - beside - 1.5 * pitch - type);
  /** @type {(place: number, text: string, tone: string) => Shape[]} */
  const dial = (place, text, tone) => [
    rectangle(boxAround({x: middle + place * pitch, y}, 4.2 * type, 1.75 * type), 0.5 * type, 'shelf-card'),
    textShape(text, {x: middle + place * pitch, y, size: type, tone, weight: BOLD}),
  ];
  const weight = verdict?.tone ? SEMIBOLD : REGULAR;
  const note = fitted(words, isStacked ? width - 8 : beside, {size, least: 0.9 * sizes.leastType, weight});
  const place = isStacked ? {x: middle, y: 0.76 * height} : {x: middle + 1.5 * pitch + beside / 2, y};
  const outline = boxAround({x: middle, y}, 2 * pitch + 4.7 * type, 2.2 * type);
  return group({key: 'formula', class: 'row-formula', 'data-formula': inNumbers(formula), 'aria-hidden': 'true'}, [
    ...dial(-1, `W = ${w}`, 'stake'),
    textShape('+', {x: middle - pitch / 2, y, size: 1.25 * type}),
    ...dial(0, `R = ${r}`, 'purple'),
    textShape(signOf(formula), {
      x: middle + pitch / 2,
      y,
      size: 1.4 * type,
      weight: BOLD,
      tone: w + r > n ? 'good' : 'bad',
    }),
    ...dial(1, `N = ${n}`, 'ink'),
    textShape(note.words, {...place, size: note.size, weight, tone: verdict?.tone ?? 'muted'}),
    isFormulaPointedAt ? rectangle(outline, 0.7 * type, 'line tone-ink', {'stroke-width': 2.5}) : null,
  ]);
}
