/** Figures on the stage: what is written in them and beside them, at the sizes of a phone and of a wall. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {piece} from '../judge/page.js';
import {fitClauses, fitTwoLines, textWidth} from '../../static/js/core/widths.js';
import {baseLens} from '../../static/js/lenses/base.js';
import paxos from '../../static/js/lenses/paxos.js';
import zookeeper from '../../static/js/lenses/zookeeper.js';
import {layout} from '../../static/js/figure/stage/layout.js';
import {valuesOnly} from '../../static/js/figure/valuesonly.js';
import {ClientFigure, NodeFigure} from '../../static/js/figure/stage/nodes.js';

const NAMES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const PHONE = layout(390, 250, NAMES, ['c1'], {type: 13, alone: false});
const WALL = layout(1920, 890, NAMES, ['c1'], {type: 24});

/** @param {string} id @param {any} box */
function nodeOn(id, box) {
  const figure = new NodeFigure(id, piece());
  figure.place(box);
  return figure;
}
const number = (element, name) => Number(element.getAttribute(name));

const LEADER = {
  status: 'up',
  standing: 'leads',
  signs: [],
  player: '',
  roleText: 'leader',
  eraText: 'term 2',
  value: 'x=5',
};
const CLIENT = {name: 'c1', status: 'up', waiting: -1, note: '', watching: '', told: null};
const linesOf = figure => figure.words.lines.map(line => line.textContent).filter(Boolean);
const signsOf = figure => figure.signs.root.children.map(sign => sign.getAttribute('class').split(' ')[1]);

function drawn(box, model) {
  const figure = 'note' in model ? new ClientFigure('c1', piece()) : new NodeFigure('n1', piece());
  figure.place(box);
  figure.draw(model);
  return figure;
}

test('a label tells term and value only where no board does, and a column has no labels', () => {
  assert.deepEqual(linesOf(drawn(WALL, LEADER)), ['leader', 'term 2 · x=5']);
  assert.deepEqual(linesOf(drawn(PHONE, LEADER)), ['leader']);
  assert.deepEqual(linesOf(drawn(WALL, {...LEADER, value: 'x='.padEnd(80, '5')})), ['leader', 'term 2']);
  for (const model of [LEADER, {...CLIENT, note: 'reads x'}])
    assert.deepEqual(linesOf(drawn({...WALL, column: true}, model)), []);
});

test('a crashed node keeps its name and wears a cross, also in a column', () => {
  for (const box of [PHONE, {...PHONE, column: true}]) {
    const figure = drawn(box, {...LEADER, status: 'crashed', standing: 'follows'});
    assert.deepEqual([figure.name.textContent, signsOf(figure)], ['n1', ['crashed']]);
    assert.ok(number(figure.name, 'font-size') >= box.type);
  }
});

test('a name that is too long for its disc stands in the label', () => {
  const figure = nodeOn('zookeeper-3', layout(1366, 480, ['zookeeper-3', 'b', 'c'], []));
  figure.draw(LEADER);
  assert.deepEqual([figure.name.textContent, linesOf(figure)[0]], ['z3', 'zookeeper-3 · leader']);
});

test('a client shows what it watches or that it has the lock, within its label', () => {
  assert.deepEqual(linesOf(drawn(WALL, {...CLIENT, note: 'done: x=1', watching: 'watches /a'})), [
    'done: x=1',
    'watches /a',
  ]);
  const figure = drawn(PHONE, {...CLIENT, watching: `watches /${'a-very-long-name/'.repeat(9)}`});
  assert.deepEqual(signsOf(figure), ['watches']);
  assert.deepEqual(linesOf(figure), []);
  assert.deepEqual(signsOf(drawn(WALL, {...CLIENT, told: {kind: 'locks'}})), ['lock']);
});

test('words that lack room lose whole clauses, or break where a reader would pause', () => {
  const room = words => textWidth(words, 13);
  assert.equal(fitClauses('← readable (high watermark)', 13, room('← readable (high')), '← readable');
  assert.equal(fitClauses('已存储：纪元 1，偏移量 2', 13, room('已存储：纪元 1，偏')), '已存储：纪元 1');
  assert.equal(fitClauses('runs with gray', 13, room('runs with gr')), '');
  assert.deepEqual(fitTwoLines('done: x=five', 13, room('done: x=f')), ['done:', 'x=five']);
  assert.deepEqual(fitTwoLines('accepted epoch 1', 13, room('accepted epoch')), ['accepted', 'epoch 1']);
  assert.deepEqual(fitTwoLines('waits: transfer 1000', 13, room('transfer')), ['waits']);
});

test('in a small ring, a client has a short name whole, and the initial of a long one', () => {
  const box = layout(390, 200, NAMES, ['c1'], {type: 13});
  assert.equal(drawn(box, {...CLIENT, name: 'Anna'}).name.textContent, 'Anna');
  assert.equal(drawn(box, {...CLIENT, name: 'Wilhelmina'}).name.textContent, 'W');
});

test('in a plain lesson, the answer to a client has words although a server sends it', () => {
  const lens = valuesOnly({...baseLens('raft', {laws: [], groups: []}), pill: () => 'done: 5'});
  const reply = {type: 'ClientReply', service: 'raft', fields: {status: 'ok'}};
  assert.equal(lens.pill(reply, {has: () => false}), 'done: 5');
});

test("a timer's ring grows in steps that can be seen, up to its end", () => {
  const figure = nodeOn('n1', WALL);
  const rings = new Set();
  for (let part = 0; part <= 1; part += 0.001) {
    figure.drawTimer(part);
    rings.add(figure.timer.getAttribute('stroke-dasharray'));
  }
  assert.ok(rings.size > 50 && rings.size < 300, `${rings.size}`);
  figure.drawTimer(1);
  assert.equal(parseFloat(figure.timer.getAttribute('stroke-dasharray')), 100);
  figure.drawTimer(-1);
  assert.match(figure.timer.getAttribute('class'), /none/);
});

test("a timer's ring that only grows waits for its turn, and one that begins anew does not", () => {
  const figure = nodeOn('n1', WALL);
  const filled = (part, turns) => {
    figure.drawTimer(part, turns);
    return parseFloat(figure.timer.getAttribute('stroke-dasharray'));
  };
  const before = filled(0.5, true);
  assert.equal(filled(0.6, false), before);
  assert.ok(filled(0.6, true) > before);
  assert.equal(filled(0, false), 0);
});

test('a client of ZooKeeper watches each path once, whatever for', () => {
  const {watches} = zookeeper(baseLens('zookeeper', {laws: [], groups: []}));
  assert.deepEqual(watches({watched: {data: ['/b'], exist: ['/a'], child: ['/b']}}), ['/a', '/b']);
  assert.deepEqual(watches({}), []);
});

test('in Paxos two proposals for the same decree have two colours, and a value keeps its own', () => {
  const lens = paxos(baseLens('paxos', {laws: [], groups: []}));
  const colour = (type, fields) => lens.message({type, fields}).color;
  const [red, blue, seven] = ['red', 'blue', '7'].map(value => colour('Accept', {value}));
  assert.equal(new Set([red, blue, seven, colour('Prepare', {})]).size, 4);
  assert.equal(colour('Promise', {accepted: {value: 'blue'}}), blue);
});

test('a role that is too long for its label does without the name at its end', () => {
  const roleText = `leader ${'NameNode'.repeat(6)}`;
  assert.deepEqual(linesOf(drawn(PHONE, {...LEADER, roleText})), ['leader']);
});
