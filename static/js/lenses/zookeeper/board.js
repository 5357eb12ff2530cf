/** The writes and reads of ZooKeeper's clients. The board and the phases of a write are ZAB's. */

import {bodyOf, sends} from '../../core/events.js';
import {WRITES, errorName, requestText} from '../shared/znode-requests.js';
import {operationsOf} from '../zab/phases.js';

/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Operation} from '../shared/boards/types.js' */
/** @import {Write} from '../zab/phases.js' */

/** What a server answers without asking the leader. */
const READS = new Set(['getData', 'getChildren', 'getChildren2', 'exists', 'getACL']);

/** @param {Moment} moment */
export function operations(moment) {
  const clients = Object.entries(moment.view.nodes).filter(([, node]) => node.client && node.status === 'up');
  const states = clients.flatMap(([client, node]) => {
    const s = node.services[moment.lens.client]?.state;
    return s ? [{client, s}] : [];
  });
  const writes = states.flatMap(({client, s}) => [...answered(moment, client), ...open(moment, client, s)]);
  const reads = states.flatMap(({client, s}) => openRead(moment, client, s));
  return [...operationsOf(moment, writes), ...lastRead(moment), ...reads];
}

/** @param {Moment} moment @param {{client: string, xid: number, operation: any, server: string, at: number, error?: string}} read
 * @returns {Operation} */
function readOf({i18n}, {client, xid, operation, server, at, error}) {
  const steps = [
    i18n.t(server ? 'board.zookeeper.read.asks' : 'board.zab.write.session', {client, server}),
    i18n.t('board.zookeeper.read.own'),
    i18n.t(error ? 'board.zab.write.refused' : 'board.zab.write.answered', {error}),
  ];
  return {key: `${client} ${xid}`, title: requestText(operation, i18n), steps, at, failed: !!error, client, about: {}};
}

/** What a client waits for first, if that is a read. @param {Moment} moment @param {string} client @param {Record<string, any>} s */
function openRead(moment, client, s) {
  const [asked] = [...(s.requests ?? []), ...(s.unsent ?? [])];
  if (!READS.has(asked?.operation?.op)) return [];
  const isReplied = moment.flying.some(m => m.type === 'Reply' && m.dst === client && m.fields.xid === asked.xid);
  return [readOf(moment, {...asked, client, server: s.requests?.length ? s.server : '', at: Number(isReplied)})];
}

/** The latest answer to any client, if it is to a read and no leader has been elected since. @param {Moment} moment */
function lastRead(moment) {
  const {events} = moment;
  const last = events.findLast(e => e.why.some(([rule]) => rule === 'answer-to' || rule === 'established'));
  const reply = last?.kind === 'deliver' && events.findLast(e => e.seq === bodyOf.deliver(last).id);
  if (!reply || !sends(reply, 'Reply')) return [];
  const {xid, error} = bodyOf.send(reply).fields;
  const call = events.findLast(e => e.node === last.node && sends(e, 'Call') && bodyOf.send(e).fields.xid === xid);
  const operation = call && bodyOf.send(call).fields.operation;
  if (!READS.has(operation?.op)) return [];
  const name = error ? (errorName(error) ?? String(error)) : '';
  return [readOf(moment, {client: last.node, xid, operation, server: reply.node, at: 3, error: name})];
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
  const text = requestText(
    {op, path: command.body?.txn === 'create' ? command.body.path : path.join(' ')},
    moment.i18n,
  );
  const error =
    data.error !== 'OK' || command.body?.txn === 'error' ? (errorName(command.body?.code) ?? data.error) : '';
  return [{client, xid: command.cxid, text, is: isRequest(command, command.cxid), stage: 'answered', error}];
}
