/** What a class will get of an experiment: its question with the key, and its story. The desk finds them by the same functions. */

import {postJson} from '../../core/api.js';
import {withoutBreaks} from '../../core/linebreaks.js';
import {teachWords} from '../../core/words.js';
import {Lenses} from '../../figure/lenses.js';
import {playable} from '../../figure/recording.js';
import {partsOfNarration} from '../../figure/stage/wording.js';
import {Future} from '../../figure/story/future.js';
import {planOf} from '../../figure/story/plan.js';
import {predictionFor, standaloneText, wordsOf} from '../../figure/story/prediction.js';
import {namesOfSentences} from '../../figure/story/rewording.js';

/** @import {Ctx, I18n} from '../../types.js' */
/** @import {Narration, Origin} from '../../figure/story/types.js' */
/** @typedef {{text: string, choices: string[], truth: number, reason: string}} ReadyQuestion */
/** @typedef {{question: ReadyQuestion|null, sentences: {name: string, text: string}[]}} Rehearsal */

/** @param {string} moment what follows `#e=` @param {I18n} i18n @returns {Promise<() => Rehearsal>} words it in the page's language */
export async function rehearse(moment, i18n) {
  const texts = ['predictions', 'stories', 'conclusions'].map(name => i18n.more(name));
  const [run] = await Promise.all([postJson('/api/plans/experiment', {moment}), ...texts]);
  const [service, picture] = run.show;
  const lenses = await new Lenses().load(run.lenses.join(' '));
  const ctx = playable('experiment', run, lenses, i18n);
  ctx.showing.names = [service];
  ctx.lens = lenses.of(service);
  await lenses.usePicture(picture, ctx);
  const future = new Future(run.ahead, ctx.store.branch);
  /** @type {Origin} */ const origin = {...run.origin, horizon: future.now, after: future.seq, settled: future.settled};
  const prediction = predictionFor(ctx, origin);
  ctx.store.future = future;
  const names = namesOfSentences(planOf(ctx, origin, future).beats, service);
  return () => {
    teachWords(ctx); // the experiments of a plan share the page's texts
    const sentences = [...names].map(([narration, name]) => ({name, text: textOf(ctx, narration)}));
    const question = prediction && {
      ...wordsOf(prediction, i18n),
      text: standaloneText(prediction, i18n),
      truth: prediction.choices.indexOf(prediction.truth),
    };
    return {question, sentences: sentences.filter(it => it.text)};
  };
}

/** @param {Ctx} ctx @param {Narration} narration */
function textOf(ctx, narration) {
  const view = ctx.store.viewAt(ctx.store.seqAt(narration.from));
  const parts = view && partsOfNarration(ctx, narration, view);
  return withoutBreaks(parts?.map(({text}) => text).join('') ?? '');
}
