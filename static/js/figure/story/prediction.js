/** The question that can be asked at the first beat of an action's story, and its words. */

import {commandOf} from '../../core/events.js';
import {predictionOf} from '../../lenses/shipped/prediction.js';
import {circumstancesOf} from '../../lenses/shared/predictions/circumstances.js';
import {Experiment} from './experiment.js';
import {shippedFor} from './library.js';
import './whole-library.js';

/** @import {Ctx, I18n, Lens, View} from '../../types.js' */
/** @import {Prediction} from '../../lenses/shared/predictions/cluster.js' */

/** @param {Lens} lens @param {View} before @param {import('../../types.js').Event[]} events of the commands @param {View} after */
export function predict(lens, before, events, after) {
  const experiment = new Experiment(lens, before, events);
  experiment.advance(events, after, after.time);
  const prediction = predictionOf(experiment, shippedFor(lens.service, 'prediction'));
  return prediction && {...prediction, circumstances: circumstancesOf(experiment, prediction)};
}

/** Whether a link loses messages at random, which no view tells. @param {Ctx['store']} store @param {number} seq */
function isLossy(store, seq) {
  const commands = store.range(store.oldest, seq).filter(({kind}) => kind === 'command');
  const settings = commands.map(commandOf).filter(({loss}) => loss !== undefined);
  const latest = new Map(settings.map(({link, loss}) => [link, loss]));
  return [store.room.config.network?.loss, ...latest.values()].some(Boolean);
}

/** Nothing is asked where links lose messages at random, nor side by side, where there are two endings. @param {Ctx} ctx @param {import('./types.js').Origin} origin */
export function predictionFor(ctx, {actions: [action]}) {
  const {store, lenses, showing} = ctx;
  if (!action || showing.names.length > 1 || isLossy(store, action[0])) return null;
  const [before, after] = [store.viewAt(action[0] - 1), store.viewAt(action[1])];
  const [service] = showing.names;
  const prediction = before && after && predict(lenses.of(service), before, store.range(...action), after);
  return prediction ?? null;
}

/** @param {Prediction} prediction @param {Pick<I18n, 't'>} i18n with the texts `predictions` */
export const wordsOf = ({key, params, choices, reason}, {t}) => ({
  text: t(params.unheard?.length ? `predict.${key}.unheard` : `predict.${key}`, params),
  choices: choices.map(choice => t(`predict.choice.${choice}`, params)),
  reason: t(`predict.why.${reason}`, params),
});

/** The question after its circumstances, for somebody who reads it without the picture.
 * @param {Prediction} prediction @param {Pick<I18n, 't'|'gap'>} i18n */
export function standaloneText(prediction, i18n) {
  const sentences = (prediction.circumstances ?? []).map(({key, params}) => i18n.t(`predict.given.${key}`, params));
  return [...sentences, wordsOf(prediction, i18n).text].join(i18n.gap);
}
