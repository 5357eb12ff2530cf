/** A server that nobody hears still receives and stores, but a standing rule drops all that it sends in one service. */

/** The services in which such a server counts as cut off: they need only a majority, and it can be part of none. */
export const SILENCEABLE = ['raft', 'multi-paxos', 'paxos', 'zab', 'zookeeper'];

/** The server that a rule or a command silences in a service, or ''. @param {string} text @param {string} [service] or any */
export function silencedBy(text, service) {
  const [, node = '', own = service] = /^drop every \* (\w+) -> \*(?: on ([\w-]+))?$/.exec(text) ?? [];
  return !service || own === service ? node : '';
}

/** @param {import('../../types.js').View} view @param {string} service */
export const unheardIn = ({network: {rules = []}}, service) =>
  SILENCEABLE.includes(service) ? rules.flatMap(rule => silencedBy(rule, service) || []) : [];

/** @param {string} node @param {string} on the end of a command that names the service */
export const silence = (node, on) => `drop every * ${node} -> *${on}`;
