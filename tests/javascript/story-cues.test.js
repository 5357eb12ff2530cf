/** What stories share: where a message rests, whose names fill a count, and which attempts and elections are told. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {lacksMail, marksOf} from '../../static/js/lenses/shared/boards/mail.js';
import {comeback} from '../../static/js/lenses/shared/leaders/comeback.js';
import {candidaciesOf, everyElection} from '../../static/js/lenses/shared/leaders/elections.js';
import {arriving, asking, flying, helpersIn, isSameRequest, slotsOf} from '../../static/js/lenses/stories/cues.js';
import {cluster, leader, lens, put, server} from './hand-made-raft.js';
import {Written, applying} from './hand-made-traces.js';

function runOf(before, after, rules, more) {
  const all = applying(...rules);
  const by = (id, rule, from = 0, to = Infinity) =>
    all(rule).filter(({node, time}) => node === id && from <= time && time <= to);
  const applied = all(...rules.map(([, rule]) => rule));
  return {
    before,
    lens,
    began: 0,
    end: 999,
    sceneAt: time => (time < 5 ? before : after),
    all,
    by,
    applied,
    sent: [],
    events: [],
    ...more,
  };
}

test('a worded message rests while all of its wave are in flight', () => {
  const wave = (...ways) => ways.map(([time, arrives], i) => ({id: i + 1, src: 'n1', dst: `n${i + 2}`, time, arrives}));
  assert.deepEqual(flying([]), {});
  assert.deepEqual(flying(wave([0, 100], [0, 200])), {message: 2, to: 110});
  assert.deepEqual(flying(wave([0, 100], [0, 200]), ['n9', 'n2', 'n3']), {message: 1, to: 55});
  assert.deepEqual(flying(wave([0, 100], [55, 200]), ['n2']), {message: 1, to: 55});
  assert.deepEqual(flying(wave([0, 100], [80, 200]), ['n2']), {message: 1, to: 94});
  assert.deepEqual(flying(wave([0, 100], [100, 200])), {message: 2, to: 155});
});

test('slots take each name once, those counted before first, and no more than are needed', () => {
  const counted = ['n3', 'n3', 'n2', 'n4'].map((peer, i) => ({data: {peer}, time: i + 1}));
  const slots = slotsOf('votes', 'n1', 3, counted, 'peer', ['n2', 'n1']);
  assert.deepEqual(slots.names.slice(1), [
    ['n3', 1],
    ['n2', 3],
  ]);
  assert.deepEqual([slots.names[0][0], helpersIn(slots)], ['n1', ['n3', 'n2']]);
});

test('of a client’s attempts, the first is told and the one that succeeds', () => {
  const op = put('a');
  const sent = ['n1', 'n2', 'n3', 'n1'].map((dst, i) => ({
    id: i + 1,
    src: 'c1',
    dst,
    time: 10 * i,
    arrives: 10 * i + 5,
    fields: {command: op},
  }));
  const scene = cluster([server(), server(), server()]);
  const told = (taken, ...times) => {
    const rules = [['c1', 'issue', {op}], ...times.map(time => ['c1', 'redirected', {}, time])];
    return asking(runOf(scene, scene, rules, {sent}), op, 'ask', {}, taken)
      .map(({key, params}) => `${key} ${params.server}`)
      .join();
  };
  assert.equal(told(5), 'beat.ask n1');
  assert.equal(told(25, 10), 'beat.ask n1,beat.ask.again n3');
  assert.equal(told(25, 10, 20), 'beat.ask n1,beat.ask.redirected n3');
  assert.deepEqual(
    [op, put('b'), {...op, client: 'c2'}].map(it => isSameRequest(it, op)),
    [true, false, false],
  );
  assert.equal(isSameRequest({}, {}), false);
});

test('an election has the candidacies of its side since the last win, and a superseded one only its result', () => {
  const scene = cluster([server(), server(), server()], {sides: 'n1 n2|n3'});
  const stands = [
    ['n1', 10],
    ['n2', 11],
    ['n3', 12],
    ['n1', 20],
    ['n2', 21],
  ].map(([node, time]) => [node, 'stands', {}, time]);
  const wins = applying(['n2', 'wins', {}, 5], ['n1', 'wins', {}, 10], ['n1', 'wins', {}, 20])('wins');
  const all = rule => (rule === 'wins' ? wins : applying(...stands)(rule));
  const run = runOf(scene, scene, [], {all, briefElection: () => null});
  assert.deepEqual(
    candidaciesOf(run, 'stands', wins[2]).map(({time}) => time),
    [11, 20],
  );
  const tell = (_, {time}) => ['votes', 'leader'].map(phase => ({phase, time}));
  const told = isConcluded =>
    everyElection({...run, isConcluded}, 'wins', tell)
      .map(({phase, time}) => phase[0] + time)
      .join(' ');
  assert.deepEqual([told(true), told(false)], ['l5 l10 v20 l20', 'v5 l5 v10 l10 v20 l20']);
});

test('a leader yields, loses entries, or both in one sentence', () => {
  const winner = leader('1a 2d');
  const told = (was, is, rule, other = winner) =>
    comeback(runOf(cluster([was, other]), cluster([is, other]), [['n1', rule, {index: 2}, 5]])).map(
      ({key, params, cells}) => [key, params.lost, cells].filter(Boolean).join(' | '),
    );
  assert.deepEqual(told(leader('1a'), server('1a'), 'quorum-lost'), ['beat.yields.alone']);
  assert.deepEqual(told(leader('1a'), server('1a'), 'recovered'), []);
  const later = (currentTerm, other) => told(leader('1a'), server('1a', 0, {currentTerm}), 'new-term', other).join();
  assert.deepEqual(
    [later(2, server()), later(3, server()), later(3, winner)],
    ['beat.yields', 'beat.yields.disturbed', 'beat.yields'],
  );
  const cut = was => told(was, server('1a 2d'), 'append-truncated');
  assert.deepEqual(cut(leader('1a 1b 1c')), ['beat.yields.truncates | x=b,x=c | n1,2']);
  assert.deepEqual(cut(server('1a 1b 1c 1e')), ['beat.truncates | x=b,…,x=e | n1,2']);
  assert.deepEqual(cut(server('1a 1b', 2)), ['beat.truncates.committed | x=b | n1,2']);
});

test('what is sent again changes a mark only by arriving', () => {
  const fateOf = (...fates) => marksOf(fates.map(fate => ({src: 'n1', dst: 'n2', fate}))).n2.fate;
  assert.deepEqual(
    [fateOf('lost', 'flying'), fateOf('lost', undefined), fateOf(undefined, 'lost')],
    ['lost', undefined, undefined],
  );
});

test('a board knows the events after the last hole, and whether a message comes from before it', () => {
  const trace = new Written('raft');
  trace.pass('n1', 'n2', 'Ping', {}, ['first', {}]);
  trace.pass('n1', 'n2', 'Ping', {}, ['second', {}]);
  trace.events.push({...trace.events[3], seq: 5, service: 'zab'});
  const at = missing => trace.moment(lens, [], {missing});
  assert.deepEqual([at(2).missing, at(2).events.map(({seq}) => seq)], [2, [3, 4]]);
  assert.deepEqual(
    [at(0).hasMissed('other'), at(2).hasMissed('first'), at(2).hasMissed('second')],
    [false, true, false],
  );
  assert.deepEqual([lacksMail(at(2), 0), lacksMail(at(3), 4), lacksMail(at(3), 5)], [false, true, false]);
});

test('a rule’s cause is the message that arrives at its node at its time', () => {
  const sent = [
    ['n2', 10],
    ['n2', 20],
    ['n3', 10],
  ].map(([dst, arrives], i) => ({id: i + 1, dst, time: 0, arrives}));
  assert.equal(arriving({sent}, {node: 'n2', time: 10}).message, 1);
});
