/** The question that a class will be asked about an experiment, and its key. The desk finds them by the same function. */

import {postJson} from '../../core/api.js';
import {teachWords} from '../../core/words.js';
import {Lenses} from '../../figure/lenses.js';
import {playable} from '../../figure/recording.js';
import {predictionFor, standaloneText, wordsOf} from '../../figure/story/prediction.js';

/** @import {Ctx, I18n} from '../../types.js' */
/** @typedef {{text: string, choices: string[], truth: number, reason: string}} ReadyQuestion */

/** @param {string} moment what follows `#e=` @param {I18n} i18n
 * @returns {Promise<(() => ReadyQuestion)|null>} words it in the page's language; null if there is no question */
export async function loadReadyQuestion(moment, i18n) {
  const [run] = await Promise.all([postJson('/api/plans/experiment', {moment}), i18n.more('predictions')]);
  const [service, picture] = run.show;
  const lenses = await new Lenses().load(run.lenses.join(' '));
  const ctx = playable('experiment', run, lenses, i18n);
  ctx.showing.names = [service];
  ctx.lens = lenses.of(service);
  await lenses.usePicture(picture, ctx);
  const {seq, time} = run.view;
  const {head} = ctx.store;
  const prediction = predictionFor(ctx, {
    since: seq,
    began: time,
    horizon: time,
    after: head,
    actions: [[seq + 1, head]],
  });
  if (!prediction) return null;
  return () => {
    teachWords(ctx); // the experiments of a plan share the page's texts
    const truth = prediction.choices.indexOf(prediction.truth);
    return {...wordsOf(prediction, i18n), text: standaloneText(prediction, i18n), truth};
  };
}
