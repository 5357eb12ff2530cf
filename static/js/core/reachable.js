/** Finds out when a server that could not be reached is back. It uses requests, because browsers delay a socket after many
 * that have failed. */

import {BASE} from './base.js';

const RETRY_MS = 500,
  TIMEOUT_MS = 4000;

/** Resolves when the server answers, with whether it had not at first. A hidden page asks only once. */
export async function whenReachable() {
  for (let wasAway = false; ; wasAway = true) {
    /** @type {RequestInit} */ const init = {cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS)};
    const answer = wasAway && document.hidden ? null : await fetch(`${BASE}/healthz`, init).catch(() => null);
    if (answer && answer.status < 502) return wasAway; // a proxy answers for a server that is down
    await new Promise(resolve => setTimeout(resolve, RETRY_MS));
  }
}
