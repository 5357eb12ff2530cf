/** A browser sends the focus to the top of the page when its element is removed or hidden. This keeps it nearby. */

/** A page gets this long to move the focus itself. */
const GRACE_MS = 150;

/** @param {Element} el */
const isShown = el => el.getClientRects().length > 0 && getComputedStyle(el).visibility !== 'hidden';

/** @param {Element} el @returns {Element[]} the element and its ancestors, below the body */
const ancestry = el => (el.parentElement && el !== document.body ? [el, ...ancestry(el.parentElement)] : []);

/** Focuses what is no control, without making it a tab stop. @param {Element} el */
export function focusPart(el) {
  if (!el.hasAttribute('tabindex')) {
    el.setAttribute('tabindex', '-1');
    el.addEventListener('blur', () => el.removeAttribute('tabindex'), {once: true});
  }
  /** @type {HTMLElement} */ (el).focus({preventScroll: true});
}

/** After the page has scrolled by itself: a keyboard's focus that has left the window goes to what is seen instead.
 * @param {Element|null} seen */
export function bringFocusAlong(seen) {
  const box = document.querySelector(':focus-visible')?.getBoundingClientRect();
  if (seen && box && (box.bottom <= 0 || box.top >= innerHeight)) focusPart(seen);
}

let isKeeping = false;

/** From now on, a keyboard's lost focus goes to the nearest part of the page that is still shown. */
export function keepFocus() {
  if (isKeeping) return;
  isKeeping = true;
  /** @type {Element[]} */ let path = [];
  let timer = 0;
  const rescue = () => {
    timer = 0;
    if (document.activeElement !== document.body || !path.length || isShown(path[0])) return;
    const nearest = path.find(isShown);
    if (nearest) focusPart(nearest);
  };
  const lookSoon = () => {
    if (!timer) timer = setTimeout(rescue, GRACE_MS);
  };
  const observer = new MutationObserver(lookSoon);
  addEventListener('resize', lookSoon); // magnifying hides controls, too
  /** @param {Element|null} el */
  const follow = el => {
    path = el ? ancestry(el) : [];
    if (el)
      observer.observe(document.body, {subtree: true, childList: true, attributeFilter: ['hidden', 'open', 'class']});
    else observer.disconnect();
  };
  addEventListener(
    'focusin',
    ({target}) => target instanceof Element && target.matches(':focus-visible') && follow(target),
  );
  addEventListener('pointerdown', () => follow(null), true);
}
