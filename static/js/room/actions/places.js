/** Which invitation stands where: each kind has its place, whatever is going on. */

/** @import {Invitation, Invitations} from '../../types.js' */

/** Invitations of one kind take over from each other. @param {string} name @param {Invitations} all */
export function kindOf(name, {ask}) {
  if (name.startsWith('crash-')) return 'crash';
  if (name === 'heal') return 'cut';
  return name === 'still' ? ask.name : name;
}

/** The key of its words. The request keeps its own while something is broken. @param {string} name @param {Invitations} all */
export const labelOf = (name, {ask}) => `invitation.${name === 'still' ? ask.name : name}`;

/** Each goes where its kind stands while all is well, and the others fill the places that are left, in their order.
 * @param {Invitation[]} list @param {Invitations} all @param {boolean} isPair side by side, the request comes first
 * @returns {Invitation[]} */
export function inPlaces(list, all, isPair) {
  const calm = all.calm.map(({name}) => kindOf(name, all));
  const kinds = isPair ? ['race', ...calm.filter(kind => kind !== all.ask.name)] : calm;
  const homes = list.map((_, i) => kinds[i]);
  const placed = homes.map((home, i) =>
    homes.indexOf(home) === i ? list.find(({name}) => kindOf(name, all) === home) : undefined,
  );
  const others = list.filter(one => !placed.includes(one));
  return placed.map(one => one ?? /** @type {Invitation} */ (others.shift()));
}
