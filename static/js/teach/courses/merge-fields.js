/** A form may have been open for hours. Saving it must not undo what another window has stored meanwhile. */

import {Unreadable} from '../../core/unreadable.js';

/** @param {unknown} a @param {unknown} b */
const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** The fields to save: those that were changed in this form, and the others as they are stored now. If both have changed a
 * field, this throws, and notes that in `seen`: saving again then replaces it.
 * @template {Record<string, any>} T @param {T} seen when the form was opened @param {T} typed @param {T} stored @returns {T} */
export function mergeFields(seen, typed, stored) {
  const changed = Object.keys(typed).filter(name => !isSame(typed[name], seen[name]));
  const contested = changed.filter(name => !isSame(stored[name], seen[name]) && !isSame(stored[name], typed[name]));
  for (const name of contested) Object.assign(seen, {[name]: stored[name]});
  if (contested.length) throw new Unreadable('teach-changed', {});
  return {...stored, ...Object.fromEntries(changed.map(name => [name, typed[name]]))};
}

/** The same for a list of names, which cannot conflict. @template T @param {T[]} seen @param {T[]} typed @param {T[]} stored */
export function mergeNames(seen, typed, stored) {
  if (isSame(seen, typed)) return stored;
  const isRemoved = (/** @type {T} */ name) => seen.includes(name) && !(typed.includes(name) && stored.includes(name));
  return [...new Set([...typed, ...stored])].filter(name => !isRemoved(name));
}
