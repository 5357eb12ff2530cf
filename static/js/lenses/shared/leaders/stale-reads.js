/** Finds reads that have missed a write which was confirmed before they began. */

/** @import {Fields} from '../../../types.js' */
/** @import {Moment} from '../boards/moment.js' */

/** Returns the clients' requests for a key, with the events at which each was made and answered.
 * @param {Moment} moment @param {string} key */
function historyOf({events}, key) {
  /** @type {Map<string, Fields>} */ const requests = new Map();
  for (const {seq, node, why} of events)
    for (const [rule, {op}] of why) {
      if (op?.key !== key || (rule !== 'issue' && rule !== 'answered')) continue;
      const name = `${node} ${op.serial}`;
      const known = requests.get(name) ?? {...op, made: 0, answered: Infinity};
      requests.set(name, {...known, [rule === 'issue' ? 'made' : 'answered']: seq});
    }
  return [...requests.values()];
}

/** Whether every write that could have given a read its result was over before a later, confirmed write began.
 * @param {Moment} moment @param {string} id @param {Fields} answer */
function isStaleValue(moment, id, {key, serial, result = null}) {
  const history = historyOf(moment, key);
  const began = history.find(it => it.client === id && it.serial === serial)?.made ?? 0;
  const writes = history.filter(({op}) => op !== 'get');
  const sources = writes.filter(({op, value}) => op === 'add' || (op === 'put' ? value : null) === result);
  return writes.some(it => it.answered < began && sources.every(({answered}) => answered < it.made));
}

/** Whether ZooKeeper has answered a client's latest request, a read, as of an older zxid than a confirmed write to its znode.
 * @param {Moment} moment @param {string} id */
function isStaleZnode({events}, id) {
  const rules = events.flatMap(({node, why}) =>
    why.map(([rule, data]) => /** @type {Fields} */ ({...data, rule, node})),
  );
  const began = rules.findLastIndex(({rule, node}) => rule === 'client-asks' && node === id);
  const [, path] = /^getData (.+)$/.exec(rules[began]?.request) ?? [];
  const answers = (/** @type {Fields[]} */ some, /** @type {string[]} */ ...ops) =>
    some.filter(({rule, request}) => rule === 'answer-to' && ops.some(op => request === `${op} ${path}`));
  const read = path && answers(rules.slice(began), 'getData').findLast(({node}) => node === id);
  const writes = read ? answers(rules.slice(0, began), 'create', 'setData', 'delete') : [];
  return writes.some(({error, zxid}) => error === 'OK' && read && Number(zxid) > Number(read.zxid));
}

/** Whether a client's latest request is a stale read. @param {Moment} moment @param {string} id @param {Fields} s its state */
export function hasReadStale(moment, id, {session, pending, answers}) {
  if (session) return isStaleZnode(moment, id);
  const answer = answers?.at(-1);
  return !pending && answer?.op === 'get' && isStaleValue(moment, id, answer);
}
