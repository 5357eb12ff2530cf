/** The way of each client's latest request: to its server, on to the leader, and back. */

import {bodyOf} from '../../core/events.js';
import {firstNameOf} from '../zookeeper-values.js';

/** @import {Event as TraceEvent, Fields} from '../../types.js' */
/**
 * `call`, `hop` and `reply` are the ids of its messages, or 0 until they are sent.
 * @typedef {object} Trip
 * @property {string} name of the client
 * @property {string} machine
 * @property {string} server
 * @property {number} time at which it began
 * @property {Fields} operation with the `op` "connect", the client asks for a connection
 * @property {number} xid
 * @property {number} call
 * @property {number} hop
 * @property {number} reply
 * @property {string} [leader] to which its server has passed it
 * @property {Fields} [answer]
 * @property {number} [zxid] of its committed transaction
 */

const MAX_TRIPS = 16;

/** @param {Trip[]} trips @param {(trip: Trip) => boolean} isIt @param {Partial<Trip>} fields */
export function withChange(trips, isIt, fields) {
  const at = trips.findLastIndex(isIt);
  return at < 0 ? trips : trips.with(at, {...trips[at], ...fields});
}

/** @param {Trip[]} trips @param {TraceEvent} event that sends a message
 * @param {(machine: string) => number} sessionOf @returns {Trip[]} the latest last */
export function afterSending(trips, event, sessionOf) {
  const {node, seq, time} = event;
  const {dst, type, fields} = bodyOf.send(event);
  const {xid = 0, operation = {op: 'connect'}, command} = fields;
  if (type === 'Connect' || (type === 'Call' && xid > 0)) {
    const name = firstNameOf(node);
    const trip = {name, machine: node, server: dst, time, operation, xid, call: seq, hop: 0, reply: 0};
    return [...trips.filter(it => it.name !== name), trip].slice(-MAX_TRIPS);
  }
  if (type === 'Reply' || type === 'Connected')
    return withChange(trips, it => it.machine === dst && it.xid === xid && !it.reply, {reply: seq, answer: fields});
  if (type !== 'Request' && type !== 'Sync') return trips;
  const session = Number(command?.session ?? fields.client);
  const isPassedOn = (/** @type {Trip} */ it) =>
    it.server === node && !it.hop && !it.reply && it.xid > 0 && sessionOf(it.machine) === session;
  return withChange(trips, isPassedOn, {hop: seq, leader: dst});
}
