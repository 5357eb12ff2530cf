/** The fields of a slide. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {lacksDescription} from '../description.js';
import {uploadImage} from './images.js';

/** As in app/teach/classes/plan.py. */
const MAX_SLIDE_CHARS = 4000;
const MAX_DESCRIPTION_CHARS = 300;

/** Slides with an image whose text fields the teacher has opened. @type {WeakSet<object>} */
const opened = new WeakSet();

/** @param {import('./part.js').PartForm} form @param {any} part */
export function slideFields(form, part) {
  const {editor, i18n} = form;
  const {t} = i18n;
  if (Object.keys(part.text ?? {}).length) opened.add(part);
  const showsText = !part.image || opened.has(part);
  const set = (/** @type {Record<string, any>} */ fields) => {
    Object.assign(part, fields);
    editor.onChange();
  };
  const openText = () => {
    opened.add(part);
    editor.draw();
  };
  const choose = async (/** @type {File} */ file) => {
    set({image: await uploadImage(editor.key, file)});
    editor.askForDescription(part);
  };
  const text = () =>
    html`${form.words(part, 'text', 'plan.slide.text', {rows: 5, most: MAX_SLIDE_CHARS})}${form.languages.template(part)}`;
  return html`${showsText ? text() : nothing}${part.image ? descriptionField(form, part) : nothing}
    <div class="pl-tools">${form.fileButton(part.image ? 'plan.slide.replace' : 'plan.slide.image', 'image/*', choose)}
      ${showsText ? nothing : html`<button type="button" class="quiet" @click=${openText}>${t('plan.slide.write')}</button>`}
      ${showsText && part.image ? html`<button type="button" class="quiet" @click=${() => set({image: '', label: ''})}>${t('plan.slide.remove')}</button>` : nothing}
      <label class="fs-tick"><input type="checkbox" .checked=${live(Boolean(part.cluster))} @change=${(/** @type {any} */ e) => set({cluster: e.target.checked})}> ${t('plan.slide.cluster')}</label></div>`;
}

/** @param {import('./part.js').PartForm} form @param {{image: string, label?: string}} part */
function descriptionField({editor, i18n: {t}}, part) {
  return html`<label class="fs-field pl-description"><span>${t('plan.slide.label')} ${lacksDescription(part) ? html`<b>${t('plan.slide.label.missing')}</b>` : nothing}</span>
    <textarea rows="2" maxlength=${MAX_DESCRIPTION_CHARS} placeholder=${t('plan.slide.label.hint')} .value=${live(part.label ?? '')} @input=${editor.edits(value => (part.label = value))}></textarea></label>`;
}
