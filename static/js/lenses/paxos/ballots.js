/** The ballots of the present decree of Paxos, and what each acceptor has done in each: from the states, and from the events before. */

import {compare, decreeOf} from '../shared/ballot-order.js';
import {shortText} from '../values.js';

/** @import {Moment} from '../shared/boards/moment.js' */
/** @typedef {{round: number, node: string, decree?: number}} Ballot */
/**
 * @typedef {object} Answer what one acceptor has done in one ballot
 * @property {boolean} [promised]
 * @property {string} [reports] the value that its promise carries
 * @property {number} [reportsRound] in which that value was accepted
 * @property {string} [reportsNode] whose ballot that was
 * @property {string} [accepted]
 * @property {Ballot} [refusedFor] the higher ballot that it had promised
 * @property {boolean} [forgotten] a crash has taken what it had already told
 */
/**
 * @typedef {object} Poll
 * @property {string} key
 * @property {Ballot} ballot
 * @property {Record<string, Answer>} answers by acceptor
 * @property {Set<string>} promises those that have reached the proposer
 * @property {Set<string>} acceptances likewise
 * @property {string|null} [wanted] what its proposer would propose if it were free; null if it only asks what is chosen
 * @property {string} [value] what is proposed
 * @property {'adopt'|'free'|'nothing-to-propose'} [choice] how the proposer came by it
 * @property {boolean} [isWhole] its beginning was seen. Otherwise, what acceptors have since replaced is missing
 * @property {boolean} [learned] its proposer has seen it succeed
 */

/** @param {Moment} moment */
export const presentDecree = moment => Math.max(0, ...moment.members.map(id => decreeOf(moment.state(id).promised)));

/** A proposal as a rule's data writes it: `2.n1 blue`. @param {string|null} said */
const reported = said => ({
  reports: said?.slice(said.indexOf(' ') + 1),
  reportsRound: Number(said?.match(/(\d+)\.\D/)?.[1]),
  reportsNode: said?.match(/\d\.(\D\S*)/)?.[1],
});

/** @param {{ballot: Ballot, value: string}|null|undefined} proposal */
const reportOf = proposal => ({
  reports: proposal?.value,
  reportsRound: proposal?.ballot.round,
  reportsNode: proposal?.ballot.node,
});

/** A proposer with a seeded bug can take another value than the highest that was reported. @param {Poll} poll */
function passesOverHighest({promises, answers, value}) {
  const reports = [...promises].flatMap(id => (answers[id]?.reports === undefined ? [] : [answers[id]]));
  const highest = Math.max(...reports.map(({reportsRound}) => reportsRound ?? 0));
  const taken = reports.filter(one => one.reports === value);
  return taken.length > 0 && taken.every(({reportsRound = 0}) => reportsRound < highest);
}

const ENDS_PHASE_1 = ['adopt', 'free', 'nothing-to-propose', 'abandon', 'retry', 'learned', 'recovered', 'next-decree'];

/** @type {WeakMap<object, Ledger>} */
const found = new WeakMap();

/** Lowest first. @param {Moment} moment @returns {Poll[]} */
export function pollsOf(moment) {
  let ledger = found.get(moment.view);
  if (ledger?.lens !== moment.lens || ledger.missing !== moment.missing)
    found.set(moment.view, (ledger = new Ledger(moment)));
  return ledger.polls;
}

class Ledger {
  /** @param {Moment} moment */
  constructor(moment) {
    this.lens = moment.lens;
    this.missing = moment.missing;
    this.decree = presentDecree(moment);
    /** @type {Map<string, Poll>} */ this.known = new Map();
    /** The answers that each node has given since it last sent a message. @type {Record<string, Set<Answer>>} */
    this.untold = {};
    /** What each proposer wants, once the events have told that. @type {Record<string, string|null>} */
    this.wishes = {};
    /** The ballot for which each proposer is collecting promises. @type {Record<string, Poll|undefined>} */
    this.preparing = {};
    for (const event of moment.events) if (event.service === moment.lens.service) this.readEvent(event);
    for (const id of moment.members) this.readState(id, moment.state(id));
    this.polls = [...this.known.values()].sort((a, b) => compare(a.ballot, b.ballot));
    for (const poll of this.polls) if (poll.choice === 'adopt' && passesOverHighest(poll)) poll.choice = 'free';
    for (const poll of this.polls) this.readReports(poll);
  }

  /** An acceptance that was not seen, and has been replaced since, is known from the promise that reports it. @param {Poll} poll */
  readReports({answers}) {
    for (const [id, {reports, reportsRound, reportsNode}] of Object.entries(answers)) {
      const earlier = this.polls.find(({ballot}) => ballot.round === reportsRound && ballot.node === reportsNode);
      if (earlier && !earlier.isWhole) (earlier.answers[id] ??= {}).accepted ??= reports;
    }
  }

  /** What is noted of another decree, or of no ballot, is not kept. @param {Ballot} ballot @returns {Poll} */
  poll(ballot) {
    const key = `${decreeOf(ballot)} ${shortText(ballot)}`;
    const poll = this.known.get(key) ?? {key, ballot, answers: {}, promises: new Set(), acceptances: new Set()};
    if (ballot?.round && decreeOf(ballot) === this.decree) this.known.set(key, poll);
    return poll;
  }

  /** @param {string} id @param {Ballot} ballot @param {Answer} more */
  answer(id, ballot, more) {
    const poll = this.poll(ballot);
    poll.value ??= more.accepted;
    (this.untold[id] ??= new Set()).add(Object.assign((poll.answers[id] ??= {}), more));
  }

  /** @param {import('../../types.js').Event} event */
  readEvent({kind, node, why, patch}) {
    const changed = Object.fromEntries(patch);
    if (kind === 'start') this.readState(node, changed);
    if ('wanted' in changed) this.wishes[node] = changed.wanted;
    if (kind === 'send') this.untold[node]?.clear();
    if (kind === 'crash') this.forget(node, changed);
    for (const [rule, {ballot, value, ...data}] of why) {
      const preparing = this.preparing[node];
      if (rule === 'wanted' && preparing) preparing.wanted = data.wanted;
      if (rule === 'promise-counted') preparing?.promises.add(data.acceptor);
      if (ENDS_PHASE_1.includes(rule)) this.preparing[node] = undefined;
      if (rule === 'free') this.poll(ballot).wanted ??= value;
      if (rule === 'prepare')
        this.preparing[node] = Object.assign(this.poll(ballot), {
          wanted: this.wishes[node],
          isWhole: true,
          choice: undefined,
          promises: new Set(),
          acceptances: new Set(),
        });
      if (rule === 'promise') this.answer(node, ballot, {promised: true, ...reported(data.accepted)});
      if (rule === 'accept') this.answer(node, ballot, {accepted: value, forgotten: false});
      if (rule === 'prepare-refused' || rule === 'accept-refused')
        this.answer(node, ballot, {refusedFor: data.promised});
      if (rule === 'acceptance-counted' && ballot.node === node) this.poll(ballot).acceptances.add(data.acceptor);
      if (rule === 'chosen' && ballot.node === node) this.poll(ballot).learned = true;
      if (rule === 'adopt' || rule === 'free' || rule === 'nothing-to-propose')
        Object.assign(this.poll(ballot), {
          choice: data.highest?.round === 0 ? 'free' : rule,
          value,
          promises: new Set(data.quorum),
        });
    }
  }

  /** A crash undoes what was not on disk. What nobody was told of has never happened.
   * @param {string} id @param {Record<string, any>} disk the fields that the crash has set back */
  forget(id, disk) {
    for (const {ballot, answers} of this.known.values()) {
      const answer = answers[id];
      const isAbove = (/** @type {Ballot} */ kept) => !kept || compare(ballot, kept) > 0;
      const losesValue = answer?.accepted !== undefined && 'accepted' in disk && isAbove(disk.accepted?.ballot);
      const losesPromise = answer?.promised && 'promised' in disk && isAbove(disk.promised);
      if (!losesValue && !losesPromise) continue;
      if (!this.untold[id].has(answer)) answer.forgotten = true;
      else if (losesPromise) delete answers[id];
      else delete answer.accepted;
    }
    for (const {key, ballot, answers} of this.known.values())
      if (ballot.node === id && ballot.round > disk.round && !Object.keys(answers).length) this.known.delete(key);
  }

  /** What a node begins with, and all that is left of events that were not seen. @param {string} id @param {Record<string, any>} s */
  readState(id, {promised, accepted, ballot, promises, value, acceptances, wanted}) {
    if (accepted) this.answer(id, accepted.ballot, {accepted: accepted.value});
    if (promised && (!accepted || compare(promised, accepted.ballot) > 0))
      this.poll(promised).answers[id] ??= {promised: true, ...reportOf(accepted)};
    for (const heard of acceptances ?? []) {
      this.answer(heard.acceptor, heard.ballot, {accepted: heard.value});
      if (heard.ballot.node === id) this.poll(heard.ballot).acceptances.add(heard.acceptor);
    }
    const own = this.poll(ballot);
    if (wanted !== undefined && !(id in this.wishes))
      // it has not changed in the events
      for (const poll of this.known.values()) if (poll.ballot.node === id) poll.wanted ??= wanted;
    for (const [acceptor, report] of Object.entries(promises ?? {})) {
      own.promises.add(acceptor);
      own.answers[acceptor] = {...own.answers[acceptor], promised: true, ...reportOf(report)};
    }
    if (value === null || value === undefined) return;
    own.value = value;
    own.choice ??= Object.values(promises).some(report => report?.value === value) ? 'adopt' : 'free';
  }
}
