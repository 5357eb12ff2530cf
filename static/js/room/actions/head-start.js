/** A button that causes an election waits for a heartbeat after which one timer is well ahead, so that the vote is not split.
 * Every heartbeat draws the timers anew, so that takes only a few, and adds no command to the run. */

/** @import {ClusterNow, Lens} from '../../types.js' */

/** A request for votes takes at most this long on the usual links. */
const HEAD_START_US = 25_000;

/** Whether the first candidate's request will reach the other servers before their timers run out, and be granted: a server that
 * has missed the last election would ask with too low a ballot. It is also true where waiting is of no use: an election has
 * begun, or timers elect nobody, as in ZAB.
 * @param {Pick<ClusterNow, 'view'|'members'|'leader'|'state'|'timers'>} now @param {Pick<Lens, 'service'|'era'>} lens
 * @param {string[]} electors the servers that will be left to elect a leader */
export function hasHeadStart({view, members, leader, state, timers}, lens, electors) {
  const endOf = (/** @type {string} */ id) => timers(id).election?.[1];
  const [first, second] = electors.filter(endOf).sort((a, b) => endOf(a) - endOf(b));
  const knowsLatestEra = (/** @type {string} */ one) =>
    electors.every(id => lens.era(state(id)) <= lens.era(state(one)));
  if (!leader || !second || !knowsLatestEra(leader) || 2 * electors.length <= members.length) return true;
  const resetsTimer = Object.values(view?.messages ?? {}).some(
    m => m.service === lens.service && m.src === leader && electors.includes(m.dst),
  );
  return !resetsTimer && knowsLatestEra(first) && endOf(second) - endOf(first) > HEAD_START_US;
}
