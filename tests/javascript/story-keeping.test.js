/** What surrounds a story's player: its bookmark, familiar sentences, waves, late presses and long waits. */

import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';

import {PATIENCE_MS} from '../../static/js/core/loading.js';
import {Bookmark} from '../../static/js/figure/story/bookmark.js';
import {Familiar} from '../../static/js/figure/story/familiar.js';
import {sayIfLate} from '../../static/js/figure/story/lateness.js';
import {answerIn, untilParked} from '../../static/js/figure/story/motion.js';
import {Patience} from '../../static/js/figure/story/patience.js';
import {Player} from '../../static/js/figure/story/player.js';
import {restBefore} from '../../static/js/figure/story/rests.js';
import {isOfWave} from '../../static/js/figure/story/waves.js';
import {emptyStorages} from './storages.js';

beforeEach(emptyStorages);

test('a gap of more than two seconds between ticks counts as one slow frame, and a press ends a pause', () => {
  let now = 0;
  const inputs = [];
  const player = new Player({now: () => now, reading: () => 0});
  Object.assign(player, {state: {name: 'paused'}, send: ({type, ms}) => inputs.push(ms ?? type)});
  for (now of [16, 2016, 4017, 4030]) player.tick();
  player.press('next');
  assert.deepEqual(inputs, [16, 2000, 100, 13, 'resume', 'next']);
});

test('a sentence is familiar once it has been read, or is a result; its beat then moves for 350 ms at most', () => {
  const familiar = new Familiar();
  for (const note of [
    ['a', 0],
    ['a', 799],
    ['b', 900],
    ['b', 1700],
    ['a', 1800],
    ['c', 1900, true],
  ])
    familiar.note(...note);
  assert.deepEqual([...new Familiar().keys], ['b', 'c']);
  const hastened = (key, speed, isPassable) => {
    const narration = {key};
    const beat = familiar.hastened(
      {start: 0, segments: [[700_000, speed]], narrations: {s: narration}},
      isPassable ? [narration] : [],
    );
    return [beat.segments[0][1], beat.haste];
  };
  assert.deepEqual(
    [hastened('a', 1), hastened('b', 1), hastened('b', 4, true)],
    [
      [1, undefined],
      [2, 'brief'],
      [4, 'silent'],
    ],
  );
});

test("a beat is cut where it parks, and a story's answer is that of its last action", () => {
  const beat = {
    start: 0,
    stops: [{}],
    segments: [
      [10, 1],
      [20, 2],
      [30, 3],
    ],
  };
  assert.deepEqual(
    [10, 15].map(parksAt => untilParked({...beat, parksAt}).segments),
    [
      [[10, 1]],
      [
        [10, 1],
        [15, 2],
      ],
    ],
  );
  const beats = [{ending: 'a'}, {ending: 'b'}, {ending: 'c', isPrevious: true}, {}].map(params => ({
    narrations: {s: {params}},
  }));
  assert.equal(answerIn(beats).params.ending, 'b');
});

test('a wave is what a node sends at once, or the replies that fly to one node together', () => {
  const member = {type: 'Ack', src: 'a', dst: 'z', sent: 10, arrives: 20};
  const lens = {message: m => ({reply: !m.asks, small: m.small}), isIdle: () => false};
  for (const [change, expected] of [
    [{dst: 'y', asks: true}, true],
    [{type: 'Vote'}, false],
    [{dst: 'y', sent: 11}, false],
    [{src: 'b', sent: 19, arrives: 30}, true],
    [{src: 'b', sent: 20, arrives: 30}, false],
    [{src: 'b', sent: 0, arrives: 10}, false],
    [{src: 'b', asks: true}, false],
    [{src: 'b', small: true}, false],
  ])
    assert.equal(isOfWave({...member, ...change}, member, lens, {event() {}}), expected, JSON.stringify(change));
});

test('a press is late if a fault or an election came between its picture and its command', () => {
  const saidAfter = (between, seen) => {
    let said = '';
    const events = [{kind: 'crash'}, between, {kind: 'crash'}].map(it => ({time: 50, why: [], patch: [], ...it}));
    const store = {
      services: {raft: {landmarks: {wins: 'leader', stores: 'commit'}}},
      event: seq => events[seq - 1],
      range: (from, to) => events.slice(from - 1, to),
      viewAt() {},
    };
    const ctx = {store, playhead: {services: ['raft']}, i18n: {t: key => key}, actions: {notice: key => (said = key)}};
    sayIfLate(ctx, {events: [3], branch: 'b', seen: {branch: 'b', seq: 1, time: 50, ...seen}});
    return said === 'beat.late';
  };
  for (const [between, seen, isLate] of [
    [{}, {}, false],
    [{}, {branch: 'other'}, true],
    [{}, {time: 51}, true],
    ...['crash', 'restart', 'erase', 'network'].map(kind => [{kind}, {}, true]),
    [{service: 'raft', patch: [['role']]}, {}, true],
    [{service: 'paxos', patch: [['role']]}, {}, false],
    [{service: 'raft', why: [['wins']]}, {}, true],
    [{service: 'raft', why: [['stores']]}, {}, false],
  ])
    assert.equal(saidAfter(between, seen), isLate, JSON.stringify([between, seen]));
});

test('a viewer who has waited long is told for what', () => {
  const playing = {following: true, playing: true};
  for (const [change, awaited] of [
    [{}, 'driver'],
    [{now: () => PATIENCE_MS - 1}, ''],
    [{ctx: {playhead: {following: true}}}, ''],
    [{ctx: {playhead: {playing: true}}}, ''],
    [{session: {name: 'waiting'}, holder: 'self'}, 'result'],
    [{holder: 'self'}, ''],
    [{hasOwnStory: true}, ''],
    [{policy: {expectsPauses: () => true}}, ''],
    [{mayGoOn: true}, 'driver'],
    [{mayGoOn: true, isOnThisTab: true}, 'driver.take-over'],
  ]) {
    const player = {
      now: () => PATIENCE_MS,
      ctx: {playhead: playing},
      session: {},
      holder: 'other',
      policy: {expectsPauses() {}},
    };
    assert.equal(new Patience({...player, ...change}).awaited.replace('beat.awaits.', ''), awaited);
  }
});

test('the picture rests just before the first event that would end an unread remark', () => {
  const events = [10, 20, 30, 40].map(time => ({time}));
  const store = {
    seqAt: time => Math.floor(time / 10),
    range: (from, to) => events.slice(from - 1, to),
    viewAt: () => ({}),
  };
  const until = (wanted, isRunning) => {
    const remarks = {isRunning, isEndedBy: ({time}) => time !== 20};
    return restBefore({store, narrator: {stages: new Map([['s', {remarks}]])}}, 10, wanted);
  };
  assert.deepEqual([until(25, true), until(30, true), until(45, true), until(45, false)], [25, 29, 29, 45]);
});

test("after a reload, this tab's place in a story counts unless the room has a later story", () => {
  Object.assign(globalThis, {location: {pathname: '/rooms/a'}, addEventListener() {}});
  const opened = (after, branch = 'b1') => {
    const story = {holds: true, origin: {after}, position: 1, steps: []};
    return new Bookmark({store: {room: {id: 'a'}, branch, transport: {story}}, showing: {names: ['raft']}});
  };
  opened(5).update({origin: {after: 5}, index: 3});
  assert.deepEqual(
    [opened(4), opened(5), opened(6), opened(5, 'b2')].map(it => it.interrupted.index),
    [3, 3, 1, 1],
  );
  opened(5).clear();
  assert.equal(opened(5).mark, null);
});
