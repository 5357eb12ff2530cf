/** What a page keeps of an old room: a service's excerpt, and no branch that is gone. */

import './document.js';
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';
import {SERVICES} from '../../static/js/core/excerpts.js';
import {Store} from '../../static/js/core/store.js';

const lens = {service: '2pc', client: 'client-2pc'};
const event = (seq, service) => [seq, seq, 'saved', 'n1', service, 0, [], [], []];
const viewAt = seq => ({seq, time: seq, nodes: {}, messages: {}, network: {}, laws: {}});
const seqs = (store, until) => store.excerpts.before('2pc', until)?.events.map(({seq}) => seq);

async function oldRoom() {
  const asked = [];
  const excerpt = {branch: 'b1', since: 0, until: 90_000, events: [event(7, '2pc')]};
  const store = new Store({fetchJson: async url => asked.push(url) && excerpt});
  const branches = [{id: 'b1'}];
  const room = {id: 'live'};
  store.receive({type: 'welcome', room, transport: {}, branches, branch: 'b1', view: viewAt(90_000), oldest: 50_000});
  for (const it of [lens, lens, {service: 'raft'}]) await store.needExcerpt(it, 90_000);
  store.receive({type: 'events', branch: 'b1', events: [event(90_001, 'raft'), event(90_002, 'client-2pc')]});
  return {store, asked};
}

test('an excerpt is fetched once, and grows with the branch', async () => {
  const {store, asked} = await oldRoom();
  assert.deepEqual([asked.length, seqs(store, 90_002), seqs(store, 90_003)], [1, [7, 90_002], undefined]);
});

test('a successor keeps what it shares, and the replaced branch is forgotten', async () => {
  const {store} = await oldRoom();
  seqs(store, 90_002);
  store.receive({type: 'branches', branches: [{id: 'b1'}, {id: 'b1-2', parent: 'b1', forkSeq: 90_001}]});
  store.receive({type: 'snapshot', branch: 'b1-2', view: viewAt(90_001), oldest: 50_000});
  store.receive({type: 'branches', branches: [{id: 'b1-2'}]});
  assert.deepEqual([seqs(store, 90_001), seqs(store, 90_002), [...store.histories.keys()]], [[7], undefined, ['b1-2']]);
});

test('the server keeps the same services', () => {
  const source = readFileSync(new URL('../../app/sim/excerpts.py', import.meta.url), 'utf8');
  assert.deepEqual(JSON.parse(`[${source.match(/^SERVICES = \((.*)\)/m)[1]}]`), SERVICES);
});
