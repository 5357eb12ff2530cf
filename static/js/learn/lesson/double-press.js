/** Protects buttons from double clicks and double taps. */

/** In wall ms: a second press within this time is the same press. */
const DOUBLE_PRESS_MS = 400;
/** How far apart two taps at the same place can be. */
const FINGER_PX = 30;

/** @typedef {{at: number, x: number, y: number}} Press */

/** @param {MouseEvent} e @param {Press} last */
const repeats = (e, last) =>
  e.timeStamp - last.at < DOUBLE_PRESS_MS && Math.hypot(e.x - last.x, e.y - last.y) < FINGER_PX;

/** Buttons change under a finger, so the second half of a double tap would press the next one. Not every browser counts
 * taps in `detail`, and one that does also counts presses that are meant. Keys are never ignored. @param {HTMLElement} bar */
export function ignoreSecondPress(bar) {
  let last = {at: -Infinity, x: 0, y: 0};
  const check = (/** @type {MouseEvent} */ e) => {
    if (!e.detail) return;
    if (!repeats(e, last)) return void (last = {at: e.timeStamp, x: e.x, y: e.y});
    e.stopPropagation();
    e.preventDefault();
  };
  bar.addEventListener('click', check, true);
}

/** In an editor, a button that removes a row brings the next row's button under the pointer. So the second half of a double
 * click or tap neither presses a button nor follows one, except a button with `data-repeats`, such as *Undo*.
 * @param {HTMLElement} root */
export function pressButtonsOnce(root) {
  let last = {at: -Infinity, x: 0, y: 0, isOnButton: false};
  let isMouse = true;
  const check = (/** @type {MouseEvent} */ e) => {
    if (!e.detail) return;
    const isOnButton = Boolean(/** @type {Element} */ (e.target).closest('button:not([data-repeats])'));
    const isSecond = isMouse ? e.detail > 1 : repeats(e, last);
    if (!isSecond || !(isOnButton || last.isOnButton))
      return void (last = {at: e.timeStamp, x: e.x, y: e.y, isOnButton});
    e.stopPropagation();
    e.preventDefault();
  };
  root.addEventListener('pointerdown', e => (isMouse = e.pointerType === 'mouse'), true);
  root.addEventListener('click', check, true);
}
