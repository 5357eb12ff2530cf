/** The fields of a slide, and how it will look. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {lacksDescription} from '../description.js';
import {markdownElements} from '../markdown.js';
import {imageAddress, uploadImage} from './images.js';

/** As in app/teach/classes/plan.py. */
const MAX_SLIDE_CHARS = 4000;
const MAX_DESCRIPTION_CHARS = 300;

/** Slides with an image whose text fields the teacher has opened. @type {WeakSet<object>} */
const opened = new WeakSet();

/** @param {import('./part.js').PartForm} form @param {any} part */
export function slideFields(form, part) {
  const {editor, i18n} = form;
  const {t} = i18n;
  part.text ??= {};
  if (Object.keys(part.text).length) opened.add(part);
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
  return html`${showsText ? html`${form.words(part.text, 'plan.slide.text', {rows: 6, most: MAX_SLIDE_CHARS})}${preview(form, part)}` : nothing}
    <div class="pl-picture">${part.image ? html`<img src=${imageAddress(part.image)} alt="" loading="lazy" draggable="false">` : nothing}
      <div class="pl-tools">
        ${part.image ? descriptionField(form, part) : nothing}
        ${form.fileButton(part, part.image ? 'plan.slide.replace' : 'plan.slide.image', 'image/*', choose)}
        ${showsText ? nothing : html`<button type="button" class="quiet" @click=${openText}>${t('plan.slide.write')}</button>`}
        ${showsText && part.image ? html`<button type="button" class="quiet" @click=${() => set({image: '', label: ''})}>${t('plan.slide.remove')}</button>` : nothing}
        <label class="pl-check"><input type="checkbox" .checked=${live(Boolean(part.cluster))} @change=${(/** @type {any} */ e) => set({cluster: e.target.checked})}> ${t('plan.slide.cluster')}</label>
      </div></div>`;
}

/** @param {import('./part.js').PartForm} form @param {{image: string, label?: string}} part */
function descriptionField({editor, i18n: {t}}, part) {
  return html`<label class="h-field pl-description"><span>${t('plan.slide.label')} ${lacksDescription(part) ? html`<b>${t('plan.slide.label.missing')}</b>` : nothing}</span>
    <textarea rows="2" maxlength=${MAX_DESCRIPTION_CHARS} placeholder=${t('plan.slide.label.hint')} .value=${live(part.label ?? '')} @input=${editor.edits(value => (part.label = value))}></textarea></label>`;
}

/** The tree that was last shown for a slide: it stays while the teacher types. @type {WeakMap<object, {text: string, tree: any[]}>} */
const shown = new WeakMap();

/** @param {import('./part.js').PartForm} form @param {any} part */
function preview({editor, i18n}, part) {
  const text = part.text[i18n.lang()] || Object.values(part.text)[0];
  if (editor.previews.has(text) && shown.get(part)?.text !== text)
    shown.set(part, {text, tree: structuredClone(editor.previews.get(text) ?? [])});
  const tree = text && shown.get(part)?.tree;
  return tree
    ? html`<div class="pl-preview markdown" role="group" tabindex="0" aria-label=${i18n.t('plan.slide.preview')}>${markdownElements(tree)}</div>`
    : nothing;
}
