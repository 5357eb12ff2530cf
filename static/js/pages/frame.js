/** The header of every page, and the frame of the games, lessons, rooms and classes (templates/_frame.html). */

import {compactWindow, narrowWindow} from '../core/compact.js';

const ENTRIES = 'summary, a[href], button:enabled, select';
/** Selects the items that close their menu when clicked. The pace button does not, because each click moves it to its
 * next value. */
const CLOSING = 'a, button:not(.pace)';
const LEAST_TYPE_PX = 12;

/** @param {string} selector */
export const inHeader = selector => /** @type {HTMLElement} */ (document.querySelector(`header ${selector}`));

/** Makes the header's two lists work: the menu, and the places. @param {AbortSignal} [signal] ends it */
export function mountFrame(signal) {
  for (const drop of document.querySelectorAll('.drop')) mountDrop(/** @type {HTMLDetailsElement} */ (drop));
  const onEscape = (/** @type {KeyboardEvent} */ e) => e.key === 'Escape' && closeDrops() && e.stopPropagation();
  addEventListener('keydown', onEscape, {capture: true, signal});
  if (inHeader('.top-tools')) foldInto(inHeader('.menu-own'), inHeader('.top-tools'), signal, narrowWindow());
}

export function openPlaces() {
  inHeader('.places').setAttribute('open', '');
  inHeader('.places > summary').focus();
}

/** @returns {boolean} whether one was open */
export function closeDrops() {
  const drop = document.querySelector('.drop[open]');
  if (drop?.contains(document.activeElement)) drop.querySelector('summary')?.focus({preventScroll: true});
  drop?.removeAttribute('open');
  return Boolean(drop);
}

/** @param {HTMLDetailsElement} drop */
export function mountDrop(drop) {
  // It closes before the entry acts, so that a dialog gives the focus back to its button.
  drop.addEventListener('click', e => /** @type {Element} */ (e.target).closest(CLOSING) && closeDrops(), true);
  drop.addEventListener('focusout', ({relatedTarget}) => {
    if (relatedTarget instanceof Node && !drop.contains(relatedTarget)) drop.open = false;
  });
  drop.addEventListener('keydown', e => drop.open && moveByArrow(drop, e));
}

/** @param {HTMLElement} drop @param {KeyboardEvent} e */
function moveByArrow(drop, e) {
  const step = {ArrowDown: 1, ArrowUp: -1}[e.key];
  if (!step || e.target instanceof HTMLSelectElement) return;
  e.preventDefault();
  const entries = [...drop.querySelectorAll(ENTRIES)].filter(el => el.getClientRects().length);
  const next = entries.indexOf(/** @type {Element} */ (e.target)) + step;
  /** @type {HTMLElement} */ (entries.at(next % entries.length)).focus();
}

/** While `query` matches, `part` moves into one of the header's lists.
 * @param {Element} list @param {Element} part @param {AbortSignal} [signal] */
export function foldInto(list, part, signal, query = compactWindow()) {
  const home = document.createComment('');
  part.before(home);
  const move = () => (query.matches ? list.append(part) : home.after(part));
  query.addEventListener('change', move, {signal});
  if (query.matches) move();
}

/** A phone draws no scroll bar at rest, so a box with more below its edge says so. Call it after each drawing.
 * @param {HTMLElement} box */
export function markOverflow(box) {
  box.toggleAttribute('data-more', box.scrollHeight - box.scrollTop - box.clientHeight > 8);
  if (box.onscroll) return;
  box.onscroll = () => markOverflow(box);
  new ResizeObserver(() => markOverflow(box)).observe(box);
}

/** Makes a text smaller until it fits the `max-height` of its row, so that another line moves nothing. One that is too
 * long even then gets a higher row. @param {HTMLElement} el */
export function fitText(el) {
  const overflows = () => el.scrollHeight > el.clientHeight + 3;
  Object.assign(el.style, {fontSize: '', maxHeight: ''});
  const {fontSize, maxHeight} = getComputedStyle(el);
  if (maxHeight === 'none') return;
  for (let px = parseFloat(fontSize) - 1; px >= LEAST_TYPE_PX && overflows(); px--) el.style.fontSize = `${px}px`;
  if (overflows()) el.style.maxHeight = 'none';
}
