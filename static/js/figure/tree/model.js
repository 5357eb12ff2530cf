/**
 * ZooKeeper as its clients see it: the committed tree, the sessions, the watches, and what has just happened. A view has only
 * digests of trees and watches, so the model begins at one view and then follows the events. Models never change.
 */

import {bodyOf} from '../../core/events.js';
import {reduce} from '../../core/reduce.js';
import {SERVICE, firstNameOf, hex, serversOf, stateOf} from '../zookeeper-values.js';
import {beliefOf, servingIn} from './ensemble.js';
import {
  clientIn,
  factsOfAnswer,
  factsOfEvent,
  factsOfNotification,
  factsOfWrite,
  isWriteByHand,
  withoutRefusals,
} from './facts.js';
import {afterSending, withChange} from './trips.js';
import {
  CHILDREN_CHANGED,
  DATA_CHANGED,
  NODE_CREATED,
  NODE_DELETED,
  SET_WATCHES_XID,
  afterAnswer,
  isEndedBy,
  watchesIn,
  withoutMissed,
} from './watches.js';
import {EMPTY, entriesAfter, isOutline, pathsOf, versionAt, versionOf, withEntry} from './znodes.js';

/** @import {Event as TraceEvent, Fields, View} from '../../types.js' */
/** @import {Fact} from './facts.js' */
/** @import {Watch} from './watches.js' */
/** @import {Version, Znode} from './znodes.js' */
/** What the route `znodes/outline` adds to a view. @typedef {{trees: Record<string, Znode[]>, watches: Watch[], owners: Record<string, string>}} Outline */
/**
 * @typedef {object} Model
 * @property {View} view of which only ZooKeeper, the machines and the network are kept up to date
 * @property {string} side the clients' service
 * @property {Version} tree all that is committed
 * @property {Record<string, number>} sessions the time-out of each, in µs
 * @property {Record<string, {name: string, isReal: boolean}>} owners by session. A real client keeps its first name
 * @property {import('./trips.js').Trip[]} trips
 * @property {Record<string, string>} lostServers by client, the server to which it last lost a connection
 * @property {Record<string, string>} lastBeliefs by session, what its client believed when it crashed
 * @property {number[]} unheard sessions of which their clients have not heard. One whose server crashes meanwhile is never used
 * @property {Watch[]} watches
 * @property {Record<string, Fields>} calls unanswered requests, by client and xid
 * @property {{session: number, xid: number, path: string}[]} writes those that a person has sent, until they are committed, answered or lost
 * @property {Fields[]} proposals uncommitted entries, whole
 * @property {Outline['trees']} trees by digest
 * @property {Fact[]} recent the latest cause, and what has come of it
 * @property {string[]} kinds of the facts since the model began, in order, without direct repetitions
 * @property {number} partialSince the event since which znodes or watches may be missing, or 0
 * @property {boolean} [isCopy] whether it is a visitor's own, where no program is behind the machines of real clients
 */

/** Facts that are no older than this when a new cause comes stay with it, because their notifications may still follow. */
const OVERLAP_US = 30_000;
/** The client that creates the live room's first znodes. It is neither told of nor drawn. */
export const SETUP = 'setup';
const ZXIDS_PER_EPOCH = 2 ** 32;
const MAX_RECENT = 40,
  MAX_KINDS = 400;

/** The model of a view without its past. @param {View} view @param {string} side @param {Outline} [outline]
 * @returns {Model} */
export function modelOf(view, side, outline) {
  const trees = outline?.trees ?? {};
  const [server, last] = committedIn(view);
  const state = stateOf(view, server) ?? {};
  const {tree, isWhole} = treeIn(state, last, trees);
  const links = serversOf(view).flatMap(id =>
    Object.entries(stateOf(view, id).clients ?? {}).map(([client, {asked}]) => ({server: id, client, session: asked})),
  );
  const clients = Object.entries(view.nodes).flatMap(([client, {services}]) =>
    services[side] ? [/** @type {Fields} */ ({...services[side].state, client})] : [],
  );
  const notesOf = (/** @type {string} */ name) => clients.find(it => it.client === name) ?? {};
  const noted = links.flatMap(link => watchesIn(notesOf(link.client).watched ?? {}).map(it => ({...link, ...it})));
  const hasWatches = serversOf(view).some(id => stateOf(view, id).watches?.data || stateOf(view, id).watches?.child);
  const sessions = sessionsIn(view);
  const owners = Object.fromEntries([
    ...[...links, ...clients].map(it => [it.session, ownerIn(view, side, it.client)]),
    ...Object.entries(outline?.owners ?? {}).map(([session, name]) => [session, ownerIn(view, side, name)]),
  ]);
  const isKnown = isWhole && !hasWatches && !noted.length && Object.keys(sessions).every(it => it in owners);
  const calls = clients.flatMap(({client, requests = []}) =>
    requests.map((/** @type {Fields} */ it) => [`${client} ${it.xid}`, it.operation]),
  );
  return {
    ...{
      view,
      side,
      tree,
      trees,
      proposals: [],
      writes: [],
      recent: [],
      kinds: [],
      unheard: [],
      trips: [],
      lostServers: {},
      lastBeliefs: {},
    },
    sessions,
    owners,
    calls: Object.fromEntries(calls),
    watches: outline?.watches ?? noted,
    partialSince: outline || isKnown ? 0 : view.seq,
  };
}

/** Those of the server that has executed most. @param {View} view @returns {Model['sessions']} */
function sessionsIn(view) {
  const states = (servingIn(view).length ? servingIn(view) : serversOf(view)).map(id => stateOf(view, id));
  return states.sort((a, b) => (b.lastProcessed ?? 0) - (a.lastProcessed ?? 0))[0]?.sessions ?? {};
}

/** A real client's machine leaves with its connection. @param {View} view @param {string} side @param {string} name */
const ownerIn = (view, side, name) => ({
  name: firstNameOf(name),
  isReal: !view.nodes[name] || Boolean(view.nodes[name].services[side]?.state.outside),
});

/** A server that has all that is committed, and the last such zxid. While none serves, that is what a majority has logged.
 * @param {View} view @returns {[string, number]} */
function committedIn(view) {
  const serving = servingIn(view);
  const lastOf = (/** @type {Fields} */ s) =>
    serving.length ? s.lastProcessed : (s.log?.at(-1)?.zxid ?? s.snapshot?.zxid ?? 0);
  /** @type {[string, number][]} */
  const all = (serving.length ? serving : serversOf(view)).map(id => [id, lastOf(stateOf(view, id))]);
  return all.sort((a, b) => b[1] - a[1])[serving.length ? 0 : all.length >> 1] ?? ['', 0];
}

/** A server's tree up to a zxid. @param {Fields} state @param {number} last @param {Outline['trees']} trees */
function treeIn({tree, snapshot, lastProcessed, log = []}, last, trees) {
  const [known, zxid] = lastProcessed
    ? [trees[tree.digest], lastProcessed]
    : [trees[snapshot?.tree?.digest], snapshot?.zxid];
  const first = known ? versionOf(zxid, known) : EMPTY;
  const entries = entriesAfter(first, log, last);
  return {
    tree: entries.reduce(withEntry, first),
    isWhole: Boolean(known || !snapshot?.zxid) && !entries.some(isOutline),
  };
}

/** What one server holds: in its memory, or on its disk while it is down. @param {Model} model @param {string} server */
export function copyOf({view, tree, trees}, server) {
  const state = stateOf(view, server);
  const {log = [], snapshot, lastProcessed = 0} = state;
  const last = view.nodes[server].status === 'crashed' ? (log.at(-1)?.zxid ?? snapshot.zxid) : lastProcessed;
  const shared = versionAt(tree, last);
  return shared ? entriesAfter(shared, log, last).reduce(withEntry, shared) : treeIn(state, last, trees).tree;
}

/** The name under which a session is drawn. @param {Pick<Model, 'owners'>} model @param {number} session */
export const nameOfSession = ({owners}, session) => owners[session]?.name ?? `…${hex(session).slice(-3)}`;

/** The model after an event, and what that has meant to clients. @param {Model} before @param {TraceEvent} event
 * @returns {[Model, Fact[]]} */
export function advance(before, event) {
  if (![SERVICE, before.side, ''].includes(event.service)) return [before, []];
  const model = {...before, view: reduce(before.view, event)};
  for (const [rule, {session}] of event.why)
    if (rule === 'session-begins') model.unheard = [...model.unheard, Number(session)];
    else if (rule === 'types' || (rule === 'client-asks' && !clientIn(model, event.node).outside))
      model.recent = withoutRefusals(model.recent, event.node);
    else if (rule === 'session-established') {
      model.unheard = model.unheard.filter(it => it !== Number(session));
      model.writes = model.writes.filter(it => it.session !== Number(session));
    } else if (/^server-(silent|hung-up)$/.test(rule) && clientIn(before, event.node).phase === 'connected')
      model.lostServers = {...model.lostServers, [event.node]: clientIn(before, event.node).server};
  const crashed = event.kind === 'crash' ? clientIn(before, event.node) : {};
  if (crashed.session) model.lastBeliefs = {...model.lastBeliefs, [crashed.session]: beliefOf(crashed)};
  const found = event.kind === 'send' ? sent(model, event) : event.service === SERVICE ? served(model, event) : [];
  const facts = [...found, ...factsOfEvent(before, model, event)].filter(({who}) => who[0] !== SETUP);
  for (const fact of facts) {
    const kept = model.recent.filter(({time}) => !fact.isCause || time >= fact.time - OVERLAP_US);
    if (model.kinds.at(-1) !== fact.kind) model.kinds = [...model.kinds, fact.kind].slice(-MAX_KINDS);
    model.recent = [...kept, fact].slice(-MAX_RECENT);
  }
  return [model, facts];
}

// The functions below assign to the fields of a fresh model, and return facts.

/** @param {Model} model @param {TraceEvent} event @returns {Fact[]} */
function sent(model, event) {
  const {dst, type, fields} = bodyOf.send(event);
  model.trips = afterSending(model.trips, event, machine => clientIn(model, machine).session);
  if (type === 'Call') model.calls = {...model.calls, [`${event.node} ${fields.xid}`]: fields.operation};
  if (type === 'Call' && fields.operation.path && isWriteByHand(model, event.node, fields))
    model.writes = [
      ...model.writes,
      {session: clientIn(model, event.node).session, xid: fields.xid, path: fields.operation.path},
    ];
  if (type === 'Proposal' && model.proposals.at(-1)?.zxid !== fields.txn.zxid)
    model.proposals = [...model.proposals, fields.txn];
  if (event.service !== SERVICE || (type !== 'Reply' && type !== 'WatchedEvent')) return [];
  const link = {server: event.node, client: dst, session: stateOf(model.view, event.node).clients[dst]?.session};
  const name = model.owners[link.session]?.name ?? dst;
  if (type === 'WatchedEvent') {
    const facts = factsOfNotification(model, event, name);
    endWatches(model, link, fields.event, fields.path);
    return facts;
  }
  const {[`${dst} ${fields.xid}`]: operation, ...calls} = model.calls;
  model.calls = calls;
  endWrite(model, link.session, fields.xid);
  if (!operation || !link.session) return [];
  const facts = factsOfAnswer(model, {...link, name}, operation, fields);
  model.watches = afterAnswer(model.watches, link, operation, fields.error);
  return facts;
}

/** @param {Model} model @param {{server: string, client: string}} link @param {number} event @param {string} path */
function endWatches(model, {server, client}, event, path) {
  model.watches = model.watches.filter(
    it => !(it.server === server && it.client === client && isEndedBy(it, event, path)),
  );
}

/** @param {Model} model @param {number} session @param {number} xid */
function endWrite(model, session, xid) {
  model.writes = model.writes.filter(it => it.session !== session || it.xid !== xid);
}

/** A step of a server. @param {Model} model @param {TraceEvent} event @returns {Fact[]} */
function served(model, {node: server, why, patch}) {
  const state = stateOf(model.view, server);
  if (!patch.length) return [];
  const isLost = (/** @type {Watch} */ it) =>
    it.server === server && state.clients?.[it.client]?.session !== it.session;
  if (model.watches.some(isLost)) model.watches = model.watches.filter(it => !isLost(it));
  const facts = state.phase === 'broadcast' && state.lastProcessed > model.tree.zxid ? commit(model, state) : [];
  for (const [rule, data] of why) RULES[rule]?.(model, data, server);
  return facts;
}

/** @type {Record<string, (model: Model, data: Fields, server: string) => void>} */
const RULES = {
  'session-begins': connect,
  'session-goes-on': connect,
  'watch-missed'(model, data) {
    const key = `${data.client} ${SET_WATCHES_XID}`;
    if (model.calls[key]) model.calls = {...model.calls, [key]: withoutMissed(model.calls[key], data)};
  },
  'watch-kept-silent'(model, {client, path}, server) {
    const {body = {}} = versionAt(model.tree, stateOf(model.view, server).lastProcessed) ?? {};
    const own = body.txn === 'setData' ? DATA_CHANGED : body.txn === 'create' ? NODE_CREATED : NODE_DELETED;
    endWatches(model, {server, client}, pathsOf(body).includes(path) ? own : CHILDREN_CHANGED, path);
  },
  /** With erased disks or a seeded bug, a new leader can lack what was committed. */
  established(model, _, server) {
    const {log, snapshot} = stateOf(model.view, server);
    const {zxid} = model.tree;
    if (
      zxid % ZXIDS_PER_EPOCH === 0 ||
      zxid <= snapshot.zxid ||
      log.some((/** @type {Fields} */ it) => it.zxid === zxid)
    )
      return;
    const {tree, sessions, partialSince} = modelOf(model.view, model.side);
    Object.assign(model, {tree, sessions, partialSince});
  },
};

/** A new connection has no watches. @param {Model} model @param {Fields} data @param {string} server */
function connect(model, {client, session}, server) {
  model.owners = {[Number(session)]: ownerIn(model.view, model.side, client), ...model.owners};
  model.watches = model.watches.filter(it => it.server !== server || it.client !== client);
}

/** Takes over what a serving server has executed. @param {Model} model @param {Fields} state @returns {Fact[]} */
function commit(model, {log, lastProcessed, sessions}) {
  const facts = entriesAfter(model.tree, log, lastProcessed).flatMap(logged => {
    const entry = model.proposals.findLast(({zxid}) => zxid === logged.zxid) ?? logged;
    if (isOutline(entry)) model.partialSince ||= model.view.seq;
    model.tree = withEntry(model.tree, entry);
    const {session, cxid} = entry.command;
    const name = nameOfSession(model, session);
    endWrite(model, session, cxid);
    if (cxid) model.trips = withChange(model.trips, it => it.name === name && it.xid === cxid, {zxid: entry.zxid});
    return factsOfWrite(model, entry.command, name);
  });
  model.proposals = model.proposals.filter(({zxid}) => zxid > model.tree.zxid);
  model.sessions = sessions;
  return facts;
}
