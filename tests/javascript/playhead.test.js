/** The playhead: what moment is shown, and what a driver's keys ask of the server. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {command} from '../../static/js/room/actions/common.js';
import {timeActions} from '../../static/js/room/actions/time.js';
import {Playhead} from '../../static/js/core/playhead.js';
import {StagePlayer} from '../../static/js/figure/story/stage-player.js';
import {Store} from '../../static/js/core/store.js';

const TIMES = [0, 1000, 1000, 1000, 2000, 5000, 9000];

/** A room of seven events, three at the same time, that stands still at 10 ms; `run` lets wall time go by. */
function room({role = 'driver', reduced = false} = {}) {
  const store = new Store({fetchJson: () => Promise.reject(new Error('offline'))});
  let wall = 0;
  const frames = [],
    timers = [];
  const count = {frames: 0};
  const playhead = new Playhead(store, {
    wall: () => wall,
    reduced: () => reduced,
    raf: fn => frames.push(fn),
    later: (fn, ms) => timers.push({fn, at: wall + ms}),
  });
  const asked = [];
  playhead.transport = async action => {
    asked.push(action);
  };
  const run = ms => {
    for (const end = wall + ms; wall < end;) {
      wall += 16;
      while (timers[0]?.at <= wall) timers.shift().fn();
      for (const fn of frames.splice(0)) {
        count.frames++;
        fn(wall);
      }
    }
  };
  const view = {seq: 0, time: 0, nodes: {}, messages: {}, network: {}, laws: {}};
  store.receive({
    type: 'welcome',
    room: {id: 'r', services: {}},
    you: {id: 'v', role},
    people: {},
    branches: [{id: 'b1', parent: null, oldest: 1}],
    branch: 'b1',
    view,
    oldest: 1,
    now: 0,
    transport: {playing: false, speed: 0.01, now: 0},
  });
  store.receive({
    type: 'events',
    branch: 'b1',
    now: 10000,
    events: TIMES.map((t, i) => [i + 1, t, 'command', '', '', 0, [''], [], i % 2 ? [['r', {}]] : []]),
  });
  const shown = () => ({
    time: Math.round(playhead.shown.time),
    seq: playhead.shown.seq,
    live: playhead.shown.live,
    playing: playhead.shown.playing,
  });
  playhead.wake();
  run(2000);
  return {store, playhead, asked, run, shown, count};
}

test('it steps through events that share a time', async () => {
  const {playhead, asked, run, shown} = room();
  assert.deepEqual(shown(), {time: 10000, seq: 7, live: true, playing: false});
  const moves = [
    ...Array(5).fill(() => playhead.steps.toEvent(-1)),
    () => playhead.steps.toEvent(1),
    () => playhead.steps.toRule(1),
    () => playhead.steps.toRule(-1),
  ];
  const seen = [];
  for (const move of moves) {
    await move();
    run(600);
    seen.push([shown().seq, shown().time]);
  }
  assert.deepEqual(seen, [
    [6, 5000],
    [5, 2000],
    [4, 1000],
    [3, 1000],
    [2, 1000],
    [3, 1000],
    [4, 1000],
    [2, 1000],
  ]);
  assert.deepEqual(asked, []);
});

test('steps that come at once all count', async () => {
  const {playhead, run, shown} = room();
  await Promise.all([
    playhead.steps.toEvent(-1),
    playhead.steps.toEvent(-1),
    playhead.steps.toEvent(-1),
    playhead.steps.toEvent(1),
  ]);
  run(600);
  assert.deepEqual([shown().seq, shown().time], [5, 2000]);
});

test('who pauses while the story is behind is brought to where the room stands', async () => {
  const {store, playhead, asked, run, shown} = room();
  const transport = (playing, now) => store.receive({type: 'transport', transport: {playing, speed: 0.01, now}});
  playhead.setPaced(true);
  transport(true, 10000);
  run(100);
  store.receive({
    type: 'events',
    branch: 'b1',
    now: 50000,
    events: [[8, 50000, 'network', '', '', 0, [{cut: [], groups: [], manual: true}], [], []]],
  });
  run(100);
  assert.equal(shown().seq, 7);
  await playhead.pause();
  transport(false, 50000);
  run(1500);
  assert.deepEqual([asked, shown()], [['pause'], {time: 50000, seq: 8, live: true, playing: false}]);
});

test('the picture cuts to what a hand does, and shows whom it is for before the server has answered', async () => {
  const {store, playhead, run, shown} = room();
  store.receive({type: 'transport', transport: {playing: true, speed: 0.01, now: 10000}});
  playhead.setPaced(true);
  const connection = {
    async command(text) {
      assert.deepEqual([playhead.pending, playhead.activity.name], [[text], 'waiting']);
      store.receive({
        type: 'events',
        branch: 'b1',
        now: 90000,
        events: [[8, 90000, 'crash', 'n1', '', 0, [], [], []]],
      });
      return {seq: 8};
    },
  };
  await command({playhead, store, connection}, 'crash n1');
  run(16);
  assert.deepEqual([shown().seq, shown().time, playhead.pending], [8, 90000, []]);
  connection.command = () => Promise.reject(new Error('refused'));
  await assert.rejects(command({playhead, store, connection}, 'crash n2'));
  assert.deepEqual([playhead.pending, playhead.activity.name], [[], 'following']);
});

test("at the head the driver's step asks the server", async () => {
  for (const [role, wanted] of [
    ['driver', ['step', 'rule', 'play']],
    ['viewer', []],
  ]) {
    const {playhead, asked} = room({role});
    await playhead.steps.toEvent(1);
    await playhead.steps.toRule(1);
    playhead.play();
    assert.deepEqual(asked, wanted);
  }
});

test("the picture shows a player's position, until somebody moves it by hand", async () => {
  const {store, playhead, run, shown} = room();
  const player = new StagePlayer({store, playhead, i18n: {lang: () => 'en'}});
  const segments = [
    [2000, 0.001],
    [6000, 0.02],
  ];
  player.send({type: 'load', beats: [{start: 1000, segments, waits: true}]});
  run(500);
  assert.ok(shown().time > 1400 && shown().time < 1600);
  await playhead.seek({seq: 1});
  run(3000);
  assert.deepEqual([shown().seq, player.state.name, player.hasStage], [1, 'paused', false]);
  player.send({type: 'resume'});
  run(3000);
  assert.deepEqual(shown(), {time: 6000, seq: 6, live: false, playing: false});
});

test('keys for the pace count though they are faster than the server', async () => {
  const {playhead} = room();
  const faster = timeActions.find(a => a.id === 'time.faster');
  const answers = [];
  playhead.transport = (_action, value) => new Promise(done => answers.push([value, done]));
  for (let i = 0; i < 3; i++) faster.run({playhead});
  const [first, second, third] = answers.map(([value]) => value);
  assert.ok(first < second && second < third);
  for (const [, done] of answers) done();
  await new Promise(done => setTimeout(done));
  faster.run({playhead});
  assert.equal(answers.at(-1)[0], first, 'all are answered, and the room kept its pace: keys count from that');
});

test('it plays backwards to the beginning and forwards into the present', async () => {
  const {playhead, run, shown} = room();
  await playhead.seek({time: 6000});
  run(32);
  assert.deepEqual(shown(), {time: 6000, seq: 6, live: false, playing: false});
  const underWay = () => assert.ok(shown().time > 2500 && shown().time < 3500 && shown().playing);
  playhead.play(-1);
  run(300);
  underWay();
  run(2000);
  assert.deepEqual(shown(), {time: 0, seq: 1, live: false, playing: false});
  playhead.play(1);
  run(300);
  underWay();
  run(3000);
  assert.deepEqual(shown(), {time: 10000, seq: 7, live: true, playing: false});
});

test('whoever goes somewhere and acts at once acts there', async () => {
  // Before the next picture is drawn, and though a step is still on its way.
  const {store, playhead, run, shown} = room();
  let where;
  const ctx = {
    playhead,
    store,
    connection: {
      command: async (_text, at) => {
        where = at ? [at.seq, at.time] : null;
        return {seq: 0};
      },
    },
  };
  const act = () => {
    command(ctx, 'crash n1');
    return where;
  };
  assert.equal(act(), null);
  await playhead.seek({seq: 6});
  assert.deepEqual(act(), [6, 5000]);
  run(32);
  await playhead.steps.toEvent(-1);
  run(32);
  assert.deepEqual(act(), [5, 2000]);
  playhead.follow();
  assert.equal(act(), null);
  run(32);
  await playhead.seek({seq: 2});
  playhead.play();
  assert.deepEqual([shown().live, playhead.following], [true, false], 'and from there it plays');
});

test('with reduced motion it steps instead of flying, and rests in between', async () => {
  const {playhead, run, shown, count} = room({reduced: true});
  await playhead.seek({time: 0});
  playhead.play(1);
  const seen = new Set(),
    before = count.frames;
  for (let i = 0; i < 60; i++) {
    run(16);
    seen.add(shown().time);
    assert.ok([...TIMES, 10000].includes(shown().time));
  }
  assert.ok(seen.size > 2, [...seen].join());
  assert.ok(count.frames - before < 12, `${count.frames - before} frames in a second`);
});

test('what somebody does is seen at once, what happens in the cluster with the next picture', async () => {
  const {playhead, run, count} = room({reduced: true});
  await playhead.seek({time: 0});
  playhead.play(1);
  run(32);
  for (const [what, frames] of [
    [{events: true}, 0],
    [{selection: true}, 1],
    [{events: true}, 0],
  ]) {
    const before = count.frames;
    playhead.changed(what);
    run(32);
    assert.equal(count.frames - before, frames, Object.keys(what)[0]);
  }
  let drawn = 0;
  playhead.addView({draw: () => drawn++});
  run(32);
  assert.equal(drawn, 1, 'a panel that is opened does not stay empty until then');
});

test('an event is drawn when it happens, however seldom the page draws', async () => {
  const {playhead, run, shown} = room();
  await playhead.seek({time: 0});
  Object.assign(playhead, {canGlide: true, localSpeed: 0.005});
  playhead.play(1);
  const late = {};
  for (let wall = 0; wall < 1600; wall += 16) {
    run(16);
    const {seq, time} = shown();
    late[seq] ??= (time - TIMES[seq - 1]) / 5;
  }
  assert.deepEqual(Object.keys(late), ['1', '4', '5', '6']);
  for (const [seq, ms] of Object.entries(late)) assert.ok(ms <= 32, `event ${seq}, ${ms} ms late`);
});

test('where the browser moves what flies, the page draws as often as something else is to be seen', async () => {
  const {playhead, run, count} = room();
  const frames = async () => {
    await playhead.seek({time: 0});
    playhead.localSpeed = 0.005;
    playhead.play(1);
    const before = count.frames;
    run(1000);
    return count.frames - before;
  };
  assert.ok((await frames()) > 55);
  playhead.canGlide = true;
  assert.ok((await frames()) < 25);
  playhead.addView({
    everyFrame: true,
    draw: () => {
      playhead.moves = true;
    },
  });
  assert.ok((await frames()) > 55);
});

test('who stands at the latest moment does not go back when the room plays on', () => {
  const {store, playhead} = room();
  store.transport = {...store.transport, playing: true};
  const from = time => {
    playhead.time = time;
    playhead.follow();
    return playhead.time;
  };
  assert.deepEqual([10000, 0].map(from), [10000, 8500]);
});

/** Plays one beat whose sentence takes long to read. */
function playBeat({store, playhead}, segments) {
  playhead.canGlide = true;
  const beats = [{start: 5000, segments, words: {en: ['word '.repeat(30)]}}];
  new StagePlayer({store, playhead, i18n: {lang: () => 'en'}}).send({type: 'load', beats});
}

test('in a story the browser moves what flies, and the page draws where a segment ends', () => {
  const {store, playhead, run, count} = room();
  playBeat({store, playhead}, [
    [6600, 0.002],
    [8200, 0.004],
  ]);
  const before = count.frames;
  const paceAfter = ms => {
    run(ms);
    return [playhead.flow, playhead.flowsUntil];
  };
  assert.deepEqual(paceAfter(48), [2, 6600]);
  assert.deepEqual(paceAfter(800), [4, 8200]);
  run(400);
  assert.deepEqual([playhead.shown.time, playhead.foreseen], [8200, 8200]);
  assert.ok(count.frames - before < 20, `${count.frames - before} frames`);
});

test('a story at rest gets few pictures, and more while something fades', () => {
  const {store, playhead, run, count} = room();
  playBeat({store, playhead}, []);
  run(16);
  const frames = () => {
    const before = count.frames;
    run(2000);
    return count.frames - before;
  };
  assert.ok(frames() <= 12);
  playhead.narrator = {
    tick: () => {
      playhead.moves = true;
      return false;
    },
  };
  assert.ok(frames() >= 18);
});
