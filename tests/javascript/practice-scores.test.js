/** How practice grades an answer, counts it for today's session, and picks the next question. */

import assert from 'node:assert/strict';
import {beforeEach, mock, test} from 'node:test';

import {server} from './blank-page.js';
import {emptyStorages} from './storages.js';

const {Drill} = await import('../../static/js/learn/practice/drill.js');
const {grade} = await import('../../static/js/learn/practice/grade.js');
const {advice, beginSession, examLabel, todaysSession} = await import('../../static/js/learn/practice/session.js');
const {freshSheet} = await import('../../static/js/learn/practice/source.js');
const {today} = await import('../../static/js/learn/progress/mastery.js');
const {progress} = await import('../../static/js/learn/progress/store.js');

mock.timers.enable({apis: ['Date'], now: Date.UTC(2027, 0, 10, 12)});
const TODAY = today();
const i18n = {t: key => key.replace('practice.', ''), lang: () => 'en', subscribe() {}};
const KINDS = [...'abcdefg'].map(name => ({name, title: {}, taught: [], later: [], rules: [{name: 'max', title: {}}]}));
const [RIGHT, MISTAKEN] = [
  {one: ['x'], some: ['y', 'z']},
  {one: ['y'], some: []},
];
const KEY = {response: RIGHT, mistakes: [{rule: 'max', response: MISTAKEN}]};
const learn = (name, more) => progress.note('skill', name, {answered: 1, due: TODAY, ...more});
const plan = more => progress.note('plan', 'exam', more);
const session = more => ({session: {day: TODAY, of: 2, skills: ['a'], asked: [], right: 0, ...more}});

beforeEach(() => {
  emptyStorages();
  history.state = null;
});

test('an answer is right if exactly the right options are chosen, and names only the mistake that gives it', () => {
  for (const [response, right, mistakes] of [
    [{some: ['z', 'y'], one: ['x']}, true, 0],
    [{one: ['x'], some: ['y']}, false, 0],
    [{one: ['x'], some: ['x', 'y', 'z']}, false, 0],
    [{one: ['y'], some: ['x', 'z']}, false, 0],
    [{one: ['y']}, false, 1],
  ])
    assert.deepEqual(grade(KEY, response), {right, response, key: {...KEY, mistakes: KEY.mistakes.slice(0, mistakes)}});
});

test('a session has two questions for each of the five most urgent skills, or what the exam plans', () => {
  for (const [i, name] of [...'abcdef'].entries()) learn(name, {due: TODAY - i});
  learn('g', {due: TODAY + 1});
  plan(session({day: TODAY - 1}));
  beginSession(KINDS);
  assert.deepEqual(todaysSession(), session({of: 10, skills: [...'fedcb']}).session);
  plan({exam: TODAY + 1, skills: ['a', 'new'], questions: 12, ...session({asked: ['a']})});
  beginSession(KINDS);
  assert.deepEqual(todaysSession().asked, ['a']);
  plan(session({asked: ['a', 'a']}));
  beginSession(KINDS);
  assert.deepEqual(todaysSession(), session({of: 12, skills: ['new', 'a']}).session);
});

test('the advice offers a session only if there is something to ask', () => {
  const advised = (isInSession = false) => Object.values(advice(KINDS, KINDS[0], isInSession, i18n));
  learn('a', {day: TODAY});
  assert.deepEqual(advised(), ['', '']);
  learn('b');
  assert.deepEqual(advised(), ['now', 'session.start']);
  learn('b', {suspected: {max: 2}});
  assert.deepEqual(advised(), ['now.mistake', 'session.start']);
  plan(session());
  assert.deepEqual(
    [advised(), advised(true)],
    [
      ['session.progress', 'session.resume'],
      ['session.progress', ''],
    ],
  );
  plan(session({asked: ['a', 'a']}));
  assert.deepEqual(advised(), ['session.done', 'session.more']);
  const labels = [-1, 0, 1, 2].map(days => plan({exam: TODAY + days}) && examLabel(i18n));
  assert.deepEqual(labels, ['exam.none', 'exam.today', 'exam.tomorrow', 'exam.later']);
});

function drillOf(chosen) {
  const drill = new Drill(
    KINDS,
    KINDS.find(({name}) => name === chosen),
    i18n,
    () => {},
  );
  drill.view = {reveal() {}, focus() {}};
  drill.fetchFresh = async ({name}) => name;
  const answer = (fingerprint, response = RIGHT) => {
    drill.sheet = {kind: drill.kind.name, seed: 5, fingerprint, key: KEY};
    drill.answer(response);
    return drill.note.replace('practice.note.', '');
  };
  return {drill, answer};
}

test('a session counts each answer until its last', () => {
  learn('a');
  plan(session());
  const {drill, answer} = drillOf();
  assert.deepEqual([answer('q1', MISTAKEN), drill.isInSession], ['', true]);
  assert.deepEqual([answer('q2'), drill.isInSession, drill.suspected], ['session', false, ['max']]);
  answer('q3');
  assert.deepEqual(todaysSession(), session({asked: ['a', 'a'], right: 1}).session);
});

test("on a skill's own page only new questions of a planned skill count for the session", () => {
  plan(session({of: 9}));
  const [planned, other] = [drillOf('a'), drillOf('b')];
  assert.deepEqual([planned.answer('q1'), planned.answer('q1'), other.answer('q2')], ['', 'seen', '']);
  assert.deepEqual(todaysSession().asked, ['a']);
  plan({exam: TODAY + 3, skills: ['b'], questions: 9, ...session({day: TODAY - 1})});
  other.answer('q3');
  assert.deepEqual(todaysSession().asked, ['b']);
});

test("a skill stays until today's goal is met, and a mistake is known when it comes again", async () => {
  learn('a', {day: TODAY, points: 3, goal: 5, due: TODAY - 1});
  learn('b');
  const {drill, answer} = drillOf();
  assert.deepEqual([answer('q1'), await drill.upcoming, answer('q2'), await drill.upcoming], ['', 'a', 'goal', 'b']);
  const repeats = ['q3', 'q4'].map(question => {
    answer(question, MISTAKEN);
    return history.state.practice.repeated;
  });
  assert.deepEqual(repeats, [false, true]);
});

test('a fresh question was not seen and needs no untaught rule; after ten tries a seen one will do', async () => {
  learn('a', {seen: ['seen']});
  for (const [coming, expected] of [
    [
      ['seen', 'last', 'untaught', 'new'],
      ['new', 4],
    ],
    [
      ['seen', ...Array(20).fill('untaught')],
      ['seen', 10],
    ],
  ]) {
    let count = 0;
    server.answer = () => {
      const fingerprint = coming[count++];
      return {fingerprint, key: fingerprint === 'untaught' ? KEY : {mistakes: []}};
    };
    const {fingerprint} = await freshSheet(KINDS[0], {difficulty: 1, target: 1}, 'last', ['max']);
    assert.deepEqual([fingerprint, count], expected);
  }
});
