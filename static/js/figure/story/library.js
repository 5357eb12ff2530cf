/** The shipped stories and conclusions that a page has loaded. A tab of the live room loads its own. Any other lens may be a
 * custom one, which can ask for any of them, so it loads all. */

/** @typedef {{stories: object, conclusions: object}} Shipped */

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

/** @param {string} service @returns {Shipped|undefined} undefined until they are loaded */
export const shippedFor = service => all ?? loaded.get(service);

/** @param {Shipped} shipped those of all protocols */
export function handToAll(shipped) {
  all = shipped;
}

/** @param {string[]} services */
export const loadShipped = services => Promise.all(services.filter(name => !shippedFor(name)).map(load));

/** @param {string} service */
async function load(service) {
  const file = FILES.get(service);
  if (file) loaded.set(service, await import(`../../lenses/shipped/${file}.js`));
  else await import('./whole-library.js');
}
