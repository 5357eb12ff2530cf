/** Where this tab is in the story that it leads, or after it. That outlasts a lost connection, a reload and a restart of the server. */

import {inTab} from '../../core/keeping.js';
import {placeOf} from './lookout.js';
import {fromWire} from './reporter.js';

/** @import {Ctx} from '../../types.js' */

/** Each page has its own, so Back from a claim finds the one before as it was left. room/claims/recorded.js clears a claim's. */
const markKey = () => `quorumscope.bookmark.${location.pathname}`;
const REST_KEY = 'quorumscope.rested';

/**
 * A position in a story, with all that is needed to cut that story again.
 * @typedef {object} Mark
 * @property {import('./types.js').Origin} origin
 * @property {import('./types.js').Beat[]} shown the beats so far
 * @property {import('./types.js').Beat[]} [lead] those that lead up to the story, and are not cut from its origin
 * @property {number} count of all beats
 * @property {number} index of the beat on screen
 * @property {number} time on screen
 * @property {boolean} hasGoneBack whether the viewer has gone back in this story
 * @property {boolean} isBack whether the position stays until the viewer goes on
 * @property {boolean} [hasEnded] whether only its last sentence is left
 * @property {string} [place] the room, the branch and the services of the story
 * @property {string} [life] of its room. Another one has another history
 * @property {string} [acceptedBy] the instance of the room that has accepted the story
 */

export class Bookmark {
  /** @type {Mark|null} */
  mark = inTab.readJson(markKey());
  /** The time to which the page before had come at rest. The room is told that only rarely. @type {{place: string, time: number}|null} */
  rested = inTab.readJson(REST_KEY);

  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    inTab.write(REST_KEY, null);
    const keepRest = () =>
      inTab.write(
        REST_KEY,
        ctx.playhead.activity.name === 'resting' ? {place: this.place, time: ctx.playhead.time} : null,
      );
    addEventListener('pagehide', keepRest, {signal: ctx.signal});
  }

  get place() {
    return `${this.ctx.store.room?.id} ${placeOf(this.ctx)}`;
  }

  /** The mark, if it is of what the page shows. */
  get here() {
    return this.mark?.place === this.place ? this.mark : null;
  }

  /** Whether the room has kept the last sentence of this tab's story, which can then be cut again. */
  get isAtRoomsEnd() {
    const {story} = this.ctx.store.transport;
    return Boolean(this.here?.hasEnded && story?.holds === false && story.origin?.after === this.here.origin.after);
  }

  /** What is known of the story that is to be resumed: this tab's own, or else the room's. @returns {Mark|null} */
  get interrupted() {
    const {mark, here, place} = this;
    const {story} = this.ctx.store.transport;
    if (!story?.holds || !story.origin) return mark;
    if (here && here.origin.after >= story.origin.after) return here; // else a command's answer was lost
    const {origin, count, position: index = 0, until: time = 0} = story;
    const shown = story.steps.map(fromWire);
    return {origin, shown, count, index, time, hasGoneBack: index < shown.length - 1, isBack: false, place};
  }

  /** @returns {number} the time at which the page before has rested here, once; or 0 */
  takeRest() {
    const {rested} = this;
    this.rested = null;
    return rested?.place === this.place ? rested.time : 0;
  }

  /** @param {Partial<Mark>} fields */
  update(fields) {
    this.mark = /** @type {Mark} */ ({...this.mark, ...fields, place: this.place, life: this.ctx.store.room.life});
    inTab.write(markKey(), this.mark);
  }

  clear() {
    if (this.mark) inTab.write(markKey(), null);
    this.mark = null;
  }
}
