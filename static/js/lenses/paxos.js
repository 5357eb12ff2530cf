/** How single-decree Paxos is drawn: an acceptor by its promise and what it accepted, a proposer by its ballot, anybody by what it learned. */

import {cut, duringFaults, invitation, invitations, requestInvitation} from './invitations.js';
import {board, operations} from './paxos/board.js';
import {cargo, shelves} from './paxos/shelf.js';
import {limits, situation} from './paxos/situations.js';
import {supporters} from './paxos/supporters.js';
import {COLOURS, VALUES} from './paxos/tones.js';
import {compare, decreeOf, isOutbid} from './shared/ballot-order.js';
import {crashReachingOne, holderAmong} from './shared/interruptions.js';
import {COLOUR_WORDS, eraNumber, namedHue, shortText, valueHue, valueInk} from './values.js';

/** @import {ClusterNow} from '../types.js' */
/** @typedef {Record<string, any>} State */

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  story: (run, shipped) => shipped.paxos(run),
  conclusions: shipped => shipped.paxos,
  prediction: (experiment, shipped) => shipped.paxos(experiment),
  isLeaderless: true,
  situation,
  limits,
  board,
  shelves,
  cargo,
  colours: COLOURS,
  supporters,
  stops: {Promise: 'promises', Accepted: 'accepted'},
  operations,
  decides: true,
  voters: states => base.described.options?.acceptors?.length || states.length,
  isVoter(id) {
    const acceptors = base.described.options?.acceptors ?? [];
    return !acceptors.length || acceptors.includes(id);
  },
  /** A node that has not heard of the board's decree has no promise and no value in it. */
  stateAbout: (s, {decree}) =>
    decreeOf(s.promised) < decree ? {...s, learned: null, accepted: null, promised: null} : s,

  /** What it is busy with as a proposer; else the role that has most to say. */
  role(s) {
    if (s.phase && s.phase !== 'idle') return s.phase;
    return ['acceptor', 'proposer', 'learner'].find(role => s.roles?.includes(role)) ?? '';
  },
  standing: s => STANDINGS[s.phase] ?? (s.roles?.length === 1 && s.roles[0] === 'learner' ? 'observes' : 'follows'),

  era: s => eraNumber(number(s)),
  eraShort: s => (number(s).round ? shortText(number(s)) : ''),
  eraText(s, i18n) {
    return this.eraShort(s)
      ? i18n.t(`note.paxos.${proposes(s) ? 'ballot' : 'promised'}`, {ballot: this.eraShort(s)})
      : '';
  },
  centre: s => s.learned ?? '',
  /** Whoever has learned or accepted a value has its colour, so that one sees what a new proposer must take over. */
  tint(s) {
    const value = s.learned ?? s.accepted?.value;
    return value ? valueInk(value) : '';
  },

  ring: (s, timers) => (s.phase !== 'idle' && timers.retry ? 'retry' : ''),
  rings: timer => timer === 'retry',

  /** What a student who plays this acceptor must know, where no board is shown. */
  lines: ({accepted}, {i18n}) =>
    accepted ? [{label: i18n.t('note.paxos.accepted'), value: `${shortText(accepted.ballot)} ${accepted.value}`}] : [],

  /** An answer from an earlier instance would seem to contradict the board. */
  told({pending, answers}, {view}) {
    const states = Object.values(view.nodes).flatMap(({services}) => services[base.service]?.state ?? []);
    const decree = Math.max(...states.map(s => decreeOf(s.promised)));
    const isPresent = states.some(s => decreeOf(s.promised) === decree && s.learned === answers?.at(-1)?.result);
    return decree > 0 && !pending && !isPresent ? {kind: '', label: '', note: ''} : null;
  },

  /** What brings a value has its colour, so that two proposals are told apart on their way. */
  message(m) {
    const value = m.fields.value ?? m.fields.accepted?.value ?? m.fields.command?.value ?? m.fields.result;
    return {...base.message(m), ...LOOKS[m.type], ...(value ? {color: valueHue(value)} : {})};
  },
  messageKey: m => (m.type === 'Promise' ? `Promise.${m.fields.accepted ? 'reports' : 'nothing'}` : base.messageKey(m)),
  pill(m, i18n) {
    const isLower = m.type === 'Nack' && isOutbid(m.fields.ballot, m.fields.promised);
    return isLower ? i18n.t('pill.paxos.Nack.lower', m.fields) : base.pill.call(this, m, i18n);
  },
  messageParams: m => ({
    ...base.messageParams(m),
    highest: m.fields.accepted?.ballot,
    value: m.fields.value ?? m.fields.accepted?.value,
  }),

  invitations: {...invitations([propose, duringFaults(overrule), duringFaults(duel), cut], propose), whatIf: interrupt},

  weight: (rule, data) => WEIGHTS[rule] ?? base.weight(rule, data),
  reference: name => REFERENCES[name] ?? base.reference(name),
  wordPattern: new RegExp(`(${base.wordPattern.source.slice(1, -1)}|\\b(?:${COLOUR_WORDS.join('|')})\\b)`),
  wordColour: word => base.wordColour(word) || namedHue(word),
  say: (name, value, i18n) => (value?.round === 0 ? '0' : base.say(name, value, i18n)),
});

/** @type {Record<string, import('../types.js').Standing>} */
const STANDINGS = {prepare: 'looks', 'backing-off': 'looks', accept: 'leads'};
/** @type {Record<string, string>} */
const REFERENCES = {highest: 'era', higher: 'era', promised: 'era', wanted: 'value', learned: 'value'};
/** @type {Record<string, Record<string, any>>} */
const LOOKS = {
  Promise: {reply: true, ok: true},
  Accepted: {reply: true, ok: true},
  Inquire: {tag: '?'},
};
/** @type {Record<string, number>} */
const WEIGHTS = {
  adopt: 5,
  free: 4,
  abandon: 4,
  'nothing-to-propose': 3,
  nack: 2,
  accept: 3,
  promise: 3,
  'accept-refused': 3,
  'prepare-refused': 3,
  learned: 3,
  retry: 2,
  wanted: 3,
  'promise-counted': 1,
  'acceptance-counted': 1,
  'promise-late': 0,
  'acceptance-late': 0,
  inquire: 1,
  'next-decree': 2,
  'decree-over': 0,
};

/** Returns the values (names of colours) that any node has accepted, has learned or is proposing. @param {ClusterNow} s */
const usedColours = s =>
  s.members.map(s.state).flatMap(it => [it.learned, it.accepted?.value, it.phase !== 'idle' && it.wanted]);

/** Returns all values that the buttons can propose, with those that no node uses first. @param {ClusterNow} s */
function unusedColours(s) {
  const used = usedColours(s);
  const unused = VALUES.filter(colour => !used.includes(colour));
  return [...unused, ...VALUES.filter(colour => used.includes(colour))];
}
/** @param {ClusterNow} s */
const hasChosen = s => s.members.some(id => s.state(id).learned);
/** @param {ClusterNow} s */
const proposersOf = s => s.up.filter(id => s.state(id).roles?.includes('proposer'));
/** @param {ClusterNow} s */
const isIdle = s => s.up.every(id => s.state(id).phase === 'idle');

/** The idle proposers that would begin the latest decree. Where its value is known, that is the next one.
 * @param {ClusterNow} s */
function readyProposers(s) {
  const nextOf = (/** @type {string} */ id) => decreeOf(s.state(id).promised) + Number(Boolean(s.state(id).learned));
  const next = Math.max(...proposersOf(s).map(nextOf));
  return proposersOf(s).filter(id => s.state(id).phase === 'idle' && nextOf(id) === next);
}

/** Whether news of a choice is still on its way. @param {ClusterNow} s */
const isAnnouncing = s => Object.values(s.view?.messages ?? {}).some(({type, held}) => type === 'Chosen' && !held);

/** @param {ClusterNow} s @param {string} id */
function isOnLargerSide(s, id) {
  const [larger = s.members] = [...(s.view?.network.groups ?? [])].sort((a, b) => b.length - a.length);
  return larger.includes(id);
}

/** Whether the latest ballot has begun, but no server has accepted anything in it. Its proposer may then have crashed with
 * a value that no server's state shows. @param {ClusterNow} s */
function hasUnsentValue(s) {
  const states = s.members.map(s.state);
  const latest = states.map(it => it.promised).reduce((a, b) => (compare(a, b) < 0 ? b : a));
  return latest.round > 0 && !states.some(it => it.accepted && !compare(it.accepted.ballot, latest));
}

/** Returns the command that proposes an unused colour. Usually that is one of the first two. If a proposer may have crashed
 * before sending its value, it is the last one, so that the lost value does not seem to come back. @param {ClusterNow} s */
function otherColour(s) {
  const unused = VALUES.filter(colour => !usedColours(s).includes(colour));
  return `propose ${unused.at(hasUnsentValue(s) ? -1 : s.number % 2) ?? unusedColours(s)[0]}`;
}
const request = requestInvitation('propose', otherColour);
/** A client would only be told what has been chosen. So then a proposer begins the next decree, on the larger side of a cut.
 * @param {ClusterNow} s */
const nextProposer = s =>
  hasChosen(s) && !s.options.distinguishedProposer ? readyProposers(s).find(id => isOnLargerSide(s, id)) : undefined;
const propose = invitation(
  'propose',
  'ask',
  s => (nextProposer(s) ? [`tell ${nextProposer(s)} propose ${unusedColours(s)[0]}${s.on}`] : request.run(s)),
  {params: s => ({isNew: Boolean(nextProposer(s))})},
);

/** The roles in which a restart would disturb another protocol on the same machine. */
const LEADING = ['leader', 'leading', 'coordinator'];

/** A server that knows the chosen value answers without a ballot. So the client asks one that does not know it, if need be
 * after a restart: what a server has learned is not on its disk. @param {ClusterNow} s */
function askUnaware(s) {
  const asked = request.run(s);
  if (typeof asked === 'string' || s.clients[s.client]?.pending) return asked;
  const decree = Math.max(...s.members.map(id => decreeOf(s.state(id).promised)));
  const {distinguishedProposer: only} = s.options;
  const able = proposersOf(s).filter(
    id => (!only || id === only) && isOnLargerSide(s, id) && decreeOf(s.state(id).promised) === decree,
  );
  const leads = (/** @type {string} */ id) =>
    Object.values(s.view?.nodes[id].services ?? {}).some(({state}) => LEADING.includes(state.role));
  const unaware = able.findLast(id => !s.state(id).learned);
  const restartable = able.filter(id => s.crashable.includes(id));
  const server = unaware ?? restartable.findLast(id => !leads(id)) ?? restartable.at(-1);
  if (!server) return asked;
  const restart = unaware ? [] : [`crash ${server}`, `restart ${server}`];
  return [...restart, `request ${s.client} ${otherColour(s)} at ${server}${s.on}`];
}
/** Nothing of the last proposal is on its way. @param {ClusterNow} s */
const isSettled = s => isIdle(s) && !s.isAsked && !isAnnouncing(s);
/** Values are on disk, but no server knows of a choice, as after a restart of all. @param {ClusterNow} s */
const isForgotten = s => isIdle(s) && s.members.some(id => s.state(id).accepted);
const overrule = invitation(
  'overrule',
  'ask',
  s => (hasChosen(s) || isForgotten(s) ? askUnaware(s) : isIdle(s) ? 'actions.why.nothing-chosen' : request.run(s)),
  {isReady: isSettled},
);
const duel = invitation(
  'duel',
  'ask',
  s => {
    if (proposersOf(s).length < 2 || s.options.distinguishedProposer) return 'actions.why.one-proposer';
    const ready = readyProposers(s);
    if (ready.length < 2) return 'actions.why.proposing';
    return [ready[0], ready.at(-1)].map((id, i) => `tell ${id} propose ${unusedColours(s)[i]}${s.on}`);
  },
  {isReady: isSettled},
);

/** The acceptors other than the proposer that is interrupted. @param {ClusterNow} s */
const otherAcceptors = s => s.up.filter(id => id !== readyProposers(s)[0] && s.state(id).roles?.includes('acceptor'));

/** The commands by which another server proposes another value, so that one is chosen. Its Prepare must not overtake the first
 * value, and is a round trip later for those that lack it. The holder's promise is then among those that count.
 * @param {ClusterNow} s */
function rivalProposal(s) {
  const [[interrupted], holder] = [readyProposers(s), holderAmong(otherAcceptors(s))];
  const others = proposersOf(s).filter(id => id !== interrupted);
  const rival = others.findLast(id => id !== holder) ?? others[0];
  const delays = otherAcceptors(s)
    .filter(id => id !== rival)
    .map(id => `delay Prepare ${rival} -> ${id}${s.on} ${id === holder ? 20 : 41}ms if any`);
  return [`tell ${rival} propose ${unusedColours(s)[1]}${s.on}`, ...delays];
}

/** The value reaches only one other acceptor, so it can end either way. */
const interrupt = invitation(
  'interrupt-proposal',
  'close',
  s => {
    const [id] = readyProposers(s);
    const isAlone = proposersOf(s).length < 2 || !otherAcceptors(s).length;
    if (isAlone || s.options.distinguishedProposer) return 'actions.why.one-proposer';
    if (!id) return 'actions.why.proposing';
    return [
      `tell ${id} propose ${unusedColours(s)[0]}${s.on}`,
      ...crashReachingOne(id, 'Accept', otherAcceptors(s), s.on),
      ...rivalProposal(s),
    ];
  },
  {
    isReady: isSettled,
    isArranged: true,
    after: s => ({message: 'Accept', count: 1, commands: otherAcceptors(s).length + rivalProposal(s).length}),
  },
);

/** @param {State} s */
const proposes = s => s.phase === 'prepare' || s.phase === 'accept';

/** The number it goes by: its own ballot while it proposes, else its promise. @param {State} s */
const number = s => (proposes(s) ? s.ballot : s.promised) ?? {round: 0};
