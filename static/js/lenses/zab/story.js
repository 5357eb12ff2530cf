/** The stories of ZAB, and of ZooKeeper on top of it. */

import {endedBy} from '../../core/events.js';
import {zxidText} from './zxids.js';
import {SEQUENTIAL, WRITES, shortPrefix} from './requests.js';
import {majority} from '../shared/leaders/situations.js';
import {votersOf} from './situations.js';
import {holderOf, ownerOf} from '../zookeeper/situations.js';
import {comeback} from '../shared/leaders/comeback.js';
import {cue, flying, helpersIn, nodesOf, slotsOf} from '../stories/cues.js';
import {candidaciesOf, everyElection} from '../shared/leaders/elections.js';
import {cellsOf, lastCells, logIn} from '../shared/leaders/logs.js';
import {replication, write} from '../shared/leaders/replication.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../figure/story/run.js' */

/** @type {import('../shared/leaders/replication.js').Replication} */
export const BROADCAST = {
  takes: 'propose',
  isCopy: ({type, fields}, {zxid}) => type === 'Proposal' && fields.txn.zxid === Number(zxid),
  isConfirmation: ({type, fields}, {zxid}) => type === 'Ack' && fields.zxid === Number(zxid),
  counts: ['acknowledged', 'follower'],
  commits: 'commit',
  covers: (data, {zxid}) => data.zxid === zxid,
  copies: 'zookeeper.proposes',
  reads: {'read-locally': 'read.local'},
  confirms: (run, taken, acks) => ({key: 'zab.acks', more: {cells: loggedBy(run, taken, acks)}}),
  params: ({zxid}) => ({zxid: zxidText(Number(zxid))}),
  announces: (run, commit, params, slots) =>
    cue(commit, 'commit', 'zookeeper.commits', params, {
      ...flying(run.wave(commit, 'Commit'), helpersIn(slots)),
      slots,
      isDetail: true,
    }),
};

/** A proposal in the logs of those that acknowledge it. @param {Run} run @param {Applied} taken @param {Sent[]} acks */
function loggedBy(run, {data}, acks) {
  const isIt = (/** @type {import('../../types.js').Cell} */ {name}) => name === zxidText(Number(data.zxid));
  return acks.flatMap(({src, time}) => cellsOf(src, logIn(run.sceneAt(time), src).filter(isIt)));
}

/** @param {Run} run @returns {Cue[]} */
export const zab = run => [...elections(run), ...write(run, BROADCAST, votersOf(run.before)), ...comeback(run)];

/** @param {Run} run @returns {Cue[]} */
export const zookeeper = run => [
  ...elections(run),
  ...reconnection(run),
  ...change(run),
  ...committedInTime(run),
  ...run.all('session-expires').flatMap(end => expiry(run, end)),
  ...lateReturn(run),
  ...comeback(run),
];

/** @param {Run} run */
const elections = run => [...lastProposal(run), ...lostFollowers(run), ...everyElection(run, 'established', election)];

/** A crashed leader's proposal reaches one follower, because its other copies were dropped. It is told in place of a straggler.
 * @param {Run} run @returns {Cue[]} */
function lastProposal(run) {
  const {messages} = run.before.view;
  const copies = (/** @type {string} */ kind) =>
    run.events.flatMap(event => {
      const m = event.kind === kind && messages[endedBy(event)];
      return m && m.type === 'Proposal' && !run.sceneAt(run.began).up.includes(m.src) ? [{...m, time: event.time}] : [];
    });
  const [arrived, ...more] = copies('deliver');
  if (!arrived || more.length || !copies('drop').some(({time}) => time === run.began)) return [];
  const {src, dst: node, time, fields} = arrived;
  const zxid = zxidText(fields.txn.zxid);
  const entriesOf = (/** @type {string} */ id, /** @type {number} */ at) =>
    logIn(run.sceneAt(at), id).filter(({name}) => name === zxid);
  // It waits if it has overtaken an earlier packet.
  const logged = run.applied.find(it => it.node === node && it.time >= time && entriesOf(node, it.time).length);
  if (!logged || run.before.members.some(id => id !== src && id !== node && entriesOf(id, logged.time).length))
    return [];
  const lit = {cells: cellsOf(node, entriesOf(node, logged.time)), board: true};
  return cue(logged, 'copy', 'zab.only', {node, zxid, src: [src], cause: 'crashed'}, lit);
}

/** Why a leader steps down although a majority is in its reach. @param {Run} run @returns {Cue[]} */
function lostFollowers(run) {
  const [end] = run.all('quorum-lost');
  if (!end) return [];
  const leader = end.node;
  const [first] = run.all('leader-silent', 'learner-lost', 'quorum-lost');
  const [early, late] = [first, end].map(({time}) => run.sceneAt(time - 1));
  const voters = votersOf(late);
  const reached = late.reach(leader, voters);
  if (reached.length < majority(voters)) return [];
  const stalled = reached.filter(id => hasGap(early, id, leader) || hasGap(early, leader, id));
  if (stalled.length) return cue({time: first.time - 1}, 'timeout', 'zab.gaps', {leader, nodes: stalled});
  const nodes = reached.filter(id => id !== leader && late.state(id).leaderId !== leader);
  return nodes.length ? cue({time: end.time - 1}, 'timeout', 'zab.deserted', {leader, nodes}) : [];
}

/** Whether a server holds packets back until an earlier one comes. @param {Run['before']} scene @param {string} id @param {string} sender */
const hasGap = (scene, id, sender) => scene.state(id).links[sender]?.held.length > 0;

/** Observers look for the leader too, but have no vote. @param {Run} run @param {string} rule @param {Applied} won */
const ofVoters = (run, rule, won) =>
  candidaciesOf(run, rule, won).filter(({node}) => votersOf(run.before).includes(node));

/** Fast leader election, then the new epoch. @param {Run} run @param {Applied} won @returns {Cue[]} */
function election(run, won) {
  const {node: leader} = won,
    {epoch, quorum, of} = won.data;
  const failed = failedElection(run, won);
  const looks = ofVoters(run, 'look-for-leader', won).find(({time}) => time > (failed?.time ?? -1));
  const stepsDown = run.all('quorum-lost').some(({time}) => looks && time >= looks.time && time < won.time); // that has its own beat
  const better = comparison(run, won, looks?.time ?? 0);
  const syncs = run.by(leader, 'epoch-quorum', 0, won.time).at(-1);
  const counted = run.by(leader, 'leader-acknowledged', syncs?.time, won.time);
  const slots = slotsOf('synced', leader, quorum.length, counted, 'voter', quorum);
  const vote = flying(
    run.wave(looks, 'Notification'),
    [leader].filter(id => id !== looks?.node),
  );
  const history = {...flying(run.wave(syncs, 'NewLeader'), helpersIn(slots)), slots};
  return [
    ...cue(failed, 'votes', 'zab.in-vain', {old: failed?.data.leader}, {subject: failed?.data.quorum, board: true}),
    ...cue(
      stepsDown ? undefined : looks,
      'candidate',
      'zab.looks',
      {node: looks?.node},
      {...vote, isMinor: better.length > 0},
    ),
    ...better,
    ...absentFavourite(run, won),
    ...cue(syncs, 'sync', 'zab.syncs', {leader, epoch}, history),
    ...cue(won, 'leader', 'conclusion.elected.zab', {leader, need: quorum.length, of, era: epoch}, {slots}),
  ];
}

/** Why a server in the winner's reach has lost, although it still leads or would win the comparison.
 * @param {Run} run @param {Applied} won @returns {Cue[]} */
function absentFavourite(run, {node: leader, time}) {
  const over = run.by(leader, 'election-over', 0, time).at(-1);
  if (!over) return [];
  const scene = run.sceneAt(over.time - 1);
  const rivals = scene.reach(leader, votersOf(scene));
  const leading = rivals.find(id => scene.state(id).role === 'leading');
  const node = leading ?? rivals.find(id => lead(scene, id, leader) > 0);
  return node ? cue(over, 'votes', leading ? 'zab.absent' : 'zab.too-late', {node, leader}) : [];
}

/** Positive if one server beats the other in an election. @param {Run['before']} scene @param {string} one @param {string} other */
function lead(scene, one, other) {
  const [a, b] = [scene.state(one), scene.state(other)];
  const byId = scene.members.indexOf(one) - scene.members.indexOf(other);
  return a.currentEpoch - b.currentEpoch || a.lastProcessed - b.lastProcessed || byId;
}

/** A vote can outlive its candidate and win. The later winner has then followed a server that it does not reach.
 * @param {Run} run @param {Applied} won */
const failedElection = (run, won) =>
  ofVoters(run, 'election-over', won).findLast(
    ({node, time, data}) => node === won.node && !run.sceneAt(time).reach(node).includes(data.leader),
  );

/** A vote moves to the winner, and what has decided that: the epoch, the last zxid or the id. A voter whose history is
 * older shows more than one whose history is the same, and most if its id is higher.
 * @param {Run} run @param {Applied} won @param {number} since @returns {Cue[]} */
function comparison(run, won, since) {
  const {node: leader} = won;
  const reasonOf = (/** @type {{node: string, time: number}} */ {node, time}) => {
    const {currentEpoch, lastProcessed, vote} = run.sceneAt(time).state(node);
    if (vote.peerEpoch > currentEpoch) return '.epoch';
    if (vote.zxid <= lastProcessed) return '';
    return zxidText(vote.zxid) === `${currentEpoch}.0` ? '.start' : '.zxid'; // no write has that zxid
  };
  const voters = votersOf(run.before);
  const moves = run.sent
    .filter(m => m.type === 'Notification' && m.fields.leader === leader && m.time >= since && m.time <= won.time)
    .map(({src, time}) => ({node: src, time}))
    .filter(({node, time}) => node !== leader && voters.includes(node) && isNewVote(run, node, time, leader));
  const behind = moves.filter(reasonOf);
  const moved = behind.find(({node}) => voters.indexOf(node) > voters.indexOf(leader)) ?? behind.at(0) ?? moves.at(0);
  if (!moved) return [];
  const {node, time} = moved;
  const more = {
    ...flying(
      run.wave(moved, m => m.type === 'Notification' && m.fields.leader === leader),
      [leader],
    ),
    cells: lastCells(run.sceneAt(time), [leader, node]),
  };
  return cue(moved, 'votes', `zab.better${reasonOf(moved)}`, {node, leader}, {...more, board: true});
}

/** Whether a server that looks for a leader changes its vote to this one. @param {Run} run @param {string} node
 * @param {number} time @param {string} leader */
function isNewVote(run, node, time, leader) {
  const [was, is] = [time - 1, time].map(at => run.sceneAt(at).state(node));
  return is.role === 'looking' && is.vote?.leader === leader && was.vote?.leader !== leader;
}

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
    return holderOf(scene.state(data.server), scene.view, service) === node;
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
