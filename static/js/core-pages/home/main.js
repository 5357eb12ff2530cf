/** The front page: the first round of *Break it*, and the ways into the site. */

import {BASE} from '../../core/base.js';
import {orElse} from '../../core/keeping.js';
import {mountShop} from '../../learn/shop/mount.js';
import {mountPage, queryAll} from '../../pages/page.js';

/** @import {I18n} from '../../types.js' */

/** What links led to here, and now stands on the page of the protocols. */
const MOVED = ['#make', '#own'];

/** The code for returning students is loaded only for them. Their course is known from a cookie, which the server
 * does not get on a link from another site, or from the storage, which Safari empties after a week. @param {I18n} i18n */
async function welcomeBack(i18n) {
  const keys = orElse(() => Object.keys(localStorage), []);
  const hasCourse = 'course' in document.body.dataset || keys.includes('quorumscope.course');
  const hasJoined = 'joined' in document.body.dataset;
  if (
    hasCourse ||
    hasJoined ||
    keys.some(key => /^quorumscope\.(progress\.(skill|plan|lesson|latest)|practice|lessons)/.test(key))
  )
    (await import('./returning.js')).mountReturning(i18n, hasCourse, hasJoined);
}

function start() {
  mountPage(({i18n}) => void welcomeBack(i18n));
  for (const shop of queryAll('#shop')) mountShop(shop);
}

if (MOVED.includes(location.hash) || location.hash.startsWith('#g-'))
  location.replace(`${BASE}/protocols${location.hash}`);
else start();
