/** What the browser grades and stores by itself: an exam's sitting, a path's next lesson, and what a review has left. */

import assert from 'node:assert/strict';
import {beforeEach, mock, test} from 'node:test';

import './document.js';
import {emptyStorages} from './storages.js';

const exam = await import('../../static/js/learn/exam/sitting.js');
const {chosenMinutes} = await import('../../static/js/learn/exam/time.js');
const {Attempt} = await import('../../static/js/learn/levels/attempt.js');
const {challengeToContinue, rememberGame} = await import('../../static/js/learn/progress/games.js');
const {today} = await import('../../static/js/learn/progress/mastery.js');
const {currentPlace, isPassed, placeOn, rememberStop} = await import('../../static/js/learn/progress/paths.js');
const {progress} = await import('../../static/js/learn/progress/store.js');
const {placeIn, practiceToday} = await import('../../static/js/learn/review/sequence.js');

const NOW = Date.UTC(2027, 0, 10, 12);
const MINUTE = 60_000;
mock.timers.enable({apis: ['Date'], now: NOW});
beforeEach(emptyStorages);

const RIGHT = {one: ['a'], some: ['x', 'y']};
const MISTAKEN = {one: ['b'], some: []};
const sheetOf = (_, i) => ({
  kind: `skill-${i}`,
  seed: 7,
  fingerprint: `f${i}`,
  question: {fields: [{name: 'one'}, {name: 'some', multiple: true}]},
  key: {response: RIGHT, mistakes: [{rule: 'slip', response: MISTAKEN}]},
});
const sittingOf = (...responses) => ({
  sheets: responses.map(sheetOf),
  responses,
  at: 0,
  began: NOW - 10 * MINUTE,
  deadline: NOW + 10 * MINUTE,
  isOver: false,
});

test('the score counts every question, and practice only the complete answers', () => {
  const sitting = sittingOf({some: ['y', 'x'], one: ['a']}, MISTAKEN, {one: ['a'], some: ['x']}, {some: ['x']}, null);
  assert.deepEqual(exam.openQuestions(sitting), [3, 4]);
  exam.extend(sitting);
  exam.finish(sitting);
  assert.deepEqual(progress.of('exam', 'timed').scores, [
    {when: '2027-01-10T11:50:00.000Z', right: 1, of: 5, minutes: 25},
  ]);
  const each = (kind, field) => progress.names(kind).map(name => [name, progress.of(kind, name)[field]]);
  assert.deepEqual(each('skill', 'points'), [
    ['skill-0', 1],
    ['skill-1', 0],
    ['skill-2', 0],
  ]);
  const once = {count: 1, seed: 7, generator: 1};
  assert.deepEqual(each('mistakes', 'rules'), [
    ['skill-1', {slip: once}],
    ['skill-2', {other: once}],
  ]);
});

test('a selection counts until the deadline, and one that is taken back is no answer', () => {
  for (const [deadline, response, kept] of [
    [NOW + 1, MISTAKEN, MISTAKEN],
    [NOW, MISTAKEN, RIGHT],
    [null, MISTAKEN, MISTAKEN],
    [NOW + 1, {one: [], some: []}, null],
  ]) {
    const sitting = {...sittingOf(null, RIGHT), at: 1, deadline};
    exam.select(sitting, response);
    assert.deepEqual(sitting.responses, [null, kept]);
  }
  const unlimited = {...sittingOf(null), deadline: null};
  exam.extend(unlimited);
  assert.deepEqual([unlimited.deadline, exam.allowedMinutes(unlimited)], [null, 0]);
});

test('a sitting is part of the progress from its first answer until it is handed in', () => {
  const sitting = sittingOf(null);
  exam.save(sitting);
  assert.deepEqual([progress.has('sitting', 'exam'), exam.restore()], [false, sitting]);
  exam.select(sitting, RIGHT);
  exam.save({...sittingOf(null), began: NOW});
  assert.deepEqual(exam.restore(), sitting);
  const file = progress.entries();
  exam.finish(sitting);
  exam.save(sitting);
  assert.equal(progress.has('sitting', 'exam'), false);
  progress.add(file);
  assert.equal(exam.restore().isOver, true);
});

test('twelve questions take twenty minutes, and fewer an even number of at least four', () => {
  for (const [search, minutes] of [
    ['', [4, 6, 12, 20]],
    ['?time=1.5', [6, 9, 18, 30]],
    ['?time=2', [8, 12, 24, 40]],
    ['?time=none', [0, 0, 0, 0]],
    ['?time=9', [4, 6, 12, 20]],
  ]) {
    globalThis.location = {search};
    assert.deepEqual([1, 3, 7, 12].map(chosenMinutes), minutes);
  }
});

const stops = (...lessons) => lessons.map(lesson => ({lesson, last: 3, without: ['hidden']}));

test("a stop is passed once the path's last step is open, and none before it was skipped", () => {
  for (const [record, expected] of [
    [{far: 2}, false],
    [{far: 3, unread: [3]}, true],
    [{far: 3, unread: [2]}, false],
    [{far: 1, done: true}, true],
  ]) {
    progress.forget();
    progress.note('lesson', 'a', record);
    assert.equal(isPassed(stops('a')[0]), expected, JSON.stringify(record));
  }
});

test('a path goes on from the stop that was visited last, and skipped lessons come at its end', () => {
  const paths = {long: stops('a', 'b', 'c'), short: stops('s')};
  const next = () => currentPlace(paths)?.href.split('/lessons/')[1];
  assert.deepEqual([next(), placeOn('long', paths.long).isBegun], ['s?path=short', false]);
  rememberStop('long', 'b');
  for (const [lesson, record, expected] of [
    ['b', {at: 'step'}, 'b?path=long#step'],
    ['b', {at: 'hidden'}, 'b?path=long'],
    ['b', {done: true}, 'c?path=long'],
    ['c', {done: true}, 'a?path=long'],
    ['a', {done: true}, 's?path=short'],
    ['s', {done: true}, undefined],
  ]) {
    progress.note('lesson', lesson, record);
    assert.equal(next(), expected);
  }
});

test('a game is continued until it is solved, or a lesson comes later', () => {
  for (const end of [
    () => rememberStop('long', 'a'),
    () => progress.attempt('challenge', 'shop/one', {solved: true}),
  ]) {
    rememberGame('shop/one');
    assert.equal(challengeToContinue(), 'shop/one');
    end();
    assert.equal(challengeToContinue(), '');
  }
});

test("a review has up to five questions, and then the skills that are due unless today's session is done", () => {
  assert.deepEqual(['?of=3', '?review', '?review=2&of=3', '?review=4&of=2', '?review=9&of=9'].map(placeIn), [
    null,
    {number: 1, of: 1},
    {number: 2, of: 3},
    {number: 4, of: 4},
    {number: 5, of: 5},
  ]);
  const day = today();
  for (const [name, answered, due] of [
    ['a', 1, day],
    ['b', 1, day + 1],
    ['c', 0, day],
  ])
    progress.note('skill', name, {answered, due});
  for (const [plan, expected] of [
    [{exam: day - 1}, {daysToExam: 0, skills: 1}],
    [
      {exam: day + 3, session: {day, of: 2, asked: ['a']}},
      {daysToExam: 3, skills: 1},
    ],
    [{session: {day, of: 1, asked: ['a']}}, {daysToExam: 0, skills: 0}],
    [{session: {day: day - 1, of: 1, asked: ['a']}}, {daysToExam: 3, skills: 1}],
  ]) {
    progress.note('plan', 'exam', plan);
    assert.deepEqual(practiceToday(), expected);
  }
});

test("an attempt at a level knows where it has left the solution, and rewinds to that move's position", async () => {
  const attempt = new Attempt({solution: ['a', 'b', 'c'], start: {offers: ['a']}});
  attempt.ask = async (_, moves) => ({offers: moves.length < 3 ? moves : []});
  for (const move of 'axc') await attempt.play(move);
  assert.deepEqual([attempt.onSolution, attempt.isLost], [1, true]);
  attempt.rewind(1);
  await attempt.play('b');
  assert.deepEqual([attempt.onSolution, attempt.isLost, attempt.position], [2, false, {offers: ['a', 'b']}]);
});
