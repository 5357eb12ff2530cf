/**
 * A viewer cannot look ahead, and so gets no story of what happens while nobody leads. The caption then has remarks,
 * and the picture rests before an event that would end one unread. It catches up afterwards (core/clock.js).
 */

/** @import {Ctx} from '../../types.js' */

/** How far a picture that follows the room may move now. @param {Ctx} ctx @param {number} time on screen
 * @param {number} wanted the time to which it would move */
export function restBefore({store, narrator}, time, wanted) {
  const unread = [...(narrator?.stages.values() ?? [])].filter(({remarks}) => remarks.isRunning);
  if (!unread.length) return wanted;
  const events = store.range(store.seqAt(time) + 1, store.seqAt(wanted));
  const ending = events.find(event => {
    const view = store.viewAt(store.seqAt(event.time)); // no picture stands between events of the same time
    return view && unread.some(({remarks}) => remarks.isEndedBy(event, view));
  });
  return ending ? ending.time - 1 : wanted;
}
