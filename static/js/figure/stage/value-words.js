/** Finds the values that a sentence names, so that they have the same colours as in the picture. */

/** @import {Colours, Tone} from '../../lenses/shared/shelf-types.js' */

/** A name matches only as a whole, and also with spaces around its equals sign, as in “x = 2”. @param {string[]} names */
function patternOf(names) {
  const spellings = names
    .toSorted((a, b) => b.length - a.length)
    .map(name => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace('=', '\\s?=\\s?'));
  return new RegExp(`(?<![\\w/=])(${spellings.join('|')})(?![\\w/=]|[.-]\\w)`);
}

/** Splits a text into values, which have a tone, and the words between them.
 * @param {string} text @param {Colours} [colours] @returns {{text: string, tone?: Tone}[]} */
export function splitAtValues(text, colours) {
  if (!colours?.names.length) return [{text}];
  return text
    .split(patternOf(colours.names))
    .map((piece, i) => (i % 2 ? {text: piece, tone: colours.ofName(piece.replace(/\s?=\s?/, '='))} : {text: piece}))
    .filter(it => it.text);
}
