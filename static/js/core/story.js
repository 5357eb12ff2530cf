/** How this viewer is told the story: at its own pace or not, event by event or not, and what is known already. Kept in this browser. */

import {guarded, storage} from './keeping.js';

const KEY = 'quorumscope.story';

export class Story {
  /** @param {import('./keeping.js').Keeps} [kept] */
  constructor(kept = storage()) {
    this.kept = guarded(() => kept);
    const {paced = true, events = false, known = []} = this.kept.readJson(KEY) ?? {};
    this.paced = paced;
    this.events = events;
    /** A class or a lesson sets the pace. */
    this.led = false;
    /** Time goes on only when it is told to: in a challenge the moment counts. */
    this.waits = false;
    /** @type {Set<string>} situations that have been met */
    this.known = new Set(known);
  }

  keep() {
    this.kept.write(KEY, {paced: this.paced, events: this.events, known: [...this.known]});
  }

  /** From now on this situation is no new thought. @param {string} key */
  meet(key) {
    this.known.add(key);
    this.keep();
  }
}
