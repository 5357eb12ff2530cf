/** What ZAB’s shelves and board say decides an election, and how far a server has come after it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import zab from '../../static/js/lenses/zab.js';
import {withCards} from '../../static/js/lenses/zab/cards.js';
import {cargo, meritsOf, shelves} from '../../static/js/lenses/zab/shelf.js';
import {NO_PLOT, eachShelf, lensOf, momentOf, textOf} from './hand-made.js';

const ZAB = lensOf('zab', zab, {groups: [['', ['role', 'currentEpoch']]]});
const zxid = (epoch, counter) => epoch * 2 ** 32 + counter;
const logOf = (...counters) =>
  counters.map(counter => ({zxid: zxid(1, counter), command: {op: 'put', key: 'x', value: counter}}));

/** Servers that all vote for one of them. Each is its epoch and the counter of its last zxid. */
function voting(leader, ...merits) {
  const [peerEpoch, counter] = merits[leader[1] - 1];
  const vote = {leader, peerEpoch, zxid: zxid(1, counter)};
  return merits.map(([currentEpoch, last], i) => ({
    role: 'looking',
    phase: 'election',
    currentEpoch,
    lastProcessed: zxid(1, last),
    log: logOf(last),
    vote,
    votes: {[`n${i + 1}`]: vote},
  }));
}
const member = (role, more) => ({
  role,
  phase: 'broadcast',
  currentEpoch: 2,
  acceptedEpoch: 2,
  leaderId: 'n1',
  lastProcessed: 0,
  committed: 0,
  log: logOf(1),
  ...more,
});
const shown = (states, more, plot) => shelves(momentOf(ZAB, states, more), {...NO_PLOT, ...plot});
const outlined = all => eachShelf(all, ({cells}) => cells.flatMap(it => (it.decides ? it.key : [])).join());

test('a server stands with the latest zxid that it has processed, logged or has in a snapshot', () => {
  const states = [
    {lastProcessed: 7, log: []},
    {lastProcessed: 1, log: [{zxid: 2}, {zxid: 7}]},
    {log: [], snapshot: {zxid: 7}},
  ];
  const moment = momentOf(
    ZAB,
    states.map(it => ({...it, currentEpoch: 1})),
  );
  assert.deepEqual(
    moment.members.map(id => meritsOf(moment, id)),
    [1, 2, 3].map(myid => ({epoch: 1, zxid: 7, myid})),
  );
});

test('the epoch decides before the zxid, and that before the id', () => {
  assert.deepEqual(outlined(shown(voting('n1', [1, 5], [1, 4]))), ['zxid', '']);
  assert.deepEqual(outlined(shown(voting('n2', [1, 5], [1, 5]))), ['', 'myid']);
  assert.deepEqual(outlined(shown(voting('n1', [1, 5], [1, 5]))), ['', '']);
  assert.deepEqual(outlined(shown(voting('n2', [1, 5], [1, 5], [1, 4]))), ['', 'zxid,myid', '']);
  assert.deepEqual(outlined(shown(voting('n2', [1, 5], [1, 5], [1, 4]), {down: ['n3']})), ['', 'myid', '']);
  const byEpoch = shown(voting('n1', [2, 4], [1, 5]));
  assert.deepEqual(outlined(byEpoch), ['', '']);
  assert.deepEqual(
    eachShelf(byEpoch, ({role}) => role.some(it => it.tone === 'ink')),
    [true, false],
  );
});

test('a sentence that compares two servers gets the two values', () => {
  const note = states =>
    shown(states, {}, {told: [{narration: {cells: [], params: {leader: 'n2', node: 'n1'}}}]}).servers.n2.cells.flatMap(
      it => it.note ?? [],
    );
  assert.deepEqual(
    [note(voting('n2', [1, 4], [1, 5])), note(voting('n2', [1, 5], [1, 5]))],
    [['1.5 > 1.4'], ['2 > 1']],
  );
});

test('a vote is outlined if a living server shares it, and counted from two on', () => {
  const states = voting('n2', [1, 5], [1, 5]);
  const votes = (...args) => eachShelf(shown(...args), ({cells: [, , vote], votes}) => [vote.text, vote.look, votes]);
  assert.deepEqual(votes(states, {down: ['n1']}), [
    ['', 'empty', undefined],
    ['n2', 'bare', undefined],
  ]);
  Object.assign(states[1].votes, states[0].votes, {n3: {leader: 'n3'}});
  assert.deepEqual(votes(states), [
    ['n2', 'outline', undefined],
    ['n2', 'outline', 2],
  ]);
});

test('the logs give way to an election only if a voter with a majority in reach finds no leader', () => {
  const [looking] = voting('n1', [1, 1]);
  const isElection = (...args) => !shown(...args).columns;
  assert.equal(isElection([member('leading'), member('following'), looking]), false);
  assert.equal(isElection([member('leading'), member('following'), looking], {sides: 'n1 n2|n3'}), false);
  assert.equal(isElection([member('leading'), looking, looking], {sides: 'n1|n2 n3'}), true);
  assert.equal(isElection([member('leading'), looking, looking], {down: ['n1', 'n2']}), true);
  assert.equal(isElection([member('leading', {phase: 'discovery'}), looking, looking]), true);
});

test('a server’s line has its phase while it joins, and its epoch if it leads or another’s differs', () => {
  const lines = (...args) => eachShelf(shown(...args), it => textOf(it.role));
  const states = [
    member('leading'),
    member('following'),
    member('following', {phase: 'synchronization', currentEpoch: 1}),
  ];
  assert.deepEqual(lines(states), [
    'LEADING · era.epoch(2)',
    'FOLLOWING · era.epoch(2)',
    'FOLLOWING · shelf.synchronization',
  ]);
  assert.deepEqual(lines(states, {down: ['n3']}), ['LEADING · era.epoch(2)', 'FOLLOWING', '']);
});

test('a notification carries a vote only from a candidate that beats its receiver', () => {
  const moment = momentOf(ZAB, voting('n1', [1, 5], [1, 4]));
  const carried = (src, dst, fields) =>
    cargo({type: 'Notification', src, dst, fields: {state: 'looking', leader: src, ...fields}}, {}, moment)?.cell.text;
  assert.deepEqual(
    [
      carried('n1', 'n2'),
      carried('n2', 'n1'),
      carried('n1', 'n2', {leader: 'n3'}),
      carried('n1', 'n2', {state: 'leading'}),
    ],
    ['n1', undefined, undefined, undefined],
  );
});

test('the board and a screen reader give the first field by which a vote beats the voter', () => {
  for (const [merits, note, field] of [
    [
      [
        [1, 5],
        [2, 4],
      ],
      'zab.why.epoch(2 1)',
      'epoch 1',
    ],
    [
      [
        [1, 4],
        [1, 5],
      ],
      'zab.why.zxid(1.5 1.4)',
      'zxid 1.4',
    ],
    [
      [
        [1, 5],
        [1, 5],
      ],
      'zab.why.id',
      'id n1',
    ],
    [
      [
        [1, 5],
        [1, 4],
      ],
      '',
      undefined,
    ],
  ]) {
    const {rows, spoken} = ZAB.board(momentOf(ZAB, voting('n2', ...merits)), null);
    assert.deepEqual(
      [rows[0].note.sub.replace('()', ''), /beats\(zab\.card\.(.*)\)/.exec(spoken[0])?.[1]],
      [note, field],
    );
    assert.deepEqual(
      rows.map(it => it.note.tone),
      ['good', undefined],
    );
  }
});

test('a follower is synchronised with its third packet, and a leader as soon as its epoch is accepted', () => {
  const joining = sent => member('following', {phase: 'synchronization', links: {n1: {sent}}});
  const moment = momentOf(
    ZAB,
    [
      member('leading', {phase: 'synchronization'}),
      member('following', {phase: 'discovery'}),
      joining(2),
      joining(3),
      member('following'),
      joining(3),
    ],
    {down: ['n6']},
  );
  const {spoken} = withCards({rows: moment.members.map(id => ({id}))}, moment);
  assert.deepEqual(
    spoken,
    ['sync', 'election', 'discovery', 'sync'].map((phase, i) => `n${i + 1}: zab.card.done.${phase}(n1 2)`),
  );
});

test('until a quorum has the leader’s history, what it lacks is doomed only for those who follow it', () => {
  const ahead = leaderId =>
    member('following', {phase: 'synchronization', currentEpoch: 1, leaderId, log: logOf(1, 2)});
  const looks = phase =>
    ZAB.board(momentOf(ZAB, [member('leading', {phase}), ahead('n1'), ahead('n4')]), null)
      .rows.slice(1)
      .map(({cells}) => `${cells[1].look} ${cells[2].look}`);
  assert.deepEqual(looks('synchronization'), ['dashed doomed', 'dashed dashed']);
  assert.deepEqual(looks('broadcast'), ['dashed doomed', 'dashed doomed']);
});
