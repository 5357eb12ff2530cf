/** What the conclusions of 2PC, 3PC, TCC and sagas share. */

import {noAnswer, say} from '../../conclusions/saying.js';
import {cutOffClients} from '../../situations/telling.js';
import {coordinatorOf} from './situations.js';

/** @typedef {import('../../../figure/story/experiment.js').Experiment} Experiment */

/** The transaction that the coordinator has begun for the request, or ''. @param {Experiment} experiment @returns {string} */
export function transactionOf(experiment) {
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

/** @param {string} txn */
export const plainAbort = txn => say('commit.aborted', {txn}, '', {outcome: 'aborts'});

/** The first of these rules that was applied to a transaction. @param {Experiment} experiment @param {string} txn @param {...string} rules */
export const firstOf = (experiment, txn, ...rules) => experiment.all(...rules).find(({data}) => data.txn === txn);

/** That a request cannot reach the running coordinator, whatever else is broken; or null. @param {Experiment} experiment */
export function undelivered(experiment) {
  const {scene, request} = experiment;
  const coordinator = coordinatorOf(scene);
  if (!request || transactionOf(experiment) || !scene.up.includes(coordinator)) return null;
  const why = cutOffClients(scene, [coordinator]);
  return why?.unserved?.includes(request.client) ? [noAnswer(request), why] : null;
}

/** @param {Experiment} experiment */
export function question({request, asks, faults: [fault], setsTrap, scene, before}) {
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
