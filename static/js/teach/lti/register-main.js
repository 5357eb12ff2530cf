/** In the frame of a learning platform's administrator: the two servers learn of each other, and the frame may close. */

import {startAnnouncer} from '../../core/announcer.js';
import {fetchJson} from '../../core/api.js';

startAnnouncer();
const said = /** @type {HTMLElement} */ (document.getElementById('said'));

try {
  await fetchJson('/api/lti/register', {method: 'POST', body: said.dataset.given});
  said.textContent = said.dataset.done ?? '';
  (window.opener ?? window.parent).postMessage({subject: 'org.imsglobal.lti.close'}, '*');
} catch (error) {
  said.textContent = /** @type {any} */ (error).code ? /** @type {any} */ (error).message : (said.dataset.away ?? '');
}
