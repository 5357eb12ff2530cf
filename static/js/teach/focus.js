/** Keeps the focus on pages that others change. It goes to a short title at once: core/focus.js, the last resort, would
 * focus a whole card, which a screen reader then reads again. */

const FOCUSABLE = 'a[href], button, input, select, textarea, summary, [tabindex]';
/** What stands for a part of the page whose focused control is gone. */
const TITLES = [
  ['li, tr', '[aria-expanded]'],
  ['section, details', 'h2, summary, .k-eyebrow'],
];

/** @param {Element|null|undefined} element a control, or a heading or region @param {FocusOptions} [options] */
export function focusOn(element, options) {
  if (!(element instanceof HTMLElement)) return;
  if (!element.matches(FOCUSABLE)) element.tabIndex = -1;
  element.focus(options);
}

/** @param {Element} element */
const isUsable = element =>
  !element.matches(':disabled') &&
  element.getClientRects().length > 0 &&
  getComputedStyle(element).visibility !== 'hidden';

/** @param {Element} element @returns {Element[]} the nearest first */
const ancestorsOf = ({parentElement}) => (parentElement ? [parentElement, ...ancestorsOf(parentElement)] : []);

/** A control marked `data-focus`, or else the title of the nearest part that is left.
 * @param {Element[]} ancestors of the lost control @param {HTMLElement} home */
function substitute(ancestors, home) {
  for (const part of ancestors.filter(it => home.contains(it))) {
    const title = part !== home && TITLES.find(([kind]) => part.matches(kind))?.[1];
    const found = [...part.querySelectorAll('[data-focus]'), ...(title ? part.querySelectorAll(title) : [])];
    if (found.some(isUsable)) return found.find(isUsable);
  }
  return home;
}

/** Draws, and moves the focus nearby if that has removed, hidden or disabled its control.
 * @param {HTMLElement} home takes the focus if nothing nearer is left @param {() => void} draw */
export function keepingFocus(home, draw) {
  const before = document.activeElement;
  if (!before || before === document.body) return draw();
  const ancestors = ancestorsOf(before);
  const preventScroll = !before.matches(':focus-visible');
  draw();
  const now = document.activeElement;
  if (now !== before && now !== document.body) return;
  if (!isUsable(before)) focusOn(substitute(ancestors, home), {preventScroll});
  else if (now !== before) focusOn(before, {preventScroll}); // a list has moved it
}

/** Whether somebody is in the middle of a sentence, or on the way to its form's button. @param {Node} [within] */
export function isWriting(within = document) {
  const focused = document.activeElement;
  const fields = focused instanceof HTMLButtonElement ? [...(focused.form?.elements ?? [])] : [focused];
  return within.contains(focused) && fields.some(hasText);
}

/** @param {Element|null} field */
function hasText(field) {
  const isField = field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement;
  const isText = isField && !field.readOnly && !['checkbox', 'radio', 'range'].includes(field.type);
  return isText && Boolean(field.value);
}
