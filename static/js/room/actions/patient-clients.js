/** A patient client retries only when a button lets it, so that no retry hides what has become of its first try. Lessons have
 * such clients, and so has the live room. A button's request must then not wait behind an old one, or at a crashed server. */

import {leaders} from '../../core/leaders.js';
import {invitation} from '../../lenses/invitations.js';
import {Scene, isStuck} from '../../lenses/shared/scene.js';
import {PLACES, isRepair} from './places.js';

/** @import {ClusterNow, Ctx, Invitation, Lens, View} from '../../types.js' */

/** No story waits for a retry that is further away. */
const MAX_WAIT_US = 4_000_000;
/** Any other client would have retried after this time. */
const USUAL_TIMEOUT_US = 400_000;

/** Whether the room's configuration makes this service's clients patient. A lesson gives them long time-outs instead.
 * @param {Ctx} ctx @param {Lens} lens */
export const hasPatientClients = ({store}, lens) => store.services[lens.client]?.options?.patient?.length > 0;

/** Whether a client waits, and will neither retry nor give up soon. @param {View|null} view @param {Lens} lens @param {string} client */
export const isDormant = (view, lens, client) =>
  ['retry', 'timeout'].some(timer => waitsLong(view, lens, client, timer));

/** @param {View|null} view @param {Lens} lens @param {string} client @param {string} timer */
function waitsLong(view, lens, client, timer) {
  const {state, timers} = view?.nodes[client]?.services[lens.client] ?? {};
  return Boolean(view && state?.pending && (timers?.[timer]?.[1] ?? 0) - view.time > MAX_WAIT_US);
}

/** Whether a server is down, or apart from the latest leader. @param {View|null} view @param {Lens} lens @param {string} server */
function isOutOfService(view, lens, server) {
  if (!view) return false;
  const [leader = server] = leaders(view, lens);
  return view.nodes[server]?.status !== 'up' || !new Scene(view, lens).talk(server, leader);
}

/** Sends a request to a running server that its client can reach, on the latest leader's side of a cut. Any other command stays as it is.
 * @param {string} text @param {ClusterNow} now @param {Lens} lens */
export function toRunningServer(text, {view, up, members, leader, on, state}, lens) {
  const [verb, client] = text.split(' ');
  if (verb !== 'request' || !text.endsWith(on) || text.includes(' at ')) return text;
  const {server: known} = view?.nodes[client]?.services[lens.client]?.state ?? {};
  const reached = up.filter(id => !view?.network.cut.some(link => link.includes(id) && link.includes(client)));
  const member = reached.find(id => !lens.isOutsider?.(id, members.map(state)));
  const server = reached.includes(leader) ? leader : lens.majority(members.length) ? member : '';
  const usual = known || members[0];
  const isUseless = !reached.includes(usual) || (server === leader && isOutOfService(view, lens, usual));
  const isLost = isUseless && !waitsLong(view, lens, client, 'retry');
  return server && isLost ? `${text.slice(0, text.length - on.length)} at ${server}${on}` : text;
}

/** The same, and a client that waits for a distant retry first tries again.
 * @param {string} text @param {ClusterNow} now @param {Lens} lens @returns {string[]} */
export function withoutLongWait(text, now, lens) {
  const [verb, client] = text.split(' ');
  const isBehind = verb === 'request' && text.endsWith(now.on) && waitsLong(now.view, lens, client, 'retry');
  return isBehind ? [retryCommand(client, lens, now.on), text] : [toRunningServer(text, now, lens)];
}

/** @param {string} client @param {Lens} lens @param {string} on */
const retryCommand = (client, lens, on) => `timeout ${client} retry${on && ` on ${lens.client}`}`;

/** Whether a client has waited so long for a distant retry, and no message of its request is on the way to or from it.
 * @param {View|null} view @param {Lens} lens @param {string} client @param {number} leastUs */
export function waitsInVain(view, lens, client, leastUs) {
  if (!view || !waitsLong(view, lens, client, 'retry') || view.nodes[client].status !== 'up') return false;
  const [asked] = view.nodes[client].services[lens.client].timers.retry;
  const own = Object.values(view.messages).filter(m => !m.held && [lens.service, lens.client].includes(m.service));
  return view.time - asked >= leastUs && !own.some(({src, dst}) => src === client || dst === client);
}

/** How long a client must have waited before a button's request is left to another. @param {Ctx} ctx @param {View|null} view
 * @param {Lens} lens @param {string} client */
export function leastDelayUs(ctx, view, lens, client) {
  if (!waitsLong(view, lens, client, 'retry') || isStoryOver(ctx)) return 0;
  return isOutOfService(view, lens, view?.nodes[client].services[lens.client].state.server) ? 0 : USUAL_TIMEOUT_US;
}

/** Whether a client waits in vain, although the service works. @param {View|null} view @param {Lens} lens @param {string} client @param {number} leastUs */
export const isStranded = (view, lens, client, leastUs) =>
  Boolean(view && waitsInVain(view, lens, client, leastUs) && !isStuck(view, lens));

/** Whether the picture shows the end of an action's story, after which nothing more comes of a request. @param {Ctx} ctx */
function isStoryOver({playhead: {player, roomPlayer, activity}, store}) {
  if (activity.isWaiting) return false;
  return player?.count ? player.isLast && player.hasMoved : roomPlayer?.openAction?.branch === store.branch;
}

/** How long a client must have waited to be offered a retry. Without a story, as after a reload, its answer may still be in
 * the making. A client that a lesson keeps waiting is offered one only after an action. @param {Ctx} ctx @param {Lens[]} lenses */
function leastWaitUs(ctx, lenses) {
  const {player, roomPlayer, activity} = ctx.playhead;
  if (lenses.some(lens => hasPatientClients(ctx, lens)))
    return isStoryOver(ctx) ? 0 : player?.count ? Infinity : USUAL_TIMEOUT_US;
  const hasActed = roomPlayer?.openAction?.branch === ctx.store.branch && !activity.isWaiting;
  return hasActed && (!roomPlayer.hasOwnStory || roomPlayer.isLast) ? 0 : Infinity;
}

/** Once a story has left a client waiting although the service works, a button lets it try again, side by side with both
 * services. That takes a free place, or else the last one that is no repair.
 * @param {Invitation[]} row @param {Ctx} ctx @param {ClusterNow} now @param {Lens[]} lenses those on screen */
export function withRetry(row, ctx, now, lenses) {
  const waiting = (/** @type {ClusterNow} */ {view}, leastUs = 0) =>
    lenses.flatMap(lens =>
      Object.keys(view?.nodes ?? {}).flatMap(client => (isStranded(view, lens, client, leastUs) ? {lens, client} : [])),
    );
  if (!waiting(now, leastWaitUs(ctx, lenses)).length) return row;
  const run = (/** @type {ClusterNow} */ s) => {
    const all = waiting(s);
    const chosen = all.filter(({client}) => client === all.at(-1)?.client);
    return all.length ? chosen.map(({lens, client}) => retryCommand(client, lens, s.on)) : 'invitation.retry.needless';
  };
  const retry = invitation('retry', 'ask', run, {params: s => ({client: waiting(s).at(-1)?.client ?? ''})});
  const place = row.length < PLACES ? row.length : row.findLastIndex(({name}) => !isRepair(name));
  return row.toSpliced(place, 1, retry);
}
