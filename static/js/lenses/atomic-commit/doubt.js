/** Predictions for 2PC once a participant is in doubt: whether it can still learn the decision. */

import {inFlight} from '../shared/conclusions/plain.js';
import {yesOrNo} from '../shared/predictions/cluster.js';
import {doubting} from '../shared/transactions/situations.js';

/** @import {Scene} from '../shared/scene.js' */

/** Everybody whose knowledge can come to a participant: it asks the coordinator, or with cooperative termination all
 * others, who ask on. @param {Scene} scene @param {string} node @param {string} coordinator */
function informantsOf(scene, node, coordinator) {
  if (!scene.lens.described.options.cooperative) return scene.reach(node, [node, coordinator]);
  const found = new Set([node]);
  for (const id of found) for (const other of scene.reach(id)) found.add(other);
  return [...found];
}

/** Whether a standing rule could drop or hold a message of a server that runs. @param {Scene} scene */
const isHindered = ({view, members, up}) =>
  view.network.rules.some(rule => !members.some(id => !up.includes(id) && rule.includes(` ${id} -> `)));

/** The transaction about which running participants are in doubt, if it is only one and no operator has decided it.
 * @param {Scene} scene @returns {string} */
export function doubtedIn(scene) {
  const [txn = '', ...others] = new Set(scene.up.flatMap(id => scene.state(id).inDoubt ?? []));
  const isByHand = scene.up.some(id => scene.state(id).log.some((/** @type {any} */ r) => r.byHand && r.txn === txn));
  return others.length || isByHand ? '' : txn;
}

/** It asks about the participant that is worst off. @param {Scene} scene @param {string} coordinator @param {string} txn */
export function whetherItLearns(scene, coordinator, txn) {
  const doubters = doubting(scene, txn);
  const sourceOf = (/** @type {string} */ id) => {
    const knowing = informantsOf(scene, id, coordinator).filter(other => !doubters.includes(other));
    return knowing.includes(coordinator) ? coordinator : knowing[0];
  };
  const node = doubters.find(id => !sourceOf(id)) ?? doubters[0];
  const [source, {cooperative}] = [sourceOf(node), scene.lens.described.options];
  const key = cooperative ? 'consults' : 'learns';
  if (inFlight(scene, 'Prepare').length) return null;
  if (!source && inFlight(scene, 'Commit', 'Abort').length) return null;
  const couldHelp = (/** @type {string} */ id) => !doubters.includes(id) || scene.reach(id).includes(coordinator);
  const rule = scene.reach(node).some(couldHelp) ? [{key: 'asks-coordinator', params: {}}] : []; // no picture shows it
  if (!source) return {...yesOrNo(key, false, {node, coordinator}), circumstances: rule};
  const reason = source === coordinator ? 'coordinator' : scene.state(source).states[txn] ? 'peer' : 'unvoted';
  return isHindered(scene) ? null : yesOrNo(key, true, {node, source}, `learns.${reason}`);
}
