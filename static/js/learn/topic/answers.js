/** What the clients have been told up to a moment, and in which order. A server's picture cannot show that. */

import {bodyOf, sends} from '../../core/events.js';
import {decodeEvent} from '../../core/reduce.js';

/** @import {Event as TraceEvent, Fields, I18n, View} from '../../types.js' */
/** @import {Recording} from '../../core/wire.js' */
/** The end of a key `topics.told.…`, and its parameters. @typedef {[kind: string, params: Fields]} Answer */
/** An answer with the event at which it came. @typedef {{answer: Answer, seq: number}} Timed */

const NO_NODE = -101;
/** No more answers fit side by side on a phone. */
const MAX_ANSWERS = 3;

/** @param {Fields} answer of a client that sends one request at a time @returns {Answer} */
function ofRequest({op, key, value, result, outcome = 'ok'}) {
  if (outcome !== 'ok') return [op === 'get' ? 'unread' : 'unsaved', {key}];
  if (op === 'transfer') return [result, {value}];
  if (op === 'propose') return ['chosen', {value: result}];
  if (op === 'put') return ['saved', {key, value}];
  return result === null ? ['missing', {key}] : ['read', {key, value: result}];
}

/** A nested znode goes by its last name, to fit. @param {string} path */
const shortPath = path => path.replace(/.+\//, '');

/** @param {Fields} operation of ZooKeeper @param {Fields} reply @returns {Answer[]} */
function ofOperation({op, path = '', data}, {error, result}) {
  const key = shortPath(path);
  if (op === 'getData' && error) return [[error === NO_NODE ? 'missing' : 'unread', {key}]];
  if (op === 'getData') return [['read', {key, value: atob(result.data)}]];
  if (op !== 'setData' && !op.startsWith('create')) return [];
  if (error) return [['unsaved', {key}]];
  return [data ? ['saved', {key, value: atob(data)}] : ['created', {key}]];
}

/** ZooKeeper's client keeps no answers, so they come from its messages.
 * They are in the order of its requests, on which it relies.
 * @param {TraceEvent[]} events @param {string} client @returns {Timed[]} */
function ofSession(events, client) {
  const own = events.filter(({node}) => node === client);
  const received = new Set(own.filter(({kind}) => kind === 'deliver').map(it => bodyOf.deliver(it).id));
  const replies = events.filter(it => received.has(it.seq) && sends(it, 'Reply')).map(it => bodyOf.send(it).fields);
  return own
    .filter(it => sends(it, 'Call'))
    .flatMap(call => {
      const {xid, operation} = bodyOf.send(call).fields;
      const reply = replies.find(it => it.xid === xid);
      return reply ? ofOperation(operation, reply).map(answer => ({answer, seq: call.seq})) : [];
    });
}

/** @param {TraceEvent[]} events @param {string} client @param {Fields[]} answers its latest @returns {Timed[]} */
function ofRequests(events, client, answers) {
  const arrivals = events.filter(({node, patch}) => node === client && patch.some(([field]) => field === 'answers'));
  return answers.map((it, i) => ({answer: ofRequest(it), seq: arrivals.at(i - answers.length)?.seq ?? 0}));
}

/** @param {TraceEvent[]} events @param {View} view @param {string} client @returns {Timed[]} */
function answersOf(events, view, client) {
  const {state = {}} = Object.values(view.nodes[client].services).at(-1) ?? {};
  const answers = state.watched ? ofSession(events, client) : ofRequests(events, client, state.answers ?? []);
  const [key] = Object.values(state.watched ?? {}).flat();
  const seq = view.seq + 1;
  if (state.pending || state.requests?.length) return [...answers, {answer: ['waits', {}], seq}];
  return key ? [...answers, {answer: ['watches', {key: shortPath(key)}], seq}] : answers;
}

/** Counts an answer that repeats. @param {Timed[]} answers @param {I18n} i18n */
function inWords(answers, {t}) {
  /** @type {{text: string, count: number, seq: number}[]} */ const counted = [];
  for (const {answer, seq} of answers) {
    const [text, last] = [t(`topics.told.${answer[0]}`, answer[1]), counted.at(-1)];
    if (last?.text === text) Object.assign(last, {seq, count: last.count + 1});
    else counted.push({text, count: 1, seq});
  }
  return counted.map(({text, count, seq}) => ({seq, text: count > 1 ? `${text} (${count}×)` : text}));
}

/** At most two for each client, the oldest first.
 * @param {Recording} run @param {View} view @param {string[]} clients @param {I18n} i18n */
export function latestAnswers(run, view, clients, i18n) {
  const events = run.events.filter(([seq]) => seq <= view.seq).map(decodeEvent);
  const latest = clients.flatMap(client =>
    inWords(answersOf(events, view, client), i18n)
      .slice(-2)
      .map(it => ({...it, client})),
  );
  return latest.sort((a, b) => a.seq - b.seq).slice(-MAX_ANSWERS);
}

/** The accounts A and B on the servers that are running. A balance that can still be undone has a question mark.
 * @param {Recording} run @param {View} view */
export function changesOfBalance(run, view) {
  const [[service, {options}]] = Object.entries(run.services);
  return Object.values(view.nodes).flatMap(node => {
    const {accounts = {}, states = {}} = node.services[service]?.state ?? {};
    const doubt = Object.values(states).some(it => it === 'w' || it === 'p') ? '?' : '';
    return ['A', 'B'].filter(it => it in accounts).map(it => `${it}: ${options.balance} → ${accounts[it]}${doubt}`);
  });
}
