/** `/search?q=…`: the search as a page, whose address can be shared. */

import {byId, mountPage} from '../pages/page.js';
import {Finder} from '../pages/search/finder.js';

const MAX_RESULTS = 30;
/** Safari refuses to change the address more than 100 times in ten seconds. */
const ADDRESS_DELAY_MS = 200;

let timer = 0;

/** @param {string} query */
function keepInAddress(query) {
  const url = new URL(location.href);
  if (query) url.searchParams.set('q', query);
  else url.searchParams.delete('q');
  clearTimeout(timer);
  timer = setTimeout(() => history.replaceState(null, '', url), ADDRESS_DELAY_MS);
}

mountPage(({i18n}) => {
  const finder = new Finder(byId('finder'), i18n, {limit: MAX_RESULTS, changed: keepInAddress});
  i18n.subscribe(() => finder.draw());
  finder.search(new URLSearchParams(location.search).get('q') ?? '');
  if (!finder.query) finder.field.focus();
});
