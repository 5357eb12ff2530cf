/** What others can subscribe to. @template [T=void] */
export class Emitter {
  /** @type {Set<(what: T) => void>} */
  listeners = new Set();

  /** @param {(what: T) => void} fn @returns {() => void} what ends the subscription */
  subscribe(fn) {
    this.listeners.add(fn);
    return () => this.listeners.delete(fn);
  }

  /** @param {T} what */
  notify(what) {
    for (const fn of this.listeners) fn(what);
  }
}
