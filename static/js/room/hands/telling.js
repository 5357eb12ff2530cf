/** The one telling of an experiment's past: it cuts logged actions into beats, and plays them on this page alone, each on the
 * tab where it was done. A shared link (link.js) and Back (back.js) both use it. */

import {WITH_TREE} from '../../core/showing.js';
import {beatsUntil, withLeadIn, withoutWait} from '../../figure/story/past.js';
import {planOf} from '../../figure/story/plan.js';
import {replay} from '../../figure/story/replay.js';
import {lookAhead} from '../../figure/story/lookout.js';
import {isSameTab, tabOnScreen, turnTo} from './tabs.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Beat} from '../../figure/story/types.js' */
/** @import {LoggedAction, Tab} from '../actions/action-log.js' */
/** The beats in their order, each with its tab. @typedef {Map<Beat, Tab>} Telling */

/** No look-ahead has more events (app/rooms/story.py), so no story needs more of the past. */
const MAX_STORY_EVENTS = 15_000;

/** Builds the beats of these actions. Beats depend on the tab on screen, so it turns to each action's tab first.
 * @param {Ctx} ctx @param {LoggedAction[]} actions
 * @param {{next?: LoggedAction, looksAhead?: boolean, passesRests?: boolean, compares?: boolean}} end `next` is the action after these. Without it, the last story
 *   ends at the room's present, or with `looksAhead` goes on. With `passesRests`, only the last story may wait before a retry.
 *   With `compares`, it ends with the comparison also where two sides take turns
 * @returns {Promise<Telling>} */
export async function cutTelling(ctx, actions, end) {
  const {store} = ctx;
  const shown = tabOnScreen(ctx);
  /** @type {Telling} */ const telling = new Map();
  for (const [i, action] of actions.entries()) {
    const {origin, seq} = action;
    if (!origin) continue;
    const next = actions.slice(i + 1).find(it => it.origin) ?? end.next;
    const isWhole = !next && end.looksAhead;
    const lastSeq = isWhole ? store.head : Math.min(next?.seq ?? store.head, origin.after + MAX_STORY_EVENTS);
    await store.ensureRange(Math.min(...origin.actions.map(([first]) => first - 1)), lastSeq);
    const tab = tabOf(action, shown);
    await turnTo(ctx, tab);
    const story = isWhole
      ? planOf(ctx, origin, await lookAhead(ctx, Math.max(0, origin.horizon - store.now)), end.compares).beats
      : beatsUntil(ctx, origin, lastSeq, next?.time ?? store.now);
    const told = next && end.passesRests ? story.map(withoutWait) : story;
    for (const beat of withLeadIn(ctx, seq, origin, told)) telling.set(beat, tab);
  }
  return telling;
}

/** Builds the narration of an experiment. If a phone shows two compared protocols one at a time, the narration covers
 * the whole experiment for the first, then for the second, and ends with a comparison.
 * @param {Parameters<typeof cutTelling>} how @returns {Promise<Telling>} */
export async function cutTellingOfBoth(...[ctx, actions, end]) {
  const {showing} = ctx;
  const first = await cutTelling(ctx, actions, end);
  const [own, other] = [ctx.lens.service, showing.names.find(name => name !== ctx.lens.service)];
  if (!showing.isByTurns || !other || !end.looksAhead) return first;
  showing.focus(other);
  const second = await cutTelling(ctx, actions, {...end, compares: true});
  showing.focus(own);
  return new Map([...[...first].map(([beat, tab]) => /** @type {const} */ ([withoutWait(beat), tab])), ...second]);
}

/** Changes the tab whenever the player comes to a beat of another one. A reader who has chosen a tab keeps it until then.
 * @param {Ctx} ctx @param {Telling} telling @param {Parameters<typeof replay>[2]} how
 * @param {() => void} [onFinish] called once, when the last beat has been read */
export function playTelling(ctx, telling, how, onFinish) {
  const player = replay(ctx, [...telling.keys()], how);
  const {onChange} = player;
  const current = () => player.beat && telling.get(player.beat);
  let before = current();
  player.onChange = effects => {
    const tab = current();
    if (tab && !isSameTab(tab, before)) turnTo(ctx, tab);
    before = tab;
    if (ctx.showing.isByTurns) ctx.showing.focus(Object.keys(player.beat?.narrations ?? {})[0]);
    onChange(effects);
    if (!player.isFinished) return;
    onFinish?.();
    onFinish = undefined;
  };
}

/** An action is told where it was done, or side by side if its protocol is shown so.
 * @param {LoggedAction} action @param {Tab} shown @returns {Tab} */
function tabOf({tab: [service, picture]}, shown) {
  if (service === WITH_TREE && picture) return {names: [service], picture: 'tree'};
  return {names: shown.names.includes(service) ? shown.names : [service], picture: ''};
}
