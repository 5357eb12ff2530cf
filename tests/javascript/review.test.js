import assert from 'node:assert/strict';
import {beforeEach, mock, test} from 'node:test';

class Storage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, value) {
    this[key] = value;
  }
  removeItem(key) {
    delete this[key];
  }
}
Object.defineProperty(globalThis, 'localStorage', {value: new Storage(), configurable: true});
const {progress} = await import('../../static/js/learn/progress/store.js');
const {loadProgress, progressAsFile} = await import('../../static/js/learn/progress/file.js');
const {duePredictions, judgeStoredAnswer, noteGuess, noteLessonGuess, unjudged} = await import(
  '../../static/js/learn/progress/guesses.js'
);
const {isTaught, missingSteps, untaughtRules} = await import('../../static/js/learn/progress/taught.js');

const DAY_MS = 86_400_000;
const START_MS = new Date(2027, 0, 4, 12).getTime();
const ASKABLE = {lesson: {cap: ['a', 'b', 'c']}, topic: {raft: ['predict']}};
const inCap = id => ({kind: 'lesson', name: 'cap', id});
const onDay = day => mock.timers.setTime(START_MS + day * DAY_MS);
const due = () => duePredictions(ASKABLE).map(it => it.id);
const step = (id, more) => ({id, predict: {answer: 'yes', choices: [{id: 'yes'}, {id: 'no'}], ...more}});

mock.timers.enable({apis: ['Date']});
beforeEach(() => {
  progress.forget();
  onDay(0);
});

/** Answers a prediction whenever it is due, and returns on which days that was. */
function daysAsked(answers) {
  const days = [];
  for (let day = 0; day < 60; day++) {
    onDay(day);
    if (due().length) noteGuess(inCap('a'), answers[days.push(day) - 1]);
  }
  return days;
}

test('a wrong guess returns until it was right three times in a row', () => {
  noteGuess(inCap('a'), false);
  assert.deepEqual(daysAsked([true, true, false, true, true, true]), [1, 2, 5, 6, 7, 10]);
});

test('answering again on the same day does not take it back', () => {
  noteGuess(inCap('a'), false);
  for (let i = 0; i < 3; i++) noteGuess(inCap('a'), true);
  assert.deepEqual(daysAsked([true, true, true]), [1, 2, 5]);
});

test('a right guess, one at chance, and one that the site cannot ask never return', () => {
  noteLessonGuess('cap', step('a'), 'yes');
  noteLessonGuess('cap', step('b', {chance: true}), 'no');
  noteLessonGuess('cap', step('gone'), 'no');
  noteLessonGuess('uploaded', step('a'), 'no');
  assert.deepEqual(daysAsked([]), []);
});

test('what has not come back yet goes first', () => {
  noteGuess(inCap('a'), false);
  noteGuess({kind: 'topic', name: 'raft', id: 'predict'}, false);
  onDay(1);
  noteGuess(inCap('a'), true);
  noteGuess(inCap('b'), false);
  onDay(2);
  assert.deepEqual(due(), ['predict', 'b', 'a']);
});

test('a file carries wrong guesses, and an old one does not revive them', () => {
  noteGuess(inCap('a'), false);
  noteGuess({kind: 'topic', name: 'raft', id: 'predict'}, false);
  const old = progressAsFile();
  progress.forget();
  loadProgress(old);
  onDay(1);
  assert.deepEqual(due(), ['a', 'predict']);
  progress.forget(['topic:raft']);
  daysAsked([true, true, true]);
  const recent = progressAsFile();
  for (const files of [
    [old, recent],
    [recent, old],
  ]) {
    progress.forget();
    for (const file of files) loadProgress(file);
    assert.deepEqual(due(), ['predict']);
  }
});

test('what earlier releases stored is understood', () => {
  const again = {c: {round: 1, due: START_MS + 5 * DAY_MS}};
  localStorage['quorumscope.progress.lesson:cap'] = JSON.stringify({answers: {a: 'no', b: 'yes', c: 'no'}, again});
  for (const it of unjudged(ASKABLE)) judgeStoredAnswer(it, [step('a'), step('b')]);
  assert.deepEqual([due(), unjudged(ASKABLE)], [['a'], []]);
  onDay(6);
  assert.deepEqual(due(), ['a', 'c']);
});

test('a skill is taught when all its steps are reached, and its later rules one by one', () => {
  const [a, b, c, d] = ['a', 'b', 'c', 'd'].map(lesson => ({lesson, index: 3}));
  const skill = {taught: [a, b], later: [c, d].map(it => ({rule: it.lesson, step: it}))};
  const state = () => [isTaught(skill), untaughtRules(skill).map(it => it.rule), missingSteps(skill)];
  for (const [name, far] of Object.entries({a: 3, b: 2, d: 3})) progress.note('lesson', name, {far});
  assert.deepEqual(state(), [false, [], [b]]);
  progress.note('lesson', 'b', {far: 3});
  assert.deepEqual(state(), [true, ['c', 'd'], [c]]);
  progress.note('lesson', 'c', {far: 9});
  assert.deepEqual(state(), [true, [], []]);
  assert.equal(isTaught({taught: [a, null], later: []}), false);
});
