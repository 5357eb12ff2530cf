/** What the page that leads tells its room, and what the other pages make of it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {catchUp, showRoomsStory} from '../../static/js/figure/story/following.js';
import {Reporter, toWire} from '../../static/js/figure/story/reporter.js';
import {changed, settled} from './changed.js';
import './storages.js';

/** Each lasts 1000 µs, which take a second. */
const beat = start => ({start, segments: [[start + 1000, 0.001]]});
const wire = start => ({start, legs: [[start + 1000, 0.001]], beats: {}});

function reporterWith(changes) {
  const [sent, inputs, later] = [[], [], []];
  const ctx = {
    showing: {names: ['raft']},
    lenses: {of: service => ({service})},
    layers: {isQuiet: true, has: () => false},
    connection: {
      async send(message) {
        sent.push(message);
        if (ctx.refusal) throw {code: ctx.refusal};
      },
    },
    playhead: {
      time: 1500.5,
      following: true,
      activity: {during: work => work()},
      wake() {},
      later: it => later.push(it),
    },
    store: {
      branch: 'b1',
      head: 12,
      now: 1000,
      isLed: true,
      instance: 'i1',
      future: {seq: 10},
      room: {id: 'r1'},
      you: {id: 'me'},
      people: {viewers: 1},
      transport: {story: {teller: 'earlier'}},
    },
  };
  const player = {
    ctx,
    place: 'b1 raft',
    session: {id: 4, purpose: 'action', place: 'b1 raft'},
    plan: {origin: {after: 9}, beats: []},
    state: {beats: [0, 1000, 2000].map(beat), isBack: false},
    index: 0,
    furthest: 1,
    count: 3,
    time: 400,
    pace: () => 'read',
    now: () => 200,
    dispatch: input => inputs.push(input),
    bookmark: {update: fields => (player.bookmark.mark = {...player.bookmark.mark, ...fields})},
  };
  return {reporter: new Reporter(changed(player, changes)), player, ctx, sent, inputs, later};
}

test('a position has the beats that have been shown, and no later one', async () => {
  const {reporter, player, sent, inputs} = reporterWith();
  reporter.position();
  const place = {type: 'tell', branch: 'b1', after: 9, origin: {after: 9}, until: 400};
  assert.deepEqual(sent, [{...place, steps: [wire(0), wire(1000)], count: 3, position: 0, seconds: 1, resumes: ''}]);
  assert.equal(reporter.unanswered, 1);
  await settled();
  const {acceptedBy, hasEnded, shown} = player.bookmark.mark;
  assert.deepEqual([acceptedBy, hasEnded, shown.length, reporter.unanswered], ['i1', false, 2, 0]);
  assert.deepEqual(inputs, [{type: 'confirmed', id: 4}]);
  reporter.position(0);
  assert.equal(player.bookmark.mark.hasEnded, true);
});

test("a story names its earlier teller until the room has accepted it, and keeps that one's id if it was this tab", () => {
  for (const [changes, expected] of [
    [{'session.purpose': 'resume'}, ['earlier', 'me']],
    [{holder: 'former'}, ['earlier', 'earlier me']],
    [{holder: 'former', 'session.isConfirmed': true}, ['', 'me']],
  ]) {
    const {reporter, sent} = reporterWith(changes);
    reporter.position();
    assert.deepEqual([sent[0].resumes, sessionStorage.getItem('quorumscope.driver-id.r1')], expected);
  }
});

test("followers get the driver's pace, and stop where the driver parks", () => {
  assert.deepEqual(
    toWire(
      {
        start: 0,
        segments: [
          [5, 3],
          [9, 60],
        ],
      },
      2,
    ).legs,
    [
      [5, 6],
      [9, 100],
    ],
  );
  for (const [changes, end] of [
    [{}, 1000],
    [{'state.isBack': true}, 600],
    [{pace: () => 'wait'}, 600],
  ]) {
    const {reporter, sent} = reporterWith({'state.beats.0.parksAt': 600, ...changes});
    reporter.position();
    assert.equal(sent[0].steps[0].legs[0][0], end);
  }
});

test('the time is reported if it is new, ahead of the room, and 200 ms after the last report', () => {
  for (const [changes, times] of [
    [{}, [1500]],
    [{hasOwnStory: true}, [400]],
    [{hasOwnStory: true, time: 0}, []],
    [{now: () => 199}, []],
    [{'ctx.store.now': 1500}, []],
    [{'ctx.store.future': null}, []],
    [{'ctx.store.isLed': false}, []],
    [{'ctx.playhead.following': false}, []],
  ]) {
    const {reporter, sent} = reporterWith(changes);
    reporter.progress();
    reporter.progress(times.length ? 0 : 200);
    assert.deepEqual([sent.map(it => it.until), reporter.unanswered], [times, 0], JSON.stringify(changes));
  }
  const {reporter, ctx} = reporterWith();
  reporter.progress();
  assert.equal(reporter.roomTime, 1500);
  ctx.store.branch = 'b2';
  assert.equal(reporter.roomTime, 1000);
});

test('a position that came too fast is sent again if its story still plays, and any other refusal is a failure', async () => {
  for (const [refusal, id, seconds, expected] of [
    ['too-fast', 4, 1, [2, []]],
    ['too-fast', 5, 1, [1, []]],
    ['too-fast', 5, 0, [2, []]],
    ['offline', 4, 1, [1, [{type: 'failed', id: 4, isOffline: true}]]],
    ['overtaken', 4, 1, [1, [{type: 'failed', id: 4, isOffline: false}]]],
  ]) {
    const {reporter, player, sent, inputs, later} = reporterWith({'ctx.refusal': refusal});
    reporter.position(seconds);
    await settled();
    assert.equal(reporter.unanswered, Number(refusal === 'too-fast'));
    player.session.id = id;
    later[0]?.();
    assert.deepEqual([sent.length, inputs], expected);
  }
});

test('the room keeps up with a page at rest only if somebody would notice', () => {
  const panel = {'ctx.layers.has': name => name === 'panel'};
  for (const [changes, isNeeded] of [
    [{}, false],
    [{'ctx.store.people.viewers': 2}, true],
    [{'ctx.store.people.viewers': 2, 'ctx.store.isPrivate': true}, false],
    [{'ctx.store.people.inClass': true}, true],
    [{'ctx.layers.isQuiet': false}, true],
    [panel, true],
    [{...panel, 'ctx.store.future.calmUntil': 9000}, false],
    [{'ctx.showing.hasBackground': true}, true],
    [{'ctx.store.future.newsUntil': 1000}, false],
    [{'ctx.store.future.newsUntil': 1001}, true],
  ])
    assert.equal(reporterWith(changes).reporter.isRoomNeeded, isNeeded, JSON.stringify(changes));
});

test('a driver counts as away after 15 s of silence, but never in a class', () => {
  const isAway = (ms, inClass) => reporterWith({now: () => ms, 'ctx.layers.inClass': inClass}).reporter.isUnattended;
  assert.deepEqual([isAway(15_000), isAway(15_001), isAway(15_001, true)], [false, true, false]);
});

test('a request first reports the time, and a move to another branch asks for its look-ahead', async () => {
  for (const [type, changes, expected] of [
    ['command', {}, 'command'],
    ['show', {}, 'show'],
    ['show', {place: 'b1 zab'}, 'tell show'],
    ['undo', {}, 'tell undo+ahead'],
    ['fork', {}, 'tell fork+ahead'],
    ['fork', {'ctx.playhead.activity.presses': 1}, 'tell fork'],
    ['undo', {'ctx.store.wantsLead': false}, 'tell undo'],
  ]) {
    const {ctx, sent} = reporterWith({'ctx.store.wantsLead': true, ...changes});
    await ctx.connection.intercept({type}, async message => ctx.connection.send(message).then(() => ({})));
    assert.equal(sent.map(it => it.type + (it.ahead ? '+ahead' : '')).join(' '), expected);
  }
});

/** What a follower's player is told about a story of two beats. */
function followed(follow, told, changes) {
  const log = [];
  const story = {holds: true, teller: 'other', steps: [wire(0), wire(1000)], until: 1200, origin: {after: 12}, ...told};
  const {player} = reporterWith({'ctx.store.transport': {story, now: 1200}, 'ctx.store.now': 1500, plan: null});
  player.send = ({type, index, elapsedMs}) => log.push(type === 'load' ? `${index} at ${elapsedMs}` : type);
  player.unload = () => log.push('unload');
  if (follow === catchUp)
    Object.assign(player, {mirrored: story, state: {beats: [beat(1000)], index: 0, elapsedMs: 100}});
  follow(changed(player, changes));
  return log.join(', ');
}

test("a follower shows the room's beat once its events have come, and never moves back within it", () => {
  const within = {mirrored: {holds: true}, index: 1, beat: beat(1000), time: 1400};
  for (const [told, changes, expected] of [
    [{}, {}, '1 at 200'],
    [{position: 0, until: 300}, {}, '0 at 300'],
    [{holds: false}, {}, '1 at 200, end'],
    [{steps: []}, {}, 'unload'],
    [{}, {'ctx.store.now': 1000}, '1 at 0'],
    [{}, {'ctx.store.now': 999}, ''],
    [{}, {'ctx.store.head': 11}, ''],
    [{}, within, '1 at 400'],
    [{}, {...within, 'ctx.store.transport.arrangement': []}, '1 at 200'],
    [{teller: 'me', holds: false}, {plan: {}}, ''],
    [{holds: false}, {plan: {}}, '1 at 200, end'],
  ])
    assert.equal(followed(showRoomsStory, told, changes), expected, JSON.stringify([told, changes]));
});

test('a follower jumps when it is more than 700 ms behind a room that has moved on', () => {
  for (const [told, changes, expected] of [
    [{}, {'ctx.store.ledTo': 1800}, ''],
    [{}, {'ctx.store.ledTo': 1801}, '0 at 801'],
    [{}, {'ctx.store.ledTo': 1900, 'ctx.store.transport.now': 1900}, ''],
    [{behind: true}, {'ctx.store.ledTo': 1900, 'ctx.store.transport.now': 1900}, '0 at 900'],
    [{holds: false}, {'ctx.store.ledTo': 1900}, ''],
  ])
    assert.equal(followed(catchUp, told, changes), expected);
});
