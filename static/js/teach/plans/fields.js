/** Fields that several parts of the editor use. */

import {html} from '../../../vendor/lit-html/lit-html.js';

/** A field that is left empty is not in the plan. @param {any} owner @param {string} key @param {string} value */
export function setField(owner, key, value) {
  if (value) owner[key] = value;
  else delete owner[key];
}

/** @param {number} value @param {number} least @param {number} most */
export const clamp = (value, least, most) => Math.max(least, Math.min(most, Math.round(value)));

/** A whole number. It shows only numbers that can be stored, so that one slip does not keep the whole plan from being saved.
 * @param {string} label @param {number} value @param {[least: number, most: number]} range @param {(value: number) => void} take */
export function numberField(label, value, [least, most], take) {
  const type = (/** @type {{target: HTMLInputElement}} */ {target}) => {
    if (!target.value) return;
    const number = clamp(target.valueAsNumber, least, most);
    target.valueAsNumber = number;
    take(number);
  };
  const refill = (/** @type {{target: HTMLInputElement}} */ {target}) => (target.valueAsNumber = value);
  return html`<input type="number" min=${least} max=${most} aria-label=${label} .value=${String(value)} @input=${type} @blur=${refill}>`;
}
