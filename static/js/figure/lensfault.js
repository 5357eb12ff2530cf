/** Says on any page why a protocol is drawn without its lens. Fetched only when a lens has failed. */

import {tryStyles} from '../core/styles.js';
import {h} from '../core/dom.js';
import {I18n} from '../core/i18n.js';

const MAX_REASON_CHARACTERS = 300;

/** @param {string} service @param {unknown} error */
export async function showLensFault(service, error) {
  const i18n = new I18n(document.documentElement.lang.startsWith('zh') ? 'zh' : 'en');
  await i18n.more('lens');
  const card = h('div', {class: 'card lens-fault', 'data-announce': true}, [
    h('p', {}, [i18n.t('lens.failed', {service})]),
    h('button', {class: 'button small', type: 'button', onclick: () => card.remove()}, [i18n.t('lens.close')]),
    h('code', {}, [String(error).slice(0, MAX_REASON_CHARACTERS)]),
  ]);
  list().append(card);
}

/** @returns {Element} */
function list() {
  const known = document.querySelector('.lens-faults');
  if (known) return known;
  tryStyles('lensfault');
  return document.body.appendChild(h('div', {class: 'lens-faults'}));
}
