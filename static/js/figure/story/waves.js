/** Groups messages into waves. A wave is the messages of one type that a node sends at the same time, or the replies
 * that are in flight to one node together. A sentence describes a whole wave. */

import {requestOf} from '../stage/effects.js';
import {isIdle} from '../stage/weight.js';

/** @import {Ctx, Lens, Message} from '../../types.js' */

/** Whether a message carries no news, such as a heartbeat or a positive reply to one.
 * @param {Message} m @param {Lens} lens @param {Pick<Ctx['store'], 'event'>} trace */
export function isRoutine(m, lens, trace) {
  const store = /** @type {Ctx['store']} */ (trace);
  const {small, reply, ok} = lens.message(m);
  const request = reply && ok && !small && requestOf(m, store);
  return Boolean(small || (request && lens.message(request).small) || isIdle(m, lens, store));
}

/** @param {Message} m @param {Message} member of the wave @param {Lens} lens @param {Pick<Ctx['store'], 'event'>} trace */
export function isOfWave(m, member, lens, trace) {
  if (m.type !== member.type) return false;
  if (m.src === member.src && m.sent === member.sent) return true;
  const fliesAlong = m.dst === member.dst && m.sent < member.arrives && member.sent < m.arrives;
  return fliesAlong && lens.message(m).reply && !isRoutine(m, lens, trace);
}
