/** Which events and which ends of requests get words, and for how long. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {eventRemarks, graveNews} from '../../static/js/figure/narrator/events.js';
import {presentInWords} from '../../static/js/figure/narrator/present.js';
import {reasonsToTell, weightiestEvent} from '../../static/js/figure/stage/weight.js';
import {LastSentence} from '../../static/js/figure/story/last-sentence.js';
import {tells, unanswered} from '../../static/js/figure/story/loose-ends.js';
import {Written, plainLens, sceneOf} from './hand-made-traces.js';
import {i18n, viewOf} from './hand-made.js';

/** A rule's name is its weight. */
const lens = {...plainLens('any'), weight: Number};
const lenses = {of: () => lens};

/** A number is an event with a rule of that weight, and a word an event of that kind. */
function storeOf(...events) {
  const trace = new Written('any');
  for (const it of events)
    trace.add(Number.isInteger(it) ? 'deliver' : it, 'n1', [], Number.isInteger(it) ? [[it, {}]] : []);
  return {
    head: events.length,
    room: {config: {}},
    transport: {},
    actions: [],
    range: (from, to) => trace.events.slice(from - 1, to),
    seqAt: time => time / 20_000,
  };
}

test('two reasons are told if they weigh nearly the same, and one if it is grave', () => {
  const told = (...weights) =>
    reasonsToTell({why: weights.map(it => [it])}, lenses)
      .reasons.flat()
      .join();
  assert.deepEqual([told(1, 2, 3, 3), told(0, 1), told(1, 4, 4), told(0, 0, 0)], ['2,3', '1', '4', '0,0']);
  const events = storeOf(3, 1, 3).range(1, 3);
  assert.deepEqual(
    [3, 4].map(least => weightiestEvent(events, lenses, least).event?.seq),
    [3, undefined],
  );
});

test('news comes by weight and before older events, and a restart ends all but the grave', () => {
  const told = (remarks, since, ...events) =>
    remarks(
      {store: storeOf(...events), lens, lenses, playhead: {}},
      {seq: events.length, since, playing: true, live: true},
    )
      .map(it => it.event.seq)
      .join();
  assert.equal(told(eventRemarks, 2, 5, 2, 3, 1, 2), '3,5,2,1');
  assert.equal(told(eventRemarks, 0, 5, 'say', 3, 'restart', 2), '2,5,4');
  assert.deepEqual(
    [1, 2].map(since => told(graveNews, since, 5, 'say', 'crash')),
    ['2', ''],
  );
});

test('a story’s last sentence stays until something worth telling happens, or the tab changes', () => {
  const ctx = {store: storeOf(5, 1, 2), lenses, playhead: {shown: {seq: 2}}, showing: {names: ['any']}};
  const [first, second] = [new LastSentence(ctx, 20_000), new LastSentence(ctx, 20_000)];
  assert.deepEqual(first.of('any', {key: 'end', message: 7}), {
    key: 'end',
    subject: [],
    message: 0,
    timers: false,
    slots: undefined,
  });
  ctx.playhead.shown.seq = 3;
  assert.deepEqual([first.of('any', {}), Boolean(first.of('other', {}))], [undefined, true]);
  ctx.showing.picture = 'tree';
  assert.equal(second.of('other', {}), undefined);
});

test('an answer is told by its client’s cue at its time, and a request that has long been silent is left out', () => {
  const cue = {phase: 'result', params: {client: 'c1'}, from: 5, to: 7};
  assert.deepEqual(
    [4, 5, 7, 8].map(time => tells(cue, {client: 'c1', time})),
    [false, true, true, false],
  );
  const others = [{params: {client: 'c2'}}, {phase: 'commit'}, {phase: 'commit', client: 'c1'}];
  assert.deepEqual(
    others.map(it => tells({...cue, ...it}, {client: 'c1', time: 5})),
    [false, false, true],
  );
  const waiting = serial => sceneOf(lens, [{}], {clients: {c1: {serial, pending: {serial}}}});
  const before = waiting(1);
  before.view.nodes.c1.services[lens.client].timers.retry = [0, 1];
  const count = (began, {serial = 1, sent = [], except} = {}) =>
    unanswered({lens, before, began, sent, sceneAt: () => waiting(serial)}, 0, except).length;
  assert.deepEqual(
    [
      count(300_000),
      count(300_001),
      count(300_001, {sent: [{src: 'c1'}]}),
      count(0, {serial: 2}),
      count(0, {except: 'c1'}),
    ],
    [1, 0, 1, 0, 0],
  );
});

test('a screen reader hears who is down, the sides, and once each cut that they do not explain', () => {
  const ctx = {i18n, lens: {...lens, hidesLaws: true}, store: {services: {}, room: {config: {}}}, playhead: {}, lenses};
  const cut = [
    ['n1', 'n3'],
    ['n3', 'n1'],
    ['n1', 'n2'],
    ['n2', 'n1'],
    ['c1', 'n3'],
  ];
  const view = viewOf(lens, [{}, {}, {}], {
    down: ['n2'],
    nodes: {n3: {status: 'paused'}},
    sides: 'n1 n2|n3',
    network: {cut},
  });
  const words = presentInWords({...ctx, i18n: {...i18n, wordsOf: String}}, {view}, null, 'Caption.');
  assert.equal(
    words.slice(words.indexOf('now.crashed')),
    'now.crashed(n2) now.paused(n3) now.partition(2) now.side(1 n1,n2) now.side(2 n3) now.cut.both(n1 n2) now.cut(c1 n3) Caption.',
  );
});
