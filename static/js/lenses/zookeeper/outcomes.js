/** What comes of a ZooKeeper client's write, or of its request for the lock. */

import {bodyOf} from '../../core/events.js';
import {say} from '../conclusions/saying.js';
import {leaderOf, oldLeaderAsked} from '../shared/leaders/conclusions.js';
import {entryFates} from '../shared/leaders/entries.js';
import {majority} from '../shared/leaders/situations.js';
import {SEQUENCE_NUMBER, SEQUENTIAL, WRITES, errorName, shortPath, shortPrefix} from '../shared/znode-requests.js';
import {ZAB, conclusions as zab} from '../zab/conclusions.js';
import {ZAB_LOG} from '../zab/log.js';
import {votersOf} from '../zab/situations.js';

/** @import {Conclusions} from '../../types.js' */
/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Record<string, any>} State */
/** @typedef {(rule: string) => import('../../figure/story/experiment.js').Applied[]} Mine */

/** @param {import('../../types.js').Event} ask */
const isLock = ({why}) => why.some(([rule, data]) => rule === 'program-begins' && data.name === 'lock');
/** Whether it is the request of *Create a znode*. @param {import('../../types.js').Event} ask */
const isHello = ({why}) => why.some(([rule, data]) => rule === 'client-asks' && data.request === 'create /hello-');

/** By what the client's program says. @param {string} client @param {Mine} mine */
function locked(client, mine) {
  const said = mine('says').map(({data}) => data.text);
  if (said.some(text => text.endsWith('has the lock /lock'))) return say('zookeeper.locked', {client});
  if (said.some(text => text.includes(' waits for '))) return say('zookeeper.in-line', {client});
  const failed = mine('program-ends').find(({data}) => data.name === 'lock' && data.error);
  return failed ? say('zookeeper.failed', {client, error: failed.data.error}) : null;
}

/** A request whose connection broke has no answer, and may have taken effect all the same. @param {Experiment} experiment @param {string} client
 * @param {string} request @param {string} leaderId */
function lost(experiment, client, request, leaderId) {
  const {scene, before} = experiment;
  const {requests = [], unsent = [], session, phase} = experiment.clientIn(scene, client);
  const leader = scene.state(leaderId);
  if (requests.length || unsent.length || leader.phase !== 'broadcast') return null;
  // A new leader commits its log as a whole, and applies no rule to the single request.
  const known = Math.max(0, ...before.members.map(id => before.state(id).log?.at(-1)?.zxid ?? 0));
  const {xid = 0} = experiment.clientIn(before, client);
  const own = leader.log.find((/** @type {State} */ {command}) => command?.session === session && command.cxid > xid);
  if (!own && leader.snapshot?.zxid > known) return say('zookeeper.unknown', {client}, '', {outcome: 'unretried'});
  const isDecided = own ? own.zxid <= leader.committed : phase === 'connected';
  const isDone = Boolean(own) && own.command.body.txn !== 'error';
  return isDecided ? say('zookeeper.lost.change', {client, request, isDone}, '', {outcome: 'unretried'}) : null;
}

/** The answers without those to earlier requests, which come first. A broken connection loses the requests that were sent.
 * @param {Experiment} experiment @param {string} client @param {Mine} mine */
function laterAnswers(experiment, client, mine) {
  const {requests = [], unsent = []} = experiment.clientIn(experiment.before, client);
  const broken = Math.min(...[...mine('server-silent'), ...mine('server-hung-up')].map(({time}) => time));
  const answers = mine('answer-to');
  return answers.slice(Math.min(requests.length, answers.filter(({time}) => time < broken).length) + unsent.length);
}

/** A sequential znode is spelled as in the picture. @param {string} request @param {Experiment} experiment @param {string} client */
function spelled(request, experiment, client) {
  const {requests = [], unsent = []} = experiment.clientIn(experiment.after, client);
  const calls = [...requests, ...unsent].map(({operation}) => operation);
  const numbered = calls.find(it => it?.flags & SEQUENTIAL && request.endsWith(` ${it.path}`));
  return numbered ? `create ${shortPrefix(numbered.path)}` : request;
}

/** What has come of a write, from a button, the explorer or the shell. @param {Experiment} experiment @param {string} client
 * @param {Mine} mine @param {string} leaderId */
function written(experiment, client, mine, leaderId) {
  const {scene} = experiment;
  const writes = mine('client-asks').filter(({data}) => WRITES.has(data.request.split(' ')[0]));
  const atOnce = experiment.asks.flatMap(({why}) => why.map(([, data]) => data.request)); // a shell may send its write later
  const asked = (writes.find(({data}) => atOnce.includes(data.request)) ?? writes[0])?.data.request;
  const answer = laterAnswers(experiment, client, mine).find(({data}) => data.request === asked);
  const {typing, lines = [], shell} = experiment.clientIn(scene, client);
  const isLineOver =
    shell?.count !== experiment.clientIn(experiment.before, client).shell?.count && !typing && !lines.length;
  if (!asked) return isLineOver ? say('zookeeper.unchanged', {client}) : null;
  if (!answer)
    return mine('server-silent').length || mine('server-hung-up').length
      ? lost(experiment, client, spelled(asked, experiment, client), leaderId)
      : null;
  const {request, error, zxid} = answer.data;
  const log = scene.members.flatMap(id => scene.state(id).log ?? []);
  const body = log.find(txn => txn.zxid === Number(zxid))?.command?.body;
  if (error !== 'OK' || body?.txn === 'error')
    return say('zookeeper.refused', {request, error: errorName(body?.code) ?? error});
  const voters = votersOf(scene);
  const name = SEQUENCE_NUMBER.test(body?.path) ? shortPath(body.path) : body?.path; // as the picture spells it
  const params = {client, request, path: body?.path, name, of: voters.length, need: majority(voters)};
  return say(body?.txn === 'create' ? 'zookeeper.created' : 'zookeeper.changed', params, '', {outcome: 'majority'});
}

/** @type {Partial<Conclusions>} */
export const ofRequests = {
  ...zab,
  /** Its clients never retry, so a request's result says it all. After lost messages, that comes long before the end. */
  stake(run) {
    const hasLosses = run.events.some(e => e.kind === 'drop' && bodyOf.drop(e).reason === 'command');
    return run.asked && !hasLosses ? [] : entryFates(ZAB_LOG, run);
  },
  question(experiment) {
    const [ask] = experiment.asks;
    if (!ask || oldLeaderAsked(experiment, ZAB)) return zab.question?.(experiment) ?? null;
    if (isLock(ask)) return say('ask.lock', {client: ask.node});
    return say(isHello(ask) ? 'ask.create' : 'ask.change', {client: ask.node});
  },
  order(experiment) {
    const [ask] = experiment.asks;
    const mine = (/** @type {string} */ rule) => experiment.all(rule).filter(({node}) => node === ask.node);
    if (mine('session-expired').length) return say('zookeeper.expired', {client: ask.node}, '', {outcome: 'fails'});
    if (oldLeaderAsked(experiment, ZAB) && !mine('answer-to').length) return null; // the obstacle is the result
    return isLock(ask) ? locked(ask.node, mine) : written(experiment, ask.node, mine, leaderOf(experiment.scene, ZAB));
  },
};
