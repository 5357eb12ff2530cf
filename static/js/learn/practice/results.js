/** The answer to one's own question, as it heads the solution. */

import {html} from '../../../vendor/lit-html/lit-html.js';

/** A card with more lines than this folds all but the first few, but never a number that is asked. */
const MOST_LINES = 6,
  FIRST_LINES = 4;

/** @param {import('./source.js').Sheet} sheet @param {import('./types.js').Edited['findings']} findings
 * @param {import('./question.js').QuestionView} view */
export function resultsOf({question, key}, findings, view) {
  const {t} = view;
  const stated = (/** @type {boolean} */ isAsked) =>
    (findings ?? []).filter(it => Boolean(it.isAsked) === isAsked).map(it => [view.say(it.label), view.say(it.answer)]);
  const answered = question.fields.filter(({name}) => key.response[name]);
  const fields = answered.map(it => [
    view.say(it.subject ?? it.label),
    view.labels(it, key.response) || t('practice.nothing'),
  ]);
  const lines = [...stated(true), ...fields, ...stated(false)];
  if (!lines.length) return t('practice.undecided');
  if (lines.length === 1) return html`<b>${t('practice.expected', {options: lines[0][1]})}</b>`;
  const drawn = lines.map(([label, it]) => html`<span>${label} <b>${it}</b></span>`);
  const open = Math.max(
    FIRST_LINES,
    stated(true).length + answered.map(it => Boolean(it.numbers)).lastIndexOf(true) + 1,
  );
  if (lines.length - open <= MOST_LINES - FIRST_LINES) return drawn;
  const folded = drawn.splice(open);
  return html`${drawn}<details><summary>${t('practice.editor.more', {count: folded.length})}</summary>${folded}</details>`;
}
