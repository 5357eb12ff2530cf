/** What a page asks for or takes over once, and how long a story's last sentence stays. */

import assert from 'node:assert/strict';
import {mock, test} from 'node:test';

import {Latest} from '../../static/js/core/latest.js';
import {LastSentence} from '../../static/js/figure/story/last-sentence.js';
import {Lines} from '../../static/js/learn/workbench/lines.js';
import {changed, settled} from './changed.js';
import './document.js';

const {adoptStudentsStories} = await import('../../static/js/teach/class/pacing.js');

mock.timers.enable({apis: ['Date', 'setTimeout']});
mock.method(performance, 'now', () => Date.now());

test('only the latest wish is asked for, one at a time and after a pause', async () => {
  const asked = [];
  const latest = new Latest(
    async () => asked.push(latest.wanted),
    () => asked.push('!'),
    100,
  );
  const after = async ms => {
    mock.timers.tick(ms);
    await settled();
    return asked.splice(0).join('');
  };
  for (const wish of 'abc') latest.want(wish);
  assert.deepEqual([await after(0), await after(99), await after(1)], ['a!', '', 'c!']);
  latest.want('c', true);
  assert.equal(await after(0), '');
  latest.again();
  latest.want('d', true);
  assert.equal(await after(0), 'c!d!');
});

test("a handler's lines are asked for once, and an answer about earlier code is dropped", async () => {
  const asked = [];
  const lines = new Lines(
    async first => asked.push(first) && {6: [12, 13], 7: [20]},
    () => {},
  );
  const events = ['send', 'timeout', 'deliver', 'order'].map((kind, i) => ({kind, seq: i + 4}));
  assert.deepEqual([lines.of(events), lines.of(events)], [null, null]);
  lines.forget();
  await settled();
  assert.equal(lines.of(events), null);
  await settled();
  assert.deepEqual([lines.of(events), lines.of(events.slice(0, 2)), asked], [[12, 13], [], [5, 5]]);
});

test('the desk takes over each story of a student once, and ends the prediction about the one before', () => {
  const [log, store] = [[], {you: {id: 'me'}, branch: 'b1', transport: {}}];
  let view;
  const player = {ctx: {store, playhead: {addView: it => (view = it)}}, ask: purpose => log.push(purpose)};
  const desk = {model: {}, say: event => log.push(event)};
  adoptStudentsStories(desk, player);
  const story = (after, more) => ({holds: true, byStudent: true, origin: {after}, ...more});
  for (const [told, isShown, predicts, expected] of [
    [{holds: true, origin: {after: 1}}, true, true, []],
    [story(2, {holds: false}), true, true, []],
    [story(3), false, true, []],
    [story(3), true, false, ['resume']],
    [story(3), true, true, []],
    [story(4), true, true, ['dismiss', 'resume']],
  ]) {
    store.transport.story = told;
    player.mirrored = isShown ? told : null;
    desk.model.question = {predicts};
    view.draw();
    assert.deepEqual(log.splice(0), expected);
  }
});

test("a last sentence stays without its pointers, until its service's picture shows news or the tab changes", () => {
  const sentence = {key: 'done', subject: ['n1'], message: 7, timers: true, slots: [1]};
  const left = (event, changes, narration = sentence) => {
    const events = [{seq: 10, time: 101, service: 'raft', kind: 'deliver', why: [[2]], ...event}];
    const ctx = {
      showing: {names: ['raft']},
      playhead: {shown: {seq: 10}},
      lenses: {of: service => ({service, weight: rule => rule})},
      store: {head: 20, seqAt: () => 9, range: (from, to) => events.filter(({seq}) => from <= seq && seq <= to)},
    };
    const last = new LastSentence(ctx, 100);
    changed(ctx, changes);
    return last.of('raft', narration);
  };
  const kept = {key: 'done', subject: [], message: 0, timers: false, slots: undefined};
  for (const event of [{why: [[1]]}, {time: 100}, {seq: 11}, {service: 'zab'}]) assert.deepEqual(left(event), kept);
  assert.deepEqual([left({}), left({seq: 11}, {'showing.picture': 'logs'})], [undefined, undefined]);
  assert.equal(left({}, {}, {...sentence, phase: 'comparison.phase'}).key, 'done');
});
