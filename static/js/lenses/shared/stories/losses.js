/** What follows when a visitor has lost a message: its sender sends it again, or in ZAB its connection stalls. */

import {cue, flying, isEqual} from '../../stories/cues.js';

/** @import {Message} from '../../../types.js' */
/** @import {Cue} from '../../../figure/story/types.js' */
/** @import {Run, Sent} from '../../../figure/story/run.js' */

/** A sentence's parameter that reads as a message's pill. @param {{id: number, type: string}} message */
export const wordsOf = ({id, type}) => ({wordsOf: id, type});

/** A client's own retry has its sentence already. @param {Run} run from the loss on @param {Message[]} lost @returns {Cue[]} */
export function afterLosses(run, lost) {
  const ofServers = lost.filter(({src}) => run.before.members.includes(src));
  const news = ofServers.filter(m => !run.lens.message(m).small);
  return [...resending(run, news), ...stalling(run, ofServers)];
}

/** Whether a delivery gives its receiver what a lost message of the same broadcast had for another. A Raft follower that lags
 * is sent other entries, or rejects them. @param {Message} message @param {import('../../../types.js').Event} delivery @param {Message} lost */
export const bringsSame = ({fields: {entries}}, {why}, lost) =>
  isEqual(entries, lost.fields.entries) && (!entries?.length || why.some(([rule]) => rule === 'append-stored'));

/** Raft repeats the entries with a newer commit index. @param {Sent} m @param {Message} lost */
const repeats = (m, {src, dst, type, fields}) =>
  m.src === src &&
  m.dst === dst &&
  m.type === type &&
  (fields.entries?.length ? isEqual(m.fields.entries[0], fields.entries[0]) : isEqual(m.fields, fields));

/** @param {Run} run @param {Message[]} lost */
function resending(run, lost) {
  const isDelivered = (/** @type {Sent} */ {src, dst, time}) =>
    run.sceneAt(time).view.nodes[dst]?.status === 'up' && !run.sceneAt(time).cut.has(`${src} ${dst}`);
  const again = run.sent.filter(m => lost.some(it => repeats(m, it)) && isDelivered(m));
  if (!again.length) return [];
  const [first] = again;
  const wave = again.filter(({src, time, type}) => src === first.src && time === first.time && type === first.type);
  const params = {sender: first.src, nodes: wave.map(({dst}) => dst), message: wordsOf(first)};
  return cue(first, 'story', 'resent', params, {...flying(wave), board: true});
}

/** @param {Run} run @param {Message[]} lost */
function stalling(run, lost) {
  const early = run
    .all('packet-early')
    .filter(({data, time}) => run.sceneAt(time).up.includes(data.sender))
    .find(({node, data}) =>
      lost.some(m => m.dst === node && m.src === data.sender && m.fields.number === data.missing),
    );
  return cue(early, 'story', 'stalls', {node: early?.node, sender: early?.data.sender});
}
