/** Whether a key press is one of the page's shortcuts. Every handler that listens to the whole page asks here. */

import {guarded, storage} from './keeping.js';

const KEY = 'quorumscope.keys';
const settings = guarded(storage);

/** Where shortcuts work unless a handler names another place: the figure, and what steers or explains it. */
export const AT_FIGURE = 'main, [data-keys]';
/** For a key that concerns the whole page and changes nothing, such as that of the search. */
export const ANYWHERE = 'body';

const TYPED_INTO = 'input:not([type=range], [type=checkbox], [type=radio]), select, textarea, [contenteditable]';
const PRESSED = 'button, a, summary, input, [role=button]:not([data-node])';
/** These scroll whatever has the focus, so they are shortcuts only at the figure, like characters. */
const SCROLLING = ['ArrowUp', 'ArrowDown'];
/** These are shortcuts only in a page that fits its window. */
const PAGING = ['PageUp', 'PageDown'];

/** The keys that go through a story, in rooms, lessons and recordings. @type {Record<string, 'next'|'back'|'skip'>} */
export const BEAT_KEYS = {
  ArrowRight: 'next',
  PageDown: 'next',
  '.': 'next',
  ArrowLeft: 'back',
  PageUp: 'back',
  ',': 'back',
  '>': 'skip',
};

/** Letters of alphabets other than the Latin one. One key of the Arabic layout types two. */
const OTHER_LETTERS = /^((?!\p{sc=Latin})[\p{L}\p{M}])+$/u;
/** What a US keyboard types without and with Shift, where other layouts have letters. @type {Record<string, string>} */
const US_SIGNS = {
  Period: '.>',
  Comma: ',<',
  Slash: '/?',
  BracketLeft: '[{',
  BracketRight: ']}',
  Minus: '-_',
  Equal: '=+',
};

/** The key's name for shortcuts. A layout without Latin letters, such as the Russian, counts as a US keyboard.
 * @param {KeyboardEvent} e */
export function keyOf({key = '', code, shiftKey}) {
  if (!OTHER_LETTERS.test(key)) return key;
  const printed = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  if (printed) return shiftKey ? printed : printed.toLowerCase();
  return US_SIGNS[code]?.[Number(shiftKey)] ?? key;
}

/** Ctrl+Z, or ⌘Z, outside a field. With Shift it means Redo. @param {KeyboardEvent} e */
export const isUndo = e =>
  (e.ctrlKey || e.metaKey) && !e.shiftKey && !e.altKey && keyOf(e).toLowerCase() === 'z' && !isTyped(e);

export const pageScrolls = () => document.documentElement.scrollHeight > innerHeight + 1;

/** Whether letters, digits, signs and the space bar are shortcuts (WCAG 2.1.4). */
export const hasSingleKeys = () => settings.read(KEY) !== 'off';

/** @param {boolean} on */
export const switchSingleKeys = on => settings.write(KEY, on ? 'on' : 'off');

/** @param {KeyboardEvent} e */
export const isTyped = e => Boolean(/** @type {Element} */ (e.target).closest(TYPED_INTO));

let dialogsOnTheirWay = 0;

/** What is typed while a dialog loads is meant for that dialog, so no character is a shortcut until then.
 * @template T @param {Promise<T>} opening @returns {Promise<T>} */
export function withoutShortcuts(opening) {
  dialogsOnTheirWay++;
  return opening.finally(() => dialogsOnTheirWay--);
}

/** @param {KeyboardEvent} e @param {string} [place] a selector: where the focus must be, if anything has it */
export function isShortcut(e, place = AT_FIGURE) {
  const target = /** @type {Element} */ (e.target);
  if (e.ctrlKey || e.metaKey || e.altKey || e.defaultPrevented) return false;
  if (isTyped(e) || document.querySelector('dialog[open]') || isUsedBy(target, e.key)) return false;
  const isInPlace = target === document.body || Boolean(target.closest(place));
  if (keyOf(e).length === 1) return isInPlace && hasSingleKeys() && !dialogsOnTheirWay;
  return isInPlace || !SCROLLING.includes(e.key);
}

/** Whether this letter is pressed with Alt. On a Mac that types another sign, which a field must get.
 * @param {KeyboardEvent} e @param {string} letter */
export const isWithAlt = (e, letter) =>
  e.altKey &&
  !e.ctrlKey &&
  !e.metaKey &&
  (e.key === letter || (e.code === `Key${letter.toUpperCase()}` && !isTyped(e)));

/** While ZooKeeper's shell is seen, letters are typed there. */
export const isShellOpen = () => Boolean(document.getElementById('z-line')?.offsetParent);

/** Whether the focused control, or a page that scrolls, has its own use for a key. @param {Element} target @param {string} key */
function isUsedBy(target, key) {
  if (key === 'Enter') return target.matches(`${PRESSED}, [data-node]`);
  if (key === ' ') return target.matches(PRESSED) && !target.matches('[type=range]');
  if (key.startsWith('Arrow') && target.matches('[type=radio]')) return true;
  return [...SCROLLING, ...PAGING].includes(key) && pageScrolls();
}

/** A mouse click on a button in this bar leaves the focus where it is, so that shortcuts still work afterwards.
 * @param {Element} bar */
export function leaveFocusOnClick(bar) {
  bar.addEventListener('mousedown', e => /** @type {Element} */ (e.target).closest('button') && e.preventDefault());
}
