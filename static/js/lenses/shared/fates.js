/** What the fates of all protocols' requests have in common. `Fate` in shelf-types.js lists them. */

import {bodyOf} from '../../core/events.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from './boards/moment.js' */
/** @import {Fate, Shelves} from './shelf-types.js' */

/** A client whose time-out is longer than this does not try again during a story. */
const MAX_RETRY_US = 4_000_000;

/** Whether a client waits, will not try again by itself, and has no message on its way. @param {Moment} moment @param {string} id */
export function hearsNothing({view, lens, flying}, id) {
  const {state, timers} = view.nodes[id].services[lens.client];
  const [setAt, due] = timers.retry ?? [0, 0];
  const isTalking = flying.some(({src, dst}) => src === id || dst === id);
  return Boolean(state.pending) && due - setAt > MAX_RETRY_US && !timers.backoff && !isTalking;
}

/** Whether no answer can reach a client that hears nothing: its server has crashed since it asked, or its request or the reply
 * was lost. @param {Moment} moment @param {string} id */
export function waitsInVain(moment, id) {
  if (!hearsNothing(moment, id)) return false;
  const {view, lens, events} = moment;
  const {state, timers} = view.nodes[id].services[lens.client];
  const server = view.nodes[state.server];
  if (server?.status === 'crashed' || (server?.status === 'up' && server.since > timers.retry[0])) return true;
  const sent = events.findLast(e => e.kind === 'send' && (e.node === id || bodyOf.send(e).dst === id));
  return events.some(e => e.kind === 'drop' && bodyOf.drop(e).id === sent?.seq);
}

/** Returns the events since a client has made its latest request, or none if the page lacks that moment.
 * @param {Moment} moment @param {string} id */
export function sinceRequest({events}, id) {
  const at = events.findLastIndex(
    e => e.node === id && e.why.some(([rule]) => rule === 'issue' || rule === 'client-asks'),
  );
  return at < 0 ? [] : events.slice(at);
}

/** Returns the fates of the running clients' requests.
 * @param {Moment} moment @param {(id: string, s: Fields) => Fate|undefined} fateOf the protocol's own, from a client's state */
export function eachFate(moment, fateOf) {
  const {view, lens, clients} = moment;
  const of = (/** @type {string} */ id) =>
    fateOf(id, view.nodes[id].services[lens.client].state) ?? (waitsInVain(moment, id) ? 'unanswered' : undefined);
  return Object.fromEntries(clients.map(id => [id, of(id)]));
}

/** The fates of requests whose clients hear nothing. @type {(Fate|undefined)[]} */
const SILENT = ['lost', 'discarded', 'committed', 'aborted', 'in-doubt', 'chosen', 'unanswered'];

/** Returns only what the clients know themselves, for a picture that hides the rest. @param {Shelves['fates']} [fates]
 * @param {Fate} [shown] a fate that stays @returns {Shelves['fates']} */
export const withheld = (fates = {}, shown = undefined) =>
  Object.fromEntries(
    Object.entries(fates).map(([id, fate]) => [
      id,
      fate === shown ? fate : SILENT.includes(fate) ? 'unanswered' : undefined,
    ]),
  );
