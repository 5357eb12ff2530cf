/** The path through the course that this tab follows (app/learn/lessons/paths.py). It is kept in the tab, because a
 * challenge is played at another address, and leads on from there. */

import {BASE} from '../../core/base.js';
import {session} from '../../core/page.js';

/** @returns {{path?: string, lesson?: string, next?: string}} */
const followed = () => JSON.parse(session('path', 'course') || '{}');

/** On a lesson's page: notes the path that the address names, or that the tab has followed so far.
 * @param {string} lesson @param {Record<string, string>} nextOn the next lesson on each path that has this one */
export function followPath(lesson, nextOn) {
  const path = new URLSearchParams(location.search).get('path') ?? followed().path ?? '';
  if (Object.hasOwn(nextOn, path)) session('path', 'course', JSON.stringify({path, lesson, next: nextOn[path]}));
}

/** The link to what follows a lesson or a task of the exam, or else to the contents, with the key of its words.
 * @param {string} name @param {string} inCourse what follows it on no path, below /lessons @param {boolean} isExam */
export function linkAfter(name, inCourse, isExam) {
  const {path, lesson, next} = followed();
  const after = lesson === name ? next && `${next}?path=${path}` : inCourse;
  if (!after)
    return isExam ? {href: `${BASE}/exam`, key: 'pages.nav.exam'} : {href: `${BASE}/lessons`, key: 'lesson.contents'};
  const key = isExam ? 'lesson.done.task' : after.startsWith('part/') ? 'lesson.done.part' : 'lesson.done.next';
  return {href: `${BASE}/lessons/${after}`, key};
}

export const leavePath = () => session('path', 'course', '');
