/** Moving through time: play, step, scrub, pace, branches. None of these changes an outcome. */

import {newDeparture} from './action-log.js';
import {branchOff, carefully, moment, warnsOfLoss} from './common.js';
import {leaveCopy, takeCopy} from './own-copy.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** Virtual per wall: the ladder that + and - climb. */
export const SPEEDS = [1 / 1000, 1 / 500, 1 / 200, 1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1 / 2, 1];

/** @param {Ctx} ctx @param {number} n */
function nextSpeed(ctx, n) {
  const now = ctx.playhead.asked ?? ctx.playhead.speed;
  if (n > 0) return SPEEDS.find(s => s > now * 1.01) ?? 1;
  return [...SPEEDS].reverse().find(s => s < now * 0.99) ?? SPEEDS[0];
}

/** @param {Ctx} ctx */
export const hasChosenSpeed = ({playhead}) => playhead.mayDrive && !playhead.hasUsualSpeed;

/** Gives up a speed that somebody has chosen, at which the room tells no stories. @param {Ctx} ctx */
export async function returnToStories(ctx) {
  ctx.playhead.setPaced(true);
  if (hasChosenSpeed(ctx)) await ctx.playhead.ask(ctx.store.room.config.speed);
}

/** @param {Ctx} ctx @returns {true|string} */
const mayGoBack = ctx =>
  ctx.playhead.shown.seq > Math.max(0, ctx.store.oldest - 1)
    ? true
    : ctx.store.oldest > 1
      ? 'stage.trimmed'
      : 'actions.why.beginning';

/** Whether there is time before this, and not only events. @param {Ctx} ctx @returns {true|string} */
function mayRewind(ctx) {
  const may = mayGoBack(ctx);
  return may === true && ctx.playhead.shown.time <= ctx.store.oldestTime() ? 'actions.why.beginning' : may;
}

/** A room that stands still has no pace that a viewer could change. @param {number} n */
const mayChangePace = n => (/** @type {Ctx} */ ctx) => {
  const {asked, speed} = ctx.playhead;
  if (nextSpeed(ctx, n) === (asked ?? speed)) return n > 0 ? 'actions.why.fastest' : 'actions.why.slowest';
  return hasPace(ctx);
};

/** @param {Ctx} ctx @returns {true|string} */
export const hasPace = ({playhead}) =>
  playhead.following && !playhead.mayDrive && !playhead.playing ? 'actions.why.paused-by-driver' : true;

/** @param {Ctx} ctx @returns {true|string} */
function mayGoForward(ctx) {
  const {playhead} = ctx;
  if (!playhead.atHead) return true;
  if (!playhead.mayDrive) return 'actions.why.live-head';
  return ctx.connection.state === 'open' ? true : 'actions.why.offline';
}

/** @param {string} id @param {string} label @param {string} shortcut @param {string[]} keys
 *  @param {(ctx: Ctx) => true|string} enabled @param {(p: Ctx['playhead'], ctx: Ctx) => any} run */
const timeAction = (id, label, shortcut, keys, enabled, run) => ({
  id: `time.${id}`,
  label: `actions.time.${label}`,
  shortcut,
  keys,
  group: 'time',
  enabled,
  run: (/** @type {Ctx} */ ctx) => run(ctx.playhead, ctx),
});

/** @param {Ctx} ctx @returns {true|string} */
function mayToggle(ctx) {
  const {playhead} = ctx;
  if (playhead.playing || !playhead.atHead || playhead.mayDrive) return true;
  return 'actions.why.paused-by-driver';
}

/** Pauses or plays. A story that Back has stopped counts as paused. @param {Ctx['playhead']} playhead @param {Ctx} ctx */
function toggle(playhead, {hands, layers}) {
  const isLikeMainButton = hands && (layers.isFolded || hands.mode === 'arranging' || playhead.player?.state.isBack);
  if (isLikeMainButton && hands?.collectsMarks && hands.offersGoOn) return hands.goOn();
  if (isLikeMainButton && hands?.isOffered && playhead.playing && playhead.mayDrive) return hands.arrange();
  const hasContinued = playhead.following && playhead.roomPlayer?.continueAfterBack();
  return playhead.playing && !hasContinued ? playhead.pause() : playhead.play();
}

/** @param {Ctx} ctx @returns {true|string} */
const isOnline = ctx => (ctx.connection.state === 'open' ? true : 'actions.why.offline');

/** Undo takes this back like *Start over*, except from a copy on this device. A class has its own ways back. @param {Ctx} ctx */
const goBackToRoom = ctx =>
  leaveCopy(ctx, ctx.layers.hasQuiet && !ctx.page.deviceRoom ? newDeparture(ctx.showing) : undefined);

const fork = {
  id: 'branch.fork',
  label: 'actions.fork',
  shortcut: 'F',
  keys: ['f', 'F'],
  group: 'time',
  enabled: isOnline,
  run: (/** @type {Ctx} */ ctx) =>
    ctx.store.isPrivate ? goBackToRoom(ctx) : takeCopy(ctx, {type: 'fork', at: moment(ctx)}),
};

/** Resets the shared room. Somebody in a copy cannot see what the room would lose, and gets a fresh copy instead of that loss.
 * @param {Ctx} ctx @param {ReturnType<typeof newDeparture>} action */
async function resetRoom(ctx, action) {
  const reset = (options = {}) => ctx.connection.send({type: 'start-over', everybody: true, action, ...options});
  if (!ctx.store.isPrivate) return carefully(ctx, reset);
  return reset({careful: true}).catch((/** @type {unknown} */ error) => {
    if (!warnsOfLoss(error)) throw error;
    return takeCopy(ctx, {type: 'start-over', action});
  });
}

/** A fresh cluster. For a driver who is alone, it is the room's, so that a connected program stays in sight. Otherwise, and for
 * a comparison, the server makes it a private branch where others use the room. */
const startOver = {
  id: 'branch.startOver',
  label: 'actions.start-over',
  group: 'time',
  enabled(/** @type {Ctx} */ ctx) {
    if (!ctx.layers.hasQuiet && !ctx.layers.mayResetClass()) return 'actions.why.unknown';
    return ctx.layers.mayResetClass() && ctx.story?.awaitsAnswers ? 'story.why.asking' : isOnline(ctx);
  },
  /** @param {Ctx} ctx @param {import('./action-log.js').Tab} [tab] to which Undo returns from a comparison */
  async run(ctx, tab) {
    const {selection, actions, i18n} = ctx;
    const action = newDeparture(tab ?? ctx.showing);
    if (!tab && (isLoneDriver(ctx) || ctx.layers.mayResetClass())) await resetRoom(ctx, action);
    else await takeCopy(ctx, {type: 'start-over', action});
    if (ctx.layers.isFolded && ctx.story?.paced) await returnToStories(ctx);
    selection.set({node: '', message: 0});
    actions.notice(i18n.t(tab ? 'actions.done.start-over.pair' : 'actions.done.start-over'));
  },
};

/** @param {Ctx} ctx */
export const isLoneDriver = ({store: {you, people}, page}) =>
  you.role === 'driver' && people.viewers === 1 && !people.inClass && !page.deviceRoom;

/** Lets time go on, whoever has stopped it: a viewer of a paused room goes on in a private branch. */
const resume = {
  id: 'time.resume',
  label: 'actions.time.toggle',
  group: 'time',
  enabled: isOnline,
  async run(/** @type {Ctx} */ ctx) {
    if (mayToggle(ctx) !== true) await branchOff(ctx);
    await ctx.playhead.play();
  },
};

const switchTo = {
  id: 'branch.switch',
  label: 'actions.switch',
  group: 'time',
  enabled: (/** @type {Ctx} */ ctx) =>
    isOnline(ctx) !== true ? isOnline(ctx) : ctx.store.you.role === 'driver' ? true : 'actions.why.viewer',
  run: (/** @type {Ctx} */ ctx, /** @type {string} */ branch) =>
    ctx.page?.deviceRoom
      ? leaveCopy(ctx)
      : carefully(ctx, options => ctx.connection.send({type: 'switch', branch, ...options})),
};

export const timeActions = [
  timeAction('toggle', 'toggle', 'Space', [' '], mayToggle, toggle),
  timeAction('reverse', 'reverse', 'R', ['r', 'R'], mayRewind, p => p.play(-1)),
  timeAction('back', 'back', '←', ['ArrowLeft'], mayGoBack, p => p.steps.toEvent(-1)),
  timeAction('forward', 'forward', '→', ['ArrowRight'], mayGoForward, p => p.steps.toEvent(1)),
  timeAction('ruleBack', 'ruleBack', 'Shift ←', ['Shift+ArrowLeft'], mayGoBack, p => p.steps.toRule(-1)),
  timeAction('ruleForward', 'ruleForward', 'Shift →', ['Shift+ArrowRight'], mayGoForward, p => p.steps.toRule(1)),
  timeAction('home', 'home', 'Home', ['Home'], mayRewind, (p, ctx) =>
    p.seek(ctx.store.oldest > 1 ? {seq: ctx.store.oldest} : {time: 0}),
  ),
  timeAction(
    'live',
    'live',
    'End',
    ['End'],
    ({playhead}) => (playhead.isAtNow ? 'actions.why.live' : true),
    p => p.follow(),
  ),
  timeAction('slower', 'slower', '−', ['ArrowDown', '-'], mayChangePace(-1), (p, ctx) =>
    p.setSpeed(nextSpeed(ctx, -1)),
  ),
  timeAction('faster', 'faster', '+', ['ArrowUp', '+', '='], mayChangePace(1), (p, ctx) =>
    p.setSpeed(nextSpeed(ctx, 1)),
  ),
  resume,
  fork,
  startOver,
  switchTo,
];
