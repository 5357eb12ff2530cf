/** What has become of a client's request, as the shelves show it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import {transferFates} from '../../static/js/lenses/atomic-commit/fates.js';
import {proposalFates} from '../../static/js/lenses/paxos/fates.js';
import {RAFT_LOG} from '../../static/js/lenses/raft/log.js';
import raft from '../../static/js/lenses/raft.js';
import {withheld} from '../../static/js/lenses/shared/fates.js';
import {logFates} from '../../static/js/lenses/shared/leaders/fates.js';
import {NO_PLOT, lensOf, momentOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {client: 'client'});
const WRITE = {op: 'put', key: 'x', value: '8', client: 'c1', serial: 1};

/** A moment at which c1 has this state, and has asked n1. */
function momentWith(states, own, {timeoutUs = 60e6, ...more} = {}) {
  const client = {state: {serial: 1, server: 'n1', ...own}, timers: {retry: [0, timeoutUs]}};
  return momentOf(RAFT, states, {clients: {c1: {}}, nodes: {c1: {services: {[RAFT.client]: client}}}, ...more});
}

/** `w` is the write and `o` a later leader's no-op. A capital letter is committed, and `-` is an empty log. */
const logsOf = letters =>
  [...letters].map(it => ({
    log: {w: [{term: 1, command: WRITE}], o: [{term: 2}], '-': []}[it.toLowerCase()],
    commitIndex: Number('WO'.includes(it)),
  }));

test('a write is lost or committed from the moment at which the logs show it', () => {
  const down = ['n1'];
  for (const [fate, logs, {before, ending, phase, isConfirmed, isLesson, ...more} = {}] of [
    [undefined, 'ww-'],
    [undefined, 'WW-'],
    ['unanswered', 'ww-', {down}],
    ['unanswered', 'woo', {down}],
    ['discarded', 'woo', {down, before: 'ww-'}],
    ['lost', 'wOO', {down}],
    [undefined, 'wOO', {down, timeoutUs: 400_000}],
    [undefined, 'wOO', {down, flying: [['ClientRequest', 'c1', 'n2']]}],
    ['unanswered', 'wOO', {down, isLesson: true}],
    ['lost', 'wOO', {down, isLesson: true, before: 'ww-'}],
    ['doomed', 'wOO'],
    [undefined, 'wOO', {before: 'w--', ending: 'OOO'}],
    [undefined, 'wOO', {before: '-OO'}],
    ['doomed', 'wOO', {before: '-OO', phase: 'beat.phase.result'}],
    ['doomed', 'wOO', {before: 'wOO', ending: 'OOO'}],
    ['committed', 'wWW', {down}],
    [undefined, 'wWW', {down, isConfirmed: true}],
    [undefined, 'woo', {down, isConfirmed: true}],
    [undefined, 'WOO', {isConfirmed: true}],
    ['lost', 'wOO', {down, isConfirmed: true}],
  ]) {
    const moment = momentWith(logsOf(logs), isConfirmed ? {answers: [WRITE]} : {pending: WRITE}, more);
    const viewWith = letters => letters && momentWith(logsOf(letters), {}).view;
    if (isLesson) moment.start = moment;
    const plot = {told: before ? [{before: viewWith(before), narration: {phase}}] : [], ending: viewWith(ending)};
    assert.equal(logFates(RAFT_LOG, moment, plot).c1, fate, JSON.stringify([logs, before, ending, more]));
  }
});

test('a read is stale only if a newer write was confirmed before it began', () => {
  const read = {op: 'get', key: 'x', client: 'c1', serial: 1};
  const ops = {1: {...WRITE, client: 'c2', value: '1'}, 2: {...WRITE, client: 'c3', value: '2'}, r: read};
  // A request is made where its name first stands, and answered where it stands again.
  for (const [fate, order, result] of [
    ['stale', '1122rr', '1'],
    ['stale', '11rr', null],
    [undefined, '1122rr', '2'],
    [undefined, '112r2r', '1'],
    [undefined, '1212rr', '1'],
  ]) {
    const events = [...order].map((it, i) => [
      ops[it].client,
      order.indexOf(it) < i ? 'answered' : 'issue',
      {op: ops[it]},
    ]);
    const moment = momentWith(logsOf('---'), {answers: [{...read, result}]}, {events});
    assert.equal(logFates(RAFT_LOG, moment, NO_PLOT).c1, fate, `${order} gives ${result}`);
  }
});

test('a transfer is split, blocked, in doubt, or decided without its client', () => {
  const [pending, down] = [{op: 'transfer'}, ['n1']];
  const confirmed = {answers: [{result: 'committed'}]};
  for (const [fate, kinds, own, shown = {}, more = {}] of [
    ['split', 'commit commit abort', confirmed, {imbalance: {text: '1000 lost'}}],
    ['aborted', 'commit abort abort', confirmed],
    [undefined, 'commit abort yes', confirmed],
    [undefined, 'commit commit yes', confirmed],
    [undefined, 'start yes yes', {pending}, {waits: [{from: 'n2'}]}],
    ['blocked', 'start start start', {pending}, {waits: [{from: 'c1'}]}],
    ['in-doubt', 'start yes yes', {pending}, {waits: [{from: 'n2'}]}, {down}],
    ['unanswered', 'start commit yes', {pending}, {}, {down}],
    ['committed', 'start commit commit', {pending}, {}, {down}],
    ['aborted', 'start abort abort', {pending}, {}, {down}],
  ]) {
    const records = kinds
      .split(' ')
      .map((kind, i) => ({kind, txn: 't1', ...(i ? {updates: [{}]} : {client: 'c1', serial: 1})}));
    const states = records.map(({kind}) => ({inDoubt: kind === 'yes' ? ['t1'] : []}));
    const logs = Object.fromEntries(records.map((it, i) => [`n${i + 1}`, [it]]));
    assert.equal(transferFates(momentWith(states, own, more), logs, shown).c1, fate, kinds);
  }
});

test('a proposal has lost once another value is chosen in its story, or its proposer has dropped it', () => {
  for (const [fate, value, isNews, flag, down] of [
    ['unchosen', 'blue', true],
    [undefined, 'blue', false],
    ['unchosen', 'blue', false, {dropped: {}}],
    [undefined, 'purple', true],
    ['chosen', 'purple', true, undefined, ['n1']],
  ]) {
    const moment = momentWith([{}, {accepted: {value: 'purple'}}], {pending: {op: 'propose', value}}, {down});
    const servers = {n1: {cells: [{}, {}], flag}, n2: {cells: [{}, {verdict: 'chosen'}]}};
    assert.equal(proposalFates(moment, servers, isNews).c1, fate);
  }
});

test('beside a question, a client shows at most that it has no answer', () => {
  const fates = {c1: 'lost', c2: 'committed', c3: 'stale', c4: 'doomed'};
  assert.deepEqual(withheld(fates), {c1: 'unanswered', c2: 'unanswered', c3: undefined, c4: undefined});
});
