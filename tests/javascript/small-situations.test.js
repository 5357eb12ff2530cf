/** The situations and conclusions of snapshots, mutual exclusion, the generals and the miners. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import * as generals from '../../static/js/lenses/byzantine-generals/situations.js';
import {conclusions as ofMiners} from '../../static/js/lenses/proof-of-work/conclusions.js';
import * as miners from '../../static/js/lenses/proof-of-work/situations.js';
import {conclusions as ofExclusion} from '../../static/js/lenses/ricart-agrawala/conclusions.js';
import * as exclusion from '../../static/js/lenses/ricart-agrawala/situations.js';
import {conclusions as ofBank} from '../../static/js/lenses/snapshot/conclusions.js';
import * as bank from '../../static/js/lenses/snapshot/situations.js';
import {applying, plainLens, sceneOf} from './hand-made-traces.js';

const at = (states, more, options) => sceneOf(plainLens('any', options), states, more);

/** The last part of each key, with its parameters. */
const said = told =>
  [told]
    .flat()
    .filter(Boolean)
    .map(({key, params}) => [key.split('.').at(-1), ...Object.values(params)].join(' ').trim());

test('a snapshot has a result once every part is closed, and the one before it is still told', () => {
  const part = (balance, way, open = []) => ({balance, channels: {other: way}, open});
  const told = (...records) => said(bank.situation(at(records.map(all => ({records: all})))));
  assert.deepEqual(told({1: part(900, 0)}, {1: part(1000, 100)}), ['right 1 1900 100 2000', 'running 1 2 2']);
  assert.deepEqual(told({1: part(1000, 0), 2: part(0, 0, ['n2'])}, {1: part(1000, 100)}), [
    'running 2 0 2',
    'wrong 1 2100 2000',
    'running 1 2 2',
  ]);
  assert.deepEqual(told({1: part(900, 0)}, {}), ['running 1 1 2']);
});

test('a payment is lost if fewer have arrived, are kept back or fly than were sent', () => {
  const asks = [{node: 'n1', why: [['pay', {to: 'n2', amount: 5}]]}];
  const obstacle = (early, more) =>
    said(ofBank.obstacle({scene: at([{sent: {n2: 2}}, {received: {n1: 1}, early}], more), asks}));
  assert.deepEqual(obstacle({}, {flying: [['Pay', 'n2', 'n1']]}), ['lost n1 n2']);
  assert.deepEqual([obstacle({n1: [{}]}), obstacle({}, {flying: [['Pay', 'n1', 'n2']]})], [[], []]);
  assert.deepEqual(obstacle({}, {down: ['n2']}), ['waits n2']);
  const paid = (node, sender, amount) =>
    said(ofBank.order({scene: at([]), asks, all: applying([node, 'received', {sender, amount}])})).length;
  assert.deepEqual([paid('n2', 'n1', 5), paid('n3', 'n1', 5), paid('n2', 'n3', 5), paid('n2', 'n1', 6)], [1, 0, 0, 0]);
});

const asking = (number, more) => ({number, highest: 2, replies: [], deferred: {}, ...more});

test('the oldest request is told, and its permission is lost unless it is given, deferred or on its way', () => {
  const told = (states, more) => said(exclusion.situation(at(states, more))).join();
  const pair = [asking(2), asking(0)];
  assert.equal(told([asking(3), asking(1, {inside: true}), asking(2)]), 'line n2 n3,n1');
  assert.equal(told(pair), 'lost n1 n2');
  assert.equal(told(pair, {flying: [['Reply', 'n2', 'n1']]}), 'asks n1 2 0 1');
  assert.equal(told([asking(2), asking(0, {deferred: {n1: 2}})]), 'asks n1 2 0 1');
  assert.equal(told(pair, {down: ['n2']}), 'silent n1 n2');
  assert.equal(told([asking(2, {replies: ['n2']}), asking(0)], {down: ['n2']}), 'asks n1 2 1 1');
  const isStuck = (...states) => exclusion.lostPermission(at(states)).isStuck;
  const idle = highest => asking(0, {highest});
  assert.deepEqual(
    [isStuck(asking(2), idle(1)), isStuck(asking(2), idle(0)), isStuck(idle(1), asking(2))],
    [true, false, false],
  );
});

test('a race for the lock is concluded when all have entered', () => {
  const ending = (...entered) => {
    const all = applying(...entered.map(([node, number]) => [node, 'enter', {number}]));
    return said(ofExclusion.order({asks: [{node: 'n1'}, {node: 'n2'}], all})).join();
  };
  assert.equal(ending(['n3', 1], ['n1', 2]), '');
  assert.equal(ending(['n1', 1], ['n2', 1]), 'tie n1 n2 1 1');
  assert.equal(ending(['n2', 1], ['n1', 2]), 'in-turn n2 n1 1 2');
});

test('generals withstand fewer traitors than a third, or any number with signatures', () => {
  const heard = {n1: 'attack', 'n1 n2': 'attack', 'n1 n3': 'attack', 'n1 n4': 'attack'};
  const told = (decisions, traitors = [], options = {}) => {
    const states = [...decisions].map((it, i) => ({
      role: i ? 'lieutenant' : 'commander',
      battle: 1,
      heard,
      decision: {A: 'attack', R: 'retreat'}[it],
    }));
    const nodes = Object.fromEntries(traitors.map(id => [id, {byzantine: 'lies'}]));
    return said(generals.situation(at(states, {nodes}, options))).join();
  };
  assert.equal(told('AA--', ['n4']), 'exchange n1 1 2');
  assert.equal(told('RRRR'), 'agreed retreat');
  assert.equal(told('AAAR', ['n4']), 'withstood n4 attack');
  assert.equal(told('AAA', ['n3']), 'lucky n3 attack');
  assert.equal(told('AAA', ['n3'], {signed: true}), 'withstood n3 attack');
  assert.equal(told('ARA', ['n3']), 'too-few n3 1 4 3');
  assert.equal(told('ARAA', ['n4']), 'split n1,n3 n2');
  assert.equal(told('RAAA'), 'past n1 attack');
  assert.deepEqual(
    [['n1'], ['n2'], []].map(down => said(generals.limits(at([{}, {}], {down})))),
    [['no-commander n1'], ['without n1 n2'], []],
  );
});

const PAYMENT = {coin: 'c', to: 'Ann'};
const mining = (ids, more) => ({
  chain: [...`0${ids}`].map((id, height) => ({id, height, miner: 'n1', payments: id === 'p' ? [PAYMENT] : []})),
  ...more,
});

test('miners tie at one height, and are behind only if no block is on its way to them', () => {
  const told = (states, more) => said(miners.situation(at(states, more)))[0];
  const behind = [mining('ab'), mining('a')];
  assert.equal(told([mining('a'), mining('b'), mining('a')]), 'tie n1,n3 n2');
  assert.equal(told(behind, {flying: [['Block', 'n2', 'n1']]}), 'behind n2');
  assert.equal(told(behind, {flying: [['Block', 'n1', 'n2']]}), 'agreed 2 n1 1 2');
  assert.equal(told(behind, {flying: [['Block', 'n1', 'n2']], sides: 'n1|n2'}), 'behind n2');
  assert.equal(told([mining('a'), mining('ab', {hidden: 1})]), 'hidden n2 1');
  assert.equal(told([mining('a'), mining('a', {pool: [PAYMENT]})]), 'pays c Ann');
  assert.equal(told([mining('p'), mining('p', {pool: [PAYMENT]})]), 'agreed 1 n1 2 2');
});

test('a block is concluded once it has had time to spread, with a payment that the new chain lacks', () => {
  const ending = (other, elapsed = 60_000) => {
    const all = applying(['n1', 'found', {block: 'a', height: 1}], ['n2', 'reorganise', {payments: [PAYMENT]}]);
    return said(ofMiners.order({scene: at([mining('a'), mining(other)]), asks: [{node: 'n1'}], elapsed, all}));
  };
  assert.deepEqual(
    [ending('a', 59_999), ending('a'), ending('p')],
    [[], ['spread n1 1 2 2', 'undone c Ann'], ['contested n1 1 1 2']],
  );
});

test('nobody enters without all, unless one still reaches everybody', () => {
  const limit = more => {
    const found = exclusion.limits(at([asking(0), asking(0), asking(0)], more));
    return found && [Boolean(found.isStuck), Boolean(found.isImpaired)];
  };
  assert.deepEqual([{}, {down: ['n3']}, {network: {cut: [['n2', 'n3']]}}].map(limit), [
    null,
    [true, false],
    [false, true],
  ]);
});
