/** What the editor says below the cards: problems, progress, and what is still to do. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {sentenceOf} from '../../core/api.js';
import {lacksDescription} from '../description.js';

/** @param {import('./edit-main.js').Editor} editor */
export function notices(editor) {
  const {t} = editor.i18n;
  const {saveError, upload} = editor;
  const button = (/** @type {string} */ key, /** @type {() => unknown} */ run) =>
    html`<button type="button" class="button small" @click=${run}>${t(key)}</button>`;
  const notice = (/** @type {string} */ name, /** @type {string} */ text, /** @type {unknown[]} */ ...buttons) =>
    html`<p class="pl-tools pl-notice ${name}"><span data-announce=${name === 'pl-undescribed' ? nothing : 'result'}>${text}</span>${buttons}</p>`;
  const sides = /** @type {const} */ (['mine', 'theirs']).map(it =>
    button(`plan.conflict.${it}`, () => editor.save(it)),
  );
  const undescribed = editor.parts.filter(lacksDescription);
  const describe = button('plan.describe', () => editor.askForDescription(undescribed[0]));
  const isConflict = saveError?.code === 'plan-conflict';
  return html`<div class="pl-notices">
      ${isConflict ? notice('pl-problem pl-conflict', t('errors.plan-conflict'), ...sides) : nothing}
      ${saveError && !isConflict ? notice('pl-problem', sentenceOf(saveError, editor.i18n)) : nothing}
      ${editor.problem ? notice('pl-problem', editor.problem) : nothing}
      ${editor.parts.length || upload ? nothing : html`<p class="fs-help">${t('plan.deck.text')}</p>`}
      ${upload ? notice('', t('plan.deck.progress', upload)) : nothing}
      ${undescribed.length && !upload ? notice('pl-undescribed', t('plan.undescribed', {count: undescribed.length}), describe) : nothing}</div>`;
}
