/** The shipped stories and conclusions that a page has loaded. A tab of the live room loads its own. Any other lens may be a
 * custom one, which can ask for any of them, so it loads all. The comparison of two sides comes with the second. */

/** @typedef {{stories: object, conclusions: object}} Shipped */
/** @typedef {typeof import('./comparison.js').compare} Compare */

/** The file in lenses/shipped that has all that a service's lens asks for. */
const FILES = new Map([
  ['raft', 'leaders'],
  ['multi-paxos', 'leaders'],
  ['zab', 'zab'],
  ['zookeeper', 'zab'],
  ['paxos', 'paxos'],
  ['2pc', 'commit'],
  ['3pc', 'commit'],
  ['quorum', 'quorum'],
]);

/** @type {Map<string, Shipped>} by service */ const loaded = new Map();
/** @type {Shipped|undefined} */ let all;
/** @type {Compare|undefined} */ let compare;

/** @param {string} service @returns {Shipped|undefined} undefined until they are loaded */
export const shippedFor = service => all ?? loaded.get(service);

/** Undefined until it is loaded. @param {Parameters<Compare>} given */
export const comparisonOf = (...given) => compare?.(...given);

/** @param {Shipped} shipped those of all protocols @param {Compare} comparison */
export function handToAll(shipped, comparison) {
  [all, compare] = [shipped, comparison];
}

/** @param {string[]} services those that are shown together */
export async function loadShipped(services) {
  const comparison = services.length > 1 && !compare && import('./comparison.js').then(m => (compare = m.compare));
  await Promise.all([comparison, ...services.filter(name => !shippedFor(name)).map(load)]);
}

/** @param {string} service */
async function load(service) {
  const file = FILES.get(service) ?? 'all';
  loaded.set(service, await import(`../../lenses/shipped/${file}.js`));
}
