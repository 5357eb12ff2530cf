/** On the workbench's page the application is in the frame: sockets and questions of the stage and its panels go there. */

import {BASE} from '../base.js';
import {BegunLine} from './begun.js';
import {takeAlong} from './downloads.js';
import {jsonResponse} from './json-response.js';

/** @typedef {import('./begun.js').Begun} Begun */
/** @typedef {import('./begun.js').Made} Made */

/** What the stage shows: a room of the program, or the beginning of a recorded run. */
class Shown {
  constructor() {
    /** @type {import('./application.js').Application|null} */ this.application = null;
    /** The address that has the code and its run. @type {() => Promise<string>} */ this.address = async () => '';
    /** What somebody who acts in a recorded run is told. */ this.recorded = '';
    /** @type {Made|null} */ this.made = null;
    /** The room in which a recorded run goes on; none for somebody else's code, which waits for *run*.
     * @type {Promise<Made>|null} */ this.coming = null;
    /** @type {BegunLine|null} */ this.line = null;
    /** @type {Promise<Begun>} */ this.begun = new Promise(resolve => {
      this.resolve = resolve;
    });
  }

  /** @param {Made} made */
  room(made) {
    this.made = made;
    this.tell({make: made});
  }

  /** A recorded run whose code is about to run by itself. @param {Begun} begun */
  play(begun) {
    this.coming = new Promise(resolve => {
      this.come = resolve;
    });
    this.tell(begun);
  }

  /** The room takes the recorded run over, at the moment that is seen. @param {Made} made */
  takeOver(made) {
    this.made = made;
    this.come?.(made);
    return this.line?.take();
  }

  /** @param {Begun} begun */
  tell(begun) {
    this.resolve?.(begun);
    this.begun = Promise.resolve(begun);
  }
}

export const shown = new Shown();

/** What *Share* and *Link* give. */
export const addressWithCode = () => shown.address();

/** What `fetch` does. @param {string} url @param {RequestInit} [init] @returns {Promise<Response>} */
export async function ask(url, init = {}) {
  const {pathname, search} = new URL(url, document.baseURI);
  const path = pathname.slice(BASE.length);
  if (!/^\/api\//.test(path)) return fetch(url, init);
  // The frame has no network, so it cannot download the detector of encodings.
  if (path === '/api/encoding') return (await import('./program.js')).application.ask(path, init);
  if (!shown.made && path.endsWith('/marks')) return jsonResponse([]);
  if (!shown.application || !(shown.made ?? (await shown.coming))) return jsonResponse({message: shown.recorded}, 503);
  return shown.application.ask(path + search, init);
}

/** What `new WebSocket` does. */
export const connect = () =>
  (shown.line = new BegunLine(shown.begun, {
    file: async run => run,
    open: ({id, token}) => /** @type {any} */ (shown.application).open(id, token),
    reach: async ({make}, seq, time) => {
      if (make) return make;
      const made = await shown.coming;
      if (!made) throw new Error(shown.recorded);
      await shown.application?.request('POST', `/reach/${made.id}?seq=${seq}&time=${time}`);
      return made;
    },
  }));

takeAlong(ask);
