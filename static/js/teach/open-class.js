/** Opens a class from a teacher's page. */

import {postJson} from '../core/api.js';

/** Opens a class and goes there to lead it. @param {object} what a lesson, a plan or a fresh cluster @param {string} course '' for none */
export async function openClass(what, course) {
  const {url, token} = await postJson('/api/classes', {...what, course});
  // A course's links lead its classes, which have no token.
  location.href = token ? `${url}/lead#lead=${encodeURIComponent(token)}` : `${url}/lead`;
  await new Promise(resolve => addEventListener('pagehide', resolve, {once: true})); // a second press opens no second class
}
