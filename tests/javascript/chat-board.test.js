/** The chat of the broadcast protocols: what a held message waits for, and which orders are wrong. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {board, operations} from '../../static/js/lenses/broadcast/board.js';
import {conclusions} from '../../static/js/lenses/broadcast/conclusions.js';
import * as chat from '../../static/js/lenses/broadcast/situations.js';
import broadcast from '../../static/js/lenses/broadcast.js';
import {Written, applying, keysOf, sceneOf} from './hand-made-traces.js';
import {lensOf} from './hand-made.js';

const lens = lensOf('broadcast', broadcast);
const post = (text, sender, number, vector, more) => ({text, sender, number, vector, order: 'causal', ...more});
const ASK = post('Lunch?', 'n1', 1, [1, 0, 0]);
const YES = post('Yes!', 'n2', 1, [1, 1, 0]);
const SUSHI = post('Sushi', 'n3', 1, [0, 0, 1]);
const showing = (...chats) => chats.map(posts => ({chat: posts, count: posts.length}));
const HOLDING = [...showing([ASK, YES], [ASK, YES]), {held: [YES]}];

test('a held message waits for the first one that its order needs', () => {
  const third = post('third', 'n2', 3, [1, 3, 0]);
  for (const [state, held, name, text = name] of [
    [{}, YES, 'n1.1', 'Lunch?'],
    [{}, {...third, order: 'fifo'}, 'n2.1', 'Yes!'],
    [{latest: {n1: 1, n2: 1}}, third, 'n2.2'],
    [{latest: {n1: 1}}, post('late', 'n2', 1, [1, 1, 1]), 'n3.1'],
    [{latest: {n1: 4}, skipped: ['n1.1']}, YES, 'n1.1', 'Lunch?'],
    [{position: 1}, {...SUSHI, order: 'total', position: 4}, 'n2.1', 'Yes!'],
    [{position: 2}, {...SUSHI, order: 'total', position: 4}, '#3'],
  ]) {
    const scene = sceneOf(lens, [{chat: [ASK]}, {said: {...YES, position: 2}}, state]);
    assert.deepEqual(chat.awaitedBy(scene, 'n3', held), {name, text});
  }
});

test('an answer is too early before its question or without it, and unrelated messages can only differ', () => {
  const verdicts = (posts, ...chats) => {
    const scene = sceneOf(lens, showing(...chats));
    return [chat.tooEarly(scene, posts), chat.disagreement(scene, posts)];
  };
  const early = {node: 'n3', post: YES, other: ASK};
  const differs = other => ({node: 'n1', witness: 'n3', text: 'Lunch?', other});
  assert.deepEqual(verdicts([ASK, YES], [ASK, YES], [ASK], []), [undefined, undefined]);
  assert.deepEqual(verdicts([ASK, YES], [ASK, YES], [ASK], [YES]), [early, undefined]);
  assert.deepEqual(verdicts([ASK, YES], [ASK, YES], [ASK], [YES, ASK]), [early, differs('Yes!')]);
  assert.deepEqual(verdicts([ASK, SUSHI], [ASK, SUSHI], [SUSHI], [SUSHI, ASK]), [undefined, differs('Sushi')]);
});

test('what is awaited is lost unless it is on its way to that node or to the sequencer', () => {
  const told = (states, ...flying) => keysOf(chat.situation(sceneOf(lens, states, {flying})));
  assert.deepEqual(told(HOLDING, ['Post', 'n1', 'n3', ASK]), ['broadcast.held', 'broadcast.flying']);
  assert.deepEqual(told(HOLDING, ['Post', 'n1', 'n2', ASK]), ['broadcast.lost', 'broadcast.flying']);
  assert.deepEqual(told(HOLDING), ['broadcast.lost', 'broadcast.idle']);
  assert.equal(told(HOLDING, ['Submit', 'n2', 'n1', {post: {...ASK, order: 'total'}}])[0], 'broadcast.held');
  assert.equal(told(HOLDING, ['Post', 'n1', 'n2', {...ASK, order: 'total', position: 1}])[0], 'broadcast.lost');
  const [first, ...others] = showing([ASK, YES], [ASK, YES], [YES, ASK]);
  assert.deepEqual(told([first, ...others]), ['broadcast.early', 'broadcast.idle']);
  assert.deepEqual(told([{...first, said: post('next', 'n1', 2, [2, 1, 0])}, ...others]), ['broadcast.idle']);
  assert.deepEqual(told(showing([ASK], [ASK, SUSHI], [SUSHI, ASK])), ['broadcast.differ', 'broadcast.idle']);
});

test('the chat is stuck only if all need the sequencer and it is away', () => {
  const limit = (orders, more) => {
    const states = orders.split(' ').map(order => ({order}));
    const found = chat.limits(sceneOf(lens, states, more));
    return found && [Boolean(found.isStuck), found.params];
  };
  assert.equal(limit('total total total'), null);
  assert.deepEqual(limit('total total total', {down: ['n1']}), [true, {node: 'n1'}]);
  assert.deepEqual(limit('total total fifo', {down: ['n1']}), [false, {nodes: ['n1'], isPaused: false}]);
  assert.deepEqual(limit('total total total', {nodes: {n2: {status: 'paused'}}}), [
    false,
    {nodes: ['n2'], isPaused: true},
  ]);
});

/** The answer overtakes the question on the way to n3. An older message has arrived before. */
function overtaking() {
  const trace = new Written('broadcast');
  trace.add('order', 'n3', [], [['say', {}]]);
  trace.pass('n3', 'n1', 'Post', SUSHI);
  trace.add('order', 'n1', [], [['say', {}]]);
  const slow = trace.send('n1', 'n3', 'Post', ASK);
  trace.add('order', 'n2', [], [['say', {}]]);
  trace.pass('n2', 'n3', 'Post', YES, ['hold', {id: 'n2.1'}]);
  return [trace, slow];
}

test('the board has the latest conversation, and a bar for as long as a message is held', () => {
  const [trace, slow] = overtaking();
  const read = states => {
    const moment = trace.moment(lens, states);
    const {rows, remark, lanes} = board(moment);
    return {
      phase: operations(moment).flatMap(({key, steps, at}) => [key, ...steps, at]),
      cells: Object.values(rows[2].cells).map(({sub, look}) => [sub, look]),
      remark,
      spans: lanes.spans.map(({id, from, to, isOver}) => [id, from, to, isOver]),
      arrows: lanes.arrows.map(({src, dst, fate, from, to}) => [src, dst, fate, from, to]),
    };
  };
  const arrived = ['n2', 'n3', undefined, 2.5, 3.5];
  assert.deepEqual(read(HOLDING), {
    phase: ['n1.1', 'broadcast.received(5 6)', 'broadcast.delivered(4 6)', 0],
    cells: [['broadcast.until(n1.1 Lunch?)', 'dashed']],
    remark: {text: 'broadcast.waits.causal(n3 Lunch? Yes! 1 1 0)'},
    spans: [['n3', 3.5, 5.5, false]],
    arrows: [['n1', 'n3', 'flying', 0.5, 5.5], arrived],
  });
  trace.deliver(slow, ['release', {id: 'n2.1'}]);
  assert.deepEqual(read(showing([ASK, YES], [ASK, YES], [SUSHI, ASK, YES])), {
    phase: ['n1.1', 'broadcast.received(6 6)', 'broadcast.delivered(6 6)', 2],
    cells: [
      ['broadcast.from(n1)', 'solid'],
      ['broadcast.from(n2)', 'solid'],
      [undefined, 'none'],
    ],
    remark: {text: 'broadcast.same', tone: 'good'},
    spans: [['n3', 3.5, 4.5, true]],
    arrows: [['n1', 'n3', undefined, 0.5, 4.5], arrived],
  });
  assert.equal(read([...HOLDING.slice(0, 2), {held: [YES, ASK]}]).phase.at(-1), 1);
  assert.equal(read(showing([ASK, YES], [ASK, YES], [ASK])).remark, undefined);
  assert.equal(read(showing([ASK, YES], [ASK, YES], [YES, ASK])).remark.tone, 'bad');
});

test('a conversation is concluded when nothing more can arrive', () => {
  const ending = (last, more, ...rules) => {
    const scene = sceneOf(lens, showing([ASK, YES], [ASK, YES], last), more);
    const all = applying(['n1', 'say', {id: 'n1.1'}], ['n2', 'say', {id: 'n2.1'}], ...rules);
    return keysOf(conclusions.order({scene, lens, asks: [], all})).join();
  };
  const flying = [['Post', 'n2', 'n3', YES]];
  assert.equal(ending([ASK], {flying}), '');
  assert.equal(ending([ASK], {flying, down: ['n3']}), 'broadcast.partial,broadcast.without');
  assert.equal(ending([ASK, ASK]), 'broadcast.partial');
  assert.equal(ending([YES, ASK]), 'broadcast.early.other');
  assert.equal(ending([ASK, YES], {}, ['n3', 'hold', {id: 'n2.1'}]), 'broadcast.held.causal');
  assert.equal(ending([ASK, YES], {}, ['n3', 'hold', {id: 'n2.9'}]), 'broadcast.same');
});

test('only the first node of a total order is its sequencer', () => {
  const states = [{isFirst: true, order: 'total'}, {isFirst: true, order: 'fifo'}, {order: 'total'}];
  assert.deepEqual(
    states.map(s => [lens.role(s), lens.standing(s)]),
    [
      ['sequencer', 'holds'],
      ['', 'follows'],
      ['', 'follows'],
    ],
  );
});
