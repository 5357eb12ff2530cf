/** A look-ahead, and how a page that leads uses it between two stories. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Future} from '../../static/js/figure/story/future.js';
import {Lookout} from '../../static/js/figure/story/lookout.js';
import {changed, settled} from './changed.js';

const event = (seq, time, kind, node, ...body) => ({seq, time, kind, node, body});
const futureOf = (more, events = []) =>
  Object.assign(new Future({seq: 10, now: 100_000, events: [], ...more}, 'b1'), {events});
const BEATS = [
  event(11, 100, 'timeout', 'n1', 'beat'),
  event(13, 200, 'command', '', 'heal'),
  event(14, 300, 'timeout', 'n1', 'beat'),
  event(17, 500, 'timeout', 'n1', 'beat'),
  event(18, 600, 'timeout', 'n2', 'beat'),
  event(19, 700, 'timeout', 'n1', 'lease'),
];

test('the events of a look-ahead are found by number and by time, across gaps', () => {
  const future = futureOf({}, BEATS);
  assert.deepEqual(future.range(13, 17), BEATS.slice(1, 4));
  assert.deepEqual(future.range(12, 16), BEATS.slice(1, 3));
  assert.deepEqual(
    [99, 100, 299, 300, 9000].map(time => future.seqAt(time)),
    [10, 11, 13, 14, 19],
  );
});

test('a calm cluster repeats from a timer to the last of its kind, after all news', () => {
  for (const [more, time, expected] of [
    [{}, 0, [100, 500]],
    [{}, 100, [300, 500]],
    [{newsUntil: 100}, 0, [300, 500]],
    [{settled: 100}, 0, [300, 500]],
    [{}, 300, undefined],
    [{}, 700, [700, 800]],
    [{}, 800, undefined],
    [{calmUntil: 0}, 0, undefined],
  ])
    assert.deepEqual(futureOf({now: 800, calmUntil: 9000, ...more}, BEATS).routineAfter(time), expected);
});

test('only another branch, or a command that it lacks, ends a look-ahead', () => {
  const holds = (real, branch = 'b1') =>
    futureOf({now: 800}, BEATS).holdsIn({
      branch,
      head: 30,
      history: {range: from => real.filter(it => it.seq >= from)},
    });
  const crash = (seq, time) => [event(seq, time, 'command', '', 'crash n1')];
  assert.deepEqual(
    [BEATS, crash(10, 0), crash(20, 801), [event(12, 150, 'timeout')]].filter(it => !holds(it)),
    [],
  );
  assert.deepEqual(
    [crash(11, 0), crash(13, 200), crash(20, 800)].filter(it => holds(it)),
    [],
  );
  assert.equal(holds([], 'b2'), false);
});

/** The picture is at 1000 µs, as is the room, and moves 10 µs in each ms. */
function lookoutWith(changes) {
  const same = time => time;
  const ctx = {
    asked: [],
    showing: {names: ['raft']},
    lenses: {of: service => ({service})},
    connection: {
      async send(message) {
        ctx.asked.push(message);
        if (ctx.refusal) throw {code: ctx.refusal};
        return {seq: 10, now: 900_000, events: []};
      },
    },
    playhead: {time: 1000, wall: () => 50, following: true, playing: true, paced: true},
    store: {
      branch: 'b1',
      head: 10,
      now: 1000,
      isLed: true,
      future: futureOf(),
      actions: [],
      history: {range: () => []},
      transport: {speed: 0.01},
      tempo: {even: same, virtual: same},
    },
  };
  globalThis.document = {};
  return changed(new Lookout(ctx), changes);
}

const kept = (more, place = 'b1 raft') => ({kept: {future: futureOf(more), place}});
const NEWS = {'ctx.store.future': futureOf({newsUntil: 1001})};
const COMMAND = {
  latest: {place: 'b1 raft', seq: 9},
  'ctx.store.history.range': from => BEATS.slice(1, from === 10 ? 2 : 1),
};
const CLAIM = {'ctx.store.room.config.interruptible': true};

test('a page without a look-ahead asks for one, and for a story if it expects one', () => {
  for (const [changes, wanted] of [
    [{}, 'rest'],
    [{'ctx.store.isLed': false}, ''],
    [{'ctx.playhead.following': false}, ''],
    [{notBefore: 50}, 'rest'],
    [{notBefore: 51}, ''],
    [{notBefore: 51, ...kept({now: 1000})}, 'rest'],
    [{notBefore: 51, ...kept({now: 999})}, ''],
    [{notBefore: 51, ...kept({}, 'b1 zab')}, ''],
    [{'ctx.playhead.playing': false}, 'rest'],
    [{'ctx.playhead.playing': false, 'ctx.story.led': true}, ''],
    [kept({newsUntil: 1001}), 'due'],
    [kept({newsUntil: 1000}), 'rest'],
    [COMMAND, 'due'],
    [{...COMMAND, 'ctx.showing.picture': 'row'}, 'rest'],
    [{...COMMAND, 'ctx.story.led': true}, 'rest'],
    [CLAIM, 'due'],
    [{...CLAIM, 'ctx.store.actions': [{left: true}, {}]}, 'rest'],
    [{...CLAIM, 'ctx.playhead.roomPlayer.plan': {}}, 'rest'],
  ])
    assert.equal(lookoutWith(changes).wanted(false), wanted, JSON.stringify(changes));
});

test('at rest, news become a story only while somebody watches and no remark is unread', () => {
  assert.deepEqual(
    [{}, kept(), NEWS].map(changes => lookoutWith(changes).wanted(true)),
    ['', 'rest', 'due'],
  );
  for (const changes of [
    {'ctx.playhead.playing': false},
    {'ctx.playhead.paced': false},
    {'ctx.playhead.time': 999},
    {'ctx.store.transport.rests': true},
    {'ctx.narrator.hasNewRemark': true},
    {uneventful: NEWS['ctx.store.future']},
    {notBefore: 51},
  ])
    assert.equal(lookoutWith({...NEWS, ...changes}).wanted(true), '', JSON.stringify(changes));
  assert.equal(lookoutWith({...NEWS, ...COMMAND, 'ctx.narrator.hasNewRemark': true}).wanted(true), 'due');
  const hidden = lookoutWith(NEWS);
  document.hidden = true;
  assert.equal(hidden.wanted(true), '');
});

test('between stories the picture moves on its look-ahead, and asks for the next 4 s before the end', () => {
  const ending = more => ({'ctx.store.future': futureOf(more)});
  const calm = ending({now: 1060, calmUntil: 9000});
  for (const [changes, isOwn, mayRepeat, time, requests] of [
    [{}, true, true, 1100, 0],
    [{}, false, true, 1000, 0],
    [NEWS, true, true, 1000, 0],
    [{'ctx.store.transport.rests': true}, true, true, 1000, 0],
    [{'ctx.store.now': 50_000}, false, true, 35_000, 0],
    [ending({now: 41_100}), true, true, 1100, 0],
    [ending({now: 41_099}), true, true, 1100, 1],
    [{...ending({now: 41_099}), ...kept()}, true, true, 1100, 0],
    [calm, true, true, 1040, 0],
    [calm, true, false, 1060, 1],
  ]) {
    const lookout = lookoutWith(changes);
    assert.deepEqual([lookout.timeAfter(10, isOwn, mayRepeat), lookout.ctx.asked.length], [time, requests]);
  }
});

test('the next request waits briefly after an answer, long after a refusal, and not after a lost connection', async () => {
  for (const [refusal, notBefore] of [
    ['', 350],
    ['too-fast', 5050],
    ['offline', 0],
  ]) {
    const lookout = lookoutWith({'ctx.refusal': refusal});
    lookout.renew();
    await settled();
    assert.deepEqual([lookout.notBefore, Boolean(lookout.ready)], [notBefore, !refusal]);
  }
});

test('a look-ahead is taken once, and belongs to the tab that has asked for it', async () => {
  const lookout = lookoutWith(kept({now: 7000}));
  assert.deepEqual([(await lookout.take()).now, (await lookout.take()).now], [7000, 900_000]);
  lookout.renew();
  lookout.ctx.showing.names = ['zab'];
  await settled();
  assert.equal(lookout.ready, null);
});
