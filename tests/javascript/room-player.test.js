/** The player of a room's page: who holds the story, where it waits, and what the viewer's presses do. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {changed} from './changed.js';
import './document.js';
import {emptyStorages} from './storages.js';

const {RoomPlayer} = await import('../../static/js/figure/story/room-player.js');

Object.assign(globalThis, {location: {pathname: '/live'}, addEventListener() {}});

const beat = (start, params = {}) => ({
  start,
  segments: [[start + 1000, 0.001]],
  narrations: {raft: {from: start, key: `at-${start}`, params}},
});
const planOf = more => ({
  beats: [0, 1000, 2000].map(it => beat(it)),
  origin: {after: 9, actions: [[8, 9]]},
  stories: {},
  ...more,
});

const LIVE = {time: 2500, mayDrive: true, following: true, playing: true};
const ROOM = {branch: 'b1', instance: 'i1', now: 1500, ledTo: 1500, room: {id: 'r1'}, you: {id: 'me'}};
const unseen = {changed() {}, showPlayer() {}, wake() {}};

function playerWith(changes, ownId = '') {
  emptyStorages();
  sessionStorage.setItem('quorumscope.driver-id.r1', ownId);
  const ctx = {
    lens: {service: 'raft'},
    showing: {names: ['raft']},
    story: {policy: {mayLead: may => may, mayGoOn: () => true, waitsAtStart: () => false, waitsAtEnd: () => false}},
    connection: {state: 'open', subscribe() {}, send: async () => {}},
    playhead: {...LIVE, ...unseen, wall: () => 0, pending: [], activity: {}, shown: {seq: 9}},
    store: {...ROOM, subscribe() {}, seqAt: () => 9, range: () => [], transport: {playing: true}},
  };
  const player = new RoomPlayer(ctx);
  player.session = {...player.session};
  return changed(player, changes);
}

/** One that only notes what it tells its machine. */
function noting(changes) {
  const inputs = [];
  return [playerWith({send: input => inputs.push(input), dispatch: input => inputs.push(input), ...changes}), inputs];
}

const TELLING = {'session.name': 'telling'};
const heldBy = teller => ({'ctx.store.transport.story': {holds: true, teller, origin: {after: 9}}});
const marked = more => ({'bookmark.mark': {place: 'r1 b1 raft', acceptedBy: 'i0', origin: {after: 9}, ...more}});

test("a story is this tab's former one after a reload, or if the room has forgotten it", () => {
  const kept = {...marked({hasEnded: true}), 'ctx.store.transport.story': {holds: false, origin: {after: 9}}};
  for (const [changes, holder, mayGoOn] of [
    [{}, 'nobody', false],
    [heldBy('me'), 'self', false],
    [heldBy('old'), 'former', false],
    [heldBy('ol'), 'other', true],
    [{...heldBy('old'), 'ctx.playhead.mayDrive': false}, 'other', false],
    [marked(), 'former', false],
    [{...marked(), 'ctx.playhead.mayDrive': false}, 'nobody', false],
    [marked({acceptedBy: 'i1'}), 'nobody', false],
    [marked({place: 'r1 b2 raft'}), 'nobody', false],
    [{...marked({place: 'r0 b1 raft'}), ...TELLING}, 'former', true],
    [kept, 'nobody', false],
    [{...kept, 'ctx.store.isLed': true}, 'former', false],
    [{...kept, 'ctx.store.isLed': true, plan: {}}, 'nobody', false],
  ]) {
    const player = playerWith(changes, 'older old');
    assert.deepEqual([player.holder, player.mayGoOn], [holder, mayGoOn], JSON.stringify(changes));
  }
});

test('a story waits at its first beat for a prediction, and at its last for an answer or a stuck cluster', () => {
  const predicts = {'ctx.story.predict': () => 'question'};
  const answered = {beats: [beat(0), beat(1000), beat(2000, {ending: 'kept'})]};
  for (const [changes, plan, answer, expected] of [
    [{}, {}, {}, '...'],
    [predicts, {}, {}, 'W..'],
    [predicts, {}, {index: 1}, '...'],
    [predicts, {}, {left: {shown: [1]}}, 'W..'],
    [predicts, {}, {left: {shown: [1, 2]}}, '...'],
    [predicts, {beats: [beat(0)]}, {}, '.'],
    [predicts, {origin: {actions: []}}, {}, '...'],
    [{'ctx.story.policy.waitsAtStart': () => true}, {}, {}, 'W..'],
    [{'ctx.story.policy.waitsAtEnd': () => true}, {}, {}, '..W'],
    [{}, {isStuck: true}, {}, '..W'],
    [{}, answered, {}, '..W'],
    [{}, answered, {outcome: 'behind'}, '...'],
    [{'ctx.story.runsOn': true}, answered, {}, '...'],
  ]) {
    const [player, inputs] = noting(changes);
    player.begin({outcome: 'telling', plan: planOf(plan), ...answer});
    assert.equal(inputs[0].beats.map(it => (it.waits ? 'W' : '.')).join(''), expected, JSON.stringify([plan, answer]));
  }
});

test('a story comes back as it was left, and one without a look-ahead ends at its own last event', () => {
  const [player, inputs] = noting();
  const plan = planOf();
  player.begin({
    plan,
    index: 1,
    elapsedMs: 40,
    left: {shown: plan.beats, hasGoneBack: true, isBack: true, hasEnded: true},
  });
  const beats = plan.beats.map(it => ({...it, lastSeq: 9, waits: false}));
  assert.deepEqual(inputs, [
    {type: 'load', beats, index: 1, elapsedMs: 40, isBack: true},
    {type: 'end'},
    {type: 'ended'},
  ]);
  assert.deepEqual([player.furthest, player.hasGoneBack, player.isRereading], [2, true, true]);
  player.begin({plan: planOf({origin: {after: 20, actions: []}}), future: {seq: 20}});
  assert.deepEqual([inputs.at(-1).beats[0].lastSeq, player.hasGoneBack, player.openAction], [undefined, false, plan]);
});

/** One that plays its own story, without a room. */
function playing(changes) {
  const player = playerWith({
    ...TELLING,
    reporter: {position() {}},
    reading: () => ({appearsMs: 0, readMs: 0}),
    observe() {},
    ...changes,
  });
  player.begin({outcome: 'telling', plan: planOf(), future: {seq: 9}});
  return player;
}

test('a prediction closes with the second beat, and Back does not open it again', async () => {
  const player = playing({'ctx.story.predict': () => 'question'});
  const state = () => [player.index, player.openPrediction, Boolean(player.untoldOrigin), player.directed.isPast];
  assert.deepEqual(state(), [0, 'question', true, false]);
  while (!player.index) await player.press('next');
  assert.deepEqual(state(), [1, null, false, false]);
  await player.press('back');
  assert.deepEqual(state(), [0, null, false, true]);
  assert.equal(player.isRereading, true);
});

test("a follower may be asked while the room's story has shown one beat of an action", () => {
  const origin = {actions: [[8, 9]]};
  const isUntold = more => Boolean(playerWith({mirrored: {holds: true, steps: [1], origin, ...more}}).untoldOrigin);
  assert.deepEqual([{}, {steps: [1, 2]}, {holds: false}, {origin: {actions: []}}].map(isUntold), [
    true,
    false,
    false,
    false,
  ]);
});

test('a story that its page holds shows no later beat', () => {
  for (const type of ['next', 'step', 'skip']) {
    const player = playing({'ctx.story.policy.mayGoOn': () => false});
    const {state} = player;
    player.send({type});
    assert.equal(player.state, state, type);
  }
});

test('the picture stands while the room is paused or cut off, or a press is on its way', () => {
  const motion = changes => {
    const {flow, until} = changed(playing(), changes).directed;
    return [flow, until];
  };
  assert.deepEqual(motion(), [1, 1000]);
  assert.deepEqual(motion({'ctx.store.ledTo': 300}), [1, 1000]);
  assert.deepEqual(motion({'ctx.store.ledTo': 300, 'session.name': 'following', mirrored: {}}), [1, 300]);
  for (const changes of [
    {'ctx.store.transport.playing': false},
    {'ctx.connection.state': 'closed'},
    {'ctx.connection.isStalled': true},
    {'ctx.playhead.activity.presses': 1},
    {'ctx.playhead.draft': {}},
    {'session.name': 'following'},
  ])
    assert.deepEqual(motion(changes), [0, 0], JSON.stringify(changes));
});

test('familiar sentences are hastened, except for whoever steps, pauses or goes back', () => {
  const familiar = {plan: {stories: {raft: {isFamiliar: true}}}};
  for (const [changes, expected] of [
    [{}, ['read', 'brief']],
    [familiar, ['double', 'brief']],
    [{...familiar, 'ctx.story.pace': 'wait'}, ['wait', undefined]],
    [{isRereading: true}, ['read', undefined]],
    [{'ctx.store.transport.playing': false}, ['read', undefined]],
    [{'ctx.story.pace': 'wait', 'session.name': 'following', mirrored: {}}, ['read', 'brief']],
  ]) {
    const player = playerWith({...TELLING, ...changes});
    assert.deepEqual([player.ownPace, player.hasteOf({haste: 'brief'})], expected);
  }
});

test('there is no sentence while a command is on its way, or the future is in doubt', () => {
  const keyOf = changes => changed(playing(), changes).narrationOf('raft')?.key;
  const waiting = {'session.name': 'waiting'};
  assert.deepEqual([{}, waiting, {...waiting, 'ctx.store.future': null}, {'ctx.playhead.pending': [{}]}].map(keyOf), [
    'at-0',
    'at-0',
    undefined,
    undefined,
  ]);
});

test('the next questions are suggested from the result on', () => {
  const at = (index, result) => {
    const [player, plan] = [playing(), planOf()];
    plan.stories.raft = {result: plan.beats[result].narrations.raft, next: ['heal']};
    player.begin({plan, index});
    return player.suggestions('raft');
  };
  assert.deepEqual([at(0, 1), at(1, 1), at(1, 0), at(1, 2), at(2, 2)], [[], ['heal'], ['heal'], [], ['heal']]);
});

test('a press takes back only the heartbeats that nobody else has seen', () => {
  for (const [changes, time] of [
    [{}, 1500],
    [{'reporter.isRoomNeeded': true}, 2500],
    [{'ctx.playhead.playing': false}, 2500],
    [{'ctx.playhead.following': false}, 2500],
    [TELLING, 2500],
  ]) {
    const player = playerWith({'session.name': 'resting', reporter: {roomTime: 1500}, ...changes});
    player.rewindRest();
    assert.equal(player.ctx.playhead.time, time);
  }
});

test('the session machine hears that a story is outrun only while the room runs', () => {
  for (const [transport, expected] of [
    [{playing: true}, [false, false]],
    [{playing: true, story: {behind: true}}, [true, true]],
    [{playing: false, story: {behind: true}}, [true, false]],
  ]) {
    const [player, inputs] = noting({'ctx.store.transport': transport});
    player.observe();
    assert.deepEqual([inputs[0].room.hasFuture, inputs[0].room.hasOutrun], expected);
  }
});
