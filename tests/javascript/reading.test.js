import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {I18n} from '../../static/js/core/i18n.js';
import {briefOf} from '../../static/js/figure/board/cells.js';
import {laneLines, messageLines, phaseLines} from '../../static/js/figure/board/lists.js';
import {describeBoard} from '../../static/js/figure/board/table.js';
import {readingOf, timerWords} from '../../static/js/figure/stage/reading.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {overlapping} from '../../static/js/figure/history/bars.js';
import {listedEvents} from '../../static/js/room/panels/spacetimelist.js';

const i18n = new I18n('en');
i18n.catalogues.en = JSON.parse(readFileSync(new URL('../../static/i18n/en/stage.json', import.meta.url), 'utf8'));
const {t} = i18n;
const tableOf = board => describeBoard(board, t).cells;
const entry = (look, more) => ({text: 'x=1', sub: 'term 1', look, ...more});
const LOGS = {
  kind: 'logs',
  columns: [
    {key: '4', title: 'index 4'},
    {key: '5', title: 'index 5', foot: {text: '2 copies'}},
  ],
  line: {after: '4', text: '← committed'},
  rows: [
    {id: 'n1', cells: {4: entry('solid'), 5: entry('dashed', {lit: true})}},
    {id: 'n2', cells: {4: entry('doomed'), 5: entry('dashed', {said: 'not chosen'})}},
    {id: 'n3', cells: {}, earlier: '← ends at 2'},
  ],
};

test('a log says its dashes, its gaps and the commit line', () => {
  assert.deepEqual(tableOf(LOGS).slice(1), [
    ['n1', 'x=1, term 1, known to be committed', 'x=1, term 1, not known to be committed, highlighted'],
    ['n2', 'x=1, term 1, to be removed', 'x=1, term 1, not chosen'],
    ['n3', 'ends at 2', 'no entry'],
    ['Summary', 'committed up to here', '2 copies'],
  ]);
});

test('replicas say their apples, and where the quorums meet', () => {
  const columns = ['holds', 'w', 'r'].map(key => ({key, title: key}));
  const holds = kind => ({text: 'x = 1', look: 'none', apples: [kind]});
  const [w, r] = ['stored it', 'answered'].map(text => ({text, look: 'none'}));
  const rows = [
    {id: 'n1', cells: {holds: holds('fresh'), w, r}},
    {id: 'n2', cells: {holds: holds('stale'), r}},
  ];
  assert.deepEqual(tableOf({kind: 'replicas', columns, rows}).slice(1), [
    ['n1', 'x = 1, red apple, the new value', 'stored it', 'answered, in both the write and the read'],
    ['n2', 'x = 1, green apple, an old value', 'not in the write', 'answered'],
  ]);
});

test('a ballot’s dashes are not about commits, and its result has a row', () => {
  const columns = [{key: 'b', title: 'ballot 1.n1', foot: {text: 'red is chosen', sub: 'no node knows'}}];
  const rows = [{id: 'n1', cells: {b: {text: 'refused', look: 'dashed'}}}];
  assert.deepEqual(tableOf({kind: 'ballots', columns, rows}).slice(1), [
    ['n1', 'refused'],
    ['Summary', 'red is chosen, no node knows'],
  ]);
});

test('lanes are told from left to right', () => {
  const prepare = {
    title: 'prepare',
    out: {n1: {sign: 'from'}, n2: {sign: 'to'}, n3: {sign: 'to', fate: 'lost'}},
    back: {n2: {sign: 'yes', fate: 'flying'}, n1: {sign: 'to', fate: 'flying'}},
  };
  const spans = [
    {id: 'n2', from: 1, to: 1.8, text: 'locked'},
    {id: 'n3', from: -1, to: 1.5, text: 'crashed', isOver: true},
  ];
  assert.deepEqual(laneLines({rounds: [prepare, {title: 'decision', out: {}, back: {}}], spans}, t), [
    'n3: crashed',
    'prepare: from n1 to n2, n3 (lost)',
    'prepare: answers from n2 (yes, on its way)',
    'n2: locked',
    'n3: end of “crashed”',
    'decision (still to come)',
  ]);
});

test('arrows that overtake each other arrive in their true order', () => {
  const arrows = [
    {src: 'n1', dst: 'n2', from: 1, to: 4, text: '80'},
    {src: 'n1', dst: 'n2', from: 2, to: 3, text: ''},
  ];
  assert.deepEqual(laneLines({rounds: [], spans: [], arrows, key: {plain: 'marker', worded: 'money'}}, t).slice(2), [
    'n2 receives from n1: marker',
    'n2 receives from n1: money 80',
  ]);
});

test('phases say how far it has come, and a broadcast is one line', () => {
  assert.deepEqual(phaseLines({steps: ['a', 'b', 'c'], at: 1}, t), ['a (done)', 'b (now)', 'c (still to come)']);
  assert.deepEqual(phaseLines({steps: ['a', 'b'], at: 2, failed: true}, t), ['a (done)', 'b (stopped here)']);
  const messages = ['n2', 'n3', 'n4'].map(dst => ({src: 'n1', dst, held: dst === 'n4'}));
  assert.deepEqual(messageLines(messages, {pill: () => 'vote for me'}, i18n), [
    'n1 to n2, n3: vote for me',
    'n1 to n4: vote for me, held',
  ]);
});

test('a timer is exact at rest, and has four wordings while time runs', () => {
  assert.equal(timerWords(0.625, false, t), '62 % elapsed');
  assert.equal(new Set(Array.from({length: 101}, (_, i) => timerWords(i / 100, true, t))).size, 1);
});

test('what a lesson hides is not said', () => {
  const node = {status: 'up', services: {s: {state: {role: 'follower'}, timers: {election: [0, 100]}}}};
  const messages = {1: {service: 's', src: 'n1', dst: 'n2', type: 'Ping', fields: {}}};
  const view = {nodes: {n1: node, n2: node, n3: node}, messages, network: {groups: [], cut: [['n1', 'n2']]}};
  const found = {board: LOGS, operation: {title: 'Write', steps: ['Request'], at: 0}};
  const said = (...hide) => {
    const ctx = {
      lens: {...baseLens('s', {}), ring: () => 'election'},
      i18n,
      shot: shotOf({direction: {focus: [], hide}}),
    };
    return JSON.stringify(readingOf(ctx, {view, time: 50, playing: false}, found));
  };
  for (const [part, words] of Object.entries({board: 'x=1', phases: 'Request', timers: '50 %', messages: 'Ping'})) {
    assert.ok(said().includes(words), part);
    assert.ok(!said(part).includes(words), part);
  }
  assert.match(said('board'), /follower.*link cut to n2.*50 %/);
  assert.doesNotMatch(said('board', 'roles'), /follower/);
});

test('a narrow cell cuts its command, and keeps the term', () => {
  const cell = {text: 'members n1 n2 n3 n4', brief: 'members n1 n2 n3 n4 · term 12'};
  assert.match(briefOf(cell, 130, 13), /^mem.*… · term 12$/);
  assert.equal(briefOf(cell, 60, 13), 'term 12');
});

test('operations overlap unless one has returned before the other is called', () => {
  const bars = [
    [1, 4],
    [2, null],
    [5, 6],
  ].map(([called, returned]) => ({operation: {called, returned}, open: !returned}));
  assert.deepEqual(
    bars.map(bar => overlapping(bar, bars).map(one => bars.indexOf(one))),
    [[1], [0, 2], [1]],
  );
});

test('the diagram lists heartbeats only with clocks, and nothing that a lesson has not reached', () => {
  const drawn = [1, 2].map(id => ({line: {id, look: {small: id === 2}}}));
  const ends = new Map([
    [1, {seq: 9}],
    [2, {seq: 3}],
  ]);
  const painter = {drawn, points: [{seq: 5, mark: 'crash'}], diagram: {ends}, seen: Infinity};
  assert.deepEqual(listedEvents(painter, false), [1, 5, 9]);
  assert.deepEqual(listedEvents({...painter, seen: 8}, true), [1, 2, 3, 5]);
});
