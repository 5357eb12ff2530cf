/** The clients of a model: each session as the servers count it, and beside it what its program believes. */

import {natural} from '../../core/i18n.js';
import {firstNameOf, parentOf, stateOf} from '../zookeeper-values.js';
import {beliefOf, isBusy, recipesIn, servingIn} from './ensemble.js';
import {clientIn} from './facts.js';
import {SETUP, nameOfSession} from './model.js';
import {leftBy, watchesIn} from './watches.js';
import {numberOf, znodesOf} from './znodes.js';

/** @import {Fields} from '../../types.js' */
/** @import {Model} from './model.js' */
/**
 * @typedef {object} Client
 * @property {string} name
 * @property {number} session 0 if the servers know of none
 * @property {string} machine on which it can be crashed; '' for a connected program, and for a session that its client has forgotten
 * @property {string} status of that machine
 * @property {string} server the one that it is connected to, or ''
 * @property {''|'silent'|'connecting'|'expired'|'closed'|'idle'} phase
 * @property {string} belief see `beliefOf`. Of a real client, servers know only its place: see `placeOf`.
 *   A restarted client's earlier session is `former`, and what a visitor's copy has kept of a real client is `copied`
 * @property {{parent: string, number: number}} [place] of a real client in a queue, from 1
 */

/** @type {WeakMap<Model, Client[]>} */
const known = new WeakMap();

/** A restarted client's earlier session is left out, unless it still owns a znode.
 * @param {Model} model @returns {Client[]} */
export function clientsIn(model) {
  const clients = known.get(model) ?? findClients(model);
  known.set(model, clients);
  return clients;
}

/** @param {Model} model @returns {Client[]} */
function findClients(model) {
  const {view, side, sessions, recent} = model;
  const links = servingIn(view).map(id => ({
    id,
    asked: new Set(Object.values(stateOf(view, id).clients).map(it => it.asked)),
  }));
  const open = Object.keys(sessions)
    .map(Number)
    .filter(session => !model.unheard.includes(session))
    .map(session =>
      withSession(
        model,
        session,
        links.flatMap(({id, asked}) => (asked.has(session) ? id : [])),
      ),
    )
    .filter(
      ({belief, session}) => belief !== 'former' || [...znodesOf(model.tree).values()].some(it => it.owner === session),
    );
  const machines = Object.keys(view.nodes).filter(
    id => view.nodes[id].services[side] && !clientIn(model, id).outside && !open.some(it => it.machine === id),
  );
  const departed = recent.filter(isEnd).flatMap(({who}) => who.filter(id => !open.some(it => it.name === id)));
  const others = [...new Set([...machines, ...departed])].map(id => withoutSession(model, id, machines.includes(id)));
  return [...open, ...others].filter(({name}) => name !== SETUP).sort((a, b) => natural(a.name, b.name));
}

/** The watches that no server has yet: a client has asked for them, or remembers them between two connections. @param {Model} model */
export const dormantWatches = model =>
  clientsIn(model).flatMap(({name, machine, session, server}) => {
    const {watched = {}, requests = []} = clientIn(model, machine);
    const unanswered = requests.filter((/** @type {Fields} */ it) => `${machine} ${it.xid}` in model.calls);
    const asked = unanswered.flatMap((/** @type {Fields} */ it) => leftBy(it.operation, 0));
    return [...asked, ...(server ? [] : watchesIn(watched))].flatMap(it =>
      session ? {...it, name, session, isDormant: true} : [],
    );
  });

/** @param {import('./facts.js').Fact} fact */
const isEnd = ({kind}) => /^(expired|closed|learns)/.test(kind);

/** @param {Model} model @param {number} session @param {string[]} linked the servers that have a link to it
 * @returns {Client} */
function withSession(model, session, linked) {
  const {view, owners} = model;
  const name = nameOfSession(model, session);
  const machine = owners[session]?.isReal ? copiedMachineOf(model, name) : name;
  const state = clientIn(model, machine);
  if (!view.nodes[machine]) {
    return {
      name,
      session,
      machine: '',
      status: 'up',
      server: linked[0] ?? '',
      phase: linked.length ? '' : 'silent',
      ...(linked.length && !model.partialSince ? placeOf(model, session) : {belief: ''}),
    };
  }
  const {status} = view.nodes[machine];
  const isOpening = !state.session && state.phase === 'connecting' && linked.includes(state.server);
  if (status !== 'crashed' && !state.outside && state.session !== session && !isOpening)
    return {name, session, machine: '', status: 'crashed', server: '', phase: 'silent', belief: 'former'};
  const isCutOff = view.network.cut.some(([src, dst]) => src === machine && dst === state.server);
  const server =
    status === 'up' && state.phase === 'connected' && !isCutOff && linked.includes(state.server) ? state.server : '';
  const phase = server ? '' : isOpening ? 'connecting' : 'silent';
  return {name, session, machine, status, server, phase, belief: state.outside ? 'copied' : beliefOf(state)};
}

/** The machine of a real client's latest connection, if a visitor's copy has kept it. @param {Model} model @param {string} name */
const copiedMachineOf = ({isCopy, view}, name) =>
  (isCopy && Object.keys(view.nodes).findLast(id => firstNameOf(id) === name)) || '';

/** @param {Model} model @param {string} name @param {boolean} isMachine @returns {Client} */
function withoutSession(model, name, isMachine) {
  const state = isMachine ? clientIn(model, name) : {};
  const end = model.recent.findLast(it => isEnd(it) && it.who[0] === name);
  const ended = end?.kind.startsWith('closed') ? 'closed' : end || state.session ? 'expired' : 'idle';
  return {
    ...{name, session: 0, server: '', belief: beliefOf(state)},
    machine: isMachine ? name : '',
    status: isMachine ? model.view.nodes[name].status : 'up',
    phase: !state.session && isBusy(state) ? 'connecting' : ended,
  };
}

/** The places of each session in queues, the latest first. @type {WeakMap<object, Map<number, {parent: string, number: number}[]>>} */
const places = new WeakMap();

/** @param {import('./znodes.js').Znodes} znodes */
function placesIn(znodes) {
  let found = places.get(znodes);
  if (found) return found;
  places.set(znodes, (found = new Map()));
  /** @type {Map<string, number>} */ const lengths = new Map();
  const queued = [...znodes.values()].filter(it => it.owner && numberOf(it.path));
  for (const {path, owner} of queued.sort((a, b) => a.czxid - b.czxid)) {
    const place = {parent: parentOf(path), number: 1 + (lengths.get(parentOf(path)) ?? 0)};
    lengths.set(place.parent, place.number);
    if (!found.has(owner)) found.set(owner, []);
    found.get(owner)?.unshift(place);
  }
  return found;
}

/** The place that says most about a session: where it is `behind` others and watches them, or else `first`. One that shares
 * a lock, or ignores the others' names, is `unwatching`. @param {Model} model @param {number} session */
function placeOf(model, session) {
  const own = placesIn(znodesOf(model.tree)).get(session) ?? [];
  const watched = model.watches.flatMap(it => (it.session === session ? parentOf(it.path) : []));
  const waiting = own.find(({parent, number}) => number > 1 && watched.includes(parent));
  const place = waiting ?? own.find(({number}) => number === 1) ?? own[0];
  if (!place) return {belief: ''};
  const mayWait = watched.length > 0 || isBusy(clientIn(model, nameOfSession(model, session)));
  return {place, belief: place.number === 1 ? 'first' : mayWait ? 'behind' : 'unwatching'};
}

/** Whether a client that a visitor has added has nothing left to do. Its session stays open for the next press.
 * @param {Model} model @param {Client} client */
export function hasFinished(model, {machine, phase}) {
  if (phase || !model.view.nodes[machine]?.joined) return false;
  const state = clientIn(model, machine);
  return !recipesIn(state).length && !state.shell?.count && !isBusy(state);
}

/** Whether a session is that of somebody's own program or shell. @param {Model} model @param {number} session */
export const isPersonal = (model, session) =>
  Boolean(model.owners[session]?.isReal || clientIn(model, nameOfSession(model, session)).shell?.count);
