/** What the narrator says, and until when. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {decodeEvent} from '../../static/js/core/reduce.js';
import {piece} from '../judge/page.js';
import {Clock, makeContext} from '../judge/theatre.js';
import {textOf} from '../../static/js/figure/narrator/speech.js';
import {Caption} from '../../static/js/figure/caption.js';
import {told} from './told.js';

const {run} = told;
const [elected, head] = told.events.map(decodeEvent);
const OTHERS = ['n2', 'n3', 'n4', 'n5'];
const ISOLATED = {
  ...run.view,
  network: {
    ...run.view.network,
    cut: OTHERS.flatMap(other => [
      ['n1', other],
      [other, 'n1'],
    ]),
  },
};

/** A narrator whose trace has these events, and `at`, which ticks it and returns its words. */
async function narrating(events, config = run.config) {
  const clock = new Clock();
  const ctx = await makeContext({...run, config}, 'en', clock);
  Object.assign(ctx.store, {branch: 'b1', ensure() {}});
  ctx.store.range = (from, to) => events.filter(({seq}) => from <= seq && seq <= to);
  ctx.story.meet('welcome.raft');
  const at = (event, {view = run.view, playing = false, time = view.time, changed = {}} = {}) => {
    ctx.narrator.tick({view: {...view, seq: event.seq}, seq: event.seq, event, time, live: true, playing}, changed);
    return textOf(ctx.narrator.speechOf('raft').parts);
  };
  /** Shows the same moment for a while. */
  const stay = (ms, ...moment) => {
    for (const end = clock.now + ms; clock.now < end; clock.now += 100) at(...moment);
    return at(...moment);
  };
  return {ctx, clock, at, stay};
}

test('who goes to another branch is told how things stand there, and not what happened last', async () => {
  const {ctx, at} = await narrating([elected]);
  const there = at(head);
  assert.match(there, /leads term 1/);
  assert.match(at(elected), /becomes the leader of term 1/, 'somebody goes on by an event');
  ctx.store.branch = 'b2';
  assert.equal(at(head), there);
  ctx.store.branch = 'b3';
  assert.match(at({seq: 900, kind: 'crash', node: 'n4', service: '', body: [], why: [], patch: []}), /n4 crashes/);
});

test('where time leaps to a moment at which nothing happens here, what was told before it is not told on', async () => {
  const {at} = await narrating([]);
  const elsewhere = seq => ({seq, kind: 'send', node: 'n1', service: 'paxos', why: [], patch: []});
  const before = at(elsewhere(1000), {view: ISOLATED, playing: true});
  assert.doesNotMatch(before, /the others follow/);
  assert.match(at(elsewhere(1300)), /the others follow/);
});

test('the welcome stays until it has been read, and comes once', async () => {
  const {ctx, at, stay} = await narrating([]);
  ctx.story.known.clear();
  const welcome = at(head, {playing: true});
  assert.equal(ctx.narrator.speechOf('raft').kind, 'welcome');
  assert.equal(stay(3000, head, {playing: true}), welcome);
  assert.ok(!ctx.story.known.has('welcome.raft'), 'it has not been read yet');
  assert.match(stay(2000, head, {playing: true}), /leads term 1/);
  assert.ok(ctx.story.known.has('welcome.raft'));
});

test('nobody is invited to break what is broken already', async () => {
  const {ctx, at} = await narrating([]);
  ctx.story.known.clear();
  const [law] = Object.keys(run.view.laws);
  at(head, {playing: true, view: {...run.view, laws: {[law]: 1}}});
  assert.notEqual(ctx.narrator.speechOf('raft').kind, 'welcome');
});

test('who turns to another tab is told that its faults are those of all tabs, for as long as that is true', async () => {
  const crashed = view => ({...view, nodes: {...view.nodes, n4: {...view.nodes.n4, status: 'crashed'}}});
  for (const [view, words] of [
    [crashed(run.view), /^All tabs .* n4 has stopped/],
    [ISOLATED, /^All tabs .* the partition applies here too/],
    [crashed(ISOLATED), /^All tabs .* n4 is down and the network is partitioned/],
  ]) {
    const {ctx, at, stay} = await narrating([]);
    const turn = () => {
      ctx.narrator.stages = new Map([['paxos', {}]]);
    };
    assert.doesNotMatch(at(head, {view, playing: true}), /All tabs/, 'the first tab');
    turn();
    assert.match(at(head, {view, playing: true}), words);
    assert.match(stay(2000, head, {view, playing: true}), words);
    assert.doesNotMatch(at(head, {playing: true}), /All tabs/, 'all is well again');
    turn();
    at(head, {view, playing: true});
    assert.doesNotMatch(stay(10_000, head, {view, playing: true}), /All tabs/, 'it has been read');
  }
});

test('a repair by the room is told once, when the picture has come to it', async () => {
  const {ctx, at, stay} = await narrating([]);
  const repair = {seq: head.seq + 1, kind: 'command', body: ['restart n4'], service: '', why: [], patch: []};
  ctx.store.event = seq => (seq === repair.seq ? repair : undefined);
  stay(10_000, head, {playing: true});
  ctx.store.transport.repair = repair.seq;
  assert.doesNotMatch(at(head, {playing: true}), /repairs itself/);
  assert.match(at(repair, {playing: true}), /repairs itself after a while\. It has just restarted n4/);
  assert.doesNotMatch(stay(10_000, repair, {playing: true}), /repairs itself/);
});

test("without a story, a scenario's latest sentence is shown, and never one that is over", async () => {
  const sentences = ['The leader crashes now.', 'Another one is elected.', 'It goes on.'];
  const events = sentences.map((en, i) => ({seq: i + 1, kind: 'say', service: '', why: [], body: [{en}]}));
  const {clock, at} = await narrating(events, {scenario: 'x'});
  const heard = events.map(event => {
    clock.now += 200;
    return at(event, {playing: true});
  });
  assert.deepEqual(heard, sentences);
});

test('of two reasons, the weightier one is the brief version', async () => {
  const {ctx, at} = await narrating([]);
  ctx.story.events = true;
  ctx.lens.weight = rule => (rule === 'become-leader' ? 3 : 2);
  const why = [['start-election', {term: 1}], elected.why.find(([rule]) => rule === 'become-leader')];
  const both = at({...elected, why});
  const brief = textOf(ctx.narrator.speechOf('raft').brief);
  assert.match(brief, /becomes the leader/);
  assert.ok(both.endsWith(brief) && both !== brief);
});

test('the playhead ticks the narrator, and drawing a caption decides nothing', async () => {
  const {ctx} = await narrating([]);
  const {playhead, narrator} = ctx;
  const caption = new Caption(piece(), ctx, narrator);
  const shown = {...playhead.shown, view: ISOLATED, seq: head.seq, event: head, playing: true};
  caption.draw(shown, {all: true});
  assert.deepEqual([caption.words.textContent, narrator.stages.size], ['', 0]);
  playhead.resolve = () => shown;
  playhead.present(0);
  assert.ok(narrator.hasNewRemark);
  caption.draw(shown, {});
  assert.match(caption.words.textContent, /n1/);
});

test('in a paused room, a restart takes the place of what happened before it', async () => {
  const after = (by, kind) => ({
    seq: elected.seq + by,
    kind,
    node: 'n4',
    service: 'raft',
    body: [],
    why: [],
    patch: [],
  });
  const [restart, sent] = [after(1, 'restart'), after(2, 'send')];
  const {ctx, at} = await narrating([elected, restart]);
  at(head);
  at(elected);
  at(sent);
  assert.equal(ctx.narrator.stages.get('raft').remarks.remark.event, restart);
});

const PLAYING = {playing: true};
const says = (...sentences) =>
  sentences.map((en, i) => ({seq: i + 1, kind: 'say', service: '', why: [], body: [{en}]}));
const crash = (seq, node) => ({seq, kind: 'crash', node, service: '', body: [], why: [], patch: []});

/** Gives the page a story about Raft. Its sentence is whatever `words` is set to. */
function storyIn({playhead}, hasOwnStory = true) {
  const state = {name: 'playing', beats: [{narrations: {raft: {}}}]};
  const narrationOf = () => (player.words ? {from: 0, key: '', params: {}, words: {en: player.words}} : undefined);
  const player = {words: '', state, hasOwnStory, session: {}, lookout: {}, narrationOf};
  playhead.roomPlayer = player;
  return player;
}

test('a welcome is known once the viewer has acted', async () => {
  const {ctx, at} = await narrating([]);
  ctx.story.known.clear();
  at(head, PLAYING);
  assert.match(at(head, {playing: true, changed: {hand: true}}), /leads term 1/);
  assert.ok(ctx.story.known.has('welcome.raft'));
});

test('a story has to wait for any remark, but only for its first reading', async () => {
  const {ctx, at, stay} = await narrating([]);
  at(head, PLAYING);
  assert.ok(ctx.narrator.hasNewRemark);
  stay(10_000, head, PLAYING);
  assert.ok(!ctx.narrator.hasNewRemark);
  stay(10_000, head, {playing: true, view: ISOLATED});
  assert.match(at(head, PLAYING), /leads term 1/);
  assert.ok(!ctx.narrator.hasNewRemark);
});

test('while the page waits, its last sentence stays, and no remark takes an empty caption', async () => {
  const {ctx, at, stay} = await narrating([]);
  const {activity} = ctx.playhead;
  activity.presses = 1;
  assert.equal(at(head, PLAYING), '');
  const player = storyIn(ctx);
  player.words = 'The third sentence.';
  assert.equal(at(head, PLAYING), 'The third sentence.');
  ctx.playhead.roomPlayer = null;
  ctx.store.branch = 'b2';
  assert.equal(stay(10_000, head, PLAYING), 'The third sentence.');
  activity.presses = 0;
  assert.match(at(head, PLAYING), /leads term 1/);
});

test('the sentence before stays until the first one of a story begins', async () => {
  const {ctx, at} = await narrating([]);
  const before = at(head, PLAYING);
  const player = storyIn(ctx);
  assert.equal(at(head, {playing: true, view: ISOLATED}), before);
  player.words = 'The first sentence.';
  assert.equal(at(head, PLAYING), 'The first sentence.');
});

test('a follower gets no remark between a command and its first sentence', async () => {
  const {ctx, at} = await narrating([]);
  const player = storyIn(ctx, false);
  player.words = 'The last result.';
  at(head, PLAYING);
  Object.assign(player, {words: '', state: {...player.state, name: 'ended'}, beat: {}});
  ctx.store.transport.story = {holds: true, steps: []};
  assert.equal(at(head, {playing: true, view: ISOLATED}), 'The last result.');
  ctx.store.transport.story.steps = [{beats: {paxos: {}}}];
  assert.match(at(head, PLAYING), /leads term 1/, 'the story is about another tab');
});

test('nothing of a sentence stays under another picture of the same protocol', async () => {
  const {ctx, at} = await narrating([]);
  ctx.showing = {names: ['raft'], picture: ''};
  at(head, PLAYING);
  ctx.playhead.activity.presses = 1;
  ctx.showing.picture = 'tree';
  assert.equal(at(head, PLAYING), '');
});

test('a scenario opens with the sentence with which its story begins, and that story need not wait', async () => {
  const events = says('Five servers start.', 'None of them leads.');
  const {ctx, stay} = await narrating(events, {scenario: 'x'});
  ctx.store.you = {role: 'driver'};
  assert.equal(stay(100, events[1], {playing: true, time: 0}), 'Five servers start.');
  assert.ok(!ctx.narrator.hasNewRemark);
});

test('event by event, a sentence is read however fast time runs, and the weightiest news follows', async () => {
  const events = [crash(100, 'n4'), crash(550, 'n2'), {...elected, seq: 560}];
  const {ctx, at, stay} = await narrating(events);
  ctx.story.events = true;
  ctx.lens.weight = () => 2;
  const beat = seq => ({seq, kind: 'send', service: 'raft', why: []});
  for (const seq of [100, 300, 500, 600]) assert.match(at(beat(seq), PLAYING), /n4 crashes/);
  const heard = new Set(Array.from({length: 200}, () => stay(100, beat(600), PLAYING)));
  assert.match([...heard].join('|'), /n4 crashes.*\|n2 crashes.*\|.*becomes the leader/);
});
