/** The one sentence that says all that was arranged, such as: “store x=8” reaches only n2, and n3 crashes. */

import {bodyOf} from '../../core/events.js';
import {natural} from '../../core/i18n.js';
import {bringsSame, wordsOf} from '../../lenses/shared/stories/losses.js';

/** @import {Fields, Message} from '../../types.js' */
/** @import {Experiment} from './experiment.js' */
/** @import {Run} from './run.js' */
/** @typedef {{phrase: string, params: Fields}} Clause */
/** @typedef {{view: import('../../types.js').View, members: string[]}} Before */
/** Whether a message gives its receiver what a lost one had for another. @typedef {(m: Message, lost: Message) => boolean} Arrives */

const OF_MACHINES = ['crash', 'erase', 'restart', 'pause', 'resume'];

/** A list of names ends with “and”: in “reaches only n2, n3, and n1 crashes”, n1 would seem to be reached.
 * @param {string} phrase @param {Fields} params @returns {Clause} */
export function clauseWith(phrase, params = {}) {
  const closed = Object.entries(params).map(([name, value]) => {
    if (!Array.isArray(value) || value.length < 2) return [name, value];
    const ids = [...value].sort(natural);
    return [name, {phrase: 'arranged.list', params: {nodes: ids.slice(0, -1), node: ids.at(-1)}}];
  });
  return {phrase, params: Object.fromEntries(closed)};
}

/** @param {string} name @param {Fields} [params] */
const clause = (name, params) => clauseWith(`arranged.${name}`, params);

/** @param {string[]} names */
const distinct = names => [...new Set(names)];

/** The picture has the lost messages struck out, and the chosen timers full. It moves only to let a message land that
 * “reaches only” some servers.
 * @param {Experiment} experiment @param {Run} run what follows it @returns {import('./types.js').Cue|undefined} */
export function arrangedOpening(experiment, run) {
  const {began, mishaps, before, lens} = experiment;
  const touched = withoutCopies(mishaps);
  const lost = touched.filter(({verb}) => verb === 'drop').map(({message}) => message);
  const arrives = (/** @type {Message} */ m, /** @type {Message} */ like) =>
    run.events.some(e => e.kind === 'deliver' && bodyOf.deliver(e).id === m.id && bringsSame(m, e, like));
  const timers = isForced(experiment) ? [] : experiment.timers;
  const clauses = [
    ...ofLosses(lost, run.before, arrives),
    ...ofOtherMessages(touched),
    ...ofMachines([...experiment.faults, ...timers]),
    ...ofRequests(experiment),
    ...ofNetwork(experiment),
    ...ofSilence(experiment),
  ];
  if (!clauses.length || clauses[0].phrase === 'arranged.unheard.all') return undefined;
  const all = clauses.reduce((a, b) => clause(clauses.length === 2 ? 'and' : 'comma', {a, b}));
  const clients = touched.flatMap(({message}) => [message.src, message.dst]);
  const earlyIds = timers.map(({node}) => node);
  const params = {all, lostIds: lost.map(({id}) => id), earlyIds};
  const subject = distinct([...experiment.faults.map(({node}) => node), ...clients, ...before.members]);
  const shown = {subject, board: Boolean(lens.board), timers: earlyIds.length > 0};
  const isOnly = clauses.some(({phrase}) => phrase === 'arranged.only');
  const isSpared = (/** @type {Message} */ m) =>
    lost.some(it => it.src === m.src && it.type === m.type && it.sent === m.sent && arrives(m, it));
  const message = isOnly ? Object.values(before.view.messages).find(isSpared)?.id : undefined;
  return {from: began, key: 'beat.arranged', params, phase: 'fault', message, ...shown};
}

/** @param {Experiment} experiment */
const answerOf = experiment => experiment.conclusions.answer?.(experiment);

/** Whether the servers that an action silences decide its ending, so that it does not matter whose timer runs out first.
 * @param {Experiment} experiment */
function isForced(experiment) {
  const answer = experiment.timers.length ? answerOf(experiment) : null;
  return Boolean(answer?.truth && 'ranking' in answer && answer.silenced.length && !answer.isTimed);
}

/** @param {Message} a @param {Message} b */
const isCopy = (a, b) => a.src === b.src && a.dst === b.dst && a.type === b.type;

/** One for each link and type. The last one sent stands for the others, because a heartbeat may be ahead of a write.
 * @param {Experiment['mishaps']} mishaps */
export const withoutCopies = mishaps =>
  mishaps.filter(
    one =>
      one === mishaps.filter(it => isCopy(it.message, one.message)).sort((a, b) => b.message.sent - a.message.sent)[0],
  );

/** @param {Message[]} messages @param {(m: Message) => string} keyOf */
const groupsOf = (messages, keyOf) => distinct(messages.map(keyOf)).map(key => messages.filter(m => keyOf(m) === key));

/** @param {Message[]} wave of one sender */
const paramsOf = wave => ({message: wordsOf(wave[0]), src: wave[0].src, dst: wave.map(({dst}) => dst)});

/** One clause for each broadcast, and one for several replies to the same node.
 * @param {Message[]} lost @param {Before} before @param {Arrives} arrives */
export function ofLosses(lost, before, arrives) {
  const waves = groupsOf(lost, m => `${m.src} ${m.type}`);
  const singles = groupsOf(waves.filter(wave => wave.length === 1).flat(), m => `${m.dst} ${m.type}`);
  return [
    ...waves.filter(wave => wave.length > 1).map(wave => ofBroadcast(wave, before, arrives)),
    ...singles.map(some =>
      some.length > 1
        ? clause('unheard', {dst: some[0].dst, src: some.map(({src}) => src)})
        : ofBroadcast(some, before, arrives),
    ),
  ];
}

/** "Only" is said if the whole broadcast was still in flight, and the rest brings the same.
 * @param {Message[]} lost @param {Before} before @param {Arrives} arrives */
function ofBroadcast(lost, before, arrives) {
  const [{src, type, sent}] = lost;
  const wave = Object.values(before.view.messages).filter(m => m.src === src && m.type === type && m.sent === sent);
  const rest = wave.filter(m => !lost.some(({dst}) => dst === m.dst));
  const isWhole = before.members.every(id => id === src || wave.some(({dst}) => dst === id));
  const isShorter = lost.length > 1 || rest.length === 1; // than naming the lost ones
  if (!isWhole || !isShorter || !rest.every(m => arrives(m, lost[0]))) return clause('lost', paramsOf(lost));
  return rest.length ? clause('only', paramsOf(rest)) : clause('nobody', paramsOf(lost));
}

/** @param {Experiment['mishaps']} touched */
export function ofOtherMessages(touched) {
  const verbOf = (/** @type {typeof touched[0]} */ {verb, message}) =>
    verb === 'delay' && message.held ? 'release' : verb;
  return ['hold', 'release', 'delay', 'duplicate'].flatMap(verb => {
    const messages = touched.filter(it => verbOf(it) === verb).map(({message}) => message);
    return groupsOf(messages, m => `${m.src} ${m.type}`).map(wave => clause(verb, paramsOf(wave)));
  });
}

/** @param {Experiment['faults']} events */
const ofMachines = events =>
  [...OF_MACHINES, 'timeout'].flatMap(kind => {
    const nodes = events.filter(e => e.kind === kind).map(({node}) => node);
    return nodes.length ? [clause(kind, {nodes: distinct(nodes)})] : [];
  });

/** @param {Experiment} experiment */
function ofRequests(experiment) {
  const {asks, request, after} = experiment;
  const nodes = distinct(asks.filter(({kind}) => kind === 'order').map(({node}) => node));
  const orders = nodes.every(id => after.state(id).wanted)
    ? nodes.map(id => ofProposal(experiment, id))
    : [clause('order', {nodes})];
  return [...(request ? [clause('request', request)] : []), ...orders];
}

/** If an action has delayed a proposer's Prepares and either ending is possible, says whom it asks first.
 * @param {Experiment} experiment @param {string} node */
function ofProposal(experiment, node) {
  const {after, events} = experiment;
  const params = {nodes: [node], value: after.state(node).wanted};
  const prepares = after.flying.filter(m => m.src === node && m.type === 'Prepare' && after.up.includes(m.dst));
  const isDelayed = (/** @type {Message} */ m) =>
    events.some(e => e.kind === 'reschedule' && bodyOf.reschedule(e).id === m.id);
  const [first] = prepares.toSorted((a, b) => a.arrives - b.arrives);
  return first && prepares.every(isDelayed) && answerOf(experiment)?.truth === 'either'
    ? clause('propose.first', {...params, node: first.dst})
    : clause('propose', params);
}

/** Alone, it keeps its usual sentence. @param {Experiment} experiment */
function ofSilence({before, after, faults, asks, timers}) {
  const nodes = after.unheard.filter(id => !before.unheard.includes(id));
  return nodes.length && nodes.length < faults.length + asks.length + timers.length
    ? [clause('unheard.all', {nodes})]
    : [];
}

/** Alone, a change of the network keeps its usual sentence. @param {Experiment} experiment */
function ofNetwork({faults, asks, timers, after, before}) {
  const changes = faults.filter(({kind}) => kind === 'network');
  const isAlone = changes.length === faults.length + asks.length + timers.length;
  if (!changes.length || (isAlone && after.unheard.every(id => before.unheard.includes(id)))) return [];
  const {sides, cut} = after.withAllHeard;
  const back = before.unheard.filter(id => !after.unheard.includes(id));
  if (String([...cut]) === String([...before.withAllHeard.cut]))
    return back.length ? [clause('heard', {nodes: back})] : [];
  if (!cut.size) return [clause('heal')];
  const isSplit = sides?.length === 2 && !after.hasOneWayCut;
  return [isSplit ? clause('cut-off', {nodes: [...sides].sort((a, b) => a.length - b.length)[0]}) : clause('cut')];
}
