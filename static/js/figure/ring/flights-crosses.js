/** Keeps the crosses of lost messages apart from the arrows of delivered ones, so that no arrow seems to have been lost. */

import {boxAround, sampled} from './geometry.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Flight} from './flights-placed.js' */

/** A cross keeps this distance from an arrow, if its route has room. */
const CLEARANCE_PX = 8;

/** @param {Flight} flight */
const isArrow = ({hasWake, isDoomed}) => hasWake && !isDoomed;

/** Whether two messages are between the same two nodes. Both directions share one route. @param {Flight} a @param {Flight} b */
const shareRoute = ({m: a}, {m: b}) => [a.src, a.dst].every(id => id === b.src || id === b.dst);

/** Whether a cross is drawn in place of an arrow on its route. The one with the words stays, and otherwise the later one. A
 * lost reply counts only if the sentence is about it. @param {Flight} cross @param {Flight} arrow @param {number} worded */
function prevails(cross, arrow, worded) {
  if ([cross.id, arrow.id].includes(worded)) return cross.id === worded;
  return cross.id > arrow.id && (cross.hasWake || (cross.m.src === arrow.m.src && cross.look !== 'heartbeat'));
}

/**
 * Leaves only one of a cross and an arrow that share a route. Beside arrows, every cross gets its dotted line, which shows
 * whose it is.
 * @param {Flight[]} flights @param {number} worded the id of the message that has words @returns {Flight[]}
 */
export function withoutCrossedArrows(flights, worded) {
  const arrows = flights.filter(isArrow);
  if (!arrows.length) return flights;
  const crosses = flights.filter(({state}) => state === 'lost');
  const hidden = crosses.flatMap(cross =>
    arrows.flatMap(arrow => {
      if (!shareRoute(cross, arrow)) return [];
      if (!prevails(cross, arrow, worded)) return cross;
      return arrow.isOpen ? [] : arrow; // a message that is still on its way can be touched
    }),
  );
  return flights.filter(it => !hidden.includes(it)).map(it => (crosses.includes(it) ? {...it, hasWake: true} : it));
}

/** Whether a message that no sentence is about was lost to a cut that has been repaired. Its cross ends with that cut.
 * @param {import('./flights-chosen.js').Trip} trip @param {Ctx['store']} store @param {View} view */
export function isOfHealedCut({m, end, role}, store, view) {
  if (end?.kind !== 'drop' || role === 'told') return false;
  const isCutIn = (/** @type {View|null} */ it) => it?.network.cut.some(([from, to]) => from === m.src && to === m.dst);
  return !isCutIn(view) && [m.id, end.seq].some(seq => isCutIn(store.viewAt(seq)));
}

/** Returns small boxes along all arrows, which a cross should stay out of. @param {Flight[]} flights */
export const arrowBoxes = flights =>
  flights.filter(isArrow).flatMap(({route}) => sampled(route, CLEARANCE_PX).map(it => boxAround(it, 2 * CLEARANCE_PX)));
