/** The story of one decree in Paxos. It follows the ballot whose value will be chosen, and what a competing proposer
 * does meanwhile. */

import {compare, decreeOf} from '../shared/ballot-order.js';
import {promisesTo} from '../shared/leaders/elections.js';
import {majority} from '../shared/leaders/situations.js';
import {answerTo, asking, cue, flying, helpersIn, isEqual, requestIn, slotsOf} from '../stories/cues.js';
import {shortText} from '../values.js';
import {acceptorsOf} from './situations.js';

/** @import {Cue, Slots} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** @param {Run} run @returns {Cue[]} */
export function story(run) {
  const [chosen] = run.all('chosen');
  const leadsToFault = run.all('free', 'adopt').at(-1)?.time === run.end; // see `leadIn` in figure/story/plan.js
  if (!chosen && !run.isConcluded && !leadsToFault) return [];
  // A failed ballot of an earlier instance, which nobody has asked for, would pass for one of the instance on the board.
  const oldest = chosen || run.asked ? 0 : latestInstance(run.before);
  // Rivals in a minority outbid each other too, but that is not why they fail.
  const isHopeless = !chosen && areAllInMinority(run.sceneAt(run.end));
  const until = chosen?.time ?? (isHopeless ? run.began : run.end);
  const prepares = run.all('prepare').filter(({time, data}) => time <= until && decreeOf(data.ballot) >= oldest);
  const own = chosen ? prepares.find(({data}) => isEqual(data.ballot, chosen.data.ballot)) : prepares[0];
  const stall = chosen ? [] : outbidding(run, prepares);
  const picked = run.all('free', 'adopt').find(({data}) => isEqual(data.ballot, chosen?.data.ballot));
  const inTime = prepares.filter(({time}) => time <= (picked?.time ?? run.end)); // a later rival changes nothing
  const rivalry = duel(run, inTime, own);
  const op = requestIn(run);
  const told = stall.length
    ? stall
    : [
        ...rivalry,
        ...ballot(run, own, chosen, rivalry.length > 0),
        ...(chosen ? retrying(run, own, chosen) : knowing(run, op)),
      ].sort((a, b) => a.from - b.from);
  return [...(op ? requesting(run, op, own) : []), ...told.map(one => ({...one, board: true}))];
}

/** Whether several servers propose, and none of them reaches a majority. @param {Run['before']} scene */
function areAllInMinority(scene) {
  const acceptors = acceptorsOf(scene);
  const proposers = scene.up.filter(id => scene.state(id).phase !== 'idle' && scene.state(id).wanted);
  return proposers.length > 1 && proposers.every(id => scene.reach(id, acceptors).length < majority(acceptors));
}

/** @param {Run['before']} scene */
const latestInstance = scene => Math.max(...scene.members.map(id => decreeOf(scene.state(id).promised)));

/** Whether a ballot is of an instance that no server had heard of. @param {import('../shared/scene.js').Scene} before
 * @param {any} ballot */
export const isNewInstance = (before, ballot) =>
  before.members.every(id => decreeOf(before.state(id).promised) < decreeOf(ballot));

/** A client's request. What a server has learned is not on its disk, so after a restart it must run both phases.
 * @param {Run} run @param {import('../../types.js').Fields} op @param {Applied|undefined} own @returns {Cue[]} */
function requesting(run, op, own) {
  const server = run.sent.find(({src}) => src === op.client)?.dst ?? '';
  const hasForgotten = run.before.state(server).learned && run.by(server, 'recovered', run.began, run.began).length;
  const key = hasForgotten ? 'paxos.ask.forgotten' : 'paxos.ask';
  return asking(
    run,
    op,
    key,
    {value: op.value},
    (run.all('chosen').length ? own : undefined)?.time ?? run.all('answer')[0]?.time ?? own?.time,
  );
}

/** A server that has learned the chosen value answers without a ballot.
 * @param {Run} run @param {import('../../types.js').Fields|undefined} op @returns {Cue[]} */
function knowing(run, op) {
  const {server, result: value} = answerTo(run, op)?.data ?? {};
  const reply = run.sent.findLast(({src, dst}) => src === server && dst === op?.client);
  if (reply && isOfEarlierInstance(run.sceneAt(reply.time), value)) return []; // its conclusion names the instance
  return cue(reply, 'chosen', 'paxos.knows', {server, value}, flying(reply ? [reply] : []));
}

/** @param {Run} run @param {Applied[]} prepares @param {Applied|undefined} own the one that wins @returns {Cue[]} */
function duel(run, prepares, own) {
  const [first] = prepares;
  const rival = prepares.find(({node}) => node !== first.node);
  if (!rival || !own) return [];
  const outbid = run.all('abandon').filter(({time}) => time > rival.time && time < own.time);
  const last = outbid.length > 1 || outbid[0]?.node !== own.node ? outbid.at(-1) : undefined; // or its retry says so
  const both = {first: first.node, second: rival.node};
  return [
    ...cue(
      rival,
      'prepare',
      isNewInstance(run.before, first.data.ballot) ? 'paxos.duel.next' : 'paxos.duel',
      both,
      flying(run.wave(rival, 'Prepare'), [first.node]),
    ),
    ...cue(
      last,
      'split',
      outbid.length > 1 ? 'paxos.outbid.often' : 'paxos.outbid',
      {
        node: last?.node,
        count: outbid.length,
      },
      {isMinor: true},
    ),
  ];
}

/** A duel without a winner: each of two proposers loses a ballot to the other.
 * @param {Run} run @param {Applied[]} prepares @returns {Cue[]} */
function outbidding(run, prepares) {
  const [lost] = run.all('abandon');
  const retry = prepares.find(({node, time}) => node === lost?.node && time > lost.time);
  const next = run.all('abandon').find(({node, time}) => retry && node !== retry.node && time > retry.time);
  if (!retry || !next) return [];
  const {node, data} = retry;
  return [
    ...duel(run, prepares, prepares[0]).filter(({from}) => from <= lost.time),
    ...cue(lost, 'split', 'paxos.outbid', {node}),
    ...cue(
      retry,
      'prepare',
      'paxos.retries',
      {node, ballot: data.ballot},
      flying(run.wave(retry, 'Prepare'), [next.node]),
    ),
    ...cue(next, 'split', 'paxos.outbid', {node: next.node}),
  ];
}

/** The cell of an acceptor in a ballot's column. @param {string} id @param {any} ballot @returns {[string, string]} */
const cellOf = (id, ballot) => [id, `${decreeOf(ballot)} ${shortText(ballot)}`];

/** What the promises to a proposer have reported: for each value its highest ballot, the highest first. Of several
 * acceptors that report the same, another is preferred to the proposer itself. @param {Run} run @param {Applied} picked */
function reportsTo(run, {node, time}) {
  /** @type {Record<string, {ballot: any, value: string}|null>} */
  const promises = run.sceneAt(time).state(node).promises ?? {};
  const reports = Object.entries(promises).flatMap(([id, accepted]) => (accepted ? [{id, ...accepted}] : []));
  reports.sort((a, b) => compare(b.ballot, a.ballot) || Number(a.id === node) - Number(b.id === node));
  return reports.filter(({value}, i) => reports.findIndex(one => one.value === value) === i);
}

/** Why a proposer is not free: the acceptances of this run that are reported to it, and the promises that report them.
 * @param {Run} run @param {Applied} picked @param {Slots} slots @returns {Cue[]} */
function reporting(run, picked, slots) {
  const reports = reportsTo(run, picked).slice(0, 2);
  const [highest, lower] = reports;
  if (!highest) return [];
  const promises = run.sent.filter(m => m.type === 'Promise' && isEqual(m.fields.ballot, picked.data.ballot));
  const carriers = promises.filter(({src}) => reports.some(({id}) => id === src));
  const promise = carriers.at(-1) ?? (highest.id === picked.node ? promises.at(0) : undefined);
  const {id: node, value, ballot} = highest;
  const scene = run.sceneAt(promise?.time ?? picked.time);
  const holds = (/** @type {string} */ id) => isEqual(scene.state(id).accepted?.ballot, ballot);
  const isChosen = scene.members.filter(holds).length >= slots.need;
  const kind = lower ? '.two' : node === picked.node ? '.own' : isChosen ? '.majority' : '';
  const params = {node, value, ballot, ...(lower && {other: lower.value, lower: lower.ballot})};
  const cells = reports.map(one => cellOf(one.id, one.ballot));
  return [
    ...reports.flatMap(report => accepting(run, report)),
    ...cue(promise, 'promise', `paxos.reports${kind}`, params, {...flying(promise ? [promise] : []), slots, cells}),
  ];
}

/** @param {Run} run @param {{id: string, ballot: any, value: string}} report @returns {Cue[]} */
function accepting(run, {id: node, ballot, value}) {
  const accepted = run.by(node, 'accept').find(({data}) => isEqual(data.ballot, ballot));
  return cue(accepted, 'accept', 'paxos.accepts', {node, value, ballot}, {cells: [cellOf(node, ballot)]});
}

/** How a ballot begins. The sentence of a duel says that of both first ballots. @param {Run} run @param {Applied} own
 * @param {boolean} isDuel @param {Slots} slots @returns {Cue[]} */
function preparing(run, own, isDuel, slots) {
  const {node, time, data} = own;
  const [previous] = run.by(node, 'prepare', 0, time - 1).slice(-1);
  const isOutbid = previous && run.by(node, 'abandon', previous.time, time).length > 0;
  const isFirst = run.all('prepare')[0] === own;
  const isNew = isFirst && isNewInstance(run.before, data.ballot);
  const {wanted: value, learned} = run.sceneAt(time).state(node);
  const isUnnamed = isFirst && value && !requestIn(run);
  const kind = isNew ? '.next' : isUnnamed ? '.wants' : '';
  const isInquiry = value === null && !learned;
  const key = isInquiry ? 'paxos.prepares.inquires' : isOutbid ? 'paxos.outbid.retries' : `paxos.prepares${kind}`;
  const requests = run.wave(own, 'Prepare'); // they leave once the ballot is on disk
  const more = {...flying(requests, helpersIn(slots)), slots};
  const params = {node, ballot: data.ballot, ...(kind && {value})};
  return cue(isDuel && !previous ? undefined : (requests[0] ?? own), 'prepare', key, params, more);
}

/** Why the loser of a duel drops its value: the winner's ballot is higher. @param {Run} run @param {Applied} chosen @returns {Cue[]} */
function givingUp(run, chosen) {
  const lost = run
    .all('abandon')
    .findLast(({time, data}) => time < chosen.time && isEqual(data.higher, chosen.data.ballot));
  if (!lost || run.by(lost.node, 'prepare', lost.time).length) return [];
  const {node, time, data} = lost;
  const {wanted: value} = run.sceneAt(time).state(node);
  const cells = [cellOf(node, data.ballot), cellOf(node, data.higher)];
  return value && value !== chosen.data.value
    ? cue(lost, 'promise', 'paxos.gives-up', {node, value, ...data}, {cells})
    : [];
}

/** Returns the cues for an outbid proposer that tries again too late: with its higher ballot it can only propose the value
 * that is already chosen.
 * @param {Run} run @param {Applied|undefined} own the beginning of the ballot that wins @param {Applied} chosen @returns {Cue[]} */
function retrying(run, own, chosen) {
  const isRetry = (/** @type {Applied} */ {node, time, data}) =>
    node !== own?.node &&
    decreeOf(data.ballot) === decreeOf(chosen.data.ballot) &&
    run.by(node, 'abandon', 0, time).length;
  const retry = own && run.all('prepare').find(it => it.time > own.time && isRetry(it));
  if (!retry) return [];
  const {node, time} = retry;
  const [{ballot}, {value}] = [retry.data, chosen.data];
  const adopted = run.by(node, 'adopt', time).find(({data}) => isEqual(data.ballot, ballot) && data.value === value);
  const [requests, accepts] = [run.wave(retry, 'Prepare'), run.wave(adopted, 'Accept')];
  const txn = `${decreeOf(ballot)} ${node}`;
  return [
    ...cue(requests[0], 'prepare', 'paxos.outbid.retries', {node, ballot}, {...flying(requests), txn}),
    ...cue(accepts[0], 'accept', 'paxos.adopt', {node, value}, {...flying(accepts), txn}),
  ];
}

/** The rival that still tries for another value when one is chosen. A seeded bug or an erased disk could let it succeed.
 * @param {Run} run @param {Applied} chosen */
function loserAt(run, {time, data}) {
  const scene = run.sceneAt(time);
  const {mutant, laws} = scene.lens.described;
  if (mutant || laws.some(law => scene.view.laws[law])) return undefined;
  const isTrying = (/** @type {any} */ s) => s.phase !== 'idle' && decreeOf(s.ballot) === decreeOf(data.ballot);
  const loser = scene.up.find(id => isTrying(scene.state(id)) && (scene.state(id).wanted ?? data.value) !== data.value);
  return loser && loser !== data.ballot.node ? {loser, wanted: scene.state(loser).wanted} : undefined;
}

/** Whether a server knows what a ballot's instance has chosen. @param {Run['before']} scene @param {any} ballot */
const wasLearned = (scene, ballot) =>
  scene.members.map(id => scene.state(id)).some(s => s.learned && decreeOf(s.promised) === decreeOf(ballot));

/** While one accepted value is at stake, phase 1 is one beat: does the majority that promises have it?
 * @param {Run} run @param {Applied} picked @param {Slots} slots @returns {Cue[]} */
function briefPhaseOne(run, picked, slots) {
  const {node, time, data} = picked;
  const scene = run.sceneAt(time - 1);
  const holders = scene.members.filter(id => {
    const {accepted} = scene.state(id);
    return accepted && decreeOf(accepted.ballot) === decreeOf(data.ballot);
  });
  const [value, ...others] = new Set(holders.map(id => scene.state(id).accepted.value));
  if (!run.mayBeBrief || !value || others.length || wasLearned(run.before, data.ballot)) return [];
  const [report] = reportsTo(run, picked);
  const params = {node, value, ...(report ? {holder: report.id} : {own: data.value})};
  return cue(picked, 'promise', `paxos.promised.${report ? 'reported' : 'without'}`, params, {slots, isBrief: true});
}

/** Returns the band that the picture draws around the majority whose promises decided which value a proposer may propose.
 * @param {Applied|undefined} picked @returns {Partial<Cue>} */
const bandOfPromises = picked =>
  picked?.data.quorum.length > 1
    ? {band: {label: 'beat.slots.promises', node: picked?.node ?? '', members: picked?.data.quorum}}
    : {};

/** Both phases of one ballot. @param {Run} run @param {Applied|undefined} own its beginning @param {Applied|undefined} chosen
 * @param {boolean} isDuel whether a rival has been introduced @returns {Cue[]} */
function ballot(run, own, chosen, isDuel) {
  const lead = own ?? chosen;
  if (!lead) return [];
  const {node} = lead,
    {ballot} = lead.data;
  const its = (/** @type {string[]} */ ...rules) => run.all(...rules).filter(({data}) => isEqual(data.ballot, ballot));
  const need = majority(acceptorsOf(run.before));
  const [picked] = its('free', 'adopt');
  const counted = run.by(node, 'promise-counted', own?.time, picked?.time);
  const promised = slotsOf('promises', node, need, counted, 'acceptor', picked?.data.quorum);
  const slots = slotsOf('acceptances', node, need, its('acceptance-counted'), 'acceptor', chosen?.data.quorum);
  const accepts = run.wave(picked, 'Accept');
  const report = picked?.rule === 'adopt' ? reporting(run, picked, promised) : [];
  const isWrong = picked?.rule === 'adopt' && reportsTo(run, picked).at(0)?.value !== picked.data.value; // a seeded bug
  const key = isWrong ? 'paxos.adopt.lower' : `paxos.${picked?.rule}`;
  const isLong = isDuel && (report.length > 1 || run.by(node, 'prepare').length > 1);
  const brief = isDuel || !picked ? [] : briefPhaseOne(run, picked, promised);
  const yielded = isDuel && chosen ? givingUp(run, chosen) : [];
  const bound = isDuel && chosen && !yielded.length && !report.length ? loserAt(run, chosen) : undefined;
  const isOverruled = picked?.rule === 'adopt' && requestIn(run) && wasLearned(run.before, ballot);
  const isLeftToResult =
    run.isConcluded && !bound && (brief.length > 0 || isOverruled || (isLong && chosen?.time === run.end));
  // Only an earlier story has said that this instance is new, so its value could seem to replace a final one.
  const isResumed = decreeOf(ballot) > 0 && picked?.rule !== 'adopt' && !isNewInstance(run.before, ballot);
  const result = {value: chosen?.data.value, need, of: chosen?.data.of, ...(isResumed && {isResumed})};
  const txn = `${decreeOf(ballot)} ${node}`; // the board stays with this ballot, whatever a rival begins meanwhile
  const chosenKey = bound ? 'paxos.chosen.binds' : 'paxos.chosen';
  const steps = [
    ...(own ? preparing(run, own, isDuel, promised) : []),
    ...yielded,
    ...(report.length || yielded.length ? report : promising(run, ballot, promised)),
    ...cue(
      accepts[0] ?? picked,
      'accept',
      key,
      {node, value: picked?.data.value},
      {...flying(accepts, helpersIn(slots)), slots, ...bandOfPromises(picked)},
    ),
  ];
  return [
    ...(brief.length ? brief : steps),
    ...cue(isLeftToResult ? undefined : chosen, 'chosen', chosenKey, {...result, ...bound}, {slots}),
  ].map(one => ({...one, txn}));
}

/** Whether a chosen value belongs to an instance before the latest. @param {Run['before']} scene @param {string} value */
export function isOfEarlierInstance(scene, value) {
  const states = scene.members.map(id => scene.state(id));
  const latest = latestInstance(scene);
  return latest > 0 && !states.some(({accepted}) => accepted?.value === value && decreeOf(accepted.ballot) === latest);
}

/** The promises for a ballot of a single Paxos instance. @param {Run} run @param {any} ballot @param {Slots} slots */
function promising(run, ballot, slots) {
  const promises = promisesTo(run, ballot);
  const more = {...flying(promises, helpersIn(slots)), slots, isMinor: true};
  return cue(promises[0], 'promise', 'promises', {node: slots.node, ballot}, more);
}
