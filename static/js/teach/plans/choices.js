/** The choices of a question. Each is one row with its translation and its mark, so these cannot come apart. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {focusOn} from '../focus.js';

/** @import {PartForm} from './part.js' */
/** @typedef {Record<string, string>} Choice by language */
/** @typedef {{choices: Choice[], truth?: string}} Asking `truth` is the index of the right choice */

/** As in app/teach/classes/wording.py. */
const MAX_CHOICES = 8;
const MAX_CHOICE_CHARS = 120;

/** Gives the question these choices. The right one keeps its mark; if it is gone, none is right.
 * @param {Asking} part @param {Choice[]} choices */
function rearrange(part, choices) {
  const index = choices.indexOf(part.choices?.[Number(part.truth || NaN)]);
  part.choices = choices;
  if (index < 0) delete part.truth;
  else part.truth = String(index);
}

/** @param {PartForm} form @param {Asking} part */
export function choiceFields(form, part) {
  const {t} = form.i18n;
  const {choices = []} = part;
  const {langs} = form.languages.of(part);
  /** @param {Choice[]} changed @param {number} row which gets the focus */
  const change = (changed, row) => {
    rearrange(part, changed);
    form.changed();
    focusOn(form.editor.root.querySelectorAll('.pl-choice-texts > :first-child')[row]);
  };
  const insert = (/** @type {number} */ at) => choices.length < MAX_CHOICES && change(choices.toSpliced(at, 0, {}), at);
  const mark = (/** @type {number} */ i) => () => {
    if (i < 0) delete part.truth;
    else part.truth = String(i);
    form.changed();
  };

  /** Each pasted line becomes a choice, if there is room for all. @param {number} i @param {string} lang */
  const paste = (i, lang) => (/** @type {ClipboardEvent} */ e) => {
    const lines = (e.clipboardData?.getData('text') ?? '').split('\n').filter(line => line.trim());
    const empty = choices.slice(i).filter(it => !it[lang]);
    const added = lines.slice(empty.length).map(() => /** @type {Choice} */ ({}));
    const fits = choices.length + added.length <= MAX_CHOICES && lines.every(it => it.length <= MAX_CHOICE_CHARS);
    if (lines.length < 2 || !fits) return;
    e.preventDefault();
    const rows = [...empty, ...added];
    for (const [n, line] of lines.entries()) rows[n][lang] = line.trim();
    change([...choices, ...added], i);
  };

  /** As in a text, Enter before the first letter makes a row above. @param {number} i */
  const enter = i => (/** @type {KeyboardEvent & {target: HTMLInputElement}} */ e) => {
    if (e.key !== 'Enter' || e.isComposing) return;
    if (e.target.value && !e.target.selectionEnd) insert(i);
    else if (choices[i + 1] && !Object.keys(choices[i + 1]).length) change(choices, i + 1);
    else insert(i + 1);
  };

  const row = (/** @type {Choice} */ choice, /** @type {number} */ i) => {
    const number = i + 1;
    const field = (/** @type {string} */ lang) => {
      const label = form.languages.label(part, t('plan.choice', {number}), lang);
      return html`<input type="text" lang=${lang} maxlength=${MAX_CHOICE_CHARS} aria-label=${label} placeholder=${label} .value=${live(choice[lang] ?? '')}
        @input=${form.writes(part, () => choice, lang)} @keydown=${enter(i)} @paste=${paste(i, lang)}>`;
    };
    const tool = (/** @type {string} */ sign, /** @type {string} */ key, /** @type {(() => void)|false} */ run) =>
      html`<button type="button" class="quiet" aria-label=${t(key, {number})} title=${t(key, {number})} ?disabled=${!run} @click=${run || nothing}>${sign}</button>`;
    const up = () => change(choices.toSpliced(i - 1, 2, choice, choices[i - 1]), i - 1);
    const remove = () => change(choices.toSpliced(i, 1), Math.max(0, i - 1));
    return html`<div class="pl-choice"><input type="radio" name="truth" aria-label=${t('plan.choice.right', {number})} .checked=${live(part.truth === String(i))} @change=${mark(i)}>
      <span class="pl-choice-texts">${langs.map(field)}</span>
      ${tool('↑', 'plan.choice.up', i > 0 && up)}${tool('✕', 'plan.choice.remove', choices.length > 1 && remove)}</div>`;
  };

  return html`<form class="pl-choices" @submit=${(/** @type {Event} */ e) => e.preventDefault()}><fieldset><legend>${t('plan.choices')}</legend>${choices.map(row)}
    <div class="pl-choice"><label class="pl-check"><input type="radio" name="truth" .checked=${live(!part.truth)} @change=${mark(-1)}> ${t('plan.truth.none')}</label>
      <button type="button" class="quiet" ?disabled=${choices.length >= MAX_CHOICES} @click=${() => insert(choices.length)}>${t('plan.choice.add')}</button></div></fieldset></form>`;
}
