/** A cluster that runs: what `quorumscope logs --follow -` has read so far, as soon as there is more (app/operate/logs/followed_logs.py). */

import {fetchJson} from '../../core/api.js';

/** In wall ms, before a command that cannot be reached, or has read all, is asked again: it may be started anew. */
const LATER = 2000;
/** The command answers within 20 s, also if nothing is new. */
const MAX_SILENCE_MS = 30_000;

/** `run` is another one after the command was started again. `problem` says why a story has no stage.
 * @typedef {{version: number, run: string, over: boolean, story?: import('./reading.js').Story, problem?: {en: string, zh: string}|null}} Followed */

/** Goes on after the logs have ended: whoever starts the command again gets the same link, and the page begins anew.
 * @param {string} token the link's @param {(said: Followed|null) => void} tell called with whatever is new; null while there is no answer */
export async function follow(token, tell) {
  const address = `/api/followed-logs/${encodeURIComponent(token)}`;
  /** @type {Followed|null} */ let last = null;
  let isThere = true;
  let asking = new AbortController();
  document.addEventListener('visibilitychange', () => document.hidden || asking.abort('woken'));
  for (;;) {
    asking = new AbortController();
    const timer = setTimeout(() => asking.abort(), MAX_SILENCE_MS);
    try {
      /** @type {Followed} */ const said = await fetchJson(
        `${address}?known=${last?.version ?? 0}&run=${encodeURIComponent(last?.run ?? '')}`,
        {signal: asking.signal},
      );
      asking.signal.throwIfAborted(); // a body that was cut off reads as empty
      if (last && said.run !== last.run) return location.reload();
      if (said.version !== last?.version || !(isThere || said.over)) tell(said);
      isThere = true;
      last = said;
    } catch {
      if (asking.signal.reason === 'woken') continue;
      isThere = false;
      if (!last?.over) tell(null);
    } finally {
      clearTimeout(timer);
    }
    if (!isThere || last?.over) await new Promise(done => setTimeout(done, LATER));
  }
}

/** The token in this page's link. */
export const followed = () => new URLSearchParams(location.hash.slice(1)).get('follow') ?? '';
