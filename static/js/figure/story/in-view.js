/** In a window so short that the page scrolls, as at 400 %, the button that starts a story is far from its caption. */

import {pageScrolls} from '../../core/keys.js';

/** Scrolls until the window ends with the sentence, so that its picture is above it. It does nothing while the focus is in a field or the panel. */
export function bringStoryIntoView() {
  if (!pageScrolls() || document.activeElement?.closest('input, textarea, .panel')) return;
  const stage = document.querySelector('.room-page .stage-box.focus');
  const words = stage?.querySelector('.caption-words');
  (words?.getClientRects().length ? words : stage)?.scrollIntoView({block: 'end'}); // an open question hides them
}
