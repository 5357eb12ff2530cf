/** Opens a student's or a teacher's link. If that would replace who this browser is, it asks first. */

import {postJson} from '../core/api.js';

/** The refusals of app/teach/web/identity.py. */
const SOMEBODY_ELSE = ['other-student', 'other-teacher'];

/** @param {string} url of the route that takes the link's token @param {object} body
 * @param {import('../core/i18n.js').I18n} i18n
 * @returns {Promise<any>} the route's answer, or null if the visitor has chosen to stay */
export async function enterWithLink(url, body, i18n) {
  try {
    return await postJson(url, {...body, replace: false});
  } catch (/** @type {any} */ error) {
    if (!SOMEBODY_ELSE.includes(error.code)) throw error;
    const {askToSwitch} = await import('./switching.js');
    return (await askToSwitch(error, i18n)) ? postJson(url, body) : null;
  }
}
