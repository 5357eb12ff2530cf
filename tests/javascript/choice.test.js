/** Which of the three pictures a page gets. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {choosePicture} from '../../static/js/figure/choice.js';

const RAFT = {hasShelves: true, hasLogs: true, servers: 5, wantsDetails: false};

for (const [picture, occasion] of [
  ['ring', {}],
  ['ring', {pointers: [[]]}],
  ['ring', {pointers: [['n1 at 1', 'column 1'], ['n2 at 9']]}],
  ['lined', {pointers: [['n1 at 1', 'column 2'], ['n2 at 3']]}],
  ['lined', {pointers: [['n1 at 1', 'column 4']]}],
  ['lined', {pointers: [[], ['commit line']]}],
  ['lined', {pointers: []}],
  ['ring', {pointers: [], hasLogs: false}],
  ['lined', {wantsLines: true}],
  ['ring', {pointers: [], wantsLines: false}],
  ['ring', {clients: 4, pointers: [[]]}],
  ['details', {clients: 5, pointers: [[]]}],
  ['ring', {clients: 5}],
  ['details', {servers: 8}],
  ['details', {hasShelves: false}],
  ['details', {wantsDetails: true, wantsLines: true}],
])
  test(`${JSON.stringify(occasion)} gets ${picture}`, () =>
    assert.equal(choosePicture({...RAFT, ...occasion}), picture));
