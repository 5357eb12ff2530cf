/** The story of ZooKeeper: ZAB's elections, and what happens to a client's request and session. */

import {replication} from '../shared/leaders/replication.js';
import {majority} from '../shared/leaders/situations.js';
import {SEQUENTIAL, WRITES, shortPrefix} from '../shared/znode-requests.js';
import {zxidText} from '../shared/zxids.js';
import {cue, flying, nodesOf} from '../stories/cues.js';
import {votersOf} from '../zab/situations.js';
import {BROADCAST, elections, repairs} from '../zab/story.js';
import {heldBy, ownerOf} from './situations.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../figure/story/run.js' */

/** @param {Run} run @returns {Cue[]} */
export const story = run => [
  ...elections(run),
  ...reconnection(run),
  ...change(run),
  ...committedInTime(run),
  ...run.all('session-expires').flatMap(end => expiry(run, end)),
  ...lateReturn(run),
  ...repairs(run),
];

/** A client's session ends, and a client that watched one of its znodes hears of that.
 * @param {Run} run @param {Applied} end @returns {Cue[]} */
function expiry(run, end) {
  const session = Number(end.data.session);
  const client = ownerOf(run.before.view, run.lens.client, session);
  const now = run.sceneAt(end.time).view.nodes[client]?.services[run.lens.client].state;
  const proposals = run.wave(end, m => m.type === 'Proposal' && m.fields.txn.command.session === session);
  const {zxid, command} = proposals[0]?.fields.txn ?? {};
  /** @type {string[]} */ const paths = command?.body.paths ?? [];
  const deleted = run.all('apply').find(({data}) => paths.length && Number(data.zxid) === zxid);
  const news = run.sent.find(m => m.type === 'WatchedEvent' && paths.includes(m.fields.path));
  const notice = cue(
    news,
    'commit',
    'zookeeper.notifies',
    {client: news?.dst, server: news?.src},
    flying(news ? [news] : []),
  );
  const isAbandoned = !now || (now.session && now.session !== session); // its client is unknown, or has a new session
  if (isAbandoned) return [...cue(deleted, 'commit', 'zookeeper.abandoned', {count: paths.length}), ...notice];
  return [
    ...cue(end, 'timeout', 'zookeeper.expires', {leader: end.node, client}, flying(proposals)),
    ...cue(deleted, 'commit', 'zookeeper.deletes', {client, count: paths.length}),
    ...notice,
  ];
}

/** A client that was away learns that its session is over. @param {Run} run @returns {Cue[]} */
function lateReturn(run) {
  const [news] = run.all('session-expired');
  const isResult = run.conclusion.some(({params}) => params.client === news?.node);
  return isResult ? [] : cue(news, 'timeout', 'zookeeper.returns-late', {client: news?.node});
}

/** A server without a majority passes on a commit, which would seem to be the minority's own. @param {Run} run @returns {Cue[]} */
function committedInTime(run) {
  const voters = votersOf(run.before);
  const answer = run.all('answer-to').find(({node, time, data}) => {
    if (data.error !== 'OK' || !WRITES.has(data.request.split(' ')[0])) return false;
    const scene = run.sceneAt(time);
    const {server} = scene.view.nodes[node].services[run.lens.client].state;
    return scene.up.includes(server) && scene.reach(server, voters).length < majority(voters);
  });
  return answer
    ? cue({time: answer.time - 1}, 'commit', 'zookeeper.in-time', {zxid: zxidText(Number(answer.data.zxid))})
    : [];
}

/** A client connects again with the session that it had. Of several, the one that holds a lock is told.
 * @param {Run} run @returns {Cue[]} */
function reconnection(run) {
  const {client: service} = run.lens;
  const resumed = run.all('session-established').filter(({node, time, data}) => {
    if (!run.sceneAt(time).up.includes(data.server)) return false; // its reply has outlasted it
    return run.sceneAt(time - 1).view.nodes[node]?.services[service].state.session === Number(data.session);
  });
  const holder = resumed.find(({node, time, data}) => {
    const scene = run.sceneAt(time);
    return heldBy(node, scene.state(data.server), scene.view, service) === 'lock';
  });
  const {node: client, data} = holder ?? resumed.at(-1) ?? {};
  const clients = nodesOf(resumed).sort();
  const key = `zookeeper.reconnects${holder ? '.lock' : clients.length > 1 ? '.several' : ''}`;
  return cue(
    holder ?? resumed.at(-1),
    'repair',
    key,
    {client, clients, server: data?.server},
    {isRoutine: !holder && clients.length < 2},
  );
}

/** A change of the tree. Opening and closing a session are proposals too, but nobody has asked for those.
 * @param {Run} run @returns {Cue[]} */
function change(run) {
  const taken = run.pick(run.all('propose').filter(({data}) => data.op.includes('/')));
  if (!taken) return [];
  const [verb] = taken.data.op.split(' ');
  const fresh = run.all('client-asks').findLast(({data, time}) => time <= taken.time && data.request.startsWith(verb));
  const isAside = !fresh && run.isConcluded && !run.conclusion.some(({params}) => params.client);
  if (isAside) return []; // its request was never told, and the result is not about it
  const asked = fresh ?? queued(run, taken);
  const client = asked?.node;
  const [call] = run.wave(asked, ({type, fields}) => type === 'Call' && isFor(asked?.data.request, fields.operation));
  const key = call && call.dst !== taken.node ? 'zookeeper.forwarded' : 'zookeeper.proposes';
  const {cues} = replication(run, BROADCAST, taken, taken.data.op, votersOf(run.before), key);
  const all = [
    ...(asked && call ? calling(run, asked, call) : []),
    ...cues.map(one => ({...one, board: true, isDetail: one.isDetail && Boolean(call)})),
  ];
  return [
    ...all.map(one => ({...one, client})),
    ...(run.asked || run.conclusion.some(({params}) => params.client) ? [] : answering(run, taken)),
  ];
}

/** The answer to a change that no action's conclusion is about. @param {Run} run @param {Applied} taken @returns {Cue[]} */
function answering(run, {data: {zxid, op}}) {
  const [verb] = op.split(' ');
  const answer = run
    .all('answer-to')
    .find(({data}) => Number(data.zxid) === Number(zxid) && data.error === 'OK' && data.request.startsWith(verb));
  if (!answer || run.by(answer.node, 'client-asks', answer.time, answer.time).length) return []; // a program goes on
  const client = answer.node;
  return cue(answer, 'result', 'conclusion.zookeeper.changed', {client, request: answer.data.request}, {client});
}

/** A request that has waited for a connection counts as made when it is sent.
 * @param {Run} run @param {Applied} taken @returns {Applied|undefined} */
function queued(run, {time, data: {op: request}}) {
  const call = run.sent.findLast(m => m.type === 'Call' && m.time <= time && isFor(request, m.fields.operation));
  return call && {rule: 'client-asks', node: call.src, time: call.time, data: {request}};
}

/** Whether an operation is the one that a request describes. @param {string} request @param {import('../../types.js').Fields} operation */
const isFor = (request, {op, path = ''}) => request.startsWith(op) && request.includes(path);

/** A client's way to its server. Opening a session there teaches nothing, and shares the beat of the request. An attempt
 * at another server has its own. @param {Run} run @param {Applied} asked @param {Sent} call @returns {Cue[]} */
function calling(run, asked, call) {
  const {src: client, dst: server} = call;
  const step = stepOfLock(run, asked);
  const isOrdered = run.events.some(({kind, node, time}) => kind === 'order' && node === client && time === run.began);
  const since = isOrdered && step !== '.unlock' ? run.began : asked.time; // a session, or the lock's parent, comes first
  const first = run.sceneAt(since).view.nodes[client].services[run.lens.client].state.server;
  const connects = run.sent.filter(
    m => m.type === 'Connect' && m.src === client && m.time >= since && m.time <= call.time,
  );
  const failed = connects.filter(({dst}) => dst !== server);
  const isResumed = reconnection(run).some(
    ({params, from}) => params.client === client && from >= since && from <= call.time,
  );
  const turns = isResumed ? call : failed.length || first !== server ? connects.at(-1) : {time: since};
  const {path, flags} = call.fields.operation;
  const isNumbered = path && flags & SEQUENTIAL;
  const key = `zookeeper.asks${step || (isNumbered ? '.numbered' : '')}`;
  const words = isNumbered ? {path: shortPrefix(path)} : {request: asked.data.request};
  return [
    ...cue(failed[0], 'request', 'zookeeper.tries', {client, server: failed[0]?.dst}, flying(failed.slice(0, 1))),
    ...cue(turns ?? call, 'request', key, {client, server, ...words}, flying([call])),
  ];
}

/** The end of the sentence's key, where the recipe of a lock makes this request.
 * @param {Run} run @param {Applied} asked */
function stepOfLock(run, asked) {
  const [, verb] = asked.data.request.match(/^(create|delete) .*\/lock\/\S*-lock-/) ?? [];
  const {tasks = {}} = run.sceneAt(asked.time).view.nodes[asked.node].services[run.lens.client].state;
  if (!verb || !Object.values(tasks).some(({name}) => name === 'lock')) return '';
  return verb === 'create' ? '.lock' : '.unlock';
}
