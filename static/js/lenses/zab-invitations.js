/** *Write, and crash the leader* in ZAB. Equal logs elect the highest id, so the write reaches only one follower with a low id. */

import {invitation} from './invitations.js';

/** @import {ClusterNow, Invitation} from '../types.js' */

/** The servers to which the leader sends its proposals, lowest id first. @param {ClusterNow} s */
const followersOf = s => s.members.filter(id => s.state(s.leader).learners?.[id] && !s.options.observers?.includes(id));

/** @param {Invitation} ask makes the write
 * @param {(client: import('../types.js').Fields) => boolean} isIdle whether a client's next request goes out at once
 * @param {(client: import('../types.js').Fields) => number} [proposalsBefore] how many others its request needs first */
export function interruptWrite(ask, isIdle, proposalsBefore = () => 0) {
  /** @param {ClusterNow} s */
  function run(s) {
    const asked = ask.run(s);
    if (typeof asked === 'string') return asked;
    if (!s.leader) return 'actions.why.no-leader';
    const followers = followersOf(s);
    if (!followers.length) return 'actions.why.leads-alone';
    const reached = followers[followers.length > 2 ? 1 : 0]; // among many, it then beats both a higher and a lower id
    const others = followers.filter(id => id !== reached);
    // What a server has sent survives its crash.
    return [...asked, `crash ${s.leader}`, ...others.map(id => `drop Proposal ${s.leader} -> ${id}${s.on} if any`)];
  }
  const clientOf = (/** @type {ClusterNow} */ s) => s.clients[s.client] ?? {};
  return invitation('interrupt-write', 'close', run, {
    after(s) {
      const {length} = followersOf(s);
      return {message: 'Proposal', count: 1 + proposalsBefore(clientOf(s)) * length, commands: length};
    },
    isReady: s => !s.isAsked && isIdle(clientOf(s)) && s.up.every(id => s.state(id).phase === 'broadcast'),
  });
}
