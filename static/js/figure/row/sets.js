/** The sets of replicas that can be the first to answer a request, and those that a repair can fill. */

import {includes} from '../../lenses/quorum/versions.js';

/** @import {Facts} from './facts.js' */
/** @import {Version} from '../../lenses/quorum/versions.js' */
/** @import {Scene} from '../../lenses/shared/scene.js' */

/** @param {string[]} ids @param {number} size @returns {string[][]} */
function subsets(ids, size) {
  if (!size) return [[]];
  return ids.flatMap((id, i) => subsets(ids.slice(i + 1), size - 1).map(rest => [id, ...rest]));
}

/** The mean of their places in the row. @param {Scene} scene @param {string[]} ids */
export const middleOf = ({members}, ids) => ids.reduce((sum, id) => sum + members.indexOf(id), 0) / (ids.length || 1);

/** Every set of that size, from left to right. @param {Scene} scene @param {string[]} replicas @param {number} size */
export const allSets = (scene, replicas, size) =>
  subsets(replicas, size).sort((a, b) => middleOf(scene, a) - middleOf(scene, b));

/** @param {Scene} scene @param {string[]} ids @param {number} at */
const nearestFirst = ({members}, ids, at) =>
  [...ids].sort((a, b) => Math.abs(members.indexOf(a) - at) - Math.abs(members.indexOf(b) - at));

/** A coordinator counts its own copy first, so it belongs to the set. There is none if crashes or cuts divide the set.
 * @param {Scene} scene @param {string[]} ids */
export const coordinatorOf = (scene, ids) =>
  nearestFirst(scene, ids, middleOf(scene, ids)).find(id => scene.reach(id, ids).length === ids.length);

/** The running replica that is nearest to a place, and the nearest that it reaches. They may be too few.
 * @param {Scene} scene @param {string[]} replicas @param {number} size @param {number} at */
export function nearestSet(scene, replicas, size, at) {
  const running = nearestFirst(scene, replicas, at).filter(id => scene.up.includes(id));
  const chosen = scene.reach(running[0], running).slice(0, size);
  return replicas.filter(id => chosen.includes(id));
}

/** The coordinator through which a read of all replicas fills the most of them, or undefined if it would fill none. A replica
 * does not count if what it lacks is already on its way. @param {Facts} facts */
export function widestRepair(facts) {
  const {scene, replicas, options, settings} = facts;
  const copies = scene.flying.filter(({type, fields}) => type === 'StoreRequest' && fields.key === settings.key);
  /** @type {(id: string) => Version[]} */
  const expected = id => [...facts.versionsAt(id), ...copies.flatMap(m => (m.dst === id ? m.fields.versions : []))];
  const repairs = replicas
    .filter(id => scene.up.includes(id))
    .map(server => {
      const reached = scene.reach(server, replicas);
      const found = reached.flatMap(id => facts.versionsAt(id));
      return {server, lacking: reached.filter(id => found.some(it => !includes(options, expected(id), it)))};
    });
  return repairs.filter(({lacking}) => lacking.length).sort((a, b) => b.lacking.length - a.lacking.length)[0];
}
