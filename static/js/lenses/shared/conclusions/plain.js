/** When reasoning about crashes and the sides of a partition is sound. */

import {withoutObservers} from '../leaders/situations.js';
import {Scene} from '../scene.js';
import {silencedBy} from '../unheard.js';

/** Whether the servers follow the protocol unless they have crashed, and no link is cut in one direction only.
 * @param {Scene} scene */
export function isOrdinary({view: {network, nodes}, members, lens, cut}) {
  const isOneWay = network.cut.some(([a, b]) => !cut.has(`${b} ${a}`) || !members.includes(a));
  const isOdd = Object.values(nodes).some(it => it.status === 'paused' || it.byzantine || it.clock !== 1);
  return !isOneWay && !isOdd && !network.manual && !lens.described.mutant;
}

/** Whether all that is wrong is crashes and a clean partition of the servers, so that reasoning about sides is sound.
 * @param {Scene} scene @param {string[]} [rules] standing rules that the caller reasons about
 * @param {number} [harmlessUs] a link that is no slower than this changes no outcome */
export function isPlain(scene, rules = [], harmlessUs = 0) {
  const {sides, view} = scene;
  const isSlow = view.network.slow?.some(([, , us]) => us > harmlessUs);
  const isKnown = (/** @type {string} */ rule) => rules.includes(rule) || scene.unheard.includes(silencedBy(rule));
  return Boolean(sides) && isOrdinary(scene) && !isSlow && view.network.rules.every(isKnown);
}

/** Returns the scene with the links to clients restored. Those links do not affect the fate of a write that a server
 * already has. @param {Scene} scene */
export function withClientsConnected({view, lens, members}) {
  const cut = view.network.cut.filter(link => link.every(id => members.includes(id)));
  return new Scene({...view, network: {...view.network, cut}}, lens);
}

/** The service's messages in flight, of these types. @param {Scene} scene @param {...string} types */
export const inFlight = ({flying}, ...types) => flying.filter(m => types.includes(m.type));

/** Whether a machine is set to crash at its next write to disk. @param {Scene} scene */
export const trapped = ({view, members}) => members.filter(id => view.nodes[id].trap);

/** Whether every server but ZAB's observers votes, and a write needs a majority of them. @param {Scene} scene */
export function allVote(scene) {
  const {lens} = scene;
  const {acknowledge = 'majority', removeDeadAfter} = lens.described.options;
  const states = scene.up.map(id => scene.state(id));
  const isWhole = withoutObservers(scene).every(id => lens.isVoter?.(id, states) ?? true);
  const isJoint = states.some(s => s.configuration?.oldVoters?.length); // the old voters need a majority too
  return isWhole && !isJoint && acknowledge === 'majority' && !removeDeadAfter;
}
