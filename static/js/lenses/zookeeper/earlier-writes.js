/** A ZooKeeper client sends a write without waiting for the one before. Each of those that were open gets its outcome told. */

import {SEQUENTIAL, WRITES, shortPath, shortPrefix} from '../shared/znode-requests.js';
import {cue} from '../stories/cues.js';

/** @import {Event as TraceEvent, Fields, View} from '../../types.js' */
/** @import {Experiment} from '../../figure/story/experiment.js' */
/** @import {Run} from '../../figure/story/run.js' */
/** @import {Cue} from '../../figure/story/types.js' */

/** Answers come in the order of their requests, and a broken connection loses all that were sent on it.
 * @param {Experiment} asked @param {Run} run @returns {Cue[]} */
export function earlierWrites(asked, run) {
  const [{node: client}] = asked.asks;
  const {requests = [], unsent = []} = asked.clientIn(asked.before, client);
  /** @type {Fields[][]} */
  const [sent, queued] = [requests, unsent].map(all =>
    all.filter((/** @type {Fields} */ it) => WRITES.has(it.operation.op)),
  );
  const applied = [
    ...asked.applied.filter(({time}) => time <= run.began),
    ...run.applied.filter(({time}) => time > run.began),
  ];
  const cues = [];
  for (const {rule, data, time} of applied.filter(({node}) => node === client)) {
    if (rule === 'session-expired') break;
    if (rule === 'session-established') sent.push(...queued.splice(0));
    if (rule === 'client-connects') cues.push(...endings(sent.splice(0), time, 'earlier.unanswered', {client}));
    if (rule === 'answer-to' && WRITES.has(data.request.split(' ')[0]))
      cues.push(...endings(sent.splice(0, 1), time, 'earlier.ended', {client, isDone: data.error === 'OK'}));
  }
  return cues.filter(({from}) => from > run.began);
}

/** A program's own writes are left out. @param {Fields[]} writes @param {number} time @param {string} key @param {Fields} params */
const endings = (writes, time, key, params) =>
  writes
    .filter(({task, operation}) => !task && operation.path)
    .map(({operation: {op, flags, path}}) => `${op} ${flags & SEQUENTIAL ? shortPrefix(path) : shortPath(path)}`)
    .flatMap(op => cue({time}, 'result', key, {...params, op}));

/** The order of each client whose shell waits for its last line's write.
 * @param {View} view @param {string} service the clients' @param {TraceEvent[]} past */
export const openShellWrites = ({nodes}, service, past) =>
  Object.keys(nodes).flatMap(id => {
    const {typing, lines = [], requests = []} = nodes[id].services[service]?.state ?? {};
    const isOpen = typing && !lines.length && WRITES.has(requests[0]?.operation.op);
    return (isOpen && past.findLast(({kind, node}) => kind === 'order' && node === id)) || [];
  });
