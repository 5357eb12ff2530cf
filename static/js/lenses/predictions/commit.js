/** Predictions for 2PC, and for 3PC with the textbooks' time-outs: commit, abort or blocked? */

import {coordinatorOf} from '../situations/transactions.js';
import {given, inFlight, isOrdinary, isPlain, trapped, yesOrNo} from './cluster.js';
import {doubtedIn, isHindered, whetherItLearns} from './doubt.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */
/** @import {Scene} from '../situations/scene.js' */
/** @import {Prediction} from './cluster.js' */

/** The state that a message from the coordinator leads to. @type {Record<string, string>} */
const STATE_AFTER = {PreCommit: 'p', Commit: 'c', DoCommit: 'c', Abort: 'a'};
const MESSAGES = ['Prepare', 'CanCommit', 'Vote', ...Object.keys(STATE_AFTER)];

/** @param {Scene} scene */
const hasThreePhases = ({lens}) => 'termination' in lens.described.options;

/** @param {Scene} scene @param {string} id */
const isUndecided = (scene, id) =>
  Object.values(scene.state(id).states ?? {}).some(state => state !== 'c' && state !== 'a');

/** @param {Scene} scene @param {string} truth @param {string} reason @returns {Prediction} */
const outcome = (scene, truth, reason, params = {}) => ({
  ...{key: 'outcome', truth, reason, params},
  choices: ['commit', 'abort', 'blocked', ...(hasThreePhases(scene) ? ['split'] : [])],
});

/** All participants have voted yes, and the coordinator is gone. @param {Scene} scene @param {string[]} states theirs, once
 * the messages in flight have arrived */
function withoutCoordinator(scene, states) {
  if (!hasThreePhases(scene) && states.includes('w')) return outcome(scene, 'blocked', 'blocked');
  const commits = states.map(state => state === 'p' || state === 'c');
  if (new Set(commits).size > 1) return outcome(scene, 'split', 'split');
  const isTold = states.every(state => state === 'c' || state === 'a');
  const truth = commits[0] ? 'commit' : 'abort';
  return outcome(scene, truth, isTold ? 'told' : `alone.${truth}`);
}

/** The same, with how far the transfer has come. @param {Scene} scene @param {string[]} participants @param {string[]} states */
function afterVotes(scene, participants, states) {
  const prediction = withoutCoordinator(scene, states);
  const nodes = participants.filter((_, i) => states[i] === 'w');
  const furthest = ['c', 'a', 'p', 'w'].find(state => states.includes(state));
  if (!nodes.length || furthest === 'w') return given(prediction, `sent.${furthest}`);
  return given(prediction, prediction.truth === 'split' ? 'unprepared' : 'untold', {nodes});
}

/** A transfer on which nobody has voted yet.
 * @param {Scene} scene @param {string} coordinator @param {string[]} missing @param {number} amount */
function ofNewTransfer(scene, coordinator, missing, amount) {
  const balances = Object.assign({}, ...scene.up.map(id => scene.state(id).accounts));
  const refusing = scene.reach(coordinator).filter(id => scene.state(id).refusing);
  const funds = {balance: amount < 0 ? balances.B : balances.A, amount: Math.abs(amount)};
  const willVoteYes = !missing.length && !refusing.length && funds.balance >= funds.amount;
  const traps = trapped(scene);
  if (traps.length) {
    const isAfterVotes = String(traps) === coordinator && scene.view.nodes[coordinator].trap.startsWith('before');
    return isAfterVotes && willVoteYes ? given(withoutCoordinator(scene, ['w']), 'trap', {nodes: traps}) : null;
  }
  if (willVoteYes) return outcome(scene, 'commit', 'all-yes');
  if (missing.length) return outcome(scene, 'abort', 'missing', {nodes: missing});
  return refusing.length
    ? given(outcome(scene, 'abort', 'refusing', {nodes: refusing}), 'refuses', {nodes: refusing})
    : given(outcome(scene, 'abort', 'uncovered'), 'funds', funds);
}

/** Whether all was well until now, and crashes are all that is wrong. @param {Scene} before @param {Scene} scene */
const isFirstCrash = (before, scene) =>
  before.up.length === scene.members.length && !before.cut.size && !scene.cut.size && !trapped(scene).length;

/** A crash has hit a transaction that is in doubt. @param {Experiment} experiment
 * @param {string} coordinator @param {string[]} participants */
function ofOpenTransfer({before, scene}, coordinator, participants) {
  const [txn, ...others] = new Set(participants.flatMap(id => before.state(id).inDoubt ?? []));
  const down = scene.members.filter(id => !scene.up.includes(id));
  const latest = Object.keys(before.state(coordinator).states ?? {}).at(-1);
  if (txn !== latest || inFlight(scene, 'ClientRequest').length) return null; // "this transfer" could be another one
  if (others.length || !isFirstCrash(before, scene) || down.length !== 1) return null;
  const arriving = inFlight(scene, ...Object.keys(STATE_AFTER)).filter(m => m.fields.txn === txn);
  const states = participants.map(
    id => STATE_AFTER[arriving.find(m => m.dst === id)?.type ?? ''] ?? before.state(id).states?.[txn],
  );
  const isSettled = (/** @type {string} */ id) => before.state(id).asked || before.state(id).recovering;
  if (!states.every(state => ['w', 'p', 'c', 'a'].includes(state)) || participants.some(isSettled)) return null;
  if (down[0] === coordinator) return afterVotes(scene, participants, states);
  const isUnsaved = before.isWriting(down[0]) && before.state(down[0]).states[txn] === 'w';
  if (isUnsaved) return given(outcome(scene, 'abort', 'unsaved', {nodes: down}), 'unsaved');
  const isOn = !states.includes('a') && ['w', 'p', 'c'].includes(before.state(coordinator).states?.[txn]);
  return isOn && !before.state(coordinator).refusing
    ? given(outcome(scene, 'commit', 'voted', {nodes: down}), 'voted')
    : null;
}

/** A crash or an order to vote no has hit a transfer whose requests for votes are all in flight.
 * @param {Experiment} experiment @param {string} coordinator @param {string[]} missing */
function ofAskedTransfer({before, scene, asks}, coordinator, missing) {
  const requests = inFlight(scene, 'Prepare', 'CanCommit');
  const isAlone =
    inFlight(scene, 'ClientRequest', ...MESSAGES).length === requests.length && scene.waiting.length === 1;
  if (!isFirstCrash(before, scene) || !isAlone || requests.length !== scene.members.length - 1) return null;
  if (asks.length) {
    const refusal = ofNewTransfer(scene, coordinator, missing, requests[0].fields.amount);
    const isNew = refusal?.reason === 'refusing' && asks.every(({kind}) => kind === 'order');
    return isNew ? refusal : null;
  }
  const ending = ofNewTransfer(before, coordinator, [], requests[0].fields.amount);
  if (missing.includes(coordinator))
    return ending?.reason === 'all-yes' ? given(withoutCoordinator(scene, ['w']), 'asked') : null;
  return missing.length ? given(outcome(scene, 'abort', 'missing', {nodes: missing}), 'asked') : null;
}

/** A partition has hit a transfer of 3PC. The coordinator's side follows it, and the others decide by their time-outs.
 * @param {Experiment} experiment @param {string} coordinator @param {string[]} missing */
function ofPartedTransfer({before, scene}, coordinator, missing) {
  const {states, transactions = {}} = scene.state(coordinator);
  const [txn, ...others] = Object.keys(transactions);
  const isCalm = (/** @type {string} */ id) => {
    const {asked, recovering, inDoubt = []} = scene.state(id);
    return (
      before.up.includes(id) &&
      scene.up.includes(id) &&
      !scene.isWriting(id) &&
      !asked &&
      !recovering &&
      inDoubt.every((/** @type {string} */ it) => it === txn)
    );
  };
  if (!txn || others.length || before.cut.size || trapped(scene).length || !scene.members.every(isCalm)) return null;
  if (scene.members.some(id => scene.state(id).states[txn] === 'a') || inFlight(scene, 'ClientRequest').length)
    return null;
  if (states[txn] === 'w') {
    const nodes = missing.filter(id => !transactions[txn].yes.includes(id));
    return nodes.length ? given(outcome(scene, 'abort', 'missing', {nodes}), 'uncounted', {nodes}) : null;
  }
  const nodes = missing.filter(id => scene.state(id).states[txn] === 'w');
  return nodes.length
    ? given(outcome(scene, 'split', 'parted.split', {nodes}), 'unprepared', {nodes})
    : given(outcome(scene, 'commit', 'parted.commit'), 'sent.p');
}

/** How a transfer ends, where only crashes and a clean partition can decide it.
 * @param {Experiment} experiment @param {string} coordinator @param {string[]} missing */
function ofTransfer(experiment, coordinator, missing) {
  const {scene, before, asks} = experiment;
  const {options} = scene.lens.described;
  if (!isPlain(scene) || options.cooperative || (options.termination ?? 'course') !== 'course') return null;
  const isParted = hasThreePhases(scene) && !asks.length && scene.cut.size > 0;
  if (isParted && scene.up.some(id => isUndecided(scene, id)))
    return ofPartedTransfer(experiment, coordinator, missing);
  const participants = scene.members.filter(id => id !== coordinator);
  if (participants.some(id => before.state(id).inDoubt?.length))
    return asks.length ? null : ofOpenTransfer(experiment, coordinator, participants);
  if (scene.up.some(id => isUndecided(scene, id)) || inFlight(scene, ...MESSAGES).length)
    return ofAskedTransfer(experiment, coordinator, missing);
  const [request, ...more] = inFlight(scene, 'ClientRequest');
  const mayRefuse = !missing.length && scene.up.some(id => scene.state(id).refusing);
  if (!scene.waiting.length && !asks.length)
    return mayRefuse ? null : yesOrNo('commits', !missing.length, {nodes: missing});
  const isNew = request?.dst === coordinator && !more.length && scene.waiting.every(({s}) => s.attempts === 1);
  const amount = Number(request?.fields.command.value);
  return isNew && amount && !missing.includes(coordinator) ? ofNewTransfer(scene, coordinator, missing, amount) : null;
}

/** Once the coordinator has decided and everybody hears it, its decision is the end.
 * @param {Scene} scene @param {string} coordinator @param {string[]} missing @param {string} txn */
function ofDoubt(scene, coordinator, missing, txn) {
  const state = scene.state(coordinator).states?.[txn];
  if (missing.length || state === 'w' || isHindered(scene)) return whetherItLearns(scene, coordinator, txn);
  const truth = state === 'c' ? 'commit' : 'abort';
  return given(outcome(scene, truth, `logged.${truth}`), `logged.${truth}`, {node: coordinator});
}

/** What holds after a fault or a repair, whichever links are slow or cut.
 * @param {Scene} scene @param {string} coordinator @param {string[]} missing */
function afterFault(scene, coordinator, missing) {
  const txn = !hasThreePhases(scene) && !inFlight(scene, 'ClientRequest').length && doubtedIn(scene);
  const aboutDoubt = txn && ofDoubt(scene, coordinator, missing, txn);
  if (aboutDoubt) return aboutDoubt;
  const isUnderWay =
    isUndecided(scene, coordinator) || scene.isWriting(coordinator) || inFlight(scene, 'ClientReply').length;
  return missing.length && !isUnderWay ? yesOrNo('commits', false, {nodes: missing}) : null;
}

/** The coordinator asks for each vote only once, so it aborts when the question or the answer is lost.
 * @param {Experiment} experiment */
export function ofLostVote({scene, mishap}) {
  if (!mishap) return null;
  const {verb, message} = mishap;
  const {type, src, dst, fields} = message;
  if (verb !== 'drop' || !['Prepare', 'CanCommit', 'Vote'].includes(type) || !fields.txn) return null;
  const [coordinator, node] = type === 'Vote' ? [dst, src] : [src, dst];
  const {states, transactions} = scene.state(coordinator);
  const isOnly = String(Object.keys(transactions ?? {})) === fields.txn && states[fields.txn] === 'w';
  const isWhole = scene.reach(coordinator).length === scene.members.length && isPlain(scene) && !trapped(scene).length;
  if (!isOnly || !isWhole) return null;
  const hasCopy = inFlight(scene, 'Prepare', 'CanCommit', 'Vote').some(m => m.src === node || m.dst === node);
  const mayHaveCome =
    transactions[fields.txn].yes.includes(node) || scene.isWriting(node) || scene.isWriting(coordinator);
  if (hasCopy || mayHaveCome) return null; // it had been duplicated
  return given(outcome(scene, 'abort', 'missing', {nodes: [node]}), 'lost', {src, dst});
}

/** @param {Experiment} experiment */
export function commit(experiment) {
  const {scene, asks} = experiment;
  const coordinator = coordinatorOf(scene);
  const missing = scene.members.filter(id => !scene.up.includes(id) || !scene.talk(coordinator, id));
  const isFault = !asks.length && isOrdinary(scene) && !trapped(scene).length;
  return ofTransfer(experiment, coordinator, missing) ?? (isFault ? afterFault(scene, coordinator, missing) : null);
}
