/** What is going on in atomic commitment, 2PC and 3PC alike, the most urgent first. */

import {CALM, TROUBLE, TURN, WORK, atRest, tell, tellOn} from '../situations/telling.js';
import {coordinatorOf, doubting, outcomesOf} from '../shared/transactions/situations.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {{id: string, s: Record<string, any>}} Server */

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const servers = scene.up.map(id => ({id, s: scene.state(id)}));
  const coordinator = coordinatorOf(scene);
  return [
    mixed(scene, servers),
    line(servers),
    tellRefusal(scene, coordinator),
    saving(scene, servers) ?? telling(scene, servers, coordinator),
    successor(servers, coordinator),
    doubt(scene, servers, coordinator),
    counting(scene, coordinator),
    settled(scene, servers, coordinator),
  ];
}

/** Some have committed the latest transaction, and others have aborted it: a guess was wrong, or there is a bug.
 * @param {Scene} scene @param {Server[]} servers */
function mixed(scene, servers) {
  const params = outcomesOf(scene, latestStates(servers).at(-1)?.[0] ?? '');
  return params.committed.length && params.aborted.length ? tell('commit.mixed', params, TROUBLE, params.txn) : null;
}

/** In 3PC somebody takes the coordinator's place. @param {Server[]} servers @param {string} coordinator */
function successor(servers, coordinator) {
  const found = servers.find(({s}) => s.election);
  return found
    ? tell('commit.successor', {node: found.id, coordinator, txn: found.s.inDoubt[0] ?? ''}, TURN, found.id)
    : null;
}

/** Who has said yes and knows no decision, while the coordinator cannot tell it. @param {Scene} scene @param {Server[]} servers @param {string} coordinator */
function doubt(scene, servers, coordinator) {
  const lost = servers.filter(({id, s}) => s.inDoubt?.length && !scene.reach(id).includes(coordinator));
  if (!lost.length) return null;
  const txn = lost[0].s.inDoubt[0];
  const nodes = lost.filter(({s}) => s.inDoubt.includes(txn)).map(({id}) => id);
  const accounts = [
    ...new Set(lost.flatMap(({s}) => Object.keys(s.locks).filter(account => s.locks[account] === txn))),
  ];
  const stuck = lost.some(({s}) => s.blocked);
  const waits = scene.lens.described.options?.termination ? 'times-out' : 'doubt'; // 3PC goes on without the coordinator
  const key = `commit.${stuck ? 'blocked' : waits}${scene.up.includes(coordinator) ? '.cut' : ''}`;
  return tell(key, {coordinator, nodes, txn, accounts}, stuck ? TROUBLE : TURN, txn);
}

/** A single no decides, though the coordinator has not heard it yet. @param {Scene} scene @param {string} coordinator */
function tellRefusal(scene, coordinator) {
  const {transactions = {}, states = {}} = scene.state(coordinator);
  const txn = Object.keys(transactions).find(name => !DECIDED.has(states[name]));
  const firstRecord = (/** @type {string} */ id) =>
    scene.state(id).log?.find((/** @type {any} */ it) => it.txn === txn);
  const node = scene.up.find(id => firstRecord(id)?.kind === 'abort');
  return txn && node && scene.up.includes(coordinator) ? ending(scene, 'commit.refused', node, txn, 'a') : null;
}

/** The first commit record of a transaction is being written, so a crash can still erase it.
 * @param {Scene} scene @param {Server[]} servers */
function saving(scene, servers) {
  for (const {id: node, s} of servers.filter(({id}) => scene.isWriting(id))) {
    const {kind, txn} = s.log?.at(-1) ?? {};
    if (kind === 'commit' && !scene.members.some(id => id !== node && knowsDecision(scene, id, txn)))
      return tellOn(endOf(txn, 'c'), tell('commit.saving', {node, txn}, WORK));
  }
  return null;
}

/** Somebody knows the outcome, and somebody whom it reaches does not. @param {Scene} scene @param {Server[]} servers @param {string} coordinator */
function telling(scene, servers, coordinator) {
  const knowing = [...servers].sort((a, b) => Number(b.id === coordinator) - Number(a.id === coordinator));
  for (const {id, s} of knowing) {
    const waits = servers.find(other => scene.talk(id, other.id) && DECIDED.has(s.states?.[other.s.inDoubt?.[0]]));
    if (!waits) continue;
    const [txn] = waits.s.inDoubt;
    const asked = scene.state(coordinator);
    const forgets =
      s.states[txn] === 'a' &&
      !asked.states?.[txn] &&
      !asked.transactions?.[txn] &&
      scene.reach(waits.id).includes(coordinator);
    if (forgets) return forgottenTransaction(scene, coordinator, txn);
    return ending(scene, s.states[txn] === 'c' ? 'commit.telling' : 'commit.undoing', id, txn, s.states[txn]);
  }
  return null;
}

const DECIDED = new Set(['c', 'a']),
  UNDECIDED = new Set(['w', 'p']);

/** That a transaction ends so is one situation, until all know it. @param {string} txn @param {string} state */
const endOf = (txn, state) => `commit ${txn} ${state}`;

/** A crashed node knows what is on its disk. @param {Scene} scene @param {string} id @param {string} txn */
function knowsDecision(scene, id, txn) {
  const {states, log = []} = scene.state(id);
  const isDecision = (/** @type {Record<string, any>} */ r) => r.txn === txn && ['commit', 'abort'].includes(r.kind);
  return DECIDED.has(states?.[txn]) || log.some(isDecision);
}

/** How many know it. @param {Scene} scene @param {string} key @param {string} node who tells it @param {string} txn @param {string} state */
function ending(scene, key, node, txn, state) {
  const have = scene.members.filter(id => knowsDecision(scene, id, txn)).length;
  return tellOn(endOf(txn, state), tell(key, {node, txn, have, of: scene.members.length}, WORK));
}

/** A coordinator that was down has no record of a transaction, and such ones are aborted.
 * @param {Scene} scene @param {string} coordinator @param {string} txn */
function forgottenTransaction(scene, coordinator, txn) {
  const participants = scene.members.filter(id => id !== coordinator);
  const have = participants.filter(id => knowsDecision(scene, id, txn)).length;
  const params = {coordinator, txn, have, of: participants.length};
  return tellOn(endOf(txn, 'a'), tell('commit.forgotten', params, WORK));
}

/** A transaction that waits for another's lock. @param {Server[]} servers */
function line(servers) {
  const server = servers.find(({s}) => s.queue?.length && Object.keys(s.locks).length);
  if (!server) return null;
  const [account, holder] = Object.entries(server.s.locks)[0];
  const next = server.s.queue[0];
  return tell('commit.line', {node: server.id, account, holder, txn: next.txn ?? next}, TURN, holder);
}

/** @param {Scene} scene @param {string} coordinator @param {string} id a participant @param {string} txn */
function isVoteLost(scene, coordinator, id, txn) {
  const isComing = Object.values(scene.view.messages).some(m => m.type === 'Vote' && m.src === id && !m.held);
  const isWaiting = scene.isWriting(id) || scene.isWriting(coordinator); // for either disk
  return scene.state(id).states?.[txn] === 'w' && !isComing && !isWaiting;
}

/** The votes as they are cast, whatever the coordinator has heard of them; in 3PC then who knows that all are for it.
 * @param {Scene} scene @param {string} coordinator */
function counting(scene, coordinator) {
  const s = scene.state(coordinator);
  const txn = Object.keys(s.transactions ?? {}).find(name => !DECIDED.has(s.states[name]));
  if (!txn || !scene.up.includes(coordinator)) return null;
  const participants = scene.members.filter(id => id !== coordinator);
  const are = (/** @type {string} */ states) =>
    participants.filter(id => states.includes(scene.state(id).states?.[txn] ?? '-')).length;
  const params = {coordinator, txn, of: participants.length};
  const silent = participants
    .filter(id => !s.transactions[txn].yes.includes(id))
    .find(id => !scene.reach(coordinator).includes(id) || isVoteLost(scene, coordinator, id, txn));
  if (are('a') || are('c')) return null;
  if (s.states[txn] === 'w' && silent) return tell('commit.silent', {coordinator, txn, node: silent}, TROUBLE, txn);
  if (s.states[txn] === 'w') return tell('commit.voting', {...params, have: are('wp')}, TURN, txn);
  return s.states[txn] === 'p' ? tell('commit.prepared', {...params, have: are('p')}, TURN, txn) : null;
}

/** The transactions and their states, by who knows most of them. @param {Server[]} servers @returns {[string, string][]} */
const latestStates = servers =>
  servers
    .map(({s}) => /** @type {[string, string][]} */ (Object.entries(s.states ?? {})))
    .reduce((best, states) => (states.length > best.length ? states : best), []);

/** The number of attempts of a request that was only redirected. */
const REDIRECTED = 2;

/** The client whose repeated request a restarted coordinator has made its first transaction, or ''.
 * @param {Scene} scene @param {string} coordinator @param {string} txn @returns {string} */
function retrying(scene, coordinator, txn) {
  if (!txn.endsWith('.1')) return '';
  const {client, serial} = scene.state(coordinator).log?.find((/** @type {any} */ r) => r.txn === txn) ?? {};
  const s = scene.view.nodes[client]?.services[scene.lens.client]?.state;
  const asked = [s, ...(s?.answers ?? [])].find(one => one?.serial === serial);
  return asked?.attempts > REDIRECTED ? client : '';
}

/** The transaction that held a participant's locks when it refused another, or ''.
 * @param {{kind: string, txn: string}[]} log @param {string} txn */
function holderAtRefusal(log, txn) {
  const at = log.findIndex(record => record.txn === txn);
  return log[at]?.kind === 'abort' && log[at - 1]?.kind === 'yes' ? log[at - 1].txn : '';
}

/** What the last transaction has come to. @param {Scene} scene @param {Server[]} servers @param {string} coordinator */
function settled(scene, servers, coordinator) {
  const [txn, state] = latestStates(servers).at(-1) ?? ['', ''];
  if (!txn) return atRest(scene, tell('commit.idle', {coordinator}, CALM));
  if (!DECIDED.has(state) || doubting(scene, txn).length) return null;
  const ended = (/** @type {any} */ r) => r.txn === txn && (r.kind === 'commit' || r.kind === 'abort');
  const unaware = scene.members.filter(id => {
    const {states, log} = scene.state(id);
    if (!scene.up.includes(id)) return !log?.some(ended);
    return state === 'c' ? states?.[txn] !== 'c' : UNDECIDED.has(states?.[txn]); // a disk that was erased knows of no commit
  });
  const limits = scene.up.length && scene.lens.limits?.(scene);
  if (limits && (state === 'a' || !unaware.length)) return limits; // who has missed a commit matters more
  if (unaware.length)
    return tell(state === 'c' ? 'commit.committed.some' : 'commit.aborted.some', {txn, nodes: unaware}, CALM, txn);
  const accounts = [
    ...new Set(servers.flatMap(({s}) => Object.entries(s.accounts ?? {}).map(([name, amount]) => `${name} ${amount}`))),
  ];
  const client = retrying(scene, coordinator, txn);
  const holder = client && state === 'a' && servers.map(({s}) => holderAtRefusal(s.log ?? [], txn)).find(Boolean);
  const key = `commit.${client ? 'retry.' : ''}${state === 'c' ? 'committed' : holder ? 'locked' : 'aborted'}`;
  const told = atRest(scene, tell(key, {txn, accounts, ...(client && {client, holder})}, CALM, txn));
  return told.params.txn ? tellOn(endOf(txn, state), told) : told;
}
