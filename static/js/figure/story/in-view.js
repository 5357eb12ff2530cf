/** In a window so short that the page scrolls, as at 400 %, what starts a story is far from where it is told. */

import {pageScrolls} from '../../core/keys.js';

/** Scrolls until the window ends with the sentence, so that its picture is above it. Who types or works in the panel stays. */
export function bringStoryIntoView() {
  if (!pageScrolls() || document.activeElement?.closest('input, textarea, .panel')) return;
  document.querySelector('.room-page .stage-box.focus .caption-words')?.scrollIntoView({block: 'end'});
}
