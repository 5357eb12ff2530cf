/** The clients on the ring: who has which place, and what each one's face and words say. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import {clientsInCast} from '../../static/js/figure/ring/cast-clients.js';
import {clientLabel} from '../../static/js/figure/ring/client-label.js';
import {boxAround, overlaps} from '../../static/js/figure/ring/geometry.js';
import {layOut} from '../../static/js/figure/ring/layout.js';
import {askedBy} from '../../static/js/figure/ring/requests.js';
import {clientsOf} from '../../static/js/figure/ring/shot-clients.js';
import raft from '../../static/js/lenses/raft.js';
import {NO_PLOT, i18n, lensOf, textOf, viewOf} from './hand-made.js';

const RAFT = lensOf('raft', raft);

/** A cluster with these clients. One with a plus sign has joined. */
function clusterWith(names) {
  const ids = names.replaceAll('+', '').split(' ');
  const nodes = Object.fromEntries(ids.map(id => [id, {joined: names.includes(`+${id}`)}]));
  return viewOf(RAFT, [], {clients: Object.fromEntries(ids.map(id => [id, {}])), nodes});
}

test('the cluster’s order gives the places, whoever a sentence is about', () => {
  for (const [cast, now, {before = now, ending = now, later = []} = {}] of [
    ['bob anna', 'bob anna', {later: ['anna']}],
    ['c1 c2 c3', 'c1 +c2 +c3'],
    ['c1 c2', 'c1', {ending: 'c1 +c2'}],
    ['c1 c2 c3', 'c1 c3', {before: 'c1 c2 c3'}],
    ['c1 c2', 'c1 +guest1 +c2'],
    ['c1 c2 k1', 'c1 +k1 +c2', {later: ['k1']}],
    ['c1 c2 c5 c4', 'c1 c2 c3 c4 c5', {later: ['c5', 'c4']}],
  ]) {
    const narrations = [[], later].map(subject => ({subject}));
    const beats = narrations.map(it => ({narrations: {raft: it}}));
    const position = {told: [{narration: narrations[0], before: clusterWith(before)}], ending: clusterWith(ending)};
    const scene = {lens: RAFT, view: clusterWith(now), position, requests: {}};
    assert.equal(clientsInCast({lens: RAFT, playhead: {player: {state: {beats}}}}, scene).join(' '), cast);
  }
});

function clientWith(outcome, {fate, imbalance, status = 'up', isBroken = false} = {}) {
  const request = [[{text: 'write x=8'}], [{text: 'x=8'}]];
  const scene = {
    ...{lens: RAFT, i18n, isBroken, trace: {range: () => []}, cast: {clients: ['c1', 'hidden']}},
    view: viewOf(RAFT, [], {clients: {c1: {}}, nodes: {c1: {status}}}),
    position: {...NO_PLOT, subject: []},
    requests: {c1: outcome && {outcome, request, answer: [[{text: outcome}]], isPlain: true}},
  };
  const [client, ...others] = clientsOf(scene, {fates: {c1: fate}, imbalance});
  assert.deepEqual(others, []);
  return client;
}

test('a face shows what has become of the request, and the words begin with what the client has heard', () => {
  const imbalance = {text: '1000 lost'};
  for (const [outcome, facts, mood, ...answers] of [
    [null, {}, 'calm', ''],
    ['waiting', {}, 'waiting', 'waiting'],
    ['confirmed', {}, 'glad', 'confirmed'],
    ['refused', {}, 'sad', 'refused'],
    ['unknown', {}, 'worried', 'unknown'],
    ['confirmed', {status: 'paused'}, 'asleep', 'status.paused'],
    ['confirmed', {status: 'crashed'}, 'out', 'status.crashed'],
    ['confirmed', {fate: 'lost'}, 'sad', 'confirmed · fate.lost', 'fate.lost'],
    ['waiting', {fate: 'lost'}, 'sad', 'fate.unanswered · fate.lost', 'fate.lost'],
    [null, {fate: 'lost'}, 'sad', 'fate.lost'],
    ['waiting', {fate: 'committed'}, 'worried', 'fate.unanswered · fate.committed', 'fate.unanswered'],
    ['waiting', {fate: 'blocked'}, 'cross', 'fate.blocked'],
    ['confirmed', {fate: 'unanswered'}, 'calm', 'confirmed'],
    ['confirmed', {fate: 'split', imbalance}, 'sad', 'confirmed · 1000 lost', '1000 lost'],
    ['confirmed', {imbalance}, 'worried', 'confirmed'],
    [null, {isBroken: true}, 'worried', ''],
  ]) {
    const client = clientWith(outcome, facts);
    assert.deepEqual([client.mood, ...[client.answer, ...client.shorter.answer].map(textOf)], [mood, ...answers]);
    assert.ok(client.said.includes(answers[0]));
  }
});

const ROOMS = [
  [1366, 472],
  [960, 472],
  [390, 484],
];
const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

function layoutOf(picture, places, present, room) {
  const order = {servers: SERVERS, clients: places};
  const shot = {
    ...{picture, shelves: {hasLabels: false}, sides: [], cutLinks: [], clients: present.map(id => ({id}))},
    servers: SERVERS.map(id => ({id, shelf: {cells: [{key: '1'}], role: []}})),
    seating: {corners: order, stacked: order, rows: order},
  };
  return layOut(shot, ...room);
}

const wordsIn = ([, , ...parts]) => parts.map(it => (Array.isArray(it) ? wordsIn(it) : it)).join('');

test('up to four clients are apart and named, and nobody moves when the others are hidden', () => {
  const long = [{text: 'create /locks/a-very-long-name'}];
  for (const room of ROOMS)
    for (const picture of ['ring', 'lined'])
      for (const count of [1, 2, 3, 4]) {
        const what = `${count} clients, ${picture}, ${room}`;
        const ids = ['c1', 'c2', 'c3', 'c4'].slice(0, count);
        const layout = layoutOf(picture, ids, ids, room);
        const labels = ids.map(id =>
          clientLabel({id, name: id, request: long, answer: long, shorter: {request: [], answer: []}}, layout),
        );
        const boxes = [
          ...labels.map(({places, width, height}) => boxAround(places[0], width, height)),
          ...Object.values({...layout.clients, ...layout.seats}).map(it => boxAround(it, 1.99 * it.r)),
        ];
        assert.ok(!boxes.some((a, i) => a.top < 0 || boxes.slice(0, i).some(b => overlaps(a, b))), what);
        for (const [i, {shapes}] of labels.entries()) assert.ok(wordsIn(shapes[0]).startsWith(`${ids[i]}: `), what);
        const last = ids.at(-1);
        assert.deepEqual(layoutOf(picture, ids, [last], room).clients[last], layout.clients[last], what);
        assert.deepEqual(layoutOf(picture, ids, [], room).seats, layout.seats, what);
      }
});

test('an answer appears when the page has fetched its event, as after opening a link', () => {
  const answers = [{op: 'put', key: 'x', value: '8'}];
  const view = {...viewOf(RAFT, [], {clients: {c1: {answers}}}), seq: 2};
  const events = [];
  const store = {oldest: 1, viewAt: () => null, range: (from, to) => events.slice(from - 1, to)};
  const outcome = () => askedBy({lens: RAFT, store, i18n}, view, 'c1')?.outcome;
  assert.equal(outcome(), undefined);
  events.push({seq: 1, kind: 'command'}, {seq: 2, node: 'c1', service: RAFT.client, why: [['answered']]});
  assert.equal(outcome(), 'confirmed');
});
