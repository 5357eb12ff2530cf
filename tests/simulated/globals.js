/** All pages of a process have one global object. This undoes what a page, or its test, has done to it. */

import {Element, HTMLCanvasElement, HTMLElement, OffscreenCanvas} from 'happy-dom';

/** Tests spy on these, which are not made anew for a page. */
const SHARED = [JSON, Math, ...[Element, HTMLElement, HTMLCanvasElement, OffscreenCanvas].map(it => it.prototype)];

/** @type {{names: Set<string>, properties: PropertyDescriptorMap[]}|undefined} */
let untouched;

/** Call it when a window is made, before any script has run. */
export function noteGlobals() {
  untouched ??= {
    names: new Set(Object.getOwnPropertyNames(globalThis)),
    properties: SHARED.map(it => Object.getOwnPropertyDescriptors(it)),
  };
}

export function restoreGlobals() {
  if (!untouched) return;
  for (const name of Object.getOwnPropertyNames(globalThis))
    if (!untouched.names.has(name)) Reflect.deleteProperty(globalThis, name);
  for (const [index, shared] of SHARED.entries())
    for (const [name, {value}] of Object.entries(untouched.properties[index]))
      if (typeof value === 'function' && shared[name] !== value) shared[name] = value;
}
