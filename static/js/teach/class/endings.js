/** Where timing decides a prediction: how the story on stage ends, and which timer leads to the opposite. */

import {onService} from '../../room/actions/common.js';
import {isAsPlanned} from './experiment.js';

/** @import {Desk} from './desk.js' */
/** @import {Prediction} from '../../lenses/predictions/cluster.js' */

/** By a sentence's key, what it answers to “Will the entry survive?”. @type {Record<string, string>} */
const FATES = {
  'conclusion.entry.kept': 'yes',
  'conclusion.entry.lost': 'no',
  'conclusion.entry.resent': 'no',
  'conclusion.entry.discarded': 'no',
  'conclusion.entry.discarded.resent': 'no',
};

/** The story is cut before it is told, so its ending is known when the question is asked.
 * @param {Desk['ctx']} ctx @param {Prediction} prediction */
function fateInStory({lens, playhead}, prediction) {
  const narrations = (playhead.roomPlayer?.state.beats ?? []).flatMap(beat => beat.narrations?.[lens.service] ?? []);
  const verdict = narrations.find(({key, params}) => key in FATES && params.place === prediction.params.place);
  return verdict && FATES[verdict.key];
}

/** The fields `outcome` and `other` of the event `ask`. Only a plan's experiment has a pose to try the other ending from.
 * @param {Desk} desk @param {Prediction|null} prediction @returns {{outcome?: string, other?: string}} */
export function endingsOf(desk, prediction) {
  const {ctx, model} = desk;
  const {lens, store} = ctx;
  const fate = prediction?.truth === 'either' && fateInStory(ctx, prediction);
  if (!prediction || !fate) return {};
  const outcome = String(prediction.choices.indexOf(fate));
  const {experiment, kind} = model.screen;
  const [holders = [], lacking = []] = prediction.rivals ?? [];
  const [id] = fate === 'yes' ? lacking : holders;
  if (!id || !experiment || kind !== 'experiment' || !isAsPlanned(desk)) return {outcome};
  const service = store.viewAt(experiment.seq)?.nodes[id].services[lens.service];
  const timer = service && lens.ring(service.state, service.timers);
  return timer ? {outcome, other: `timeout ${id} ${timer}${onService(ctx, lens.service)}`} : {outcome};
}
