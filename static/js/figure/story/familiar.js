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

export class Familiar {
  keys = new Set(session('read', 'sentences').split(' ').filter(Boolean));
  shown = {key: '', since: 0};

  /** @param {string} key of the sentence on screen, or '' @param {number} now the wall time in ms
   * @param {boolean} isResult a story's last sentence stays until the viewer is done with it, so it counts at once */
  note(key, now, isResult) {
    if (key !== this.shown.key) this.shown = {key, since: now};
    if (!key || this.keys.has(key) || (!isResult && now - this.shown.since < READ_MS)) return;
    session('read', 'sentences', [...this.keys.add(key)].join(' '));
  }

  /** Whoever has skipped to a story's end does not want to wait for its sentences the next time either.
   * @param {Beat[]} beats @param {number} now */
  noteAll(beats, now) {
    for (const {narrations = {}} of beats) this.note(Object.values(narrations)[0]?.key ?? '', now, true);
  }

  /** @param {Beat} beat @param {Narration[]} passable the sentences that can go unsaid @returns {Beat} */
  hastened(beat, passable) {
    const [narration] = Object.values(beat.narrations ?? {});
    if (!this.keys.has(narration?.key)) return beat;
    const factor = Math.max(1, movementMs(beat) / MOVEMENT_MS);
    return {
      ...beat,
      segments: beat.segments.map(([to, speed]) => [to, speed * factor]),
      haste: passable.includes(narration) ? 'silent' : 'brief',
    };
  }
}
