/** How a story ends with what was at stake, what a run is made of, and what a request has cost. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import '../../static/js/figure/story/whole-library.js';
import {Run} from '../../static/js/figure/story/run.js';
import {withStake} from '../../static/js/figure/story/stake.js';
import {workOf} from '../../static/js/figure/story/work.js';
import {Written, plainLens} from './hand-made-traces.js';
import {lensOf, viewOf} from './hand-made.js';

const plain = {...plainLens('raft'), prediction: () => null};
const before = viewOf(plain, [{}, {}]);
const beat = (key, from, more) => ({key, from, to: from + 5, phase: 'beat.phase.result', params: {}, ...more});
const fate = (key, place, more) => ({key, params: {place, ...more}});
const BEATS = [beat('crash', 0), beat('elected', 50)];
const STORY = {beats: BEATS, conclusion: [{key: 'elected'}], isComplete: true, action: {faults: [{}], asks: []}};

function ended(conclusions, {story, lens, isAlone = true, settled = 90} = {}) {
  const stretch = {before, events: [], began: 0, end: 99, settled};
  const {beats} = withStake({...STORY, ...story}, {...plain, conclusions, ...lens}, stretch, isAlone);
  return beats.map(({key, from}) => `${key} ${from}`).join(', ');
}

test('a story that is complete and settled ends with its fates, and with the answer only if its action was alone', () => {
  const conclusions = {
    stake: () => [fate('lost', 1), fate('kept', 2)],
    answer: () => ({}),
    inWords: () => fate('answer', 1),
  };
  assert.equal(ended(conclusions), 'crash 0, elected 50, kept 90, answer 90');
  for (const more of [{isAlone: false}, {lens: {prediction: undefined}}])
    assert.equal(ended(conclusions, more), 'crash 0, elected 50, lost 90, kept 90');
  for (const more of [{settled: 0}, {story: {isComplete: false}}, {story: {conclusion: []}}, {lens: {hidesLaws: true}}])
    assert.equal(ended(conclusions, more), 'crash 0, elected 50');
});

test('only a fault that has no other ending leaves a write undecided', () => {
  const undecided = () => fate('undecided', 1);
  assert.equal(ended({undecided}), 'crash 0, elected 50, undecided 90');
  assert.equal(ended({undecided, stake: () => [fate('lost', 1)]}), 'crash 0, elected 50, lost 90');
  for (const more of [{isAlone: false}, {story: {action: {faults: []}}}, {lens: {described: {mutant: 'bug'}}}])
    assert.equal(ended({undecided}, more), 'crash 0, elected 50');
});

test('the verdict comes just before a retry, and a transfer’s answer takes the place of its conclusion', () => {
  const resent = fate('resent', 1, {sender: 'c1', retry: {time: 70, node: 'n2'}});
  const stake = run => [run.end < 70 ? fate('lost', 1) : resent];
  const beats = [...BEATS, beat('asks', 60, {client: 'c1', phase: 'beat.phase.request'}), beat('committed', 80)];
  assert.equal(
    ended({stake}, {story: {beats}}),
    'crash 0, elected 50, lost 69, conclusion.entry.retried 70, committed 80, resent 90',
  );
  const answer = txn => ({answer: () => ({}), inWords: () => ({key: 'answer', params: {txn}})});
  const story = {beats: [BEATS[0], beat('elected', 50, {params: {txn: 't1'}})]};
  assert.deepEqual(
    [ended(answer('t1'), {story}), ended(answer('t2'), {story})],
    ['crash 0, answer 50', 'crash 0, elected 50, answer 90'],
  );
});

test('a run has its own service’s events up to its end, and a wave is what a node sends at one moment', () => {
  const trace = new Written('raft');
  for (const [src, dst] of [
    ['n1', 'n2'],
    ['n2', 'n1'],
    ['n1', 'n2'],
    ['n1', 'n2'],
    ['n1', 'n2'],
    ['n1', 'n2'],
    ['n1', 'n2'],
  ])
    trace.add('send', src, [dst, 'Ping', {}, 99], [['pings', {}]]);
  const times = [1, 2, 2, 2, 2, 3, 4];
  const events = trace.events.map((e, i) => ({...e, time: times[i], service: i === 4 ? 'zab' : 'raft'}));
  const run = new Run(plain, {before, events, began: 0, end: 3});
  assert.deepEqual(
    run.wave({node: 'n1', time: 2}, 'Ping').map(({id}) => id),
    [3, 4],
  );
  assert.deepEqual([run.by('n1', 'pings').length, run.by('n1', 'pings', 2, 2).length], [4, 2]);
  assert.deepEqual(
    [0, 1, 2].map(time => run.sceneAt(time).view.seq),
    [0, 1, 4],
  );
  assert.deepEqual(
    run.part(1, 2).events.map(({seq}) => seq),
    [2, 3, 4],
  );
  assert.deepEqual([run.pick([1, 2]), new Run(plain, {before, events, end: 3}, []).pick([1, 2])], [1, 2]);
});

test('a request costs the messages among members, the delays until its reply leaves, and finished writes', () => {
  const work = workOf(
    lensOf('any', base => base, {families: {Ask: 'client', Forward: 'forward'}}),
    ['n1', 'n2'],
  );
  let seq = 1;
  const read = (cause, kind, ...body) => {
    work.read({seq: ++seq, cause, kind, body, time: 7, why: []});
    return seq;
  };
  const pass = (cause, dst, type) => read(read(cause, 'send', dst, type, {}), 'deliver', 0, '', type);
  work.attempt({seq, body: ['n2']}, {});
  const copied = pass(pass(read(1, 'deliver', 1, 'c1', 'Ask'), 'n1', 'Forward'), 'n2', 'Copy');
  read(copied, 'save', 7);
  read(read(copied, 'save', 9), 'saved');
  pass(read(copied, 'timeout'), 'n1', 'Ping');
  const confirmed = pass(copied, 'n1', 'Confirm');
  read(confirmed, 'send', 'c1', 'Reply', {status: 'ok'});
  pass(confirmed, 'n2', 'Commit');
  assert.deepEqual([work.messages, work.delays, work.writes], [3, 2, 2]);
});
