/** The stories of ZAB, and of ZooKeeper on top of it. */

import {majority} from '../situations/leaders.js';
import {votersOf} from '../situations/zab.js';
import {cue, flying, helpersIn, slotsOf} from './cues.js';
import {candidaciesOf, comeback, replication, write} from './leaders.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Run} from '../../figure/story/run.js' */

/** @type {import('./leaders.js').Replication} */
const BROADCAST = {
  takes: 'propose',
  isCopy: ({type, fields}, {zxid}) => type === 'Proposal' && fields.txn.zxid === Number(zxid),
  isConfirmation: ({type, fields}, {zxid}) => type === 'Ack' && fields.zxid === Number(zxid),
  counts: ['acknowledged', 'follower'],
  commits: 'commit',
  covers: (data, {zxid}) => data.zxid === zxid,
};

/** @param {Run} run @returns {Cue[]} */
export const zab = run => [...election(run), ...write(run, BROADCAST, votersOf(run.before)), ...comeback(run)];

/** @param {Run} run @returns {Cue[]} */
export const zookeeper = run => [...election(run), ...change(run), ...expiry(run), ...comeback(run)];

/** Fast leader election, then the new epoch. @param {Run} run @returns {Cue[]} */
function election(run) {
  const won = run.pick(run.all('established'));
  if (!won) return [];
  const {node: leader} = won,
    {epoch, quorum, of} = won.data;
  const [looks] = candidaciesOf(run, 'look-for-leader', won);
  const better = candidaciesOf(run, 'better-vote', won).find(
    ({data, time}) => data.leader === leader && time >= (looks?.time ?? 0),
  );
  const syncs = run.by(leader, 'epoch-quorum', 0, won.time).at(-1);
  const slots = slotsOf(
    'synced',
    leader,
    quorum.length,
    run.by(leader, 'leader-acknowledged', syncs?.time),
    'voter',
    quorum,
  );
  const vote = (/** @type {typeof better} */ by) =>
    flying(
      run.wave(by, 'Notification'),
      quorum.filter((/** @type {string} */ id) => id !== by?.node),
    );
  return [
    ...cue(looks, 'candidate', 'zab.looks', {node: looks?.node}, {...vote(looks), isMinor: Boolean(better)}),
    ...cue(better, 'votes', 'zab.better', {node: better?.node, leader}, vote(better)),
    ...cue(
      syncs,
      'sync',
      'zab.syncs',
      {leader},
      {...flying(run.wave(syncs, 'NewLeader'), helpersIn(slots)), slots, isMinor: true},
    ),
    ...cue(won, 'leader', 'conclusion.elected.zab', {leader, need: quorum.length, of, era: epoch}, {slots}),
  ];
}

/** The session of a client that has just crashed ends, and a client that watched one of its znodes hears of that.
 * @param {Run} run @returns {Cue[]} */
function expiry(run) {
  const client = run.events.find(({kind, service}) => kind === 'crash' && service === run.lens.client)?.node ?? '';
  const session = run.before.view.nodes[client]?.services[run.lens.client].state.session;
  const end = run.all('session-expires').find(({data}) => Number(data.session) === session);
  if (!end) return [];
  const proposals = run.wave(end, m => m.type === 'Proposal' && m.fields.txn.command.session === session);
  const {zxid, command} = proposals[0]?.fields.txn ?? {};
  /** @type {string[]} */ const paths = command?.body.paths ?? [];
  const deleted = run.all('apply').find(({data}) => paths.length && Number(data.zxid) === zxid);
  const news = run.sent.find(m => m.type === 'WatchedEvent' && paths.includes(m.fields.path));
  return [
    ...cue(end, 'timeout', 'zookeeper.expires', {leader: end.node, client}, flying(proposals)),
    ...cue(deleted, 'commit', 'zookeeper.deletes', {client, count: paths.length}),
    ...cue(news, 'commit', 'zookeeper.notifies', {client: news?.dst, server: news?.src}, flying(news ? [news] : [])),
  ];
}

/** A change of the tree. Opening and closing a session are proposals too, but nobody has asked for those.
 * @param {Run} run @returns {Cue[]} */
function change(run) {
  const taken = run.pick(run.all('propose').filter(({data}) => data.op.includes('/')));
  if (!taken) return [];
  const [verb] = taken.data.op.split(' ');
  const asked = run.all('client-asks').findLast(({data, time}) => time <= taken.time && data.request.startsWith(verb));
  const client = asked?.node;
  const [call] = run.wave(asked, 'Call');
  const connect = run.sent.find(m => m.type === 'Connect' && m.src === client && m.time === run.began);
  const voters = votersOf(run.before);
  const key = call && call.dst !== taken.node ? 'zookeeper.forwarded' : 'zookeeper.proposes';
  const {cues, commit, slots} = replication(run, BROADCAST, taken, taken.data.op, voters, key);
  const counts = {leader: taken.node, need: majority(voters), of: voters.length};
  const commits = cue(commit, 'commit', 'zookeeper.commits', counts, {
    ...flying(run.wave(commit, 'Commit'), [call?.dst]),
    slots,
  });
  return [
    ...cue(connect, 'request', 'zookeeper.connects', {client, server: connect?.dst}, flying(connect ? [connect] : [])),
    ...cue(
      call,
      'request',
      `zookeeper.asks${stepOfLock(run, asked)}`,
      {client, server: call?.dst, request: asked?.data.request},
      flying(call ? [call] : []),
    ),
    ...[...cues.filter(({isMinor}) => !(isMinor && connect && commit)), ...commits].map(one => ({...one, board: true})),
  ].map(one => ({...one, client}));
}

/** The end of the sentence's key, where the recipe of a lock makes this request.
 * @param {Run} run @param {import('../../figure/story/run.js').Applied|undefined} asked */
function stepOfLock(run, asked) {
  const [, verb] = asked?.data.request.match(/^(create|delete) .*\/lock\/\S*-lock-/) ?? [];
  const {tasks = {}} = (asked && run.sceneAt(asked.time).view.nodes[asked.node].services[run.lens.client].state) ?? {};
  if (!verb || !Object.values(tasks).some(({name}) => name === 'lock')) return '';
  return verb === 'create' ? '.lock' : '.unlock';
}
