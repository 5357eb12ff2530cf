/** The fields of a question that are typed, and the cut that is dragged. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {readNumbers, typed} from './numbers.js';
import {spoken} from './pictures.js';

/** @import {Field, Question} from './types.js' */
/** @import {QuestionView} from './question.js' */

/** In pixels: a blank without its numbers, and each of them. */
const BLANK_PX = 22,
  NUMBER_PX = 15;

/** A cut is an answer before it is touched: the diagram's own, or the one before all events. @param {Question} question @param {Field} field */
export function startOf({pictures}, {isCut, numbers}) {
  const given = pictures.find(it => it.type === 'diagram')?.cut;
  return isCut ? typed(given ?? Array(numbers).fill(0)) : [];
}

/** @param {QuestionView} view @param {Field} field @returns {import('./pictures.js').Cut} */
export function cutOf(view, {name, numbers = 0}) {
  const [counts, key] = [view.response, view.verdict?.key.response].map(
    it => readNumbers(it?.[name]?.[0], numbers) ?? undefined,
  );
  return {counts, key, move: view.locked ? undefined : to => view.answer(name, typed(to))};
}

/** What was typed, and the key where that differs. @param {QuestionView} view @param {Field} field */
function judged(view, field) {
  const {name, label} = field;
  const [given, key] = [view.response, view.verdict?.key.response ?? {}].map(it => view.labels(field, it));
  const state = given === key ? 'right' : given ? 'wrong' : 'missed';
  return html`<span class="pq-blank ${state}" data-field=${name}>${spoken(view.say(label))}
    ${state === 'wrong' ? html`<s>${given}</s>${spoken(`${view.t('practice.is.wrong')}.`)}` : nothing} <b>${key}</b></span>`;
}

/** Enter goes on to the next empty blank, and from the last sends the answer. @param {QuestionView} view @param {Field} field */
export function blankOf(view, field) {
  const {name, label, numbers = 1} = field;
  const width = BLANK_PX + NUMBER_PX * numbers + (numbers > 1 ? 0 : 6);
  if (view.verdict) return {width, template: judged(view, field)};
  const isLacking = (/** @type {Field} */ it) => Boolean(it.numbers) && !view.response[it.name].length;
  const changed = (/** @type {{target: HTMLInputElement}} */ {target}) => {
    const found = readNumbers(target.value, numbers);
    view.texts[name] = target.value;
    view.answer(name, found ? typed(found) : []);
  };
  const pressed = (/** @type {KeyboardEvent} */ {key}) => {
    if (key !== 'Enter' || view.locked) return;
    const next = !isLacking(field) && view.question?.fields.find(isLacking);
    if (next) view.focusBlank(next);
    else view.submit();
  };
  const template = html`<input class="pq-blank" data-field=${name} .style=${`width: ${width}px`} aria-label=${view.say(label)}
    aria-description=${view.t('practice.numbers', {count: numbers})} aria-invalid=${view.incomplete && isLacking(field) ? 'true' : nothing}
    placeholder=${Array(numbers).fill('_').join()} .value=${live(view.texts[name] ?? view.response[name][0]?.replace(/[()]/g, '') ?? '')} ?readonly=${view.locked}
    inputmode=${numbers > 1 ? 'decimal' : 'numeric'} enterkeyhint="next" maxlength="60" autocomplete="off" @input=${changed} @keydown=${pressed}>`;
  return {width, template};
}

/** Its part of the form. Blanks at events have none. @param {QuestionView} view @param {Field} field */
export function drawTyped(view, field) {
  if (field.at) return nothing;
  const key = view.verdict?.key.response[field.name];
  const isRight = String(key) === String(view.response[field.name]);
  const status = key
    ? view.t(`practice.diagram.cut.${isRight ? 'right' : 'wrong'}`, {counts: key[0]})
    : view.t('practice.diagram.cut.drag');
  return html`<div class="pq-field"><p>${view.say(field.label)}</p>
    ${field.isCut ? html`<p class="pq-status">${status}</p>` : blankOf(view, field).template}</div>`;
}
