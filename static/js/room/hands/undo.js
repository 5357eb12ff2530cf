/** Takes back this tab's last action, or its *Start over*. Both are in the tab's log (room/actions/action-log.js). */

import {keepActions, lastStartOver, loggedActions, undoStartOver} from '../actions/action-log.js';
import {carefully} from '../actions/common.js';
import {leaveCopy} from '../actions/own-copy.js';
import {marksAfterUndo} from './marks.js';
import {turnTo} from './tabs.js';

/** @import {Ctx} from '../../types.js' */
/** @import {LoggedAction, StartOver} from '../actions/action-log.js' */
/** @import {Origin} from '../../figure/story/types.js' */

/** Whether Undo leads from the shared room back to one's own copy, which a viewer may do too. @param {Ctx['store']} store */
export const returnsToCopy = store =>
  !store.isPrivate && !loggedActions(store).length && Boolean(lastStartOver(store)?.isPrivate);

/** True, or the key of the reason why nothing can be taken back. @param {Ctx['store']} store @returns {true|string} */
export function mayTakeBack(store) {
  const last = loggedActions(store).at(-1);
  if (!last && !lastStartOver(store)) return 'hands.why.nothing';
  if (returnsToCopy(store)) return true;
  if ((last?.seq ?? 0) < (store.transport.undoFloor ?? 0)) return 'errors.not-yours-to-undo';
  return last && last.seq < store.oldest ? 'stage.trimmed' : true;
}

/** @param {Ctx} ctx */
export async function takeBack(ctx) {
  const {store, selection, playhead} = ctx;
  const startOver = lastStartOver(store);
  if (loggedActions(store).length) await takeBackAction(ctx);
  else if (startOver) await takeBackStartOver(ctx, startOver);
  selection.set({node: '', message: 0});
  playhead.changed({hand: true, transport: true});
}

/** Forks the room just before the last action. Time then runs on, even after *Pause*, unless that action had marks or
 * interrupted a story, the page belongs to a lesson or a class, or its mode is `stopped` (mode.js).
 * @param {Ctx} ctx */
async function takeBackAction(ctx) {
  const {store, connection, showing, playhead, story, hands} = ctx;
  const actions = loggedActions(store);
  const {seq, time, marks, tab} = actions[actions.length - 1];
  const earlier = actions.slice(0, -1);
  const from = store.branch;
  const interrupted = originAt(earlier, time);
  const runsOn = !marks.length && !interrupted && !story?.led && hands?.mode !== 'stopped';
  const isPaused = hands?.mode === 'arranging';
  const done = await carefully(ctx, options => {
    const at = {branch: from, seq, time};
    const undoing = connection.send({type: 'undo', at, marks: marksAfterUndo(marks), ...options});
    if (runsOn && !isPaused) playhead.transport('play'); // sent together, or the picture would stop for a round trip
    return undoing;
  }).catch(error => {
    if (error?.code === 'offline') keepLogIfUndone(ctx, earlier, seq);
    throw error;
  });
  if (runsOn && isPaused) playhead.transport('play'); // only now, because a refused Undo must not end a pause
  keepActions(store, earlier, done.branch, from);
  if (!showing.names.includes(tab[0]) || showing.picture !== tab[1]) {
    showing.choose(...tab);
    ctx.actions.notice(ctx.i18n.t('hands.undone.here'));
  }
  if (interrupted && interrupted.after <= store.head) playhead.roomPlayer?.reopen(interrupted, time);
}

/** The connection broke before Undo was answered. If the page comes back to the branch that Undo has made, the log moves there.
 * @param {Ctx} ctx @param {LoggedAction[]} earlier the actions that remain @param {number} seq where Undo forks */
function keepLogIfUndone({store, connection, playhead, signal}, earlier, seq) {
  const {branch: from, branches: known, isPrivate, room} = store;
  const unsubscribe = connection.subscribe(state => {
    if (state !== 'open') return;
    unsubscribe();
    const shown = store.branches.find(({id}) => id === store.branch);
    const isNew =
      store.room.life === room.life && store.isPrivate === isPrivate && !known.some(({id}) => id === store.branch);
    const isOwn = shown?.parent === from ? shown.forkSeq === seq : !store.branches.some(({id}) => id === from);
    if (!isNew || !isOwn) return;
    keepActions(store, earlier, store.branch, from);
    playhead.changed({hand: true, transport: true});
  }, signal);
}

/** The origin of the last action's story, if that story is still under way at a time.
 * @param {LoggedAction[]} actions @param {number} time @returns {Origin|undefined} */
export function originAt(actions, time) {
  const origin = actions.at(-1)?.origin;
  return time < (origin?.settled ?? 0) ? origin : undefined;
}

/** Returns to what *Start over* has left. The room keeps a private branch as the parent of the fresh one, and a fork of its
 * last moment shows it again. So does a fork of the shared branch, whose faults and marks the live room has removed meanwhile.
 * @param {Ctx} ctx @param {StartOver} startOver */
async function takeBackStartOver(ctx, {at, isPrivate, actions, tab, marks}) {
  const {store, connection, hands, page} = ctx;
  const hasOwnWork = actions.length > 0 || Boolean(marks?.length);
  const forks = isPrivate || (store.isPrivate && hasOwnWork && !page.deviceRoom);
  if (forks) await connection.send({type: 'fork', at});
  else if (store.isPrivate) await leaveCopy(ctx);
  else await carefully(ctx, options => connection.send({type: 'switch', branch: at.branch, ...options}));
  undoStartOver(store, forks ? store.branch : at.branch);
  ctx.actions.notice(ctx.i18n.t('hands.undone.left')); // replaces the notice about a fresh cluster
  await turnTo(ctx, tab);
  if (marks && (forks || marks.length)) await hands?.arrange(marks);
  else if (forks) await ctx.playhead.transport('play');
}
