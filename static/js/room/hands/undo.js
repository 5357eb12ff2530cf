/** Takes back this tab's last action, or its *Start over*. The room has recorded both (room/actions/action-log.js). */

import {loggedActions} from '../actions/action-log.js';
import {carefully} from '../actions/common.js';
import {leaveDevice} from '../actions/own-copy.js';
import {marksAfterUndo} from './marks.js';
import {turnTo} from './tabs.js';

/** @import {Ctx} from '../../types.js' */
/** @import {RecordedAction} from '../../core/wire.js' */
/** @import {LoggedAction} from '../actions/action-log.js' */
/** @import {Origin} from '../../figure/story/types.js' */

/** Whether Undo leads back to a branch that this tab has left, which a viewer may do too. @param {Ctx['store']} store */
export const isAfterDeparture = store => Boolean(store.actions.at(-1)?.left);

/** True, or the key of the reason why nothing can be taken back. @param {Ctx['store']} store @returns {true|string} */
export function mayTakeBack(store) {
  const last = store.actions.at(-1);
  if (!last) return 'hands.why.nothing';
  if (last.left) return true;
  if (last.seq < (store.transport.undoFloor ?? 0)) return 'errors.not-yours-to-undo';
  return last.seq < store.oldest ? 'stage.trimmed' : true;
}

/** @param {Ctx} ctx @param {import('../../core/wire.js').Mark[]} [instead] marks that wait in the action's place */
export async function takeBack(ctx, instead) {
  const {store, selection, playhead} = ctx;
  const last = store.actions[store.actions.length - 1];
  await (last.left ? takeBackDeparture(ctx, last) : takeBackAction(ctx, last, instead));
  selection.set({node: '', message: 0});
  playhead.changed({hand: true, transport: true});
}

/** The room forks just before the action. Time then runs on, even after *Pause*, unless that action had marks or
 * interrupted a story, the page belongs to a lesson or a class, or its mode is `stopped` (mode.js).
 * @param {Ctx} ctx @param {RecordedAction} action @param {import('../../core/wire.js').Mark[]} [instead] */
async function takeBackAction(ctx, {id, time, marks, tab}, instead) {
  const {store, connection, showing, playhead, story, hands} = ctx;
  const interrupted = originAt(loggedActions(store).slice(0, -1), time);
  const runsOn = !instead && !marks.length && !interrupted && !story?.led && hands?.mode !== 'stopped';
  const undo = {action: id, marks: runsOn ? null : (instead ?? marksAfterUndo(marks))};
  await carefully(ctx, options => connection.send({type: 'undo', ...undo, ...options}));
  if (!showing.names.includes(tab[0]) || showing.picture !== tab[1]) {
    showing.choose(...tab);
    ctx.actions.notice(ctx.i18n.t('hands.undone.here'));
  }
  if (interrupted && interrupted.after <= store.head) playhead.roomPlayer?.reopen(interrupted, time);
}

/** The origin of the last action's story, if that story is still under way at a time.
 * @param {LoggedAction[]} actions @param {number} time @returns {Origin|undefined} */
export function originAt(actions, time) {
  const origin = actions.at(-1)?.origin;
  return time < (origin?.settled ?? 0) ? origin : undefined;
}

/** The room shows again what *Start over*, *Compare* or *Back to the room* has left (app/rooms/departures.py).
 * @param {Ctx} ctx @param {RecordedAction} departure */
async function takeBackDeparture(ctx, {id, tab: [names, picture]}) {
  await carefully(ctx, options => ctx.connection.send({type: 'undo', action: id, ...options}));
  await leaveDevice(ctx);
  ctx.actions.notice(ctx.i18n.t('hands.undone.left')); // replaces the notice about a fresh cluster
  await turnTo(ctx, {names: names.split(','), picture});
}
