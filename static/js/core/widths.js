/** Computes the width of a text without measuring it in the DOM, because the server draws pictures without a
 * browser. */

import {ADVANCES, CHARACTERS} from '../../vendor/stage-sans/advances.js';

/** In em, for semi-bold text in the widest of the usual system fonts. */
const NARROW_EM = 0.33,
  USUAL_EM = 0.6,
  CAPITAL_EM = 0.68,
  WIDE_EM = 0.92;

/** Chinese fonts give the middle dot a whole em. */
const CHINESE = /[\u4e00-\u9fff]/;

/** What a reader's own style sheet adds to each letter and each space, in em. */
const spacing = {letter: 0, word: 0};

/** @param {CSSStyleDeclaration} style of what holds a picture */
export function noteSpacing(style) {
  const px = (/** @type {string} */ name) => Math.max(0, parseFloat(style.getPropertyValue(name)) || 0);
  const size = px('font-size') || 1;
  Object.assign(spacing, {letter: px('letter-spacing') / size, word: px('word-spacing') / size});
}

/** @param {string} c */
function emsOf(c) {
  if (c > '\u2e80' || '…→←✓✗∅'.includes(c)) return 1;
  if (" ijlI.,:;'’!|()[]{}·".includes(c)) return NARROW_EM;
  if ('frt-/"'.includes(c)) return 0.43;
  if ('mwMW@%'.includes(c)) return WIDE_EM;
  return c >= 'A' && c <= 'Z' ? CAPITAL_EM : USUAL_EM;
}

/** In px. @param {string} words @param {number} size of the type, in px */
export function textWidth(words, size) {
  let ems = 0;
  for (const c of words) ems += emsOf(c) + spacing.letter + (c === ' ' ? spacing.word : 0);
  const dots = words.includes('·') && CHINESE.test(words) ? words.split('·').length - 1 : 0;
  return (ems + dots * (1 - NARROW_EM)) * size;
}

/** The words, or as much of their beginning as fits, and an ellipsis. @param {string} words @param {number} size of the type, in px
 * @param {number} room in px */
export function fitText(words, size, room) {
  if (textWidth(words, size) <= room + 0.01) return words;
  const letters = [...words];
  while (letters.length && textWidth(`${letters.join('')}…`, size) > room) letters.pop();
  return letters.length ? `${letters.join('').trimEnd()}…` : '';
}

/** A text, and then with one clause less each time. @param {string} words */
const clausesOf = words =>
  [...words.matchAll(/ ?[:,;!·] | \(|[：，；！（]|$/g)].map(({index}) => words.slice(0, index)).reverse();

/** As many of a text's clauses as fit, or nothing. @param {string} whole @param {number} size of the type, in px
 * @param {number} room in px */
export const fitClauses = (whole, size, room) =>
  clausesOf(whole).find(words => textWidth(words, size) <= room + 0.01) ?? '';

/** Where a line may end, best first: after a clause, between words, and within “x = 5”. */
const BREAKS = [/[,;:!](?= )|[，；：！](?=.)/g, /(?<![×=]) (?!=)/g, /=(?=.)/g];

/** The ways to break a text into two lines, best first. @param {string} words */
export function breaksOf(words) {
  const widest = (/** @type {string[]} */ lines) => Math.max(...lines.map(line => textWidth(line, 1)));
  return BREAKS.flatMap(after =>
    [...words.matchAll(after)]
      .map(({index}) => [words.slice(0, index + 1).trim(), words.slice(index + 1).trim()])
      .map(lines => ({lines, width: widest(lines)}))
      .sort((a, b) => a.width - b.width)
      .map(({lines}) => lines),
  );
}

/** As many of a text's clauses as fit into two lines, or nothing. @param {string} whole
 * @param {number} size of the type, in px @param {number} room in px @returns {string[]} */
export function fitTwoLines(whole, size, room) {
  const forms = clausesOf(whole).flatMap(words => [[words], ...breaksOf(words)]);
  return forms.find(lines => lines.every(line => textWidth(line, size) <= room + 0.01)) ?? [''];
}

/** A name as it fits into a disc: whole, or shortened to its number, or to its initial. @param {string} name @param {number} r
 * @param {number} type the smallest size @returns {{words: string, size: number}} */
export function nameIn(name, r, type) {
  const room = 1.85 * r;
  const number = /\d+$/.exec(name)?.[0];
  const short = [name, number && name[0] + number, number].find(words => words && textWidth(words, type) <= room);
  const words = short ?? (r > 0.6 * type ? [...name][0] : '');
  return {words, size: Math.max(type, Math.min(0.74 * r, (1.4 * r) / textWidth(words, 1)))};
}

const PLACES = new Map([...CHARACTERS].map((c, i) => [c, i]));
const EMOJI_EM = 1.3;

/** Returns a character's width in em. A character that the font lacks is given the width of a Chinese character or of an
 * emoji. @param {string} c @param {number} weight */
function advanceOf(c, weight) {
  const i = PLACES.get(c);
  if (i === undefined) return c.length > 1 ? EMOJI_EM : 1;
  const [light, heavy] = /** @type {(400|600|700)[]} */ (weight < 600 ? [400, 600] : [600, 700]);
  const part = Math.max(0, Math.min(1, (weight - light) / (heavy - light)));
  return (ADVANCES[light][i] * (1 - part) + ADVANCES[heavy][i] * part) / 1000;
}

/** The exact width of a text in the product's own font, without kerning, in px.
 * @param {string} words @param {number} size of the type, in px @param {number} [weight] from 400 to 700 */
export function stageWidth(words, size, weight = 600) {
  let ems = 0;
  for (const c of words) ems += advanceOf(c, weight) + spacing.letter + (c === ' ' ? spacing.word : 0);
  return ems * size;
}
