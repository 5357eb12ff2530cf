/** The shipped stories, conclusions and predictions that a page has loaded. The comparison of two sides comes with the second. */

import {partsOf} from '../lens-parts.js';

/** @typedef {typeof import('../../lenses/shipped/later.js')} Shipped by protocol */
/** @typedef {'story'|'conclusions'|'prediction'} Member */
/** What a member of a lens is handed: that member of each protocol.
 * @template {Member} M @typedef {{[P in keyof Shipped]: Shipped[P] extends Record<M, infer It> ? It : undefined}} Handed */
/** @typedef {typeof import('./comparison.js').compare} Compare */

/** @type {Map<string, Partial<Shipped>>} by service */ const loaded = new Map();
/** @type {Shipped|undefined} */ let all;
/** @type {Compare|undefined} */ let compare;

/** What this member of a service's lens is handed. Undefined until it is loaded. @param {string} service @param {Member} member */
export function shippedFor(service, member) {
  /** @type {[string, Partial<Record<Member, unknown>>][]} */
  const protocols = Object.entries(all ?? loaded.get(service) ?? {});
  return protocols.length ? Object.fromEntries(protocols.map(([name, it]) => [name, it[member]])) : undefined;
}

/** Undefined until it is loaded. @param {Parameters<Compare>} given */
export const comparisonOf = (...given) => compare?.(...given);

/** @param {Shipped} shipped those of all protocols @param {Compare} comparison */
export function handToAll(shipped, comparison) {
  [all, compare] = [shipped, comparison];
}

/** @param {string[]} services those that are shown together */
export async function loadShipped(services) {
  const comparison = services.length > 1 && !compare && import('./comparison.js').then(m => (compare = m.compare));
  await Promise.all([comparison, ...services.filter(name => !all && !loaded.has(name)).map(load)]);
}

/** @param {string} service */
async function load(service) {
  loaded.set(service, await import(`../../lenses/${partsOf(service).folder}/later.js`));
}
