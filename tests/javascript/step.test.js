/** A lesson's step in the room's picture: who keeps a fact, which message has words, and what a question withholds. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {ClientLanes} from '../../static/js/figure/history/client-lanes.js';
import {isOfEarlierTransfer} from '../../static/js/figure/stage/asked.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {clientsOnStage, stepNode, wordedIn} from '../../static/js/figure/stage/step.js';
import {rulesBehind} from '../../static/js/figure/stage/effects.js';
import {unconcluded} from '../../static/js/figure/unconcluded.js';
import {briefBoard} from '../../static/js/lenses/shared/boards/brief.js';
import {pointedBoard} from '../../static/js/lenses/shared/boards/pointed.js';
import {slotsOf} from '../../static/js/lenses/shipped/slots.js';

const i18n = {t: key => key, has: key => key === 'role.client.anna'};
const shotIn = (direction, lens = {compactBoard: 'brief'}) =>
  shotOf({lens, layers: {isQuiet: true}, direction: {focus: [], since: 0, topics: [], ...direction}});
const naming = (kind, ...names) => ({named: [[kind, names]]});

test('a step has the brief board beside a question too, if its protocol has one', () => {
  const lenses = [{compactBoard: 'brief'}, {compactBoard: 'sparing'}, {compactBoard: 'brief', isValuesOnly: true}];
  assert.deepEqual(
    lenses.map(lens => shotIn({asks: true}, lens).board),
    ['brief', 'whole', 'whole'],
  );
});

test('a step withholds its slots with the phases or the board, but not with the logs', () => {
  const hides = part => shotIn({hide: [part]}).hidesSlots;
  assert.deepEqual(['phases', 'board', 'logs'].map(hides), [true, true, false]);
});

const LOGS = {kind: 'logs', rows: []};
const FOLLOWER = {standing: 'follows', status: 'up', roleText: 'follower', eraText: 'term 1', value: 'x=1', signs: []};
const factsOf = (direction, board, model = FOLLOWER) =>
  stepNode(model, 'n2', shotIn(direction), {board, ledEras: ['term 2'], isCounted: false}).facts;

test('whom a question is about keeps a term that no leader has', () => {
  assert.deepEqual(factsOf({isAsked: true, ...naming('node', 'n2')}, LOGS), ['term 1']);
  assert.deepEqual(factsOf({isAsked: true, ...naming('node', 'n3')}, LOGS), []);
});

test('a node keeps its value without a board, and what it has learned when it is named', () => {
  const ballots = {kind: 'ballots', rows: []};
  assert.deepEqual(factsOf({}, undefined), ['x=1']);
  assert.deepEqual([factsOf({}, ballots), factsOf(naming('node', 'n2'), ballots)], [[], ['x=1']]);
});

test('a client comes when it has a part, and one with a name is always there', () => {
  const client = answers => ({status: 'up', services: {client: {state: {answers}}}});
  const nodes = {c1: client([]), c2: client([{}]), c3: client([]), anna: client([])};
  const cast = (ids, direction = {}) =>
    clientsOnStage(ids, shotIn(direction), {nodes}, {lens: {client: 'client'}, i18n});
  assert.deepEqual(cast(['c1', 'c2', 'c3']), ['c1', 'c2']);
  assert.deepEqual(cast(['c1', 'c3'], naming('client', 'c3')), ['c1', 'c3']);
  assert.deepEqual(cast(['c1', 'anna']), ['c1', 'anna']);
});

const figure = (id, type, src, ok, dead = false) => ({id, dead, m: {type, src, dst: 'n1', fields: {}}, glyph: {ok}});
const FLYING = [
  figure(1, 'Prepare', 'n2'),
  figure(2, 'Vote', 'n3', true),
  figure(3, 'Vote', 'n4', true),
  figure(4, 'Vote', 'n5', false),
];
const worded = (direction, figures = FLYING, status = 'up') =>
  wordedIn(figures, shotIn(direction), {nodes: {n1: {status}}}, () => false).map(({id}) => id);

test('one message has words: that of a named node, or of a named type its yes and its no', () => {
  assert.deepEqual([worded({}), worded(naming('node', 'n4')), worded(naming('message', 'Vote'))], [[1], [3], [2, 4]]);
});

test('what a crashed node has missed has words only in a step about losses', () => {
  const lost = [figure(1, 'Commit', 'n2', true, true)];
  assert.deepEqual(
    [worded({}, lost, 'crashed'), worded({focus: [['measure', ['losses']]]}, lost, 'crashed')],
    [[], [1]],
  );
});

test('a refusal knows the rule by which its candidate was judged', () => {
  const judging = (rule, candidate) => ({node: 'n2', why: [[rule, {candidate}]]});
  const events = [judging('vote-denied-log', 'n5'), judging('vote-granted', 'n1')];
  assert.deepEqual(rulesBehind({id: 9, src: 'n2', dst: 'n5'}, {oldest: 1, range: () => events}), ['vote-denied-log']);
});

const pointed = (whole, ...outlined) => pointedBoard(briefBoard(whole, i18n), whole, {outlined, repeated: []});

test('a note, an index and a report come back when they are named', () => {
  const cells = {1: {text: 'x=1', sub: 'term 1', look: 'solid'}};
  const rows = ['n1', 'n2'].map(id => ({id, cells, note: {text: 'refuses n5'}}));
  const logs = pointed(
    {kind: 'logs', rows, columns: [{key: '1', title: 'index 1', short: '1', named: true}]},
    'note n2',
  );
  assert.deepEqual(
    [logs.rows[0].note, logs.rows[1].note.text, logs.columns[0].foot.text],
    [undefined, 'refuses n5', 'index 1'],
  );
  const promise = {'0 2.n3': {text: 'reports red', bare: 'promised', look: 'hollow'}};
  const ballots = {
    kind: 'ballots',
    rows: ['n1', 'n2'].map(id => ({id, cells: promise})),
    columns: [{key: '0 2.n3', lit: true}],
  };
  assert.deepEqual(
    pointed(ballots, 'n2 at 2.n3').rows.map(row => row.cells['0 2.n3'].text),
    ['promised', 'reports red'],
  );
});

test('a rule stands under the logs only where the step names the remark', () => {
  const advice = {text: 'old term', tone: 'bad'};
  const logs = {kind: 'logs', rows: [], columns: [], advice, remark: advice};
  assert.deepEqual([pointed(logs).remark, pointed(logs, 'remark').remark], [undefined, advice]);
});

test('beside a question, a brief board says neither what is chosen nor what is wrong', () => {
  const columns = [{key: '1', brief: {foot: {text: 'blue is chosen'}}}];
  const board = () => ({kind: 'ballots', rows: [], columns, advice: {text: 'Outcomes differ', tone: 'bad'}});
  const asked = briefBoard(unconcluded({board, operations: () => []}).board({}), i18n);
  assert.deepEqual([asked.columns[0].foot, asked.remark], [undefined, undefined]);
});

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const momentOf = (service, state, why) => ({
  ...{members: FIVE, up: FIVE, state: () => state, events: [{node: 'n1', why}]},
  lens: {service, majority: count => (count >> 1) + 1},
});

test('slots have the leader and whom it has counted, in their order, and none for an entry of an old term', () => {
  const log = [{term: 1}, {term: 2}];
  const state = {currentTerm: 2, log, configuration: {voters: FIVE}, matchIndex: {n2: 2, n3: 1, n4: 2, n5: 2}};
  const why = ['n5', 'n2', 'n4'].map(peer => ['append-confirmed', {peer, index: 2}]);
  const names = index => slotsOf(momentOf('raft', state, why), {about: {leader: 'n1', index}})?.names;
  assert.deepEqual([names(2), names(1)], [['n1', 'n5', 'n2'], undefined]);
});

test("ZAB's leader counts its own copy", () => {
  const zxid = 2 ** 32 + 1;
  const moment = momentOf('zab', {acked: {n4: zxid, n2: zxid - 1}}, [
    ['acknowledged', {follower: 'n4', zxid: '0x100000001'}],
  ]);
  assert.deepEqual(slotsOf(moment, {about: {leader: 'n1', zxid}}).names, ['n1', 'n4']);
});

test('a client that waits for an earlier transfer has no words in a later step, unless it is named', () => {
  const asks = (node, seq) => ({seq, node, service: 'client', why: [['issue', {}]]});
  const store = {oldest: 1, range: () => [asks('c1', 2), asks('c2', 9)]};
  const earlier = (direction, lens = {client: 'client', balance() {}}) =>
    ['c1', 'c2'].filter(id => isOfEarlierTransfer({lens, store, shot: shotIn(direction)}, {seq: 9, nodes: {}}, id));
  assert.deepEqual(earlier({since: 5}), ['c1']);
  assert.deepEqual([earlier({since: 1}), earlier({since: 5, ...naming('client', 'c1')})], [[], []]);
  assert.deepEqual(earlier({since: 5}, {client: 'client'}), []);
});

test("beside the clients' lanes, a held question is drawn only while its read is open", () => {
  const pending = {command: {client: 'c1', op: 'get'}, server: 'n2', level: 2};
  const view = {nodes: {c1: {services: {client: {state: {pending}}}}}};
  const scene = {view, lens: {client: 'client'}, flying: [], state: () => ({})};
  const isSpent = (type, src) => ClientLanes.prototype.isSpent.call({scene}, {held: true, type, src});
  assert.deepEqual(
    [isSpent('FetchRequest', 'n2'), isSpent('FetchRequest', 'n3'), isSpent('StoreRequest', 'n3')],
    [false, true, false],
  );
});
