/** Sends a course the attempts that wait for it. */

import {Problem, answered, owner, ownerHeaders} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {outbox, putInOutbox} from './assigned.js';

/** `closed`: no further attempt can earn the point.
 * @typedef {{id: string, kind: string, title: Record<string, string>, address: string, begun: boolean, complete: boolean,
 *   closed: boolean, points: number}} Task */
/** `due` is this student's own date, and `changed` is 0 or a time.
 * @typedef {{id: string, title: string, due: number, extended?: boolean, open: boolean, changed: number, score: number,
 *   of: number, tasks: Task[], week: string}} Assignment */
/** @typedef {{id: string, title: Record<string, string>, opened: number, attended: boolean, url: string}} PastClass */
/** What `GET /api/courses/ID/me` answers.
 * @typedef {{title: string, ends: number, kept: number, has_roster: boolean, locked: boolean, live: string,
 *   you: {id: string, name: string, number: string, listed: boolean}|null, assignments?: Assignment[], classes?: PastClass[],
 *   week?: {id: string, number: number, title: Record<string, string>, holiday: boolean, reading: string}|null, opens?: number}} Course */
/** What came of an attempt that left the outbox.
 * @typedef {{task: string, shown?: boolean, refusal?: string, feedback?: {missing?: string[], problem?: Record<string, string>|null}}} Outcome */

const TIMEOUT_MS = 30_000;
const FIRST_RETRY_MS = 2000;
const LONGEST_RETRY_MS = 60_000;
const TOO_MANY_REQUESTS = 429;

/** It does not go through core/server.js, which on the workbench asks the learner's own program.
 * @param {string} path below /api/courses @param {object} [body] @param {string} [student] for whom it asks
 * @returns {Promise<any>} */
async function askCourse(path, body, student = owner.student) {
  const headers = {'Content-Type': 'application/json', 'Accept-Language': document.documentElement.lang};
  const post = body && {method: 'POST', body: JSON.stringify(body)};
  const response = await fetch(`${BASE}/api/courses/${path}`, {
    headers: {...headers, ...ownerHeaders({student, seat: ''})},
    signal: AbortSignal.timeout?.(TIMEOUT_MS),
    ...post,
  });
  if (response.status >= 500 || response.status === TOO_MANY_REQUESTS) throw new Error(`HTTP ${response.status}`);
  return response.ok ? response.json() : answered(response); // a network's login page is no JSON, and no success
}

/** The server has said no, so asking again is of no use. @param {unknown} error @returns {error is Problem} */
export const isRefusal = error => error instanceof Problem && Boolean(error.code);

/** The attempt can still count when its student is signed in again. @param {unknown} error */
const isSignedOut = error => isRefusal(error) && ['student-changed', 'course-student'].includes(error.code);

/** The first student that it finds is this page's from then on. @param {string} course */
export async function fetchCourse(course) {
  /** @type {Course} */ const mine = await askCourse(`${course}/me`);
  owner.student ||= mine.you?.id ?? '';
  return mine;
}

/** The oldest first, with their ids in the outbox. @param {string} course */
const allWaiting = course =>
  outbox
    .ids()
    .flatMap(id => [outbox.read(id)].flatMap(it => (it?.course === course ? [{id, ...it}] : [])))
    .sort((a, b) => a.at - b.at);

/** @param {{student?: string}} attempt */
const isOwn = ({student}) => !student || student === owner.student;

/** Without those of this browser's other students. @param {string} course */
export const waitingFor = course => allWaiting(course).filter(isOwn);

/** Those of this browser's other students stay. @param {string} course */
export function dropWaiting(course) {
  for (const {id} of waitingFor(course)) outbox.remove(id);
}

/** The wait before the next try. @param {number} lastMs 0 after a success */
export const nextRetryMs = lastMs => Math.min(lastMs * 2 || FIRST_RETRY_MS, LONGEST_RETRY_MS);

/** Hands in an attempt whose answer a page waits for. It stays in the outbox until the server has answered.
 * @param {{course: string, assignment: string, task: string, submission: object}} attempt
 * @param {() => boolean} stillWaits is asked before and after each pause; if not, the outbox takes over */
export async function handInAndWait(attempt, stillWaits) {
  const {course, assignment, task, submission} = attempt;
  const id = putInOutbox(attempt);
  for (let waitMs = nextRetryMs(0); ; waitMs = nextRetryMs(waitMs))
    try {
      const answer = await askCourse(`${course}/assignments/${assignment}/attempts`, {task, submission});
      outbox.remove(id);
      return answer;
    } catch (error) {
      if (isRefusal(error) && !isSignedOut(error)) outbox.remove(id);
      if (isRefusal(error) || !stillWaits()) throw error;
      await new Promise(resolve => {
        setTimeout(resolve, waitMs);
        addEventListener('online', resolve, {once: true});
      });
      if (!stillWaits()) throw error;
    }
}

/** Empties the course's outbox, and updates the tasks in `mine`. It throws if the server cannot be reached, and what was
 * not sent then stays. The server counts an attempt once, however often it arrives. It also judges those that name another
 * student, because the teacher may have merged the two.
 * @param {string} course @param {Course} mine @param {(outcome: Outcome) => void} report */
export async function sendWaiting(course, mine, report) {
  for (const {id, student, assignment, task, submission} of allWaiting(course)) {
    const known = mine.assignments?.find(it => it.id === assignment)?.tasks.find(it => it.id === task);
    if (student && !(mine.you && (isOwn({student}) || (known && submission)))) continue;
    if (known && submission)
      try {
        const path = `${course}/assignments/${assignment}/attempts`;
        const answer = await askCourse(path, {task, submission}, student || owner.student);
        Object.assign(known, answer.task);
        report({task, feedback: answer.feedback});
      } catch (error) {
        if (!isRefusal(error)) throw error;
        if (isSignedOut(error)) continue;
        report({task, refusal: error.message});
      }
    else if (known) report({task, shown: true});
    if (JSON.stringify(outbox.read(id)?.submission) === JSON.stringify(submission)) outbox.remove(id);
  }
}
