/** When an experiment has shown whether a write survived, offers to replay the same action with a different outcome.
 * endings.js finds the commands that cause that outcome. */

import {failAsOffline} from '../../core/refused.js';
import {answerIn} from '../../figure/story/motion.js';
import {loggedActions} from '../actions/action-log.js';

/** @import {Ctx} from '../../types.js' */
/** @import {OtherEnding} from './endings.js' */

/** What has been found for the last action. @type {WeakMap<Ctx['store'], {of: string, ending?: OtherEnding}>} */
const found = new WeakMap();

/** The other ending that is offered now: the last action's answer is on screen, and a copy of the run has confirmed it.
 * `key` and `params` are the words of its button. @param {Ctx} ctx @returns {OtherEnding|undefined} */
export function otherEndingOf(ctx) {
  const {store, playhead, hands, lens} = ctx;
  const {player} = playhead;
  const {origin, tab} = loggedActions(store).at(-1) ?? {};
  const answer = player && answerIn(player.state.beats);
  if (!answer || !origin || tab?.[0] !== lens.service || answer.params.since !== origin.since) return undefined;
  if (!hands || !playhead.mayDrive) return undefined;
  const of = `${store.room.id} ${store.branch} ${origin.actions[0]}`;
  if (found.get(store)?.of !== of) search(ctx, of, origin, answer.params.ending);
  const isTold = player.state.beats.slice(0, player.index + 1).some(beat => answerIn([beat]));
  return isTold && !hands.marks.length ? found.get(store)?.ending : undefined;
}

/** @param {Ctx} ctx @param {string} of @param {import('../../figure/story/types.js').Origin} origin @param {string} shown */
async function search(ctx, of, origin, shown) {
  const {store, playhead} = ctx;
  /** @type {{of: string, ending?: OtherEnding}} */ const entry = {of};
  found.set(store, entry);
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
