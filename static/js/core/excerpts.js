/** The latest events of a service that is silent between requests. In an old room, they lie far back or beyond its history,
 * so the server keeps them apart (app/sim/excerpts.py). */

import {decodeEvent} from './reduce.js';

/** @import {Event as TraceEvent} from '../types.js' */
/** All events of a service and its clients after the event `since`, up to `until`.
 * @typedef {{branch: string, sides: string[], since: number, until: number, events: TraceEvent[]}} Excerpt */

export const SERVICES = ['2pc', '3pc', 'paxos', 'quorum', 'saga', 'tcc'];
const MAX_EVENTS = 4000;
const RETRY_MS = 5000;

export class Excerpts {
  /** By service. @type {Map<string, Excerpt>} */ known = new Map();
  /** The wall time of the latest request, by branch and service. @type {Map<string, number>} */ asked = new Map();

  /** @param {import('./store.js').Store} store */
  constructor(store) {
    this.store = store;
  }

  /** The service's events up to `seq`, or null if the excerpt does not get there. @param {string} service @param {number} seq */
  before(service, seq) {
    const excerpt = this.current(service);
    if (!excerpt || seq <= excerpt.since || seq > excerpt.until) return null;
    return {since: excerpt.since, events: excerpt.events.filter(event => event.seq <= seq)};
  }

  /** Fetches an excerpt that gets to event `seq`. @param {{service: string, client: string}} lens @param {number} seq */
  async need({service, client}, seq) {
    const {store, asked} = this;
    const {branch} = store;
    const key = `${branch} ${service}`;
    const isKnown = seq <= (this.current(service)?.until ?? 0);
    if (isKnown || !branch || !SERVICES.includes(service) || Date.now() < (asked.get(key) ?? 0) + RETRY_MS) return;
    asked.set(key, Date.now());
    const found = await store.fetchJson(`${store.branchUrl(branch)}/excerpt?service=${service}`).catch(() => null);
    if (found?.branch !== store.branch) return;
    this.known.set(service, {...found, sides: [service, client], events: found.events.map(decodeEvent)});
    store.notify('history');
  }

  /** A new branch keeps what it shares with its parent, so that its board has no gap meanwhile.
   * @param {import('../types.js').Branch} [born] */
  inherit(born) {
    for (const [service, excerpt] of this.known) {
      const until = Math.min(excerpt.until, born?.forkSeq ?? 0);
      const events = excerpt.events.filter(({seq}) => seq <= until);
      if (born?.parent === excerpt.branch && until > excerpt.since)
        this.known.set(service, {...excerpt, branch: born.id, until, events});
      else this.known.delete(service);
    }
  }

  /** The excerpt of the branch that is shown, with the events that have come since. @param {string} service */
  current(service) {
    const {branch, history} = this.store;
    const excerpt = this.known.get(service);
    if (excerpt?.branch !== branch) return null;
    for (const event of history.range(excerpt.until + 1, history.head)) {
      if (event.seq !== excerpt.until + 1) break;
      if (excerpt.sides.includes(event.service)) excerpt.events.push(event);
      excerpt.until = event.seq;
    }
    excerpt.since = excerpt.events.splice(0, excerpt.events.length - MAX_EVENTS).at(-1)?.seq ?? excerpt.since;
    return excerpt;
  }
}
