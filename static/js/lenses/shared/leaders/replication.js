/** How a leader replicates a client's write: the same course in Raft, Multi-Paxos and ZAB, each in its own words. */

import {answeredKey, committedKey, impliesMajority, majority, saysChosen} from './situations.js';
import {recognised} from '../second-try.js';
import {answerTo, asking, cue, flying, helpersIn, isSameRequest, requestIn, slotsOf} from '../../stories/cues.js';

/** @import {Fields} from '../../../types.js' */
/** @import {Cue, Slots} from '../../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../../figure/story/run.js' */
/** A sentence's key, and what its beat shows besides the usual. @typedef {{key: string, more?: Partial<Cue>}} Wording */
/**
 * How a protocol replicates one entry. An `entry` is the data of the rule with which the leader takes it.
 * @typedef {object} Replication
 * @property {string} takes that rule
 * @property {(entry: Fields) => number} placeOf its index, slot or zxid
 * @property {string} [label] of the majority that has it. The default is `copies`
 * @property {(m: Sent, entry: Fields) => boolean} isCopy
 * @property {(m: Sent, entry: Fields) => boolean} isConfirmation
 * @property {[rule: string, field: string]} counts the rule that counts a confirmation, and where it names its sender
 * @property {string} commits the rule that commits
 * @property {(data: Fields, entry: Fields) => boolean} covers whether the data of one of these two include the entry
 * @property {string} [copies] the key of the protocol's own sentence for the copies
 * @property {(run: Run, taken: Applied, confirmations: Sent[]) => Wording|undefined} [confirms] the same for the confirmations
 * @property {(entry: Fields) => Fields} [params] what fills these sentences besides `leader` and `op`
 * @property {(run: Run, commit: Applied|undefined, params: Fields, slots: Slots) => Cue[]} [announces] where a commit has its own message
 * @property {boolean} [isAnsweredByTaker] whether only the leader that has taken a request answers it
 * @property {Record<string, string>} [reads] the rules by which a server answers a read, with the keys of their sentences
 */

/** A client's request, through the last leader that takes it. @param {Run} run @param {Replication} kind
 * @param {string[]} voters @returns {Cue[]} */
export function write(run, kind, voters) {
  const op = requestIn(run);
  if (!op) return [];
  const {client, serial} = op;
  const answer = answerTo(run, op);
  const server = answer?.data.server;
  const taken = run
    .all(kind.takes)
    .findLast(({data, time}) => isSameRequest(data.op, op) && time <= (answer?.time ?? run.end));
  const isTakenThere = taken && (!answer || !kind.isAnsweredByTaker || taken.node === server);
  const asked = asking(
    run,
    op,
    op.op === 'get' ? 'quorum.ask' : 'ask',
    {op, key: op.key},
    isTakenThere ? taken.time : answer?.time,
  );
  const answered = cue(answer, 'result', `conclusion.${answeredKey(answer?.data ?? {})}`, {
    ...answer?.data,
    client,
    key: op.key,
  });
  if (op.op !== 'put') return [...asked, ...reading(run, kind, answer), ...answered];
  const {cues, commit, slots} = replication(run, kind, taken, op, voters);
  const reply = run.sent.findLast(
    m => m.src === server && m.dst === client && m.fields.serial === serial && m.time <= (answer?.time ?? 0),
  );
  const params = {server, client, op, need: majority(voters), of: voters.length, isChosen: saysChosen(run.lens)};
  const replying = {message: reply?.id, to: answer?.time, slots: commit && slots};
  const key = committedKey(run.sceneAt((reply ?? answer)?.time ?? 0), server, op, voters);
  const outcome = recognised(run, answer) ?? {key: `conclusion.${key}`, params};
  const result = impliesMajority(op, run.lens)
    ? cue(reply ?? answer, 'commit', outcome.key, outcome.params, replying)
    : answered;
  return [...asked, ...[...cues, ...result].map(one => ({...one, client, board: true}))];
}

/** The rule by which a server answers a read. @param {Run} run @param {Replication} kind @param {Applied} [answer] @returns {Cue[]} */
function reading(run, {reads = {}}, answer) {
  if (answer?.data.op.op !== 'get' || run.lens.hidesLaws || run.lens.described.mutant) return [];
  const {server, op} = answer.data;
  const served = run
    .all(...Object.keys(reads))
    .findLast(({node, time, data}) => node === server && time <= answer.time && isSameRequest(data.op ?? op, op));
  return served ? cue(served, 'fetch', reads[served.rule], {server}, {client: op.client}) : [];
}

/** The copies of an entry, their confirmations, and the commit where that is announced.
 * @param {Run} run @param {Replication} kind @param {Applied|undefined} taken
 * @param {any} op as the sentences name it @param {string[]} voters @param {string} [key] of the first sentence */
export function replication(run, kind, taken, op, voters, key = kind.copies ?? 'copies') {
  if (!taken) return {cues: []};
  const {node: leader, data: entry, time} = taken;
  const own = (/** @type {string} */ rule) => run.by(leader, rule, time).filter(({data}) => kind.covers(data, entry));
  const [commit] = own(kind.commits);
  const [counts, field] = kind.counts;
  const slots = {
    ...slotsOf(kind.label ?? 'copies', leader, majority(voters), own(counts), field, [leader]),
    entry: {place: kind.placeOf(entry), era: run.lens.era(run.sceneAt(time).state(leader)), op: entry.op},
  };
  const copies = run.wave(taken, m => kind.isCopy(m, entry));
  const until = commit?.time ?? run.end;
  const confirmations = run.sent.filter(
    m => m.dst === leader && m.time > time && m.time <= until && kind.isConfirmation(m, entry),
  );
  const helpers = [...helpersIn(slots), ...confirmations.map(({src}) => src)];
  const confirms = kind.confirms?.(run, taken, confirmations) ?? {key: 'confirmations'};
  const params = {leader, op, ...kind.params?.(entry)};
  const counted = {...params, need: majority(voters), of: voters.length};
  const cues = [
    ...cue(copies[0], 'copy', key, params, {...flying(copies, helpers), slots, isDetail: Boolean(commit)}),
    ...cue(confirmations[0], 'confirm', confirms.key, params, {
      ...flying(confirmations, helpers),
      slots,
      isMinor: true,
      ...confirms.more,
    }),
    ...(kind.announces?.(run, commit, counted, slots) ?? []),
  ];
  return {cues, commit, slots};
}
