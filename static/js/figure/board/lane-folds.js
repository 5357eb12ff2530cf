/** Which rounds of the lanes are drawn where not all fit. A transaction keeps those that explain its outcome. */

/** @import {LaneMark, Lanes, Round} from '../../lenses/shared/boards/types.js' */
/**
 * @typedef {object} Folds
 * @property {{key: string, place: number, marks: Record<string, LaneMark>}[]} tucked the marks of rounds without a
 *   message, which need no room of their own: they stand between their neighbours
 * @property {number[]} folds the places at which rounds are left out; -1 is the left edge
 */

/** @param {Round} round */
const marksOf = ({out, back}) => [...Object.values(out), ...Object.values(back)];

/** @param {Round} round */
const isSilent = round => marksOf(round).length > 0 && marksOf(round).every(mark => mark.isAlone);

/** @param {Round} round */
const hasTrouble = round =>
  !isSilent(round) && marksOf(round).some(({sign, fate}) => sign === 'no' || fate === 'lost' || fate === 'late');

/** The indices of the rounds, the most needed first: the present and the last, the first in which something went wrong,
 * the last in which a participant decided alone, and then the newest. @param {Lanes} lanes @param {string} [coordinator] */
function byImportance({rounds, present, txn}, coordinator) {
  const newest = rounds.map((_, i) => i).reverse();
  if (!txn) return newest;
  const alone = rounds.findLastIndex(it => isSilent(it) && Object.keys(it.back).some(id => id !== coordinator));
  const first = [present, newest[0], rounds.findIndex(hasTrouble), alone].filter(i => i >= 0);
  return [...new Set([...first, ...newest.filter(i => !isSilent(rounds[i])), ...newest])];
}

/** @param {Lanes} lanes @param {number} most rounds @returns {Lanes & Folds} with places that count only the rounds that stay */
export function foldedLanes(lanes, most) {
  const {rounds, spans} = lanes;
  const coordinator = Object.entries(rounds[0]?.out ?? {}).find(([, mark]) => mark.sign === 'from')?.[0];
  const kept = byImportance(lanes, coordinator).slice(0, most);
  const keptBefore = (/** @type {number} */ i) => kept.filter(other => other < i).length;
  const seamAt = (/** @type {number} */ i) => (keptBefore(i) ? 2 * keptBefore(i) - 0.5 : -1);
  const gone = rounds.flatMap((round, i) => (kept.includes(i) ? [] : [{round, i}]));
  const isGone = (/** @type {number} */ i) => gone.some(it => it.i === i);
  const moved = (/** @type {number} */ place) => {
    const i = Math.floor(place / 2);
    if (isGone(i)) return seamAt(i);
    return Math.min(place - 2 * gone.filter(it => it.i < i).length, isGone(i + 1) ? seamAt(i + 1) : Infinity);
  };
  const isTucked = (/** @type {Round} */ round) => Boolean(lanes.txn) && isSilent(round);
  return {
    ...lanes,
    rounds: rounds.filter((_, i) => kept.includes(i)),
    present: kept.includes(lanes.present) ? keptBefore(lanes.present) : -1,
    spans: spans.map(span => ({...span, from: moved(span.from), to: moved(span.to)})),
    tucked: gone.flatMap(({round, i}) =>
      isTucked(round) ? {key: round.key, place: seamAt(i), marks: round.back} : [],
    ),
    folds: [...new Set(gone.flatMap(({round, i}) => (isTucked(round) ? [] : seamAt(i))))],
  };
}
