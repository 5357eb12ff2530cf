/** What the person is looking at: a node, a message, an event, a tab. Views read it and redraw when it changes. */

import {Emitter} from './emitter.js';

/** @typedef {import('../types.js').Chosen} Chosen */

/** @extends {Emitter<Chosen>} */
export class Selection extends Emitter {
  /** @type {Chosen} */
  value = {node: '', message: 0, event: 0, tab: ''};

  get() {
    return this.value;
  }

  /** @param {Partial<Chosen>} change */
  set(change) {
    const next = {...this.value, ...change};
    const same = Object.keys(next).every(k => /** @type {any} */ (next)[k] === /** @type {any} */ (this.value)[k]);
    if (same) return;
    this.value = next;
    this.notify(next);
  }
}
