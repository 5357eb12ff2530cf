/**
 * Panels cost nothing while nobody sees them. `whileVisible` wraps a draw function: it is called only while
 * the root is on screen, and at most ten times a second while the world plays (a person cannot read faster;
 * stepping and scrubbing are always drawn at once).
 */

import {watch} from '../../core/sight.js';

/** @typedef {import('../../types.js').Shown} Shown */

const CALM = 100;

/**
 * @param {Element} root
 * @param {(shown: Shown) => void} draw
 * @returns {(shown?: Shown) => void} without a moment, it draws the last one again
 */
export function whileVisible(root, draw) {
  let visible = false;
  let drawnAt = 0;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let later;
  /** @type {Shown|undefined} */
  let last;

  const now = () => {
    clearTimeout(later);
    later = undefined;
    drawnAt = performance.now();
    if (last) draw(last);
  };
  const wanted = () => {
    if (!visible || !last) return;
    const wait = last.playing ? drawnAt + CALM - performance.now() : 0;
    if (wait <= 0) now();
    else later ??= setTimeout(() => visible && now(), wait);
  };
  watch(root, {}, isSeen => {
    visible = isSeen;
    wanted();
  });
  return (shown = last) => {
    last = shown;
    wanted();
  };
}
