/** What the narrator says, and until when. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {decodeEvent} from '../../static/js/core/reduce.js';
import {piece} from '../judge/page.js';
import {Clock, makeContext} from '../judge/theatre.js';
import {textOf} from '../../static/js/figure/narrator/floor.js';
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
  const at = (event, {view = run.view, playing = false} = {}) => {
    ctx.narrator.tick(
      {view: {...view, seq: event.seq}, seq: event.seq, event, time: view.time, live: true, playing},
      {},
    );
    return textOf(ctx.narrator.speechOf('raft').parts);
  };
  return {ctx, clock, at};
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
  const {ctx, clock, at} = await narrating([]);
  ctx.story.known.clear();
  const welcome = at(head, {playing: true});
  assert.equal(ctx.narrator.speechOf('raft').kind, 'welcome');
  clock.now = 3000;
  assert.equal(at(head, {playing: true}), welcome);
  clock.now = 60_000;
  assert.match(at(head, {playing: true}), /leads term 1/);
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
    const {ctx, clock, at} = await narrating([]);
    const turn = () => {
      ctx.narrator.voices = new Map([['paxos', {}]]);
    };
    assert.doesNotMatch(at(head, {view, playing: true}), /All tabs/, 'the first tab');
    turn();
    assert.match(at(head, {view, playing: true}), words);
    clock.now = 2000;
    assert.match(at(head, {view, playing: true}), words);
    assert.doesNotMatch(at(head, {playing: true}), /All tabs/, 'all is well again');
    turn();
    at(head, {view, playing: true});
    clock.now = 60_000;
    assert.doesNotMatch(at(head, {view, playing: true}), /All tabs/, 'it has been read');
  }
});

test('a repair by the room is told once, when the picture has come to it', async () => {
  const {ctx, clock, at} = await narrating([]);
  const repair = {seq: head.seq + 1, kind: 'command', body: ['restart n4'], service: '', why: [], patch: []};
  ctx.store.event = seq => (seq === repair.seq ? repair : undefined);
  at(head, {playing: true});
  ctx.store.transport.repair = repair.seq;
  assert.doesNotMatch(at(head, {playing: true}), /repairs itself/);
  assert.match(at(repair, {playing: true}), /repairs itself after a while\. It has just restarted n4/);
  clock.now = 60_000;
  assert.doesNotMatch(at(repair, {playing: true}), /repairs itself/);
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
  assert.deepEqual([caption.words.textContent, narrator.voices.size], ['', 0]);
  playhead.resolve = () => shown;
  playhead.present(0);
  assert.ok(narrator.voices.get('raft').floor.until > 0);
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
  assert.equal(ctx.narrator.voices.get('raft').floor.topic, `b1 ${restart.seq} en`);
});
