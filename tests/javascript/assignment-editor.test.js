/** What the editor of a course's assignment sends, also when another window has changed the assignment meanwhile. */

import assert from 'node:assert/strict';
import {mock, test} from 'node:test';

import './document.js';

document.documentElement = {lang: 'en', dataset: {}};
process.env.TZ = 'Europe/Berlin';
const at = text => Date.parse(`2027-${text}`);
mock.timers.enable({apis: ['Date'], now: at('03-25T23:30Z')}); // summer time begins on 28 March

const {Problem} = await import('../../static/js/core/api.js');
const {endOfDay} = await import('../../static/js/teach/assign/fields.js');
const {AssignmentEditor} = await import('../../static/js/teach/courses/assignment-editor.js');
const {localDay, timeOf} = await import('../../static/js/teach/courses/days.js');

const tasksOf = ids => [...ids].map(id => ({id}));
const SHIPPED = tasksOf('abcd');
const SET = {id: 'a1', title: 'Raft', opens: at('04-01T08:00:30Z'), due: at('04-09T21:59:59Z'), tasks: tasksOf('ab')};

function editorOf(assignment, {proposal, ends = Infinity, stored = assignment} = {}) {
  const page = {
    course: {assignments: [{id: 'a0'}, ...(stored ? [stored] : [])], ends},
    posted: [],
    t: (_, {n} = {}) => `Assignment ${n}`,
    async post(path, body) {
      page.posted.push([path, body]);
      if (page.isBegun && !body.confirm) throw new Problem({code: 'course-begun', message: 'Begun'}, 409);
      return {id: 'a2'};
    },
    run: work =>
      work().then(
        () => true,
        error => void (page.problem = error.code),
      ),
    confirm: question => (page.question = question),
    async load() {},
    draw() {},
    drawAndFocus() {},
  };
  return (page.editor = new AssignmentEditor(page, SHIPPED, assignment, proposal));
}

test("days end at 23:59 in the teacher's time zone, and homework lasts 90 days at most", () => {
  assert.deepEqual(
    [localDay(Date.now()), timeOf('2027-03-27'), timeOf('2027-03-28T12:00')],
    ['2027-03-26', at('03-27T22:59Z'), at('03-28T10:00Z')],
  );
  assert.deepEqual([at('06-23T10:00Z'), at('06-24T10:00Z')].map(endOfDay), [at('06-23T21:59Z'), at('06-23T21:59Z')]);
});

test('a new assignment is due in a week, or when the course ends, or as it was proposed', () => {
  const empty = {title: 'Assignment 2', opens: 0, week: undefined, tasks: []};
  assert.deepEqual(editorOf(null).body, {...empty, due: at('04-02T21:59Z')});
  assert.deepEqual(editorOf(null, {ends: at('03-27T10:00Z')}).body, {...empty, due: at('03-27T10:00Z')});
  const dates = {title: 'Paxos', week: 3, opens: at('04-05T06:00Z'), due: at('04-12T06:00Z')};
  assert.deepEqual(editorOf(null, {proposal: {...dates, task: 'c'}}).body, {...dates, tasks: ['c']});
});

test('a deadline keeps its seconds until it is changed, and a task is chosen once', () => {
  const editor = editorOf(SET);
  assert.deepEqual([editor.body.due, editor.isChanged], [SET.due, false]);
  editor.due = '2027-04-10T12:00';
  for (const [id, isChosen] of [
    ['c', true],
    ['c', true],
    ['a', false],
  ])
    editor.choose({id}, isChosen);
  assert.deepEqual([editor.body.due, editor.body.tasks, editor.isChanged], [at('04-10T10:00Z'), ['b', 'c'], true]);
  const again = Object.assign(editorOf(SET), editor.typed);
  assert.deepEqual([again.body, again.isChanged], [editor.body, true]);
});

test("saving keeps another window's changes", async () => {
  for (const [typed, stored, expected] of [
    ['ab', 'ba', 'ba'],
    ['ba', 'ab', 'ba'],
    ['abc', 'abd', 'abcd'],
    ['abc', 'b', 'bc'],
    ['b', 'abd', 'bd'],
  ]) {
    const moved = {opens: at('04-02T08:00Z'), due: at('05-01T10:00Z')};
    const editor = editorOf(SET, {stored: {...SET, ...moved, tasks: tasksOf(stored)}});
    Object.assign(editor, {title: 'Elections', entries: tasksOf(typed).map(task => ({task}))});
    assert.deepEqual(await editor.mergedBody(), {title: 'Elections', ...moved, tasks: [...expected]});
  }
});

test('a question that both windows have changed is replaced only by a second press', async () => {
  const asking = text => ({...SET, tasks: [{id: 'q', question: {ask: 'text', text}}]});
  const editor = editorOf(asking('Who?'), {stored: asking('When?')});
  const text = async () => (await editor.mergedBody()).tasks[0].question.text;
  assert.equal(await text(), 'When?');
  editor.entries[0].draft.text = 'Why?';
  await assert.rejects(text, {code: 'teach-changed'});
  assert.equal(await text(), 'Why?');
});

test('an assignment needs a task, and a change that students would notice needs a confirmation', async () => {
  const empty = editorOf(null);
  assert.deepEqual([await empty.save(false), empty.page.problem, empty.page.posted], [false, 'teach-no-tasks', []]);
  empty.choose({id: 'a'}, true);
  await empty.save(false);
  assert.deepEqual([empty.page.posted, empty.page.editor], [[['assignments', empty.body]], null]);

  const editor = editorOf(SET);
  const page = Object.assign(editor.page, {isBegun: true});
  await editor.save(false);
  assert.deepEqual([page.question.text, page.editor], ['Begun', editor]);
  await page.question.action();
  assert.deepEqual(
    page.posted.map(([path, {confirm}]) => `${path} ${confirm}`),
    ['assignments/a1 false', 'assignments/a1 true'],
  );
  assert.equal(page.editor, null);
});
