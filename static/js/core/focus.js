/** A browser sends the focus to the top of the page when its element is removed or hidden. This keeps it nearby. */

/** A page gets this long to move the focus itself. */
const GRACE_MS = 150;

/** @param {Element} el */
const isShown = el => el.isConnected && el.getClientRects().length > 0;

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
  const observer = new MutationObserver(() => {
    if (!timer) timer = setTimeout(rescue, GRACE_MS);
  });
  /** @param {Element|null} el */
  const follow = el => {
    path = el ? ancestry(el) : [];
    if (el) observer.observe(document.body, {subtree: true, childList: true, attributeFilter: ['hidden', 'open']});
    else observer.disconnect();
  };
  addEventListener(
    'focusin',
    ({target}) => target instanceof Element && target.matches(':focus-visible') && follow(target),
  );
  addEventListener('pointerdown', () => follow(null), true);
}
