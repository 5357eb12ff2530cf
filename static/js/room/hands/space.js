/** Space stops time. A button that has begun a story still has the focus, and would take that key as a second press. So it
 * leaves Space to the story until that ends, or the focus moves. Enter still presses it. */

import {hasSingleKeys} from '../../core/keys.js';

/** @import {Ctx} from '../../types.js' */

const BEGINS_STORY = '.invitation, .entry, .stage button, .forward-button, .trail-button';
/** Somebody who steps through a story with Space on one of these means to press it again. */
const REPEATED = '.forward-button, .trail-button';

/** @param {Ctx} ctx */
function isInStory({playhead: {player, activity, arrangement}}) {
  if (arrangement) return !arrangement.length; // a button that has made a mark can take it back
  return Boolean(activity.isWaiting || (player?.beat && player.state.name !== 'ended'));
}

/** @param {Ctx} ctx */
export function leaveSpaceToStory(ctx) {
  /** @type {Element|null} */ let pressed = null;
  let [isBySpace, isTaken] = [false, false];
  const options = {signal: ctx.signal, capture: true};

  /** @param {KeyboardEvent} e */
  function onKeyDown(e) {
    isBySpace = e.key === ' ';
    isTaken = isBySpace && e.target === pressed && hasSingleKeys() && isInStory(ctx);
    if (!isTaken) return;
    e.preventDefault();
    if (!e.repeat) ctx.actions.run('time.toggle');
  }

  /** @param {MouseEvent} e */
  function onClick({target, detail}) {
    const button = /** @type {Element} */ (target).closest(BEGINS_STORY);
    pressed = isBySpace && !detail && button?.matches(REPEATED) ? null : button;
  }

  /** After a click on a drop-down menu's item, the menu closes and its button gets the focus. So treat that button as
   * the one that was pressed.
   * @param {MouseEvent} e */
  function followFocus({target}) {
    const drop = /** @type {Element} */ (target).closest(BEGINS_STORY)?.closest('.drop');
    if (drop) pressed = drop.querySelector('summary');
  }

  addEventListener('keydown', onKeyDown, options);
  addEventListener('keyup', e => isTaken && e.preventDefault(), options); // Firefox presses a button when the key is released
  addEventListener('click', onClick, options);
  addEventListener('click', followFocus, {signal: ctx.signal});
  addEventListener('focusout', () => (pressed = null), options);
}
