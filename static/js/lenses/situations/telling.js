/** How a lens names a situation. */

/** @typedef {import('../../types.js').Told} Told */

/** How much is at stake: nothing new, work in progress, a turn of events, trouble. */
export const CALM = 0,
  WORK = 1,
  TURN = 2,
  TROUBLE = 3;

/**
 * It is the same situation as long as its key and `about` are the same, though its numbers go on counting.
 * @param {string} key `situation.KEY` in the catalogues @param {Record<string, any>} params @param {number} weight
 * @param {...any} about @returns {Told}
 */
export const tell = (key, params, weight, ...about) => ({
  key: `situation.${key}`,
  params,
  weight,
  about: [key, ...about].join(' '),
});

/** Makes two texts one situation: whoever reads the first goes on reading when the other takes its place.
 * @param {string} about @param {Told} told @returns {Told} */
export const tellOn = (about, told) => ({...told, about});

/** A situation in which no write can succeed. @param {Told} told @returns {Told} */
export const stuckIn = told => ({...told, isStuck: true});

/** That some clients are cut off from the servers that still work, or null.
 * @param {import('../shared/scene.js').Scene} scene @param {string[]} servers @param {number} [need] how many of them a client must hear
 * @returns {Told|null} */
export function cutOffClients(scene, servers, need = 1) {
  const clients = scene.clients.filter(id => servers.filter(server => scene.talk(id, server)).length < need);
  if (!clients.length) return null;
  return {...tell('unserved', {clients}, TURN, clients.join()), isImpaired: true, unserved: clients};
}

/** Marks what a situation is about, for a story that selects by that. @param {string} topic @param {Told} told @returns {Told} */
export const withTopic = (topic, told) => ({...told, topic});

/** A situation with which an operation has ended. @param {Told} told @returns {Told} */
export const result = told => ({...told, isResult: true});

/** Returns the sentence with a tally (`slots`) of the nodes that are still available for a quorum. If the label is
 * `majority`, the picture draws a band around them.
 * @template {object} T @param {T} sentence @param {string} label the kind of quorum @param {number} need
 * @param {string[]} left the available nodes @param {string} [node] the node at which the tally is shown */
export function withSlots(sentence, label, need, left, node = left[0]) {
  /** @type {[string, number][]} */ const names = [...new Set([node, ...left])].map(id => [id, 0]);
  return {...sentence, slots: {label: `beat.slots.${label}`, node, need, names}};
}

/** The nodes that do not run, or are outside the largest group in which all hear each other. @param {import('../shared/scene.js').Scene} scene */
export function absent(scene) {
  const joinIfHeard = (/** @type {string[]} */ group, /** @type {string} */ id) =>
    !group.includes(id) && group.every(other => scene.talk(id, other)) ? group.concat(id) : group;
  const groups = scene.cut.size ? scene.up.map(id => scene.up.reduce(joinIfHeard, [id])) : [scene.up];
  const largest = groups.reduce((most, group) => (group.length > most.length ? group : most), []);
  return scene.members.filter(id => !largest.includes(id));
}

/**
 * While nothing is under way: what no longer works, and otherwise what the protocol says.
 * @param {import('../shared/scene.js').Scene} scene @param {Told} told
 */
export function atRest(scene, told) {
  const {members, up, lens} = scene;
  if (!up.length) return tell('rest.none', {}, CALM);
  if (lens.limits) return lens.limits(scene) ?? told;
  const down = members.filter(id => !up.includes(id));
  if (down.length) return tell('rest.down', {nodes: down}, CALM, down.join());
  const apart = absent(scene);
  return apart.length ? tell('rest.cut', {nodes: apart}, CALM, apart.join()) : told;
}
