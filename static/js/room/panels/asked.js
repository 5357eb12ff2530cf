/** What only the server can tell about a moment, asked for when it is wanted. What was told stays until something newer is. */

import {Latest} from '../../core/latest.js';

const PAUSE = 1000;

/** How far the clients have come: what changes with every call and answer. @param {import('../../types.js').Shown} shown */
export function progress(shown) {
  const clients = Object.values(shown.view?.nodes ?? {}).filter(node => node.client);
  return clients
    .flatMap(node => Object.values(node.services).map(({state}) => `${state.serial}/${state.answered}`))
    .join();
}

export class Asked {
  /** @param {import('../../types.js').Ctx['store']} store @param {() => void} told */
  constructor(store, told) {
    this.store = store;
    /** @type {any} */ this.answer = null;
    this.failed = false;
    this.subject = '';
    this.url = '';
    this.latest = new Latest(() => this.ask(), told, PAUSE);
  }

  /**
   * @param {string} path below the address of the branch that is shown
   * @param {string} subject where it changes, the old answer is forgotten
   * @param {string} moment where it changes, a new answer is wanted
   */
  want(path, subject, moment) {
    const isNew = subject !== this.subject;
    if (isNew) Object.assign(this, {subject, answer: null, failed: false});
    this.url = `${this.store.branchUrl(this.store.branch)}/${path}`;
    this.latest.want(`${subject} ${moment}`, isNew);
  }

  async ask() {
    const {subject} = this;
    const answer = await this.store.fetchJson(this.url).catch(() => null);
    if (subject !== this.subject) return;
    this.failed = answer === null;
    if (answer !== null) this.answer = answer;
  }
}
