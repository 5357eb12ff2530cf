/** A clicker's last press, kept in the browser: the lead's page and the wall are loaded again when the class goes to
 * another room, and a press meanwhile must not be lost. */

import {inBrowser} from '../../core/keeping.js';

/** `by` is 1 for forwards and -1 for backwards; `at` is its time in ms, and no two are equal. `isEarly`: the part was
 * still loading. @typedef {{by: number, at: number, isEarly: boolean}} Press */

/** After this time, whoever pressed no longer expects anything to come of it. */
const KEPT_MS = 10_000;
/** The keys of a clicker. @type {Record<string, number>} */
export const PAGE_MOVES = {PageDown: 1, PageUp: -1};

const KEY = 'quorumscope.press';
const {class: id = ''} = document.body.dataset;

/** @param {number} by @returns {Press} */
export function keepPress(by) {
  const at = Math.max(Date.now(), (inBrowser.readJson(KEY)?.at ?? 0) + 1);
  const press = {by, at, isEarly: document.body.matches('.arriving, .moving, :not(.informed)')};
  inBrowser.write(KEY, {...press, id});
  return press;
}

/** The press that the lead's page has not taken yet. @returns {Press|null} */
export function keptPress() {
  const press = inBrowser.readJson(KEY);
  const isNew = press?.id === id && press.at > Number(inBrowser.read(`${KEY}.taken`));
  return isNew && Date.now() - press.at < KEPT_MS ? press : null;
}

/** @param {Press} press */
export const markTaken = ({at}) => inBrowser.write(`${KEY}.taken`, String(at));

/** Keeps presses while the page starts. @returns {() => void} ends that */
export function keepEarlyPresses() {
  const keep = (/** @type {KeyboardEvent} */ e) => {
    if (!PAGE_MOVES[e.key] || e.repeat) return;
    e.preventDefault();
    e.stopImmediatePropagation();
    keepPress(PAGE_MOVES[e.key]);
  };
  addEventListener('keydown', keep, {capture: true});
  return () => removeEventListener('keydown', keep, {capture: true});
}
