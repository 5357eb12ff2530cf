/** What a page concludes from its class's messages, and the order of a course's students. */

import assert from 'node:assert/strict';
import {mock, test} from 'node:test';

import './document.js';

const {clock} = await import('../../static/js/teach/class/agenda.js');
const {ClassModel} = await import('../../static/js/teach/class/model.js');
const {slowdown} = await import('../../static/js/teach/class/moretime.js');
const {Stopwatch} = await import('../../static/js/teach/class/stopwatch.js');
const {classPolicy} = await import('../../static/js/teach/class/story-policy.js');
const {ballotOf} = await import('../../static/js/teach/class/teams.js');
const {namesakesOf, sortStudents, standing, strugglingStudents} = await import(
  '../../static/js/teach/courses/ranking.js'
);

mock.timers.enable({apis: ['Date'], now: 70_000});

/** The server's clock is at 20 s, which is 50 s behind this page's. */
function modelOf({question, you, screen, role = 'student', ...everybody}) {
  const model = new ClassModel(role);
  model.receive({type: 'screen', ...screen});
  model.receive({
    type: 'class',
    now: 20_000,
    question: question && {id: 'q', round: 1, step: '', words: {}, ...question},
    ...everybody,
  });
  if (you) model.receive({type: 'you', id: 'me', ...you});
  return model;
}

test('a closed vote stays open for the extra share of the time that it lasted', () => {
  const closed = {phase: 'closed', closed: 16_000, lasted: 8000};
  for (const [question, percent, expected] of [
    [closed, 100, [0, 'closed']],
    [closed, 150, [0, 'closed']],
    [closed, 200, [4000, 'open']],
    [closed, 0, [Infinity, 'open']],
    [{...closed, phase: 'revealed'}, 0, [0, 'revealed']],
  ]) {
    const model = modelOf({question, you: {percent}});
    assert.deepEqual([model.extraTime, model.question.phase], expected);
  }
});

test('a game slows down for the student with the most time who is here', () => {
  const factor = (...percents) =>
    slowdown({model: {lead: {roster: [{percent: 300}, ...percents.map(percent => ({percent, here: true}))]}}});
  assert.deepEqual([factor(), factor(100, 150), factor(200, 150), factor(0, 200)], [1, 1.5, 2, 5]);
});

test('without a second answer, the first one counts, but only after the reveal', () => {
  const answer = (round, value, question = 'q') => ({question, round, value});
  for (const [question, you, expected] of [
    [{}, {answer: answer(1, 'a'), first: 'a'}, ['a', '']],
    [{}, {answer: answer(1, 'a', 'other')}, ['', '']],
    [{round: 2}, {answer: answer(1, 'a'), first: 'a'}, ['', 'a']],
    [{round: 2, phase: 'revealed'}, {answer: answer(1, 'a'), first: 'a'}, ['a', 'a']],
    [{round: 2, phase: 'revealed'}, {answer: answer(2, 'b'), first: 'a'}, ['b', 'a']],
  ]) {
    const model = modelOf({question, you});
    assert.deepEqual([model.answer, model.firstAnswer], expected);
  }
});

test('the right answer is withheld while the run that shows it goes on', () => {
  for (const [question, screen, isRunning, isWithheld] of [
    [{predicts: true}, {}, true, true],
    [{predicts: true}, {}, false, false],
    [{predicts: true, explained: true}, {}, true, false],
    [{predicts: true, awaitsRun: true}, {}, false, true],
    [{planned: true}, {clip: {}}, true, true],
    [{step: 's'}, {clip: {}}, true, true],
    [{planned: true}, {clip: {}}, false, false],
    [{planned: true}, {runGoesOn: true}, false, true],
    [{planned: true}, {}, true, false],
    [{}, {clip: {}}, true, false],
  ]) {
    const model = modelOf({question: {phase: 'revealed', truth: '1', explanation: {zh: '因'}, ...question}, screen});
    model.isClipPlaying = model.isStoryRunning = () => isRunning;
    const {truth, reveal} = model.question;
    assert.deepEqual([truth, reveal], isWithheld ? [null, ''] : ['1', '因'], JSON.stringify([question, screen]));
  }
});

test('one page guides at any time', () => {
  const guiding = driver => ['lead', 'student', 'wall'].filter(role => modelOf({role, driver, you: {}}).guides);
  assert.deepEqual([null, {id: 'me'}, {id: 'other'}].map(guiding), [['lead'], ['student'], []]);
});

test("a screen takes effect with the class's next message, and the driver's place ends with it", () => {
  const model = modelOf({screen: {visit: 1, clip: 'first'}});
  const after = message => {
    model.receive(message);
    return [model.clip, model.place?.seq];
  };
  assert.deepEqual(after({type: 'place', visit: 1, seq: 9}), ['first', 9]);
  assert.deepEqual(after({type: 'screen', visit: 2, clip: 'second'}), ['first', 9]);
  assert.deepEqual(after({type: 'class'}), ['second', undefined]);
  for (const name of ['detour', 'ended', 'plays']) assert.equal(after({type: 'class', [name]: true})[0], null);
});

test('those who solved a challenge and left still count, and a later deadline of their own', () => {
  const model = modelOf({here: 10, solved: {a: 4}, solvedAway: {a: 2}, until: 5});
  assert.deepEqual(
    [model.solvedCount('a'), model.solvedCount('b')],
    [
      {count: 4, of: 12},
      {count: 0, of: 10},
    ],
  );
  assert.deepEqual(
    [4, 6].map(due => modelOf({until: 5, you: {due}}).deadline),
    [5, 6],
  );
  assert.deepEqual([999, 59_999, 60_000, 605_000].map(clock), ['0:00', '0:59', '1:00', '10:05']);
});

test("a node's ballot is the last that was decided, or that of a message", () => {
  const ballots = [
    ['n1', 'a'],
    ['n1', 'b'],
    ['n2', 'c'],
    ['n1', ''],
  ].map(([node, way], message) => ({node, way, message}));
  assert.deepEqual(
    [undefined, 0, 2, 3].map(id => ballotOf({everybody: {ballots}}, 'n1', id)?.message),
    [1, 0, undefined, 3],
  );
});

test("the class's story waits, and is led by a student only while the lead is away", () => {
  const holding = (role, mayDrive, {isPrivate = false, lead = true, pace = 'wait'} = {}) => {
    const ctx = {store: {people: {inClass: true}, isPrivate}, story: {pace}};
    const policy = classPolicy(ctx, role, {hasDetours: true, model: {everybody: {lead}}});
    return ['waitsAtStart', 'waitsAtEnd', 'mayLead'].filter(name => policy[name](mayDrive)).join(' ');
  };
  assert.equal(holding('lead', false), 'waitsAtStart waitsAtEnd mayLead');
  assert.equal(holding('student', true), 'waitsAtStart waitsAtEnd');
  assert.equal(holding('student', true, {lead: false, pace: 'read'}), 'waitsAtStart mayLead');
  assert.equal(holding('student', false, {lead: false}), 'waitsAtStart waitsAtEnd');
  assert.equal(holding('student', false, {isPrivate: true}), 'mayLead');
});

test('the longest time without a leader outlasts a branch, but not the part of the plan', () => {
  const store = {subscribe() {}};
  const lens = {service: 's', standing: state => state, era: () => 0};
  const desk = {ctx: {store, lens}, agenda: {}, follower: {isAlone: true}};
  const watch = new Stopwatch(desk);
  for (const [at, branch, time, state, expected] of [
    [0, 'a', 10, 'follows', [0, 0]],
    [0, 'a', 40, 'follows', [30, 30]],
    [0, 'a', 50, 'leads', [0, 30]],
    [0, 'a', 60, 'follows', [0, 30]],
    [0, 'b', 99, 'follows', [0, 30]],
    [1, 'b', 104, 'follows', [5, 5]],
  ]) {
    desk.agenda.plan = {at};
    Object.assign(store, {branch, now: time, viewAt: () => ({time, nodes: {n1: {services: {s: {state}}}}})});
    watch.look();
    assert.deepEqual([watch.now, watch.longest], expected);
  }
});

test('students who fall behind: absences break ties, and the share of wrong answers counts', () => {
  const students = [
    {id: 'a', name: 'Wang, Wei', missed: 1, attended: [1, 1]},
    {id: 'b', name: 'wei wang', missed: 1, attended: [0, 0]},
    {id: 'c', name: 'Wéi Wang', missed: 2, attended: [1, 1]},
  ];
  const ids = some => some.map(it => it.id).join('');
  assert.equal(ids(sortStudents(students, {column: 'missed', isDescending: true}, [], 'en')), 'cba');
  assert.equal(ids(sortStudents(students, {column: 'o'}, [], 'en', [{id: 'o', marks: {a: 2, b: 0}}])), 'cba');
  assert.equal(
    ids(strugglingStudents({students, struggles: {a: {wrong: 6, answers: 10}, c: {wrong: 4, answers: 5}}})),
    'ca',
  );
  assert.equal(ids(namesakesOf(students[0], {students, matches: [{student: 'b'}]})), 'c');
  const at = (score, now) => standing({dues: {}}, {due: 5, of: 2}, score, now);
  assert.deepEqual([at(1, 5), at(1, 6), at(2, 6)], ['open', 'overdue', 'complete']);
});
