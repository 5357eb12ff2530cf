/** The parts of a board that only some protocols draw, as far as a page has loaded them. They come with a lens. A custom lens
 * can ask for any of them, so it loads all. */

/** @typedef {typeof import('./lanes.js') & typeof import('./trays.js') & typeof import('./threads.js')
 *   & typeof import('./replicas.js')} Painters */

export const painters = /** @type {Painters} */ ({});

const lanes = () => import('./lanes.js');
const trays = () => import('./trays.js');
const threads = () => import('./threads.js');
const replicas = () => import('./replicas.js');

/** What the board of a service needs. @type {Map<string, (() => Promise<Partial<Painters>>)[]>} */
const NEEDED = new Map(
  Object.entries({
    raft: [],
    zab: [],
    zookeeper: [],
    'multi-paxos': [threads],
    paxos: [threads],
    '2pc': [lanes, trays],
    '3pc': [lanes, trays],
    quorum: [replicas],
  }),
);

/** @param {string} service */
export async function loadPainters(service) {
  const needed = NEEDED.get(service) ?? [lanes, trays, threads, replicas];
  Object.assign(painters, ...(await Promise.all(needed.map(load => load()))));
}
