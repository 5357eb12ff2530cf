/** What an event means to ZooKeeper's clients. Each kind of fact has a sentence, `beat.tree.KIND`. */

import {bodyOf} from '../../core/events.js';
import {natural} from '../../core/i18n.js';
import {WRITES, errorName} from '../../lenses/shared/znode-requests.js';
import {SERVICE, firstNameOf, nameOf, parentOf, serversOf, stateOf} from '../zookeeper-values.js';
import {claimIn, isCut, leaderIn, recipesIn, servingIn} from './ensemble.js';
import {dataText, shortPath} from './spelling.js';
import {CHILDREN_CHANGED, NO_NODE, covers, isEndedBy, leftBy} from './watches.js';
import {beginningOf, numberOf, pathsOf, queueAt, versionAt, znodesOf} from './znodes.js';

/** @import {Event as TraceEvent, Fields} from '../../types.js' */
/** @import {Model} from './model.js' */
/**
 * @typedef {object} Fact
 * @property {string} kind
 * @property {number} time
 * @property {string[]} who the clients or servers that it is about
 * @property {Fields} params of its sentence, besides `who`
 * @property {string[]} paths the znodes that it is about
 * @property {boolean} [isCause] whether it begins something new, so that earlier facts leave the picture
 * @property {import('./znodes.js').Version} [write] the tree that it has made
 * @property {{id: number, server: string, event: number, arrives: number, path: string, kind: string}} [notice] a notification, with its watch
 */

const BAD_VERSION = -103;
/** The recipes in which the lowest number wins. */
const QUEUES = ['lock', 'lock-demo', 'election', 'election-demo'];

/** @param {Model} model @param {string} kind @param {string} who @param {Fields} [params] @param {Partial<Fact>} [more] @returns {Fact[]} */
const fact = ({view}, kind, who, params = {}, more = {}) => [
  {kind, time: view.time, who: who ? [firstNameOf(who)] : [], params, paths: [], ...more},
];

/** @param {Model} model @param {string} client @returns {Fields} */
export const clientIn = ({view, side}, client) => view.nodes[client]?.services[side]?.state ?? {};

/** Whether a client runs, and no longer has this session, as after a restart. @param {Model} model @param {string} client @param {number} session */
function isFormer(model, client, session) {
  const {status} = model.view.nodes[client] ?? {};
  return status === 'up' && !model.owners[session]?.isReal && clientIn(model, client).session !== session;
}

/** The recipe that has made a request, or ''. @param {Model} model @param {string} client @param {number} xid */
function recipeOf(model, client, xid) {
  const {tasks = {}, requests = []} = clientIn(model, client);
  const {name = ''} = tasks[requests.find((/** @type {Fields} */ it) => it.xid === xid)?.task] ?? {};
  return name === 'zk' ? '' : name;
}

/** Whether a request comes from a line of the shell. @param {Model} model @param {string} client @param {number} xid */
function isTyped(model, client, xid) {
  const {typing, requests = []} = clientIn(model, client);
  return requests.some((/** @type {Fields} */ it) => it.xid === xid && it.task && it.task === typing);
}

/** A refusal describes a client's last request, so it ends with the next line or request, even if that has no sentence.
 * @param {Fact[]} recent @param {string} client */
export const withoutRefusals = (recent, client) =>
  recent.filter(({kind, who}) => !kind.startsWith('refused') || who[0] !== firstNameOf(client));

/** @param {Model} model with the transaction committed @param {Fields} transaction @param {string} client @returns {Fact[]} */
export function factsOfWrite(model, {session, cxid, body}, client) {
  const paths = pathsOf(body);
  const recipe = recipeOf(model, client, cxid);
  const path = shortPath(body.path ?? '');
  const isPosthumous = cxid && model.view.nodes[client]?.status === 'crashed';
  const write = (/** @type {string} */ kind, /** @type {Fields} */ params = {path}) => [
    ...(isPosthumous ? fact(model, 'straggler', client) : []),
    ...fact(model, kind, session ? client : '', params, {paths, isCause: true, write: model.tree}),
  ];
  switch (body.txn) {
    case 'create':
      if (!body.owner) return recipe && !body.data && !numberOf(path) ? [] : write('created'); // a recipe's parent
      return numberOf(path) ? write('queued', {path: shortPath(parentOf(body.path))}) : write('created.ephemeral');
    case 'setData':
      return write('set', {path, text: dataText(beginningOf(body.data)), number: body.version});
    case 'delete':
      if (/^(server|member|election)/.test(recipe)) return write('left');
      return write(!session ? 'swept' : recipe.includes('lock') ? 'released' : 'deleted');
    case 'setACL':
      return write('acl');
    case 'multi':
      return paths.length ? write('multi', {count: paths.length}) : [];
    case 'error': // any other failure is told when it is answered
      return body.codes?.length ? write('refused.multi', {}) : [];
    case 'closeSession':
      if (model.unheard.includes(session)) return [];
      if (cxid && !paths.length && model.owners[session]?.isReal) return []; // what it did last stays in sight
      if (!cxid && !model.owners[session]) return write('expired.unknown', {count: paths.length});
      if (!cxid && isFormer(model, client, session)) return write('expired.former', {count: paths.length});
      return write(`${cxid ? 'closed' : 'expired'}${paths.length ? '' : '.empty'}`, {count: paths.length});
    default:
      return [];
  }
}

/** @param {Model} model before the watch has ended @param {TraceEvent} sent @param {string} name of the client @returns {Fact[]} */
export function factsOfNotification(model, sent, name) {
  const {dst, fields, arrives} = bodyOf.send(sent);
  const {event, path} = fields;
  const {session} = stateOf(model.view, sent.node).clients[dst] ?? {};
  // Its server does not know that nobody listens.
  if (model.view.nodes[dst]?.status === 'crashed' || (session && isFormer(model, dst, session))) return [];
  if (model.view.network.cut.some(([from, to]) => from === sent.node && to === dst))
    return fact(model, 'notified.lost', name, {path: shortPath(path)});
  const own = model.watches.filter(it => it.client === dst && it.server === sent.node);
  const once = own.find(it => isEndedBy(it, event, path));
  const lasting = once ? undefined : own.find(it => covers(it, path));
  const watch = once ?? lasting ?? {path, kind: event === CHILDREN_CHANGED ? 'child' : 'data'};
  const isHerd = event === CHILDREN_CHANGED && recipesIn(clientIn(model, dst)).some(it => it.name === 'lock-demo');
  const deleted = model.recent.findLast(it => it.isCause)?.paths.includes(path) ? 'deleted' : 'gone'; // which names the znode
  const kind = lasting ? 'stays' : isHerd ? 'herd' : ['', 'created', deleted, 'data', 'children'][event];
  const notice = {id: sent.seq, server: sent.node, event, arrives, path: watch.path, kind: watch.kind};
  return fact(model, `notified.${kind}`, name, {path: shortPath(path)}, {paths: [watch.path], notice});
}

/** Programs read a lot on their way, and expect some refusals. Only a person's are all told.
 * @param {Model} model before the answer has left its watch @param {{server: string, client: string, session: number, name: string}} link
 * @param {Fields} operation @param {Fields} reply @returns {Fact[]} */
export function factsOfAnswer(model, {server, client, session, name}, operation, reply) {
  const {op, path} = operation;
  const {error, result, xid} = reply;
  if (op === 'addAuth' && !error && isTyped(model, client, xid))
    return fact(model, 'authenticated', name, {}, {isCause: true});
  if (!path?.startsWith('/')) return [];
  const recipe = recipeOf(model, client, xid);
  const isByHand = !recipe && !clientIn(model, client).outside;
  const answer = (/** @type {string} */ kind, params = {}) =>
    fact(model, kind, name, {path: shortPath(path), ...params}, {paths: [path], isCause: isByHand});
  const [watch] = leftBy(operation, error);
  if (!recipe && isStale(model, operation, reply)) return answer('stale', {server});
  const hasWatch = model.watches.some(it => it.client === client && it.path === path && it.kind === watch?.kind);
  if (recipe === 'subscribe' ? op === 'exists' && !error : recipe && hasWatch) return []; // a subscriber reads next
  const isJustGone = model.recent.some(it => it.write && it.paths.includes(path));
  if (recipe && watch && error && (isJustGone || isRenewed(model, name, watch))) return []; // it only makes sure that the znode is gone
  if (watch?.kind === 'data' && !error && isJustBefore(model, path, session))
    return answer('watches.before', {path: shortPath(parentOf(path))});
  if (watch?.kind === 'data' && !error && isStale(model, operation, reply)) return answer('watches.stale');
  if (watch && result?.data && !isRenewed(model, name, watch))
    return answer('watches.value', {text: dataText(beginningOf(result.data))});
  if (watch) return answer(`watches.${error ? 'absent' : isRenewed(model, name, watch) ? 'again' : watch.kind}`);
  if (recipe) return [];
  if (!isByHand && error === NO_NODE && op.startsWith('create')) return []; // libraries then create the parents
  if (error === BAD_VERSION) return answer('refused.version', {number: operation.version});
  if (error) return isByHand || WRITES.has(op) ? answer('refused', {error: errorName(error) ?? String(error)}) : [];
  if (op === 'removeWatches') return answer('unwatched');
  if (!isByHand)
    return result?.names && isFirst(model, path, session, result.names)
      ? answer(wasNotified(model, name) ? 'first.notified' : 'first')
      : [];
  if (result?.names) return answer('listed', {server, count: result.names.length});
  return WRITES.has(op) ? [] : answer(op === 'sync' ? 'synced' : 'read', {server});
}

/** Whether a read has missed a committed change of what it asks for. @param {Model} model @param {Fields} operation @param {Fields} reply */
function isStale({tree}, {op, path}, {zxid, error}) {
  const isRead = /^(getData|exists|getChildren)/.test(op) && (!error || error === NO_NODE);
  const seen = isRead && versionAt(tree, zxid);
  if (!seen || seen === tree) return false;
  const field = op.startsWith('getChildren') ? 'pzxid' : 'mzxid';
  return znodesOf(seen).get(path)?.[field] !== znodesOf(tree).get(path)?.[field];
}

/** @param {Model} model @param {string} path @param {number} session */
function isJustBefore({tree}, path, session) {
  const queue = numberOf(path) ? queueAt(znodesOf(tree), parentOf(path)) : [];
  return queue[queue.findIndex(it => it.owner === session) - 1]?.path === path;
}

/** @param {Model} model @param {string} parent @param {number} session @param {string[]} names of its children */
function isFirst({tree}, parent, session, names) {
  const [first] = names.some(numberOf) ? queueAt(znodesOf(tree), parent) : [];
  if (first?.owner !== session || !names.includes(nameOf(first.path))) return false;
  return names.every(name => !numberOf(name) || numberOf(name) >= numberOf(first.path));
}

/** @param {Model} model @param {string} name */
const wasNotified = ({recent}, name) => recent.some(({who, notice}) => notice && who[0] === name);

/** @param {Model} model @param {string} name @param {{path: string, kind: string}} watch */
const isRenewed = ({recent}, name, watch) =>
  recent.some(
    ({who, notice}) => who[0] === name && notice?.kind === watch.kind && isEndedBy(watch, notice.event, notice.path),
  );

/** Faults, and what becomes of connections and programs. @param {Model} before @param {Model} model @param {TraceEvent} event */
export function factsOfEvent(before, model, event) {
  const mayStop = event.kind === 'pause' || event.patch.some(([field]) => field === 'phase');
  const hasStopped = mayStop && servingIn(before.view).length > 0 && !servingIn(model.view).length;
  return [
    ...factsOfFault(before, model, event),
    ...event.why.flatMap(([rule, data]) => RULES[rule]?.(model, event.node, data, before) ?? []),
    ...(hasStopped ? fact(model, 'stopped', '', {}, {isCause: true}) : []),
  ];
}

/** @param {Model} before @param {Model} model @param {TraceEvent} event @returns {Fact[]} */
function factsOfFault(before, model, {kind, node}) {
  const fault = (/** @type {string} */ name) => fact(model, name, node, {}, {isCause: true});
  if (kind === 'network') {
    const [old, cut] = [before, model].map(({view}) => view.network.cut);
    if (String(old) === String(cut)) return [];
    const leader = leaderIn(model.view);
    if (leader && lacksMajority(model, leader) && !lacksMajority(before, leader))
      return fact(model, 'cut.leader', leader, {}, {isCause: true});
    const client = isolatedClient(model);
    return client ? fact(model, 'cut.client', client, {}, {isCause: true}) : fault(cut.length ? 'cut' : 'healed');
  }
  const {services, status} = before.view.nodes[node] ?? {};
  const now = model.view.nodes[node]?.status;
  if (!services || !now || now === status || kind === 'start' || !(services[SERVICE] || services[model.side]))
    return [];
  if (now === 'up') return fault(kind === 'restart' && !services[SERVICE] ? 'restarted' : 'back');
  return clientIn(before, node).session in model.sessions
    ? silence(model, now, clientIn(before, node).session)
    : fault(now);
}

/** Only a server that leads or follows is known to have a vote. @param {Model} model @param {string} leader */
function lacksMajority({view}, leader) {
  const voters = servingIn(view).filter(id => stateOf(view, id).role !== 'observing');
  const reached = serversOf(view).filter(
    id => id === leader || (view.nodes[id].status === 'up' && !isCut(view, id, leader)),
  );
  return reached.length <= voters.length / 2;
}

/** The client that reaches no server, if nothing else is cut. @param {Model} model */
export function isolatedClient({view}) {
  const {cut} = view.network;
  const client = cut[0]?.find(id => view.nodes[id]?.client && cut.every(link => link.includes(id)));
  return serversOf(view).every(id => cut.some(([src, dst]) => src === client && dst === id)) ? client : undefined;
}

/** @param {Model} model @param {string} how @param {number} session */
function silence(model, how, session) {
  const paths = [...znodesOf(model.tree).values()].filter(it => it.owner === session).map(it => it.path);
  const kind = `silent.${how}${paths.length ? '' : '.empty'}`;
  return fact(model, kind, model.owners[session]?.name, {count: paths.length}, {paths, isCause: true});
}

/** A write, or a read with a watch, that was under way when its connection broke. Recipes deal with that themselves.
 * @param {Model} model @param {string} client @param {Fields} _ @param {Model} before */
function lostRequest(model, client, _, before) {
  /** @type {Fields[]} */ const requests = clientIn(before, client).requests ?? [];
  if (requests.some(it => isWriteByHand(before, client, it))) return fact(model, 'lost', client);
  const isWatchLost = requests.some(({operation, xid}) => operation.watch && !recipeOf(before, client, xid));
  return isWatchLost && !clientIn(before, client).outside ? fact(model, 'lost.watch', client) : [];
}

/** @param {Model} model @param {string} client @param {Fields} request */
export const isWriteByHand = (model, client, {operation, xid}) =>
  WRITES.has(operation.op) && !recipeOf(model, client, xid) && !clientIn(model, client).outside;

/** The last unanswered write, if no server that serves has logged it by the time its client is connected again.
 * @param {Model} model @param {string} client @param {Model} before */
function droppedWrite(model, client, before) {
  const {session} = clientIn(before, client);
  const write = before.writes.findLast(it => it.session === session);
  const isIt = (/** @type {Fields} */ {command}) => command?.session === session && command.cxid === write?.xid;
  if (!write || servingIn(model.view).some(id => stateOf(model.view, id).log.some(isIt))) return [];
  return fact(model, 'lost.dropped', client, {path: shortPath(write.path)}, {paths: [write.path]});
}

/** @type {Record<string, (model: Model, node: string, data: Fields, before: Model) => Fact[]>} */
const RULES = {
  established: (model, node) => fact(model, 'elected', node, {}, {isCause: true}),
  'server-silent': lostRequest,
  'server-hung-up': lostRequest,
  'session-expired'(model, node, {session}, before) {
    /** @type {Fields[]} */ const unsent = clientIn(before, node).unsent ?? [];
    const path = unsent.findLast(it => isWriteByHand(before, node, it))?.operation.path;
    return [
      ...fact(model, 'learns', model.owners[Number(session)]?.name ?? node),
      ...(path ? fact(model, 'lost.unsent', node, {path: shortPath(path)}) : []),
    ];
  },
  'session-established'(model, node, {server}, before) {
    const {session} = clientIn(before, node);
    const moved = session ? fact(model, 'moved', model.owners[session]?.name ?? node, {servers: [server]}) : [];
    const hasClosed = !session && model.recent.some(({kind, who}) => kind.startsWith('closed') && who[0] === node);
    const opened = hasClosed ? fact(model, 'opened', node, {}, {isCause: true}) : [];
    return [...moved, ...opened, ...droppedWrite(model, node, before)];
  },
  'client-hangs-up'(model, node, {client}, before) {
    const {session} = before.view.nodes[node].services[SERVICE].state.clients[client] ?? {};
    return session in model.sessions && model.owners[session]?.isReal ? silence(model, 'gone', session) : [];
  },
  'program-ends'(model, node, {error}) {
    const name = error
      .toLowerCase()
      .replace(/(?:^|_)(.)/g, (/** @type {string} */ _, /** @type {string} */ c) => c.toUpperCase());
    return error && error !== 'SESSION_EXPIRED' ? fact(model, 'fails', node, {error: name}) : [];
  },
  says(model, node, {text}) {
    if (text === `${node} works`) return fact(model, 'barrier.entered', node);
    if (text === `${node} leaves with all others`) return fact(model, 'barrier.left', node);
    const state = clientIn(model, node);
    const recipe = claimIn(text) && recipesIn(state).find(({line}) => line === text);
    if (!recipe) return [];
    const [first] = QUEUES.includes(recipe.name) ? queueAt(znodesOf(model.tree), recipe.args[0]) : [];
    if (first?.owner === state.session) return fact(model, claimIn(text), node, {}, {paths: [first.path]});
    return claimIn(text) === 'lock' ? fact(model, 'lock.plain', node) : [];
  },
};

/** Facts of one kind share a sentence if they are no further apart. */
const TOGETHER_US = 250_000;
/** The kinds whose sentences can name several. */
const PLURAL = /^(queued|notified|watches|moved|learns|back|crashed|paused|barrier)/;

const ABANDONED = /^expired\.(former|unknown|several)/;

/** Whether a fact between two alike keeps them apart, so that no cause is told after its effect.
 * @param {Fact} between @param {Fact} later @param {string[]} who of the earlier one */
function separates(between, later, who) {
  if ((between.write && later.notice) || (between.notice && later.write)) return true;
  return (between.notice || ['queued', 'moved'].includes(later.kind)) && between.who.some(id => who.includes(id));
}

/** Joins what several do alike into one fact, at the time of the last. @param {Fact[]} facts @returns {Fact[]} */
export function joined(facts) {
  /** @type {Fact[]} */ const all = [];
  for (const one of facts) {
    if (ABANDONED.test(one.kind) && ABANDONED.test(all.at(-1)?.kind ?? '')) {
      all.splice(-1, 1, {...one, kind: 'expired.several', who: []});
      continue;
    }
    const at = all.findLastIndex(
      it => it.kind === one.kind && it.params.path === one.params.path && it.params.text === one.params.text,
    );
    const [{who, time, params}, since] = [all[at] ?? one, all.slice(at + 1)];
    const isParted = since.some(it => separates(it, one, who));
    if (at < 0 || !PLURAL.test(one.kind) || one.time - time > TOGETHER_US || who.includes(one.who[0]) || isParted) {
      all.push(one);
      continue;
    }
    const servers = params.servers && {servers: [...new Set([...params.servers, ...one.params.servers])]};
    all.splice(at, 1);
    all.push({...one, who: [...who, ...one.who].sort(natural), params: {...params, ...servers}});
  }
  return all;
}
