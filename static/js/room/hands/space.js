/** After a press that begins a story, Space and the arrow keys belong to that story, until it ends or the user moves the focus.
 * Otherwise the button would take Space as a second press, or the tree would take the arrows. Enter still presses it. */

import {hasSingleKeys, isTyped} from '../../core/keys.js';
import {STORY_ARROWS} from '../../figure/story/forward.js';

/** @import {Ctx} from '../../types.js' */

const BEGINS_STORY = '.invitation, .entry, .stage button, .zt-action, .zt-repair, .forward-button, .trail-button';
/** Somebody who steps through a story with Space on one of these means to press it again. */
const REPEATED = '.forward-button, .trail-button';
/** These keep their keys, whatever they have begun. */
const HAS_OWN_KEYS = 'body, dialog *, .lens-tab, input';

/** @param {Ctx} ctx */
function isInStory({playhead: {player, activity, arrangement}}) {
  if (arrangement) return !arrangement.length; // a button that has made a mark can take it back
  return Boolean(activity.isWaiting || (player?.beat && player.state.name !== 'ended'));
}

/** With *Details*, the arrow keys step through events. @param {Ctx} ctx @param {KeyboardEvent} e */
function actionOf({layers, actions}, e) {
  if (e.altKey || e.ctrlKey || e.metaKey || isTyped(e)) return undefined;
  if (e.key === ' ') return hasSingleKeys() ? 'time.toggle' : undefined;
  return STORY_ARROWS[e.key] && (layers.isQuiet && !e.shiftKey ? STORY_ARROWS[e.key] : actions.forKey(e)?.id);
}

/** @param {Ctx} ctx */
export function leaveKeysToStory(ctx) {
  /** What has had the focus since the press. @type {Element|null} */ let holder = null;
  let [isBySpace, isTaken, beginsStory] = [false, false, false];
  const options = {signal: ctx.signal, capture: true};
  const followFocus = () => (holder = document.activeElement?.matches(HAS_OWN_KEYS) ? null : document.activeElement);

  /** @param {KeyboardEvent} e */
  function onKeyDown(e) {
    isBySpace = e.key === ' ';
    const hasOwnArrows = !isBySpace && holder?.matches(REPEATED); // see `moveByArrows`
    const action = e.target === holder && !hasOwnArrows && isInStory(ctx) && actionOf(ctx, e);
    isTaken = Boolean(action);
    if (!action) return;
    e.preventDefault();
    e.stopPropagation();
    if (!(isBySpace && e.repeat)) ctx.actions.run(action);
  }

  /** A menu's item has given the focus to the menu's button by now. @param {MouseEvent} e */
  function afterClick({target, detail}) {
    const isRepeated = isBySpace && !detail && /** @type {Element} */ (target).closest(REPEATED);
    holder = null;
    if (!isRepeated && (beginsStory || ctx.playhead.activity.presses)) followFocus();
  }

  /** A button that goes away passes the focus on, which is no move of the user's. */
  function onFocusOut() {
    const left = holder;
    holder = null;
    if (left) queueMicrotask(() => left.closest('[hidden]') && followFocus());
  }

  addEventListener('keydown', onKeyDown, options);
  addEventListener('keyup', e => isTaken && e.preventDefault(), options); // Firefox presses a button when the key is released
  addEventListener('click', e => (beginsStory = !!(/** @type {Element} */ (e.target).closest(BEGINS_STORY))), options);
  addEventListener('click', afterClick, {signal: ctx.signal});
  addEventListener('focusout', onFocusOut, options);
}
