/** What can be going on where one at a time may enter, the most urgent first. */

import {CALM, TROUBLE, TURN, WORK, absent, atRest, stuckIn, tell, tellOn} from '../situations/telling.js';

/** @param {import('../shared/scene.js').Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const nodes = scene.members.map(id => ({id, s: scene.state(id)}));
  const inside = nodes.find(({s}) => s.inside);
  const waiting = nodes.filter(({s}) => s.number && !s.inside).sort((a, b) => a.s.number - b.s.number); // of one number, in the cluster's order
  const [first] = waiting;
  if (inside) {
    const params = {node: inside.id, nodes: waiting.map(({id}) => id)};
    return tellOn(`mutex ${inside.id}`, tell(first ? 'mutex.line' : 'mutex.inside', params, first ? TURN : WORK));
  }
  if (!first) return atRest(scene, tell('mutex.idle', {}, CALM));
  const {id: node, s} = first;
  const of = scene.members.length - 1;
  const silent = scene.members.filter(id => id !== node && !scene.reach(node).includes(id) && !s.replies.includes(id));
  if (silent.length) return tell('mutex.silent', {node, nodes: silent}, TROUBLE, node);
  return (
    lostPermission(scene) ??
    tell('mutex.asks', {node, number: s.number, have: s.replies.length, of}, WORK, node, s.number)
  );
}

/** @param {import('../shared/scene.js').Scene} scene */
export function limits(scene) {
  const nodes = absent(scene);
  const canEnter = scene.up.some(id => scene.reach(id).length === scene.members.length);
  if (canEnter && nodes.length) return {...tell('rest.cut', {nodes}, CALM, nodes.join()), isImpaired: true};
  return nodes.length ? stuckIn(tell('mutex.without', {nodes}, CALM, nodes.join())) : lostPermission(scene);
}

/** A node waits for a reply that nobody is going to send, or null. Requests with later timestamps wait behind its own.
 * @param {import('../shared/scene.js').Scene} scene */
export function lostPermission(scene) {
  for (const node of scene.up) {
    const {number, replies} = scene.state(node);
    const isLost = (/** @type {string} */ id) =>
      !replies.includes(id) &&
      !(node in scene.state(id).deferred) &&
      !scene.flying.some(({src, dst}) => [src, dst].includes(node) && [src, dst].includes(id));
    const other = number && scene.reach(node).find(id => id !== node && isLost(id));
    const {members} = scene;
    const canOvertake = (/** @type {string} */ id, /** @type {number} */ i) =>
      scene.state(id).highest + (i < members.indexOf(node) ? 0 : 1) < number;
    if (other) return {...tell('mutex.lost', {node, other}, TROUBLE, node), isStuck: !members.some(canOvertake)};
  }
  return null;
}
