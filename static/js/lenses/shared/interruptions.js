/** *Write, and crash the leader*: the write reaches only one other server, so it can end either way. Where timers decide the
 * election, that server's runs out first, so that one election is enough. */

import {invitation, write} from '../invitations.js';

/** @import {ClusterNow, Fields, Invitation} from '../../types.js' */

/** The one server that gets the write. ZAB elects the highest id among equal logs, so it has a low one. Among many, it then
 * beats both a higher and a lower id. @param {string[]} receivers lowest id first */
export const holderAmong = receivers => receivers[receivers.length > 2 ? 1 : 0];

/** The commands after which a sender is down, and only one of its last messages arrives. What a server has sent survives its crash.
 * @param {string} sender @param {string} message @param {string[]} receivers lowest id first @param {string} on */
export function crashReachingOne(sender, message, receivers, on) {
  const others = receivers.filter(id => id !== holderAmong(receivers));
  return [`crash ${sender}`, ...others.map(id => `drop ${message} ${sender} -> ${id}${on} if any`)];
}

/** @param {ClusterNow} s */
const clientOf = s => s.clients[s.client] ?? {};

/** @param {Invitation} ask makes the write @param {(s: ClusterNow) => string[]} followersOf
 * @param {(s: ClusterNow) => ReturnType<NonNullable<Invitation['after']>>} momentOf when the leader sends it on
 * @param {(s: ClusterNow) => boolean} isReady @param {(s: ClusterNow) => string[]} [timersOf] the commands that begin the election */
function interruption(ask, followersOf, momentOf, isReady, timersOf = () => []) {
  /** @param {ClusterNow} s */
  function run(s) {
    const asked = ask.run(s);
    if (typeof asked === 'string') return asked;
    if (!s.leader) return 'actions.why.no-leader';
    if (!followersOf(s).length) return 'actions.why.leads-alone';
    return [...asked, ...crashReachingOne(s.leader, momentOf(s).message, followersOf(s), s.on), ...timersOf(s)];
  }
  return invitation('interrupt-write', 'close', run, {
    after: s => ({...momentOf(s), commands: followersOf(s).length + timersOf(s).length}),
    isReady: s => !s.isAsked && isReady(s),
    isArranged: true,
  });
}

/** The command that lets the holder's timer run out first. With Raft's `checkQuorum` or `preVote`, the others would ignore so
 * early a candidate. A server without a vote has no election timer. @param {ClusterNow} s @param {string[]} followers */
function holderFirst({options, timers, on}, followers) {
  const holder = holderAmong(followers);
  return options.checkQuorum || options.preVote || !timers(holder).election ? [] : [`timeout ${holder} election${on}`];
}

/** @param {(s: ClusterNow) => string[]} followersOf @param {string} message that carries the write
 * @param {string} rule by which the leader takes it. Heartbeats and repeats before that may be of the same type @returns {Invitation} */
const ofLog = (followersOf, message, rule) =>
  interruption(
    write,
    followersOf,
    () => ({message, count: 1, rule}),
    s => Boolean(s.leader) && !clientOf(s).pending && followersOf(s).every(id => s.state(id).leaderId === s.leader),
    s => holderFirst(s, followersOf(s)),
  );

/** @param {ClusterNow} s */
const othersOf = s => s.up.filter(id => id !== s.leader);

export const interruptAppend = ofLog(
  s => othersOf(s).filter(id => s.state(s.leader).nextIndex?.[id]),
  'AppendEntries',
  'accept-command',
);
export const interruptAccept = ofLog(othersOf, 'Accept', 'assign-slot');

/** The servers to which ZAB's leader sends its proposals. @param {ClusterNow} s */
const learnersOf = s => s.members.filter(id => s.state(s.leader).learners?.[id] && !s.options.observers?.includes(id));

/** @param {Invitation} ask makes the write
 * @param {(client: Fields) => boolean} isIdle whether a client's next request goes out at once
 * @param {(client: Fields) => number} [proposalsBefore] how many others its request needs first */
export const interruptProposal = (ask, isIdle, proposalsBefore = () => 0) =>
  interruption(
    ask,
    learnersOf,
    s => ({message: 'Proposal', count: 1 + proposalsBefore(clientOf(s)) * learnersOf(s).length}),
    s => isIdle(clientOf(s)) && s.up.every(id => s.state(id).phase === 'broadcast'),
  );
