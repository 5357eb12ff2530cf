/** The one guard of a room's and a desk's buttons. It refuses the second half of a double tap, if the first half has changed
 * what the button does. Each tap prolongs it, so quick clicking through a story stops at the result. *Next* always counts. */

const DOUBLE_TAP_MS = 900;
/** The turn of all presses that only go on. */
export const NEXT_TURN = 'next';

export class DoubleTap {
  /** What the last press that counted has done. @type {string|symbol} */
  turn = '';
  /** The time, as from `performance.now()`, until which a tap is the second half of that press. */
  until = 0;

  /** @param {(key: string) => void} say shows the sentence with this key */
  constructor(say) {
    this.say = say;
  }

  /** Returns for how many more ms a tap would be refused. @param {string} turn */
  remainingMs(turn) {
    return turn === NEXT_TURN || turn === this.turn ? 0 : Math.max(0, this.until - performance.now());
  }

  /** Returns whether a tap counts, and says so if it does not.
   * @param {string|symbol} turn what the button offered @param {boolean} [isSecond] where the browser has counted the taps */
  admits(turn, isSecond = performance.now() < this.until) {
    const counts = !isSecond || turn === NEXT_TURN || turn === this.turn;
    this.until = performance.now() + DOUBLE_TAP_MS;
    if (counts) this.turn = turn;
    else this.say('story.why.changed');
    return counts;
  }
}

/** @param {Pick<import('../types.js').Ctx, 'actions'|'i18n'>} ctx */
export const doubleTapIn = ctx => new DoubleTap(key => ctx.actions.notice(ctx.i18n.t(key)));
