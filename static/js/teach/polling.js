/** Pages without a socket ask again now and then. */

/** Calls `refresh` while the page is seen, and at once when it wakes, is restored by the back button, or is online again.
 * @param {() => unknown} refresh @param {number} everyMs */
export function poll(refresh, everyMs) {
  const ifSeen = () => document.hidden || refresh();
  setInterval(ifSeen, everyMs);
  document.addEventListener('visibilitychange', ifSeen);
  addEventListener('online', ifSeen);
}
