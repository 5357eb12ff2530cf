/** How the driver's page tells a class where it is, and how the other pages go there, explore and come back. */

import assert from 'node:assert/strict';
import {mock, test} from 'node:test';

import {changed, settled} from './changed.js';
import './document.js';

const {Follower, Guide} = await import('../../static/js/teach/class/follow.js');

let wall = 0;
mock.method(performance, 'now', () => wall);
Object.assign(globalThis, {addEventListener() {}, window: {setTimeout: () => 1}});

function pageWith(changes) {
  const log = [];
  const noting = (...names) =>
    Object.fromEntries(names.map(name => [name, async (...args) => log.push([name, ...args])]));
  const subscribe = () => {};
  const model = {
    subscribe,
    role: 'student',
    place: null,
    everybody: {mayExplore: true},
    screen: {id: 's1', visit: 3, hasLesson: true},
  };
  const ctx = {
    actions: {...noting('notice'), explain: ({code}) => code},
    connection: noting('send'),
    layers: {has: () => true},
    lenses: {made: new Set(['raft', 'zab'])},
    selection: {get: () => ({})},
    showing: {names: ['raft'], picture: '', aim() {}, onChange() {}},
    store: {subscribe, isPrivate: false, branch: 'b1', head: 20, pending: new Map(), viewAt: seq => ({time: seq * 10})},
    playhead: {
      ...noting('follow', 'seek', 'stop'),
      addView() {},
      leave() {},
      changed() {},
      following: false,
      playing: false,
      speed: 0.01,
      direction: 1,
      meant: {live: true, seq: 9, time: 90},
    },
  };
  const player = {...noting('show', 'showBeat'), loadIfReady() {}, index: 2};
  return changed({log, model, ctx, player, line: {...noting('say'), subscribe, model, state: 'open'}}, changes);
}

function guideWith(changes) {
  wall = 1000;
  const {ctx, line, player, log} = pageWith({'model.role': 'lead', 'model.guides': true, ...changes});
  const guide = new Guide(ctx, line, player);
  guide.draw();
  return {guide, log};
}

const PLACE = {
  branch: 'b1',
  seq: 9,
  time: 90,
  live: false,
  playing: false,
  speed: 0.01,
  direction: 1,
  services: ['raft'],
  picture: '',
  visit: 3,
  shell: '',
  znode: '',
};

test('the page that guides tells its place, unless it shows the screen or a private branch', () => {
  assert.deepEqual(guideWith().log, [['say', 'place', PLACE]]);
  const calm = {'player.isUndisturbed': true};
  for (const [changes, count] of [
    [{'model.guides': false}, 0],
    [{'model.role': 'student'}, 0],
    [{'model.place': PLACE}, 0],
    [{'ctx.store.isPrivate': true}, 0],
    [{'line.state': 'closed'}, 0],
    [calm, 0],
    [{...calm, 'model.screen.step.show': ['zab']}, 1],
  ])
    assert.equal(guideWith(changes).log.length, count, JSON.stringify(changes));
});

test('it tells again after 80 ms, and while it plays only if it is half a second off', () => {
  const [playing, live] = [{'ctx.playhead.playing': true}, {'ctx.playhead.following': true}];
  for (const [first, ms, time, count] of [
    [{}, 80, 90, 1],
    [{}, 79, 91, 1],
    [{}, 80, 91, 2],
    [{...playing, ...live}, 1000, 90, 1],
    [playing, 1000, 5090, 1],
    [playing, 1000, 5080, 2],
    [playing, 1000, 15_100, 2],
    [{...playing, 'ctx.playhead.direction': -1}, 1000, -9910, 1],
  ]) {
    const {guide, log} = guideWith(first);
    wall += ms;
    guide.ctx.playhead.meant.time = time;
    guide.draw();
    assert.equal(log.length, count, JSON.stringify([first, ms, time]));
  }
});

test('a page stops telling when another one tells, until it is used again', () => {
  const {guide, log} = guideWith();
  assert.deepEqual([guide.isNewPlace(PLACE), guide.isNewPlace({...PLACE, seq: 8})], [false, true]);
  wall += 100;
  guide.draw();
  assert.equal(log.length, 1);
  guide.take();
  guide.stepBeat(-1);
  assert.deepEqual(log.slice(1), [
    ['say', 'place', PLACE],
    ['showBeat', 1],
    ['say', 'place', {...PLACE, beat: 1}],
  ]);
});

test("the wall shows what the driver's panel has open of ZooKeeper", () => {
  const opened = (tab, path, more) =>
    guideWith({
      'ctx.showing.names': ['zookeeper'],
      'ctx.hand.name': 'k1',
      'ctx.selection.get': () => ({tab, opened: path}),
      ...more,
    }).guide.opened();
  const [long, none] = ['/'.repeat(1000), {shell: '', znode: ''}];
  assert.deepEqual(
    [opened('shell', '/a'), opened('znodes', long)],
    [
      {...none, shell: 'k1'},
      {...none, znode: long},
    ],
  );
  assert.deepEqual([opened('znodes', `${long}a`), opened('shell', '', {'ctx.layers.has': () => false})], [none, none]);
});

async function followerWith(changes) {
  const {ctx, line, player, log} = pageWith(changes);
  const follower = new Follower(ctx, line, null, player, () => {});
  await settled();
  return {follower, log};
}

test('a follower goes to the clip, the live room or the place of the driver', async () => {
  const hidden = ['show', null];
  for (const [changes, expected] of [
    [{}, [hidden, ['follow']]],
    [{'model.clip': {}}, [['show', 'resting']]],
    [{'model.clip': {}, 'model.place': {...PLACE, beat: 0}}, [['showBeat', 0]]],
    [{'model.clip': {}, 'model.place': PLACE}, [hidden, ['seek', {seq: 9, glide: true}]]],
    [{'model.place': {...PLACE, seq: 20}}, [hidden, ['seek', {seq: 20, glide: false}], ['stop', {...PLACE, seq: 20}]]],
    [{'model.place': {...PLACE, seq: 21}}, [hidden]],
    [{'model.place': {...PLACE, seq: 21, live: true}}, [hidden, ['follow']]],
    [{'model.place': {...PLACE, branch: 'b2'}}, [hidden]],
  ])
    assert.deepEqual((await followerWith(changes)).log, expected);
  const place = {...PLACE, playing: true, speed: 0.5, direction: -1, services: ['gone', 'zab'], picture: 'logs'};
  const {playhead, showing} = (await followerWith({'model.place': place})).follower.ctx;
  assert.deepEqual(
    [playhead.running, playhead.localSpeed, playhead.direction, showing.names, showing.picture],
    [true, 0.5, -1, ['zab'], 'logs'],
  );
});

test('a place waits for its events, and an overtaken way goes no further', async () => {
  const {follower, log} = await followerWith({'model.place': {...PLACE, seq: 21, playing: true}});
  follower.ctx.store.head = 21;
  follower.onRoom('events');
  follower.goTo(null);
  await settled();
  assert.deepEqual([log[1], follower.ctx.playhead.running], [['seek', {time: 90}], undefined]);
});

test('a new screen moves, and one that the class has gone back to rests', async () => {
  const {follower, log} = await followerWith({'model.clip': {}});
  for (const screen of [{}, {visit: 4}, {visit: 5, isBack: true}]) {
    Object.assign(follower.model.screen, screen);
    follower.onChange('class');
  }
  assert.deepEqual(
    log.map(it => it[1]),
    ['resting', 'moving', 'resting'],
  );
});

test('a student explores in a branch until a vote, a call or the controls bring the page back', async () => {
  const [back, told] = [
    ['send', {type: 'return'}],
    ['say', 'follow', {on: true}],
  ];
  for (const [what, changes, expected] of [
    ['class', {'screen.visit': 4}, []],
    ['place', {place: PLACE}, []],
    ['you', {'you.follows': false}, []],
    ['you', {'you.follows': true}, [back, ['show', 'resting']]],
    ['class', {drives: true}, [back, ['show', 'resting']]],
    ['class', {'everybody.mayExplore': false}, [told, back, ['show', 'resting']]],
  ]) {
    const {follower, log} = await followerWith({'model.clip': {}});
    await follower.explore('now');
    assert.deepEqual(log.splice(0).slice(1), [
      ['send', {type: 'fork', at: 'now'}],
      ['show', null],
      ['say', 'follow', {on: false}],
    ]);
    follower.ctx.store.isPrivate = true;
    changed(follower.model, changes);
    follower.onChange(what);
    await settled();
    assert.deepEqual([log, follower.exploring], [expected, !expected.length]);
  }
});

test('no copy of the run outlasts the beginning of a vote, and a refusal keeps the page with the class', async () => {
  const closed = {'model.everybody.mayExplore': false};
  const refused = await followerWith(closed);
  await refused.follower.explore();
  assert.deepEqual(refused.log.at(-1), ['notice', 'class-predicting']);

  const {follower: late} = await followerWith();
  const forking = late.explore();
  late.model.everybody.mayExplore = false;
  await forking;
  const {follower: offline} = await followerWith({'ctx.connection.send': () => Promise.reject({code: 'offline'})});
  await offline.explore();
  const reloaded = async more => (await followerWith({'ctx.store.isPrivate': true, ...more})).follower.exploring;
  assert.deepEqual(
    [late.exploring, offline.exploring, offline.refused, await reloaded(), await reloaded(closed)],
    [false, false, 'offline', true, false],
  );
});

test('a message from before the server knew of the trip is no call', async () => {
  const {follower} = await followerWith();
  follower.stray();
  follower.called(true);
  assert.equal(follower.exploring, true);
  follower.called(false);
  follower.called(true);
  assert.equal(follower.exploring, false);
});
