/** The tree of blocks, as the stage draws it. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {isUndone, treeOf} from '../../static/js/lenses/proof-of-work/blocks.js';
import {rowsOf} from '../../static/js/figure/stage/tree.js';

const block = (id, parent, height, miner, to) => ({
  ...{id, parent, height, miner},
  payments: to ? [{coin: 'coin1', to}] : [],
});
const START = block('genesis', '', 0, '');
const [SHOP, NEXT] = [block('a1', 'genesis', 1, 'n2', 'shop'), block('a2', 'a1', 2, 'n2')];
const SECRET = [block('b1', 'genesis', 1, 'n1', 'n1'), block('b2', 'b1', 2, 'n1'), block('b3', 'b2', 3, 'n1')];

/** @param {Record<string, any>} states */
const view = states => ({
  nodes: Object.fromEntries(
    Object.entries(states).map(([id, state]) => [id, {client: false, services: {pow: {state}}}]),
  ),
});
const PAID = {key: 'coin1', value: 'shop'};

test('a hidden branch is told from the public one, and the payment stands as long as somebody builds on it', () => {
  const now = view({n1: {chain: [START, ...SECRET], hidden: 3}, n2: {chain: [START, SHOP, NEXT], hidden: 0}});
  const {blocks, tips} = treeOf(now, 'pow');
  assert.deepEqual(tips, {n1: 'b3', n2: 'a2'});
  assert.deepEqual(
    blocks.filter(b => b.hidden).map(b => b.id),
    ['b1', 'b2', 'b3'],
  );
  assert.ok(blocks.every(b => !b.lost));
  assert.ok(!isUndone(now, 'pow', PAID));
  const rows = rowsOf(blocks);
  assert.equal(rows.get('a1'), rows.get('a2'));
  assert.notEqual(rows.get('a1'), rows.get('b1'));
});

test('when all have gone over to the longer branch, the shorter one is lost, and the payment undone', () => {
  const chain = [START, ...SECRET];
  const now = view({n1: {chain, hidden: 0}, n2: {chain, hidden: 0, others: {a1: SHOP, a2: NEXT}}});
  const {blocks, tips} = treeOf(now, 'pow');
  assert.deepEqual(tips, {n1: 'b3', n2: 'b3'});
  assert.deepEqual(
    blocks.filter(b => b.lost).map(b => b.id),
    ['a1', 'a2'],
  );
  assert.ok(blocks.every(b => !b.hidden));
  assert.ok(isUndone(now, 'pow', PAID));
});
