/** What has become of each client's latest transfer in 2PC and 3PC. */

import {eachFate, sinceRequest, waitsInVain} from '../shared/fates.js';
import {outcomeIn} from './transaction.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Shelves} from '../shared/shelf-types.js' */

/** Returns the transaction of a client's latest request. A crash can take the coordinator's record of it.
 * @param {Moment} moment @param {Fields[]} records @param {string} id @param {number} serial @returns {string|undefined} */
function transactionOf(moment, records, id, serial) {
  const rules = () => sinceRequest(moment, id).flatMap(({why}) => why);
  const record = records.findLast(r => r.client === id && r.serial === serial);
  return record?.txn ?? rules().findLast(([rule, {client}]) => rule === 'begin' && client === id)?.[1].txn;
}

/** @param {Moment} moment @param {Record<string, Fields[]>} logs as the shelves show them
 * @param {Pick<Shelves, 'imbalance'|'waits'>} shown */
export function transferFates(moment, logs, {imbalance, waits = []}) {
  return eachFate(moment, (id, {serial, pending, answers}) => {
    const txn = transactionOf(moment, Object.values(logs).flat(), id, serial);
    const outcomeAt = (/** @type {string} */ node) => outcomeIn(logs[node].filter(r => r.txn === txn));
    const outcomes = new Set(moment.members.map(outcomeAt));
    const [isCommitted, isAborted] = [outcomes.has('commit'), outcomes.has('abort')];
    if (isCommitted && isAborted) {
      if (imbalance) return 'split';
      const holders = moment.members.filter(node => logs[node].some(r => r.txn === txn && r.updates?.length));
      const isUndone =
        holders.every(node => outcomeAt(node) === 'abort') && moment.up.map(outcomeAt).includes('commit');
      return isUndone && !pending && answers.at(-1)?.result === 'committed' ? 'aborted' : undefined;
    }
    if (waits.some(({from}) => from === id)) return 'blocked';
    const doubting = moment.up.filter(node => moment.state(node).inDoubt?.includes(txn));
    const isStuck = doubting.some(node => waits.some(({from}) => from === node));
    if (isStuck && waitsInVain(moment, id)) return 'in-doubt';
    if (doubting.length || !waitsInVain(moment, id)) return undefined;
    return isCommitted ? 'committed' : isAborted ? 'aborted' : undefined;
  });
}
