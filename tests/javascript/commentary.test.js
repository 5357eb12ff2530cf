/** What a screen reader is told of a run. */

import '../judge/page.js';
import assert from 'node:assert/strict';
import test from 'node:test';

const {Commentary} = await import('../../static/js/figure/narrator/commentary.js');

const fault = (seq, node, kind = 'crash') => ({seq, kind, node, service: '', why: [], body: []});
const rule = (seq, node, name) => ({seq, kind: 'deliver', node, service: 'raft', why: [[name, {}]]});
const command = (seq, text) => ({seq, kind: 'command', node: '', service: '', why: [], body: [text]});

/** A room with these branches. `heard` shows a moment, and returns what has been said since the previous one. */
function room(events, more = {}) {
  const store = {
    branch: 'b1',
    branches: [{id: 'b1', forkSeq: 0}],
    services: {raft: {landmarks: {wins: 'election'}}},
    range: (from, to) => events[store.branch].filter(({seq}) => from <= seq && seq <= to),
  };
  const t = (key, {node}) => `${node} ${key.split('.').at(-1)}`;
  const i18n = {t, parts: (key, params) => [{text: t(key, params)}], ruleKey: (_, name) => name, lang: () => 'en'};
  const playhead = {now: 0, wall: () => playhead.now, services: [], pending: [], activity: {}, shown: {}};
  const lenses = {of: () => ({weight: name => (name === 'wins' ? 4 : 1)})};
  const ctx = {store, i18n, playhead, lenses, story: {}, showing: {names: ['raft']}, ...more};
  const said = [];
  const commentary = new Commentary(ctx, (words, level) => said.push(`${level}: ${words}`));
  const heard = (seq, {live = true, after = 60_000, down = false} = {}) => {
    playhead.now += after;
    const view = {nodes: {n1: {status: down ? 'crashed' : 'up'}}, network: {cut: []}};
    commentary.draw({seq, live, playing: live, view});
    return said.splice(0).join(' | ');
  };
  return {store, playhead, commentary, heard};
}

test('what happens on a new branch is told, and the past of an old one is not', () => {
  const {store, heard} = room({b1: [fault(3, 'n1'), fault(9, 'n2')], b2: [fault(3, 'n1'), fault(6, 'n3')]});
  assert.equal(heard(4), '', 'what was before somebody came');
  assert.equal(heard(10), 'story: n2 crash');
  assert.equal(heard(5, {live: false}), '');
  store.branches.push({id: 'b2', forkSeq: 5});
  store.branch = 'b2';
  assert.equal(heard(6), 'story: n3 crash');
  store.branch = 'b1';
  assert.equal(heard(10), '', 'the crash of n2 is old');
  assert.equal(heard(2, {live: false}), '');
  assert.equal(heard(10), '', 'going back to now tells nothing again');
});

test('an election is a turn of the story only after a fault', () => {
  const {heard} = room({b1: [rule(2, 'n1', 'wins'), rule(4, 'n2', 'wins')]});
  heard(1);
  assert.equal(heard(2), 'event: n1 wins');
  assert.equal(heard(4, {down: true}), 'story: n2 wins');
});

test('one’s own crash is a result, and is said once for all services of the machine', () => {
  const {heard, playhead, commentary} = room({b1: [command(2, 'crash n1'), fault(3, 'n1'), fault(4, 'n1')]});
  heard(1);
  playhead.pending = ['crash n1'];
  assert.equal(heard(4), '');
  commentary.tellCommand(4);
  playhead.pending = [];
  assert.equal(heard(4), 'result: n1 crash');
});

test('while an event is spoken, only the weightiest of the next ones waits', () => {
  const {heard} = room({b1: [rule(2, 'n1', 'asks'), rule(3, 'n2', 'wins'), rule(4, 'n3', 'asks')]});
  heard(1);
  assert.equal(heard(2), 'event: n1 asks');
  assert.equal(heard(3, {after: 10}) + heard(4, {after: 10}), '');
  assert.equal(heard(4), 'event: n2 wins');
});

test('beside a lesson’s card nothing is a turn', () => {
  const {heard} = room({b1: [fault(2, 'n1')]}, {direction: {since: 1}});
  heard(1);
  assert.equal(heard(2), 'event: n1 crash');
});

test('after a fault, background requests are still routine, and other stories are not', () => {
  const speech = {kind: 'beat', parts: [{text: 'words'}], beat: ''};
  let beat = {};
  const narrator = {speechOf: () => speech, narrationOf: () => beat};
  const {heard} = room({b1: []}, {narrator, story: {background: true}});
  const levelOf = (topic, told) => {
    [speech.beat, beat] = [topic, told];
    return heard(0, {down: true}).split(':')[0];
  };
  assert.deepEqual([levelOf('write', {client: 'c1'}), levelOf('election', {})], ['event', 'story']);
});

test('a scenario’s sentence that a story tells is not heard again as an event', () => {
  const speech = {kind: 'beat', parts: [{text: 'It begins.'}], beat: 'first'};
  const narrator = {speechOf: () => speech, narrationOf: () => ({event: 2})};
  const {heard, playhead} = room(
    {b1: [{seq: 2, kind: 'say', service: '', why: [], body: [{en: 'It begins.'}]}]},
    {narrator},
  );
  Object.assign(playhead, {roomPlayer: {}, directed: {}});
  assert.deepEqual([heard(1), heard(2), heard(2)], ['story: It begins.', '', '']);
});
