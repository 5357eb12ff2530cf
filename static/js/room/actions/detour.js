/** How the buttons adapt to patient clients, and to a cluster that a class or a lesson has prepared and that was not made for them. */

import {crashLeader, duringFaults, requestInvitation, writeToOldLeader} from '../../lenses/invitations.js';
import {isStuck} from '../../lenses/shared/scene.js';
import {silencedBy} from '../../lenses/shared/unheard.js';
import {isDetour, isTryIt} from './common.js';
import {
  hasPatientClients,
  isDormant,
  isStranded,
  leastDelayUs,
  toRunningServer,
  waitsInVain,
  withoutLongWait,
} from './patient-clients.js';
import {PLACES} from './places.js';

/** @import {ClusterNow, Ctx, Invitation, Invitations, Lens, View} from '../../types.js' */
/**
 * @typedef {object} ButtonPolicy
 * @property {(view: View|null, lens: Lens, client: string) => boolean} ignores whether a client's open request does not count
 * @property {(clients: string[], view: View|null, lenses: Lens[]) => string} clientOf who asks these services, or ''
 * @property {(lens: Lens, now: ClusterNow) => Invitations} invitationsOf
 * @property {(texts: string[], now: ClusterNow, lens: Lens) => string[]} commandsOf what is sent for an invitation's commands
 * @property {(ctx: Ctx, lens: Lens) => unknown} healsRules whether *Heal* is offered for rules that drop or hold messages
 * @property {boolean} needsReadiness whether a press is refused if its precondition does not come true
 */

/** @type {ButtonPolicy} */
const IN_ROOM = {
  ignores: () => false,
  clientOf: clients => clients[0] ?? '',
  invitationsOf: forRoom,
  commandsOf: texts => texts,
  healsRules: ({playhead}, {service}) =>
    playhead.shown.view?.network.rules.some(rule => silencedBy(rule, service)) ||
    playhead.roomPlayer?.openAction?.stories[service]?.conclusion.some(({next}) => next === 'heal'),
  needsReadiness: true,
};

/** @type {ButtonPolicy} */
const IN_CLASS = {
  ...IN_ROOM,
  ignores: (view, lens, client) => isDormant(view, lens, client) && !isSending(view, client),
  clientOf: (clients, view, lenses) =>
    clients.find(id => !lenses.some(lens => isDormant(view, lens, id))) ?? clients[0] ?? '',
  commandsOf: (texts, now, lens) => withClient(texts, now).flatMap(text => withoutLongWait(text, now, lens)),
};

/** @type {ButtonPolicy} */
const IN_TRY_IT = {
  ...IN_CLASS,
  /** During a partition, a free client may be on the side that works. */
  clientOf(clients, view, lenses) {
    const free = view?.network.groups.length && clients.find(id => !lenses.some(lens => isAsking(view, lens, id)));
    return free || IN_CLASS.clientOf(clients, view, lenses) || newClientName(view?.nodes ?? {});
  },
  invitationsOf: forTryIt,
  healsRules: () => true,
  needsReadiness: false, // what a lesson has left open may never finish
};

/** With this many clients waiting, no further one joins: the first tries again, and then makes the new request. */
const MAX_WAITING_CLIENTS = 3;

/** While a client waits in vain, another one asks, so that a retry stays a press of its own. While no service works, requests
 * queue up. @param {Ctx} ctx @returns {ButtonPolicy} */
function withPatientClients(ctx) {
  /** @type {ButtonPolicy['ignores']} */
  const isHeldUp = (view, lens, client) => isStranded(view, lens, client, leastDelayUs(ctx, view, lens, client));
  return {
    ...IN_ROOM,
    ignores: (view, lens, client) => waitsInVain(view, lens, client, leastDelayUs(ctx, view, lens, client)),
    clientOf(clients, view, lenses) {
      const own = clients.filter(id => /^c\d+$/.test(id) && lenses.every(it => view?.nodes[id].services[it.client]));
      const free = own.find(id => !lenses.some(lens => isHeldUp(view, lens, id)));
      const mayJoin = view && own.length > 0 && own.length < MAX_WAITING_CLIENTS;
      return free ?? (mayJoin ? newClientName(view.nodes) : (own[0] ?? ''));
    },
    commandsOf: (texts, now, lens) =>
      withClient(texts, now, ctx.showing.pair ? '' : now.on).flatMap(text =>
        (isHeldUp(now.view, lens, text.split(' ')[1]) ? withoutLongWait : toRunningServer)(text, now, lens),
      ),
  };
}

/** @param {Ctx} ctx @param {Lens[]} lenses of the services that are asked */
export function policyOf(ctx, lenses) {
  if (isTryIt(ctx)) return IN_TRY_IT;
  if (lenses.some(lens => hasPatientClients(ctx, lens))) return withPatientClients(ctx);
  return isDetour(ctx) ? IN_CLASS : IN_ROOM;
}

/** @param {View|null} view @param {Lens} lens @param {string} client */
export const isAsking = (view, lens, client) => Boolean(view?.nodes[client]?.services[lens.client]?.state.pending);

/** @param {View|null} view @param {string} client */
const isSending = (view, client) => Object.values(view?.messages ?? {}).some(({src, held}) => src === client && !held);

/** The name under which a client can join. @param {View['nodes']} nodes */
const newClientName = nodes =>
  `c${1 + Math.max(0, ...Object.keys(nodes).map(id => Number(/^c(\d+)$/.exec(id)?.[1] ?? 0)))}`;

/** Lets the client join that these commands need. @param {string[]} texts @param {ClusterNow} now
 * @param {string} [on] keeps it off the tabs of other services */
function withClient(texts, {view, client}, on = '') {
  const first = texts.find(text => text.split(' ')[1] === client);
  return !first || first.startsWith('join ') || view?.nodes[client] ? texts : [`join ${client}${on}`, ...texts];
}

/** The key that the buttons' client has used last, or else another client. @param {ClusterNow} now @returns {string} */
function keyInUse({client, clients}) {
  const states = [clients[client] ?? {}, ...Object.values(clients)];
  return states.map(({pending, answers}) => (pending ?? answers?.at(-1))?.key).find(Boolean) ?? 'x';
}

const read = duringFaults({
  ...requestInvitation('read-key', now => `get ${keyInUse(now)}`),
  params: now => ({key: keyInUse(now)}),
});

const readAtOldLeader = duringFaults(
  requestInvitation('read-old-leader', now => `get ${keyInUse(now)} at ${now.cutOff}`),
);

/** A client may be busy for good, or beyond the cut. Then a new one asks the old leader.
 * @param {Invitation} one @param {Lens} lens @returns {Invitation} */
const byNearClient = (one, lens) => ({
  ...one,
  isReady: undefined,
  run(now) {
    const {view, cutOff} = now;
    if (!view || !cutOff) return 'actions.why.none-cut-off';
    const isNear = (/** @type {string} */ id) =>
      !view.network.cut.some(link => link.includes(id) && link.includes(cutOff));
    const running = Object.keys(view.nodes).filter(
      id => view.nodes[id].services[lens.client] && view.nodes[id].status === 'up',
    );
    const client = running.find(id => isNear(id) && !isAsking(view, lens, id)) ?? newClientName(view.nodes);
    const texts = one.run({...now, client});
    return typeof texts === 'string' ? texts : withClient(texts, {...now, client});
  },
});

/** While the client's request is stuck, another client writes to the old leader.
 * @param {Lens} lens @param {ClusterNow} now @returns {Invitations} */
function forRoom(lens, {view, client}) {
  const {invitations} = lens;
  if (invitations.oldLeader !== writeToOldLeader || !view || !client) return invitations;
  const isBlocked = isAsking(view, lens, client) && isStuck(view, lens);
  return isBlocked ? {...invitations, oldLeader: byNearClient(writeToOldLeader, lens)} : invitations;
}

/** The lens's invitations, and a read where its service has one and a place is free. Once a leader is cut off, a read
 * goes to it, in place of the crash that a click gives too. @param {Lens} lens @param {ClusterNow} now @returns {Invitations} */
function forTryIt(lens, now) {
  const {invitations, described} = lens;
  const {ask, inLesson: calm = invitations.calm} = invitations;
  if (!described.operations?.get || ask.name !== 'write') return {...invitations, calm};
  const oldLeader = invitations.oldLeader && byNearClient(invitations.oldLeader, lens);
  const row = calm.map(one =>
    one === crashLeader && oldLeader && now.cutOff ? byNearClient(readAtOldLeader, lens) : one,
  );
  return {...invitations, oldLeader, calm: [...row, read].slice(0, PLACES)};
}
