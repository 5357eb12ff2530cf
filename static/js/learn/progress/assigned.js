/** A page whose address has `?course=ID&assignment=A` does its task for a course. */

import {owner} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {Emitter} from '../../core/emitter.js';
import {StoredRecords} from './records.js';

/** Without a `submission`, the attempt cannot count, because the page has shown the solution. Without a `student`, it
 * was made before the page knew its student.
 * @typedef {{student?: string, course: string, assignment: string, task: string, submission: object|null, at: number}} Waiting */

const query = new URLSearchParams(globalThis.location?.search);
const [course, assignment] = ['course', 'assignment'].map(name => /^[\w-]{1,40}$/.exec(query.get(name) ?? '')?.[0]);

export const assigned = course && assignment ? {course, assignment} : null;

/** For the address of another page of the same task. */
export const ASSIGNED_QUERY = assigned ? `?${new URLSearchParams(assigned)}` : '';

export const COURSE_ADDRESS = `${BASE}/course/${course}#assignment=${assignment}`;

/** Attempts that the server has not acknowledged. They outlast a reload. @type {StoredRecords<Waiting>} */
export const outbox = new StoredRecords('quorumscope.outbox.');
export const queued = new Emitter();

/** It replaces this student's waiting attempt with the same fields.
 * @param {Omit<Waiting, 'at'>} attempt @returns {string} its id */
export function putInOutbox(attempt) {
  const {student} = owner;
  const fields = Object.keys(attempt.submission ?? {});
  const id = [attempt.course, attempt.assignment, attempt.task, ...fields, student].join(' ').trim();
  outbox.write(id, {...attempt, student, at: Date.now()});
  return id;
}

/** @param {string} task its id @param {object|null} submission */
export function handIn(task, submission) {
  if (!assigned) return;
  putInOutbox({...assigned, task, submission});
  queued.notify();
}
