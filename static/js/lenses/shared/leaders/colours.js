/** Gives each write of a story its colour, in Raft, Multi-Paxos and ZAB. A colour depends only on the writes that came before.
 * So a page that has only a part of the run agrees with one that has all of it, and no colour tells a write's fate. */

import {bodyOf} from '../../../core/events.js';
import {commandText} from '../../values.js';
import {entryText} from '../boards/logs.js';
import {shortPath, WRITES} from '../znode-requests.js';
import {zxidText} from '../zxids.js';
import {isWrite, requestOf} from './stake.js';

/** @import {Event as TraceEvent, Fields, I18n, View} from '../../../types.js' */
/** @import {Moment} from '../boards/moment.js' */
/** @import {Colours, Tone} from '../shelf-types.js' */
/** A write, when its client sends it, and the requests for which clients are waiting then.
 * @typedef {{op: Fields, time?: number, awaited?: Fields[]}} Write */

/** In the order in which writes get them. @type {Tone[]} */
export const VALUE_TONES = ['stake', 'purple', 'blue'];

/** A deliberate second try is spelled differently, and so counts as another value. @param {Fields} op */
const keyOf = op => `${requestOf(op)} ${Boolean(op.again)}`;

/** Returns the ways in which cells and sentences spell a write. ZAB's leader adds its zxid, and a sequential znode's number.
 * @param {Fields} op @param {Fields[]} proposed ZAB's transactions @param {I18n} i18n @returns {string[]} */
function namesOf(op, proposed, i18n) {
  const txn = proposed.find(({command}) => command && keyOf(command) === keyOf(op));
  const own = op.body ? [shortPath(txn?.command.body.path ?? op.body.path)] : [entryText(op, i18n), commandText(op)];
  return txn ? [...own, `zxid ${zxidText(txn.zxid)}`] : own;
}

/** @param {View} view @param {string} service the clients' @returns {Fields[]} */
const awaitedIn = (view, service) =>
  Object.values(view.nodes)
    .map(({services}) => services[service]?.state.pending)
    .filter(isWrite);

/** Returns the writes that clients send, without those of a steady load.
 * @param {TraceEvent[]} sends @param {string} service the clients' @param {(seq: number) => View|null} viewAt @returns {Write[]} */
function sentWrites(sends, service, viewAt) {
  const loaded = new Set();
  return sends.flatMap(event => {
    const {command, operation, xid} = bodyOf.send(event).fields;
    const isWanted = operation?.path ? WRITES.has(operation.op) : isWrite(command);
    const view = isWanted && !loaded.has(event.node) && viewAt(event.seq);
    if (!view) return [];
    const {state, timers} = view.nodes[event.node]?.services[service] ?? {};
    if (timers?.load) loaded.add(event.node);
    const op = command ?? {session: state?.session, cxid: xid, body: operation};
    return timers?.load ? [] : [{op, time: event.time, awaited: awaitedIn(view, service)}];
  });
}

/** Returns the awaited writes in the logs and the last of each log, oldest first, with their copies. @param {Moment} moment */
function recentWrites(moment) {
  const {lens, members} = moment;
  const logs = members.map(id => {
    const s = moment.state(id);
    const all = (lens.entries(s) ?? []).map((it, i) => ({id, op: it.command ?? it.value, ...lens.cell(it, i, s)}));
    return all.filter(({op}) => isWrite(op));
  });
  const awaited = awaitedIn(moment.view, lens.client).map(keyOf);
  return logs
    .flatMap(log => log.filter((it, i) => i === log.length - 1 || awaited.includes(keyOf(it.op))))
    .sort((a, b) => a.era - b.era || a.index - b.index)
    .map(({op}) => ({op, copies: logs.flat().filter(it => keyOf(it.op) === keyOf(op))}));
}

/** Returns the earlier writes that are still at stake when a story opens. An undecided one always is. The others count only if
 * the story does not begin with a write of its own.
 * @param {Moment} opening @param {boolean} beginsWithWrite @returns {Fields[]} */
function earlierWrites(opening, beginsWithWrite) {
  const {lens, view, up} = opening;
  const hasRun = (/** @type {{id: string}} */ {id}) =>
    view.nodes[id].status !== 'crashed' || view.nodes[id].since === view.time;
  const writes = recentWrites(opening);
  const isDecided = (/** @type {(typeof writes)[0]} */ {copies}) => copies.some(it => it.committed);
  const undecided = writes.filter(it => !isDecided(it) && it.copies.some(hasRun)).map(({op}) => op);
  if (beginsWithWrite) return undecided;
  const followed = lens.stake?.(opening, {named: {}, opening: view, earlier: []})?.entry?.op;
  const newest = writes.findLast(isDecided);
  const isLacked = undecided.length > 0 && up.some(id => !newest?.copies.some(it => it.id === id));
  return [...undecided, followed, isLacked && newest?.op, ...awaitedIn(view, lens.client)].filter(Boolean);
}

/** Writes take the colours in turn, and skip one whose write is still awaited. Writes whose cells look the same share a colour.
 * A path that several writes have is not coloured in sentences, which cannot tell them apart.
 * @param {Write[]} writes oldest first @param {I18n} i18n @param {Fields[]} [proposed] ZAB's transactions @returns {Colours} */
export function colouredInTurn(writes, i18n, proposed = []) {
  /** @type {Map<string, Tone>} */ const byKey = new Map();
  /** @type {Map<string, Tone|undefined>} */ const byName = new Map();
  let turns = VALUE_TONES;
  for (const {op, awaited = []} of writes) {
    if (byKey.has(keyOf(op))) continue;
    const names = namesOf(op, proposed, i18n);
    const taken = awaited.map(it => byKey.get(keyOf(it)));
    const shared = op.body ? undefined : byName.get(names[0]);
    const tone = shared ?? turns.find(it => !taken.includes(it)) ?? turns[0];
    turns = [...turns.filter(it => it !== tone), tone];
    byKey.set(keyOf(op), tone);
    for (const name of names) byName.set(name, byName.has(name) && byName.get(name) !== tone ? undefined : tone);
  }
  return {
    names: [...byName.keys()].filter(name => byName.get(name)),
    ofName: (name, {session, xid} = {}) => byKey.get(keyOf({session, cxid: xid})) ?? byName.get(name),
    ofWrite: op => byKey.get(keyOf(op)),
  };
}

/** Whether an event can bear on the colours: a client's message, or a proposal in ZAB.
 * @param {TraceEvent} event @param {string} client the clients' service */
export const isAboutWrite = (event, client) =>
  event.kind === 'send' && (event.service === client || bodyOf.send(event).type === 'Proposal');

/** @param {Moment} opening the story's first moment @param {TraceEvent[]} events those from that time on that are about writes
 * @param {(seq: number) => View|null} viewAt @returns {Colours} */
export function logColours(opening, events, viewAt) {
  const sends = events.filter(({service}) => service === opening.lens.client);
  const proposed = events.flatMap(event => bodyOf.send(event).fields.txn ?? []);
  const sent = sentWrites(sends, opening.lens.client, viewAt);
  const beginsWithWrite = sent[0]?.time === opening.time;
  const earlier = earlierWrites(opening, beginsWithWrite).map(op => ({op}));
  return {...colouredInTurn([...earlier, ...sent], opening.i18n, proposed), beginsWithWrite};
}
