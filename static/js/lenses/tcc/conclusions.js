/** What comes of an experiment in TCC. */

import {say} from '../conclusions/saying.js';
import {compensating} from '../shared/compensation/conclusions.js';
import {firstOf, plainAbort} from '../shared/transactions/conclusions.js';

export const conclusions = compensating('tcc', 'transactions', (experiment, txn) => {
  const restarted = firstOf(experiment, txn, 'recovered-undecided');
  if (restarted) return say('tcc.undecided', {txn, coordinator: restarted.node});
  const {participant, missing} = firstOf(experiment, txn, 'one-failed', 'no-answer')?.data ?? {};
  return participant || missing ? say('tcc.cancelled', {txn, nodes: missing ?? [participant]}) : plainAbort(txn);
});
