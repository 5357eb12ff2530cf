/** Scrolls to what matters after a change of one's own question. */

import {byId} from '../../pages/words.js';

/** Scrolls only if it is out of sight, which on a phone includes behind the keyboard. @param {HTMLElement} element */
export function bringIntoView(element) {
  const {top, bottom} = element.getBoundingClientRect();
  const {offsetTop = 0, height = innerHeight} = visualViewport ?? {};
  if (top < offsetTop || bottom > offsetTop + height)
    element.scrollIntoView({block: bottom - top > height ? 'start' : 'center'});
}

/** Shows the text with all that fits below it, so that the board can be compared with it or copied from it. */
export function showText() {
  byId('own-syntax').parentElement?.removeAttribute('open');
  byId('own-text').parentElement?.scrollIntoView({block: 'start'});
}

/** Shows the confirmation with all that fits above it. The focus leaves the text, which closes a phone's keyboard. */
export function showConfirmation() {
  byId('own-syntax').parentElement?.removeAttribute('open');
  byId('own-board-title').focus({preventScroll: true});
  byId('own-confirm').scrollIntoView({block: 'end'});
}
