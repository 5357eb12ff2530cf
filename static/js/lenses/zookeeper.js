/** How ZooKeeper is drawn: the ensemble is ZAB's; what comes on top are znodes, clients' sessions, and what clients are told. */

import {crashLeader, cut, invitation, invitations, toOldLeader} from './invitations.js';
import {askedOfZooKeeper} from './shared/asked.js';
import {entryText} from './shared/boards/logs.js';
import {interruptProposal} from './shared/interruptions.js';
import {EVENTS, SEQUENCE_NUMBER, clipped, errorName, requestText, shortPath} from './shared/znode-requests.js';
import {zxidText} from './shared/zxids.js';
import {board} from './zab/board.js';
import {operations} from './zookeeper/board.js';
import {situation, standingOf} from './zookeeper/situations.js';
import {watchedBy, watchesInUse} from './zookeeper/watches.js';
import zab from './zab.js';

/** @type {import('../types.js').MakeLens} */
export default plain => {
  const base = zab(plain);
  return {
    ...base,
    story: (run, shipped) => shipped.zookeeper(run),
    conclusions: shipped => shipped.zookeeper,
    prediction: (experiment, shipped) => shipped.zookeeper(experiment),
    situation,
    board: (moment, followed) =>
      board(
        moment,
        followed,
        command => requestText(command?.body, moment.i18n),
        command => briefCell(command, moment.i18n),
      ),
    operations,
    answersLate: true,
    asked: askedOfZooKeeper,
    watches: (s, i18n) => (i18n ? watchWords(s, i18n) : watchesInUse(s)),
    /** Who has a lock or is the master, and whom each of the others watches until it is its turn. */
    told(s, {view, id, i18n}) {
      const {holds, ahead} = standingOf(id, watchedBy(s), view, base);
      if (holds === 'lock') return {kind: 'locks', label: '', note: i18n.t('stage.client.locks')};
      if (holds === 'master') return {kind: '', label: '', note: i18n.t('stage.client.master')};
      return ahead ? {kind: 'watches', label: ahead, note: i18n.t('stage.client.watches', {paths: ahead})} : null;
    },

    /** Whom it votes for while it looks; else how many znodes it has. */
    centre(s, i18n) {
      if (s.role === 'looking') return base.centre(s, i18n);
      if (!s.tree) return '';
      const count = s.tree.znodes;
      return i18n?.t('board.zookeeper.znodes', {count}) ?? String(count); // a custom lens may ask without a catalogue
    },
    cell: (txn, i, s) => ({...base.cell(txn, i, s), label: txnText(txn.command)}),
    lines(s, here) {
      const served = Object.values(s.clients ?? {}).filter(link => link.session).length;
      const clients = served ? [{label: here.i18n.t('note.zookeeper.clients'), value: String(served)}] : [];
      const znodes = s.tree ? [{label: 'znodes', value: String(s.tree.znodes)}] : [];
      return [...base.lines(s, here), ...znodes, ...clients].slice(0, 3);
    },

    message(m) {
      const look = base.message(m);
      if (!(m.type in TAGS)) return {...look, aside: look.small};
      const reply = m.type === 'Reply' || m.type === 'Connected';
      const ok = m.type === 'Connected' ? m.fields.session !== 0 : !failureOf(m.fields).error;
      const quiet = m.type === 'KeepAlive' || m.type === 'Alive';
      const color = m.type === 'Revalidate' ? look.color : (COLOURS[m.type] ?? 'client');
      const tag = m.type === 'Call' ? (CALLS[m.fields.operation?.op] ?? 'Q') : TAGS[m.type];
      return {...look, tag, color, reply, ok, small: quiet, aside: quiet};
    },
    messageKey(m) {
      if (m.type === 'Connect') return m.fields.session ? 'Connect.again' : 'Connect';
      if (m.type === 'Connected') return m.fields.session ? 'Connected' : 'Connected.expired';
      if (m.type === 'Reply') return failureOf(m.fields).error ? 'Reply.error' : 'Reply';
      if (m.type === 'WatchedEvent') return `WatchedEvent.${m.fields.event}`;
      if (m.type === 'Revalidate') return m.fields.valid ? 'Revalidate.valid' : 'Revalidate';
      return base.messageKey(m);
    },
    messageParams(m) {
      const f = m.fields;
      return {
        ...base.messageParams(m),
        ...f,
        zxid: zxidText(f.zxid ?? f.txn?.zxid ?? f.snapshot?.zxid ?? 0),
        lastZxid: zxidText(f.lastZxid ?? 0),
        op: operationText(carried(f)),
        session: f.session ? `0x${f.session.toString(16)}` : '0x0',
        timeout: `${Math.round((f.timeout ?? 0) / 1000)} ms`,
        result: resultText(f.result),
        error: errorName(failureOf(f).error) ?? String(failureOf(f).error),
      };
    },
    pill(m, i18n) {
      if (!(m.type in TAGS || carried(m.fields))) return base.pill.call(this, m, i18n);
      const {result, path} = m.fields;
      const said = shortResult(result);
      const key = this.messageKey(m);
      const full = `pill.zookeeper.${key === 'Reply' && said && said !== 'OK' ? 'Reply.result' : key}`;
      const short = {op: requestText(carried(m.fields), i18n), path: shortPath(path ?? ''), result: said};
      return i18n.t(full, {...this.messageParams(m), ...short});
    },

    invitations: {...invitations([create, cut, crashLeader, interruptCreate], create), oldLeader},

    weight: rule => WEIGHTS[rule] ?? base.weight(rule),
    say: (name, value, i18n) => (typeof value === 'number' && CODES.get(name)?.(value)) || base.say(name, value, i18n),
  };
};

/** The fields whose numbers stand for names. @type {Map<string, (code: number) => string|undefined>} */
const CODES = new Map([
  ['event', code => EVENTS[code]],
  ['error', errorName],
]);

/** Each watched path; with its kind, unless its data is watched. @param {import('../types.js').Fields} s @param {import('../types.js').I18n} i18n */
const watchWords = (s, i18n) =>
  watchesInUse(s).map(path => {
    const kind = ['data', 'child', 'exist'].find(one => s.watched[one]?.includes(path));
    return kind && kind !== 'data' ? i18n.t(`stage.client.watches.${kind}`, {path}) : path;
  });

/** Asked for by the client itself, which connects if it has to. Its shell stays closed once its session has ended. */
const HELLO = `ask '${JSON.stringify({
  op: 'create',
  path: '/hello-',
  data: btoa('world'),
  acl: [{perms: 31, scheme: 'world', id: 'anyone'}],
  flags: 2, // sequential
})}'`;
const create = invitation('create', 'ask', s =>
  s.client ? [`tell ${s.client} ${HELLO}${s.on}`] : 'actions.why.no-client',
);
/** A client without a session opens one first, which is a proposal too. */
const interruptCreate = interruptProposal(
  create,
  s => s.phase !== 'connecting' && s.phase !== 'waiting' && !s.requests?.length && !s.unsent?.length,
  s => (s.session && s.phase !== 'closed' ? 0 : 1),
);
const oldLeader = {
  ...toOldLeader(s => [`connect ${s.cutOff}`, HELLO].map(order => `tell ${s.client} ${order}${s.on}`)),
  isReady: (/** @type {import('../types.js').ClusterNow} */ s) => s.clients[s.client]?.server !== s.cutOff,
};

/** @type {Record<string, string>} */
const TAGS = {
  Connect: 'H',
  Connected: '',
  Call: 'Q',
  Reply: '',
  WatchedEvent: 'W',
  KeepAlive: '',
  Alive: '',
  Disconnect: 'X',
  Revalidate: 'K',
};
/** @type {Record<string, string>} */
const COLOURS = {WatchedEvent: 'discover', Disconnect: 'abort'};
/** What a client asks for. @type {Record<string, string>} */
const CALLS = {
  create: '+',
  create2: '+',
  createContainer: '+',
  createTTL: '+',
  delete: '−',
  setData: '=',
  setACL: '=',
  getData: '?',
  exists: '?',
  getChildren: '?',
  getChildren2: '?',
  getACL: '?',
  multi: 'M',
  sync: 'Y',
  closeSession: 'X',
};
/** What a transaction does. @type {Record<string, string>} */
const SIGNS = {
  create: '+',
  delete: '−',
  setData: '=',
  setACL: '=A',
  createSession: '+S',
  closeSession: '−S',
  error: '✕',
  multi: 'M',
};
/** @type {Record<string, number>} */
const WEIGHTS = {
  'takes-write': 3,
  'answers-write': 3,
  'answers-read': 3,
  'watch-fires': 4,
  'session-expires': 5,
  'session-ended': 5,
  'session-open': 3,
  'session-begins': 3,
  event: 3,
  'client-asks': 3,
  'answer-to': 3,
  says: 1,
  'program-begins': 2,
  'program-ends': 1,
  'server-alive': 0,
  'client-alive': 0,
  'not-this-connection': 0,
  'no-such-connection': 1,
};

/** What stands against a request: its error, or of a multi that of the one operation by which it failed; 0 for nothing.
 * @param {any} reply @returns {{error: any, at: number}} `at` which operation, from 0; -1 all of it */
export function failureOf({error, result}) {
  /** @type {any[]} */ const parts = result?.results ?? [];
  const at = parts.every(part => part.is === 'failed')
    ? parts.findIndex(part => part.error && part.error !== UNDONE)
    : -1;
  return {error: at < 0 ? error : parts[at].error, at};
}
/** What a multi tells of those after the culprit. */
const UNDONE = -2;

/** The operation, or the transaction's body, in a message. @param {import('../types.js').Fields} f */
const carried = f => f.operation ?? f.command?.operation ?? f.command?.body ?? f.txn?.command?.body;

/** `create /a`. @param {any} op */
function operationText(op) {
  if (!op) return '';
  const name = op.op ?? op.txn ?? '';
  if (op.operations ?? op.bodies) return `${name} (${(op.operations ?? op.bodies).length})`;
  return op.path ? `${name} ${op.path}` : name;
}

/** Returns the `short` text for the cell of a `create` whose path does not fit: only the znode's name, such as “…/lock”.
 * @param {any} command @param {import('../types.js').I18n} i18n */
function briefCell(command, i18n) {
  const [bare, txn] = [entryText(command, i18n), command?.body?.txn];
  const short = txn === 'create' ? bare.replace(/^.+\//, '…/') : bare;
  return short === bare ? {} : {short};
}

/** A transaction in a log's cell, which has room for a sign and a few letters. @param {any} command */
function txnText(command) {
  const body = command?.body;
  const sign = SIGNS[body?.txn] ?? body?.txn ?? '';
  if (!body?.path) return sign;
  const name = body.path.slice(body.path.lastIndexOf('/') + 1);
  return sign + (numberOf(name) ?? name);
}

/** What a request was answered, short. @param {any} result */
function resultText(result) {
  if (!result) return '';
  if (result.names ?? result.paths) return `[${(result.names ?? result.paths).join(', ')}]`;
  if (result.is === 'data') return text(result.data);
  return result.path ?? (result.number !== undefined ? String(result.number) : 'OK');
}

/** The same in a pill, where a list has its sequential znodes by their numbers. @param {any} result */
function shortResult(result) {
  if (result?.path) return shortPath(result.path);
  const names = result?.names?.map((/** @type {string} */ name) => numberOf(name) ?? name);
  return clipped(resultText(names ? {names} : result)).replace(/, ?#?…$/, ', …');
}

/** `#3`, of a sequential znode: that is what tells it from the others. @param {string} name */
function numberOf(name) {
  const digits = SEQUENCE_NUMBER.exec(name);
  return digits && `#${Number(digits[0])}`;
}

/** @param {string|null|{begins: string, bytes: number}} data  long data is told by how it begins */
function text(data) {
  if (data === null) return 'null';
  const bytes = Uint8Array.from(atob(typeof data === 'string' ? data : data.begins), c => c.charCodeAt(0));
  const words = new TextDecoder().decode(bytes.slice(0, 60));
  return `“${words}${bytes.length > 60 ? '…' : ''}”`;
}
