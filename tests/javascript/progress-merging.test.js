/** How a record from a file, of each kind, joins the one in this browser. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {KINDS, hasRead} from '../../static/js/learn/progress/kinds.js';

/** Each row has the record here, the added one, and their merge. Fields that are left out are those of a task not begun. */
function checkMerges(kind, rows) {
  const {clean, merge} = KINDS[kind];
  for (const [here, added, merged] of rows)
    assert.deepEqual(
      merge(clean(here, 'x'), clean(added, 'x')),
      clean(merged, 'x'),
      JSON.stringify([kind, here, added]),
    );
}

test('a lesson continues at the farther place, and keeps the answers that were given here', () => {
  const again = (round, due) => ({again: {q: {round, due}}});
  checkMerges('lesson', [
    [
      {at: 'a', far: 2},
      {at: 'b', far: 3},
      {at: 'b', far: 3},
    ],
    [
      {at: 'a', far: 3},
      {at: 'b', far: 3},
      {at: 'a', far: 3},
    ],
    [{far: 4}, {at: 'b', far: 3}, {at: 'b', far: 4}],
    [
      {at: 'a', far: 1, done: true},
      {at: 'b', far: 3},
      {at: 'b', far: 3, done: true},
    ],
    [{at: 'a', far: 3}, {done: true}, {at: 'a', far: 3, done: true}],
    [
      {answers: {p: 'here', q: 'here'}},
      {answers: {q: 'file', r: 'file'}},
      {answers: {p: 'here', q: 'here', r: 'file'}},
    ],
    [
      {at: 'a', far: 3, unread: [1, 2]},
      {at: 'b', far: 5, unread: [2, 3, 4]},
      {at: 'b', far: 5, unread: [2, 4]},
    ],
    [{earlierAnswer: 'can'}, {earlierAnswer: 'cannot'}, {earlierAnswer: 'can'}],
    [{at: 'a'}, {earlierAnswer: 'cannot'}, {at: 'a', earlierAnswer: 'cannot'}],
    [again(2, 103), again(0, 102), again(0, 102)], // answered on the days 100 and 101
    [again(0, 102), again(2, 103), again(0, 102)],
    [again(0, 101), again(2, 103), again(0, 101)],
  ]);
  checkMerges('topic', [
    [again(2, 103), again(0, 102), again(0, 102)],
    [again(0, 101), again(2, 103), again(0, 101)],
  ]);
});

test('a step is read up to the farthest one, unless it was skipped or the lesson was not begun', () => {
  const read = lesson => [0, 1, 2, 3].filter(index => hasRead(lesson, index));
  assert.deepEqual(read({at: '', far: 2, unread: [1]}), [0, 2]);
  assert.deepEqual(read({at: 'a', far: 0, unread: []}), [0]);
  assert.deepEqual(read({at: '', far: 0, unread: []}), []);
});

test('what is solved stays solved; a level keeps its first verdict and its shortest proof', () => {
  for (const kind of ['challenge', 'lab'])
    checkMerges(kind, [
      [{solved: true}, {}, {solved: true}],
      [{}, {solved: true}, {solved: true}],
      [{}, {}, {}],
    ]);
  checkMerges('level', [
    [{}, {right: true, moves: 2, proof: ['a', 'b'], shown: true}, {moves: 2, proof: ['a', 'b'], shown: true}],
    [{right: true, moves: 1, proof: ['a'], shown: true}, {}, {right: true, moves: 1, proof: ['a'], shown: true}],
    [
      {moves: 2, proof: ['a', 'b']},
      {moves: 1, proof: ['c']},
      {moves: 1, proof: ['c']},
    ],
    [
      {moves: 1, proof: ['a']},
      {moves: 2, proof: ['b', 'c']},
      {moves: 1, proof: ['a']},
    ],
    [
      {moves: 1, proof: ['a']},
      {moves: 1, proof: ['b']},
      {moves: 1, proof: ['a']},
    ],
  ]);
});

test('what was written here is never replaced, even if it is empty', () => {
  checkMerges('lab', [
    [
      {source: '', hints: 1},
      {source: 'file', hints: 2},
      {source: '', hints: 2},
    ],
    [{hints: 3}, {source: 'file', hints: 2}, {source: 'file', hints: 3}],
  ]);
  checkMerges('draft', [
    [
      {source: 'here', at: 1},
      {source: 'file', at: 2},
      {source: 'here', at: 1},
    ],
  ]);
  checkMerges('run', [
    [{address: '/rooms/a'}, {address: '/rooms/b'}, {address: '/rooms/a'}],
    [{}, {address: '/rooms/b'}, {address: '/rooms/b'}],
  ]);
});

test('the skill that was practised last counts, and takes nothing away unless it continues the other', () => {
  const old = {day: 10, answered: 9, streak: 4, points: 8, goal: 10, interval: 3, due: 17, suspected: {a: 1, b: 1}};
  const next = {day: 11, answered: 9, points: 5, goal: 6, interval: 1, due: 11, suspected: {b: 2}};
  const joined = {...next, points: 8, goal: 10, interval: 3, suspected: {a: 1, b: 2}};
  const sameDay = {...next, day: 10, answered: 10};
  checkMerges('skill', [
    [old, next, next],
    [next, old, next],
    [old, {...next, answered: 8}, joined],
    [{...next, answered: 8}, old, joined],
    [old, sameDay, sameDay],
    [old, {...sameDay, answered: 9}, old],
    [{seen: ['a', 'b']}, {seen: ['b', 'c']}, {seen: ['a', 'b', 'c']}],
  ]);
  const rule = (count, seed) => ({count, seed});
  checkMerges('mistakes', [
    [
      {rules: {a: rule(2, 1), b: rule(1, 1), c: rule(1, 1)}},
      {rules: {a: rule(1, 2), b: rule(2, 2), c: rule(1, 2), d: rule(1, 2)}},
      {rules: {a: rule(2, 1), b: rule(2, 2), c: rule(1, 1), d: rule(1, 2)}},
    ],
  ]);
});

test('the last twenty scores stay, in order, and the later exam and the later session', () => {
  const scores = (...days) => ({
    scores: days.map(day => ({when: `2027-01-${String(day).padStart(2, '0')}`, right: day})),
  });
  const twenty = Array.from({length: 20}, (_, i) => i + 2);
  checkMerges('exam', [
    [scores(1, 3), scores(2, 3), scores(1, 2, 3)],
    [scores(...twenty), scores(1), scores(...twenty)],
    [scores(1, ...twenty), {}, scores(...twenty)],
  ]);
  const plan = (exam, skill, day, ...asked) => ({exam, skills: [skill], session: {day, asked}});
  checkMerges('plan', [
    [plan(20, 'a', 6, 'x'), plan(21, 'b', 5, 'y', 'z'), plan(21, 'b', 6, 'x')],
    [plan(20, 'a', 5, 'x'), plan(20, 'b', 5, 'y', 'z'), plan(20, 'a', 5, 'y', 'z')],
    [plan(20, 'a', 5, 'x'), plan(19, 'b', 5, 'y'), plan(20, 'a', 5, 'x')],
    [plan(20, 'a', 5, 'x'), plan(19, 'b', 6), plan(20, 'a', 6)],
  ]);
});

test('Continue leads to the later place, and a game keeps the path', () => {
  const place = (name, at) => ({path: name, lesson: name, at});
  checkMerges('latest', [
    [place('a', 1), place('b', 2), place('b', 2)],
    [place('a', 2), place('b', 2), place('a', 2)],
    [place('a', 1), {challenge: 'c', at: 2}, {...place('a', 2), challenge: 'c'}],
    [{challenge: 'c', at: 1}, place('b', 2), place('b', 2)],
  ]);
});

test('games and sittings keep the farther record, and this one in a tie', () => {
  const path = text => ({path: text.split(' ')});
  checkMerges('game', [
    [path('a-1 a-2 a-3'), path('a-3 b-1'), path('a-3 b-1')],
    [path('a-1'), path('a-2 a-3'), path('a-2 a-3')],
    [path('a-1'), path('a-2'), path('a-1')],
  ]);
  const end = (kind, en) => ({kind, scene: {servers: []}, stamp: {en}});
  const both = (...it) => ({played: end(...it), struck: end(...it)});
  checkMerges('ending', [
    [both('broken', 'here'), both('broken', 'file'), both('broken', 'here')],
    [both('missed', 'here'), both('broken', 'file'), both('broken', 'file')],
    [both('missed', 'here'), both('missed', 'file'), both('missed', 'here')],
    [
      {played: end('missed', 'a')},
      {struck: end('missed', 'b')},
      {played: end('missed', 'a'), struck: end('missed', 'b')},
    ],
  ]);
  const sitting = (began, ...responses) => ({
    open: {began, at: 0, responses, sheets: responses.map(() => ({key: {}, question: {fields: []}}))},
  });
  checkMerges('sitting', [
    [sitting(1, 'a', null), sitting(1, 'b', 'b'), sitting(1, 'b', 'b')],
    [sitting(1, 'a', null), sitting(1, null, 'b'), sitting(1, 'a', null)],
    [sitting(1, 'a', null), sitting(2, 'b', 'b'), sitting(1, 'a', null)],
    [{}, sitting(2, 'b'), sitting(2, 'b')],
  ]);
  for (const damage of [{at: 1}, {responses: []}, {sheets: [{key: {}}]}, {sheets: [{question: {fields: []}}]}])
    assert.deepEqual(KINDS.sitting.clean({open: {...sitting(1, 'a').open, ...damage}}), {open: null});
});
