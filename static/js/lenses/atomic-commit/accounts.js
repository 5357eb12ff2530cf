/** Where the money of 2PC and 3PC is now, according to the logs of the two participants that hold A and B. */

import {outcomeIn} from './transaction.js';

/** @import {Fields} from '../../types.js' */
/** @import {Money, Note} from '../shared/boards/types.js' */
/** @import {Transaction} from './transaction.js' */
/** @typedef {ReturnType<typeof accountAt>} Ledger */
/** `unpaid` has left the other account in transfers that this one has aborted. @typedef {Ledger & {unpaid: number}} Account */

/** Returns the current balances of both accounts, with notes. They do not depend on which transfer the board shows.
 * @param {Transaction} tx @returns {Money|undefined} */
export function moneyOf(tx) {
  const {moment, participants} = tx;
  const opening = moment.lens.described.options?.balance;
  if (!participants.length || typeof opening !== 'number') return undefined;
  const {accounts, open, missing} = booksOf(tx, id => moment.state(id));
  return {
    accounts: accounts.map(({id, name, balance, isLocked}) => ({id, name, balance, isLocked})),
    notes: notesOn(tx, missing, open),
  };
}

/** Returns both `accounts`, the transfer that is still in doubt (`open`), and how much money is `missing` from their total.
 * A difference that the open transfer explains is not counted. `missing` is negative if money has been created.
 * @param {Transaction} tx @param {(id: string) => Fields} stateOf */
export function booksOf(tx, stateOf) {
  const {moment, participants} = tx;
  const opening = moment.lens.described.options?.balance;
  if (!participants.length || typeof opening !== 'number') return {accounts: [], open: undefined, missing: 0};
  const [a, b] = ['A', 'B'].map((name, i) => {
    const id = participants[i] ?? participants[0];
    return accountAt(tx, id, ledgerOf(stateOf(id), name, opening), name);
  });
  const open = openTransfer(a, b);
  /** @type {Account[]} */
  const accounts = [
    {...a, unpaid: unpaidTo(a, b)},
    {...b, unpaid: unpaidTo(b, a)},
  ];
  return {accounts, open, missing: 2 * opening - a.balance - b.balance - (open?.gap ?? 0)};
}

/** @param {Ledger} payee @param {Ledger} payer */
const unpaidTo = (payee, payer) =>
  payer.updates
    .filter(
      ({txn, before, after}) => after < before && payer.outcome(txn) === 'commit' && payee.outcome(txn) === 'abort',
    )
    .reduce((sum, {before, after}) => sum + before - after, 0);

/** A participant changes its account at the yes vote, but money moves only with the commit.
 * @param {{log?: Fields[], checkpoint?: Fields}} state @param {string} name @param {number} opening */
function ledgerOf({log = [], checkpoint}, name, opening) {
  const outcome = (/** @type {string} */ txn) => outcomeIn(log.filter(r => r.txn === txn));
  const updates = log.flatMap(({txn, updates = []}) =>
    updates.filter((/** @type {Fields} */ it) => it.account === name).map((/** @type {Fields} */ it) => ({...it, txn})),
  );
  const doubt = updates.find(({txn}) => !outcome(txn));
  const last = updates.findLast(({txn}) => outcome(txn) === 'commit');
  /** @type {number} */ const balance = last?.after ?? checkpoint?.accounts[name] ?? opening;
  return {balance, doubt, outcome, updates};
}

/** A crashed participant takes its locks again when it restarts.
 * @param {Transaction} tx @param {string} id @param {ReturnType<typeof ledgerOf>} ledger @param {string} name */
function accountAt({moment}, id, ledger, name) {
  const isCrashed = moment.view.nodes[id].status === 'crashed';
  return {id, name, ...ledger, isLocked: Boolean(isCrashed ? ledger.doubt : moment.state(id).locks?.[name])};
}

/** The transfer that is in doubt. If the other account has committed it, it explains a `gap` in the total: a positive one
 * if the payer has. @param {Ledger} a @param {Ledger} b */
function openTransfer(a, b) {
  const transfers = [a, b].flatMap(({doubt}, i) => {
    if (!doubt || doubt.after === doubt.before) return [];
    const [own, other] = i ? [b, a] : [a, b];
    const change = doubt.after - doubt.before;
    const [payer, payee] = change < 0 ? [own, other] : [other, own];
    return [{payer, payee, amount: Math.abs(change), gap: other.outcome(doubt.txn) === 'commit' ? change : 0}];
  });
  return transfers.find(({gap}) => gap) ?? transfers.at(0);
}

/** @param {Transaction} tx @param {number} missing @param {ReturnType<typeof openTransfer>} open @returns {Note[]} */
function notesOn({moment: {i18n}, isMixed}, missing, open) {
  /** @type {Note[]} */ const notes = [];
  if (missing) {
    const text = i18n.t(`board.money.${missing > 0 ? 'lost' : 'extra'}`, {amount: Math.abs(missing)});
    notes.push({text, tone: 'bad'});
  } else if (isMixed) notes.push({text: i18n.t('board.commit.step.mixed'), tone: 'bad'});
  if (open) {
    const key = open.gap > 0 ? 'owed' : open.gap < 0 ? 'owes' : 'moving';
    notes.push({text: i18n.t(`board.money.${key}`, {amount: open.amount, from: open.payer.name, to: open.payee.name})});
  }
  return notes;
}
