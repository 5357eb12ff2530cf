/** The writes of ZooKeeper's clients. The board and the phases are ZAB's. */

import {WRITES, errorName, requestText} from '../requests.js';
import {operationsOf} from './zab-phases.js';

/** @import {Moment} from './moment.js' */
/** @import {Write} from './zab-phases.js' */

/** @param {Moment} moment */
export function operations(moment) {
  const clients = Object.entries(moment.view.nodes).filter(([, node]) => node.client && node.status === 'up');
  return operationsOf(
    moment,
    clients.flatMap(([client, node]) => {
      const s = node.services[moment.lens.client]?.state;
      return s ? [...answered(moment, client), ...open(moment, client, s)] : [];
    }),
  );
}

/** @param {Record<string, any>} s what has the session @param {number} xid @returns {Write['is']} */
const isRequest = (s, xid) => command => command.session === s.session && command.cxid === xid;

/** The first write that a client waits for. @param {Moment} moment @param {string} client @param {Record<string, any>} s
 * @returns {Write[]} */
function open(moment, client, s) {
  const asked = [...(s.requests ?? []), ...(s.unsent ?? [])].find(({operation}) => WRITES.has(operation?.op));
  if (!asked) return [];
  const isReplied = moment.flying.some(m => m.type === 'Reply' && m.dst === client && m.fields.xid === asked.xid);
  const stage = s.unsent?.includes(asked) ? 'connecting' : isReplied ? 'replied' : 'asked';
  const text = requestText(asked.operation, moment.i18n);
  return [{client, xid: asked.xid, text, is: isRequest(s, asked.xid), stage}];
}

/** The last write that a client has got an answer to. It forgets its requests, so the trace and the logs tell.
 * @param {Moment} moment @param {string} client @returns {Write[]} */
function answered(moment, client) {
  const isAnswer = (/** @type {[string, any]} */ [rule, data]) =>
    rule === 'answer-to' && WRITES.has(data.request.split(' ')[0]);
  const data = moment.events.findLast(e => e.node === client && e.why.some(isAnswer))?.why.find(isAnswer)?.[1];
  if (!data) return [];
  const zxid = Number(data.zxid);
  const {command} =
    moment.members
      .map(id => moment.state(id).log?.findLast((/** @type {any} */ txn) => txn.zxid <= zxid))
      .find(txn => txn?.zxid === zxid) ?? {};
  if (!command) return [];
  const [op, ...path] = data.request.split(' ');
  const text = requestText({op, path: path.join(' ')}, moment.i18n);
  const error =
    data.error !== 'OK' || command.body?.txn === 'error' ? (errorName(command.body?.code) ?? data.error) : '';
  return [{client, xid: command.cxid, text, is: isRequest(command, command.cxid), stage: 'answered', error}];
}
