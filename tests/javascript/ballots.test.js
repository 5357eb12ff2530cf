/** Paxos's figure where the judge does not look: for somebody who has just joined, in messages, and in captions. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';
import {I18n} from '../../static/js/core/i18n.js';
import {colouredWords} from '../../static/js/figure/stage/wording.js';
import '../../static/js/figure/board/all-painters.js';
import {boardShapes} from '../../static/js/figure/board/draw.js';
import {boardForShot} from '../../static/js/figure/board/for-shot.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {threadOf} from '../../static/js/lenses/paxos/wishes.js';
import multiPaxos from '../../static/js/lenses/multi-paxos.js';
import paxos from '../../static/js/lenses/paxos.js';
import '../../static/js/figure/stills/document.js';

const i18n = new I18n('en');
const texts = name => JSON.parse(readFileSync(new URL(`../../static/i18n/en/${name}.json`, import.meta.url), 'utf8'));
i18n.catalogues.en = {...texts('stage'), ...texts('paxos'), ...texts('multi-paxos')};

const lens = paxos(baseLens('paxos', {families: {Accept: 'propose'}}));
i18n.say = (name, value) => lens.say(name, value, i18n);
const first = {round: 1, node: 'n1'};
const second = {round: 2, node: 'n3'};
const red = {ballot: first, value: 'red'};

test('without any event, the states alone show the choice and the promise that carries it', () => {
  const states = {
    n1: {promised: first, accepted: red},
    n2: {promised: second, accepted: red},
    n3: {promised: second, ballot: second, phase: 'prepare', wanted: 'blue', promises: {n3: null}, value: null},
  };
  const nodes = Object.entries(states).map(([id, state]) => [id, {status: 'up', services: {paxos: {state}}}]);
  const view = {seq: 90, nodes: Object.fromEntries(nodes), messages: {}, network: {cut: []}};
  const moment = new Moment(view, lens, 0, i18n, {range: () => []});
  const [operation] = lens.operations(moment);
  const {columns, rows} = lens.board(moment, operation);
  assert.equal(operation.steps[operation.at], 'Promises: 1 of 2');
  assert.deepEqual(
    columns.map(({foot}) => `${foot.text}, ${foot.sub}`),
    ['red is chosen, no node knows', 'no value yet, n3 wants blue'],
  );
  assert.deepEqual(
    rows.map(({cells}) => cells[columns[1].key].text),
    ['no answer', 'promised, reports red', 'promised'],
  );
});

test('a promise says what it carries', () => {
  const promise = (one, fields) => one.pill({type: 'Promise', fields: {ballot: second, ...fields}}, i18n);
  assert.equal(promise(lens, {accepted: red}), 'promise with red, from 1.n1');
  const multi = multiPaxos(baseLens('multi-paxos', {}));
  const put = {op: 'put', key: 'x', value: '1'};
  const said = (accepted, chosen) => promise(multi, {first: 3, accepted, chosen});
  assert.equal(said({}, []), 'promise; no values');
  assert.equal(said({4: {ballot: first, value: put}}, []), 'promise; x=1 in slot 4');
  assert.equal(said({3: {ballot: first, value: put}}, [null]), 'promise; no-op in slot 3');
  assert.equal(said({4: {ballot: first, value: put}}, [put]), 'promise; reports 2 slots');
});

test('in a caption, a value that is named after a colour wears it', () => {
  const looks = parts => colouredWords(parts, lens).flatMap(word => word.getAttribute?.('class').trim() ?? []);
  const values = ['blue', 'Purple', '红色', 'olive-tax'].map(value => ({text: value, ref: {kind: 'value', value}}));
  assert.deepEqual(looks(values), ['word forward', 'word discover', 'word propose', 'word value']);
  assert.deepEqual(looks([{text: 'Accept is answered with green'}]), ['word propose', 'word vote']);
});

test('a proposer must take a value only if that is the highest report', () => {
  const third = {round: 3, node: 'n1'};
  const promises = {n1: red, n2: red, n3: {ballot: second, value: 'blue'}};
  const choice = value => {
    const own = {promised: third, ballot: third, phase: 'accept', wanted: 'green', promises, value};
    const states = {n1: own, n2: {promised: third}, n3: {promised: third}};
    const nodes = Object.entries(states).map(([id, state]) => [id, {status: 'up', services: {paxos: {state}}}]);
    const view = {seq: 90, nodes: Object.fromEntries(nodes), messages: {}, network: {cut: []}};
    return lens.operations(new Moment(view, lens, 0, i18n, {range: () => []}))[0].steps[2];
  };
  assert.deepEqual(['blue', 'red'].map(choice), ['Must take blue', 'Picks red']);
});

test('of two reports of one value, the thread begins at the one with the higher ballot', () => {
  const report = reportsRound => ({reports: 'red', reportsRound, reportsNode: 'n1'});
  const answers = {n1: report(1), n2: report(2), n3: {}, n4: report(3)};
  const poll = {
    ballot: {round: 4, node: 'n3'},
    answers,
    promises: new Set(['n1', 'n2', 'n3']),
    choice: 'adopt',
    value: 'red',
  };
  const earlier = [1, 2, 3].map(round => ({key: `${round}.n1`, ballot: {round, node: 'n1'}}));
  assert.deepEqual(threadOf(poll, earlier, true), {
    beads: {n1: 'propose', n2: 'propose', n3: ''},
    reporters: ['n2'],
    source: '2.n1',
  });
});

/** The columns that a phone draws while n1 asks for promises. It has accepted red, and the others purple, twice. */
function comparedOnPhone(messages) {
  const [own, purple] = [{round: 5, node: 'n1'}, round => ({ballot: {round, node: 'n4'}, value: 'purple'})];
  const states = {
    n1: {promised: own, accepted: red, ballot: own, phase: 'prepare', wanted: 'gold', promises: {n1: red}, value: null},
    n2: {promised: own, accepted: purple(2)},
    n3: {promised: own, accepted: purple(2)},
    n4: {promised: purple(3).ballot, accepted: purple(3)},
    n5: {promised: {round: 4, node: 'n5'}},
  };
  const nodes = Object.entries(states).map(([id, state]) => [id, {status: 'up', services: {paxos: {state}}}]);
  const flying = messages.map(type => ({type, service: 'paxos', fields: {ballot: own}}));
  const view = {seq: 90, nodes: Object.fromEntries(nodes), messages: flying, network: {cut: []}};
  const moment = new Moment(view, lens, 0, i18n, {range: () => []});
  const board = boardForShot(lens.board(moment, lens.operations(moment).at(-1)), {board: 'brief'}, i18n, true);
  return boardShapes(board, {left: 7, right: 383, top: 0, bottom: 220}, 14, i18n).grid.columns.map(it => it.column);
}

test('every ballot that a promise reports is in sight, before newer ones', () => {
  assert.deepEqual(
    comparedOnPhone([]).map(({short}) => short),
    ['1.n1', '2.n4', '5.n1'],
  );
});

test('promises are counted only when none is on its way', () => {
  assert.equal(comparedOnPhone([]).at(-1).foot.text, 'heard 1, needs 3');
  assert.equal(comparedOnPhone(['Promise']).at(-1).foot, undefined);
});

test('in a caption, a ballot of Paxos has no colour that could pass for a value', () => {
  const parts = [{text: '1.n1', ref: {kind: 'era', value: first}}];
  const lookIn = one => colouredWords(parts, one)[0].getAttribute('class');
  assert.doesNotMatch(lookIn(lens), /era-\d/);
  assert.match(lookIn(multiPaxos(baseLens('multi-paxos', {}))), /era-1/);
});
