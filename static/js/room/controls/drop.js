/** A button in the row of controls that opens a panel above itself. It behaves like the header's drop-down menus. */

import {h} from '../../core/dom.js';
import {mountDrop} from '../../pages/frame.js';

/** @param {string} className @param {Node[]} label what stands on its button
 * @returns {{root: HTMLDetailsElement, card: HTMLElement}} */
export function dropUp(className, label) {
  const card = h('div', {class: 'card drop-panel'});
  const root = h('details', {class: `drop ${className}`}, [h('summary', {class: 'control'}, label), card]);
  mountDrop(root);
  return {root, card};
}
