/** A button that causes an election waits until one timer is well ahead. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {hasHeadStart} from '../../static/js/room/actions/head-start.js';

const LENS = {service: 'raft', era: s => s.era};

/** n1 leads. `ends` are the timers of the others, in µs. */
function isReady({ends, flying = [], eras = {}, electors = Object.keys(ends), members = ['n1', 'n2', 'n3', 'n4']}) {
  const timers = id => (ends[id] ? {election: [0, ends[id]]} : {});
  const now = {view: {messages: {...flying}}, members, leader: 'n1', timers, state: id => ({era: eras[id] ?? 2})};
  return hasHeadStart(now, LENS, electors);
}

const CLOSE = {n2: 290_000, n3: 175_000, n4: 150_000};
const APART = {...CLOSE, n3: 175_001};
const heartbeat = {service: 'raft', src: 'n1', dst: 'n2'};

for (const [name, cluster, expected] of [
  ['the second timer runs out as the request arrives', {ends: CLOSE}, false],
  ['it runs out later', {ends: APART}, true],
  ['a heartbeat will draw a timer anew', {ends: APART, flying: [heartbeat]}, false],
  ['a reply is in flight', {ends: APART, flying: [{...heartbeat, src: 'n2', dst: 'n1'}]}, true],
  ['another service has a heartbeat in flight', {ends: APART, flying: [{...heartbeat, service: 'zab'}]}, true],
  ['the first has missed an election', {ends: APART, eras: {n4: 1}}, false],
  ['another has missed it', {ends: APART, eras: {n3: 1}}, true],
  ['a close rival will be cut off', {ends: CLOSE, electors: ['n2', 'n4'], members: ['n1', 'n2', 'n3']}, true],
  ['an election has begun', {ends: CLOSE, eras: {n2: 3}}, true],
  ['no majority will be left', {ends: CLOSE, electors: ['n3', 'n4']}, true],
  ['there are no election timers', {ends: {}, electors: ['n2', 'n3', 'n4']}, true],
])
  test(name, () => assert.equal(isReady(cluster), expected));
