/** The laws that are spoken of on a page: those of the protocols on its stages, since its run is judged. */

/** Laws that are broken again, by their ids: the event that did it, and data for the law's sentence.
 * @typedef {Record<string, {seq: number, data: Record<string, any>}>} BrokenAgain */

/**
 * Each law's id with the event that broke it, or 0 while it holds. Where a challenge is tried, the record begins with it:
 * what the lesson broke before is no longer held against the run, but what breaks the same law again is.
 * @param {import('../types.js').Ctx} ctx @param {import('../types.js').View|null|undefined} view @returns {Record<string, number>}
 */
export function lawsOnStage({store, playhead}, view) {
  const shown = (/** @type {string} */ name) => !playhead.services.length || playhead.services.includes(name);
  const of = (/** @type {boolean} */ is) =>
    Object.entries(store.services).flatMap(([name, service]) => (shown(name) === is ? service.laws : []));
  const others = new Set(of(false));
  for (const law of of(true)) others.delete(law);
  const again = (/** @type {string} */ law) => {
    const seq = playhead.again?.[law]?.seq ?? Infinity;
    return seq <= (view?.seq ?? 0) ? [[law, seq]] : [];
  };
  return Object.fromEntries(
    Object.entries(view?.laws ?? {})
      .filter(([law]) => !others.has(law))
      .flatMap(([law, seq]) => (isBefore(playhead, seq) ? again(law) : [[law, seq]])),
  );
}

/** Whether a law was broken before the run is judged. @param {import('../types.js').Ctx['playhead']} playhead @param {number} seq */
export const isBefore = ({judgedFrom = 0}, seq) => seq > 0 && seq <= judgedFrom;

/** Judges a run from an event on; `again`: laws that were broken before and are broken anew.
 * @param {import('../types.js').Ctx['playhead']} playhead @param {number} seq @param {BrokenAgain} [again] */
export function judgeFrom(playhead, seq, again = {}) {
  if (playhead.judgedFrom === seq && JSON.stringify(again) === JSON.stringify(playhead.again)) return;
  Object.assign(playhead, {judgedFrom: seq, again});
  playhead.changed({all: true});
}

/** For how much virtual time a broken law is news, if nobody acts. */
const NEWS_US = 2_000_000;

/** Whether the event that broke a law belongs to what is shown: no later command has begun something else, and its story is
 * still being told or little time has passed. @param {import('../types.js').Ctx['store']} store @param {number} seq
 * @param {import('../types.js').View} view */
export function isJustBroken(store, seq, view) {
  const [broke] = store.range(seq, seq);
  if (!broke) return false;
  const isTold = (store.transport.story?.origin?.after ?? Infinity) <= seq;
  if (!isTold && view.time - broke.time > NEWS_US) return false;
  return !store.range(seq, view.seq).some(({kind, time}) => kind === 'command' && time > broke.time);
}
