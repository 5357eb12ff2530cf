/** What comes of an experiment with a saga. */

import {say} from '../conclusions/saying.js';
import {compensating} from '../shared/compensation/conclusions.js';
import {firstOf, plainAbort} from '../shared/transactions/conclusions.js';

export const conclusions = compensating('saga', 'sagas', (experiment, txn) => {
  const failed = firstOf(experiment, txn, 'failed')?.data;
  if (!failed) return plainAbort(txn);
  return say(failed.number > 1 ? 'saga.undone' : 'saga.refused', {...failed, node: failed.participant});
});
