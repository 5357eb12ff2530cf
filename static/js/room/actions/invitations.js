/**
 * The invitations under the picture, as actions. Who may not drive the room gets a branch of their own by the same click.
 */

import {failAsOffline} from '../../core/refused.js';
import {leaders, serversOf} from '../../core/leaders.js';
import {cutOffLeader} from '../../core/cutoff.js';
import {pendingRequests, withPlannedCrashes} from '../../core/pending.js';
import {isStuck} from '../../lenses/shared/scene.js';
import {rowOfBoth} from './both.js';
import {
  ASKS,
  branchOff,
  experiment,
  isDetour,
  mayAct,
  onService,
  playerOf,
  seenMoment,
  tellsStories,
} from './common.js';
import {isAsking, policyOf} from './detour.js';
import {hasHeadStart} from './head-start.js';
import {hasPatientClients, withRetry} from './patient-clients.js';
import {PLACES, isPossible, isRepair, kindOf, labelOf, rowOf, withWhatIf} from './places.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('../../types.js').ClusterNow} ClusterNow */
/** @typedef {import('../../types.js').Invitation} Invitation */
/** @typedef {import('../../types.js').Lens} Lens */
/** @typedef {import('../../types.js').View} View */

/** The cluster as a lens's invitations are asked about it. @param {Ctx} ctx @param {Lens} lens @param {View|null} view @returns {import('../../types.js').ClusterNow} */
function clusterNow(ctx, lens, view) {
  const nodes = view?.nodes ?? {};
  const members = serversOf(view, lens);
  const are = (/** @type {string} */ status) => members.filter(id => nodes[id].status === status);
  const up = are('up');
  const state = (/** @type {string} */ id) => nodes[id]?.services[lens.service]?.state ?? {};
  const on = onService(ctx, lens.service);
  const clients = Object.keys(nodes).filter(id => nodes[id].client && nodes[id].status === 'up');
  const asked = sidesOf(ctx) ?? [lens];
  const policy = policyOf(ctx, asked);
  const client = policy.clientOf(clients, view, asked);
  const {groups = [], cut = [], rules = []} = view?.network ?? {};
  const {serial = 0, waiting = []} = nodes[client]?.services[lens.client]?.state ?? {};
  const requests = serial + waiting.length + pendingRequests(ctx, client);
  const crashes = (/** @type {string} */ service) => ctx.store.services[service]?.crashes;
  return {
    view,
    members,
    up,
    crashable: up.filter(id => Object.keys(nodes[id].services).every(crashes)),
    starts: up.flatMap(id => {
      const order = lens.startOrder?.(state(id));
      return order ? [`tell ${id} ${order}${on}`] : [];
    }),
    paused: are('paused'),
    trapped: members.filter(id => nodes[id].trap),
    liars: members.filter(id => nodes[id].byzantine),
    state,
    timers: id => nodes[id]?.services[lens.service]?.timers ?? {},
    leader: leaders(view, lens)[0] ?? '',
    crashed: are('crashed').sort((a, b) => nodes[b].since - nodes[a].since),
    isCut: Boolean(groups.length || cut.length || (rules.length && policy.healsRules(ctx, lens))),
    slow: view?.network.slow ?? [],
    usualDelay: ctx.store.room?.config?.network?.delay ?? '15ms..25ms',
    client,
    clients: Object.fromEntries(
      clients.filter(id => !nodes[id].joined).map(id => [id, nodes[id].services[lens.client]?.state ?? {}]),
    ),
    number: unusedDigit(
      requests + Math.max(0, clients.indexOf(client)) + 4,
      clients.map(id => nodes[id].services[lens.client]?.state ?? {}),
    ),
    on,
    isAsked: clients.some(id => isAsking(view, lens, id) && !policy.ignores(view, lens, id)),
    options: lens.described.options ?? {},
    cutOff: cutOffLeader(ctx.store, lens, view),
  };
}

/** The lenses of two services that stand side by side. @param {Ctx} ctx */
const sidesOf = ({lenses, showing: {pair, names}}) =>
  pair && names.every(name => lenses.has(name)) ? names.map(name => lenses.of(name)) : undefined;

/** @param {Ctx} ctx @param {Lens} lens @returns {import('./both.js').Side} */
export const sideOf = (ctx, lens) => ({lens, sees: ({view}) => clusterNow(ctx, lens, view)});

/** The view that a command given now would meet: the picture's, unless the room is ahead of it. @param {Ctx} ctx */
function viewToActOn({playhead, store, hands}) {
  const {live, seq, view} = playhead.resolve();
  return live && seq < store.head && !hands?.collectsMarks ? store.viewAt(store.head) : view;
}

/** Those that fit what is going on, with the one that is the natural next question, and what fills their labels.
 * `usual` are those while all is well, out of `all`. @param {Ctx} ctx
 * @returns {{list: Invitation[], usual: Invitation[], all: import('../../types.js').Invitations,
 *   suggested: string, params: (one: Invitation) => Record<string, any>}} */
export function offered(ctx) {
  const now = clusterNow(ctx, ctx.lens, ctx.playhead.shown.view);
  const own = ctx.offers?.invitations ?? [];
  const list = [...invited(ctx, now, own.length), ...own];
  const all = invitationsOf(ctx, now);
  const usual = ctx.showing.pair || ctx.offers ? list : all.calm.filter((one, i) => i < PLACES || one === all.whatIf);
  return {list, usual, all, suggested: suggestion(ctx, list, now), params: one => one.params?.(now) ?? {}};
}

/** The name of the button that is the natural next question, or ''. A request that would get no answer is none.
 * @param {Ctx} ctx @param {Invitation[]} list @param {ClusterNow} now */
function suggestion(ctx, list, now) {
  const {lens, showing, playhead} = ctx;
  const wanted = showing.pair ? [] : (playhead.roomPlayer?.suggestions(lens.service) ?? []);
  if (!wanted.length) return '';
  const useful = list.filter(
    one => isPossible(one, now) && (isRepair(one.name) || !(one.isFutile?.(now) ?? isDown(lens, now))),
  );
  const order = wanted.some(isRepair) ? [...wanted, 'retry'] : ['retry', ...wanted];
  const named = order.map(name => useful.find(one => one.name === name || one.name === `${name}-all`));
  return (named.find(Boolean) ?? useful.find(({name}) => isRepair(name)))?.name ?? '';
}

/** Whether no write can succeed now. @param {Lens} lens @param {ClusterNow} now */
const isDown = (lens, {view}) => !view || isStuck(view, lens);

/** Whether a challenge that is tried here allows its commands, and has a use for them. @param {Ctx} ctx @param {Invitation} one @param {ClusterNow} now */
function mayGive(ctx, one, now) {
  const commands = one.run(now);
  return (
    typeof commands === 'string' ||
    commands.every(text => !ctx.connection.forbids(text) && (ctx.offers?.fits(text) ?? true))
  );
}

/** Those that fit what is going on. Where a challenge rules some out, others take their places.
 * @param {Ctx} ctx @param {ClusterNow} now @param {number} taken how many places a challenge's own buttons have
 * @returns {Invitation[]} */
function invited(ctx, now, taken) {
  const {invitations, endsWithoutClients} = ctx.lens;
  if (endsWithoutClients && !now.client) return [];
  const list = fitting(ctx, now);
  const may = (/** @type {Invitation} */ one) => mayGive(ctx, one, now);
  const most = PLACES - taken;
  if (list.every(may) && (!taken || list.length <= most)) return list;
  const {calm, crashed, cut} = invitations;
  const allowed = [...list, ...calm, ...crashed, ...cut].filter(one => isPossible(one, now) && may(one));
  const kinds = allowed.map(({name}) => kindOf(name, invitations));
  return allowed.filter((_, i) => kinds.indexOf(kinds[i]) === i).slice(0, most);
}

/** @param {Ctx} ctx @param {ClusterNow} now @returns {Invitation[]} */
function fitting(ctx, now) {
  const sides = sidesOf(ctx)?.map(lens => sideOf(ctx, lens));
  const lenses = sidesOf(ctx) ?? [ctx.lens];
  const row = sides ? rowOfBoth(sides, now) : rowOf(invitationsOf(ctx, now), now);
  return isDetour(ctx) || lenses.some(lens => hasPatientClients(ctx, lens)) ? withRetry(row, ctx, now, lenses) : row;
}

/** Those of one service. Lessons, challenges and classes pose their own "what if". @param {Ctx} ctx @param {ClusterNow} now */
function invitationsOf(ctx, now) {
  const all = policyOf(ctx, [ctx.lens]).invitationsOf(ctx.lenses.onStage(ctx.lens), now);
  return ctx.offers || ctx.showing.ofLesson || ctx.store.people.inClass ? all : withWhatIf(all);
}

/** @param {Lens} lens @param {Invitation} invitation */
export const invitationId = (lens, {name}) => `invitation.${lens.service}.${name}`;

/** @param {Lens} lens @param {Invitation} invitation @returns {import('../../types.js').Action} */
export function toAction(lens, invitation) {
  return {
    id: invitationId(lens, invitation),
    label: labelOf(invitation.name, lens.invitations),
    group: 'invitation',
    enabled(ctx) {
      const may = mayAct(ctx);
      if (may !== true && may !== 'actions.why.viewer') return may;
      const found = invitation.run(clusterNow(ctx, lens, ctx.playhead.shown.view));
      return typeof found === 'string' ? found : true;
    },
    run: ctx => press(ctx, lens, invitation),
  };
}

/** @type {WeakMap<Ctx['store'], number>} */ const askings = new WeakMap();

/** The event after which a button last asked for something. A demo that the room plays by itself does not count. @param {Ctx} ctx */
export const askedAfter = ({store}) => askings.get(store) ?? Infinity;

/** @param {Ctx} ctx */
const noteAsking = ({playhead, store}) => askings.set(store, playhead.meant.live ? store.head : playhead.meant.seq);

/** A fault that becomes a mark is drawn at once. For any other press, the page waits.
 * @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
function press(ctx, lens, invitation) {
  if (ctx.hands?.collectsMarks && !needsTime(ctx, lens, invitation)) return pressWhileTimeStands(ctx, lens, invitation);
  return ctx.playhead.activity.during(() => give(ctx, lens, invitation));
}

/** @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
async function give(ctx, lens, invitation) {
  if (mayAct(ctx) !== true) await branchOff(ctx);
  if (ctx.hands?.marks.length) await ctx.hands.goOn();
  finishOpenStory(ctx, lens, invitation);
  ctx.playhead.roomPlayer?.rewindRest();
  const seen = seenMoment(ctx);
  const readiness = await untilReady(ctx, lens, invitation);
  if (readiness === 'never' || !(await untilHeadStart(ctx, lens, invitation))) return;
  const now = clusterNow(ctx, lens, viewToActOn(ctx));
  const found = commandsOf(ctx, lens, invitation);
  if (typeof found === 'string') return ctx.actions.notice(ctx.i18n.t(found));
  if (found.some(text => ASKS.test(text))) noteAsking(ctx);
  const after = invitation.run(now).length > 1 ? invitation.after?.(now) : undefined;
  await experiment(ctx, found, {
    waitedSince: readiness === 'later' ? seen : undefined,
    isUntimed: invitation.isUntimed,
    isArranged: invitation.isArranged,
    button: invitation.name,
    after: after && {...after, service: lens.service},
  });
  await keepPlaying(ctx);
}

/** Whether a press gives its commands at several moments, so that it cannot join an arrangement.
 * @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
function needsTime(ctx, lens, invitation) {
  const now = clusterNow(ctx, lens, viewToActOn(ctx));
  return invitation.run(now).length > 1 && Boolean(invitation.after?.(now));
}

/** A fault becomes a mark. A request joins the marks, and time goes on.
 * @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
async function pressWhileTimeStands(ctx, lens, invitation) {
  const commands = commandsOf(ctx, lens, invitation);
  if (typeof commands === 'string') return ctx.actions.notice(ctx.i18n.t(commands));
  if (!isRequest(ctx, lens, invitation))
    return void (await ctx.hands?.toggle({kind: 'press', target: invitation.name, commands}));
  noteAsking(ctx);
  await ctx.hands?.goOn(commands, invitation.name);
}

/** The commands that a press gives now, or the key of the reason why it cannot. A request avoids a server whose crash is
 * marked or still being sent. A fault does not, or a double click would hit a second server.
 * @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
export function commandsOf(ctx, lens, invitation) {
  const view = viewToActOn(ctx);
  const onlyAsks = [invitation.run(clusterNow(ctx, lens, view))].flat().every(text => ASKS.test(text));
  const now = clusterNow(ctx, lens, view && onlyAsks ? withPlannedCrashes(ctx, view) : view);
  const found = invitation.run(now);
  if (typeof found === 'string') return found;
  return (sidesOf(ctx) ?? [lens]).reduce(
    (texts, side) => policyOf(ctx, [side]).commandsOf(texts, clusterNow(ctx, side, now.view), side),
    found,
  );
}

/** @param {Ctx} ctx */
const keepPlaying = ({playhead, story}) => (playhead.playing || story?.waits ? undefined : playhead.play());

/** One request at a time: a press that makes one first takes a playing story to its end. While time is stopped, it comes at
 * the moment shown, as a fault always does. @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
function finishOpenStory(ctx, lens, invitation) {
  const {playhead} = ctx;
  const player = playhead.roomPlayer;
  if (!player || invitation.hitsOpenRequest || !isRequest(ctx, lens, invitation)) return;
  const {plan} = player;
  if (!plan || !player.hasOwnStory || !player.isRunning) return;
  if (!playhead.playing || !playhead.meant.live || player.ownPace === 'wait') return;
  const {result, upshot = result} = plan.stories[lens.service] ?? {};
  const place = plan.beats.findIndex(({narrations}) => narrations?.[lens.service] === upshot);
  const isUnread = upshot && (player.index < place || player.time < upshot.from);
  player.send({type: 'skip', passesRests: true});
  if (isUnread) plan.skippedTo = player.time;
}

/** @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation */
const isRequest = (ctx, lens, invitation) =>
  !isRepair(invitation.name) && [commandsOf(ctx, lens, invitation)].flat().some(text => ASKS.test(text));

/** Lets the room run on until the invitation's precondition holds. While something is broken, that may never be, so nothing
 * is waited for, unless the invitation is made for that. @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation
 * @returns {Promise<'now'|'later'|'never'>} never if something else was pressed meanwhile, or the wait was in vain */
async function untilReady(ctx, lens, invitation) {
  const {isReady} = invitation;
  const isDue = (/** @type {View|null} */ view) => {
    const now = clusterNow(ctx, lens, view);
    const hasFault = now.isCut || now.up.length < now.members.length;
    const isBroken = hasFault && (!invitation.worksDuringFaults || isDown(lens, now));
    const isInVain = invitation === lens.invitations.oldLeader ? !isPossible(invitation, now) : isBroken;
    return !isReady || isInVain || isReady(now);
  };
  if (!ctx.playhead.meant.live || !tellsStories(ctx) || isDue(viewToActOn(ctx))) return 'now';
  const [player] = await Promise.all([playerOf(ctx).catch(failAsOffline), keepPlaying(ctx)]);
  if (!(await player.leapTo(isDue))) return 'never';
  const view = viewToActOn(ctx);
  const goesOn = isDue(view) || !policyOf(ctx, [lens]).needsReadiness;
  if (!goesOn || !isPossible(invitation, clusterNow(ctx, lens, view))) player.cancel();
  if (!goesOn) ctx.actions.notice(ctx.i18n.t('invitation.busy'));
  return goesOn ? 'later' : 'never';
}

/** Lets a cluster at rest run on to a moment at which a fault is followed by one election, if such a moment comes soon. A story
 * under way, a prepared run and a room that does not wait for this page are hit at once.
 * @param {Ctx} ctx @param {Lens} lens @param {Invitation} invitation
 * @returns {Promise<boolean>} false if something else was pressed meanwhile */
async function untilHeadStart(ctx, lens, {electors}) {
  const {playhead, store, showing} = ctx;
  const player = playhead.roomPlayer;
  const isFree = store.isLed && !showing.pair && !isDetour(ctx) && !ctx.offers && tellsStories(ctx);
  const isAtRest = playhead.meant.live && playhead.playing && (!player?.hasOwnStory || player.isLast);
  if (!electors || !player || !isFree || !isAtRest) return true;
  const isDue = (/** @type {View|null} */ view) => {
    const now = clusterNow(ctx, lens, view);
    return now.isCut || hasHeadStart(now, lens, electors(now));
  };
  return isDue(viewToActOn(ctx)) || player.leapTo(isDue);
}

/** A value from 1 to 9 that no client is writing or has just written, so that a sentence about it means one request.
 * @param {number} from @param {import('../../types.js').Fields[]} clients their states */
function unusedDigit(from, clients) {
  const used = clients.filter(s => !s.load).map(s => Number((s.pending ?? s.answers?.at(-1))?.value));
  const digits = Array.from({length: 9}, (_, i) => 1 + ((from + i) % 9));
  return digits.find(digit => !used.includes(digit)) ?? digits[0];
}
