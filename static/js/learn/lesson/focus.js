/** A lesson's words and buttons come and go under the focus. */

/** @param {Element} el */
function isInWindow(el) {
  const {top, bottom} = el.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

/** Redraws a part of the page. If that removes the focused control, its successor gets the focus. A keyboard's focus that
 * was in the window stays in it.
 * @param {Element} root @param {() => void} draw @param {() => HTMLElement|null} successor */
export function keepingFocus(root, draw, successor) {
  const before = root.contains(document.activeElement) ? document.activeElement : null;
  const place = before?.matches(':focus-visible') && isInWindow(before) ? before.getBoundingClientRect().top : null;
  draw();
  if (!before) return;
  if (!before.isConnected) successor()?.focus({preventScroll: true});
  const now = document.activeElement;
  if (place !== null && now?.getBoundingClientRect().top !== place) now?.scrollIntoView({block: 'nearest'});
}
