/** What comes of an experiment in Paxos, PBFT, among generals and miners, in HDFS, mutual exclusion and snapshots. */

import {leaders} from '../../../core/leaders.js';
import {lackOf, outOfSync, reachesJournals} from '../../hdfs/situations.js';
import {majority} from '../leaders/situations.js';
import {lostPermission} from '../../ricart-agrawala/situations.js';
import {acceptorsOf, compare, decreeOf, isOutbid, isSameBallot, latestIn, limits} from '../../paxos/situations.js';
import {tooManyFaults} from '../../pbft/situations.js';
import {situationOf, situationsOf} from '../scene.js';
import {TURN} from '../../situations/telling.js';
import {isNewInstance, isOfEarlierInstance} from '../../paxos/story.js';
import {
  noAnswer,
  plainAnswer,
  present,
  say,
  saysStuck,
  standingRules,
  stuck,
  whatWorks,
  whatWorksAndLags,
} from '../../conclusions/saying.js';
import {stranded} from '../../paxos/stall.js';

/** @typedef {import('../../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../../types.js').Conclusions>} Conclusions */
/** @typedef {import('../../../types.js').Fields} Fields */

/** The most urgent situation with this topic, or null. @param {Experiment['scene']} scene @param {string} topic */
const situationOn = ({view, lens}, topic) => situationsOf(view, lens).find(it => it.topic === topic) ?? null;

/** Whether the proposers that were told to propose have begun a new instance. @param {Experiment} experiment */
const isNew = ({asks: [{why}], before}) => isNewInstance(before, why.find(([rule]) => rule === 'prepare')?.[1].ballot);

/** A duel after a choice is about the next decree, and must say so. @param {Experiment} experiment */
const duelOf = experiment => (isNew(experiment) ? 'duel.next' : 'duel');

/** Who was told to propose what. @param {Experiment} experiment */
function rivalsIn({asks, after}) {
  const [first, second] = asks.map(({node}) => node);
  return {first, wanted: after.state(first).wanted, second, other: after.state(second).wanted};
}

/** Whether either of two proposers could have won: both reach a majority, and no value was there before. @param {Experiment} experiment */
function isRace({asks, after}) {
  const acceptors = acceptorsOf(after);
  const isFree = latestIn(after).acceptors.every(({s}) => !s.accepted) && !after.view.network.rules.length;
  return isFree && asks.every(({node}) => after.reach(node, acceptors).length >= majority(acceptors));
}

/** What is left of a proposal whose only proposer has crashed, once its messages have arrived.
 * @param {Experiment} experiment @param {string} node */
function orphaned({scene}, node) {
  const isInFlight = Object.values(scene.view.messages).some(m => m.src === node && m.service === scene.lens.service);
  if (scene.up.includes(node) || isInFlight) return null;
  const decree = Math.max(...scene.members.map(id => decreeOf(scene.state(id).promised)));
  const own = scene.members
    .flatMap(id => scene.state(id).accepted ?? [])
    .filter(({ballot}) => ballot.node === node && decreeOf(ballot) === decree)
    .sort((a, b) => compare(b.ballot, a.ballot));
  const have = own.filter(({ballot}) => isSameBallot(ballot, own[0].ballot)).length;
  const params = {node, value: own[0]?.value, have, of: scene.members.length};
  if (have >= majority(scene.members)) return say('paxos.orphan.chosen', params, 'overrule');
  return limits(scene)?.isStuck ? null : say('paxos.orphan', params, 'overrule');
}

/** The same once each of these proposers has crashed. @param {Experiment} experiment @param {string[]} nodes */
function allOrphaned(experiment, nodes) {
  const left = nodes.map(node => orphaned(experiment, node));
  if (left.includes(null)) return null;
  const chosen = left.find(it => it?.params.have >= majority(experiment.scene.members));
  return chosen ?? (nodes.length > 1 ? say('paxos.orphans', {nodes}, 'overrule') : left[0]);
}

/** It can complete a choice even without a running majority, because a crashed acceptor's acceptance counts.
 * @param {Experiment['scene']} scene */
const isAcceptArriving = ({view, lens}) =>
  Object.values(view.messages).some(m => m.service === lens.service && m.type === 'Accept' && !m.held);

/** The running learners that do not know the chosen value. @param {Experiment['scene']} scene */
function unaware(scene) {
  const {servers, value} = latestIn(scene);
  const nodes = servers.filter(({s}) => s.roles.includes('learner') && !s.learned).map(({id}) => id);
  return value && nodes.length ? say('paxos.unaware', {value, nodes}) : null;
}

/** That the latest instance has been abandoned. A chosen value would still be held by a majority, in whichever ballots.
 * @param {Experiment['scene']} scene */
function undecided(scene) {
  const acceptors = acceptorsOf(scene);
  const states = acceptors.map(id => scene.state(id));
  const decree = Math.max(...states.map(s => decreeOf(s.promised)));
  const accepted = states.filter(s => s.accepted && decreeOf(s.accepted.ballot) === decree);
  const isIdle =
    !scene.flying.length && !scene.waiting.length && scene.up.every(id => scene.state(id).phase === 'idle');
  const isOpen = states.some(s => s.promised) && accepted.length < majority(acceptors) && !latestIn(scene).value;
  return isIdle && isOpen && isChoiceFinal(scene) ? say('paxos.undecided') : null;
}

/** What still works. After a repair, or a fault that has hit the news of a choice, also who does not know it.
 * @param {Experiment} experiment */
function whatIsLeft(experiment) {
  const {before, scene} = experiment;
  const missed = before.flying.some(({type}) => type === 'Chosen') && unaware(scene);
  if (missed) return [whatWorks(experiment), {...missed, isStatus: true}];
  return whatWorksAndLags(experiment, at => unaware(at) ?? undecided(at));
}

/** A choice is not final with a seeded bug, or where erased disks have already broken a law. @param {Experiment['scene']} scene */
const isChoiceFinal = ({lens: {described}, view}) => !described.mutant && !described.laws.some(law => view.laws[law]);

/** @type {Conclusions} */
export const paxos = {
  recovered(scene, node) {
    const {value} = latestIn(scene).servers.find(({id}) => id === node)?.s.accepted ?? {};
    return value && !scene.lens.described.mutant ? say('ask.restart.accepted', {node, value}) : null;
  },
  question(experiment) {
    const {request, asks} = experiment;
    if (request) return say('ask.propose', {...request, value: request.op.value});
    if (asks.length > 1) return say(`ask.${duelOf(experiment)}`, rivalsIn(experiment));
    if (!asks.length) return null;
    const [{node}] = asks;
    return isNew(experiment)
      ? say('ask.decree', {node})
      : say('ask.wants', {node, value: experiment.after.state(node).wanted});
  },
  order(experiment) {
    const {asks, scene} = experiment;
    const hasLearned = (/** @type {any} */ value) =>
      asks.some(({node}) => scene.state(node).phase === 'idle' && scene.state(node).learned === value);
    const chosen = experiment
      .all('chosen')
      .find(({node, data}) => asks.some(ask => ask.node === node) || hasLearned(data.value))?.data;
    if (!chosen)
      return allOrphaned(
        experiment,
        asks.map(({node}) => node),
      );
    if (!isChoiceFinal(scene)) return say('paxos.learned', chosen, 'overrule');
    if (asks.length < 2)
      return say(isNew(experiment) ? 'paxos.decree' : 'paxos.final', chosen, 'overrule', {outcome: 'majority'});
    return say(
      `paxos.${duelOf(experiment)}`,
      {...chosen, ...rivalsIn(experiment), isRace: isRace(experiment)},
      'overrule',
    );
  },
  fault(experiment) {
    const {before, scene, interrupted} = experiment;
    const [node, ...rivals] = before.up.filter(id => before.state(id).phase !== 'idle');
    if (limits(scene)?.isStuck) return isAcceptArriving(scene) ? null : whatWorks(experiment);
    const isAlone = node && !rivals.length;
    if (isAlone && !scene.up.includes(node) && !interrupted && !isOutbid(before, node))
      return orphaned(experiment, node);
    const isProposing = scene.up.some(id => scene.state(id).phase !== 'idle');
    const hindrance = isProposing && (stranded(experiment) ?? standingRules(scene));
    if (hindrance) return hindrance;
    const isRetryDue =
      isAlone && isProposing && scene.state(node).wanted && experiment.isRepair && limits(before)?.isStuck;
    return isRetryDue ? null : whatIsLeft(experiment);
  },
  request(experiment) {
    const {request, answer} = experiment;
    if (!request || !answer) return null;
    const params = {client: request.client, wanted: request.op.value, value: answer.data.result};
    const {scene} = experiment,
      {server} = answer.data;
    const decreeAt = (/** @type {string} */ id) => decreeOf(scene.state(id).promised);
    if (scene.members.some(id => decreeAt(id) > decreeAt(server))) return say('paxos.earlier', {...params, server});
    if (isOfEarlierInstance(scene, params.value)) return say('paxos.late', params);
    if (params.value !== params.wanted && isChoiceFinal(scene)) return say('paxos.other', params, 'duel');
    return say('paxos.chosen', params, 'overrule', {outcome: 'majority'});
  },
};

/** @type {Conclusions} */
export const pbft = {
  question({faults: [fault], request, scene}) {
    const lie = request && fault && scene.view.nodes[fault.node]?.byzantine;
    return lie ? say(lie === 'silent' ? 'ask.silent' : 'ask.liar', {node: fault.node}) : null;
  },
  fault: experiment => present(whatWorks(experiment), situationOn(experiment.scene, 'primary')),
  obstacle(experiment) {
    const {scene, request} = experiment;
    const why = tooManyFaults(scene);
    return stuck(experiment) ?? (request && why && [noAnswer(request), {...why, needsRepair: true}]);
  },
  request(experiment) {
    const {request, answer, scene, lens} = experiment;
    if (!request || !answer) return null;
    const liars = scene.up.filter(id => scene.view.nodes[id].byzantine);
    const f = Number(lens.described.options?.faulty ?? 1);
    const params = {...request, liars, f, need: lens.majority(scene.members.length), of: scene.members.length};
    if (liars.length > f) return say('pbft.deceivable', {...params, result: answer.data.result});
    const {op, result} = answer.data;
    if (op.op === 'get' && result && f) return say('pbft.read', {...request, key: op.key, result});
    const change = experiment.all('new-view').at(-1);
    if (change) return say('pbft.replaced', {...params, primary: change.node, view: change.data.view});
    return say(liars.length ? 'pbft.despite' : 'pbft.executed', params);
  },
};

/** Whether an order is still being relayed, or a general waits for one. @param {Experiment['scene']} scene */
function isBattleOn({view, lens, flying, up}) {
  const isDeciding = (/** @type {string} */ id) => Object.keys(view.nodes[id].services[lens.service].timers).length > 0;
  return up.some(isDeciding) || flying.some(m => m.service === lens.service && !m.held && up.includes(m.dst));
}

/** @type {Conclusions} */
export const generals = {
  question: ({request}) => request && say('ask.order-given'),
  request(experiment) {
    const battle = experiment.answer && experiment.all('command').at(-1)?.data.battle;
    const {scene} = experiment;
    const loyal = scene.up.filter(id => !scene.view.nodes[id].byzantine).map(id => scene.state(id));
    if (!battle || !loyal.every(s => s.battle < battle || s.decision) || experiment.elapsed < BATTLE_US) return null;
    if (!loyal.some(s => s.role !== 'commander')) return say('generals.none-loyal');
    const situation = situationOf(scene.view, scene.lens);
    if (situation?.isResult) return situation;
    const nodes = scene.up.filter(id => scene.state(id).battle < battle);
    if (!nodes.length || isBattleOn(scene)) return null;
    const rest = scene.up.filter(id => !nodes.includes(id) && !scene.view.nodes[id].byzantine);
    const agreed = rest.length > 1 ? [say('generals.rest', {nodes: rest, order: scene.state(rest[0]).decision})] : [];
    return [...agreed, say('generals.unheard', {nodes})];
  },
  /** An order that has left the commander is carried out without it. */
  fault(experiment) {
    const {scene, lens} = experiment;
    if (isBattleOn(scene)) return null;
    const situation = situationOf(scene.view, lens);
    const decisions = experiment.all('obey', 'choose', 'exposed').filter(({node}) => !scene.view.nodes[node].byzantine);
    return situation?.isResult && decisions.length ? situation : whatWorks(experiment);
  },
};
/** In virtual µs: by then an order has reached the lieutenants. */
const BATTLE_US = 55_000;

/** @type {Conclusions} */
export const proofOfWork = {
  question: ({request, asks: [ask]}) => (request ? say('ask.pay') : ask ? say('ask.luck', {node: ask.node}) : null),
  request({request, answer, lens}) {
    if (!request || !answer) return null;
    const params = {coin: request.op.key, to: request.op.value, count: lens.described.options?.confirmations ?? 2};
    return say(answer.data.result === 'paid' ? 'pow.paid' : 'pow.spent', params);
  },
  order(experiment) {
    const {scene, asks, elapsed} = experiment;
    const [{node}] = asks;
    const found = experiment.all('found').find(it => it.node === node)?.data;
    if (!found || elapsed < SPREADS_US) return null;
    const has = (/** @type {string} */ id) =>
      scene.state(id).chain.some((/** @type {any} */ b) => b.id === found.block);
    const params = {node, height: found.height, have: scene.up.filter(has).length, of: scene.up.length};
    return [say(params.have === params.of ? 'pow.spread' : 'pow.contested', params), ...undonePayment(experiment)];
  },
  impasse: experiment =>
    experiment.request && !experiment.all('found').length ? say('pow.no-block', {}, 'luck') : null,
  fault: experiment =>
    whatWorksAndLags(experiment, scene => undonePayment(experiment)[0] ?? situationOn(scene, 'fork')),
};

/** The first payment that a miner has lost by switching to another chain. @param {Experiment} experiment */
function undonePayment(experiment) {
  const lost = experiment.all('reorganise').flatMap(({node, data}) => {
    /** @type {Fields[]} */ const kept = experiment.scene
      .state(node)
      .chain.flatMap((/** @type {Fields} */ it) => it.payments ?? []);
    return data.payments.filter(
      (/** @type {Fields} */ {coin, to}) => !kept.some(it => it.coin === coin && it.to === to),
    );
  });
  return lost.slice(0, 1).map(({coin, to}) => say('pow.undone', {coin, to}));
}

/** In virtual µs: by then a block has reached all miners that it can. */
const SPREADS_US = 60_000;

/** @type {Conclusions} */
export const hdfs = {
  question({faults: [fault], before, lens, asks}) {
    const nodes = asks
      .map(({node}) => node)
      .filter(id => before.up.includes(id) && lens.startOrder?.(before.state(id)));
    if (nodes.length) return say('ask.restart', {nodes});
    const isActive =
      !asks.length && ['crash', 'pause'].includes(fault.kind) && leaders(before.view, lens).includes(fault.node);
    return isActive ? say('ask.active', {node: fault.node}) : null;
  },
  request(experiment) {
    const {request, answer} = experiment;
    const durable = experiment.all('durable').at(-1)?.data;
    if (!request || !answer || !durable || request.op.op !== 'mkdir') return plainAnswer(experiment);
    return say('hdfs.made', {
      path: request.op.key,
      node: answer.data.server,
      nodes: durable.quorum,
      of: durable.of,
    });
  },
  obstacle: stuck,
  fault: whoIsActive,
  order: whoIsActive,
};

/** @param {Experiment} experiment */
function whoIsActive(experiment) {
  const {scene, lens} = experiment;
  const why = stuck(experiment);
  const actives = leaders(scene.view, lens).filter(id => scene.up.includes(id));
  if (why || !actives.length) return why;
  if (actives.length > 1) return situationOf(scene.view, lens);
  const [node] = actives,
    {epoch} = scene.state(node);
  const isCandidate = (/** @type {string} */ id) =>
    scene.up.includes(id) && scene.state(id).role === 'standby' && !lackOf(scene, id);
  if (lackOf(scene, node) && scene.members.some(isCandidate)) return null; // a failover is coming
  if (!reachesJournals(scene, node)) return say('hdfs.cut-off', {node}, '', {isStatus: true});
  if (experiment.all('active').length) return say('hdfs.took-over', {node, epoch});
  const deposed = experiment.all('exit', 'killed').find(it => it.node !== node);
  return deposed
    ? say('hdfs.fenced', {node, old: deposed.node, epoch})
    : (outOfSync(scene, node) ?? say('hdfs.still', {node, epoch}, '', {isStatus: true}));
}

/** @type {Conclusions} */
export const mutex = {
  obstacle(experiment) {
    const {scene, asks} = experiment;
    const lost = lostPermission(scene);
    const first = lost?.params.node;
    const nodes = lost ? asks.map(e => e.node).filter(id => id in scene.state(first).deferred) : [];
    return lost && nodes.length ? [say('mutex.behind', {nodes, first}), lost] : (stuck(experiment) ?? lost);
  },
  question: ({asks}) => (asks.length ? say('ask.enter', {nodes: asks.map(e => e.node)}) : null),
  fault(experiment) {
    const works = whatWorks(experiment);
    const {scene, lens} = experiment;
    const waiting = situationOf(scene.view, lens);
    if (saysStuck(works)) return waiting && waiting.weight >= TURN ? [waiting, works] : works;
    const lost = lostPermission(scene);
    if (lost) return lost;
    const [entered] = experiment.all('enter');
    if (entered) return say('mutex.entered', {node: entered.node});
    const isAsking = scene.up.some(id => scene.state(id).number && !scene.state(id).inside);
    return isAsking && !scene.cut.size && !standingRules(scene) ? null : works;
  },
  order(experiment) {
    const nodes = experiment.asks.map(e => e.node);
    const entered = experiment.all('enter').filter(({node}) => nodes.includes(node));
    if (new Set(entered.map(({node}) => node)).size < nodes.length) return null;
    const [first, second] = entered;
    if (nodes.length < 2) return say('mutex.entered', {node: first.node});
    const params = {first: first.node, second: second.node, number: first.data.number, other: second.data.number};
    return say(params.number === params.other ? 'mutex.tie' : 'mutex.in-turn', params);
  },
};

/** A channel of the bank has lost a message, or null. @param {Experiment['scene']} scene
 * @param {string[]} [senders] @param {string[]} [receivers] */
function lostOnChannel(scene, senders = scene.members, receivers = scene.up) {
  for (const dst of receivers.filter(id => scene.up.includes(id))) {
    const {received, early} = scene.state(dst);
    const accountedFor = (/** @type {string} */ id) =>
      received[id] + (early[id]?.length ?? 0) + scene.flying.filter(m => m.src === id && m.dst === dst).length;
    const src = senders.find(id => scene.state(id).sent[dst] > accountedFor(id));
    if (src)
      return say('snapshot.lost', {src, dst, isOrdered: scene.lens.described.options?.fifo}, '', {isStatus: true});
  }
  return null;
}

/** @param {import('../../../types.js').Event} [order] */
const paymentIn = order => order?.why.find(([rule]) => rule === 'pay')?.[1];

/** @type {Conclusions} */
export const snapshot = {
  fault(experiment) {
    const {before, scene} = experiment;
    const [old, result] = [before, scene].map(at => situationsOf(at.view, at.lens).find(it => it.isResult));
    const completed = result && result.about !== old?.about ? result : null;
    const [arrived] = experiment.all('received', 'on-its-way').filter(({node}) => !before.up.includes(node));
    const paid = arrived
      ? say('snapshot.paid', {to: arrived.node, node: arrived.data.sender, amount: arrived.data.amount})
      : null;
    const [lost, latest] = [lostOnChannel(scene), situationOf(scene.view, scene.lens)];
    if (lost && latest?.topic === 'markers' && !scene.flying.length)
      return [lost, say('snapshot.incomplete', latest.params, '', {isStatus: true})];
    return present(lost ?? paid, whatWorks(experiment), completed);
  },
  obstacle(experiment) {
    const {scene, asks} = experiment;
    const to = paymentIn(asks[0])?.to;
    if (to && !scene.up.includes(to) && scene.talk(asks[0].node, to))
      return say('snapshot.waits', {to}, '', {needsRepair: true});
    return to ? lostOnChannel(scene, [asks[0].node], [to]) : (stuck(experiment) ?? lostOnChannel(scene));
  },
  question({asks: [ask]}) {
    const pays = paymentIn(ask);
    return ask ? say(pays ? 'ask.payment' : 'ask.snapshot', {...pays, node: ask.node}) : null;
  },
  order(experiment) {
    const {scene, lens, asks} = experiment;
    const [{node, why}] = asks;
    const [rule, data] = why.find(([name]) => name === 'pay' || name === 'begin') ?? [];
    if (rule === 'begin')
      return situationsOf(scene.view, lens).find(it => it.isResult && it.params.number === data?.snapshot) ?? null;
    if (!data) return say('snapshot.poor', {node});
    const arrived = experiment
      .all('received', 'on-its-way')
      .some(it => it.node === data.to && it.data.sender === node && it.data.amount === data.amount);
    return arrived ? say('snapshot.paid', {...data, node}) : null;
  },
};
