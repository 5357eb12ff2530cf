/** Marks whose command has become needless, because another driver was first. One of them would get all the others refused. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {withoutOvertaken} from '../../static/js/room/hands/marks.js';

const NODES = {n1: {status: 'up'}, n2: {status: 'crashed'}};

/** What is left of marks with one command each, where n1 is up, n2 is down, and the network has these faults. */
function left(commands, faults = {}) {
  const view = {nodes: NODES, network: {cut: [], groups: [], rules: [], ...faults}};
  const marks = commands.map(command => ({commands: [command]}));
  return withoutOvertaken(marks, view).map(mark => mark.commands[0]);
}

test('a node is not crashed or restarted twice', () => {
  assert.deepEqual(left(['crash n2', 'restart n1', 'crash n1']), ['crash n1']);
});

test('a command stays if an earlier mark makes it possible', () => {
  for (const commands of [
    ['restart n2', 'crash n2'],
    ['partition n1 | n2', 'heal'],
  ])
    assert.deepEqual(left(commands), commands);
});

test('an intact network is not healed, also beside marks on nodes, messages and timers', () => {
  for (const others of [[], ['crash n1'], ['drop #3'], ['timeout n1 election']])
    assert.deepEqual(left([...others, 'heal']), others);
});

test('each kind of fault is healed', () => {
  for (const faults of [{cut: [['n1', 'n2']]}, {groups: [['n1'], ['n2']]}, {rules: [{}]}])
    assert.deepEqual(left(['heal'], faults), ['heal']);
});
