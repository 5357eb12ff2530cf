/** Predictions for 2PC, and for 3PC with the textbooks' time-outs: commit, abort or blocked? */

import {coordinatorOf} from '../situations/transactions.js';
import {inFlight, isOrdinary, isPlain, trapped, yesOrNo} from './cluster.js';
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

/** A transfer on which nobody has voted yet.
 * @param {Scene} scene @param {string} coordinator @param {string[]} missing @param {number} amount */
function ofNewTransfer(scene, coordinator, missing, amount) {
  const balances = Object.assign({}, ...scene.up.map(id => scene.state(id).accounts));
  const refusing = scene.reach(coordinator).filter(id => scene.state(id).refusing);
  const isCovered = amount < 0 ? balances.B >= -amount : balances.A >= amount;
  const willVoteYes = !missing.length && !refusing.length && isCovered;
  const traps = trapped(scene);
  if (traps.length) {
    const isAfterVotes = String(traps) === coordinator && scene.view.nodes[coordinator].trap.startsWith('before');
    const circumstances = [{key: 'trap', params: {nodes: traps}}];
    return isAfterVotes && willVoteYes ? {...withoutCoordinator(scene, ['w']), circumstances} : null;
  }
  if (willVoteYes) return outcome(scene, 'commit', 'all-yes');
  if (missing.length) return outcome(scene, 'abort', 'missing', {nodes: missing});
  return refusing.length
    ? outcome(scene, 'abort', 'refusing', {nodes: refusing})
    : outcome(scene, 'abort', 'uncovered');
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
  if (down[0] === coordinator) return withoutCoordinator(scene, states);
  const isUnsaved = before.isWriting(down[0]) && before.state(down[0]).states[txn] === 'w';
  if (isUnsaved) return outcome(scene, 'abort', 'unsaved', {nodes: down});
  const isOn = !states.includes('a') && ['w', 'p', 'c'].includes(before.state(coordinator).states?.[txn]);
  return isOn && !before.state(coordinator).refusing ? outcome(scene, 'commit', 'voted', {nodes: down}) : null;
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
    return isNew ? {...refusal, circumstances: [{key: 'refuses', params: refusal.params}]} : null;
  }
  const ending = ofNewTransfer(before, coordinator, [], requests[0].fields.amount);
  if (missing.includes(coordinator)) return ending?.reason === 'all-yes' ? withoutCoordinator(scene, ['w']) : null;
  return missing.length ? outcome(scene, 'abort', 'missing', {nodes: missing}) : null;
}

/** How a transfer ends, where only crashes and a clean partition can decide it.
 * @param {Experiment} experiment @param {string} coordinator @param {string[]} missing */
function ofTransfer(experiment, coordinator, missing) {
  const {scene, before, asks} = experiment;
  const {options} = scene.lens.described;
  if (!isPlain(scene) || options.cooperative || (options.termination ?? 'course') !== 'course') return null;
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
  return outcome(scene, truth, `logged.${truth}`);
}

/** What holds after a fault or a repair, whichever links are slow or cut.
 * @param {Scene} scene @param {string} coordinator @param {string[]} missing */
function afterFault(scene, coordinator, missing) {
  const txn = !hasThreePhases(scene) && !inFlight(scene, 'ClientRequest').length && doubtedIn(scene);
  const aboutDoubt = txn && ofDoubt(scene, coordinator, missing, txn);
  if (aboutDoubt) return aboutDoubt;
  const isUnderWay = isUndecided(scene, coordinator) || inFlight(scene, 'ClientReply').length;
  return missing.length && !isUnderWay ? yesOrNo('commits', false, {nodes: missing}) : null;
}

/** The coordinator asks for each vote only once, so it aborts when the question or the answer is lost.
 * @param {Experiment} experiment */
export function ofLostVote({scene, mishap: {verb, message}}) {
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
  return {...outcome(scene, 'abort', 'missing', {nodes: [node]}), circumstances: [{key: 'lost', params: {src, dst}}]};
}

/** @param {Experiment} experiment */
export function commit(experiment) {
  const {scene, asks} = experiment;
  const coordinator = coordinatorOf(scene);
  const missing = scene.members.filter(id => !scene.up.includes(id) || !scene.talk(coordinator, id));
  const isFault = !asks.length && isOrdinary(scene) && !trapped(scene).length;
  return ofTransfer(experiment, coordinator, missing) ?? (isFault ? afterFault(scene, coordinator, missing) : null);
}
