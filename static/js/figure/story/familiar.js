/** Remembers which kinds of sentence the viewer has read in this tab, so that a story does not wait for them again. */

import {session} from '../../core/page.js';
import {movementMs} from './motion.js';

/** @import {Beat, Narration} from './types.js' */

/** A sentence counts as read once it has been on screen for this long. */
const READ_MS = 800;
/** A familiar beat moves for at most this long. */
const MOVEMENT_MS = 350;
/** A familiar sentence that is shown stays for this long. */
export const GLANCE_MS = 800;

/** @param {Beat} beat */
const narrationOf = beat => Object.values(beat.narrations ?? {})[0];

export class Familiar {
  keys = new Set(session('read', 'sentences').split(' ').filter(Boolean));
  shown = {key: '', since: 0};

  /** @param {string} key of the sentence on screen, or '' @param {number} now the wall time in ms
   * @param {Beat[]} finished the story, once its last sentence is on screen. Whoever has skipped it does not want to wait
   *   for it the next time either, so all its sentences count */
  note(key, now, finished) {
    if (key !== this.shown.key) this.shown = {key, since: now};
    const isRead = finished.length > 0 || now - this.shown.since >= READ_MS;
    const keys = [key, ...finished.map(beat => narrationOf(beat)?.key)].filter(it => it && !this.keys.has(it));
    if (!isRead || !keys.length) return;
    this.keys = new Set([...this.keys, ...keys]);
    session('read', 'sentences', [...this.keys].join(' '));
  }

  /** @param {Beat} beat @param {Narration[]} passable the sentences that can go unsaid @returns {Beat} */
  hastened(beat, passable) {
    const narration = narrationOf(beat);
    if (!this.keys.has(narration?.key)) return beat;
    const factor = Math.max(1, movementMs(beat) / MOVEMENT_MS);
    return {
      ...beat,
      segments: beat.segments.map(([to, speed]) => [to, speed * factor]),
      haste: passable.includes(narration) ? 'silent' : 'brief',
    };
  }
}
