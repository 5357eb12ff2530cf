/** The refusals and comparisons that explain a sentence, whoever has written it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {diskCell} from '../../static/js/figure/disk-cell.js';
import {standingRefusals} from '../../static/js/figure/story/refusals.js';
import {unconcluded} from '../../static/js/figure/unconcluded.js';
import paxos from '../../static/js/lenses/paxos.js';
import {comparisonOf, refusers} from '../../static/js/lenses/paxos/causes.js';
import {refusalWords, withCauses} from '../../static/js/lenses/raft/causes.js';
import {leader, lens, server} from './hand-made-raft.js';
import {Written} from './hand-made-traces.js';
import {NO_PLOT, i18n, lensOf, momentOf, viewOf} from './hand-made.js';

const STORY = {...NO_PLOT, told: [{narration: {}, before: {seq: 0}}]};

test('a refusal stands until its sender says yes or an end crashes, and only those to one server are drawn', () => {
  const standing = (replies, down = [], named = []) => {
    const trace = new Written('raft');
    for (const [src, dst, answer] of replies.map(it => it.split(' ')))
      trace.send(src, dst, 'RequestVoteReply', {voteGranted: answer === 'yes'});
    const view = viewOf(lens, [{}, {}, {}], {down, clients: {c1: {}}});
    return String(standingRefusals(trace.events, lens, view, named).map(({src}) => src));
  };
  assert.equal(standing(['n2 n1 no', 'n3 n1 no']), 'n2,n3');
  assert.equal(standing(['n2 n1 no', 'n3 n1 yes']), 'n2');
  assert.equal(standing(['n2 n1 no', 'n2 n1 yes']), '');
  assert.equal(standing(['n2 n1 no', 'n2 n3 yes']), 'n2');
  assert.equal(standing(['n2 n1 no', 'n3 n2 no']), 'n3');
  assert.equal(standing(['n2 n1 no', 'n3 n2 no'], [], ['n1']), 'n2');
  assert.equal(standing(['n2 n1 no', 'n3 n1 no'], ['n3']), 'n2');
  assert.equal(standing(['n2 n1 no'], ['n1']), '');
  assert.equal(standing(['n2 c1 no']), '');
});

test('a refusal in Raft says what was compared, and only if that is true', () => {
  const words = (rule, data) => refusalWords({rules: [['newer-term'], [rule, data]]}, i18n);
  const ofLogs = (mine, theirs) => words('vote-denied-log', {mine, theirs});
  assert.equal(ofLogs('2@3', '5@2'), 'raft.no.last-term(3 2)');
  assert.equal(ofLogs('10@2', '9@2'), 'raft.no.length(10 9)');
  assert.equal(ofLogs('1@2', '0@0'), 'raft.no.length(1 0)');
  assert.equal(ofLogs('2@2', '2@2'), undefined);
  assert.equal(words('append-denied-term', {term: 1, current: 2}), 'raft.no.term(2 1)');
  assert.equal(words('vote-denied-already-voted', {voted: 'n3'}), 'raft.no.voted(n3)');
  assert.equal(words('append-denied-log', {}), undefined);
});

/** The shelves with their causes, after one rule has fired in the cluster `before`. */
function raftCauses(event, before, after, {plot = STORY, its = lens, ...more} = {}) {
  const moment = momentOf(its, after, {events: [event], ...more});
  moment.trace.viewAt = () => viewOf(lens, before);
  const shelf = {cells: [{key: '1'}, {key: '2'}]};
  const {comparison, remark, servers} = withCauses({servers: {n1: shelf, n2: shelf}}, moment, plot);
  const outlined = Object.entries(servers).flatMap(([id, {cells}]) =>
    cells.flatMap(it => (it.decides ? id + it.key : [])),
  );
  return [remark, ...Object.values(comparison ?? {}), ...outlined].filter(Boolean).join(' ');
}

test('a vote that dooms a write shows the terms of the last entries, while the winner leads', () => {
  const vote = ['n2', 'vote-granted', {candidate: 'n1', term: 5}];
  const asking = log => server(log, 0, {role: 'candidate', currentTerm: 5});
  const [won, holder] = [leader('1a 3c 5d', 0), server('1a 2b')];
  const before = [asking('1a 3c'), holder];
  assert.equal(raftCauses(vote, before, [won, holder]), 'n1 n2 raft.terms(3 2) n12 n22');
  assert.equal(raftCauses(vote, before, [won, server('1a 3c')]), 'n12');
  assert.equal(raftCauses(vote, [asking('1a 3c'), server('1a')], [won, server('1a')]), '');
  assert.equal(raftCauses(vote, before, [leader('1a 3c 6d', 0), holder]), '');
  for (const more of [{down: ['n1']}, {down: ['n2']}, {plot: NO_PLOT}, {its: unconcluded(lens)}])
    assert.equal(raftCauses(vote, before, [won, holder], more), '');
});

test('a leader that steps down shows the two terms, and a follower that learns of a term does not', () => {
  const learns = ['n2', 'newer-term', {term: 2, current: 1}];
  const after = [leader('2b', 0), server('2b')];
  assert.equal(raftCauses(learns, [after[0], leader('1a', 0)], after), 'n1 n2 raft.terms(2 1)');
  assert.equal(raftCauses(learns, [after[0], server('1a')], after), '');
});

test('copies of an old term are said not to commit until the entry is committed', () => {
  const withheld = ['n1', 'commit-not-own-term', {index: 2, current: 4}];
  const remark = (commitIndex, currentTerm) => raftCauses(withheld, [], [leader('1a 2b', commitIndex, {currentTerm})]);
  assert.deepEqual([remark(1, 4), remark(2, 4), remark(1, 5)], ['raft.copies.old', '', '']);
});

const PAXOS = lensOf('paxos', paxos);
const [low, high] = ['n1', 'n2'].map(node => ({round: 1, node}));

test('a Nack compares ballots of one instance only', () => {
  const key = promised => PAXOS.pill({type: 'Nack', fields: {ballot: low, promised}}, i18n).split('(')[0];
  assert.deepEqual([high, low, {...high, decree: 1}].map(key), ['paxos.Nack.lower', 'Nack', 'Nack']);
});

test('the promise that has stopped a proposer shows while it backs off', () => {
  const events = [['n2', 'accept-refused', {proposer: 'n1', ballot: low, promised: high}]];
  const shown = (phase, ballot) => {
    const moment = momentOf(PAXOS, [{phase, ballot}, {promised: high}], {events});
    return refusers(moment, STORY);
  };
  assert.deepEqual(shown('backing-off', low), ['n2']);
  assert.deepEqual(shown('prepare', low), []);
  assert.deepEqual(shown('backing-off', {...low, round: 2}), []);
});

test('a proposer that picks among reported values shows which ballot was higher', () => {
  const ballot = {round: 2, node: 'n1'};
  const shown = (other, now = ballot) => {
    const promises = {n1: null, n2: other, n3: {ballot: high, value: 'blue'}};
    const events = [['n1', 'adopt', {ballot, value: 'blue', highest: high}]];
    const found = comparisonOf(momentOf(PAXOS, [{phase: 'accept', ballot: now, promises}], {events}), STORY);
    return found && `${found.from} > ${found.to}`;
  };
  const red = {ballot: low, value: 'red'};
  assert.equal(shown(red), 'n3 > n2');
  assert.deepEqual([shown({...red, value: 'blue'}), shown(null), shown(red, {...ballot, round: 3})], Array(3).fill());
});

test('a crashed server shows the last value on its disk', () => {
  const noOp = {term: 2, command: null};
  const text = state => diskCell(momentOf(lens, [state], {down: ['n1']}), 'n1').text;
  assert.deepEqual([server('1a 1b'), {log: [...server('1a').log, noOp]}, server()].map(text), ['x=b', 'x=a', '']);
});
