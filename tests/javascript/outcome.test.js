/** What the student and the teacher are told of a task. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {outcomeOf} from '../../static/js/teach/outcome.js';

for (const [outcome, task] of [
  ['wrong', {kind: 'question', begun: true, closed: true}],
  ['complete', {kind: 'question', begun: true, closed: true, complete: true}],
  ['new', {kind: 'question'}],
  ['begun', {kind: 'skill', begun: true}],
  ['closed', {kind: 'skill', begun: true, closed: true}],
  ['closed', {kind: 'level', closed: true}],
])
  test(`${JSON.stringify(task)} is ${outcome}`, () => assert.equal(outcomeOf(task), outcome));
