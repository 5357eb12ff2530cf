/** The first edit of a ready plan makes a copy, which takes its place in this browser. */

import {change, knownPlans, load, remember, storePlan} from './storage.js';

/** @typedef {{title: Record<string, string>}} Ready */

/** The copies that a browser without storage knows until the page is left. @type {Map<Ready, import('./storage.js').Known>} */
const unremembered = new Map();

/** @param {Ready} ready */
export const copyOf = ready => knownPlans().find(it => it.copies === ready.title.en) ?? unremembered.get(ready);

/** The copy as it is stored now, or else the ready plan. @param {Ready} ready @returns {Promise<{plan: any, key: string}>} */
export async function currentPlan(ready) {
  const {key = ''} = copyOf(ready) ?? {};
  try {
    return {plan: key ? await load(key) : ready, key};
  } catch (/** @type {any} */ error) {
    if (error.code !== 'unknown-plan') throw error;
    remember(key, null); // deleted on another device
    return {plan: ready, key: ''};
  }
}

/** Stores an edit in the copy, which another tab may have made meanwhile. @param {Ready} ready @param {any} plan @param {any} base */
export async function changeCopy(ready, plan, base) {
  const copy = copyOf(ready);
  if (copy) return change(copy.key, plan, base);
  const key = await storePlan(plan);
  remember(key, plan.title, ready.title.en);
  if (!copyOf(ready)) unremembered.set(ready, {key, title: plan.title});
  return {};
}

/** The copy stays among the teacher's plans. @param {Ready} ready */
export function returnToOriginal(ready) {
  const copy = copyOf(ready);
  if (copy) remember(copy.key, copy.title, '');
  unremembered.delete(ready);
}
