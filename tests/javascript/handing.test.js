/** An attempt at an assigned task waits in the outbox until the server has stored or refused it. */

import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';

Object.assign(globalThis, {location: {search: '?course=c&assignment=a'}, document: {documentElement: {lang: 'en'}}});
const {owner} = await import('../../static/js/core/api.js');
const {progress} = await import('../../static/js/learn/progress/store.js');
const {dropWaiting, sendWaiting, waitingFor} = await import('../../static/js/learn/progress/handing.js');

let mine, sent, outcomes;
beforeEach(() => {
  dropWaiting('c');
  owner.student = '';
  progress.forget();
  mine = {assignments: [{id: 'a', tasks: [{id: 'level:x', complete: false}]}]};
  [sent, outcomes] = [[], []];
});

function send(answer) {
  globalThis.fetch = async (_, {body}) => {
    sent.push(JSON.parse(body).submission);
    return answer();
  };
  return sendWaiting('c', mine, outcome => outcomes.push(outcome));
}
const counted = () => Response.json({task: {complete: true}, feedback: {won: true}});
const win = moves => progress.attempt('level', 'x', {moves: moves.length, proof: moves}, {moves});

test('it stays while the server is away, busy or hidden by a portal, and leaves when it is stored', async () => {
  win(['m']);
  const failures = [
    () => Promise.reject(new TypeError('Failed to fetch')),
    () => Response.json({code: 'not-kept'}, {status: 503}),
    () => Response.json({code: 'too-fast'}, {status: 429}),
    () => new Response('<h1>Log in to the campus network</h1>', {status: 403}),
    () => new Response('<h1>Log in to the campus network</h1>'),
  ];
  for (const failure of failures) await assert.rejects(send(failure));
  assert.equal(waitingFor('c').length, 1);
  await send(counted);
  assert.deepEqual(waitingFor('c'), []);
  assert.ok(mine.assignments[0].tasks[0].complete);
});

test('a refusal is reported, and not sent again', async () => {
  win(['m']);
  await send(() => Response.json({code: 'assign-closed', message: 'Too late.'}, {status: 409}));
  await send(counted);
  assert.deepEqual(outcomes, [{task: 'level:x', refusal: 'Too late.'}]);
});

test('the attempts of two students of one browser each wait for their own student', async () => {
  const signIn = id => {
    owner.student = id;
    mine.you = {id};
  };
  const stored = [];
  globalThis.fetch = async (_, {headers, body}) => {
    const student = headers['Quorumscope-Student'];
    if (student !== mine.you.id) return Response.json({code: 'student-changed'}, {status: 409});
    stored.push([student, ...JSON.parse(body).submission.moves]);
    return counted();
  };
  for (const id of ['ada', 'bo']) {
    signIn(id);
    win([id]);
  }
  assert.equal(waitingFor('c').length, 1);
  await sendWaiting('c', {you: null, assignments: []}, () => {});
  for (const id of ['bo', 'ada']) {
    signIn(id);
    await sendWaiting('c', mine, () => {});
  }
  assert.deepEqual(stored, [
    ['bo', 'bo'],
    ['ada', 'ada'],
  ]);
});

test('what is not assigned, or was won with the solution, is not sent', async () => {
  progress.attempt('level', 'other', {moves: 1}, {moves: ['m']});
  progress.attempt('level', 'x', {shown: true}, null);
  await send(counted);
  assert.deepEqual([sent, outcomes, waitingFor('c')], [[], [{task: 'level:x', shown: true}], []]);
});

test('an attempt that is made while another is on its way is sent, too', async () => {
  win(['a', 'b']);
  await send(() => {
    win(['c']);
    return counted();
  });
  await send(counted);
  assert.deepEqual(sent, [{moves: ['a', 'b']}, {moves: ['c']}]);
  assert.deepEqual(progress.of('level', 'x').proof, ['c']);
});
