/** Builds the shelves (the cells drawn beside each node) for 2PC and 3PC. A shelf shows the node's state in one
 * transaction, the reason for that state, and its account's balance as coins. */

import {Scene} from '../shared/scene.js';
import {booksOf} from './accounts.js';
import {causeOfOutcome, countOf} from './causes.js';
import {transferFates} from './fates.js';
import {Transaction, outcomeIn, transactionAtStake, transactionNames} from './transaction.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Cell, Coin, Plot, Shelf, Shelves} from '../shared/shelf-types.js' */
/** @import {Account} from './accounts.js' */
/** @import {Cause} from './causes.js' */

/** An account's opening balance is drawn as this many coins. There are two accounts, so one can hold at most twice as
 * many. */
const OPENING_COINS = 5;
const MOST_COINS = 2 * OPENING_COINS;

/** The style of the cell for each state of a node. The cell's text is `shelf.commit.state.NAME` in the catalogues.
 * @type {Record<string, Pick<Cell, 'look'|'tone'|'icon'>>} */
const STATES = {
  idle: {look: 'bare', tone: 'muted'},
  undecided: {look: 'outline', tone: 'muted'},
  waiting: {look: 'outline', tone: 'muted'},
  locked: {look: 'outline', tone: 'stake', icon: 'lock'},
  precommit: {look: 'dashed', tone: 'good'},
  preabort: {look: 'dashed', tone: 'bad'},
  commit: {look: 'solid', tone: 'good'},
  abort: {look: 'outline', tone: 'bad'},
  'answers-abort': {look: 'outline', tone: 'bad'},
};

/** @param {Moment} moment @param {Plot} plot @returns {Shelves} */
export function shelves(moment, plot) {
  const tx = new Transaction(moment, followed(moment, plot), true);
  const logs = Object.fromEntries(moment.members.map(id => [id, settledLog(moment, id)]));
  const {accounts, missing} = booksOf(tx, id => ({...moment.state(id), log: logs[id]}));
  const shelfOf = (/** @type {string} */ id) => {
    const kinds = logs[id].flatMap(r => (r.txn === tx.txn ? r.kind : []));
    return id === tx.coordinator ? coordinatorShelf(tx, kinds) : participantShelf(tx, id, kinds, accounts);
  };
  const imbalance = moment.i18n.t(`board.money.${missing > 0 ? 'lost' : 'extra'}`, {amount: Math.abs(missing)});
  const shown = {
    servers: Object.fromEntries(moment.members.map(id => [id, shelfOf(id)])),
    hasLabels: true,
    ...(missing !== 0 && {imbalance: {text: imbalance}}),
    waits: [...inDoubt(tx), ...behindLocks(tx)],
  };
  return {...shown, fates: transferFates(moment, logs, shown)};
}

/** Returns the name of the transaction that the shelves show. A transaction that had ended before the latest action is not
 * shown, because it is not part of that action's story.
 * @param {Moment} moment @param {Plot} plot @returns {string} '' for none */
function followed(moment, {named, opening}) {
  if (named.txn) return named.txn;
  const txn = transactionAtStake(moment, transactionNames(moment));
  if (opening) return isSettled(new Scene(opening, moment.lens), txn) ? '' : txn;
  return moment.flying.some(({type}) => type === 'ClientRequest') && isSettled(moment, txn) ? '' : txn;
}

/** Whether all nodes that have heard of a transaction have the same outcome. @param {Scene} scene @param {string} txn */
function isSettled(scene, txn) {
  const logs = scene.members.map(id => scene.state(id).log?.filter((/** @type {Fields} */ r) => r.txn === txn) ?? []);
  const outcomes = new Set(logs.filter(records => records.length).map(outcomeIn));
  return outcomes.size === 1 && !outcomes.has('');
}

/** Returns a node's log without the record that is still being written to disk, because a crash would undo that record. A
 * coordinator that has just restarted writes without adding a record, so its log is returned whole.
 * @param {Moment} moment @param {string} id @returns {Fields[]} */
function settledLog(moment, id) {
  const {log = []} = moment.state(id);
  if (!moment.isWriting(id)) return log;
  const last = moment.events.findLast(
    ({node, kind, patch}) => node === id && (kind === 'crash' || patch.some(([field]) => field === 'log')),
  );
  return last?.kind === 'crash' ? log : log.slice(0, -1);
}

/** @param {Transaction} tx @param {string} state @param {Cause|null} [cause] @returns {Cell} */
function cellOf({moment: {i18n}}, state, cause) {
  const {key, params, ...marks} = cause ?? {};
  return {
    key: 'disk',
    text: i18n.t(`shelf.commit.state.${state}`),
    ...STATES[state],
    ...(key && {label: i18n.t(`shelf.commit.cause.${key}`, params), ...marks}),
  };
}

/** @param {string[]} kinds of a node's records of one transaction */
const outcomeOf = kinds => kinds.find(kind => kind === 'commit' || kind === 'abort');

/** @param {Transaction} tx @param {string[]} kinds of its records @returns {Shelf} */
function coordinatorShelf(tx, kinds) {
  const role = [{text: tx.moment.i18n.t('role.coordinator'), tone: /** @type {const} */ ('ink')}];
  return {
    cells: [coordinatorCell(tx, kinds)],
    role,
    hasCrown: tx.moment.view.nodes[tx.coordinator].status !== 'crashed',
  };
}

/** @param {Transaction} tx @param {string[]} kinds of its records @returns {Cell} */
function coordinatorCell(tx, kinds) {
  const {moment, coordinator, txn} = tx;
  const [outcome, of] = [outcomeOf(kinds), tx.participants.length];
  if (!txn) return cellOf(tx, 'idle');
  const acks = {have: countOf(tx, 'prepared'), of};
  if (outcome) {
    const cell = cellOf(tx, outcome, causeOfOutcome(tx, coordinator, outcome));
    const lacksAcks = outcome === 'commit' && tx.last('acks-missing') && acks.have < of;
    return lacksAcks ? {...cell, foot: moment.i18n.t('shelf.commit.cause.acks', acks)} : cell;
  }
  if (kinds.includes('precommit'))
    return cellOf(tx, 'precommit', acks.have ? {key: 'acks', params: acks} : {key: 'sent-precommit'});
  if (tx.last('no-information')) return cellOf(tx, 'answers-abort', {key: 'no-record', decides: true});
  const isCrashed = moment.view.nodes[coordinator].status === 'crashed';
  if (!isCrashed && !tx.records(coordinator).length) return cellOf(tx, 'idle', {key: 'no-record'});
  const have = countOf(tx, 'yes');
  if (have) return cellOf(tx, 'undecided', {key: 'votes', params: {have, of}});
  return cellOf(tx, 'undecided', {key: isCrashed ? 'no-commit-record' : 'asking'});
}

/** @param {Transaction} tx @param {string} id @param {string[]} kinds of its records @param {Account[]} accounts @returns {Shelf} */
function participantShelf(tx, id, kinds, accounts) {
  const {t} = tx.moment.i18n;
  const cell = participantCell(tx, id, kinds);
  const note = silenceOf(tx, id);
  const cells = [note ? {...cell, note: t(`shelf.commit.${note}`), decides: true} : cell];
  const own = accounts.filter(account => account.id === id);
  if (!own.length) return {cells, role: []};
  /** @type {Shelf['role']} */
  const role = own.flatMap(({name, balance}, i) => [
    {text: (i ? ' · ' : '') + t('board.money.account', {name}), tone: 'ink'},
    {text: ` · ${balance}`},
  ]);
  const worth = tx.moment.lens.described.options.balance / OPENING_COINS;
  return {cells, role, ...(worth > 0 && {coins: coinsOf(own[0], worth)})};
}

/** Returns `vote-missing` or `ack-missing` if the coordinator has aborted because this participant's vote or
 * acknowledgement did not arrive, and otherwise ''. @param {Transaction} tx @param {string} id */
function silenceOf(tx, id) {
  const {rule, missing = []} = tx.last('votes-missing', 'acks-missing') ?? {};
  if (!missing.includes(id) || tx.outcome(tx.coordinator) !== 'abort') return '';
  return rule === 'votes-missing' ? 'vote-missing' : 'ack-missing';
}

/** @param {Transaction} tx @param {string} id @param {string[]} kinds of its records @returns {Cell} */
function participantCell(tx, id, kinds) {
  const {locks = {}, refusing} = tx.moment.state(id);
  const [outcome, holder] = [outcomeOf(kinds), Object.values(locks)[0]];
  if (outcome) return cellOf(tx, outcome, causeOfOutcome(tx, id, outcome));
  const prepared = kinds.findLast(kind => kind === 'precommit' || kind === 'preabort');
  if (prepared) return cellOf(tx, prepared, {key: tx.moment.state(id).election ? 'took-over' : `got-${prepared}`});
  // A crashed node has no locks in its state, but takes them again when it restarts.
  const isCrashed = tx.moment.view.nodes[id].status === 'crashed';
  if (kinds.includes('yes')) return cellOf(tx, holder || isCrashed ? 'locked' : 'waiting', {key: 'yes'});
  if (holder && holder !== tx.txn) return cellOf(tx, 'locked', {key: 'earlier', decides: tx.isQueued(id)});
  return cellOf(tx, 'idle', refusing ? {key: 'refusing'} : null);
}

/** Returns the coins to draw for an account: its balance, and the money that a transfer has locked, will bring or has lost.
 * Any amount above zero gets at least one coin.
 * @param {Account} account @param {number} worth of a coin @returns {Coin[]} */
function coinsOf({balance, doubt, unpaid}, worth) {
  const count = (/** @type {number} */ amount) => (amount > 0 ? Math.max(1, Math.round(amount / worth)) : 0);
  const promised = doubt ? doubt.after - doubt.before : 0;
  const owned = count(balance + Math.min(0, promised));
  /** @type {(coin: Coin, length: number) => Coin[]} */
  const some = (coin, length) => Array(Math.min(length, OPENING_COINS)).fill(coin);
  const marked = [
    ...some('locked', count(-promised)),
    ...some('due', count(promised)),
    ...some('missing', count(unpaid)),
  ];
  const shown = marked.slice(0, MOST_COINS - Math.sign(owned));
  return [...Array(Math.min(owned, MOST_COINS - shown.length)).fill('owned'), ...shown];
}

/** Returns a waiting line to the coordinator from each participant in doubt that cannot go on without it. In 3PC only
 * blocked participants get one, because the others can time out.
 * @param {Transaction} tx @returns {NonNullable<Shelves['waits']>} */
function inDoubt({moment, coordinator, hasThreePhases}) {
  const waiting = moment.up.filter(id => {
    const s = moment.state(id);
    if (!s.inDoubt?.length || moment.isWriting(id)) return false;
    return (s.blocked || !hasThreePhases) && moment.lens.waitsFor?.(s, moment.at(id));
  });
  const words = moment.i18n.t('shelf.commit.question');
  return waiting.map((from, i) => ({from, to: coordinator, ...(i === 0 && {words})}));
}

/** Returns a waiting line from each client whose transfer is queued behind a lock to the participant that has the lock.
 * @param {Transaction} tx @returns {NonNullable<Shelves['waits']>} */
function behindLocks({moment, coordinator}) {
  const {transactions = {}} = moment.state(coordinator);
  const isOf = (/** @type {string} */ client) => (/** @type {Fields} */ work) =>
    transactions[work.txn]?.client === client;
  return moment.waiting.flatMap(({client}) => {
    const to = moment.up.find(id => moment.state(id).queue?.some(isOf(client)));
    return to ? [{from: client, to}] : [];
  });
}
