/** The request and answer shown beside each client during a sentence of a lesson or a scenario. Such sentences call
 * clients by name, and may refer to an earlier answer. */

import {clientName} from '../../core/words.js';
import {measureOf} from '../stage/measures.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Asked} from '../../lenses/shared/asked.js' */
/** @import {Scene} from '../ring/shot.js' */
/** @import {AuthoredBeat} from './beat.js' */

/** The length of the longest line of text that fits beside a client's icon on a phone. */
const MOST_CHARS = 19;
/** A client's latest answer is searched for in this many past events. */
const MOST_EVENTS = 2000;

/** @param {AuthoredBeat} beat @param {Scene} scene @param {Ctx} ctx @returns {Scene['requests']} */
export function requestsIn(beat, {requests, view, time}, ctx) {
  if (beat.hidden.includes('clients')) return {};
  const ids = Object.keys(requests);
  const entries = ids.map(id => {
    const asked = requests[id] ?? (beat.subject.includes(id) ? latestAnswer(ctx, view, id) : null);
    const name = clientName(id, ctx.i18n);
    const [measure] = measureOf(beat.measures, ctx, view, id, time);
    const shown = asked && ids.length > 1 ? withName(asked, name) : asked;
    return [id, measure ? withMeasure(shown, name, measure) : shown];
  });
  return Object.fromEntries(entries);
}

/** @param {Ctx} ctx @param {View} view @param {string} id */
function latestAnswer({lens, store, i18n}, view, id) {
  if (view.nodes[id].status === 'crashed') return null;
  const events = store.range(Math.max(store.oldest, view.seq - MOST_EVENTS), view.seq);
  const rules = events.flatMap(({node, service, why}) => (node === id && service === lens.client ? why : []));
  return lens.asked(view.nodes[id].services[lens.client]?.state ?? {}, {rules, before: {}}, i18n);
}

/** Puts the client's name before each wording of its request. The shortest wording is also kept without the name, as the
 * last fallback, because the write itself matters more than the name.
 * @param {Asked} asked @param {string} name @returns {Asked} */
function withName(asked, name) {
  const named = asked.request.map(form => [{text: `${name}:`}, ...form]);
  const fitting = named.filter(form => form.map(({text}) => text).join(' ').length <= MOST_CHARS);
  return {...asked, request: [...(fitting.length ? fitting : named.slice(-1)), ...asked.request.slice(-1)]};
}

/** Adds a measurement, such as the latency, to the answer shown beside a client. If the answer is plain (`isPlain`), the
 * measurement replaces it, because the client's face already shows the outcome.
 * @param {Asked|null} asked @param {string} name @param {string} measure @returns {Asked} */
function withMeasure(asked, name, measure) {
  if (!asked) return {request: [[{text: name}]], answer: [[{text: measure}]], outcome: 'confirmed'};
  const both = asked.answer.map(form => [...form, {text: `· ${measure}`}]);
  return {...asked, answer: [...(asked.isPlain ? [] : both), [{text: measure}]]};
}
