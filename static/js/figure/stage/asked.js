/** What a client has asked and what it was told, in the quiet view. An answer stays until the next action. */

/** @import {Ctx, Event, View} from '../../types.js' */

/** The sign on the client's rim. @type {Record<string, string>} */
const SIGNS = {waiting: 'blocked', confirmed: 'done', refused: 'undone', unknown: 'unknown'};

/** @type {WeakMap<View, Event[]>} */
const known = new WeakMap();

/** What clients have done since the latest command, as far as the page still has it. @param {Ctx['store']} store @param {View} view */
function sinceLastAction(store, view) {
  let events = known.get(view);
  if (!events) {
    const all = store.range(store.oldest, view.seq);
    const action = all.findLastIndex(({kind}) => kind === 'command');
    events = all.slice(action + 1).filter(({node, why}) => why.length && view.nodes[node]?.client);
    known.set(view, events);
  }
  return events;
}

/** @param {Ctx} ctx @param {View} view @param {string} id a client
 * @returns {(import('../../lenses/asked.js').Asked & {sign: string})|null} */
export function askedBy({lens, store, i18n}, view, id) {
  const {status, services} = view.nodes[id];
  if (status === 'crashed') return null;
  const own = sinceLastAction(store, view).filter(({node, service}) => node === id && service === lens.client);
  const rules = own.flatMap(({why}) => why);
  const asked = lens.asked(services[lens.client]?.state ?? {}, rules, i18n);
  return asked && {...asked, sign: SIGNS[asked.outcome]};
}
