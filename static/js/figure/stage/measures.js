/** What the figure adds while a lesson's step has it in focus: its measures. See docs/reference/lessons.md. */

import {namesOf} from './direction.js';

/** @import {Ctx, Event as TraceEvent, View} from '../../types.js' */
/** @typedef {'times'|'delays'|'votes'|'losses'|'connections'|'timers'} Measure */

/** @param {Ctx} ctx @param {string} kind @returns {string[]} */
export const inFocus = ({shot}, kind) => namesOf(shot?.focus ?? [], kind);

/** @param {Ctx} ctx @param {Measure} measure */
export const measures = (ctx, measure) => inFocus(ctx, 'measure').includes(measure);

/** Returns the second line of a client's label, followed by shorter wordings of it: the server that the client is connected
 * to, or its latency.
 * @param {string[]} wanted the measures in focus @param {Ctx} ctx
 * @param {View} view @param {string} id @param {number} time @returns {string[]} */
export function measureOf(wanted, ctx, view, id, time) {
  if (view.nodes[id]?.status !== 'up') return []; // the playground draws its clients before they have joined
  const {phase, server} = view.nodes[id].services[ctx.lens.client]?.state ?? {};
  if (wanted.includes('connections') && phase === 'connected') return [ctx.i18n.t('stage.client.connected', {server})];
  return wanted.includes('times') ? latencyText(ctx, view, id, time) : [];
}

/** @param {Ctx} ctx @param {View} view @param {string} id @param {number} time */
export const measureOfClient = (ctx, view, id, time) => measureOf(inFocus(ctx, 'measure'), ctx, view, id, time);

/** How far back a request is looked for. */
const MOST_EVENTS = 5000;

/** How long its latest request took, or has taken so far. @param {Ctx} ctx @param {View} view @param {string} id @param {number} time */
function latencyText({store, lens, i18n}, view, id, time) {
  const own = store
    .range(Math.max(1, view.seq - MOST_EVENTS), view.seq)
    .filter(({node, service}) => node === id && service === lens.client);
  const issued = own.findLastIndex(({why}) => why.some(([rule]) => rule === 'issue'));
  if (issued < 0) return [];
  const end = own
    .slice(issued)
    .find(({patch}) => patch.some(([field, value]) => field === 'pending' && value === null));
  const ms = Math.round(((end?.time ?? time) - own[issued].time) / 1000);
  const span = i18n.span(1000 * ms);
  return [i18n.t(end ? 'stage.client.took' : 'stage.client.so-far', {time: span}), end ? span : `> ${span}`];
}

/** What the rings in the nodes are, in two lines; nothing where none runs. @param {Ctx} ctx @param {View} view @returns {string[]} */
export function timersKey(ctx, {nodes}) {
  const {lens, i18n} = ctx;
  if (!measures(ctx, 'timers')) return [];
  const name = Object.values(nodes)
    .flatMap(({status, services}) => (status === 'crashed' ? [] : (services[lens.service] ?? [])))
    .map(({state, timers}) => lens.ring(state, timers))
    .find(Boolean);
  return name ? [i18n.t('stage.ring'), i18n.t(name === 'election' ? 'stage.ring.election' : 'stage.ring.timer')] : [];
}

/** The drops since the step began, where they stay to be seen. @param {Ctx} ctx @param {number} seq @returns {TraceEvent[]} */
export function lastingLosses(ctx, seq) {
  const {shot, store, lens} = ctx;
  if (shot?.since === undefined || !measures(ctx, 'losses')) return [];
  return store
    .range(shot.since + 1, seq)
    .filter(({kind, service}) => kind === 'drop' && (!service || service === lens.service || service === lens.client));
}
