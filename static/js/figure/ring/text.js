/** Builds shapes for lines of text, and shrinks or shortens text to fit a width. */

import {stageWidth} from '../../core/widths.js';
import {round} from './geometry.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Phrase} from '../../lenses/shared/shelf-types.js' */
/** @typedef {{x?: number, y?: number, size: number, tone?: string, weight?: number, anchor?: 'start'|'middle'|'end'}} Setting */

export const REGULAR = 400,
  SEMIBOLD = 600,
  BOLD = 700;
/** The distance from the vertical middle of a line of text to its baseline. `LINE_EM` is the height of a line. */
const BASELINE_EM = 0.33;
export const LINE_EM = 1.15;

/** @param {string} words @param {number} size */
export const widthOf = (words, size, weight = SEMIBOLD) => stageWidth(words, size, weight);

/** @param {Setting} setting */
const attributesOf = ({x = 0, y = 0, size, tone = 'ink', weight = SEMIBOLD, anchor = 'middle'}) => ({
  x: round(x),
  y: round(y + size * BASELINE_EM),
  'font-size': round(size),
  'font-weight': weight,
  'text-anchor': anchor,
  class: `tone-${tone}`,
});

/** Returns the shape for one line of text, vertically centred on `y`.
 * @param {string} words @param {Setting} setting @returns {Shape} */
export const textShape = (words, setting) => ['text', attributesOf(setting), words];

/** @param {Phrase} phrase @param {number} size */
export const phraseWidth = (phrase, size) =>
  phrase.reduce((sum, {text, tone}) => sum + widthOf(text, size, tone ? SEMIBOLD : REGULAR), 0);

/** @param {Phrase} phrase @param {Setting} setting its tone is that of the parts without one @returns {Shape} */
export function phraseShape(phrase, {tone = 'muted', ...setting}) {
  /** @type {Shape[]} */ const spans = phrase.map(it => [
    'tspan',
    {class: `tone-${it.tone ?? tone}`, 'font-weight': it.tone ? SEMIBOLD : REGULAR},
    it.text,
  ]);
  return ['text', attributesOf({...setting, tone, weight: REGULAR}), ...spans];
}

/** Returns the text, shortened with an ellipsis in its middle if it is wider than `room`.
 * @param {string} words @param {number} room
 * @param {number} size @param {number} weight */
export function shortened(words, room, size, weight) {
  const letters = [...words];
  let short = words;
  for (let kept = letters.length - 1; kept > 0 && widthOf(short, size, weight) > room + 0.01; kept--) {
    const tail = Math.floor(kept / 2);
    short = `${letters.slice(0, kept - tail).join('')}…${letters.slice(letters.length - tail).join('')}`;
  }
  return short;
}

/** Fits text into the width `room`: first by reducing its font size down to `least`, and then by shortening it.
 * @param {string} words @param {number} room @param {{size: number, least: number, weight: number}} type */
export function fitted(words, room, {size, least, weight}) {
  const fitting = Math.max(least, Math.min(size, (size * room) / widthOf(words, size, weight)));
  const short = shortened(words, room, fitting, weight);
  return {words: short, size: fitting, width: widthOf(short, fitting, weight)};
}

/** Fits a text of several coloured parts into the width `room`: first by reducing its font size down to `least`, and then by
 * shortening its widest part. @param {Phrase} phrase @param {number} room
 * @param {{size: number, least: number}} type */
export function fittedPhrase(phrase, room, {size, least}) {
  const fitting = Math.max(least, Math.min(size, (size * room) / phraseWidth(phrase, size)));
  const excess = phraseWidth(phrase, fitting) - room;
  const widths = phrase.map(it => phraseWidth([it], fitting));
  const widest = widths.indexOf(Math.max(...widths));
  const short = phrase.map((it, i) =>
    i === widest ? {...it, text: shortened(it.text, widths[i] - excess, fitting, it.tone ? SEMIBOLD : REGULAR)} : it,
  );
  return {phrase: short, size: fitting, width: phraseWidth(short, fitting)};
}
