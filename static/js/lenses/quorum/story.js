/** The stories of a quorum store: a write, a read, and the repair of what a read has found out of date. */

import {answerTo, asking, cue, flying, helpersIn, isSameRequest, requestIn, slotsOf} from '../stories/cues.js';
import {isStartingWrite, policyOf} from './policies.js';
import {failedWriteIn} from './situations.js';
import {replicasInRow} from './versions.js';

/** @import {Fields} from '../../types.js' */
/** @import {Cue, Slots} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** A sentence names at most this many of the replicas that a read shares with a write. */
const MOST_NAMED = 3;

/** @param {Run} run @returns {Cue[]} */
export function story(run) {
  const op = requestIn(run);
  const cues = op ? [...(op.op === 'put' ? write(run, op) : read(run, op)), ...result(run, op)] : [];
  const repair = repairing(run, cues[0]?.from ?? 0);
  const request = run.asked?.request;
  const followed = op ?? (request && {...request, key: request.op.key});
  const failed = followed ? failure(run, followed) : [];
  return [...cues, ...failed, ...repair, ...handingOver(run)].map(one => ({
    ...one,
    board: true,
    client: followed?.client,
  }));
}

/** A repair erases the evidence of a stale read, so it has a beat of its own. A coordinator repairs itself without a message.
 * @param {Run} run @param {number} since @returns {Cue[]} */
function repairing(run, since) {
  const repaired = run
    .all('repaired', 'read-repair')
    .find(({rule, node, data, time}) => time >= since && (rule === 'repaired' || data.replica === node));
  const missed = repaired && missedByRead(run, repaired);
  if (missed) return cue(repaired, 'repair', 'quorum.repaired.late', {...missed, replica: repaired.node});
  const key = repaired?.rule === 'repaired' ? 'quorum.repaired' : 'quorum.repaired.itself';
  const isLate = repaired && run.by(repaired.node, 'read-quorum', since, repaired.time).length > 0;
  return cue(repaired, 'repair', key, {isLate, replica: repaired?.node, node: repaired?.data.by ?? repaired?.node});
}

/** The value that a repair spreads, if its read has returned another. @param {Run} run @param {Applied} repaired */
function missedByRead(run, {node, time, data: {key, by = node}}) {
  const {view, clients} = run.sceneAt(run.end);
  const [read, ...others] = clients
    .map(id => view.nodes[id].services[run.lens.client].state)
    .flatMap(({pending, answers}) => pending ?? answers.slice(-1))
    .filter(it => it.server === by && it.op !== 'put');
  const copies = run.sceneAt(time).state(node).store[key] ?? [];
  const isItsRead = !others.length && read?.key === key && read.outcome === 'ok' && read.asked < time;
  if (!isItsRead) return null;
  const returned = read.versions.map((/** @type {Fields} */ it) => it.value);
  const missed = copies.findLast((/** @type {Fields} */ it) => !returned.includes(it.value));
  return missed ? {key, value: missed.value} : null;
}

/** A replica gets a value without any request: from its stand-in, or by anti-entropy. @param {Run} run @returns {Cue[]} */
function handingOver({events}) {
  const event = events.find(({why}) => why.some(([rule]) => rule === 'comes-home' || rule === 'exchanged'));
  return event
    ? [{from: event.time, key: '', params: {}, phase: 'repair', event: event.seq, subject: [event.node]}]
    : [];
}

/** What the coordinator of a request does, up to its answer. @param {Run} run @param {Fields} op @param {'write'|'read'} kind */
function coordination(run, op, kind) {
  const until = answerTo(run, op)?.time ?? run.end;
  const since = run.by(op.client, 'issue', 0, until - 1).at(-1)?.time ?? 0;
  const [begun, reached] = [`coordinates-${kind}`, `${kind}-quorum`].map(rule =>
    run.all(rule).find(({data, time}) => data.client === op.client && time >= since && time <= until),
  );
  const {node = '', data = {}} = begun ?? reached ?? {};
  const counted = run.by(node, kind === 'write' ? 'write-acknowledged' : 'read-answered', since, until);
  const slots = slotsOf(kind, node, data.need ?? 0, counted, 'replica', reached?.data.quorum);
  const answers = {...flying(run.wave(reached, m => m.dst === op.client)), slots};
  return {begun, reached, slots, answers, params: {node, need: slots.need}};
}

/** @param {Run} run @param {Fields} op @returns {Cue[]} */
function write(run, op) {
  const {begun, reached, slots, answers, params} = coordination(run, op, 'write');
  const replicas = begun?.data.replicas ?? [];
  const copies = run.wave(begun, m => m.type === 'StoreRequest' && m.time === begun?.time);
  const own = begun?.data.replicas ?? replicasInRow({key: op.key, n: reached?.data.of}, run.before.members);
  const nodes = (reached?.data.quorum ?? []).filter((/** @type {string} */ id) => !own.includes(id));
  const slow = copies.filter(({held}) => held).map(({dst}) => dst);
  const more = {...flying(copies, [...slow, ...helpersIn(slots)]), slots, subject: [params.node, ...replicas]};
  return [
    ...asking(run, op, 'ask', {op}, begun?.time),
    ...cue(
      begun,
      'copy',
      slow.length ? 'quorum.copies.slow' : 'quorum.copies',
      {...params, count: replicas.length, slow},
      more,
    ),
    ...cue(
      reached,
      'confirm',
      `quorum.stored${nodes.length ? '.stand-ins' : ''}`,
      {...params, nodes, key: op.key},
      answers,
    ),
    ...becomingSibling(run, op, Math.min(more.to ?? 0, reached?.time ?? run.end)),
  ];
}

/** Why a write does not replace a value, even one that its own client has sent before.
 * @param {Run} run @param {Fields} op @param {number} earliest @returns {Cue[]} */
function becomingSibling(run, op, earliest) {
  const {client, key} = op;
  for (const {node, time} of run.applied) {
    /** @type {import('./versions.js').Version[]} */ const versions = run.sceneAt(time).state(node).store?.[key] ?? [];
    const others = versions.filter(it => !isSameRequest(it, op));
    if (others.length && others.length < versions.length)
      return cue({time: Math.max(time, earliest)}, 'copy', 'quorum.beside', {
        client,
        node,
        key,
        value: others.at(-1)?.value,
      });
  }
  return [];
}

/** @param {Run} run @param {Fields} op @returns {Cue[]} */
function read(run, op) {
  const {begun, reached, slots, answers, params} = coordination(run, op, 'read');
  const asks = begun?.time === reached?.time ? [] : run.wave(begun, 'FetchRequest');
  const asksFurther = reached?.data.quorum.length > slots.need; // for a client's token
  const overlap = reached && !asksFurther ? meeting(run, op, reached, slots) : [];
  const key = asksFurther ? 'quorum.further' : resultKey(run, op, overlap[0]?.params.nodes.length === 0);
  return [
    ...asking(run, op, 'quorum.ask', {key: op.key}, begun?.time),
    ...cue(asks[0], 'fetch', 'quorum.fetches', params, {...flying(asks, helpersIn(slots)), slots}),
    ...overlap,
    ...cue(reached, 'confirm', key, {...params, key: op.key, nodes: reached?.data.quorum}, answers),
  ];
}

/** Where a read's replicas meet those of the last successful write, and whether they had to. The replicas for a
 * smaller N are among those for a larger one, so the larger N of the two requests decides.
 * @param {Run} run @param {Fields} op @param {Applied} reached @param {Slots} slots @returns {Cue[]} */
function meeting(run, {client, key}, reached, slots) {
  const {view} = run.sceneAt(reached.time);
  const stateOf = (/** @type {string} */ id) => view.nodes[id].services[run.lens.client]?.state ?? {};
  const {pending} = stateOf(client);
  const asked = pending?.at ?? reached.time;
  /** @type {Fields[]} */ const answers = Object.keys(view.nodes).flatMap(id => stateOf(id).answers ?? []);
  const writes = answers.filter(it => it.op === 'put' && it.key === key && it.outcome === 'ok' && it.answered <= asked);
  const write = writes.sort((a, b) => a.answered - b.answered).at(-1);
  if (!write) return [];
  const used = [write, pending ?? {}].map(it => policyOf(run.lens.described.options ?? {}, it));
  if (used.some(({sloppy}) => sloppy)) return []; // stand-ins promise no overlap
  const n = Math.max(used[0].n, reached.data.of);
  if (write.policy && isStartingWrite(write)) return []; // the playground does not draw that write
  /** @type {string[]} */ const readers = reached.data.quorum;
  const nodes = readers.filter(id => write.quorum.includes(id)).sort();
  const chance = `${nodes.length ? 'meets.luck' : 'apart'}${n > reached.data.of ? '.larger-n' : ''}`;
  const kind = slots.need + write.level > n ? 'meets' : chance;
  const params = {nodes: nodes.slice(0, MOST_NAMED), sum: `${slots.need}+${write.level}`, n, w: write.level};
  const subject = nodes.length ? nodes : [...readers, ...write.quorum];
  return cue(reached, 'confirm', `quorum.${kind}`, params, {subject, slots});
}

/** The sentence for what a read makes of its R answers. @param {Run} run @param {Fields} op
 * @param {boolean} isApart whether its quorum has missed that of the last confirmed write */
function resultKey(run, op, isApart) {
  const answer = answerTo(run, op);
  if (!answer) return 'quorum.newest';
  const {view} = run.sceneAt(answer.time);
  const {answers} = view.nodes[op.client].services[run.lens.client].state;
  const outcome = answers?.find((/** @type {Fields} */ one) => one.serial === op.serial);
  if (outcome && run.lens.isStale?.(view, outcome)) return 'quorum.missed';
  if (outcome?.versions.length > 1) return 'quorum.concurrent';
  const isConfirmed = outcome?.versions.length && !failedWriteIn(run.sceneAt(answer.time), outcome);
  return isApart && isConfirmed ? 'quorum.copied' : 'quorum.newest';
}

/** A coordinator gives up on the replicas that have not replied. @param {Run} run @param {Fields} op @returns {Cue[]} */
function failure(run, {client, serial}) {
  const reply = run.sent.find(
    ({dst, fields}) => dst === client && fields.serial === serial && fields.status === 'failed',
  );
  if (!reply) return [];
  const {asked, quorum} = run.sceneAt(reply.time).state(reply.src).done;
  const nodes = asked.filter((/** @type {string} */ id) => !quorum.includes(id));
  return cue(nodes.length ? reply : undefined, 'timeout', 'quorum.silent', {node: reply.src, nodes});
}

/** Where no conclusion follows. @param {Run} run @param {Fields} op @returns {Cue[]} */
function result(run, op) {
  const answer = run.isConcluded ? undefined : answerTo(run, op);
  return cue(answer, 'result', op.op === 'put' ? 'quorum.written' : 'quorum.read', {
    ...answer?.data,
    client: op.client,
    key: op.key,
  });
}
