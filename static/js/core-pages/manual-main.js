/** A page of the manual: in the language that somebody chooses, where it is written in both. */

import {queryAll, startPage} from '../pages/page.js';

const {languages = ''} = document.body.dataset;
/** A link may ask for one of them, whatever this browser speaks elsewhere. */
let isAskedFor = new URLSearchParams(location.search).has('lang');

startPage(({i18n}) => {
  const lang = i18n.lang();
  if (!isAskedFor && languages.split(' ').includes(lang) && queryAll('article')[0]?.lang !== lang)
    location.replace(`?lang=${lang}${location.hash}`);
  isAskedFor = false;
});
