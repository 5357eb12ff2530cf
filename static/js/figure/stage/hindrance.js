/** Whether a service still takes writes. That its laws hold says nothing about that. */

import {Scene, limitsOf} from '../../lenses/shared/scene.js';

/** @import {Lens, View} from '../../types.js' */

/** The answer for each lens's latest view, which is drawn many times. @type {WeakMap<Lens, {view: View, hindrance: string}>} */
const latest = new WeakMap();

/** `stuck` if no write succeeds until a repair, `impaired` if some fail, else ''. @param {Lens} lens @param {View} view */
export function hindranceOf(lens, view) {
  const known = latest.get(lens);
  if (known?.view === view) return known.hindrance;
  const limits = limitsOf(new Scene(view, lens));
  const hindrance = limits?.isStuck ? 'stuck' : limits?.isImpaired ? 'impaired' : '';
  latest.set(lens, {view, hindrance});
  return hindrance;
}
