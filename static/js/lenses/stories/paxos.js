/** The story of one decree in Paxos. It follows the ballot that will be chosen, and gives a rival's one sentence. */

import {majority} from '../situations/leaders.js';
import {answerTo, asking, cue, flying, helpersIn, isEqual, requestIn, slotsOf} from './cues.js';
import {promising} from './leaders.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** @param {Run} run @returns {Cue[]} */
export function paxos(run) {
  const [chosen] = run.all('chosen');
  if (!chosen && !run.isConcluded) return [];
  const prepares = run.all('prepare').filter(({time}) => time <= (chosen?.time ?? run.end));
  const own = chosen ? prepares.find(({data}) => isEqual(data.ballot, chosen.data.ballot)) : prepares[0];
  const stall = chosen ? [] : outbidding(run, prepares);
  const rivalry = duel(run, prepares, own);
  const isIntroduced = rivalry.length === 1 && prepares.filter(({node}) => node === own?.node)[0] === own;
  const op = requestIn(run);
  const told = stall.length
    ? stall
    : [...rivalry, ...ballot(run, own, chosen, isIntroduced), ...(own || chosen ? [] : knowing(run, op))];
  return [
    ...(op ? asking(run, op, 'paxos.ask', {value: op.value}, own?.time ?? run.all('answer')[0]?.time) : []),
    ...told.map(one => ({...one, board: true})),
  ];
}

/** A server that has learned the chosen value answers without a ballot.
 * @param {Run} run @param {import('../../types.js').Fields|undefined} op @returns {Cue[]} */
function knowing(run, op) {
  const {server, result: value} = answerTo(run, op)?.data ?? {};
  const reply = run.sent.findLast(({src, dst}) => src === server && dst === op?.client);
  return cue(reply, 'chosen', 'paxos.knows', {server, value}, flying(reply ? [reply] : []));
}

/** @param {Run} run @param {Applied[]} prepares @param {Applied|undefined} own the one that wins @returns {Cue[]} */
function duel(run, prepares, own) {
  const [first] = prepares;
  const rival = prepares.find(({node}) => node !== first.node);
  if (!rival || !own) return [];
  const outbid = run.all('abandon').filter(({time}) => time > rival.time && time < own.time);
  const last = outbid.at(-1);
  const both = {first: first.node, second: rival.node};
  return [
    ...cue(
      rival,
      'prepare',
      run.all('next-decree').length ? 'paxos.duel.next' : 'paxos.duel',
      both,
      flying(run.wave(rival, 'Prepare'), [first.node]),
    ),
    ...cue(last, 'split', outbid.length > 1 ? 'paxos.outbid.often' : 'paxos.outbid', {
      node: last?.node,
      count: outbid.length,
    }),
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
    ...duel(run, prepares, prepares[0]),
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

/** The promise of another node that brings the value which a proposer adopts.
 * @param {Run} run @param {Applied|undefined} picked @param {import('../../figure/story/types.js').Slots} slots @returns {Cue[]} */
function reporting(run, picked, slots) {
  const {ballot, value} = picked?.rule === 'adopt' ? picked.data : {};
  const promises = run.sent.filter(m => m.type === 'Promise' && helpersIn(slots).includes(m.src));
  const report = promises.find(({fields}) => isEqual(fields.ballot, ballot) && fields.accepted?.value === value);
  return report ? cue(report, 'promise', 'paxos.reports', {node: report.src, value}, {...flying([report]), slots}) : [];
}

/** Both phases of one ballot. @param {Run} run @param {Applied|undefined} own its beginning @param {Applied|undefined} chosen
 * @param {boolean} isIntroduced whether the duel's sentence has said that it begins @returns {Cue[]} */
function ballot(run, own, chosen, isIntroduced) {
  const lead = own ?? chosen;
  if (!lead) return [];
  const {node} = lead,
    {ballot} = lead.data;
  const its = (/** @type {string[]} */ ...rules) => run.all(...rules).filter(({data}) => isEqual(data.ballot, ballot));
  const need = majority(run.before.members.filter(id => run.before.state(id).roles?.includes('acceptor') ?? true));
  const [picked] = its('free', 'adopt');
  const counted = run.by(node, 'promise-counted', own?.time, picked?.time);
  const promised = slotsOf('promises', node, need, counted, 'acceptor', picked?.data.quorum);
  const slots = slotsOf('acceptances', node, need, its('acceptance-counted'), 'acceptor', chosen?.data.quorum);
  const prepares = {...flying(run.wave(own, 'Prepare'), helpersIn(promised)), slots: promised};
  const accepts = {...flying(run.wave(picked, 'Accept'), helpersIn(slots)), slots};
  const report = reporting(run, picked, promised);
  return [
    ...cue(isIntroduced ? undefined : own, 'prepare', 'paxos.prepares', {node, ballot}, prepares),
    ...(report.length ? report : promising(run, ballot, promised)),
    ...cue(picked, 'accept', `paxos.${picked?.rule}`, {node, value: picked?.data.value}, accepts),
    ...cue(chosen, 'chosen', 'paxos.chosen', {value: chosen?.data.value, need, of: chosen?.data.of}, {slots}),
  ];
}
