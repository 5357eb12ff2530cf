/** What a page asks of a look-ahead: the services on stage, and a span of virtual time. It may end once the cluster is calm. */

import {isClaim} from './claims.js';

const SPAN_US = 2_000_000;
/** The span for a claim's script, and for a story that has no result in the usual one. */
export const FAR_SPAN_US = 5_000_000;
/** A room runs faster than this speed because its time-outs are long. It needs twice the span. */
const SLOW_ROOM_SPEED = 0.02;

/** @param {import('../types.js').Ctx} ctx */
export function horizonOf({showing, lenses, store}) {
  const shown = showing.names.map(name => lenses.of(name));
  const isSlow = store.transport.speed > SLOW_ROOM_SPEED || shown.some(lens => lens.takesLong);
  const services = shown.flatMap(lens => [lens.service, lens.hears ?? []]).flat();
  return {services, span: isClaim(store) ? FAR_SPAN_US : SPAN_US * (isSlow ? 2 : 1), calm: true};
}
