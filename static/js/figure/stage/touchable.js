/** Decides which identical messages are drawn and clicked as one while the run is paused. */

/** @import {Ctx, Message} from '../../types.js' */

/** Messages that say the same on the same link are one thing to a visitor: one is drawn, and a touch hits them all.
 * A heartbeat can carry what a message of its type does, so it counts too.
 * @param {Pick<Ctx, 'lenses'|'i18n'>} ctx @param {Message} m @param {Message} original */
export function isCopyOf({lenses, i18n}, m, original) {
  const isAlike = /** @type {const} */ (['src', 'dst', 'type', 'service']).every(name => m[name] === original[name]);
  if (!isAlike || m.id === original.id || Boolean(m.held) !== Boolean(original.held)) return false;
  const lens = lenses.of(m.service);
  return Boolean(lens.message(m).small) || lens.pill(m, i18n) === lens.pill(original, i18n);
}
