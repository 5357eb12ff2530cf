/** The story of one transaction in 2PC or 3PC. */

import {coordinatorOf, doubting, downWithout, outcomesOf} from '../shared/transactions/situations.js';
import {asking, cue, flying, nodesOf, requestIn, slotsOf} from '../stories/cues.js';
import {transactionNames} from './transaction.js';

/** @import {Fields} from '../../types.js' */
/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

const ENDS = ['committed', 'aborted', 'timeout-commits', 'timeout-aborts'];
/** The rules by which a participant votes no, with their sentences. @type {Record<string, string>} */
const REFUSALS = {
  'vote-no-refused': 'commit.no',
  'vote-no-balance': 'commit.no.balance',
  'lock-timeout': 'commit.no.locked',
  'missed-decision': 'commit.no.locked',
};

/** One transaction's part of a run. */
class Transaction {
  /** @param {Run} run @param {string} txn */
  constructor(run, txn) {
    this.run = run;
    this.txn = txn;
    this.coordinator = coordinatorOf(run.before);
    this.participants = run.before.members.filter(id => id !== this.coordinator);
    const counted = this.all('vote-counted');
    const voted = run.before.state(this.coordinator).transactions?.[txn]?.yes ?? [];
    this.slots = slotsOf('yes', this.coordinator, this.participants.length, counted, 'voter', voted);
  }

  /** @param {...string} rules */
  all(...rules) {
    return this.run.all(...rules).filter(({data}) => data.txn === this.txn);
  }

  /** @param {...string} rules */
  has(...rules) {
    return this.all(...rules).length > 0;
  }

  /** @param {...string} types */
  sent(...types) {
    return this.run.sent.filter(m => types.includes(m.type) && m.fields.txn === this.txn);
  }

  /** Whether a record was on its sender's disk when a message left. With a seeded bug, it may not be.
   * @param {import('../../figure/story/run.js').Sent|undefined} message @param {string} kind of the record */
  isSavedBefore(message, kind) {
    const {log = [], forced = 0} = message ? this.run.sceneAt(message.time).state(message.src) : {};
    return log.slice(0, forced).some((/** @type {Fields} */ record) => record.kind === kind && record.txn === this.txn);
  }

  /** The cue for the coordinator's first wave of these messages, if it sends any.
   * @param {string[]} types @param {string} phase @param {string} key @param {Partial<Cue>} [more] @param {Fields} [params] */
  sending(types, phase, key, more = {}, params = {}) {
    const {run, coordinator} = this;
    const all = this.sent(...types).filter(({src}) => src === coordinator);
    const wave = all.filter(({time}) => time === all[0].time);
    const reached = wave.length ? run.sceneAt(wave[0].time).reach(coordinator, this.participants) : [];
    const subject = [coordinator, ...wave.map(({dst}) => dst)];
    return cue(wave[0], phase, `commit.${key}`, {coordinator, ...params}, {...flying(wave, reached), subject, ...more});
  }
}

/** @param {Run} run @returns {Cue[]} */
export function story(run) {
  const {before} = run;
  const [inDoubt] = before.up.flatMap(id => before.state(id).inDoubt ?? []);
  const concluded = run.conclusion[0]?.params.txn;
  const request = inDoubt && !run.all('issue').length ? undefined : requestIn(run);
  const begun = request && run.pick(run.all('begin').filter(({data}) => data.client === request.client));
  const txn =
    concluded ??
    begun?.data.txn ??
    inDoubt ??
    run.all('vote-yes', 'recovered-in-doubt', 'recovered-prepared', 'decided-without', ...ENDS)[0]?.data.txn;
  const op = concluded && concluded !== begun?.data.txn ? undefined : (askerOf(run, begun)?.pending ?? request);
  const asked = op ? asking(run, op, 'commit.ask', {amount: Math.abs(Number(op.value))}, begun?.time) : [];
  if (!txn) return asked;
  const it = new Transaction(run, txn);
  const onBoard = (/** @type {Cue[]} */ some) => some.map(one => ({...one, txn, board: true}));
  const result = run.conclusion.some(({params}) => params.txn) ? [] : outcome(it, op?.client);
  const retries = run.all('begin').flatMap(one => retrying(new Transaction(run, one.data.txn), one));
  const retry = retries.find(one => one.txn === txn);
  if (retry && result.length) return onBoard([{...retry, to: result[0].from}, ...result]); // the usual rounds share a beat
  if (retry && run.conclusion[0]?.outcome === 'commits') return onBoard([{...retry, to: run.end}]);
  // After an action's result, the usual rounds of a further transfer are beside the point.
  const isMinor = run.mayBeBrief && !run.isConcluded && ['votes', 'acked'].includes(reasonToCommit(it));
  const cues = [
    ...forgetting(it),
    ...[...voting(it), ...deciding(it)].map(one => (isMinor && one.phase !== 'prepare' ? {...one, isMinor} : one)),
    ...withoutCoordinator(it),
    ...informing(it),
    ...result,
  ];
  if (!retry && !asked.length) cues.unshift(...introduction(it, cues));
  return [...asked, ...retries, ...onBoard(cues)];
}

/** The state of the client for which a transaction begins. @param {Run} run @param {Pick<Applied, 'time'|'data'>|undefined} begun */
const askerOf = (run, begun) =>
  begun && run.sceneAt(begun.time).waiting.find(({client}) => client === begun.data.client)?.s;

/** A request that has waited gets a new transaction, however an earlier one has ended.
 * @param {Transaction} it @param {Applied} begun @returns {Cue[]} */
function retrying({run, txn, coordinator, participants}, begun) {
  const {client} = begun.data;
  const isRetry = askerOf(run, begun)?.attempts > 1 && !run.by(client, 'issue', 0, begun.time).length;
  const more = {client, txn, board: true, subject: [coordinator, ...participants]};
  return cue(isRetry ? begun : undefined, 'request', 'commit.retry', {client, coordinator, ...numbered(txn)}, more);
}

/** A coordinator counts anew after each restart, and t1.1 would pass for a part of t1. @param {string} txn */
const numbered = txn => ({txn, isRestarted: txn.includes('.')});

/** @param {string[]} nodes @returns {import('../../figure/story/types.js').Cells} */
const disksOf = nodes => nodes.map(id => [id, 'disk']);

/** Why a coordinator that is back in time does nothing with the votes. @param {Transaction} it @returns {Cue[]} */
function forgetting(it) {
  const {run, txn, coordinator} = it;
  const restart = run.events.find(({kind, node}) => kind === 'restart' && node === coordinator);
  if (!restart || it.has('begin') || run.sceneAt(restart.time).state(coordinator).states?.[txn]) return [];
  const isInTime = it.all('vote-yes', 'timeout-aborts').some(({time}) => time > restart.time);
  return cue(isInTime ? restart : undefined, 'story', 'commit.forgot', {coordinator, txn});
}

/** @param {Transaction} it @returns {Cue[]} */
function voting(it) {
  const {slots, participants} = it;
  const [refusal] = it.all(...Object.keys(REFUSALS));
  const votes = refusal || it.has('vote-yes') ? it.sent('Vote') : [];
  const no = votes.find(({src, fields}) => src === refusal?.node && !fields.yes);
  const yes = it.isSavedBefore(votes[0], 'yes') ? 'commit.yes' : 'commit.yes.unsaved';
  const more = {...flying(votes), slots, subject: participants};
  return [
    ...(it.has('begin') ? it.sending(['Prepare', 'CanCommit'], 'prepare', 'prepare', {slots}) : []),
    ...(no
      ? cue(no, 'votes', REFUSALS[refusal.rule], {node: no.src}, {...flying([no]), slots})
      : cue(
          votes.find(({fields}) => fields.yes),
          'votes',
          yes,
          {},
          more,
        )),
  ];
}

/** @param {Transaction} it */
function reasonToAbort(it) {
  if (it.has('votes-missing')) return 'silent';
  if (it.has('acks-missing')) return 'unacked';
  if (it.has('vote-refused')) return 'no';
  return it.has('recovered-undecided', 'no-information') ? 'undecided' : 'stored';
}

/** @param {Transaction} it */
function reasonToCommit(it) {
  if (!it.has('commit')) return 'stored';
  if (it.has('total-failure')) return 'recovered';
  if (it.has('acks-missing')) return 'silent';
  if (it.sent('DoCommit').length) return 'acked';
  return it.isSavedBefore(it.sent('Commit')[0], 'commit') ? 'votes' : 'unsaved';
}

/** A node that has asked gets the outcome from a participant. @param {Transaction} it @returns {Cue[]} */
function informing(it) {
  const hasAsked = (/** @type {Applied} */ {node, data}) =>
    data.by !== it.coordinator &&
    it.all('tell-decision').some(told => told.node === data.by && told.data.peer === node);
  const learned = it.all('decided-without').at(0) ?? it.all('committed', 'aborted').find(hasAsked);
  if (!learned) return [];
  const {node, rule, data, time} = learned;
  const replies = it
    .sent('Commit', 'DoCommit', 'Abort')
    .filter(m => m.src === data.by && m.dst === node && m.arrives === time);
  const params = {node, peer: data.by, isDone: rule === 'committed' || data.outcome === 'commit'};
  return cue(replies[0] ?? learned, 'decision', 'commit.informs', params, flying(replies));
}

/** Returns the cue for the acknowledgements of preCommit. It pauses the picture while they are in flight, so that the
 * viewer can drop one. There is no cue for acknowledgements to a crashed coordinator, which decide nothing, or if some were
 * already in flight before the action, because the previous story has described those.
 * @param {Transaction} it @returns {Cue[]} */
function acknowledging(it) {
  const {run, coordinator, participants} = it;
  if (!run.lens.described.options?.termination || run.before.flying.some(({type}) => type === 'Ack')) return [];
  const all = it.sent('Ack').filter(m => m.dst === coordinator && run.sceneAt(m.time).up.includes(coordinator));
  const acks = all.filter(({time}) => time < all[0].arrives);
  const nodes = participants.filter(id => acks.some(({src}) => src === id));
  if (nodes.length === participants.length) return cue(acks[0], 'precommit', 'commit.acks', {}, flying(acks));
  return cue(acks.at(-1), 'precommit', 'commit.acks.some', {nodes}, flying(acks.slice(-1)));
}

/** @param {Transaction} it @returns {Cue[]} */
function deciding(it) {
  if (it.has('decided-without')) return [];
  const {slots} = it;
  const isNews = it.run.isConcluded || it.has(...ENDS); // an answer that never arrives is repeated for ever
  const hasAnswered = it.all('no-information', 'tell-decision').some(({node}) => node === it.coordinator);
  const isResent = it
    .all('committed', 'aborted')
    .some(({node, data}) => data.by === it.coordinator && !it.run.before.talk(node, data.by));
  const isTold = isResent || it.has('recovered-undecided', 'recovered-decided') || (isNews && hasAnswered);
  const [missing] = it.all('votes-missing', 'acks-missing');
  const whyCommit = reasonToCommit(it);
  const commits = {cells: disksOf([it.coordinator]), ...(whyCommit === 'votes' && {slots})};
  return [
    ...(it.has('precommit') ? it.sending(['PreCommit'], 'precommit', 'precommit', {slots}) : []),
    ...acknowledging(it),
    ...(it.has('commit') || isTold
      ? it.sending(['Commit', 'DoCommit'], 'decision', `commit.${whyCommit}`, commits)
      : []),
    ...(it.has('abort') || isTold
      ? it.sending(['Abort'], 'decision', `abort.${reasonToAbort(it)}`, it.has('votes-missing') ? {slots} : {}, {
          txn: it.txn,
          nodes: missing?.data.missing ?? it.all('vote-refused').map(({data}) => data.voter),
        })
      : []),
  ];
}

/** The coordinator crashes undecided, and the participants ask or time out. @param {Transaction} it @returns {Cue[]} */
function withoutCoordinator(it) {
  const {run, coordinator} = it;
  const crash = run.events.find(({kind, node, time}) => kind === 'crash' && node === coordinator && time > run.began);
  const hasDecided = it.sent('Commit', 'DoCommit', 'PreCommit', 'Abort').some(({time}) => time <= (crash?.time ?? 0));
  const recoveries = it.sent('StateRequest').filter(m => run.sceneAt(m.time).state(m.src).recovering);
  const restarted = nodesOf(it.all('recovered-in-doubt', 'recovered-prepared'));
  const asks = [...it.sent('DecisionRequest'), ...recoveries].filter(
    m => restarted.includes(m.src) || !run.sceneAt(m.time).reach(m.src).includes(coordinator),
  );
  // An operator's order applies the same rule, but is no bug.
  const guess = it
    .all('heuristic-abort')
    .find(({time}) => !run.events.some(e => e.kind === 'order' && e.time === time));
  // A question decides nothing if a crashed node's decision is already on its way.
  const last = run.before.flying.filter(({src}) => run.before.view.nodes[src]?.status === 'crashed');
  const informed = it
    .all('committed', 'aborted')
    .filter(({node, time}) => last.some(m => m.dst === node && m.arrives === time));
  const ask = asks.find(({src}) => !run.before.state(src).blocked && !nodesOf(informed).includes(src));
  const undecidedUntil = Math.min(run.end, ...it.all('timeout-commits', 'timeout-aborts').map(({time}) => time - 1));
  return [
    ...cue(hasDecided ? undefined : crash, 'fault', 'commit.crash', {coordinator}, {timers: true, to: undecidedUntil}),
    ...cue(ask, 'timeout', 'commit.asks', {node: ask?.src}, flying(ask ? [ask] : [])),
    ...cue(guess, 'timeout', 'commit.guesses', {node: guess?.node, txn: it.txn}),
    ...gettingReady(it),
    ...timingOut(it, 'timeout-commits'),
    ...timingOut(it, 'timeout-aborts'),
    ...takingOver(it),
  ];
}

/** A crashed coordinator's preCommit arrives. It is told in place of a straggler, so that the picture rests on who has it.
 * @param {Transaction} it @returns {Cue[]} */
function gettingReady(it) {
  const {run, coordinator} = it;
  const ready = it.all('prepared');
  const last = ready.at(-1);
  if (!last || !it.has('timeout-commits') || run.sceneAt(ready[0].time).up.includes(coordinator)) return [];
  const [{time}] = it.all('timeout-commits');
  const params = {nodes: nodesOf(ready), src: [coordinator], cause: 'crashed'};
  return cue(last, 'precommit', 'commit.ready', params, {timers: true, to: Math.floor((last.time + time) / 2)});
}

/** An elected coordinator decides by the states that it has collected. @param {Transaction} it @returns {Cue[]} */
function takingOver(it) {
  if (it.run.lens.described.options?.termination !== 'elected') return [];
  return it.all('terminate-commit', 'terminate-abort').flatMap(one => {
    const isDone = one.rule === 'terminate-commit';
    const isByTheRule = isDone === one.data.states.includes('p'); // with a seeded bug, it may not be
    return cue(isByTheRule ? one : undefined, 'timeout', 'commit.takes-over', {node: one.node, isDone});
  });
}

/** Participants of 3PC decide by what they have heard. That is safe if no other node can decide otherwise.
 * @param {Transaction} it @param {'timeout-commits'|'timeout-aborts'} rule @returns {Cue[]} */
function timingOut(it, rule) {
  const {run, txn, participants} = it;
  const broken = run.events.find(({kind, time}) => kind === 'violation' && it.all(rule).some(one => one.time === time));
  const timeouts = it.all(rule).filter(({time}) => time <= (broken?.time ?? run.end)); // the cause comes before the broken law
  const last = timeouts.at(-1);
  if (!last) return [];
  const scene = run.sceneAt(last.time);
  const has = (/** @type {string} */ id, /** @type {string} */ kind) =>
    scene.state(id).log?.some((/** @type {Fields} */ record) => record.kind === kind && record.txn === txn);
  const mayCommit = (/** @type {string} */ id) =>
    has(id, 'commit') || (has(id, 'precommit') && (id !== it.coordinator || scene.view.nodes[id].status !== 'crashed'));
  const isLosingPatience = (/** @type {string} */ id) =>
    run.lens.described.options?.missingAck === 'abort' && scene.state(id).awaitingAcks?.includes(txn);
  const mayAbort = (/** @type {string} */ id) => has(id, 'abort') || isLosingPatience(id);
  const isCollecting =
    scene.view.nodes[it.coordinator].status !== 'crashed' && scene.state(it.coordinator).states?.[txn] === 'w';
  const isSafe =
    rule === 'timeout-commits'
      ? participants.every(id => has(id, 'precommit')) && !scene.members.some(mayAbort)
      : !isCollecting && !scene.members.some(mayCommit);
  const nodes = nodesOf(timeouts);
  return cue(last, 'timeout', `commit.${rule}${isSafe ? '.safe' : ''}`, {nodes}, {cells: disksOf(nodes)});
}

/** Names the transaction of these cues, unless it is the only one, or has just been requested or hit by an action.
 * @param {Transaction} it @param {Cue[]} cues @returns {Cue[]} */
function introduction(it, cues) {
  const {run, txn} = it;
  const client = it.all('begin')[0]?.data.client;
  if (!run.isConcluded && run.before.flying.some(({src, sent}) => src === client && sent === run.began)) return [];
  if (run.asked?.conclusions.transactionOf?.(run.asked) === txn) return [];
  const names = transactionNames(run.before);
  const isObvious = names.every(name => name === txn) || (names.at(-1) === txn && run.isConcluded);
  if (isObvious || !cues.length) return [];
  return cue({time: Math.min(...cues.map(({from}) => from))}, 'story', 'commit.about', {txn});
}

/** How a transaction ends that nobody has just asked for. @param {Transaction} it @param {string} [client] @returns {Cue[]} */
function outcome(it, client) {
  const last = it.all(...ENDS).at(-1);
  if (!last || !it.has('begin', 'commit', 'abort')) return [];
  const scene = it.run.sceneAt(last.time);
  const params = outcomesOf(scene, it.txn);
  const isCommitted = params.committed.length > 0;
  if (isCommitted && params.aborted.length) return cue(last, 'result', 'conclusion.commit.mixed', params, {client});
  if (doubting(scene, it.txn).length) return [];
  const ending = isCommitted ? 'committed' : 'aborted';
  const nodes = downWithout(scene, it.txn, ending);
  if (nodes.length) return cue(last, 'result', `conclusion.commit.${ending}.some`, {txn: it.txn, nodes}, {client});
  return cue(last, 'result', `conclusion.commit.learned.${ending}`, params, {client});
}
