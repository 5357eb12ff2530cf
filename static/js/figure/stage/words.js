/** A lesson's words as the page shows them: what is bound to an object wears its colour and lights it up. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {onPress} from '../../core/dom.js';
import {bodyOf} from '../../core/events.js';
import {pieces, withoutBreaks} from '../../core/linebreaks.js';
import {splitAtTerms, termButton} from '../../core/terms.js';
import {eraNumber, eraLook} from '../../lenses/values.js';
import {coloursOf} from '../value-colours.js';
import {splitAtValues} from './value-words.js';

/** @typedef {import('../../types.js').Parts} Parts */
/** @typedef {import('../../types.js').Message} Message */

/** The colour of these messages' pills in this run. Where they wear their values' colours, and differ, a word has none.
 * @param {import('../../types.js').Ctx} ctx @param {string[]} types */
function colourOf({store, lens, lenses, showing}, types) {
  const sends = store.range(1, store.head).filter(e => e.kind === 'send' && types.includes(bodyOf.send(e).type));
  const colours = (showing?.names.map(name => lenses.of(name)) ?? [lens]).flatMap(one =>
    sends
      .filter(({service}) => service === one.service || service === one.client)
      .map(e => {
        const m = /** @type {Message} */ ({...bodyOf.send(e), src: e.node, service: e.service});
        return one.message(m).color;
      }),
  );
  if (!colours.length) return lens.wordColour?.(types[0]) || 'message';
  return new Set(colours).size === 1 ? colours[0] : 'ink';
}

/** @param {import('../../types.js').Ctx} ctx @param {string} kind @param {string[]} names */
export function styleOf(ctx, kind, names) {
  if (kind === 'message') return colourOf(ctx, names);
  if (kind === 'era') return `era era-${eraLook(eraNumber(Number(names[0].split(' ')[1])))}`;
  return (kind === 'client' && names.length === 1 && ctx.lens.hueOf?.(names[0])) || kind;
}

/** Returns the parts with each value of the lesson as a part of the kind `value`, whose name is its colour. A part that points
 * at the picture stays as it is. @param {Parts} parts @param {import('../../types.js').Ctx} ctx @returns {Parts} */
export function withValueParts(parts, ctx) {
  const colours = coloursOf(ctx, ctx.playhead?.shown?.view);
  return parts.flatMap(
    /** @returns {Parts} */ part => {
      if (typeof part !== 'string') return [part];
      return splitAtValues(part, colours).map(({text, tone}) => (tone ? [text, 'value', [tone]] : text));
    },
  );
}

/** Returns the classes of a part that points at the picture. If it spells one value, it has that value's colour.
 * @param {Exclude<Parts[number], string>} part @param {import('../../types.js').Ctx} ctx */
export function classesOf([text, kind, names], ctx) {
  const tones = withValueParts([text], ctx).flatMap(it => (typeof it === 'string' ? [] : it[2]));
  return `word ${kind === 'board' && tones.length === 1 ? tones[0] : styleOf(ctx, kind, names)}`;
}

/** @param {Parts} parts @param {import('../../types.js').Ctx} ctx @param {import('../authored/spotlight.js').Spotlight} spotlight */
export function renderParts(parts, ctx, spotlight) {
  return inLines(withTermParts(withValueParts(parts, ctx)), (words, part) => {
    if (typeof part === 'string') return words;
    const [, kind, names] = part;
    const defined = () => (names.length && kind !== 'measure' ? termButton(words, names[0], ctx.i18n) : words);
    if (kind === 'term') return defined();
    if (kind === 'strong' || kind === 'measure') return html`<strong>${defined()}</strong>`;
    const style = classesOf(part, ctx);
    if (kind === 'value') return html`<strong class="value-word ${names[0]}">${words}</strong>`;
    if (kind === 'era') return html`<b class=${style}>${words}</b>`;
    const on = () => spotlight.point([[kind, names]]);
    const off = () => spotlight.point(null);
    const describe = onPress(() => {
      on();
      announce(spotlight.describe([[kind, names]]) || ctx.i18n.t('stage.word.absent'));
    });
    const key = (/** @type {KeyboardEvent} */ e) => (e.key === 'Escape' ? off() : describe(e));
    // No <button>: that would be a box of its own, and a comma after it might begin the next line.
    return html`<span role="button" tabindex="0" class=${style} @pointerenter=${on} @pointerleave=${off} @focus=${on} @blur=${off} @click=${describe} @keydown=${key}>${words}</span>`;
  });
}

/** The parts with the glossary's terms as parts of their own. Strong words are not split, but name their first term.
 * @param {Parts} parts @returns {Parts} */
function withTermParts(parts) {
  /** @type {Set<string>} */ const seen = new Set();
  const termsIn = (/** @type {string} */ text) => splitAtTerms(text, seen).flatMap(([, id]) => id ?? []);
  /** @type {Parts} */
  const named = parts.map(it => (typeof it !== 'string' && it[1] === 'strong' ? [it[0], it[1], termsIn(it[0])] : it));
  return named.flatMap(
    /** @returns {Parts} */ part =>
      typeof part === 'string'
        ? splitAtTerms(part, seen).map(([text, id]) => (id ? [text, 'term', [id]] : text))
        : [part],
  );
}

/** Each part as `draw` makes it of its words, in which <wbr> says where a line may end.
 * @param {Parts} parts @param {(words: any[], part: Parts[number]) => any} draw */
export function inLines(parts, draw) {
  const found = pieces(parts.map(part => withoutBreaks(typeof part === 'string' ? part : part[0])));
  return parts.map((part, i) =>
    draw(
      found[i].map((piece, k) => (k ? html`<wbr>${piece}` : piece)),
      part,
    ),
  );
}
