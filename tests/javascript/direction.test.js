/** What a lesson's direction adds to the figure, and takes from it. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {directionOf} from '../../static/js/figure/beats.js';
import {abovePanel, divide} from '../../static/js/figure/board/parts.js';
import {layout, seatingOrder} from '../../static/js/figure/stage/layout.js';
import {Links, seatClients, strays} from '../../static/js/figure/stage/links.js';
import {lastingLosses, measureOfClient, timersKey} from '../../static/js/figure/stage/measures.js';
import {clientModel, nodeModel} from '../../static/js/figure/stage/model.js';
import {sampleOf, withTransaction} from '../../static/js/figure/stage/pills.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {followedIn} from '../../static/js/figure/stage/direction.js';
import {clearOf} from '../../static/js/figure/stage/tracks.js';
import {Waits} from '../../static/js/figure/stage/waits.js';
import {styleOf} from '../../static/js/figure/stage/words.js';
import {asTaught} from '../../static/js/figure/taught.js';
import twoPhases from '../../static/js/lenses/2pc.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {lastOutput} from '../../static/js/lenses/zookeeper/output.js';
import paxos from '../../static/js/lenses/paxos.js';
import raft from '../../static/js/lenses/raft.js';
import zab from '../../static/js/lenses/zab.js';
import zookeeper from '../../static/js/lenses/zookeeper.js';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const i18n = {
  t: (key, params) => [key, ...Object.values(params ?? {})].join(' '),
  has: () => false,
  span: us => `${us / 1000} ms`,
};
const selection = {get: () => ({})};
const focusOn = name => ({focus: [['measure', [name]]], since: 0});
const up = (service, state) => ({status: 'up', clock: 1, services: {[service]: {state, timers: {}}}});

test('a client says how long its request has taken, only where a step asks for times', () => {
  const of = (seq, time, why = []) => ({
    seq,
    time,
    why,
    patch: seq === 3 ? [['pending', null]] : [],
    node: 'c1',
    service: 'client',
  });
  const events = [of(1, 10_000, [['issue', {}]]), of(2, 10_000), of(3, 90_000), of(4, 120_000)];
  const viewAt = seq => ({seq, nodes: {c1: up('client', {pending: seq < 3})}});
  const ctx = {i18n, lens: {client: 'client'}, store: {viewAt, range: (from, to) => events.slice(from - 1, to)}};
  const said = (seq, time, direction) => measureOfClient({...ctx, shot: shotOf({direction})}, viewAt(seq), 'c1', time);
  assert.deepEqual(said(2, 40_000, focusOn('times')), ['stage.client.so-far 30 ms', '> 30 ms']);
  assert.deepEqual(said(4, 500_000, focusOn('times')), ['stage.client.took 80 ms', '80 ms']);
  assert.deepEqual(said(4, 500_000, focusOn('votes')), []);
});

test('losses last from the beginning of their step', () => {
  const events = ['drop', 'send', 'drop'].map((kind, i) => ({seq: i + 1, kind, service: 'raft'}));
  const ctx = {lens: raft(baseLens('raft', {})), store: {range: (from, to) => events.slice(from - 1, to)}};
  assert.deepEqual(lastingLosses({...ctx, shot: shotOf({direction: {...focusOn('losses'), since: 1}})}, 3), [
    events[2],
  ]);
  assert.deepEqual(lastingLosses(ctx, 3), []);
});

test('a participant is labelled by the transaction that the board follows', () => {
  const ctx = {lens: twoPhases(baseLens('2pc', {})), i18n, selection};
  const view = {nodes: {n2: up('2pc', {role: 'participant', states: {t1: 'c', t2: 'a'}})}};
  const signs = about => nodeModel(ctx, view, 'n2', 0, {}, [], about).signs.map(({sign}) => sign);
  assert.deepEqual([undefined, {txn: 't1'}, {txn: 't3'}].map(signs), [['undone'], ['done'], []]);
});

test('a client of ZooKeeper is labelled with what it printed last', () => {
  const last = (...lines) =>
    lastOutput(
      lines.map(text => ({text})),
      'c1',
    );
  const typed = command => `[zk: n1(CONNECTED) 3] ${command}`;
  assert.equal(last(typed('get /a'), 'old'), 'get /a → old');
  assert.equal(last(typed('ls /'), '[a, b]'), 'ls / → [a, b]');
  assert.equal(last(typed('get /a'), 'old', typed('set /a 2')), 'set /a 2');
  assert.equal(last(typed('create /a'), 'Node already exists: /a'), 'Node already exists: /a');
  assert.equal(last(typed('stat /a'), 'dataVersion = 2', 'numChildren = 0'), 'dataVersion = 2');
  assert.equal(last('WATCHER::', 'WatchedEvent state:SyncConnected type:NodeDeleted path:/a'), 'NodeDeleted /a');
  assert.equal(last('c1 waits for 100000186001-1-lock-0000000002'), 'waits for #2');
  assert.equal(last('WatchedEvent state:SyncConnected type:None path:null'), '');
});

test('a client of ZooKeeper says whether a silent command is done, and that a program only watches', () => {
  const lens = zookeeper(baseLens('zookeeper', {client: 'zk'}));
  const viewOf = state => ({nodes: {c1: up('zk', state)}});
  const output = [{number: 1, text: '[zk: n1(CONNECTED) 3] set /a 2'}];
  const ctx = {
    lens,
    i18n,
    selection,
    shot: shotOf({direction: focusOn('votes')}),
    store: {viewAt: () => viewOf({output})},
  };
  const model = state => clientModel(ctx, viewOf({output, ...state}), 'c1', 0);
  assert.equal(model({typing: 4}).note, 'stage.client.asks set /a 2');
  assert.equal(model({typing: 0}).note, 'stage.client.got set /a 2');
  const tasks = {2: {waits: {paths: ['/queue']}}};
  const states = [{}, {tasks}, {tasks, output: [{number: 2, text: 'c1 takes two'}]}];
  assert.deepEqual(
    states.map(state => model(state).onlyWatches),
    [false, true, false],
  );
});

test('a program is not labelled with the last line of the one before it', () => {
  const lens = zookeeper(baseLens('zookeeper', {client: 'zk'}));
  const ctx = {lens, i18n, selection, shot: shotOf({direction: focusOn('votes')})};
  const output = [{number: 1, task: 2, text: 'c1 puts four'}];
  const note = tasks => clientModel(ctx, {nodes: {c1: up('zk', {output, tasks})}}, 'c1', 0).note;
  assert.deepEqual([{}, {2: {}, 3: {}}, {3: {}}].map(note), ['puts four', 'puts four', '']);
});

test('the pings of ZooKeeper are no sample of what is said', () => {
  const lens = zookeeper(baseLens('zookeeper', {client: 'zk'}));
  const figures = ['Ping', 'KeepAlive', 'Alive'].map(type => ({
    m: {},
    stop: 1,
    glyph: lens.message({type, fields: {}}),
  }));
  for (const figure of figures)
    assert.deepEqual(
      sampleOf([figure], () => 'still here'),
      [],
    );
});

test('a message names its transaction only if another is followed', () => {
  const said = (txn, followed) => withTransaction('abort', {fields: {txn}}, followed);
  assert.deepEqual(
    [said('t3', 't2'), said('t2', 't2'), said('t3', ''), said(undefined, 't2')],
    ['t3: abort', 'abort', 'abort', 'abort'],
  );
});

test('a slow link says so beside its line, unless one of its ends is not shown', () => {
  const box = layout(573, 440, ['n1', 'n2', 'n3'], [], {alone: false});
  const network = {cut: [], groups: [], slow: [['n3', 'n2', 220_000]]};
  const nothing = () => {};
  const element = {classList: {toggle: nothing}, setAttribute: nothing, append: nothing, replaceChildren: nothing};
  document.createElementNS = () => ({...element});
  const drawn = (isTimed, absent = []) => {
    const links = new Links(element);
    const said = [];
    links.draw(box, network, null, {i18n: {lang: () => 'en', t: key => said.push(key)}, isTimed, absent});
    return {said, written: links.written};
  };
  assert.deepEqual([drawn(false).said, drawn(true).said], [['stage.slow'], ['stage.slow.by']]);
  assert.ok(drawn(false).written[0].y > box.nodes.n3.y + box.type);
  assert.deepEqual(drawn(false, ['n2']).written, []);
});

test('a watch says its kind, unless it is on the data', () => {
  const lens = zookeeper(baseLens('zookeeper', {client: 'zk'}));
  const view = {nodes: {c1: up('zk', {watched: {data: ['/a'], child: ['/b'], exist: ['/c']}})}};
  assert.equal(
    clientModel({lens, i18n, selection}, view, 'c1', 0).watching,
    'stage.client.watches /a, stage.client.watches.child /b, stage.client.watches.exist /c',
  );
});

test('a named client takes the place of one that is not, and the others stay', () => {
  const clients = ['c1', 'c2', 'c3', 'c4', 'c5'];
  assert.deepEqual(seatingOrder(clients, ['c1', 'c3', 'c5'], 3), ['c1', 'c5', 'c3', 'c4', 'c2']);
  assert.deepEqual(seatingOrder(clients, clients, 3), clients);
});

test('clients sit on their own sides of the partition that a lesson will make', () => {
  const groups = [
    ['n1', 'n2', 'c1'],
    ['n3', 'n4', 'n5', 'c2'],
  ];
  const box = layout(560, 410, FIVE, ['c1', 'c2'], {alone: false});
  const store = {head: 1, range: () => [{seq: 1, kind: 'network', body: [{groups}]}], viewAt: () => null};
  assert.deepEqual(
    [box, seatClients(box, store)].map(one => strays(one, groups).length),
    [2, 0],
  );
});

test('in a frame of any shape, a client takes a free corner on its own side', () => {
  const cuts = ['n1 n2 c1|n3 n4 n5 c2', 'n1 n2 n5 c1|n3 n4 c2', 'n2 n3 c1 c2|n1 n4 n5'];
  for (const groups of cuts.map(cut => cut.split('|').map(side => side.split(' '))))
    for (const size of ['440 560', '620 800', '560 410']) {
      const box = layout(...size.split(' ').map(Number), FIVE, ['c1', 'c2'], {alone: false});
      const seated = seatClients(box, {head: 1, range: () => [{seq: 1, kind: 'network', body: [{groups}]}]});
      assert.deepEqual(strays(seated, groups), [], `${groups} in ${size}`);
      assert.ok(Object.values(seated.clients).every(({label}) => label));
    }
});

test('a client has the same corner in every frame, also after a later cut', () => {
  const cuts = ['n1 n2 c1|n3 n4 n5 c2', 'n1 n2 c2|n3 n4 n5 c1'].map(cut => cut.split('|').map(it => it.split(' ')));
  const store = {head: 2, range: () => cuts.map(groups => ({kind: 'network', body: [{groups}]}))};
  for (const size of ['440 560', '620 800', '560 410', '900 500']) {
    const box = layout(...size.split(' ').map(Number), FIVE, ['c1', 'c2'], {alone: false});
    const {c1, c2} = seatClients(box, store).clients;
    assert.deepEqual([c1.side, c1.y < box.cy, c2.side, c2.y < box.cy], [1, true, -1, false], size);
    assert.deepEqual(seatClients(box, {head: 0, range: () => []}, cuts).clients, {c1, c2}, 'before the cut');
  }
});

test('an observer keeps its mark while it looks for a leader or is down', () => {
  const ctx = {lens: zab(baseLens('zab', {options: {observers: ['n4', 'n5']}})), i18n, selection};
  const looking = up('zab', {role: 'looking'});
  const nodes = {n1: looking, n4: looking, n5: {...looking, status: 'crashed'}};
  const standings = Object.keys(nodes).map(id => nodeModel(ctx, {nodes}, id, 0, {}, []).standing);
  assert.deepEqual(standings, ['looks', 'observes', 'observes']);
});

test('beside a hidden board, labels have two lines, and the ring stays; a low client finds room over itself', () => {
  const [short, tall] = [false, true].map(it => layout(573, 375, FIVE, ['c1', 'c2', 'c3'], {alone: false, tall: it}));
  assert.deepEqual(
    [tall.ring, tall.cy, short.nodes.n1.label.lines, tall.nodes.n1.label.lines],
    [short.ring, short.cy, 1, 2],
  );
  const {label} = short.clients.c3;
  assert.ok(label.right - label.left > 5 * short.type);
});

test('a standing dot makes way for words', () => {
  const dot = {x: 50, y: 0, r: 5, l: {x1: 0, y1: 0, x2: 100, y2: 0, ux: 1, uy: 0}};
  assert.deepEqual(clearOf([], dot), {x: 50, y: 0});
  assert.deepEqual(clearOf([{x: 48, y: 0, w: 20, h: 16}], dot), {x: 66, y: 0});
});

test('what would give an answer away is hidden', () => {
  const step = {start: {seq: 0}, focus: [], hide: ['timers'], concealed: ['board']};
  assert.deepEqual(
    [true, false].map(asks => directionOf(step, step, [], false, asks).hide),
    [['timers', 'board'], ['timers']],
  );
  const lens = {board: () => ({kind: 'logs', rows: [{cells: {1: {look: 'doomed'}}}], remark: {text: 'to be cut'}})};
  const {rows, remark} = asTaught(() => ({hide: ['fates']}))(lens).board();
  assert.deepEqual([rows[0].cells[1].look, remark], ['dashed', undefined]);
  assert.ok(asTaught(() => ({hide: []}))(lens).board().remark);
});

test('of the routine messages at rest, a request that will arrive gets the words', () => {
  const one = (id, far, more) => ({
    id,
    m: {},
    l: {x1: 0, y1: 0, x2: far, y2: 0},
    stop: 1,
    glyph: {reply: false},
    ...more,
  });
  const figures = [one(1, 50), one(2, 80), one(3, 99, {glyph: {reply: true}}), one(4, 99, {stop: 0.5})];
  assert.deepEqual(
    sampleOf(figures, () => 'heartbeat'),
    [figures[1]],
  );
  const reply = {type: 'AppendEntriesReply', fields: {success: true, matchIndex: 0}, isRoutine: true};
  assert.equal(raft(baseLens('raft', {})).pill(reply, i18n), 'pill.raft.AppendEntriesReply.heartbeat');
});

test('timers are named where a step asks for that, and one runs', () => {
  const view = timers => ({nodes: {n1: {status: 'up', services: {raft: {state: {role: 'follower'}, timers}}}}});
  const key = (direction, timers) =>
    timersKey({lens: raft(baseLens('raft', {})), i18n, shot: shotOf({direction})}, view(timers));
  assert.deepEqual(key(focusOn('timers'), {election: [0, 9]}), ['stage.ring', 'stage.ring.election']);
  assert.deepEqual([key(focusOn('timers'), {}), key(focusOn('votes'), {election: [0, 9]})], [[], []]);
});

test('a plain lesson names a participant and its outcome, but not its vote', () => {
  const plain = asTaught(() => ({plain: true}))(twoPhases(baseLens('2pc', {})));
  const roles = ['w', 'c'].map(t1 => plain.role({role: 'participant', states: {t1}}));
  assert.deepEqual(roles, ['participant', 'c']);
});

/** The note of a node whose state was `before` when the step began. */
function noteAfter(lens, before, now) {
  const [start, moment] = [before, now].map(state => {
    const view = {seq: 1, nodes: {n1: up(lens.service, state)}, messages: {}, network: {groups: [], cut: []}};
    return new Moment(view, lens, 0, i18n, {range: () => []});
  });
  return lens.board(Object.assign(moment, {start}), null).rows[0].note?.text;
}
const put = value => ({op: 'put', key: 'x', value});

test('a log of Raft says what it has dropped in this step, and a snapshot drops nothing', () => {
  const lens = raft(baseLens('raft', {}));
  const before = {role: 'follower', commitIndex: 0, log: [{term: 1, command: put(9)}]};
  const after = more => noteAfter(lens, before, {...before, ...more});
  assert.equal(after({log: [{term: 2, command: put(8)}]}), 'stage.board.dropped x=9');
  assert.ok(!after({commitIndex: 1}));
  assert.ok(!after({log: [], snapshot: {lastIncludedIndex: 1}}));
});

test('so does a log of ZAB', () => {
  const lens = zab(baseLens('zab', {}));
  const before = {role: 'following', phase: 'broadcast', log: [{zxid: 5, command: put(9)}]};
  const after = more => noteAfter(lens, before, {...before, log: [], ...more});
  assert.equal(after({}), 'stage.board.dropped x=9');
  assert.ok(!after({snapshot: {zxid: 5}}));
});

test('a message’s word has the colour of its pills, and none if they differ', () => {
  const lens = paxos(baseLens('paxos', {}));
  const sent = value => ({kind: 'send', service: 'paxos', node: 'n1', body: ['n2', 'Accept', {value}]});
  const colour = (...values) => styleOf({lens, store: {range: () => values.map(sent)}}, 'message', ['Accept']);
  assert.equal(colour('blue', 'blue'), lens.message({type: 'Accept', fields: {value: 'blue'}}).color);
  assert.notEqual(colour('red'), colour('blue'));
  assert.equal(colour('blue', 'red'), 'ink');
});

test('on a phone, the ring of a lesson with panels has one size, whatever stands under it', () => {
  const room = {w: 390, h: 367, top: 14, type: 13};
  const [none, three, five] = [0, 3, 5].map(rows => abovePanel(room, rows, '', 377));
  assert.deepEqual([none.ring, five.ring], [three.ring, three.ring]);
  assert.deepEqual(three, divide(room, 3, ''));
  assert.deepEqual([five.canSwap, five.spare], [true, room.h - five.ring.h]);
});

test('a node flashes when it restarts, but not in a later step', () => {
  const view = {nodes: {n2: up('2pc', {role: 'participant', states: {}})}};
  const recent = [{event: {seq: 7, kind: 'restart', node: 'n2', service: '2pc'}, age: 0.4}];
  const ctx = {lens: twoPhases(baseLens('2pc', {})), i18n, selection};
  const flash = since =>
    nodeModel({...ctx, shot: shotOf({direction: {focus: [], since}})}, view, 'n2', 0, {}, recent).flash;
  assert.deepEqual([6, 7].map(flash), [0.4, 0]);
});

test('a client that waits at the barrier no longer works', () => {
  const ctx = {
    lens: zookeeper(baseLens('zookeeper', {client: 'zk'})),
    i18n,
    selection,
    shot: shotOf({direction: {focus: []}}),
  };
  const output = [{number: 1, task: 1, text: 'c1 works'}];
  const note = waits => clientModel(ctx, {nodes: {c1: up('zk', {output, tasks: {1: {waits: {waits}}}})}}, 'c1', 0).note;
  assert.deepEqual(['sleep', 'event'].map(note), ['works', 'stage.client.worked']);
});

test('a challenge dims nobody, but keeps its message in focus', () => {
  const focus = Object.entries({node: ['n1'], message: ['ClientRequest']});
  const step = {start: {seq: 0}, focus, hide: [], challenge: {}};
  assert.deepEqual(directionOf(step, step, [], true).focus, focus.slice(1));
});

test('the vectors that a sentence stresses are named, and not those in its words', () => {
  const step = {start: {seq: 0}, focus: [], hide: [], stress: {caption: ['timers', '3 0 2']}};
  const words = [['n2', 'node', ['n2']], ' pays 400 at 1\u00a02\u00a00.'];
  assert.deepEqual(directionOf(step, step, words, false).vectors, ['3 0 2']);
});

test('neither a pill nor the question of a waiting node covers the cut in its link', () => {
  const box = layout(560, 410, FIVE, []);
  const [links, waits] = [Links, Waits].map(Part => new Part(document.createElementNS('', 'g')));
  links.draw(box, {groups: [], cut: [['n1', 'n3']]}, null, {i18n: {...i18n, lang: () => 'en'}, absent: []});
  waits.draw(box, [['n3', 'n1']]);
  const [[cut], [question]] = [links.written, waits.written];
  assert.ok(Math.hypot(cut.x - question.x, cut.y - question.y) > cut.r + question.r);
});

test('a link in focus narrows the types of messages between nodes', () => {
  const sent = ['Store n1 n3', 'Store n1 n2', 'Fetch n1 n3', 'Store c1 n1'].map(it => it.split(' '));
  const messages = sent.map(([type, src, dst], id) => ({id, type, src, dst}));
  const view = {messages, nodes: {n1: {}, n2: {}, n3: {}, c1: {client: true}}};
  const followed = focus => followedIn(Object.entries(focus), view).map(({id}) => id);
  assert.deepEqual(followed({message: ['Store'], link: ['n1 -> n3']}), [0, 3]);
  assert.deepEqual(followed({link: ['n1 -> n3']}), [0, 2]);
});

test('an answer of an earlier instance does not return when the same value is proposed again', () => {
  const noteWith = learned => {
    const n1 = up('paxos', {promised: {round: 1, node: 'n1', decree: 2}, accepted: {value: 'blue'}, learned});
    return paxos(baseLens('paxos', {groups: []})).told({answers: [{result: 'blue'}]}, {view: {nodes: {n1}}})?.note;
  };
  assert.deepEqual([noteWith(null), noteWith('blue')], ['', undefined]);
});
