/** The viewer is in charge of a story: on, back, to its result, and at which pace. */

import {momentBefore} from '../../core/moments.js';
import {branchOff, mayTry} from './common.js';
import {hasChosenSpeed, returnToStories} from './time.js';

/** @import {Ctx} from '../../types.js' */

/** These actions are only in a room. @typedef {Ctx & Required<Pick<Ctx, 'story'>>} RoomCtx */

/** @type {() => true} */
const always = () => true;

/** @param {string} id @param {string} shortcut @param {string[]} keys @param {(ctx: RoomCtx) => true|string} enabled @param {(ctx: RoomCtx, target?: any) => unknown} run */
const storyAction = (id, shortcut, keys, enabled, run) => ({
  id: `story.${id}`,
  label: `story.${id}`,
  shortcut,
  keys,
  group: 'time',
  enabled: /** @type {(ctx: Ctx) => true|string} */ (enabled),
  run: /** @type {(ctx: Ctx) => unknown} */ (run),
});

/** Whether the player on stage can do this now, or why not. @param {Ctx} ctx @param {'next'|'back'|'skip'} type */
function mayPress({playhead, connection, story, hands}, type) {
  const {player, roomPlayer} = playhead;
  if (type !== 'back' && story?.awaitsAnswers) return 'story.why.asking';
  if (type === 'back' && hands?.marks.length && playhead.mayDrive) return 'hands.why.marked';
  if (type === 'back' && hands?.actionBehind && connection.state === 'open') return true;
  if (type === 'next' && playhead.arrangement?.length && playhead.mayDrive) return true;
  if (!player?.beat || (type !== 'back' && player.state.name === 'ended')) return 'story.why.none';
  if (player === roomPlayer && roomPlayer?.session.name === 'offline') return 'actions.why.offline';
  if (type === 'back') return true;
  if (player === roomPlayer && !roomPlayer?.mayGoOn)
    return connection.state === 'open' ? 'story.why.told' : 'actions.why.offline';
  return type === 'skip' && player.isLast ? 'story.why.none' : true;
}

/** Whether time has been stopped in this page's story, before its end. @param {Ctx['playhead']} playhead */
function isStoppedInStory({arrangement, player, roomPlayer}) {
  const isOwn = player !== roomPlayer || roomPlayer?.hasOwnStory;
  return arrangement && isOwn && player?.beat?.narrations && !(player.isLast && player.hasMoved);
}

/** Whether the user paused after the current sentence's messages had flown past the point at which the story normally
 * holds them. *Back* then first moves them back to that point.
 * @param {Ctx['playhead']} playhead */
const hasLandedInPause = playhead => isStoppedInStory(playhead) && playhead.player?.hasPassedPark;

/** Whether Back has led to the story of an action before the room's own. @param {Ctx['playhead']} playhead */
const isInEarlierAction = ({player, roomPlayer}) => player !== roomPlayer && Boolean(player?.origin);

/** @param {Ctx['playhead']} playhead */
async function keepPlaying(playhead) {
  if (!playhead.following || playhead.playing) return;
  const leadsOnly = !playhead.mayDrive && playhead.roomPlayer?.mayLead; // a teacher, while a student drives
  await (leadsOnly ? playhead.transport('play') : playhead.play());
}

/** Plays the story again from its first sentence, even if it has ended. It presses *Back* first, which gives this page
 * control of an ended story again.
 * @param {Ctx} ctx */
async function watchAgain({playhead}) {
  await playhead.player?.press('back');
  const {player} = playhead;
  if (player?.beat) player.send({type: 'load', beats: player.state.beats});
  await keepPlaying(playhead);
}

/** Next, Back or the result. Time then goes on, also in a room that was paused, unless it was stopped for an arrangement.
 * @param {string} id @param {string[]} keys @param {'next'|'back'|'skip'} type */
const playerAction = (id, keys, type) =>
  storyAction(
    id,
    keys[0],
    keys,
    ctx => mayPress(ctx, type),
    async ({playhead, hands}) => {
      if (type === 'back' && hasLandedInPause(playhead)) return playhead.player?.park();
      if (type === 'back' && hands?.actionBehind) return void (await hands.goBackTo(hands.actionBehind));
      if (type !== 'back' && playhead.arrangement?.length && playhead.mayDrive) return void (await playhead.play());
      if (type === 'next' && isStoppedInStory(playhead)) return playhead.player?.send({type: 'step'});
      const onlyMoves = type === 'back' || (type === 'next' && isInEarlierAction(playhead));
      await playhead.player?.press(type);
      if (onlyMoves && playhead.arrangement) return;
      if (playhead.localPlayer && playhead.arrangement) return void (await playhead.goOn?.());
      await keepPlaying(playhead);
    },
  );

/** @param {import('../../types.js').Ctx} ctx */
const momentBeforeThis = ctx =>
  momentBefore(ctx.store.marks(), ctx.playhead.meant.seq, ctx.playhead.services, ctx.lenses, ctx.store.oldest);

/** Changes the viewer's settings for stories, and keeps them. @param {RoomCtx} ctx @param {Partial<RoomCtx['story']>} settings */
function choose({story, playhead}, settings) {
  Object.assign(story, settings).keep();
  playhead.changed({all: true});
}

export const storyActions = [
  storyAction(
    'moment',
    'B',
    ['b', 'B'],
    ctx => (momentBeforeThis(ctx) ? true : 'story.why.no-moment'),
    ctx => ctx.playhead.seek({seq: momentBeforeThis(ctx)?.seq}),
  ),
  {...storyAction('events', 'E', ['e', 'E'], always, ctx => choose(ctx, {events: !ctx.story.events})), group: 'page'},
  storyAction(
    'pace',
    'G',
    ['g', 'G'],
    ctx => (ctx.story.led ? 'story.why.led' : true),
    ctx => {
      choose(ctx, {paced: !ctx.playhead.wantsPace || hasChosenSpeed(ctx)});
      if (ctx.story.paced) return returnToStories(ctx);
      ctx.playhead.setPaced(false);
      return void ctx.playhead.roomPlayer?.cancel();
    },
  ),
  playerAction('go', ['.', 'PageDown'], 'next'),
  playerAction('back', [',', 'PageUp'], 'back'),
  playerAction('result', ['>'], 'skip'),
  storyAction('again', '', [], ctx => mayPress(ctx, 'back'), watchAgain),
  storyAction('speed', '', [], always, ({story, playhead}, speed) => {
    story.changeSpeed(speed);
    playhead.roomPlayer?.paceChanged();
    playhead.changed({all: true});
  }),
  storyAction(
    'ask',
    '',
    [],
    ({layers, playhead}) => (layers.isLed || !playhead.mayDrive ? 'story.why.led' : true),
    ctx => choose(ctx, {asksFirst: !ctx.story.asksFirst}),
  ),
  storyAction('background', '', [], mayTry, async ctx => {
    const {showing, playhead} = ctx;
    const isWanted = !showing.hasBackground;
    if (!playhead.mayDrive) await branchOff(ctx);
    choose(ctx, {background: isWanted});
    showing.tellServer();
  }),
];
