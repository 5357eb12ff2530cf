/** Finds each client's request and the answer that it got. An answer stays until the next action, or to the end of its story. */

import {bodyOf} from '../../core/events.js';

/** @import {Ctx, Event, View} from '../../types.js' */

/** A client's latest answer is searched for in this many past events. */
const MOST_EVENTS = 2000;

/** `missing` is the latest event that the page lacked, if it could change the result.
 * @type {WeakMap<View, {action?: Event, events: Event[], missing: number}>} */
const known = new WeakMap();
/** @type {WeakMap<Event, View|null>} */
const viewsAt = new WeakMap();
/** @type {WeakMap<Event, View>} */
const viewsAfter = new WeakMap();

/** Returns the latest command event and the clients' events after it, among the events that the page has loaded.
 * @param {Ctx['store']} store @param {View} view */
function sinceLastAction(store, view) {
  let since = known.get(view);
  if (!since || (since.missing && store.range(since.missing, since.missing).length)) {
    const all = store.range(store.oldest, view.seq);
    const at = all.findLastIndex(({kind}) => kind === 'command');
    const events = all.slice(at + 1).filter(({node}) => view.nodes[node]?.client);
    const tail = all.length - 1 - all.findLastIndex(({seq}, i) => seq !== view.seq - (all.length - 1 - i));
    const isWhole = at >= 0 && at >= all.length - tail;
    known.set(view, (since = {action: all[at], events, missing: isWhole ? 0 : view.seq - tail}));
  }
  return since;
}

/** The cluster when all that the latest command does at once has been done. A class may have no events before its marks.
 * @param {Ctx['store']} store @param {View} view */
export function viewAfterAction(store, view) {
  const {action} = sinceLastAction(store, view);
  if (!action) return store.transport?.arrangement?.length ? view : null;
  if (view.time === action.time) return view;
  const after = viewsAfter.get(action) ?? store.viewAt(store.seqAt(action.time, false));
  if (after) viewsAfter.set(action, after);
  return after;
}

/** @param {Event[]} events @param {string} id a client @param {Ctx['lens']} lens */
const rulesOf = (events, id, lens) => events.flatMap(e => (e.node === id && e.service === lens.client ? e.why : []));

/** Returns a client's latest request with its answer, even if that came before the latest action.
 * @param {Pick<import('./shot.js').Scene, 'lens'|'i18n'|'trace'|'view'>} scene @param {string} id */
export function latestAnswer({lens, i18n, trace, view}, id) {
  if (view.nodes[id].status === 'crashed') return null;
  const rules = rulesOf(trace.range(Math.max(1, view.seq - MOST_EVENTS), view.seq), id, lens);
  return lens.asked(view.nodes[id].services[lens.client]?.state ?? {}, {rules, before: {}, isWhole: true}, i18n);
}

/** @param {Ctx} ctx @param {View} view @param {string} id a client
 * @param {View|null} [start] the cluster before the story, which may have several commands
 * @returns {import('../../lenses/shared/asked.js').Asked|null} */
export function askedBy({lens, store, i18n}, view, id, start) {
  if (view.nodes[id].status === 'crashed') return null;
  const {action, events: latest} = sinceLastAction(store, view);
  const earlier = action && start ? store.range(start.seq + 1, action.seq) : [];
  const events = [...earlier.slice(earlier.findIndex(({kind}) => kind === 'command')), ...latest];
  const stateIn = (/** @type {View|null|undefined} */ at) => at?.nodes[id]?.services[lens.client]?.state ?? {};
  if (action && !viewsAt.has(action)) viewsAt.set(action, store.viewAt(action.seq));
  const rules = rulesOf(events, id, lens);
  const sent = events.flatMap(e => (e.node === id && e.kind === 'send' ? bodyOf.send(e).fields : []));
  return lens.asked(stateIn(view), {rules, sent, before: stateIn(action && viewsAt.get(action))}, i18n);
}
