/** Opens a class from a teacher's page. */

import {postJson} from '../core/api.js';
import {leaveFor} from '../core/leaving.js';

/** Opens a class and goes there to lead it. @param {object} what a lesson, a plan or a fresh cluster @param {string} course '' for none */
export async function openClass(what, course) {
  const {url, token} = await postJson('/api/classes', {...what, course});
  // A course's links lead its classes, which have no token.
  await leaveFor(token ? `${url}/lead#lead=${encodeURIComponent(token)}` : `${url}/lead`);
}
