/** What ZAB’s shelves and board say decides an election, and how far a server has come after it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {withoutChatter} from '../../static/js/figure/ring/chatter.js';
import zab from '../../static/js/lenses/zab.js';
import {withCards} from '../../static/js/lenses/zab/cards.js';
import {cargo, shelves} from '../../static/js/lenses/zab/shelf.js';
import {meritsOf} from '../../static/js/lenses/zab/votes.js';
import {NO_PLOT, eachShelf, lensOf, momentOf, textOf, viewOf} from './hand-made.js';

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
  assert.deepEqual(outlined(shown(voting('n2', [1, 5], [1, 5], [1, 4]))), ['', 'zxid', '']);
  assert.deepEqual(outlined(shown(voting('n2', [1, 5], [1, 5], [1, 4]), {down: ['n3']})), ['', 'myid', '']);
  const byEpoch = shown(voting('n1', [2, 4], [1, 5]));
  assert.deepEqual(outlined(byEpoch), ['', '']);
  assert.deepEqual(
    eachShelf(byEpoch, ({role}) => role.some(it => it.tone === 'ink')),
    [true, false],
  );
});

/** An author's sentence that names these nodes, and the cluster before it. */
const authored = (subject, before, more) => ({
  narration: {params: {}, subject},
  before: before && viewOf(ZAB, before, more),
});
const generated = (params, cells) => ({narration: {key: 'beat', params, cells, subject: []}});
const notesOf = all => eachShelf(all, ({cells}) => cells.flatMap(it => it.note ?? []).join());

test('a sentence gets the one comparison that tells most', () => {
  const mixed = voting('n2', [1, 5], [1, 5], [1, 4]);
  const withBetterRival = [...voting('n2', [1, 5], [1, 5]), voting('n3', [1, 5], [1, 5], [1, 5])[2]];
  for (const [states, sentence, expected] of [
    [mixed, generated({leader: 'n2', node: 'n1'}, []), 'n2 n1 myid 2 > 1'],
    [mixed, generated({leader: 'n2', node: 'n3'}, []), 'n2 n3 zxid 1.5 > 1.4'],
    [mixed, generated({leader: 'n2', node: 'n3'}), ''],
    [mixed, authored([]), 'n2 n3 zxid 1.5 > 1.4'],
    [mixed, authored(['n1']), 'n2 n1 myid 2 > 1'],
    [mixed, authored(['c1', 'n1']), ''],
    [voting('n3', [1, 4], [1, 5], [1, 5]), authored([]), 'n3 n2 myid 3 > 2'],
    [voting('n1', [2, 4], [1, 5]), authored([]), 'n1 n2 shelf.epoch 2 > 1'],
    [voting('n1', [1, 4], [1, 5]), authored(['n1']), ''],
    [withBetterRival, authored([]), ''],
    [withBetterRival, authored(['n2']), 'n2 n1 myid 2 > 1'],
  ]) {
    const {comparison = {}} = shown(states, {clients: {c1: {}}}, {told: [sentence]});
    assert.equal(Object.values(comparison).join(' '), expected);
  }
});

test('the winner keeps the comparison that was shown, but not that of an earlier round', () => {
  const election = voting('n2', [1, 1], [1, 1]).map(it => ({...it, round: 2}));
  const notes = round => {
    const states = [member('following', {leaderId: 'n2'}), member('leading', {leaderId: 'n2', round})];
    return notesOf(shown(states, {}, {told: [authored([]), authored([], election)]}));
  };
  assert.deepEqual(notes(2), ['', 'myid 2 > 1']);
  assert.deepEqual(notes(3), ['', '']);
});

test('with empty logs, a larger myid that has missed the election is drawn', () => {
  const states = ['following', 'leading', 'following'].map(role => member(role, {leaderId: 'n2', log: []}));
  const after = down => shown(states, {}, {told: [authored([], states, {down})]});
  assert.deepEqual(notesOf(after(['n3'])), ['', '', 'shelf.late']);
  assert.deepEqual(outlined(after(['n3'])), ['', '', 'myid']);
  assert.ok(after(['n1']).columns);
});

test('a follower has caught up only if it was away and lacked a committed write', () => {
  const leader = member('leading', {log: logOf(1, 2), committed: zxid(1, 2)});
  const notes = (log, down) => {
    const told = [authored([], [leader, member('following', {log})], {down})];
    return notesOf(shown([leader, {...leader, role: 'following'}], {}, {told}))[1];
  };
  assert.deepEqual(
    [notes(logOf(1), ['n2']), notes(logOf(1, 2), ['n2']), notes(logOf(1), [])],
    ['shelf.caught-up', '', ''],
  );
});

test('a remark says why nobody is served', () => {
  const remark = (down, subject = []) =>
    shown(
      voting('n1', [1, 1], [1, 1], [1, 1], [1, 1]),
      {down, clients: {c1: {pending: {}}}},
      {told: [authored(subject)]},
    ).remark;
  assert.deepEqual(
    [remark(['n4']), remark(['n3', 'n4']), remark(['n4'], ['c1'])],
    [undefined, 'side.voters(2 4) · side.few', 'shelf.no-service'],
  );
});

test('a remark says that no side of a partition has a majority', () => {
  const remark = sides => shown(voting('n1', [1, 1], [1, 1], [1, 1], [1, 1]), {sides}).remark;
  assert.deepEqual([remark('n1 n2|n3 n4'), remark('n1 n2 n3|n4')], ['shelf.no-side', undefined]);
});

test('of the votes, only a sentence’s wave to running servers and delayed ones are drawn', () => {
  const trips = [
    ['Notification', 'n1', 'n2', 'told'],
    ['Notification', 'n1', 'n3', 'told'],
    ['Notification', 'n2', 'n1', 'told'],
    ['Notification', 'n1', 'n2', 'other'],
    ['Notification', 'n2', 'n1', 'other', true],
    ['Ack', 'n2', 'n1', 'other'],
  ].map(([type, src, dst, role, isDelayed], i) => ({m: {id: i + 1, type, src, dst}, role, isDelayed}));
  const view = viewOf(ZAB, [{}, {}, {}], {down: ['n3']});
  const drawn = more => withoutChatter(trips, 1, more, view).map(({m}) => m.id);
  assert.deepEqual(drawn({chatter: 'Notification'}), [1, 5, 6]);
  assert.deepEqual(drawn({chatter: 'Notification', comparison: {}}), [5, 6]);
  assert.deepEqual(drawn({}), [1, 2, 3, 4, 5, 6]);
});

test('sessions have no label and take no write’s cell, and a child znode reads as its name and data', () => {
  const create = (path, text) => ({txn: 'create', path, data: btoa(text)});
  const labels = (...bodies) => {
    const log = bodies.map((body, i) => ({zxid: zxid(1, i + 1), command: {...logOf(1)[0].command, body}}));
    const {cells} = shown([member('leading', {log})], {}, {outline: {opening: null, rests: [], spare: 1}}).servers.n1;
    return cells.map(({label, shortLabel}) => [label, shortLabel].filter(Boolean).join('|'));
  };
  const writes = [create('/a', '1'), create('/a/en', 'Hello'), create('/a/b', 'far too long')];
  assert.deepEqual(labels(...writes, {txn: 'closeSession'}), ['en=Hello|Hello', '…/b', '']);
  assert.deepEqual(labels(...writes), ['en=Hello|Hello', '…/b', '']);
  assert.deepEqual(labels(create('/a', '1'), {txn: 'createSession'}, create('/b', '')), ['', '/b|b', '']);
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
