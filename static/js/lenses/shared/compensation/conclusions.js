/** What the conclusions of TCC and sagas share. */

import {plainAnswer, say, stuck, whatWorks} from '../../conclusions/saying.js';
import {firstOf, plainAbort, question, transactionOf, undelivered} from '../transactions/conclusions.js';
import {coordinatorOf} from '../transactions/situations.js';

/** @typedef {import('../../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../../types.js').Conclusions>} Conclusions */

/** Of more open transactions, only the oldest are told. */
const MAX_RESUMED = 3;

/** @param {string} name @param {string} table where the coordinator has the transactions that are not over
 * @param {(experiment: Experiment, txn: string) => import('../../../types.js').Sentence} failed @returns {Conclusions} */
export const compensating = (name, table, failed) => ({
  transactionOf,
  question,
  request(experiment) {
    const txn = transactionOf(experiment),
      {scene, answer} = experiment;
    const coordinator = coordinatorOf(scene);
    const isOver = !scene.state(coordinator)[table]?.[txn];
    if (!isOver && !scene.up.includes(coordinator)) return abandoned(scene, name, txn);
    if (!txn || !answer) return plainAnswer(experiment);
    if (!isOver && !scene.lens.limits?.(scene)?.isStuck) return null;
    if (answer.data.result !== 'committed')
      return [{...failed(experiment, txn), outcome: 'aborts'}, ...unfinished(scene, table, txn)];
    if (isOver) return say(`${name}.done`, {txn, of: scene.members.length - 1}, '', {outcome: 'commits'});
    return say('transfer.promised', {txn, coordinator, client: answer.node});
  },
  obstacle(experiment) {
    const why = hasLastWords(experiment.scene) ? null : stuck(experiment);
    return undelivered(experiment) ?? (why && [why, unfinished(experiment.scene, table)].flat());
  },
  fault(experiment) {
    const {scene, before} = experiment;
    const coordinator = coordinatorOf(scene);
    const recovered = experiment.all('recovered', 'recovered-undecided', 'recovered-decided')[0]?.data.txn;
    const open = before.state(coordinator)[table] ?? {};
    const txn = recovered ?? Object.keys(open)[0];
    const isAbandoned = before.up.includes(coordinator) && !scene.up.includes(coordinator);
    if (txn && isAbandoned) return abandoned(scene, name, txn);
    if (!txn || scene.lens.limits?.(scene)?.isStuck) return [whatWorks(experiment), ...unfinished(scene, table)];
    const resumed = [...new Set([txn, ...Object.keys(open)])].slice(0, MAX_RESUMED);
    if (resumed.some(one => one in scene.state(coordinator)[table])) return null;
    return resumed.map(one => {
      if (firstOf(experiment, one, 'recovered-undecided')) return failed(experiment, one);
      const isUndone = open[one]?.phase === 'cancelling' || firstOf(experiment, one, 'undone', 'cancel-all');
      return say(isUndone ? 'resumed.undone' : 'resumed.done', {txn: one, coordinator});
    });
  },
});

/** Whether messages of a stopped coordinator are still on their way. @param {Experiment['scene']} scene */
const hasLastWords = scene =>
  scene.flying.some(({src, held}) => src === coordinatorOf(scene) && !held && !scene.up.includes(src));

/** What a stopped coordinator leaves of a transaction. Its last messages can still end one of TCC.
 * @param {Experiment['scene']} scene @param {string} name @param {string} txn */
function abandoned(scene, name, txn) {
  if (hasLastWords(scene)) return null;
  const coordinator = coordinatorOf(scene);
  const rows = scene.members.filter(id => id !== coordinator).map(id => scene.state(id).fence?.[txn]);
  if (rows.some(row => !row || row === 'tried')) return say(`${name}.half-way`, {txn, coordinator}, 'restart');
  return rows.includes('committed') ? say('tcc.done', {txn, of: rows.length}) : plainAbort(txn);
}

/** A running coordinator does not give up a transaction that it has begun.
 * @param {Experiment['scene']} scene @param {string} table @param {string} [told] only those before this one count */
function unfinished(scene, table, told) {
  const coordinator = coordinatorOf(scene);
  const open = scene.up.includes(coordinator) ? Object.keys(scene.state(coordinator)[table] ?? {}) : [];
  const txn = told ? open.slice(0, Math.max(0, open.indexOf(told))).at(0) : open.at(-1);
  return txn ? [say('transfer.unfinished', {txn, coordinator}, '', {needsRepair: true})] : [];
}
