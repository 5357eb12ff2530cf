/** The things of which one can ask why: a crown, an entry of a log, and a lock. figure/story/why.js tells their stories. */

import {entryAt} from '../boards/logs.js';

/** @import {Cell, Fields} from '../../../types.js' */
/** @import {Scene} from '../scene.js' */
/**
 * @typedef {object} Thing
 * @property {'crown'|'entry'|'lock'} kind
 * @property {Fields} params of its question, `why.KIND`, and of its answer
 * @property {(scene: Scene) => boolean} isThere false before it was made, and true from then until now
 * @property {string} answer the key of the last sentence, where the protocol's story does not come to its end
 */

/** What a node has now. @param {Scene} scene @param {string} node @param {number} [position] in its log; the last by default
 * @returns {Thing[]} */
export const thingsOf = (scene, node, position) =>
  scene.members.includes(node) ? [entry(scene, node, position), crown(scene, node), lock(scene, node)].flat() : [];

/** @param {Scene} scene @param {string} node @returns {Thing[]} */
function crown(scene, node) {
  const {lens} = scene;
  const era = lens.era(scene.state(node));
  const isThere = (/** @type {Scene} */ at) =>
    lens.standing(at.state(node)) === 'leads' && lens.era(at.state(node)) === era;
  return era && scene.up.includes(node) && isThere(scene) ? [{kind: 'crown', params: {node}, isThere, answer: ''}] : [];
}

/** @param {Scene} scene @param {string} node @param {number} [position] @returns {Thing[]} */
function entry(scene, node, position) {
  const {lens} = scene;
  const cell = entryAt(scene, node, position);
  if (!cell?.label) return [];
  const isSame = (/** @type {Cell} */ {name, index, era, label}) =>
    (name ?? index) === (cell.name ?? cell.index) && era === cell.era && label === cell.label;
  const has = (/** @type {Fields} */ s) => (lens.entries(s) ?? []).some((one, i) => isSame(lens.cell(one, i, s)));
  const answer = cell.label === '∅' ? 'no-op' : cell.committed ? 'committed' : 'open';
  const isThere = (/** @type {Scene} */ at) => at.members.some(id => has(at.state(id)));
  return [{kind: 'entry', params: {node, entry: cell.label}, isThere, answer: `why.entry.${answer}`}];
}

/** @param {Scene} scene @param {string} node @returns {Thing[]} */
function lock(scene, node) {
  const {locks = {}, inDoubt = []} = scene.state(node);
  const txn = Object.values(locks).find(one => inDoubt.includes(one));
  const isThere = (/** @type {Scene} */ at) => at.state(node).log?.some((/** @type {Fields} */ r) => r.txn === txn);
  return txn ? [{kind: 'lock', params: {node}, isThere, answer: 'why.lock.kept'}] : [];
}
