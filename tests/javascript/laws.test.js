/** Which laws a page speaks of, and what the menus offer where a challenge is tried. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {isJustBroken, lawsOnStage} from '../../static/js/core/laws.js';
import {onlyAllowed} from '../../static/js/room/views/menu-contents.js';

const services = {raft: {laws: ['one-leader', 'log-matching']}, client: {laws: []}, zab: {laws: ['zab-agreement']}};
const view = {laws: {'one-leader': 30, 'log-matching': 0, 'zab-agreement': 0}};
const ctx = playhead => ({store: {services}, playhead: {services: ['raft', 'client'], ...playhead}});

test('laws are those of the protocols on the stage', () => {
  assert.deepEqual(lawsOnStage(ctx({}), view), {'one-leader': 30, 'log-matching': 0});
  assert.deepEqual(lawsOnStage(ctx({services: []}), view), view.laws);
});

test('a challenge begins with a clean record, and what breaks in it counts', () => {
  assert.deepEqual(lawsOnStage(ctx({judgedFrom: 30}), view), {'log-matching': 0});
  assert.deepEqual(lawsOnStage(ctx({judgedFrom: 29}), view), {'one-leader': 30, 'log-matching': 0});
});

test('what breaks again in a challenge is red from that event on', () => {
  const playhead = {judgedFrom: 30, again: {'one-leader': {seq: 41, data: {}}}};
  const at = seq => lawsOnStage(ctx(playhead), {...view, seq});
  assert.deepEqual(at(40), {'log-matching': 0});
  assert.deepEqual(at(41), {'one-leader': 41, 'log-matching': 0});
});

test('a broken law is news until the next command, or until its story is long over', () => {
  const [broke, command] = [
    {seq: 30, time: 0, kind: 'violation'},
    {seq: 40, time: 9, kind: 'command'},
  ];
  const isNews = (events, seq, time, story) =>
    isJustBroken({transport: {story}, range: (from, to) => events.filter(e => e.seq >= from && e.seq <= to)}, 30, {
      seq,
      time,
    });
  assert.equal(isNews([broke, command], 39, 8), true);
  assert.equal(isNews([broke, command], 40, 9), false);
  assert.equal(isNews([broke], 90, 9e6), false);
  assert.equal(isNews([broke], 90, 9e6, {origin: {after: 20}}), true);
  assert.equal(isNews([], 31, 1), false, 'for a page that came later');
});

test('a menu offers what a challenge allows, at once', () => {
  const each = (...ids) => ids.map(id => ({id, target: 'n1'}));
  const content = {
    title: 'n1',
    entries: each('node.crash', 'node.pause', 'dialog.request'),
    more: each('node.inspect', 'dialog.order', 'node.lie.forges', 'node.clock.fast'),
  };
  const offered = allowed => {
    const {entries, more} = onlyAllowed({connection: {allowed}, actions: {enabled: () => true}}, content);
    return [entries.map(({id}) => id), more.map(({id}) => id)];
  };
  assert.deepEqual(offered(['crash', 'tell']), [['node.crash', 'dialog.order'], ['node.inspect']]);
  assert.deepEqual(offered(['byzantine']), [['node.lie.forges'], ['node.inspect']]);
  assert.deepEqual(offered([])[0], ['node.crash', 'node.pause', 'dialog.request']);
});
