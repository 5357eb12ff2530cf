/** A modal dialog that any page can open, with the styles that it needs. */

import {loadStyles} from './styles.js';

/** It closes at a click beside it, and keeps its keys from the page's shortcuts.
 * @param {string} className @param {string[]} styles */
export async function makeSheet(className, styles) {
  await Promise.all(styles.map(name => loadStyles(name)));
  const dialog = Object.assign(document.createElement('dialog'), {className: `card ${className}`});
  dialog.addEventListener('keydown', e => e.stopPropagation());
  dialog.addEventListener('click', ({target, clientX: x, clientY: y, defaultPrevented}) => {
    if (defaultPrevented) return;
    const {left, right, top, bottom} = dialog.getBoundingClientRect();
    const isBeside = target === dialog && (x < left || x > right || y < top || y > bottom);
    if (isBeside || /** @type {Element} */ (target).closest('a')) dialog.close();
  });
  return document.body.appendChild(dialog);
}

/** In a class, links open a new tab, so that the class goes on in this one. */
export const LINK_TARGET = document.body.dataset.seat ? '_blank' : '_self';
