/** Plays beats from a room's past on this page alone, such as the answer to *Why?*, and then returns to the present. */

import {StagePlayer} from './stage-player.js';

class Replay extends StagePlayer {
  /** @type {import('./types.js').Origin|undefined} */
  replayedOrigin = undefined;

  get origin() {
    return this.replayedOrigin;
  }

  /** Like a room's own story, it is drawn as in motion while a sentence is read. */
  get isPlaying() {
    return this.state.name !== 'paused';
  }
}

/** @param {import('../../types.js').Ctx} ctx @param {import('./types.js').Beat[]} beats
 * @param {object} [how]
 * @param {number} [how.index] of the first beat to play
 * @param {number} [how.elapsedMs] how far that has come
 * @param {boolean} [how.isBack] whether Back has led there
 * @param {boolean} [how.stays] whether the picture stays at the last beat
 * @param {import('./types.js').Origin} [how.origin] if the beats are the story of an action
 * @param {() => void} [how.onEnd] */
export function replay(ctx, beats, {index = 0, elapsedMs, isBack = false, stays = false, origin, onEnd} = {}) {
  const {playhead, story} = ctx;
  const player = new Replay(ctx, {
    pace: () => story?.pace ?? 'read',
    onChange(effects) {
      if (!effects.includes('ended')) return;
      if (stays) playhead.leave();
      else playhead.follow();
      onEnd?.();
    },
  });
  player.replayedOrigin = origin;
  player.send({type: 'load', beats, index, elapsedMs, isBack});
  return player;
}
