/** What the board of Multi-Paxos says of slots that look the same. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';

import {I18n} from '../../static/js/core/i18n.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import multiPaxos from '../../static/js/lenses/multi-paxos.js';

const read = name => JSON.parse(readFileSync(new URL(`../../static/i18n/en/${name}.json`, import.meta.url), 'utf8'));
const i18n = new I18n('en', {load: async () => ({...read('stage'), ...read('multi-paxos')})});
await i18n.ready();

const lens = multiPaxos(baseLens('multi-paxos', {groups: []}));
const put = (serial, value, client = 'c1') => ({client, serial, op: 'put', key: 'x', value});

function remarkOn(...log) {
  const nodes = {n1: {status: 'up', services: {'multi-paxos': {state: {log, chosen: {}, accepted: {}}}}}};
  const view = {seq: 1, nodes, messages: {}, network: {cut: [], groups: []}};
  const {remark} = lens.board(new Moment(view, lens, 0, i18n, {range: () => []}), null);
  assert.notEqual(remark?.tone, 'muted', 'a full board does not draw a grey remark');
  return remark?.text;
}

test('a retry is told from a second request for the same', () => {
  assert.equal(remarkOn(put(1, '7'), null, put(1, '7')), 'Slots 1 and 3: a retry, applied once');
  for (const other of [put(2, '7'), put(1, '7', 'c2')])
    assert.equal(remarkOn(put(1, '7'), other), 'Slots 1 and 2: separate requests');
});

test('nothing is said of different writes, no-ops, or slots that have slid out', () => {
  assert.equal(remarkOn(put(1, '7'), put(2, '8'), null, null), undefined);
  assert.equal(remarkOn(put(1, '7'), null, null, null, null, put(2, '7')), undefined);
});
