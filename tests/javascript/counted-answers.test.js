/** Whose answers count for an operation: in the ballots of Paxos, in a lesson’s slots, and at the JournalNodes. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import hdfs from '../../static/js/lenses/hdfs.js';
import {pollsOf} from '../../static/js/lenses/paxos/ballots.js';
import {slotsOf} from '../../static/js/lenses/shipped/slots.js';
import {lensOf, momentOf} from './hand-made.js';

const plain = service => lensOf(service, base => base);
const ballot = {round: 2, node: 'n1'};

/** The ballot 2.n1 after these events, of which one may be a `send`, or a `crash` with what is left on the disk. */
function pollAfter(...events) {
  const moment = momentOf(plain('paxos'), [{}, {}, {}], {events: [['n1', 'prepare', {ballot}], ...events]});
  for (const event of moment.events) {
    const [[kind, disk]] = event.why;
    if (kind === 'send' || kind === 'crash') Object.assign(event, {kind, why: [], patch: Object.entries(disk)});
  }
  return pollsOf(moment).at(-1);
}

test('a ballot has the promises that were counted before its proposer picked, and the acceptances that it has heard', () => {
  const {promises, acceptances, choice, value, learned, answers} = pollAfter(
    ['n2', 'promise', {ballot, accepted: '1.n3 blue'}],
    ['n1', 'adopt', {ballot, value: 'blue', quorum: ['n1', 'n2']}],
    ['n1', 'promise-counted', {acceptor: 'n3'}],
    ['n3', 'accept-refused', {ballot, promised: '3.n3'}],
    ['n1', 'acceptance-counted', {ballot, acceptor: 'n1'}],
    ['n2', 'acceptance-counted', {ballot, acceptor: 'n2'}],
    ['n2', 'chosen', {ballot}],
  );
  assert.deepEqual(
    [[...promises], [...acceptances], choice, value, learned],
    [['n1', 'n2'], ['n1'], 'adopt', 'blue', undefined],
  );
  assert.deepEqual(answers, {
    n2: {promised: true, reports: 'blue', reportsRound: 1, reportsNode: 'n3'},
    n3: {refusedFor: '3.n3'},
  });
  assert.equal(pollAfter(['n1', 'chosen', {ballot}]).learned, true);
});

test('an answer that a crash undoes is forgotten if it was sent, and otherwise has never been', () => {
  const [promise, accept, send] = [
    ['n2', 'promise', {ballot}],
    ['n2', 'accept', {ballot, value: 'blue'}],
    ['n2', 'send'],
  ];
  const crash = disk => ['n2', 'crash', disk];
  const left = (...events) => {
    const answer = pollAfter(...events).answers.n2;
    return answer && [answer.accepted, Boolean(answer.forgotten)];
  };
  assert.deepEqual(left(promise, crash({promised: {round: 1, node: 'n1'}})), undefined);
  assert.deepEqual(left(promise, crash({promised: ballot})), [undefined, false]);
  assert.deepEqual(left(promise, send, accept, crash({accepted: null})), [undefined, false]);
  assert.deepEqual(left(promise, accept, send, crash({accepted: null})), ['blue', true]);
  assert.deepEqual(left(promise, accept, send, crash({})), ['blue', false]);
});

function slots(service, state, followed, more) {
  const found = slotsOf(momentOf(plain(service), [state, {}, {}, {}, {}], more), followed);
  return found && `${found.label.split('.')[2]} ${found.names} of ${found.need}`;
}

test('ZAB’s slots hold those that have acknowledged this zxid or a later one, in their order', () => {
  const write = {about: {leader: 'n1', zxid: 5}};
  const events = [
    ['n1', 'acknowledged', {follower: 'n3', zxid: 4}],
    ['n1', 'acknowledged', {follower: 'n4', zxid: 5}],
  ];
  assert.equal(slots('zab', {acked: {n2: 4, n3: 6, n4: 5}}, write, {events}), 'copies n1,n4,n3 of 3');
  assert.equal(slots('zab', {acked: {n2: 5, n3: 5, n4: 5}}, write), 'copies n1,n2,n3 of 3');
  const election = phase => slots('zab', {phase, leaderAcks: ['n1']}, {...write, election: true});
  assert.deepEqual(['discovery', 'synchronization'].map(election), [null, 'synced n1 of 3']);
});

test('the slots of Multi-Paxos hold promises, then the acceptances of one slot', () => {
  const state = {promises: {n1: {}, n2: {}}, acceptances: {2: ['n3']}};
  const abouts = [{candidate: 'n1'}, {leader: 'n1', slot: 2}, {leader: 'n1', slot: 1}];
  assert.deepEqual(
    abouts.map(about => slots('multi-paxos', state, {about})),
    ['promises n1,n2 of 3', 'acceptances n3 of 3', null],
  );
});

test('a coordinator has a slot for every participant, until it has moved on or crashed', () => {
  const votes = (state, table, more) =>
    slots('2pc', {states: {t1: state}, transactions: {t1: {yes: ['n2'], ...table}}}, {about: {txn: 't1'}}, more);
  assert.deepEqual([votes('w'), votes('w', {yes: []})], ['yes n2 of 4', 'yes  of 4']);
  for (const args of [
    ['a'],
    ['c', {yes: []}],
    ['c', {acked: ['n2']}],
    ['p', {prepared: ['n2']}],
    ['w', {}, {down: ['n1']}],
  ])
    assert.equal(votes(...args), null);
});

test('a NameNode is fenced once no majority of JournalNodes is left for its epoch', () => {
  const lens = lensOf('hdfs', hdfs, {options: {namenodes: 2}});
  const edits = [1, 2].map(txid => ({txid, op: 'mkdir', path: '/a'}));
  const active = {role: 'active', epoch: 1, synced: 1, edits};
  const board = (...epochs) =>
    lens.board(
      momentOf(lens, [
        active,
        {role: 'standby'},
        ...epochs.map(lastPromisedEpoch => ({role: 'journalnode', lastPromisedEpoch})),
      ]),
      null,
    );
  assert.deepEqual(
    [board(2, 1, 1), board(2, 3, 1)].map(it => it.rows[0].note?.sub),
    [undefined, 'hdfs.fenced.why(3)'],
  );
  const {line, rows} = board(1, 1, 1);
  assert.deepEqual([line.after, rows[0].cells[1].look, rows[0].cells[2].look], ['1', 'solid', 'dashed']);
});
