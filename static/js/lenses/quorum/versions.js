/** What the quorum store's lens and board share: the order of versions, a key's replicas, and the clients' W and R. */

/** @typedef {{node: string, counter: number, at: number}} Stamp */
/** @typedef {{value: string, stamp: Stamp, past: [string, number][], client: string, serial: number, n?: number,
 *   generation?: number}} Version */

/** The order of last-write-wins. @param {Stamp} a @param {Stamp} b */
const later = (a, b) =>
  a.at > b.at || (a.at === b.at && (a.node > b.node || (a.node === b.node && a.counter > b.counter)));

/** @param {[string, number][]} clock @param {Stamp} stamp */
const covers = (clock, stamp) => clock.some(([node, counter]) => node === stamp.node && counter >= stamp.counter);

/** @param {Version[]} have @param {Stamp} stamp */
const includesLatest = (have, stamp) => have.some(v => !later(stamp, v.stamp));

/** @param {Version[]} have @param {Stamp} stamp */
const includesCovered = (have, stamp) =>
  have.some(v => (v.stamp.node === stamp.node && v.stamp.counter >= stamp.counter) || covers(v.past, stamp));

/** protocols/quorum/ring.py says the same. @param {string} key @param {string[]} members */
export function preference(key, members) {
  let hash = 2166136261;
  for (const byte of new TextEncoder().encode(key)) hash = Math.imul(hash ^ byte, 16777619) >>> 0;
  const home = hash % members.length;
  return [...members.slice(home), ...members.slice(0, home)];
}

/** A key's replicas in the order of the servers. @param {{key: string, n: number}} settings @param {string[]} members */
export function replicasInRow({key, n}, members) {
  const replicas = preference(key, members).slice(0, n);
  return members.filter(id => replicas.includes(id));
}

/** Whether these versions have a write, or what replaced it. @param {any} options the store's @param {Version[]} have @param {Version} wanted */
export const includes = (options, have, {stamp}) =>
  (options.versions === 'last-write-wins' ? includesLatest : includesCovered)(have, stamp);

/** Whether one of these versions replaces another. @param {any} options the store's @param {Version[]} others @param {Version} version */
export const replaces = (options, others, {stamp}) =>
  others.some(v => (options.versions === 'last-write-wins' ? later(v.stamp, stamp) : covers(v.past, stamp)));

/** The versions that no other of them replaces, each once, oldest first. @param {any} options the store's @param {Version[]} versions */
export function newestOf(options, versions) {
  const left = versions.filter(it => !replaces(options, versions, it));
  const byStamp = new Map(left.map(it => [`${it.stamp.node} ${it.stamp.counter}`, it]));
  return [...byStamp.values()].sort((a, b) => a.stamp.at - b.stamp.at);
}

/** The vector clock of a version. @param {Version} v @returns {[string, number][]} */
export function clockOf(v) {
  const clock = new Map(v.past);
  clock.set(v.stamp.node, Math.max(v.stamp.counter, clock.get(v.stamp.node) ?? 0));
  return [...clock].filter(([node]) => node).sort();
}

/** A number that is greater than that of each version that this one replaces. @param {Version} v */
export const numberOf = v => v.generation ?? clockOf(v).reduce((sum, [, count]) => sum + count, 0);

/** @param {Version[]} versions */
export const valuesOf = versions => versions.map(v => v.value).join(' | ');

/** A write that was over before a read was asked for, and that the read has missed.
 * @param {any} options the store's @param {any[]} clients their states @param {any} read its outcome */
export function missedBy(options, clients, read) {
  if (read.op !== 'get' || read.outcome !== 'ok') return undefined;
  return clients
    .flatMap(s => s.answers ?? [])
    .filter(w => w.op === 'put' && w.key === read.key && w.outcome === 'ok' && w.answered <= read.asked)
    .sort((a, b) => b.answered - a.answered)
    .find(w =>
      w.versions.some((/** @type {Version} */ v) => v.serial === w.serial && !includes(options, read.versions, v)),
    );
}

/** A value that can be told from all others: no replica has it and no client is writing it. A steady load writes odd ones,
 * and the room's own writes are odd or 2.
 * @param {any[]} servers their states @param {any[]} clients theirs @param {string} key @param {number} from at least 1 */
export function unusedValue(servers, clients, key, from) {
  const stored = servers.flatMap(s => s.store?.[key] ?? []);
  const asked = clients
    .flatMap(({pending, waiting = []}) => [pending ?? {}, ...waiting])
    .map(one => one.command ?? one);
  const used = new Set([...stored, ...asked].map(({value}) => Number(value)));
  let value = 2 * from + 2;
  while (used.has(value)) value += 2;
  return value;
}

/** For how many replicas a write and a read wait: as the first client has been told, or as the store was made.
 * @param {import('../../types.js').View|null} view @param {any} options @returns {{w: number, r: number}} */
export const levelsOf = (view, options) => eachLevels(view, options)[0] ?? {w: options.w, r: options.r};

/** The same for each client. @param {import('../../types.js').View|null} view @param {any} options @returns {{w: number, r: number}[]} */
function eachLevels(view, {w, r}) {
  const sides = Object.values(view?.nodes ?? {}).flatMap(node => (node.client ? Object.values(node.services) : []));
  return sides.filter(({state}) => 'route' in state).map(({state}) => ({w: state.w || w, r: state.r || r}));
}

/** Whether requests wait for as many replicas whoever sends them. @param {import('../../types.js').View} view @param {any} options */
export const isOneForAll = (view, options) => new Set(eachLevels(view, options).map(({w, r}) => `${w} ${r}`)).size < 2;

/** The rule of the network that makes a replica slow. @param {string} id */
export const slowRule = id => `every StoreRequest * -> ${id} on quorum`;
