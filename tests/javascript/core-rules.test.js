/** Small rules that every room relies on: the order of presses, commands on their way, shortcuts, and what a tab keeps. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Actions} from '../../static/js/core/actions.js';
import {Activity} from '../../static/js/core/activity.js';
import {cutOffLeader} from '../../static/js/core/cutoff.js';
import {handOver, keepPosition, takeHandover, takePosition} from '../../static/js/core/handover.js';
import {horizonOf} from '../../static/js/core/horizon.js';
import {isShortcut, switchSingleKeys} from '../../static/js/core/keys.js';
import {momentBefore, momentsOf} from '../../static/js/core/moments.js';
import {
  markOfMessage,
  pendingNetwork,
  pendingRequests,
  pendingVerb,
  plannedNetwork,
} from '../../static/js/core/pending.js';
import {Story} from '../../static/js/core/story.js';
import {emptyStorages} from './storages.js';

test("presses wait for an answer and then run in order, but the page's own run at once", async () => {
  const log = [];
  const playhead = {changed() {}, wake() {}};
  playhead.activity = new Activity(playhead);
  const answer = Promise.withResolvers();
  const action = (id, group, work, may = true) => ({
    id,
    group,
    enabled: () => may,
    run: () => log.push(id) && work?.(),
  });
  const actions = new Actions({playhead, i18n: {t: key => key, has: key => key === 'errors.full'}}, [
    action('slow', 'node', () => playhead.activity.during(() => answer.promise)),
    action('refused', 'node', () => Promise.reject({code: 'full'})),
    action('disabled', 'node', null, 'why'),
    action('locked', 'node'),
    action('last', 'time'),
    action('help', 'page'),
  ]);
  Object.assign(actions, {notice: text => log.push(text), isLocked: ({id}) => id === 'locked'});
  const [slow, ...others] = ['slow', 'disabled', 'refused', 'locked', 'help'].map(id => actions.run(id));
  playhead.activity.runQueue();
  answer.resolve();
  await slow;
  others.push(actions.run('last'));
  assert.deepEqual(log, ['slow', 'help']);
  playhead.activity.runQueue();
  await Promise.all(others);
  assert.deepEqual(log, ['slow', 'help', 'why', 'refused', 'last', 'errors.full']);
});

const given = (marked, pending = []) => ({playhead: {arrangement: [{commands: marked}], pending}});

test('a cut is drawn as soon as it is marked, and a repair only once it is on its way', () => {
  const network = {
    groups: [],
    cut: [
      ['a', 'b'],
      ['b', 'a'],
    ],
  };
  const shown = ({groups, cut}) => [...cut.map(it => it.join('')), ...groups.map(String)].join(' ');
  for (const [ctx, planned, drawn] of [
    [given(['cut a -> c']), 'ab ba ac', 'ab ba ac'],
    [given([], ['cut a -- c']), 'ab ba ac ca', 'ab ba ac ca'],
    [given(['mend a -> b']), 'ba', 'ab ba'],
    [given([], ['mend a -- b']), '', ''],
    [given(['heal', 'partition a b | c']), 'a,b c', 'ab ba a,b c'],
    [given(['partition a | b'], ['heal']), '', ''],
  ])
    assert.deepEqual(
      [plannedNetwork, pendingNetwork].map(it => shown(it(ctx, network))),
      [planned, drawn],
    );
});

test('marks and commands on their way concern only the node or message that they name', () => {
  const verbs = [given(['crash n1']), given(['crash n1'], ['heal']), given(['crash n10'], ['pause n1', 'resume n1'])];
  assert.deepEqual(
    verbs.map(ctx => pendingVerb(ctx, 'n1')),
    ['plan-crash', 'crash', 'resume'],
  );
  assert.equal(pendingRequests(given(['request k1 get x'], ['request k1 get y', 'request k10 get x']), 'k1'), 2);
  const isLost = text =>
    markOfMessage(given([text]), {id: 7, type: 'Vote', src: 'a', dst: 'b', service: 'raft'}) === 'drop';
  const losing = ['drop #7', 'drop Vote a -> b', 'drop * * -> b on raft'];
  const sparing = ['drop #70', 'hold #7', 'drop Vote b -> a', 'drop Ack a -> b', 'drop * a -> b on paxos'];
  assert.deepEqual([...losing, ...sparing].filter(isLost), losing);
});

test('a leader is cut off with half of the servers or fewer, also if it has given up since', () => {
  const lens = {service: 's', standing: state => state, era: () => 0};
  const viewOf = (unreached, state, status = 'up') => ({
    seq: 9,
    network: {cut: [...unreached].map(id => ['a', id])},
    nodes: Object.fromEntries(
      [...'abcd'].map(id => [id, {status, services: {s: {state: id === 'a' ? state : 'follows'}}}]),
    ),
  });
  const range = () => [2, 5].map(seq => ({seq, kind: 'network'}));
  const leader = (ledAt, ...now) =>
    cutOffLeader({range, viewAt: seq => viewOf('', seq === ledAt && 'leads')}, lens, viewOf(...now));
  assert.deepEqual(
    [
      leader(0, 'd', 'leads'),
      leader(0, 'cd', 'leads'),
      leader(0, 'cd', 'leads', 'paused'),
      leader(5, 'cd'),
      leader(2, 'cd'),
    ],
    ['', 'a', '', 'a', ''],
  );
});

test('what follows within 15 ms is one turn of the story, except for crashes', () => {
  const marks = [
    ['election', 0],
    ['election', 15_000],
    ['election', 15_001],
    ['crash', 20_000, ''],
    ['crash', 20_001, ''],
    ['commit', 30_000],
    ['commit', 30_000, 'paxos'],
    ['election', 90_000, 'hidden'],
  ].map(([mark, time, service = 'raft'], i) => ({mark, time, service, seq: i + 1}));
  const on = [['raft', 'paxos'], {of: name => ({decides: name === 'paxos'})}];
  assert.deepEqual(
    momentsOf(marks, ...on).map(it => it.seq),
    [1, 3, 4, 5, 7],
  );
  assert.deepEqual(
    [
      [7, 1],
      [8, 7],
      [7, 6],
    ].map(([seq, oldest]) => momentBefore(marks, seq, ...on, oldest)?.seq),
    [5, 7, undefined],
  );
});

test('the look-ahead is longer for a room with long time-outs, and longest for a claim', () => {
  const span = (speed, lens, config) =>
    horizonOf({showing: {names: ['s']}, lenses: {of: () => lens}, store: {transport: {speed}, room: {config}}}).span /
    1e6;
  assert.deepEqual(
    [span(0.02, {}), span(0.05, {}), span(0.02, {takesLong: true}), span(0.05, {}, {interruptible: true})],
    [2, 4, 4, 5],
  );
});

test('a key is a shortcut unless a field, a control, a dialog or a page that scrolls needs it', () => {
  globalThis.innerHeight = 800;
  for (const [key, within, more, expected] of [
    ['c', 'main', {}, true],
    ['c', 'footer', {}, false],
    ['c', 'main textarea', {}, false],
    ...['ctrlKey', 'metaKey', 'altKey', 'defaultPrevented', 'hasDialog', 'isOff'].map(it => [
      'c',
      'main',
      {[it]: true},
      false,
    ]),
    ['ArrowLeft', 'footer', {isOff: true}, true],
    ['ArrowUp', 'footer', {}, false],
    ['ArrowUp', 'main', {height: 801}, true],
    ['ArrowUp', 'main', {height: 802}, false],
    ['PageDown', 'main', {height: 802}, false],
    ['ArrowLeft', 'main [type=radio]', {}, false],
    [' ', 'main button', {}, false],
    [' ', 'main input [type=range]', {}, true],
    ['Enter', 'main [data-node]', {}, false],
    [' ', 'main [data-node]', {}, true],
  ]) {
    const matches = selector => selector.split(', ').some(it => within.split(' ').includes(it));
    globalThis.document = {querySelector: () => more.hasDialog, documentElement: {scrollHeight: more.height}};
    switchSingleKeys(!more.isOff);
    assert.equal(
      isShortcut({key, target: {matches, closest: matches}, ...more}),
      expected,
      JSON.stringify([key, within, more]),
    );
  }
});

test('what a page hands over counts once, and only for the room or link that it was meant for', () => {
  globalThis.location = new URL('https://site.example/rooms/a?lesson=raft');
  const takenTwice = address => {
    handOver(address, {action: 'x'});
    return [takeHandover().action, takeHandover().action];
  };
  assert.deepEqual(['?lesson=raft', '?lesson=paxos'].flatMap(takenTwice), ['x', undefined, undefined, undefined]);
  for (const [hash, position] of [['a', 3], ['b']]) {
    keepPosition({hash: 'a'}, 3);
    assert.deepEqual([takePosition({hash}), takePosition({hash: 'a'})], [position, undefined]);
  }
});

test("a viewer's settings for stories are kept, and apart from those for teaching", () => {
  emptyStorages();
  const settings = ({paced, events, pace, background, asksFirst, known}) => [
    paced,
    events,
    pace,
    background,
    asksFirst,
    ...known,
  ];
  assert.deepEqual(settings(new Story()), [true, false, 'read', false, false]);
  Object.assign(new Story(), {paced: false, events: true, background: true, asksFirst: true}).meet('raft');
  new Story().changeSpeed();
  assert.deepEqual(settings(new Story()), [false, true, 'double', true, true, 'raft']);
  assert.deepEqual(settings(new Story(localStorage, true)), [true, false, 'wait', false, false]);
  localStorage.setItem('quorumscope.lesson-waits', 'on');
  assert.equal(new Story().pace, 'wait');
  new Story().changeSpeed();
  assert.equal(new Story().pace, 'read');
});
