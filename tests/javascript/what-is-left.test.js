/** After a fault, slots show who is left of the quorum that the sentence speaks of. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {limits as ofPaxos} from '../../static/js/lenses/paxos/situations.js';
import {limits as ofQuorums} from '../../static/js/lenses/quorum/situations.js';
import {Scene} from '../../static/js/lenses/shared/scene.js';
import {limits as ofTransfers} from '../../static/js/lenses/shared/transactions/situations.js';

const IDS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const lens = {service: 's', described: {}};

/** @param {string[]} down @param {string[]} [apart] cut off from the others */
function sceneOf(down, apart = []) {
  const node = id => ({status: down.includes(id) ? 'crashed' : 'up', services: {s: {state: {}}}});
  const others = IDS.filter(id => !apart.includes(id));
  const cut = apart.flatMap(a => others.flatMap(b => [`${a} ${b}`, `${b} ${a}`])).map(link => link.split(' '));
  const nodes = Object.fromEntries(IDS.map(id => [id, node(id)]));
  return new Scene({nodes, messages: {}, network: {cut, groups: []}}, lens);
}
const filled = ({slots}) => slots && `${slots.names.map(([id]) => id).join(' ')} of ${slots.need}`;

test('a transfer needs every node, and has those that the coordinator reaches', () => {
  assert.equal(filled(ofTransfers(sceneOf(['n3']))), 'n1 n2 n4 n5 of 5');
  assert.equal(filled(ofTransfers(sceneOf([], ['n1', 'n2']))), 'n1 n2 of 5');
});

test('Paxos shows a majority only where there is one', () => {
  assert.equal(filled(ofPaxos(sceneOf([], ['n1', 'n2']))), 'n3 n4 n5 of 3');
  assert.equal(filled(ofPaxos(sceneOf(['n3'], ['n1', 'n2']))), undefined);
});

test('only the replicas of the key count for W and R', () => {
  const left = (down, w) => filled(ofQuorums(sceneOf(down), {n: 3, w, r: 1}, () => IDS));
  assert.equal(left(['n2'], 2), 'n1 n3 of 2');
  assert.equal(left(['n2'], 3), 'n1 n3 of 3');
});
