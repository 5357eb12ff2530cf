/** What counts in a level and among the challenges, and what a course gets of it. */

import assert from 'node:assert/strict';
import {beforeEach, mock, test} from 'node:test';

import {elementOf, server} from './blank-page.js';
import {emptyStorages} from './storages.js';

location.search = '?course=k1&assignment=a1';
const {owner} = await import('../../static/js/core/api.js');
const {drawChallenges} = await import('../../static/js/learn/exam/challenges.js');
const {callImpossible, noteAnswer} = await import('../../static/js/learn/lesson/task.js');
const {Attempt} = await import('../../static/js/learn/levels/attempt.js');
const {Game} = await import('../../static/js/learn/levels/game.js');
const {scoreText} = await import('../../static/js/learn/levels/telling.js');
const {handIn, outbox} = await import('../../static/js/learn/progress/assigned.js');
const {progress} = await import('../../static/js/learn/progress/store.js');

mock.timers.enable({apis: ['Date', 'setTimeout'], now: 5000});
beforeEach(emptyStorages);

const i18n = {lang: () => 'en', t: (key, {right, of} = {}) => (of ? `${right} of ${of}` : key)};
const POSITION = {frames: [{}], offers: []};
const LEVEL = {
  name: 'split',
  verdict: 'can',
  par: 2,
  solution: ['a', 'b'],
  hints: {en: ['One', 'Two']},
  task: {},
  start: POSITION,
};

/** A game without its figure, after these moves. */
function gameAfter(moves) {
  const attempt = Object.assign(new Attempt(LEVEL), {
    moves: [...moves],
    positions: Array(moves.length + 1).fill(POSITION),
  });
  const drawn = {draw() {}, film: {seek() {}}, figure: {revealSuggested() {}}};
  return Object.assign(Object.create(Game.prototype), {ctx: {i18n}, level: LEVEL, attempt, hints: 0, ...drawn});
}
const handedIn = () => outbox.ids().map(id => outbox.read(id).submission);

test('a win counts with every hint, but not with the solution', () => {
  for (const [hints, record, submission] of [
    [2, {moves: 2, shown: false, proof: ['a', 'b']}, {moves: ['a', 'b']}],
    [3, {moves: 0, shown: true, proof: []}, null],
  ]) {
    emptyStorages();
    Object.assign(gameAfter('ab'), {hints}).recordWin();
    assert.deepEqual([progress.of('level', 'split'), handedIn()], [{right: false, ...record}, [submission]]);
  }
  const scores = [...['a', 'ab', 'abc'].map(gameAfter), Object.assign(gameAfter('a'), {hints: 3})].map(scoreText);
  assert.deepEqual(
    scores,
    ['under', 'at', 'over', 'shown'].map(it => `levels.score.${it}`),
  );
});

test("a verdict is right if it is the level's", () => {
  for (const verdict of ['can', 'cannot']) {
    emptyStorages();
    gameAfter('').decide(verdict);
    assert.deepEqual([progress.of('level', 'split').right, handedIn()], [verdict === 'can', [{verdict}]]);
  }
});

test('the press after the last hint goes back to where the learner has left the solution', () => {
  const game = gameAfter('axy');
  const states = [1, 2, 3].map(() => {
    game.hint();
    return [game.attempt.moves.join(''), game.suggested];
  });
  assert.deepEqual(states, [
    ['axy', ''],
    ['axy', ''],
    ['a', 'b'],
  ]);
  assert.equal(Object.assign(gameAfter('ax'), {hints: 3}).suggested, '');
});

test('Undo takes back one move, and nothing changes while a move is on its way', async () => {
  const game = gameAfter('ab');
  const {promise, reject} = Promise.withResolvers();
  const request = game.request(() => promise);
  game.undo();
  game.hint();
  await game.request(() => game.attempt.rewind(0));
  reject({code: 'level-move', message: 'No such move'});
  await request;
  assert.deepEqual([game.attempt.moves, game.hints, game.problem], [['a', 'b'], 0, 'No such move']);
  game.undo();
  assert.deepEqual([game.attempt.moves, game.problem], [['a'], '']);
});

test("a waiting attempt replaces only the same student's one of the same task and kind", () => {
  for (const [student, task, submission] of [
    ['ann', 'level:a', {moves: 9}],
    ['ann', 'level:a', {verdict: 'can'}],
    ['ann', 'level:b', {moves: 3}],
    ['bob', 'level:a', {moves: 4}],
    ['ann', 'level:a', {moves: 2}],
  ]) {
    owner.student = student;
    handIn(task, submission);
  }
  assert.deepEqual(handedIn(), [{moves: 2}, {moves: 4}, {verdict: 'can'}, {moves: 3}]);
  assert.deepEqual(outbox.read(outbox.ids()[1]), {
    course: 'k1',
    assignment: 'a1',
    task: 'level:a',
    student: 'bob',
    submission: {moves: 4},
    at: 5000,
  });
});

test('"It cannot happen" is proven only if it is true and a node has refused, and replaces no earlier answer', async () => {
  noteAnswer('exam-a', 'answer', 'can');
  for (const [possible, refused, is] of [
    [true, true, 'possible'],
    [false, false, 'guess'],
    [false, true, 'proven'],
  ]) {
    server.answer = () => ({possible, moments: 7});
    for (const task of ['exam-a', 'exam-b']) assert.deepEqual(await callImpossible(task, refused), {is, moments: 7});
  }
  assert.deepEqual(
    ['exam-a', 'exam-b'].map(it => progress.of('lesson', it).answers.answer),
    ['can', 'cannot'],
  );
});

test('only a challenge that was done counts, and to begin anew keeps the result and opens all', () => {
  const tasks = ['done', 'earlier', 'guessed', 'wrong', 'unseen'].map(name => {
    const part = elementOf({href: name});
    const word = elementOf();
    return elementOf({
      dataset: {task: `exam-${name}`, truth: 'cannot'},
      word,
      querySelector: it => (it === '.le-word' ? word : part),
    });
  });
  document.querySelectorAll = selector => (selector === '[data-task]' ? tasks : []);
  progress.attempt('challenge', 'exam-done/task', {solved: true});
  progress.note('lesson', 'exam-earlier', {earlierAnswer: 'cannot'});
  noteAnswer('exam-guessed', 'answer', 'cannot');
  noteAnswer('exam-wrong', 'answer', 'can');
  const byId = document.getElementById;
  const shown = () => [
    tasks.map(it => it.word.textContent.replace('exam.state.', '')).join(' '),
    byId('score').textContent,
    byId('next').href,
  ];
  drawChallenges(i18n);
  assert.deepEqual(
    [...shown(), byId('old-score').textContent],
    ['right earlier unshown wrong open', '1 of 5', 'unseen', '2 of 5'],
  );
  byId('anew').click();
  assert.deepEqual(shown(), ['open open open open open', '0 of 5', 'done']);
  assert.deepEqual(progress.of('exam', 'challenges').scores, [
    {when: new Date(5000).toISOString(), right: 1, of: 5, earlier: 1},
  ]);
});
