/** When an action on time, a story or the page is enabled, and which step it takes. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Steps} from '../../static/js/core/steps.js';
import {tellsStories} from '../../static/js/room/actions/common.js';
import {OFFLINE, VIEWER, noted, press, roomWith} from './pressing.js';

/** An action without a dot in its id stands for a key. */
async function check(rows) {
  for (const [id, changes, done, target] of rows) {
    const key = {key: id.replace('Shift+', ''), shiftKey: id.startsWith('Shift+')};
    assert.equal(await press(/\w\./.test(id) ? id : key, target, changes), done, JSON.stringify([id, changes]));
  }
}
const PLAYING = {'playhead.playing': true};
const BEHIND = {'playhead.atHead': false};

test('an arrow steps to an event, and with Shift to a rule, as far as there is a run', async () => {
  for (const [shift, step] of [
    ['', 'toEvent'],
    ['Shift+', 'toRule'],
  ])
    await check([
      [`${shift}ArrowLeft`, {'playhead.shown.seq': 1}, `${step} -1`],
      [`${shift}ArrowLeft`, {'playhead.shown.seq': 0}, 'why:beginning'],
      [`${shift}ArrowLeft`, {'store.oldest': 50}, `${step} -1`],
      [`${shift}ArrowLeft`, {'store.oldest': 51}, 'stage.trimmed'],
      [`${shift}ArrowRight`, {}, `${step} 1`],
      [`${shift}ArrowRight`, VIEWER, 'why:live-head'],
      [`${shift}ArrowRight`, OFFLINE, 'why:offline'],
      [`${shift}ArrowRight`, {...VIEWER, ...OFFLINE, ...BEHIND}, `${step} 1`],
    ]);
});

test('play, pause, reverse, and the two ends of the run', () =>
  check([
    [' ', {}, 'play'],
    [' ', PLAYING, 'pause'],
    [' ', VIEWER, 'why:paused-by-driver'],
    [' ', {...VIEWER, ...PLAYING}, 'pause'],
    [' ', {...VIEWER, ...BEHIND}, 'play'],
    [' ', {...PLAYING, 'playhead.roomPlayer.continueAfterBack': () => true}, 'play'],
    [' ', {...PLAYING, 'layers.isFolded': true, 'hands.isOffered': true, 'hands.arrange': noted('arrange')}, 'arrange'],
    [' ', {...PLAYING, 'hands.isOffered': true}, 'pause'],
    [' ', {hands: {mode: 'arranging', collectsMarks: true, offersGoOn: true}, 'hands.goOn': noted('goOn')}, 'goOn'],
    ['time.resume', {}, 'play'],
    ['time.resume', VIEWER, 'fork {}, play'],
    ['r', {}, 'play -1'],
    ['r', {'playhead.shown.time': 0}, 'why:beginning'],
    ['Home', {}, 'seek {"time":0}'],
    ['Home', {'store.oldest': 2}, 'seek {"seq":2}'],
    ['End', {}, 'follow'],
    ['End', {'playhead.isAtNow': true}, 'why:live'],
  ]));

test('the pace climbs a ladder, from the speed that was asked for last', () =>
  check([
    ['+', {}, 'setSpeed 0.02'],
    ['-', {}, 'setSpeed 0.005'],
    ['ArrowUp', {'playhead.speed': 0.03}, 'setSpeed 0.05'],
    ['ArrowDown', {'playhead.speed': 0.03}, 'setSpeed 0.02'],
    ['+', {'playhead.asked': 0.5}, 'setSpeed 1'],
    ['+', {'playhead.asked': 1}, 'why:fastest'],
    ['-', {'playhead.speed': 0.001}, 'why:slowest'],
    ['+', VIEWER, 'why:paused-by-driver'],
    ['+', {...VIEWER, ...PLAYING}, 'setSpeed 0.02'],
    ['+', {...VIEWER, 'playhead.following': false}, 'setSpeed 0.02'],
  ]));

test('only a driver who is alone starts the shared room over, and only a driver switches branches', () => {
  const cleared = 'select {"node":"","message":0}';
  const [shared, own] = [`start-over {"everybody":true,"careful":true}, ${cleared}`, `start-over, ${cleared}`];
  const ofClass = {'layers.hasQuiet': false, 'layers.mayResetClass': () => true, 'store.people.viewers': 30};
  return check([
    ['branch.startOver', {}, shared],
    ['branch.startOver', VIEWER, own],
    ['branch.startOver', {'store.people.viewers': 2}, own],
    ['branch.startOver', {'store.people.inClass': true}, own],
    ['branch.startOver', {'page.deviceRoom': 'r2'}, own],
    ['branch.startOver', {}, own, {names: ['raft'], picture: ''}],
    ['branch.startOver', {'layers.hasQuiet': false}, 'why:unknown'],
    ['branch.startOver', ofClass, shared],
    ['branch.startOver', {...ofClass, 'story.awaitsAnswers': true}, 'why:asking'],
    ['branch.switch', {}, 'switch {"branch":"b2","careful":true}', 'b2'],
    ['branch.switch', VIEWER, 'why:viewer', 'b2'],
    ['branch.switch', OFFLINE, 'why:offline', 'b2'],
    ['f', {'playhead.meant.live': false}, 'fork {"at":{"branch":"b1","seq":50,"time":900}}'],
    ['f', {'store.isPrivate': true}, 'return {"keep":true}'],
    ['f', {'store.isPrivate': true, 'layers.hasQuiet': false}, 'return'],
  ]);
});

/** The room's own story is on stage. */
function story(player, more) {
  const both = {beat: {narrations: {}}, state: {name: 'playing'}, session: {name: 'telling'}, mayGoOn: true, ...player};
  return {
    'playhead.player': both,
    'playhead.roomPlayer': both,
    ...Object.fromEntries(['press', 'send', 'park'].map(name => [`playhead.player.${name}`, noted(name)])),
    ...more,
  };
}

test('Next, Back and the result of a story', async () => {
  const stopped = {'playhead.arrangement': []};
  for (const [changes, ...done] of [
    [{}, 'why:none', 'why:none', 'why:none'],
    [story({}), 'press next, play', 'press back, play', 'press skip, play'],
    [story({}, PLAYING), 'press next', 'press back', 'press skip'],
    [story({isLast: true}, PLAYING), 'press next', 'press back', 'why:none'],
    [story({state: {name: 'ended'}}, PLAYING), 'why:none', 'press back', 'why:none'],
    [story({mayGoOn: false}, PLAYING), 'why:told', 'press back', 'why:told'],
    [story({session: {name: 'offline'}}), 'why:offline', 'why:offline', 'why:offline'],
    [story({}, {...PLAYING, 'story.awaitsAnswers': true}), 'why:asking', 'press back', 'why:asking'],
    [story({mayLead: true}, VIEWER), ...['next', 'back', 'skip'].map(it => `press ${it}, transport play`)],
    [story({hasOwnStory: true}, stopped), 'send {"type":"step"}', 'press back', 'press skip, play'],
    [story({hasOwnStory: true, hasPassedPark: true}, stopped), 'send {"type":"step"}', 'park', 'press skip, play'],
    [story({}, {'playhead.arrangement': [{}], 'hands.marks': [{}]}), 'play', 'why:marked', 'play'],
    [{hands: {marks: [], actionBehind: 4}, 'hands.goBackTo': noted('goBackTo')}, 'why:none', 'goBackTo 4', 'why:none'],
  ])
    await check(['.', ',', '>'].map((key, i) => [key, changes, done[i]]));
});

test('the settings of stories are switched and kept', () => {
  const kept = {'story.keep': noted('keep')};
  return check([
    ['g', {...kept, 'playhead.wantsPace': true, 'playhead.hasUsualSpeed': true}, 'keep, setPaced false'],
    ['g', {...kept, 'playhead.hasUsualSpeed': true}, 'keep, setPaced true'],
    ['g', {...kept, 'playhead.wantsPace': true}, 'keep, setPaced true, ask 0.01'],
    ['g', {'story.led': true}, 'why:led'],
    ['story.ask', kept, 'keep'],
    ['story.ask', VIEWER, 'why:led'],
    ['story.ask', {'layers.isLed': true}, 'why:led'],
    ['story.background', {...kept, ...VIEWER}, 'fork {}, keep'],
  ]);
});

test("stories are told at the room's usual speed, if that is slow enough to read", () => {
  const speed = it => ({'store.transport.speed': it, 'store.room.config.speed': it});
  for (const [changes, isTold] of [
    [speed(0.1), true],
    [speed(0.2), false],
    [{...speed(0.2), seat: 'lead'}, true],
    [{...speed(0.5), seat: 'lead'}, false],
    [{'store.transport.speed': 0.02}, false],
    [{'playhead.wantsPace': false}, false],
    [{'playhead.wantsPace': false, 'story.led': true}, true],
    [{'story.waits': true}, false],
    [{'story.waits': true, 'story.hasMoves': true}, true],
  ])
    assert.equal(
      tellsStories(roomWith({story: {}, 'playhead.wantsPace': true, ...changes}).ctx),
      isTold,
      JSON.stringify(changes),
    );
});

test("the page's keys select, open and leave", () =>
  check([
    ['3', {}, 'select {"node":"n3","message":0}', '3'],
    ['4', {}, 'why:no-such-node', '4'],
    ['Enter', {}, 'why:choose-node'],
    ['Enter', {chosen: {node: 'n1', message: 7}}, 'message 7'],
    ['Enter', {chosen: {node: 'n1', message: 6}}, 'node n1'],
    ['Escape', {'dialogs.close': () => true, 'layers.isCovering': true}, ''],
    ['Escape', {'layers.isCovering': true}, 'toggle panel false'],
    ['Escape', {}, 'select {"node":"","message":0}'],
    ['s', {}, 'why:one-protocol'],
    ['s', {'lenses.names': ['raft', 'paxos'], 'showing.toggle': noted('pair')}, 'pair'],
    ['p', {}, 'toggle panel'],
    ['d', {}, 'toggle diagram'],
    ['o', {}, 'toggle tools'],
    ['page.class', VIEWER, 'why:class'],
    ['page.class', {seat: 'lead'}, 'why:class'],
    ['page.compareOwn', {'showing.ownPair': ['raft', 'paxos'], 'showing.pair': true}, 'why:unknown'],
  ]));

test('a step passes over other services, and a step to a rule over events that explain nothing', async () => {
  const events = ['', 'raft!', 'paxos!', 'raft', '', 'raft!', 'paxos'].map(it => ({
    service: it.replace('!', ''),
    why: it.endsWith('!') ? [['rule']] : [],
  }));
  const store = {oldest: 1, head: 6, event: seq => events[seq], seqAt: () => 4};
  for (const [step, n, from, more, done] of [
    ['toEvent', 1, 1, {}, 3],
    ['toEvent', 1, 3, {}, 4],
    ['toEvent', 1, 1, {services: []}, 2],
    ['toEvent', -1, 3, {}, 1],
    ['toEvent', -1, 2, {following: true}, 3],
    ['toEvent', 1, 6, {atHead: true, mayDrive: true}, 'step'],
    ['toRule', 1, 1, {}, 5],
    ['toRule', 1, 5, {}, 6],
    ['toRule', -1, 5, {}, 1],
    ['toRule', -1, 1, {}, 0],
    ['toRule', 1, 6, {atHead: true, mayDrive: true}, 'rule'],
  ]) {
    const log = [];
    const playhead = {store, services: ['raft'], meant: {seq: from}, playing: true, ...more};
    Object.assign(playhead, {
      pause: () => log.push('pause'),
      seek: to => log.push(to.seq),
      transport: it => log.push(it),
    });
    await new Steps(playhead)[step](n);
    assert.deepEqual(log, ['pause', done], `${step} ${n} from ${from}`);
  }
});
