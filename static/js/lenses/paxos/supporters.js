/** Reads from the acceptors' states whether a majority's promises or acceptances still hold in Paxos. */

import {compare, decreeOf} from '../shared/ballot-order.js';

/** @import {Scene} from '../shared/scene.js' */

/** A promise counts until the acceptor promises a higher ballot, or the proposer crashes or begins another ballot.
 * @param {Scene} scene @param {string} proposer @param {string[]} ids */
function promising(scene, proposer, ids) {
  const {promises = {}, ballot} = scene.state(proposer);
  if (scene.view.nodes[proposer].status === 'crashed') return [];
  return ids.filter(id => id in promises && compare(scene.state(id).promised, ballot) <= 0);
}

/** An acceptance counts while the acceptor holds the proposer's value, also under a higher ballot of the same instance.
 * @param {Scene} scene @param {string} proposer @param {string[]} ids */
function accepting(scene, proposer, ids) {
  const all = scene.members.flatMap(id => scene.state(id).accepted ?? []);
  const own = all.sort((a, b) => compare(a.ballot, b.ballot)).findLast(({ballot}) => ballot.node === proposer);
  if (!own || scene.members.some(id => decreeOf(scene.state(id).promised) > decreeOf(own.ballot))) return [];
  return ids.filter(id => {
    const {accepted} = scene.state(id);
    return accepted?.value === own.value && compare(accepted.ballot, own.ballot) >= 0;
  });
}

/** @type {NonNullable<import('../../types.js').Lens['supporters']>} */
export const supporters = (scene, {label, node, members}) =>
  (label === 'beat.slots.promises' ? promising : accepting)(scene, node, members);
