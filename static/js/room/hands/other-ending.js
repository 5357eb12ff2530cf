/** When an experiment has shown whether a write survived, offers to replay the same action with a different outcome.
 * endings.js finds the commands that cause that outcome. */

import {failAsOffline} from '../../core/refused.js';
import {answerIn} from '../../figure/story/motion.js';
import {loggedActions} from '../actions/action-log.js';

/** @import {Ctx} from '../../types.js' */
/** @import {OtherEnding} from './endings.js' */

/** The search for the other ending of an action. `work` is there until it has ended, or the page has begun to wait for it.
 * @typedef {{of: string, ending?: OtherEnding, work?: Promise<void>}} Search */

/** @type {WeakMap<Ctx['store'], Search>} */
const found = new WeakMap();

/** The other ending that is offered now: the last action's answer is on screen, and a copy of the run has confirmed it.
 * If the answer comes first, the page waits there, so that it offers nothing else meanwhile.
 * `key` and `params` are the words of its button. @param {Ctx} ctx @returns {OtherEnding|undefined} */
export function otherEndingOf(ctx) {
  const {store, playhead, hands, lens} = ctx;
  const {player} = playhead;
  const {origin, tab} = loggedActions(store).at(-1) ?? {};
  const answer = player && answerIn(player.state.beats);
  if (!answer || !origin || tab?.[0] !== lens.service || answer.params.since !== origin.since) return undefined;
  if (!hands || !playhead.mayDrive) return undefined;
  const of = `${store.room.id} ${store.branch} ${origin.actions[0]}`;
  /** @type {Search} */ let entry = found.get(store) ?? {of: ''};
  if (entry.of !== of) {
    entry = {of};
    found.set(store, entry);
    entry.work = search(ctx, entry, origin, answer.params.ending).finally(() => delete entry.work);
  }
  const isTold = answerIn(player.state.beats.slice(0, player.index + 1));
  if (!isTold || hands.marks.length) return undefined;
  const {work} = entry;
  if (work && player.hasMoved) {
    delete entry.work;
    playhead.activity.during(() => work);
  }
  return entry.ending;
}

/** @param {Ctx} ctx @param {Search} entry @param {import('../../figure/story/types.js').Origin} origin @param {string} shown */
async function search(ctx, entry, origin, shown) {
  const {store, playhead} = ctx;
  try {
    entry.ending = await (await import('./endings.js').catch(failAsOffline)).otherEnding(ctx, origin, shown);
    playhead.changed({hand: true, transport: true});
  } catch (/** @type {any} */ error) {
    if (!error?.code) throw error;
    if (error.code === 'offline') playhead.later(() => found.get(store) === entry && found.delete(store), RETRY_MS);
  }
}

const RETRY_MS = 2000;

/** Whether the last action is itself an other ending. @param {Ctx} ctx */
export const isOtherEnding = ({store}) =>
  Boolean(
    loggedActions(store)
      .at(-1)
      ?.marks.some(({kind}) => kind === 'ending'),
  );

/** Takes the last action back, and gives it again for its other ending. @param {Ctx} ctx */
export async function showOtherEnding(ctx) {
  const ending = otherEndingOf(ctx);
  if (!ending) return;
  delete found.get(ctx.store)?.ending; // a second press has nothing to take back
  await (await import('./endings.js').catch(failAsOffline)).repeatFor(ctx, ending);
}
