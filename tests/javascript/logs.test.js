/** What Raft's board may say, and what a narrow board of logs keeps. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/boards/moment.js';
import raftLens from '../../static/js/lenses/raft.js';

const lens = raftLens(baseLens('raft', {}));
const i18n = {t: key => key};
const entry = term => ({term, command: {op: 'put', key: 'x', value: term}});
const server = (terms, more) => ({role: 'follower', currentTerm: 4, commitIndex: 0, log: terms.map(entry), ...more});
function momentOf(...states) {
  const nodeOf = ({status = 'up', ...state}) => ({status, services: {[lens.service]: {state, timers: {}}}});
  const nodes = Object.fromEntries(states.map((state, i) => [`n${i + 1}`, nodeOf(state)]));
  return new Moment({nodes, messages: {}, network: {cut: []}, seq: 0}, lens, 0, i18n, {range: () => []});
}

/** What stands under the second entry, which n1 leads with and n2 has too. */
function under(term, commitIndex = 0) {
  const moment = momentOf(server([1, term], {role: 'leader'}), server([1, term], {commitIndex}), server([1]));
  const {columns, remark} = lens.board(moment, {about: {index: 2, leader: 'n1'}});
  return [columns[1].foot?.text, remark.isKey ? undefined : remark.text];
}

test('copies are counted only for an entry of the leader’s own term', () => {
  assert.deepEqual(under(4), ['board.raft.copies', undefined]);
  assert.deepEqual(under(2), [undefined, 'board.raft.copies.old']);
});

test('an entry that is committed has neither count nor warning, though the leader does not know it yet', () => {
  assert.deepEqual(under(2, 2), [undefined, undefined]);
});

test('a server is a member while a leader counts it, even if another has been forced to go on alone', () => {
  const all = {configuration: {voters: ['n1', 'n2', 'n3']}};
  const forced = server([], {role: 'leader', currentTerm: 5, configuration: {voters: ['n3']}});
  const isOutside = role => lens.isOutsider('n1', [server([], all), server([], {...all, role}), forced]);
  assert.deepEqual(['leader', 'follower'].map(isOutside), [false, true]);
});

test('a server whose disk is gone has dropped nothing', () => {
  const moment = momentOf(server([], {status: 'crashed'}), server([1]));
  moment.start = momentOf(server([1, 2]), server([1, 2]));
  const notes = lens.board(moment, null).rows.map(({note}) => note?.text);
  assert.deepEqual(notes, [undefined, 'stage.board.dropped']);
});
