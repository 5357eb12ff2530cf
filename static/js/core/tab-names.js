/** Reads the `show` of a room's address, in which people also write the names that they see on the tabs. */

/** The service that has a second picture, `tree` (figure/tree). */
export const WITH_TREE = 'zookeeper';

const TREE_TAB = 'znodes';
/** The service behind each tab that has another name. @type {Map<string, string>} */
const SERVICE_OF_TAB = new Map([
  ['zab', WITH_TREE],
  [TREE_TAB, WITH_TREE],
  ['nwr', 'quorum'],
  ['pow', 'proof-of-work'],
  ['generals', 'byzantine-generals'],
  ['mutual-exclusion', 'ricart-agrawala'],
]);

/** Without regard to case, and with a hyphen for a space. @param {string} name */
const plain = name => name.trim().toLowerCase().replaceAll(' ', '-');

/** @param {string[]} asked the names in an address */
export const asksForTree = asked => asked.length === 1 && plain(asked[0]) === TREE_TAB;

/** The service that a name means, if the room runs it. A service's own name comes before that of a tab.
 * @param {string} name @param {string[]} services those of the room */
export function serviceCalled(name, services) {
  const named = (/** @type {string|undefined} */ wanted) => services.find(service => plain(service) === wanted);
  return named(plain(name)) ?? named(SERVICE_OF_TAB.get(plain(name)));
}
