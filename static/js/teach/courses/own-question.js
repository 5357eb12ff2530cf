/** A teacher's own question in an assignment. */

import {live} from '../../../vendor/lit-html/directives/live.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {Question} from './wire.js' */
/** @typedef {{ask: Question['ask'], text: string, choices: string[], right: number, answer: string, explanation: string, hideKey: boolean,
 *   stored?: StoredChoice[]}} Draft
 * `right` is the index of the right choice, or -1; `answer` is the right number or text. Both stay while `ask` changes.
 * `stored` has the choice with which each row began. */
/** @typedef {{id: string, words: string, isRight: boolean, isReworded?: boolean}} StoredChoice
 * `isReworded` is the teacher's word on whether other words in its row are still this choice. */

const ASKS = ['choices', 'number', 'text'];
const MAX_CHOICES = 8;
const MAX_CHARS = {text: 1000, choice: 120, answer: 300};

/** @param {Question} [question] @param {string[]} [ids] of its choices @returns {Draft} */
export function draftOf(
  {ask, text, choices = [], truth, explanation = '', hide_key} = {ask: 'choices', text: '', hide_key: true},
  ids = [],
) {
  const hasChoices = ask === 'choices';
  return {
    ask,
    text,
    choices: [...choices],
    right: hasChoices && truth ? Number(truth) : -1,
    answer: hasChoices ? '' : (truth ?? ''),
    explanation,
    hideKey: Boolean(hide_key),
    stored: ids.map((id, i) => ({id, words: choices[i], isRight: truth === String(i)})),
  };
}

/** The rows that have words. @param {Draft} draft */
const filledRows = ({choices}) => [...choices.keys()].filter(i => choices[i]?.trim());

/** The stored choice that new words in this row have displaced. The server recognises a choice that has only moved.
 * @param {Draft} draft @param {number} i */
function displacedIn({choices, stored = []}, i) {
  const words = choices[i]?.trim();
  const isNew = words && !stored.some(it => it.words.trim() === words);
  return isNew && stored[i] && !choices.some(it => it?.trim() === stored[i].words.trim()) ? stored[i] : null;
}

/** Unless the teacher says so, new words don't turn a wrong answer into a right one. @param {Draft} draft @param {number} i */
function keepsAnswers(draft, i) {
  const stored = displacedIn(draft, i);
  return Boolean(stored && (stored.isReworded ?? (stored.isRight || draft.right !== i)));
}

/** The field `choice_ids` of a question whose choices were edited. @param {Draft} draft */
export function choiceIdsOf(draft) {
  const {ask, choices, stored = []} = draft;
  const rows = filledRows(draft);
  const isUntouched = rows.length === stored.length && stored.every((it, i) => it.words === choices[i]);
  if (ask !== 'choices' || !stored.length || isUntouched) return {};
  const stays = (/** @type {number} */ i) => stored[i]?.words === choices[i] || keepsAnswers(draft, i);
  return {choice_ids: rows.map(i => (stays(i) ? stored[i].id : ''))};
}

/** Empty choices are left out, and the right one keeps its mark. @param {Draft} draft @returns {Question} */
export function questionOf(draft) {
  const {ask, text, choices, right, answer, explanation, hideKey} = draft;
  const about = {ask, text, explanation, hide_key: hideKey};
  if (ask !== 'choices') return {...about, ...(answer.trim() ? {truth: answer.trim()} : {})};
  const filled = filledRows(draft);
  const truth = filled.indexOf(right);
  return {...about, choices: filled.map(i => choices[i]), ...(truth < 0 ? {} : {truth: String(truth)})};
}

/** Enter goes to the next choice, of which the last is empty. @param {KeyboardEvent & {target: HTMLInputElement}} e */
function nextOnEnter({key, target}) {
  if (key !== 'Enter') return;
  const fields = [...(target.closest('fieldset')?.querySelectorAll('input') ?? [])].filter(it => it.type === 'text');
  fields[fields.indexOf(target) + 1]?.focus();
}

/** @param {Draft} draft is changed in place @param {string} group names its radio buttons
 * @param {import('../../core/i18n.js').I18n['t']} t @param {() => void} changed @param {boolean} isBegun by students */
export function questionFields(draft, group, t, changed, isBegun) {
  const writing = (/** @type {(value: string) => unknown} */ write) => (/** @type {Event} */ e) => {
    write(/** @type {HTMLInputElement} */ (e.target).value);
    changed();
  };
  const field = (/** @type {string} */ name) => writing(value => Object.assign(draft, {[name]: value}));
  const radio = (/** @type {number} */ i, /** @type {string} */ label) =>
    html`<input type="radio" name=${group} aria-label=${label} .checked=${live(draft.right === i)} @change=${writing(() => (draft.right = i))}>`;
  const rewording = (/** @type {number} */ i) => {
    const stored = isBegun && displacedIn(draft, i);
    if (!stored) return nothing;
    const keeps = keepsAnswers(draft, i);
    return html`<label class="tc-option tc-note tc-reworded"><input type="checkbox" .checked=${live(keeps)} @change=${writing(() => (stored.isReworded = !keeps))}>${t('teach.question.reworded', {words: stored.words})}</label>`;
  };
  const choice = (/** @type {number} */ i) =>
    html`<div class="tc-option">${radio(i, t('teach.question.is-right', {n: i + 1}))}
      <input aria-label=${t('teach.question.choice', {n: i + 1})} placeholder=${t('teach.question.choice', {n: i + 1})} maxlength=${MAX_CHARS.choice} ?required=${i < 2 || i === draft.right}
        .value=${live(draft.choices[i] ?? '')} @input=${writing(value => (draft.choices[i] = value))} @keydown=${nextOnEnter}></div>${rewording(i)}`;
  // There is always one empty field for a further choice.
  const count = Math.min(MAX_CHOICES, Math.max(2, draft.choices.findLastIndex(Boolean) + 2));
  const choices =
    () => html`<fieldset class="tc-options"><legend>${t('teach.question.choices')}</legend>${[...Array(count).keys()].map(choice)}
    <label class="tc-option">${radio(-1, t('teach.question.poll'))}${t('teach.question.poll')}</label></fieldset>`;
  const answer = () => html`<label class="tc-field">${t('teach.question.answer')}
    <input maxlength=${MAX_CHARS.answer} inputmode=${draft.ask === 'number' ? 'decimal' : 'text'} .value=${live(draft.answer)} @input=${field('answer')}></label>`;
  return html`<div class="tc-question"><label class="tc-field">${t('teach.question.text')}<textarea rows="2" maxlength=${MAX_CHARS.text} required .value=${live(draft.text)} @input=${field('text')}></textarea></label>
    <label class="tc-field">${t('teach.question.ask')}<select @change=${field('ask')}>
      ${ASKS.map(ask => html`<option value=${ask} .selected=${ask === draft.ask}>${t(`teach.question.ask.${ask}`)}</option>`)}</select></label>
    ${draft.ask === 'choices' ? choices() : answer()}
    <label class="tc-field">${t('teach.question.explanation')}<input maxlength=${MAX_CHARS.text} .value=${live(draft.explanation)} @input=${field('explanation')}></label>
    <label class="tc-option"><input type="checkbox" .checked=${live(draft.hideKey)} @change=${writing(() => (draft.hideKey = !draft.hideKey))}>${t('teach.question.hide-key')}</label></div>`;
}
