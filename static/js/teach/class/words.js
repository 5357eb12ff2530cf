/** A lesson's words as elements. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {classesOf, inLines, withValueParts} from '../../figure/stage/words.js';

/** A word that names something has that thing's colour. @param {import('../../types.js').Parts|undefined} parts
 * @param {import('../../types.js').Ctx} ctx */
export function wordElements(parts, ctx) {
  if (!parts) return nothing;
  return inLines(withValueParts(parts, ctx), (words, part) => {
    if (typeof part === 'string') return words;
    const [, kind, names] = part;
    if (kind === 'value') return html`<strong class="value-word ${names[0]}">${words}</strong>`;
    if (kind === 'strong') return html`<strong>${words}</strong>`;
    return html`<b class=${kind === 'client' || kind === 'board' ? classesOf(part, ctx) : `word ${kind}`}>${words}</b>`;
  });
}

/** What a step's challenge asks for. @param {import('./wire.js').Step} step @param {import('../../core/i18n.js').I18n} i18n */
export const taskOf = ({challenge}, i18n) => challenge?.task[i18n.lang()] ?? [];

/** What is done in the solution that the stage plays. @param {import('./desk.js').Desk} desk */
export function solutionCard({ctx: {i18n}, model: {clip, question, screen}}) {
  if (screen.kind !== 'solution' || !clip || question) return nothing;
  return html`<section class="card k-card k-solution"><h2>${i18n.t('class.solution')}</h2><p>${screen.text?.[i18n.lang()]}</p></section>`;
}
