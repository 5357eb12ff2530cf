/** Marks what a sentence is about in the picture *Details*. stage.css draws the halos and outlines. */

import {selectorOf} from '../board/names.js';

/** @param {Element} root @param {import('./shot.js').Shot} shot */
export function light(root, {lit, outlined: names}) {
  if (!lit && !names.length && !root.hasAttribute('data-spot') && !root.querySelectorAll('[data-outlined]').length)
    return;
  root.toggleAttribute('data-spot', Boolean(lit));
  for (const name of ['data-node', 'data-label-of'])
    for (const el of root.querySelectorAll(`[${name}]`))
      el.toggleAttribute('data-lit', Boolean(lit?.includes(el.getAttribute(name) ?? '')));
  const outlined = new Set(names.length ? root.querySelectorAll(names.map(selectorOf).join()) : []);
  for (const el of [...root.querySelectorAll('[data-outlined]'), ...outlined])
    el.toggleAttribute('data-outlined', outlined.has(el));
}
