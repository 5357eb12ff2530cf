/** What every page has of the search: its button and its keys. The rest is fetched when somebody uses them. */

import {BASE, HAS_SEARCH} from '../../core/base.js';
import {holdKeys} from '../../core/fields.js';
import {ANYWHERE, isShortcut, keyOf} from '../../core/keys.js';

/** @param {KeyboardEvent} e */
function opensSearch(e) {
  if (e.altKey || e.defaultPrevented || document.querySelector('dialog[open]')) return false;
  if (e.ctrlKey || e.metaKey) return keyOf(e) === 'k';
  return keyOf(e) === '/' && isShortcut(e, ANYWHERE);
}

/** @param {import('../../core/i18n.js').I18n} i18n @param {Event} e */
async function openSearch(i18n, e) {
  e.preventDefault();
  const field = document.getElementById('search-field');
  if (field?.offsetParent) return field.focus(); // the search's own page
  const release = holdKeys();
  try {
    const {searchDialog} = await import('./dialog.js');
    (await searchDialog(i18n)).open(release());
  } catch {
    release();
    if (e.type === 'click' && e.target instanceof Element && e.target.closest('a')) location.assign(`${BASE}/search`);
  }
}

/** @param {import('../../core/i18n.js').I18n} i18n @param {AbortSignal} [signal] ends it */
export function mountSearch(i18n, signal) {
  if (!HAS_SEARCH) return;
  for (const link of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.to-search')))
    link.addEventListener('click', e => e.ctrlKey || e.metaKey || openSearch(i18n, e));
  addEventListener('keydown', e => opensSearch(e) && openSearch(i18n, e), {signal});
}
