/** The actions of the hands, for pictures, buttons and keys. */

import {withoutShortcuts} from '../../core/keys.js';
import {failAsOffline} from '../../core/refused.js';
import {newDeparture} from '../actions/action-log.js';
import {firstRefusal, mayAct} from '../actions/common.js';
import {Hands} from './hands.js';
import {showOtherEnding} from './other-ending.js';
import {isAfterDeparture, mayTakeBack} from './undo.js';

/** @import {Action, Ctx} from '../../types.js' */

/** @type {Action} */
const reset = {
  id: 'branch.reset',
  label: 'hands.reset',
  enabled(ctx) {
    const {you, people} = ctx.store;
    const may = you.role === 'driver' && people.viewers > 1 && !people.inClass && !ctx.page.deviceRoom;
    return may ? mayAct(ctx) : 'actions.why.viewer';
  },
  async run(ctx) {
    await (await withoutShortcuts(import('../actions/rewind-question.js')).catch(failAsOffline)).confirmReset(ctx);
    await ctx.connection.send({type: 'start-over', everybody: true, action: newDeparture(ctx.showing)});
    ctx.actions.notice(ctx.i18n.t('actions.done.start-over'));
  },
};

/** Gives a room's page its hands. @param {Ctx} ctx */
export function addHands(ctx) {
  const hands = (ctx.hands = new Hands(ctx));
  const enabled = () => {
    const may = mayAct(ctx);
    return firstRefusal(may === 'actions.why.viewer' || may, hands.isOffered || 'actions.why.unknown');
  };
  const mayUndo = () => {
    if (ctx.story?.waits) return 'actions.why.unknown';
    if (ctx.story?.awaitsAnswers) return 'story.why.asking';
    if (isAfterDeparture(ctx.store) && ctx.connection.state === 'open') return true;
    return firstRefusal(
      hands.earlier.length + hands.marks.length > 0 || ctx.playhead.activity.isWaiting || mayTakeBack(ctx.store),
      mayAct(ctx),
    );
  };
  /** @type {Action[]} */
  const actions = [
    {id: 'time.stop', label: 'actions.time.pause', enabled, run: () => hands.pause()},
    {id: 'time.go', label: 'time.go', enabled, run: () => hands.goOn()},
    {id: 'message.touch', label: 'actions.message.drop', enabled, run: (_, id) => hands.touchMessage(id)},
    {id: 'timer.touch', label: 'actions.timeout', enabled, run: (_, id) => hands.touchTimer(id)},
    {id: 'hands.clear', label: 'hands.clear', enabled, run: () => hands.change([])},
    {
      id: 'hands.undo',
      label: 'hands.undo',
      shortcut: 'Ctrl Z',
      group: 'time',
      enabled: mayUndo,
      run: () => hands.undo(),
    },
    {
      id: 'hands.other-ending',
      label: 'hands.other-ending',
      enabled: mayUndo,
      run: () => ctx.playhead.activity.during(() => showOtherEnding(ctx).finally(() => (hands.repeatedQuestion = ''))),
    },
    reset,
  ];
  for (const action of actions) ctx.actions.add(action);
  return hands;
}
