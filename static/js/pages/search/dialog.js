/** The search over any page. */

import {openDialog} from '../../core/dialog.js';
import {session} from '../../core/page.js';
import {closeRun} from '../run-frame.js';
import {Finder} from './finder.js';
import {makeSheet} from '../../core/sheet.js';

const MAX_RESULTS = 8;

/** It outlasts the page, for those who come back to try the next result. @param {string} [query] */
const lastQuery = query => session('search', 'query', query);

/** @type {{open: (typed: string) => void}|undefined} */
let made;

/** @param {import('../../core/i18n.js').I18n} i18n */
export async function searchDialog(i18n) {
  if (made) return made;
  const [dialog] = await Promise.all([makeSheet('se-dialog', ['stills', 'search', 'run-frame']), i18n.more('search')]);
  const root = dialog.appendChild(document.createElement('div'));
  const finder = new Finder(root, i18n, {limit: MAX_RESULTS, close: () => dialog.close(), changed: lastQuery});
  dialog.addEventListener('close', () => closeRun(dialog));
  made = {
    open(typed) {
      dialog.setAttribute('aria-label', i18n.t('search.headline'));
      finder.search(typed || lastQuery());
      openDialog(dialog);
      finder.field.setSelectionRange(typed.length, finder.query.length);
    },
  };
  return made;
}
