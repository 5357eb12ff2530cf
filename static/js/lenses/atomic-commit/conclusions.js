/** What comes of an experiment with transactions: 2PC, 3PC, TCC and sagas. */

import {cutOffClients} from '../situations/telling.js';
import {coordinatorOf, doubting, downWithout, outcomesOf} from '../shared/transactions/situations.js';
import {nodesOf} from '../stories/cues.js';
import {ofTransfers} from './answer.js';
import {
  afterOrder,
  noAnswer,
  plainAnswer,
  present,
  say,
  standingRules,
  stuck,
  whatWorks,
} from '../conclusions/saying.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */

/** The transaction that the coordinator has begun for the request, or ''. @param {Experiment} experiment @returns {string} */
function transactionOf(experiment) {
  const {request} = experiment;
  const issue = experiment
    .all('issue')
    .find(({node, data}) => node === request?.client && data.op.serial === request.serial);
  const begins = experiment
    .all('begin')
    .filter(({data, time}) => data.client === request?.client && (issue ? time >= issue.time : request?.op.again));
  return begins.at(-1)?.data.txn ?? trapped(experiment) ?? '';
}

/** A transaction that got ahead of the request, and took the crash that was meant for it.
 * @param {Experiment} experiment @returns {string|undefined} */
function trapped(experiment) {
  const {setsTrap, scene, before} = experiment;
  const coordinator = coordinatorOf(scene);
  if (!setsTrap || scene.up.includes(coordinator)) return undefined;
  return experiment.all('begin').at(-1)?.data.txn ?? Object.keys(before.state(coordinator).transactions ?? {}).at(-1);
}

/** What is said of a transaction that some have committed and others aborted, or null.
 * @param {Experiment} experiment @param {string} txn */
function mixed({scene}, txn) {
  const {committed, aborted} = outcomesOf(scene, txn);
  const isGuess = scene.members.some(id => recordsOf(scene, id, txn).some(({byHand}) => byHand));
  return committed.length && aborted.length
    ? say('commit.mixed', {txn, committed, aborted, isGuess}, '', {outcome: 'split'})
    : null;
}

/** @param {Experiment['scene']} scene @param {string} id @param {string} txn @returns {{kind: string, byHand?: boolean}[]} */
const recordsOf = (scene, id, txn) => scene.state(id).log?.filter((/** @type {any} */ it) => it.txn === txn) ?? [];

/** How each ending is called side by side. */
const OUTCOMES = {committed: 'commits', aborted: 'aborts'};

/** What is said of a transaction whose ending a crashed participant has not logged, or null.
 * @param {Experiment} experiment @param {string} txn @param {keyof OUTCOMES} ending */
function endedInPart({scene}, txn, ending) {
  const nodes = downWithout(scene, txn, ending);
  return nodes.length ? say(`commit.${ending}.some`, {txn, nodes}, 'restart', {outcome: OUTCOMES[ending]}) : null;
}

/** @param {string} txn */
const plainAbort = txn => say('commit.aborted', {txn}, '', {outcome: 'aborts'});

/** The first of these rules that was applied to a transaction. @param {Experiment} experiment @param {string} txn @param {...string} rules */
const firstOf = (experiment, txn, ...rules) => experiment.all(...rules).find(({data}) => data.txn === txn);

/** That a request cannot reach the running coordinator, whatever else is broken; or null. @param {Experiment} experiment */
function undelivered(experiment) {
  const {scene, request} = experiment;
  const coordinator = coordinatorOf(scene);
  if (!request || transactionOf(experiment) || !scene.up.includes(coordinator)) return null;
  const why = cutOffClients(scene, [coordinator]);
  return why?.unserved?.includes(request.client) ? [noAnswer(request), why] : null;
}

/** @param {Experiment} experiment */
function question({request, asks, faults: [fault], setsTrap, scene, before}) {
  const refuses = asks.find(
    ({kind, node}) => kind === 'order' && scene.state(node).refusing && !before.state(node).refusing,
  );
  if (refuses && !setsTrap) return say('ask.refuse', {node: refuses.node});
  if (!request)
    return fault?.kind === 'crash' && fault.node === coordinatorOf(scene)
      ? say('ask.coordinator', {coordinator: fault.node})
      : null;
  return setsTrap ? say('ask.after-votes', {coordinator: coordinatorOf(scene)}) : say('ask.transfer', request);
}

// -- 2PC and 3PC ----------------------------------------------------------------------------------------------

/** @type {NonNullable<Conclusions['transactionFor']>} */
function transactionFor(scene, {client, serial}) {
  const {log = []} = scene.state(coordinatorOf(scene));
  return log.findLast((/** @type {any} */ it) => it.client === client && it.serial === serial)?.txn ?? '';
}

/** @type {Conclusions} */
export const commit = {
  ...ofTransfers,
  transactionOf,
  question(experiment) {
    const txn = awaited(experiment);
    const wasDown = !experiment.before.up.includes(coordinatorOf(experiment.scene));
    if (txn && wasDown && !experiment.scene.cut.size)
      return say('ask.in-doubt', {txn, coordinator: coordinatorOf(experiment.scene)});
    return question(experiment);
  },
  recovered(scene, node) {
    const {inDoubt: [txn] = [], states = {}, locks = {}} = scene.state(node);
    if (!txn || !Object.keys(locks).length) return null;
    return say(states[txn] === 'p' ? 'ask.restart.prepared' : 'ask.restart.in-doubt', {node, txn});
  },
  request(experiment) {
    const txn = transactionOf(experiment),
      {scene, answer} = experiment;
    if (!txn) return plainAnswer(experiment);
    if (!scene.up.includes(coordinatorOf(scene)))
      return hadEnded(experiment, txn) ? stuck(experiment) : inDoubt(experiment, txn);
    if (!answer || doubting(scene, txn).some(id => scene.talk(id, coordinatorOf(scene)))) return null;
    // Those who are cut off may still decide otherwise.
    const isOpen = answer.data.result === 'committed' && doubting(scene, txn).length > 0;
    if (isOpen || mixed(experiment, txn)) return inDoubt(experiment, txn);
    if (answer.data.result !== 'committed') return plainAbort(txn);
    return (
      endedInPart(experiment, txn, 'committed') ??
      say('commit.committed', {txn, of: scene.members.length - 1}, '', {outcome: 'commits'})
    );
  },
  transactionFor,
  unreported(scene, op) {
    const txn = transactionFor(scene, op);
    const {committed, aborted} = outcomesOf(scene, txn);
    return txn && committed.length && !aborted.length
      ? {key: 'beat.commit.unreported', params: {client: op.client, txn, nodes: committed}}
      : null;
  },
  /** An order or an early timer can decide a transaction that is open. */
  order(experiment) {
    const {before} = experiment;
    const states = Object.entries(before.state(coordinatorOf(before)).states ?? {});
    const [open] = states.findLast(([, state]) => state === 'w' || state === 'p') ?? [];
    const txn = before.up.flatMap(id => before.state(id).inDoubt ?? [])[0] ?? open;
    if (!txn) return afterOrder(experiment);
    if (experiment.elapsed < HOP_US) return null; // its votes may be on their way
    return inDoubt(experiment, txn);
  },
  obstacle(experiment) {
    const {scene} = experiment;
    if (scene.up.includes(coordinatorOf(scene))) return undelivered(experiment);
    return transactionOf(experiment) ? null : stuck(experiment);
  },
  fault(experiment) {
    const {scene, before, lens, elapsed} = experiment;
    const forgotten = abortedMeanwhile(experiment);
    if (forgotten)
      return say('commit.stays-aborted', {txn: forgotten, coordinator: coordinatorOf(scene)}, '', {
        outcome: 'aborted-before',
      });
    const [witness] =
      before.cut.size && !scene.cut.size ? [...reconnected(experiment), ...scene.up] : reconnected(experiment);
    const split = mixed(experiment, before.state(witness).log?.at(-1)?.txn);
    if (split) return split;
    const isInFlight = Object.values(scene.view.messages).some(({service}) => service === lens.service);
    if (isInFlight && elapsed < HOP_US) return null; // it may leave somebody in doubt
    const [txn] = transactionsAtStake(experiment);
    return txn ? inDoubt(experiment, txn) : whatWorks(experiment);
  },
};

const VOTE_REQUESTS = ['Prepare', 'CanCommit'];

/** Whether a transaction had ended before its coordinator went down, and no answer had left.
 * @param {Experiment} experiment @param {string} txn */
function hadEnded(experiment, txn) {
  const {scene, answer, request} = experiment;
  const last = experiment.all('committed', 'aborted', ...SETTLES_ALONE).findLast(({data}) => data.txn === txn);
  const isAnswering = answer || scene.flying.some(({dst}) => dst === request?.client);
  return (
    last && last.time <= scene.view.nodes[coordinatorOf(scene)].since && !isAnswering && !doubting(scene, txn).length
  );
}

/** The participants that a repair has given their coordinator back. @param {Experiment} experiment */
function reconnected({scene, before, asks}) {
  const coordinator = coordinatorOf(scene);
  const isBack = (/** @type {string} */ id) =>
    scene.reach(id).includes(coordinator) && !before.reach(id).includes(coordinator);
  return asks.length ? [] : before.up.filter(isBack);
}

/** The transaction that they were in doubt about. @param {Experiment} experiment @returns {string|undefined} */
const awaited = experiment => reconnected(experiment).flatMap(id => experiment.before.state(id).inDoubt ?? [])[0];

/** The transactions that a fault or a repair can decide, the most affected first. @param {Experiment} experiment @returns {string[]} */
function transactionsAtStake(experiment) {
  const {before, scene} = experiment;
  const isBack = (/** @type {string} */ id) => !before.up.includes(id) && scene.up.includes(id);
  const orphaned = before.flying.filter(({src, type}) => VOTE_REQUESTS.includes(type) && isBack(src));
  const doubted = [scene, before].flatMap(at => at.up.flatMap(id => at.state(id).inDoubt ?? []));
  const caughtUp = experiment.all('committed', 'aborted').filter(({node}) => isBack(node));
  return [
    awaited(experiment),
    ...orphaned.map(m => m.fields.txn),
    ...doubted,
    ...caughtUp.map(it => it.data.txn),
  ].filter(Boolean);
}

/** Their last transaction, if all have aborted it and the coordinator has lost it in its crash.
 * @param {Experiment} experiment @returns {string} */
function abortedMeanwhile(experiment) {
  const {scene, before} = experiment;
  const txn = before.state(reconnected(experiment)[0]).log?.at(-1)?.txn;
  const isAborted = outcomesOf(before, txn).aborted.length === scene.members.length - 1;
  const coordinator = coordinatorOf(scene);
  return isAborted && !before.up.includes(coordinator) && !scene.state(coordinator).states?.[txn] ? txn : '';
}

/** In virtual µs: what was in flight at a fault has arrived. */
const HOP_US = 30_000;

const TIMEOUTS = ['timeout-commits', 'timeout-aborts'],
  SETTLES_ALONE = [...TIMEOUTS, 'terminated-commit', 'terminated-abort'];

/** What becomes of a transaction that a fault or a repair has found undecided. @param {Experiment} experiment @param {string} txn */
function inDoubt(experiment, txn) {
  const {scene, elapsed} = experiment;
  const nodes = doubting(scene, txn);
  if (nodes.some(id => !scene.state(id).blocked)) return null;
  if (nodes.length) return blocked(scene, txn, nodes) ?? withheld(experiment, txn, nodes);
  const {committed, aborted} = outcomesOf(scene, txn);
  if (committed.length && aborted.length) return mixed(experiment, txn);
  if (committed.length) return endedInPart(experiment, txn, 'committed') ?? ended(experiment, txn, 'committed');
  if (aborted.length) return ended(experiment, txn, 'aborted');
  return elapsed > UNHEARD_US ? whatWorks(experiment) : null;
}

/** What is said of a transaction on which all running nodes agree.
 * @param {Experiment} experiment @param {string} txn @param {keyof OUTCOMES} ending */
function ended(experiment, txn, ending) {
  const {scene, before, asks} = experiment;
  const [then, now] = [before, scene].map(at => outcomesOf(at, txn)[ending]);
  if (!asks.length && now.every(id => then.includes(id))) return whatWorks(experiment);
  const coordinator = coordinatorOf(scene);
  const alone = experiment.all(...SETTLES_ALONE).filter(({data}) => data.txn === txn);
  if (!alone.length || firstOf(experiment, txn, 'recovered-in-doubt'))
    return (
      endedInPart(experiment, txn, ending) ??
      say(`commit.learned.${ending}`, {txn, coordinator}, '', {outcome: OUTCOMES[ending]})
    );
  const how = alone.some(({rule}) => TIMEOUTS.includes(rule)) ? 'alone' : 'terminated';
  const unheard = how === 'alone' ? [] : now.filter(id => !scene.reach(id).includes(coordinator));
  const params = {txn, coordinator, nodes: unheard.length ? unheard : nodesOf(alone)};
  return say(`commit.${how}.${ending}`, params, '', {outcome: `${OUTCOMES[ending]}-alone`});
}

/** In virtual µs: a participant has asked several times by then. */
const WITHHELD_US = 1_000_000;

/** That these participants stay blocked under standing rules, or null.
 * @param {Experiment} experiment @param {string} txn @param {string[]} nodes */
function withheld({scene, elapsed}, txn, nodes) {
  if (elapsed <= WITHHELD_US || !standingRules(scene)) return null;
  return say('commit.blocked', {txn, nodes, coordinator: coordinatorOf(scene)}, 'heal', {outcome: 'blocked'});
}

/** Why participants are blocked, which depends on whom their variant asks. Null if an answer is still to come.
 * @param {Experiment['scene']} scene @param {string} txn @param {string[]} nodes */
function blocked(scene, txn, nodes) {
  const coordinator = coordinatorOf(scene);
  const {termination, cooperative} = scene.lens.described.options ?? {};
  const repair = scene.cut.size ? 'heal' : 'restart';
  const sentence = (/** @type {string} */ key, more = {}) =>
    say(key, {txn, nodes, coordinator, ...more}, repair, {outcome: 'blocked'});
  const others = nodes.flatMap(id => scene.reach(id)).filter(id => !nodes.includes(id));
  if (!termination) {
    const peer = others.find(id => !recordsOf(scene, id, txn).some(({byHand}) => byHand)); // a guess is not passed on
    if (others.includes(coordinator) || (peer && cooperative)) return null;
    const {committed} = outcomesOf(scene, txn);
    const elsewhere = committed.length ? sentence('commit.blocked.committed', {committed}) : null;
    return present(peer ? sentence('commit.blocked.peer', {peer}) : elsewhere, sentence('commit.blocked'));
  }
  const participants = scene.members.filter(id => id !== coordinator);
  const isUndecided = (/** @type {string} */ id) =>
    scene.state(id).recovered?.[txn] && scene.state(id).states[txn] === 'p';
  if (!others.every(isUndecided) || nodes.some(id => scene.reach(id).length === scene.members.length)) return null;
  if (termination !== 'quorum')
    return nodes.every(id => scene.state(id).recovering) ? sentence('commit.blocked.restarted') : null;
  const isMinority = nodes.every(id => 2 * scene.reach(id, participants).length <= participants.length);
  return isMinority ? sentence('commit.blocked.minority') : null;
}

/** In virtual µs: a transaction of which no running participant knows by then has not reached them. */
const UNHEARD_US = 200_000;

// -- TCC and sagas --------------------------------------------------------------------------------------------

/** Of more open transactions, only the oldest are told. */
const MAX_RESUMED = 3;

/** @param {string} name @param {string} table where the coordinator has the transactions that are not over
 * @param {(experiment: Experiment, txn: string) => import('../../types.js').Sentence} failed @returns {Conclusions} */
const compensating = (name, table, failed) => ({
  transactionOf,
  question,
  request(experiment) {
    const txn = transactionOf(experiment),
      {scene, answer} = experiment;
    const coordinator = coordinatorOf(scene);
    const isOver = !scene.state(coordinator)[table]?.[txn];
    if (!isOver && !scene.up.includes(coordinator)) return abandoned(scene, name, txn);
    if (!txn || !answer) return plainAnswer(experiment);
    if (!isOver && !scene.lens.limits?.(scene)?.isStuck) return null;
    if (answer.data.result !== 'committed')
      return [{...failed(experiment, txn), outcome: 'aborts'}, ...unfinished(scene, table, txn)];
    if (isOver) return say(`${name}.done`, {txn, of: scene.members.length - 1}, '', {outcome: 'commits'});
    return say('transfer.promised', {txn, coordinator, client: answer.node});
  },
  obstacle(experiment) {
    const why = hasLastWords(experiment.scene) ? null : stuck(experiment);
    return undelivered(experiment) ?? (why && [why, unfinished(experiment.scene, table)].flat());
  },
  fault(experiment) {
    const {scene, before} = experiment;
    const coordinator = coordinatorOf(scene);
    const recovered = experiment.all('recovered', 'recovered-undecided', 'recovered-decided')[0]?.data.txn;
    const open = before.state(coordinator)[table] ?? {};
    const txn = recovered ?? Object.keys(open)[0];
    const isAbandoned = before.up.includes(coordinator) && !scene.up.includes(coordinator);
    if (txn && isAbandoned) return abandoned(scene, name, txn);
    if (!txn || scene.lens.limits?.(scene)?.isStuck) return [whatWorks(experiment), ...unfinished(scene, table)];
    const resumed = [...new Set([txn, ...Object.keys(open)])].slice(0, MAX_RESUMED);
    if (resumed.some(one => one in scene.state(coordinator)[table])) return null;
    return resumed.map(one => {
      if (firstOf(experiment, one, 'recovered-undecided')) return failed(experiment, one);
      const isUndone = open[one]?.phase === 'cancelling' || firstOf(experiment, one, 'undone', 'cancel-all');
      return say(isUndone ? 'resumed.undone' : 'resumed.done', {txn: one, coordinator});
    });
  },
});

/** Whether messages of a stopped coordinator are still on their way. @param {Experiment['scene']} scene */
const hasLastWords = scene =>
  scene.flying.some(({src, held}) => src === coordinatorOf(scene) && !held && !scene.up.includes(src));

/** What a stopped coordinator leaves of a transaction. Its last messages can still end one of TCC.
 * @param {Experiment['scene']} scene @param {string} name @param {string} txn */
function abandoned(scene, name, txn) {
  if (hasLastWords(scene)) return null;
  const coordinator = coordinatorOf(scene);
  const rows = scene.members.filter(id => id !== coordinator).map(id => scene.state(id).fence?.[txn]);
  if (rows.some(row => !row || row === 'tried')) return say(`${name}.half-way`, {txn, coordinator}, 'restart');
  return rows.includes('committed') ? say('tcc.done', {txn, of: rows.length}) : plainAbort(txn);
}

/** A running coordinator does not give up a transaction that it has begun.
 * @param {Experiment['scene']} scene @param {string} table @param {string} [told] only those before this one count */
function unfinished(scene, table, told) {
  const coordinator = coordinatorOf(scene);
  const open = scene.up.includes(coordinator) ? Object.keys(scene.state(coordinator)[table] ?? {}) : [];
  const txn = told ? open.slice(0, Math.max(0, open.indexOf(told))).at(0) : open.at(-1);
  return txn ? [say('transfer.unfinished', {txn, coordinator}, '', {needsRepair: true})] : [];
}

export const tcc = compensating('tcc', 'transactions', (experiment, txn) => {
  const restarted = firstOf(experiment, txn, 'recovered-undecided');
  if (restarted) return say('tcc.undecided', {txn, coordinator: restarted.node});
  const {participant, missing} = firstOf(experiment, txn, 'one-failed', 'no-answer')?.data ?? {};
  return participant || missing ? say('tcc.cancelled', {txn, nodes: missing ?? [participant]}) : plainAbort(txn);
});

export const saga = compensating('saga', 'sagas', (experiment, txn) => {
  const failed = firstOf(experiment, txn, 'failed')?.data;
  if (!failed) return plainAbort(txn);
  return say(failed.number > 1 ? 'saga.undone' : 'saga.refused', {...failed, node: failed.participant});
});
