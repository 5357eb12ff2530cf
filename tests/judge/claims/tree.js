/**
 * What the sentences under the tree of znodes claim. They are checked against messages, rules and servers' states, and not
 * against the tree's own model.
 */

import {dataText, shortPath} from '../../../static/js/figure/tree/spelling.js';
import {beginningOf} from '../../../static/js/figure/tree/znodes.js';
import {majority} from '../picture.js';
import {voters} from './leaders.js';

const parentOf = path => path.slice(0, path.lastIndexOf('/')) || '/';
const serving = pic => pic.running.filter(({s}) => s.phase === 'broadcast');
const isAt = (p, path = '') => shortPath(path) === p.path;
const each = (claim, holds) => (p, pic, past) => ({[claim]: p.who.every(id => holds(id, p, pic, past))});
const has = status => each(`each is ${status}`, (id, _, pic) => pic.view.nodes[id].status === status);

/** The transactions that some server has executed, as far back as its log goes. */
const committed = pic => pic.all.flatMap(({s}) => s.log.filter(it => it.zxid <= s.lastProcessed).map(it => it.command));
const hasHadOneOf = (id, sessions, pic, past) =>
  sessions.includes(pic.asks(id).session) ||
  past.hasBeen(id, () => true) === false || // it has been silent for as long as the judge remembers
  pic.servers.some(server => past.hasBeen(server, s => sessions.includes(s.clients?.[id]?.session)));

const wrote = isIt =>
  each('its write is committed', (id, p, pic, past) => {
    const sessions = committed(pic).flatMap(it => (isIt(it.body, p, it) ? it.session : []));
    return sessions.length > 0 && hasHadOneOf(id, sessions, pic, past);
  });
const ended = isAsked =>
  wrote((body, p, {cxid}) => body.txn === 'closeSession' && Boolean(cxid) === isAsked && body.paths.length === p.count);
const deleted = wrote((body, p) => body.txn === 'delete' && isAt(p, body.path));

/** A client has sent such a request, and a server has answered it so. */
const exchanged = (isRequest, isReply = ({error}) => !error) =>
  each('it has asked, and was answered', (id, p, pic, past) =>
    past.sent(
      ({src, type, fields: {xid, operation}}) =>
        src === id &&
        type === 'Call' &&
        isRequest(operation, p, id, past) &&
        past.sent(m => m.dst === id && m.fields.xid === xid && m.src === (p.server ?? m.src) && isReply(m.fields, p, pic)),
    ),
  );
const asks = (name, more = () => true) => (it, p, ...rest) => name.test(it.op) && isAt(p, it.path) && more(it, p, ...rest);
const watching = name => asks(name, it => it.watch);
const wasNotified = (id, p, past, event) =>
  past.sent(m => m.type === 'WatchedEvent' && m.dst === id && isAt(p, m.fields.path) && m.fields.event === (event ?? m.fields.event));
const notified = event => each('it is sent that event', (id, p, _, past) => wasNotified(id, p, past, event));
const andNotified = claims => (p, pic, past, beat) => ({
  ...claims(p, pic, past, beat),
  'each was sent an event': p.notified.every(id => past.sent(m => m.type === 'WatchedEvent' && m.dst === id)),
});

/** The latest list of children that a client has got, by number, and the place of its own znode in it. */
function lineOf(id, pic, past) {
  let names = [];
  past.sent(m => void (names = (m.dst === id && m.fields.result?.names) || names));
  const line = names.toSorted((a, b) => a.slice(-10) - b.slice(-10));
  const {session} = pic.asks(id);
  const isOwn = name =>
    name.startsWith(session.toString(16)) || committed(pic).some(({body}) => body.owner === session && body.path.endsWith(name));
  return {line, place: line.findIndex(isOwn)};
}
const says = (id, past, words) => past.applied('says').some(({node, text}) => node === id && text.includes(words));
const wins = words =>
  each('it is first, and says so', (id, _, pic, past) => says(id, past, words) && lineOf(id, pic, past).place === 0);

const silent = status => (p, pic, past) => ({
  ...has(status)(p, pic),
  'it had a session': past.before().asks(p.who[0]).session > 0 || past.hasBeen(p.who[0], () => true),
});
const gone = (_, __, past) => ({'a client has hung up': past.applied('client-hangs-up').length > 0});
const stopped = (_, pic) => ({'no server serves': !serving(pic).length});

const CLAIMS = {
  rest: () => ({}),
  'rest.own': () => ({}),
  created: wrote((body, p) => body.txn === 'create' && isAt(p, body.path) && !body.owner),
  'created.ephemeral': wrote((body, p, {session}) => isAt(p, body.path) && body.owner === session),
  queued: wrote((body, p, {session}) => body.owner === session && /\d{10}$/.test(body.path) && isAt(p, parentOf(body.path))),
  set: wrote((body, p) => body.txn === 'setData' && isAt(p, body.path) && body.version === p.number),
  deleted,
  left: deleted,
  released: deleted,
  swept: (p, _, past) => ({'the leader has swept it': past.applied('container-over').some(it => isAt(p, it.path))}),
  acl: wrote((body, p) => body.txn === 'setACL' && isAt(p, body.path)),
  multi: wrote((body, p) => body.txn === 'multi' && (!body.bodies || body.bodies.filter(it => it.txn !== 'check').length === p.count)),
  'refused.multi': wrote(body => body.txn === 'error' && body.codes?.length > 0),
  closed: ended(true),
  'closed.empty': ended(true),
  expired: ended(false),
  'expired.empty': ended(false),
  'expired.former': ended(false),
  'expired.unknown': ended(false),
  'expired.several': (_, pic) => ({'several have expired': new Set(committed(pic).flatMap(it => (it.body.txn === 'closeSession' && !it.cxid ? it.session : []))).size > 1}),
  'expired.notified': andNotified(ended(false)),
  'closed.notified': andNotified(ended(true)),
  'deleted.notified': andNotified(deleted),
  'notified.created': notified(1),
  'notified.anew': each('it is sent both events', (id, p, _, past) => wasNotified(id, p, past, 2) && wasNotified(id, p, past, 1)),
  'notified.deleted': notified(2),
  'notified.gone': notified(2),
  'notified.data': notified(3),
  'notified.children': notified(4),
  'notified.herd': notified(4),
  'notified.lost': each('it is sent over a cut link', (id, p, pic, past) =>
    past.sent(m => m.type === 'WatchedEvent' && m.dst === id && isAt(p, m.fields.path) && !pic.near(id, [m.src]).length),
  ),
  'notified.stays': notified(),
  'watches.data': exchanged(watching(/^(getData|exists)/)),
  'watches.value': exchanged(watching(/^getData/), ({result}, p) => Boolean(result?.data) && dataText(beginningOf(result.data)) === p.text),
  'watches.stale': exchanged(watching(/^(getData|exists)/), ({zxid}, _, pic) => committed(pic).some(it => it.zxid > zxid)),
  'watches.child': exchanged(watching(/^getChildren/)),
  'watches.absent': exchanged(watching(/^exists/), ({error}) => error === -101),
  'watches.again': exchanged(asks(/./, (it, p, id, past) => it.watch && wasNotified(id, p, past))),
  'watches.before': each('it watches the one before its own', (id, _, pic, past) => {
    const {line, place} = lineOf(id, pic, past);
    return past.sent(({src, fields: {operation: it}}) => src === id && it?.watch && it.path.endsWith(line[place - 1]));
  }),
  'watches.persistent': exchanged(asks(/^addWatch/, it => it.mode === 0)),
  'watches.recursive': exchanged(asks(/^addWatch/, it => it.mode === 1)),
  unwatched: exchanged(asks(/^removeWatches/)),
  read: exchanged(asks(/^(get|exists|check)/)),
  listed: exchanged(asks(/^getChildren/), ({result}, p) => result?.names?.length === p.count),
  synced: exchanged(asks(/^sync/)),
  authenticated: each('its server has taken a credential', (id, _, __, past) => past.applied('authenticated').some(it => it.client === id)),
  stale: exchanged(asks(/^(get|exists)/), ({zxid}, _, pic) => committed(pic).some(it => it.zxid > zxid)),
  refused: exchanged(asks(/./), ({error}) => error < 0),
  'refused.version': exchanged(asks(/./, (it, p) => it.version === p.number), ({error}) => error === -103),
  first: each('its number is the lowest', (id, _, pic, past) => lineOf(id, pic, past).place === 0),
  'first.notified': each('it was notified, and is first', (id, _, pic, past) =>
    past.sent(m => m.type === 'WatchedEvent' && m.dst === id) && lineOf(id, pic, past).place === 0,
  ),
  lock: wins('has the lock'),
  master: wins('is the master'),
  'lock.plain': each('it says so', (id, _, __, past) => says(id, past, 'lock /')),
  'barrier.entered': each('it says so', (id, _, __, past) => says(id, past, ' works')),
  'barrier.ghost': (p, pic, past) => ({
    ...CLAIMS['barrier.entered'](p, pic, past),
    ...has('crashed')({who: p.ghosts}, pic),
    'a member has listed their znodes': p.ghosts.every(id => past.sent(m => m.fields.result?.names?.includes(id))),
  }),
  inactive: each('it runs only a shell', (id, _, pic) => pic.runs(id) && Object.values(pic.asks(id).tasks).every(it => it.name === 'zk')),
  'barrier.left': each('it says so', (id, _, __, past) => says(id, past, ' leaves with')),
  'silent.crashed': silent('crashed'),
  'silent.crashed.empty': silent('crashed'),
  'silent.paused': silent('paused'),
  'silent.paused.empty': silent('paused'),
  'silent.gone': gone,
  'silent.gone.empty': gone,
  fails: each('its program has failed', (id, _, __, past) => past.applied('program-ends').some(it => it.node === id && it.error)),
  learns: each('it has heard so', (id, _, __, past) => past.applied('session-expired').some(it => it.node === id)),
  'lost.watch': each('its connection broke with such a read open', (id, _, __, past) =>
    past.applied('server-silent', 'server-hung-up').some(({node}) => node === id) && past.sent(m => m.src === id && m.fields.operation?.watch),
  ),
  'lost.unsent': each('it has heard of its expiry, and does not send it', (id, p, pic, past) =>
    past.applied('session-expired').some(it => it.node === id) && !past.sent(m => m.src === id && m.sent >= pic.view.time && isAt(p, m.fields.operation?.path)),
  ),
  'lost.dropped': each('a write that it has sent is not committed', (id, p, pic, past) =>
    past.sent(({src, fields: {xid, operation}}) => src === id && isAt(p, operation?.path) && !committed(pic).some(it => it.session === pic.asks(id).session && it.cxid === xid)),
  ),
  lost: each('its connection broke with a request open', (id, _, __, past) =>
    past.applied('server-silent', 'server-hung-up').some(({node, time}) => {
      const isAnswered = call => past.applied('answer-to').some(it => it.node === id && it.time > call.sent && it.time < time && it.request.startsWith(call.fields.operation.op));
      return node === id && past.sent(m => m.src === id && m.type === 'Call' && m.sent <= time && !isAnswered(m));
    }),
  ),
  opened: each('it has a session, and has closed another', (id, _, pic) => {
    const {session} = pic.asks(id);
    return session > 0 && committed(pic).some(it => it.body.txn === 'closeSession' && it.cxid && it.session !== session);
  }),
  moved: each('it has gone on there', (id, p, _, past) =>
    past.applied('session-goes-on').some(it => it.client === id && p.servers.includes(it.node)),
  ),
  asks: each('it is no server', (id, _, pic) => !pic.servers.includes(id)),
  crashed: has('crashed'),
  straggler: has('crashed'),
  paused: has('paused'),
  back: has('up'),
  restarted: each('it has no session', (id, _, pic) => pic.runs(id) && !pic.asks(id).session),
  'cut.leader': each('it leads too few', (id, _, pic, past) => (pic.state(id).role === 'leading' || past.hasBeen(id, s => s.role === 'leading')) && pic.near(id, voters(pic)).length < majority(voters(pic).length)),
  'cut.client': each('it reaches no server', (id, _, pic) => !pic.near(id, pic.members).length),
  cut: (_, pic) => ({'a link is cut': pic.cut.size > 0}),
  healed: (_, pic) => ({'no link is cut': !pic.cut.size}),
  stopped,
  stuck: (p, pic) => ({...stopped(p, pic), 'no majority can talk': pic.most(voters(pic)) < majority(voters(pic).length)}),
  waits: (p, pic) => ({
    ...CLAIMS.stuck(p, pic),
    'each has something to send': p.who.every(id => pic.asks(id).unsent.length + pic.asks(id).queue.length > 0),
  }),
  'waits.cut': each('it reaches no server that has a majority', (id, _, pic) =>
    pic.near(id, pic.members).every(server => pic.near(server, voters(pic)).length < majority(voters(pic).length)),
  ),
  elected: each('it leads', (id, _, pic) => serving(pic).some(it => it.id === id && it.s.role === 'leading')),
  'elected.commits': (p, pic, past) => ({
    ...CLAIMS.elected(p, pic, past),
    'it has committed a proposal of an earlier epoch': p.who.map(id => pic.state(id)).every(s => s.log.some(({zxid}) => zxid < s.currentEpoch * 2 ** 32 && zxid <= s.lastProcessed)),
  }),
  joining: each('it runs, and only others serve', (id, _, pic) => pic.runs(id) && serving(pic).length > 0 && serving(pic).every(it => it.id !== id)),
  serving: (p, pic) => ({
    'so many serve': serving(pic).length === p.count && pic.servers.length === p.of,
    'one of them leads': serving(pic).some(({s}) => s.role === 'leading'),
  }),
};

export const TREE = Object.fromEntries(Object.entries(CLAIMS).map(([key, claims]) => [`tree.${key}`, claims]));
