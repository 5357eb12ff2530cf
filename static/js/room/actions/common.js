/** What all actions share: may this person act, and how a command leaves for the shown moment. */

import {bringFocusAlong} from '../../core/focus.js';
import {horizonOf} from '../../core/horizon.js';
import {session} from '../../core/page.js';
import {withoutShortcuts} from '../../core/keys.js';
import {loadShipped} from '../../figure/story/library.js';
import {newAction} from './action-log.js';
import {takeCopy} from './own-copy.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @import {Commands} from '../../figure/story/sources.js' */
/** @import {At, CommandOptions, Mark, Ok} from '../../core/wire.js' */

/** True, or why this person cannot change the cluster now. @param {Ctx} ctx @returns {true|string} */
export function mayAct(ctx) {
  if (ctx.connection.state !== 'open') return 'actions.why.offline';
  if (ctx.page?.isMoving) return 'actions.why.starting';
  return ctx.playhead.mayDrive ? true : 'actions.why.viewer';
}

/** The same for what a visitor may do on a private branch. A student stays with the class. @param {Ctx} ctx @returns {true|string} */
export function mayTry(ctx) {
  const may = mayAct(ctx);
  return may === 'actions.why.viewer' && !document.body.dataset.seat ? true : may;
}

/** Gives a command; a visitor gets a private branch with it. @param {Ctx} ctx @param {string} text */
export const tryCommand = (ctx, text) => (ctx.playhead.mayDrive ? command : commandAlone)(ctx, text);

/** The first reason that is not true. @param {...(true|string)} reasons @returns {true|string} */
export function firstRefusal(...reasons) {
  return reasons.find(r => r !== true) ?? true;
}

/** Where an intervention applies: nowhere in particular when live, else the moment gone to. @param {Ctx} ctx */
export function moment(ctx) {
  const {live, branch, seq, time} = ctx.playhead.meant;
  return live ? undefined : {branch, seq: Math.max(seq, ctx.store.oldest), time: Math.floor(time)};
}

/** Gives a command. What comes of a fault or a request is told as a story. While time stands, a fault becomes a mark,
 * and a request joins the marks and goes on (room/hands/mode.js).
 * @param {Ctx} ctx @param {string} text @returns {Promise<Ok>} */
export async function command(ctx, text) {
  const answer = skipsToAnswer(ctx, text);
  const hasStory = EXPERIMENTS.test(text) || isWhatIf(ctx, text);
  const {hands} = ctx;
  if (hands?.collectsMarks && ASKS.test(text) && !answer) return /** @type {Promise<Ok>} */ (hands.goOn([text]));
  if (hands?.collectsMarks && hasStory && !answer) return hands.toggle({kind: 'command', target: '', commands: [text]});
  if (hasStory && !answer) return experiment(ctx, [text]);
  return send(ctx, text, {action: newAction(ctx), ...(answer && {answer})}, moment(ctx));
}

const EXPERIMENTS = /^(?:(?:crash|restart|pause|resume|erase) \S+$|(?:partition|heal|cut|mend|request|timeout)\b)/;

/** Whether commands leave a run that a class or a lesson has prepared, and are no attempt at a challenge. @param {Ctx} ctx */
export const isDetour = ctx => actsForClass(ctx) || isTryIt(ctx);

/** Whether this room was opened with a lesson's *Try it*. @param {Ctx} ctx */
export const isTryIt = ({story, showing}) => Boolean(story && showing.ofLesson && !story.waits);

/** In a detour, whatever is done to a server, a link or a message has a story, and in a free room a lost message. Not so where
 * messages are delivered by hand. @param {Ctx} ctx @param {string} text */
function isWhatIf(ctx, text) {
  const [verb, target = ''] = text.split(' ');
  const isFreeLoss = verb === 'drop' && !ctx.story?.waits && !ctx.story?.hasMoves;
  const isOfCluster = /^#\d+$/.test(target) || members(ctx).includes(target);
  return (isDetour(ctx) || isFreeLoss) && isOfCluster && verb !== 'deliver' && !network(ctx).manual;
}

/** Gives commands that have one story together. They leave in one message, so all arrive or none, and its answer carries the look-ahead.
 * @param {Ctx} ctx @param {string[]} texts at least one
 * @param {object} [how]
 * @param {At} [how.waitedSince] the moment of the press, if the room has run on for their sake
 * @param {string} [how.button] the name of the large button that gives them
 * @param {boolean} [how.isArranged] whether their story opens with one sentence about all of them
 * @param {boolean} [how.isRepeat] whether the steps before `after` have just been told
 * @param {boolean} [how.isUntimed] whether their moment does not matter
 * @param {import('../../core/wire.js').Sending & {commands?: number}} [how.after] the room skips to that moment for the last command, or
 *   for the last `commands` commands, and the story begins there */
export function experiment(ctx, texts, {waitedSince, isUntimed, after, button, ...story} = {}) {
  const at = moment(ctx);
  const isAimed = !after && !isUntimed && !ctx.playhead.pending.length; // commands that follow others cannot be late
  const seen = isAimed && !at && ctx.playhead.mayDrive ? (waitedSince ?? seenMoment(ctx)) : undefined;
  const {commands = 1, ...sending} = after ?? {};
  const [before, [text, ...also]] = [texts.slice(0, -commands), texts.slice(-commands)];
  /** @type {CommandOptions} */ const more = {action: newAction(ctx, [], button)};
  if (before.length) more.before = before;
  if (also.length) more.also = also;
  if (after) more.after = /** @type {typeof after} */ (sending);
  if (!tellsStories(ctx)) return send(ctx, text, more, at);
  return withStory(ctx, text, more, at, done => {
    const setup = after && done.before;
    const first = (setup ? done.first : (done.before?.[0] ?? done.first)) ?? 1;
    return {...story, events: [first, done.seq], setup, seen, hasWaited: Boolean(waitedSince)};
  });
}

/** Gives an arrangement's commands as one action, at exactly the moment on screen.
 * @param {Ctx} ctx @param {Mark[]} marks @param {Pick<Commands, 'interrupts'|'isArranged'>} story */
export function giveArrangement(ctx, marks, story) {
  const {store, playhead} = ctx;
  const isBehindRoom = playhead.directed && (playhead.time < store.now || playhead.directed.seq < store.head);
  const at = moment(ctx) ?? (isBehindRoom ? seenMoment(ctx) : undefined);
  const [text, ...also] = marks.flatMap(mark => mark.commands);
  const more = {also, action: newAction(ctx, marks)};
  return withStory(ctx, text, more, at, ({first = 1, seq}) => ({...story, events: [first, seq]}));
}

const RELEASE = {steps: [], count: 0, seconds: 0, until: 0};

/** Sends a command that takes the room's clock, and waits until its story has begun. If the player cannot be fetched, the room
 * gets its clock back.
 * @param {Ctx} ctx @param {string} text @param {CommandOptions} more @param {At|undefined} at
 * @param {(done: Ok) => Omit<Commands, 'branch'|'tab'>} describe */
function withStory(ctx, text, more, at, describe) {
  const {store, connection, playhead, showing} = ctx;
  const tab = showing.names.join();
  session('driver-id', store.room.id, store.you.id);
  const loading = playerOf(ctx).catch(() => null);
  return playhead.activity.during(async () => {
    const done = await send(ctx, text, {...more, hold: true, ahead: horizonOf(ctx)}, at);
    const player = await loading;
    if (player) await player.playAction({...done, ...describe(done), tab}).then(focusStory);
    else connection.send({type: 'tell', ...RELEASE, after: done.seq, branch: done.branch}).catch(() => {});
    return done;
  });
}

/** The moment on screen. A driver's story is ahead of the room. @param {Ctx} ctx */
export function seenMoment({playhead}) {
  const {branch, seq} = playhead.resolve();
  return {branch, seq, time: Math.floor(playhead.time)};
}

/** A short window, as at 400 %, scrolls to a story and away from the button that began it. */
const focusStory = () => bringFocusAlong(document.querySelector('.stage-box.focus > .caption'));

/** @type {WeakMap<Ctx['store'], Promise<import('../../figure/story/room-player.js').RoomPlayer>>} */
const players = new WeakMap();
const PLAYER_RETRY_MS = 2000;

/** The player of the room's stories, which is fetched when it is first needed. If that fails, the room runs without stories.
 * @param {Ctx} ctx */
export function playerOf(ctx) {
  const known = players.get(ctx.store);
  if (known) return known;
  ctx.showing.loadStories = loadShipped;
  const parts = Promise.all([import('../../figure/story/room-player.js'), loadShipped(ctx.showing.names)]);
  const player = parts.then(([m]) => m.startPlayer(ctx));
  players.set(ctx.store, player);
  player.catch(() => {
    players.delete(ctx.store);
    if (ctx.narrator) ctx.narrator.lacksPlayer = true;
    ctx.playhead.later(() => ctx.playhead.changed({all: true}), PLAYER_RETRY_MS); // a room at rest draws nothing by itself
  });
  return player;
}

/** Whether this page's commands have a conclusion: not in a challenge's whole room, where finding it is the learner's task. @param {Ctx} ctx */
export const hasExperiments = ({story}) => Boolean(story && (story.hasMoves || !story.waits));

/** Virtual per wall: a room that is made to run faster is not there to be read. */
const QUICKEST_TOLD = 0.1;
/** A lesson with long time-outs runs at up to this speed. */
const QUICKEST_DETOUR = 0.2;

/** Whether they are told as stories now: not at a speed that somebody has chosen. @param {Ctx} ctx */
export function tellsStories(ctx) {
  const {playhead, store, story} = ctx;
  const {speed} = store.transport;
  const isUsual = speed === store.room?.config?.speed && speed <= (isDetour(ctx) ? QUICKEST_DETOUR : QUICKEST_TOLD);
  return hasExperiments(ctx) && isUsual && (playhead.wantsPace || Boolean(story?.led));
}

/** Sends a command; one given in the past starts a branch there. A picture that lags behind the room cuts to it.
 * @param {Ctx} ctx @param {string} text @param {CommandOptions} more
 * @param {At} [at] */
async function send(ctx, text, more, at) {
  const {playhead} = ctx;
  const seen = !at && (playhead.directed || ctx.store.isLed) ? {seen: seenMoment(ctx)} : {};
  const pending = [...(more.before ?? []), ...(more.after && more.before ? [] : [text])].map(it =>
    playhead.addPending(it),
  );
  try {
    const give = (options = {}) => ctx.connection.command(text, at, {...more, ...seen, ...options});
    const done = await playhead.activity.during(() => (at ? carefully(ctx, give) : give()));
    playhead.cutTo(done.seq);
    const hasStory = more.hold && !ctx.story?.events && (playhead.playing || ctx.story?.hasMoves);
    ctx.commentary?.tellCommand(done.seq, Boolean(hasStory), Boolean(more.after));
    if (at && !more.also && hasExperiments(ctx) && !actsForClass(ctx)) tellOfBranch(ctx, at.branch).catch(() => {}); // the command counts without it
    const client = text.split(' ')[1];
    if (done.answered === 0) ctx.actions.notice(ctx.i18n.t('actions.no-answer', {client}));
    else if (!(more.hold && playhead.playing) && ctx.store.event(done.seq)?.why.some(([rule]) => rule === 'queued'))
      ctx.actions.notice(ctx.i18n.t('actions.queued', {client}));
    return done;
  } finally {
    for (const settle of pending) settle();
  }
}

/** Whether this is a class's lead, or the student who drives for it. A class has its own way back from a detour. @param {Ctx} ctx */
function actsForClass({store}) {
  const {seat} = document.body.dataset;
  return seat === 'lead' || (seat === 'student' && Boolean(store.people.inClass) && !store.isPrivate);
}

/** Whether the room has refused a careful request, because it would remove znodes or end sessions. @param {any} error */
export const warnsOfLoss = error => ['ends-sessions', 'removes-data'].includes(error?.code);

/** Sends a request that leaves the room's branch. If that would end real clients' sessions or remove znodes, the driver is asked first.
 * @template T @param {Ctx} ctx @param {(options: {careful?: boolean}) => Promise<T>} request */
export async function carefully(ctx, request) {
  try {
    return await request({careful: true});
  } catch (/** @type {any} */ error) {
    if (!warnsOfLoss(error)) throw error;
    await (await withoutShortcuts(import('./rewind-question.js'))).confirmRewind(ctx, error);
    return request({});
  }
}

/** Says how to get back to the future that a command in the past has left. @param {Ctx} ctx @param {string} old its branch */
async function tellOfBranch({i18n, store, actions, layers}, old) {
  await i18n.more('branched');
  const ids = store.branches.map(({id}) => id);
  const key = layers?.isFolded ? 'branched.kept.quiet' : 'branched.kept';
  if (store.branch !== old && ids.includes(old) && actions.enabled('branch.switch') === true)
    actions.notice(i18n.t(key, {at: ids.indexOf(store.branch) + 1, of: ids.length}));
}

/** Does what the picture does not show, and says so. @param {Ctx} ctx @param {string} text @param {string} said @param {any} params */
export async function commandUnseen(ctx, text, said, params) {
  const done = await tryCommand(ctx, text);
  ctx.actions.notice(ctx.i18n.t(said, params));
  return done;
}

/** A branch of one's own, for who may not drive the room. @param {Ctx} ctx @param {import('../../core/wire.js').At} [at]
 * @returns {Promise<boolean>} whether the page has moved to this device for it */
export async function branchOff(ctx, at = moment(ctx)) {
  const {store} = ctx;
  const hasMoved = await takeCopy(ctx, {type: 'fork', at});
  if (!store.isPrivate) await store.until(() => store.isPrivate);
  return hasMoved;
}

/** Gives a visitor's command on a new private branch, at the moment on screen. Both messages leave together, which
 * saves a round trip. @param {Ctx} ctx @param {string} text */
export function commandAlone(ctx, text) {
  if (ctx.hands?.collectsMarks) return command(ctx, text);
  return ctx.playhead.activity.during(async () => {
    if (moment(ctx)) return branchOff(ctx).then(() => command(ctx, text));
    const [branching, sending] = [branchOff(ctx, seenMoment(ctx)), command(ctx, text)];
    sending.catch(() => {}); // a server that has no place for the branch refuses it
    return (await branching) ? command(ctx, text) : sending;
  });
}

/** Whether somebody who asks for something is shown the answer, and not the long way to it: where the service's way is long,
 * and the story sets the pace. @param {Ctx} ctx @param {string} text */
function skipsToAnswer(ctx, text) {
  const {lens, showing, playhead} = ctx;
  const isPaced = (playhead.playing && playhead.paced) || (isTryIt(ctx) && tellsStories(ctx));
  return ASKS.test(text) && Boolean(lens.answersLate) && !showing.pair && isPaced;
}

/** What a client is told to ask a service. */
export const ASKS = /^(request|tell) /;

/** A new client joins, under this name or, where somebody had it before, the next that is free.
 * @param {Ctx} ctx @param {string} name @param {string} [side] */
export async function newClient(ctx, name, side = '') {
  for (;;) {
    try {
      await command(ctx, `join ${name}${side}`);
      return name;
    } catch (/** @type {any} */ error) {
      if (error?.code !== 'name-used') throw error;
      name = error.params.free;
    }
  }
}

/** One word to the server, whatever is in it; a plain one stays plain. @param {string} word */
export const quoteWord = word => (/^[\w.:+*/@%-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`);

/** @param {Ctx} ctx @param {string} id */
export function node(ctx, id) {
  return ctx.playhead.shown.view?.nodes[id];
}

/** @param {Ctx} ctx @param {string|number} id */
export function message(ctx, id) {
  return ctx.playhead.shown.view?.messages[id];
}

/** @param {Ctx} ctx */
export function network(ctx) {
  return ctx.playhead.shown.view?.network ?? {cut: [], groups: [], manual: false, rules: []};
}

/** The end of a command that says which service is meant, where a room has several. @param {Ctx} ctx @param {string} service */
export const onService = (ctx, service) => (ctx.lenses.names.length > 1 ? ` on ${service}` : '');

/** @param {Ctx} ctx @returns {string[]} */
export function members(ctx) {
  const nodes = ctx.playhead.shown.view?.nodes ?? {};
  return Object.keys(nodes).filter(id => !nodes[id].client);
}

/** @param {Ctx} ctx @returns {string[]} */
export function clients(ctx) {
  const nodes = ctx.playhead.shown.view?.nodes ?? {};
  return Object.keys(nodes).filter(id => nodes[id].client);
}
