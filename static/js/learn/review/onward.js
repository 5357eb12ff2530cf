/** The way back to the lessons, after practice or a review. */

import {fetchJson} from '../../core/api.js';
import {inTab} from '../../core/keeping.js';
import {currentPlace} from '../progress/paths.js';
import {progress} from '../progress/store.js';

const AFTER_PRACTICE_KEY = 'quorumscope.after-practice';

/** The next lesson of the path that the learner has begun, or ''. */
export async function nextLessonAddress() {
  if (!progress.names('lesson').length) return '';
  const place = currentPlace(await fetchJson('/paths.json').catch(() => ({})));
  return place?.isBegun ? place.href : '';
}

/** A lesson's ending leaves its way on for the page that practises it, because that may be a topic's rules, or a lesson on
 * no path. @param {string} href */
export const leaveForPractice = href => inTab.write(AFTER_PRACTICE_KEY, {href});

/** Where practice leads back to, or ''. What an ending has left counts only for the visit that it began.
 * @returns {Promise<string>} */
export async function addressAfterPractice() {
  const left = inTab.readJson(AFTER_PRACTICE_KEY)?.href;
  inTab.write(AFTER_PRACTICE_KEY, null);
  if (left) history.replaceState({...history.state, afterPractice: left}, '');
  return history.state?.afterPractice ?? nextLessonAddress();
}
