/** The story of HDFS: edits, and the steps of a failover in the order in which they happen. */

import {cue} from '../stories/cues.js';
import {controlledBy} from './situations.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Run} from '../../figure/story/run.js' */

/** @param {Run} run @param {Cue[]} situations of which only a client's edit is told @returns {Cue[]} */
export function story(run, situations) {
  const isEdit = (/** @type {Cue} */ {params}) => run.all('edit').some(({data}) => data.txid === params.txid);
  const isFenced = run.conclusion.some(({params}) => params.old);
  return [
    ...situations.filter(isEdit),
    ...calling(run, 'transitionToStandby', 'hdfs.asks', false),
    ...calling(run, 'sshfence', 'hdfs.kills', false),
    ...calling(run, 'transitionToActive', 'hdfs.activates', true),
    ...run
      .all('exit')
      .flatMap(it => (isFenced ? [] : cue(it, 'timeout', 'conclusion.hdfs.exited', {nodes: [it.node]}))),
    ...run
      .all('active')
      .flatMap(it => cue(it, 'leader', 'conclusion.hdfs.took-over', {node: it.node, epoch: it.data.epoch})),
  ].map(one => ({...one, board: true}));
}

/** A failover controller's first such call, to its own NameNode or to the other.
 * @param {Run} run @param {string} method @param {string} key @param {boolean} isOwn */
function calling(run, method, key, isOwn) {
  const call = run.all('calls').find(({node, data}) => {
    const own = controlledBy(run.before.view, node);
    return own && data.method === method && (data.namenode === own) === isOwn;
  });
  return cue(call, 'story', key, {controller: call?.node, node: call?.data.namenode});
}
