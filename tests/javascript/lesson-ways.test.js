/** The ways through a lesson and on to practice, and the presses that count in it. */

import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';

import './document.js';
import {emptyStorages} from './storages.js';

document.documentElement = {lang: 'en', dataset: {}};
const {lend} = await import('../../static/js/core/server.js');
const {ignoreSecondPress} = await import('../../static/js/learn/lesson/double-press.js');
const {leftOut} = await import('../../static/js/learn/lesson/ending.js');
const {takeLinkedBeat} = await import('../../static/js/learn/lesson/linked-beat.js');
const {offerOnlyMoves} = await import('../../static/js/learn/lesson/narrowed.js');
const {followPath, linkAfter, stepAfter} = await import('../../static/js/learn/lesson/path.js');
const {callImpossible, noteAnswer} = await import('../../static/js/learn/lesson/task.js');
const {byUrgency} = await import('../../static/js/learn/practice/skills.js');
const {today} = await import('../../static/js/learn/progress/mastery.js');
const {progress} = await import('../../static/js/learn/progress/store.js');
const {changesOfBalance, latestAnswers} = await import('../../static/js/learn/topic/answers.js');

beforeEach(emptyStorages);
const open = query => (globalThis.location = new URL(`https://site.example/${query}`));
const lesson = {name: 'raft', steps: [...'abcdef'].map(id => ({id, challenge: 'df'.includes(id)}))};

test('a path leaves steps out, lasts in its tab, and leads to its own next lesson', () => {
  const stops = {short: {without: ['b', 'c'], next: 'zab'}, long: {notes: '/notes', follows: 'paxos'}};
  const ways = query => {
    open(query);
    followPath('raft', stops);
    const {href, key} = linkAfter('raft', 'part/two', false);
    const steps = [...'abf'].map(id => stepAfter(lesson, id)?.id).join('');
    return [steps, href.split('/').at(-1), key, progress.of('latest', 'place').lesson];
  };
  const onShort = ['dc', 'zab?path=short', 'lesson.done.next', 'raft'];
  assert.deepEqual(['?path=short', '', '?path=long', '?path=none'].map(ways), [
    onShort,
    onShort,
    ['bc', 'notes', 'lesson.path.notes', 'paxos'],
    ['bc', 'two', 'lesson.done.part', 'paxos'],
  ]);
});

test('the last screen leads to the first unsolved challenge that was left out, with the steps just before it', () => {
  const divided = without => Object.values(leftOut(lesson, [...without])).map(ids => ids.join(''));
  assert.deepEqual(['acdef', 'af', 'ab'].map(divided), [
    ['cd', 'aef'],
    ['f', 'a'],
    ['', 'ab'],
  ]);
  progress.attempt('challenge', 'raft/d', {solved: true});
  assert.deepEqual(divided('df'), ['f', 'd']);
});

test('"It cannot happen" is proven only after a refusal, and does not replace an earlier answer', async () => {
  noteAnswer('exam-a', 'answer', 'can');
  for (const [name, possible, refused, expected] of [
    ['exam-a', true, true, ['possible', 'can']],
    ['exam-b', false, false, ['guess', 'cannot']],
    ['exam-b', false, true, ['proven', 'cannot']],
  ]) {
    lend({has: () => true, ask: async () => Response.json({possible})});
    assert.deepEqual([(await callImpossible(name, refused)).is, progress.of('lesson', name).answers.answer], expected);
  }
});

test('a link counts sentences from 1, or from the end', () => {
  globalThis.history = {replaceState() {}};
  const beat = query => open(query) && takeLinkedBeat(3);
  assert.deepEqual(['', '?beat=1', '?beat=3', '?beat=4', '?beat=-1', '?beat=-4'].map(beat), [-1, 0, 2, -1, 2, -1]);
});

test('a challenge with moves refuses all other commands', () => {
  const moves = ['crash n1', 'restart n1', 'heal', 'tell k1 zk-typed ls'];
  const all = [...moves, 'crash n2', 'pause n1', 'tell k2 zk-typed ls', 'tell k1 levels 1 1'];
  const allowed = tried => {
    const ctx = {connection: {}, i18n: {t: key => key}};
    offerOnlyMoves(ctx, () => tried);
    return all.filter(text => !ctx.connection.forbids(text));
  };
  assert.deepEqual(allowed({click: ['n1'], moves: [{do: ['heal']}], shell: ['k1']}), moves);
  assert.deepEqual(allowed({click: [], moves: [], shell: ['k1']}), moves.slice(3));
  assert.deepEqual([allowed({click: [], moves: [], shell: []}), allowed(null)], [all, all]);
});

test('a second tap is ignored within 400 ms and 30 px of the one that counted, and a key never', () => {
  let click;
  ignoreSecondPress({addEventListener: (_, listener) => (click = listener)});
  const counts = ([timeStamp, x, detail = 1]) => {
    let isStopped = false;
    click({timeStamp, x, y: 0, detail, preventDefault() {}, stopPropagation: () => (isStopped = true)});
    return !isStopped;
  };
  assert.deepEqual(
    [
      [0, 0],
      [399, 29],
      [400, 0],
      [401, 30],
      [402, 30, 0],
    ].map(counts),
    [true, false, true, true, true],
  );
});

test('practice begins with mistakes, then what has been due longest, then new skills that are taught or in the exam', () => {
  const day = today();
  const skills = {
    later: {due: day + 1},
    due: {due: day},
    overdue: {due: day - 1},
    mistaken: {due: day, suspected: {a: 1}},
  };
  for (const [name, skill] of Object.entries(skills)) progress.note('skill', name, {answered: 1, ...skill});
  const kinds = ['untaught', 'taught', 'planned', ...Object.keys(skills)].map(name => ({
    name,
    taught: name === 'taught' ? [] : [null],
  }));
  const order = exam => {
    progress.note('plan', 'exam', {exam, skills: ['planned']});
    return byUrgency(kinds).map(it => it.name);
  };
  assert.deepEqual(order(day), ['mistaken', 'overdue', 'due', 'taught', 'planned', 'later']);
  assert.deepEqual(order(day - 1), ['mistaken', 'overdue', 'due', 'taught', 'later']);
});

test("a topic's picture has a client's last two answers, and marks a balance that can still be undone", () => {
  const t = (key, {value}) => [key.replace('topics.told.', ''), value ?? []].flat().join(' ');
  const told = state =>
    latestAnswers({events: []}, {seq: 9, nodes: {k1: {services: {s: {state}}}}}, ['k1'], {t}).map(it => it.text);
  const [put, get] = [
    {op: 'put', value: 1, result: 0},
    {op: 'get', result: 2},
  ];
  assert.deepEqual(told({answers: [get, put, get, get]}), ['saved 1', 'read 2 (2×)']);
  assert.deepEqual(told({answers: [put, get].map(it => ({...it, outcome: 'failed'}))}), ['unsaved', 'unread']);
  assert.deepEqual(told({answers: [put, {...get, result: null}], pending: {}}), ['missing', 'waits']);
  const balance = t1 =>
    changesOfBalance(
      {services: {s: {options: {balance: 5}}}},
      {nodes: {n2: {services: {s: {state: {accounts: {A: 4}, states: {t1}}}}}}},
    );
  assert.deepEqual([...'wpc'].flatMap(balance), ['A: 5 → 4?', 'A: 5 → 4?', 'A: 5 → 4']);
});
