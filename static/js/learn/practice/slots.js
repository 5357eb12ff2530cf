/** The controls of the editor: one for each shape of slot in app/learn/practice/form.py. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fillOf} from './pictures.js';

/** @import {Slot, Values} from './types.js' */
/** @import {Editor} from './editor.js' */
/** A slot at one place of a draft. `at` is its path, and `name` tells it from the same slot elsewhere.
 * @typedef {{slot: Slot, values: Values, at: string, name: string}} Place */

export const ON = 'on';
/** @type {Record<string, string>} */ const KEYBOARDS = {number: 'numeric', dotted: 'decimal'};

/** @param {Slot} slot @param {Values} values */
export const held = (slot, values) => values[slot.key] ?? slot.default ?? '';

/** The cells of a log get a keyboard with a dot, which goes on to the next cell: a phone's numbers have no space.
 * @param {Editor} editor @param {Place} place
 * @param {{hint?: string, onInput?: (input: HTMLInputElement) => void, onKey?: (event: KeyboardEvent) => void}} [more] */
export function textInput(editor, {slot, values, at, name}, {hint = slot.hint, onInput, onKey} = {}) {
  const [value, shape] = [held(slot, values), slot.shape ?? 'number'];
  const typed = (/** @type {Event} */ {target}) => {
    const input = /** @type {HTMLInputElement} */ (target);
    if (onInput) onInput(input);
    else editor.set(values, slot.key, shape === 'line' ? input.value : input.value.normalize('NFKC'));
  };
  return html`<input class="pe-${shape} ${slot.coloured ? 'pe-cell' : ''} ${value ? 'filled' : ''}" data-at=${at} aria-label=${name}
    aria-invalid=${editor.wrong === at ? 'true' : nothing} aria-describedby=${editor.wrong === at ? editor.problemId : nothing}
    .style=${`${fillOf(value)} --chars: ${(value || hint || '').length}`} .value=${value} placeholder=${hint && shape === 'line' ? editor.t('practice.editor.example', {hint}) : (hint ?? nothing)}
    inputmode=${(onInput ? KEYBOARDS.dotted : KEYBOARDS[shape]) ?? nothing} maxlength="80" autocomplete="off" autocapitalize="off" spellcheck="false"
    @input=${typed} @keydown=${onKey} @focus=${selectAll}>`;
}

/** So that typing replaces a short value. @param {Event} event */
export function selectAll({target}) {
  if (target instanceof HTMLInputElement && !target.matches('.pe-line')) target.select();
}

/** @param {string} at @param {string} name @param {string} text @param {boolean} isOn @param {() => void} toggle */
const toggleButton = (at, name, text, isOn, toggle) =>
  html`<button type="button" class="button small pe-toggle" data-at=${at} aria-label=${name} aria-pressed=${String(isOn)} @click=${toggle}>${text}</button>`;

/** @param {Editor} editor @param {Place} place */
function select(editor, {slot, values, at, name}) {
  const chosen = (/** @type {Event} */ {target}) =>
    editor.set(values, slot.key, /** @type {HTMLSelectElement} */ (target).value);
  return html`<select data-at=${at} aria-label=${name} @change=${chosen}>${slot.options?.map(
    ({id, label}) => html`<option value=${id} .selected=${id === held(slot, values)}>${editor.say(label)}</option>`,
  )}</select>`;
}

/** @param {Editor} editor @param {Place} place */
function rowToggles(editor, {slot, values, at, name}) {
  const chosen = held(slot, values).split(' ').filter(Boolean);
  return html`<span class="pe-toggles" role="group" aria-label=${name}>${editor
    .rowsOf(slot.among ?? '')
    .map((row, i) => {
      const [id, others] = [String(i + 1), chosen.filter(it => it !== String(i + 1))];
      const isOn = others.length < chosen.length;
      const toggle = () => editor.set(values, slot.key, (isOn ? others : [...others, id]).join(' '));
      return toggleButton(`${at}/${id}`, editor.named(row.name, name), row.name, isOn, toggle);
    })}</span>`;
}

/** @param {Editor} editor @param {Place} place */
export function control(editor, place) {
  const {slot, values, at, name} = place;
  if (slot.shape === 'choice') return select(editor, place);
  if (slot.shape === 'rows') return rowToggles(editor, place);
  if (slot.shape !== 'switch') return textInput(editor, place);
  const isOn = held(slot, values) === ON;
  return toggleButton(at, name, editor.say(slot.label), isOn, () => editor.set(values, slot.key, isOn ? '' : ON));
}

/** Controls side by side, each under its label. @param {Editor} editor @param {Slot[]} slots @param {Values} values
 * @param {string} path @param {string} [owner] */
export const labelled = (editor, slots, values, path, owner) =>
  slots.map(slot => {
    const label = editor.say(slot.label);
    const drawn = control(editor, {slot, values, at: `${path}/${slot.key}`, name: editor.named(label, owner)});
    if (slot.shape === 'switch') return drawn;
    const content = html`<span aria-hidden="true">${label}</span>${drawn}`;
    return slot.shape === 'rows'
      ? html`<span class="pe-labelled">${content}</span>`
      : html`<label class="pe-labelled ${slot.shape === 'line' ? 'wide' : ''}">${content}</label>`;
  });
