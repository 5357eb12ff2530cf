/** The request and answer shown beside each client during a sentence of a lesson or a scenario. Such a sentence may
 * refer to an earlier answer, or to a measurement. */

import {latestAnswer} from '../ring/requests.js';
import {measureOf} from '../stage/measures.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Asked} from '../../lenses/shared/asked.js' */
/** @import {Scene} from '../ring/shot.js' */
/** @import {AuthoredBeat} from './beat.js' */

/** @param {AuthoredBeat} beat @param {Scene} scene @param {Ctx} ctx @returns {Scene['requests']} */
export function requestsIn(beat, scene, ctx) {
  if (beat.hidden.includes('clients')) return {};
  const entries = Object.keys(scene.requests).map(id => {
    const asked = scene.requests[id] ?? (beat.subject.includes(id) ? latestAnswer(scene, id) : null);
    const [measure] = measureOf(beat.measures, ctx, scene.view, id, scene.time);
    return [id, measure ? withMeasure(asked, measure) : asked];
  });
  return Object.fromEntries(entries);
}

/** Adds a measurement, such as the latency, to the answer shown beside a client. If the answer is plain (`isPlain`), the
 * measurement replaces it, because the client's face already shows the outcome.
 * @param {Asked|null} asked @param {string} measure @returns {Asked} */
function withMeasure(asked, measure) {
  if (!asked) return {request: [], answer: [[{text: measure}]], outcome: 'confirmed'};
  const both = asked.answer.map(form => [...form, {text: `· ${measure}`}]);
  return {...asked, isPlain: false, answer: [...(asked.isPlain ? [] : both), [{text: measure}]]};
}
