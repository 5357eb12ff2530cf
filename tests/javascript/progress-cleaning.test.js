/** What each kind of record keeps of data that may come from anywhere. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {KINDS} from '../../static/js/learn/progress/kinds.js';

test('cleaning leaves a sound record as it is', () => {
  const final = {moves: ['m'], scene: {servers: []}, kind: 'broken', stamp: {en: 'e', zh: 'z'}};
  const again = {q: {round: 5, due: 20_000}};
  for (const [kind, record] of Object.entries({
    lesson: {at: 'a', far: 3, unread: [0], done: true, answers: {q: 'x'}, again, earlierAnswer: 'can', revision: 2},
    challenge: {solved: true},
    level: {right: true, moves: 4, shown: false, proof: ['m'.repeat(200)]},
    lab: {source: 's'.repeat(999), hints: 2, solved: true},
    skill: {
      answered: 30,
      streak: 2,
      points: 18,
      day: 9,
      goal: 17,
      interval: 5,
      due: 44,
      suspected: {a: 2},
      seen: ['f'],
    },
    exam: {
      scores: [
        {when: '2027-01-01', right: 1, of: 2, minutes: 0, earlier: 0},
        {when: '2027-01-02', right: 3, of: 4},
      ],
    },
    plan: {exam: 9, skills: ['a'], questions: 12, session: {day: 8, of: 7, skills: ['b'], asked: ['c'], right: 1}},
    mistakes: {rules: {a: {count: 3, seed: 2 ** 40, generator: 2}}},
    topic: {again},
    game: {path: ['a-1'], unseen: 2},
    ending: {played: final, struck: null},
    run: {address: '/site/rooms/a?b#c'},
    latest: {path: 'p', lesson: 'l', challenge: 'c'.repeat(121), at: 1_800_000_000_000},
    draft: {name: 'n'.repeat(99), source: 's'.repeat(999), scenario: 'c'.repeat(999), at: 1_800_000_000_000},
  }))
    assert.deepEqual(KINDS[kind].clean(structuredClone(record), 'x'), record, kind);
});

test('cleaning brings each field within its limits', () => {
  for (const [kind, field, given, cleaned] of [
    ['lesson', 'far', -1, 0],
    ['lesson', 'far', 1.5, 0],
    ['lesson', 'done', 'yes', false],
    ['lesson', 'unread', [1, '2', null], [1]],
    ['lesson', 'answers', {p: '', q: 'x'.repeat(61)}, {q: 'x'.repeat(60)}],
    ['lesson', 'again', {q: {round: 6, due: 20_000.5 * 86_400_000}}, {q: {round: 5, due: 20_000}}],
    ['challenge', 'solved', 1, false],
    ['skill', 'points', 19, 18],
    ['skill', 'goal', 19, 18],
    ['skill', 'interval', 6, 5],
    ['skill', 'suspected', {a: 3, b: 0, c: true}, {a: 2, c: 1}],
    ['skill', 'seen', ['old', ...Array(300).fill('new')], Array(300).fill('new')],
    ['exam', 'scores', [null, {when: 'never'}], []],
    ['mistakes', 'rules', {a: {}}, {a: {count: 0, seed: 0, generator: 1}}],
    ['ending', 'played', {scene: {}, stamp: {}}, null],
    ...['//a.example/rooms/a', 'https://a.example/rooms/a', '/\\a/rooms/a', '/plans'].map(it => [
      'run',
      'address',
      it,
      '',
    ]),
  ])
    assert.deepEqual(KINDS[kind].clean({[field]: given}, 'x')[field], cleaned, `${kind} ${field}`);
});

test('a lesson of an earlier release is migrated once', () => {
  const earlier = (name, more) =>
    KINDS.lesson.clean({far: 1, answers: {answer: 'cannot'}, ...more}, name).earlierAnswer;
  assert.deepEqual(
    [earlier('exam-a'), earlier('raft'), earlier('exam-a', {far: 0}), earlier('exam-a', {revision: 1})],
    ['cannot', '', '', ''],
  );
  const cut = (name, cut, revision) => KINDS.lesson.clean({answers: {cut}, revision}, name).answers.cut;
  assert.deepEqual(
    [cut('silence', 'c1', 1), cut('silence', 'c2'), cut('silence', 'c1', 2), cut('raft', 'c1')],
    ['anna', 'bob', 'c1', 'c1'],
  );
});
