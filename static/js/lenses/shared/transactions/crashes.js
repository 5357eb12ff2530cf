/** Crashes on lanes. A long wait takes little room there, so a bar that lasted for seconds can be too narrow to see. */

/** @import {LaneSpan} from '../boards/types.js' */

/** Keeps two places apart and in order, until `withVisibleCrashes` spreads them. */
export const JUST_AFTER = 1e-6;
/** The width that each bar gets if there is room. Two lines are 1 apart. */
const WANTED_WIDTH = 0.3;

/** Between two lines with a crash or a restart, the ends of all bars move apart. They keep their order.
 * @param {LaneSpan[]} spans @param {number} now the place of the present @returns {LaneSpan[]} */
export function withVisibleCrashes(spans, now) {
  const endsOf = (/** @type {LaneSpan} */ {from, to, isOver}) => (isOver ? [from, to] : [from]);
  const places = [...new Set(spans.flatMap(endsOf))].filter(place => place % 1).sort((a, b) => a - b);
  const lines = new Set(
    spans
      .filter(({look}) => look === 'down')
      .flatMap(endsOf)
      .map(Math.floor),
  );
  const moves = new Map(
    [...lines].flatMap(line =>
      spread(
        places.filter(it => Math.floor(it) === line),
        line,
        now,
      ),
    ),
  );
  const present = Math.max(now, ...moves.values());
  const moved = (/** @type {number} */ place) => moves.get(place) ?? place;
  return spans.map(span => ({
    ...span,
    from: moved(span.from),
    to: span.isOver ? moved(span.to) : Math.max(present, moved(span.from)),
  }));
}

/** @param {number[]} places in order @param {number} line the one before them @param {number} now
 * @returns {[number, number][]} each with its new place */
function spread(places, line, now) {
  const width = Math.min(WANTED_WIDTH, 0.9 / (places.length + 1));
  return places.map((place, i) => {
    const latest = [...places.slice(i), Math.min(now, line + 1)].map((later, between) => later - between * width);
    return [place, Math.max(line + (i + 0.5) * width, Math.min(...latest))];
  });
}
