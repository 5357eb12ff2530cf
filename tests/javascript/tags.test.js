/** Which write is at stake, what each server has of it, and which count gives a band. tests/judge/test_tags.py has whole runs. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import raft from '../../static/js/lenses/raft.js';

const lens = raft(baseLens('raft', {}));
const i18n = {
  t: (key, {name, node} = {}) => [key, name, node].filter(Boolean).join(' '),
  has: () => true,
  lang: () => 'en',
};
const write = (value, term = 1) => ({term, command: {op: 'put', key: 'x', value, client: 'c1', serial: value}});
const [OLD, NEW, NO_OP] = [write(7), write(8), {term: 2, command: null}];

/** Each server is its log, its commit index and its status. */
function viewOf(servers, rules = []) {
  const node = ([log, commitIndex, status = 'up']) => ({
    status,
    since: 0,
    services: {raft: {state: {log, commitIndex}, timers: {}}},
  });
  const nodes = Object.fromEntries(servers.map((server, i) => [`n${i + 1}`, node(server)]));
  return {seq: 2, time: 5, nodes, messages: {}, network: {cut: [], groups: [], rules}};
}
const stakeIn = (view, opening, earlier = [], named = {}) =>
  lens.stake(new Moment(view, lens, 5, i18n, {}), {named, opening, earlier});
const looks = stake => Object.entries(stake.tags).map(([id, {look}]) => `${id} ${stake.name} ${look}`);

const settled = viewOf([
  [[OLD], 0, 'crashed'],
  [[OLD], 1],
  [[OLD], 1],
]);
const open = viewOf([
  [[OLD, NEW], 1],
  [[OLD], 1],
  [[OLD], 1],
]);
const replaced = viewOf([
  [[OLD, NO_OP], 2],
  [[OLD, NO_OP], 2],
  [[OLD, NO_OP], 2],
]);

test('an election without an open write has no tags', () => assert.equal(stakeIn(settled, settled), null));

test('a tag shows what its own server knows, and stays after the commit', () => {
  const known = viewOf([
    [[OLD, NEW], 2],
    [[OLD, NEW], 1],
    [[OLD], 1],
  ]);
  assert.deepEqual(looks(stakeIn(known, open)), ['n1 x=8 final', 'n2 x=8 stored']);
});

test('the tags follow the write that the sentence is about', () =>
  assert.equal(stakeIn(open, open, [], {op: OLD.command}).name, 'x=7'));

test('a removed entry stays at stake, and no server has it', () => {
  const {name, tags} = stakeIn(replaced, open, [open]);
  assert.deepEqual([name, tags], ['x=8', {}]);
});

test('a retry is another entry, with another name', () => {
  const retried = viewOf([
    [[OLD, NEW], 0, 'crashed'],
    [[OLD, NO_OP, write(8, 2)], 2],
    [[OLD, NO_OP], 2],
  ]);
  assert.deepEqual(looks(stakeIn(retried, open)), ['n2 x=8\u00a0(2) stored']);
});
