/** What has come of a student's task, for the student's page and the teacher's. */

/** `wrong`: a question's one answer was. `closed`: the attempts are used up, or the task was taken away.
 * @param {Pick<import('../learn/progress/handing.js').Task, 'kind'|'begun'|'complete'|'closed'>} task */
export function outcomeOf({kind, begun, complete, closed}) {
  if (complete) return 'complete';
  if (closed) return kind === 'question' ? 'wrong' : 'closed';
  return begun ? 'begun' : 'new';
}
