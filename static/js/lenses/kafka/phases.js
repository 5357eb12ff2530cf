/** Kafka's phases: of a write, a read, an election, and a change of the in-sync replicas. */

import {partitionOf} from './partition.js';
import {limits} from './situations.js';
import {requestsOf, stepsOf} from '../shared/boards/numbered.js';

/** @import {Partition} from './partition.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Operation} from '../shared/boards/types.js' */
/** @typedef {ReturnType<typeof requestsOf>[0]} Request */

/** @param {Moment} moment @returns {Operation[]} */
export function operations(moment) {
  const p = partitionOf(moment);
  const requests = requestsOf(moment).map(one => (one.op.op === 'produce' ? write : read)(moment, p, one));
  const byOffset = (/** @type {Operation} */ a, /** @type {Operation} */ b) => a.about?.offset - b.about?.offset;
  const all = [...[election(moment, p), ...requests].sort(byOffset), ...isrChange(moment, p)];
  return [...controllerElection(moment, p), ...all];
}

/** The answer that is on its way to a client. @param {Moment} moment @param {Request} request */
const answerTo = ({flying}, {client, serial}) =>
  flying.find(m => m.dst === client && m.fields.serial === serial && !m.fields.error?.startsWith('NOT_LEADER'))?.fields;

/** @param {Moment} moment @param {Partition} p @param {Request} request @returns {Operation} */
function write(moment, p, request) {
  const {key, client, serial, op, s} = request;
  const acks = op.key;
  const offset = p.offsetOf(client, serial);
  const answer = answerTo(moment, request);
  const error = s.pending ? answer?.error : ['ok', 'sent'].includes(op.result) ? '' : op.result;
  const end = error === 'NOT_ENOUGH_REPLICAS' ? 'refused' : error ? 'unknown' : acks === '0' ? 'unanswered' : 'answer';
  // A leader with a bug can answer before the high watermark has passed the record.
  const isEarly = acks === 'all' && (answer || !s.pending) && !(offset >= 0 && offset < p.s.highWatermark);
  const middle = error || isEarly || acks === '0' ? [] : acks === 'all' ? ['confirm', 'commit'] : ['alone'];
  const names = ['request', ...middle, end];
  const isOpen = Boolean(s.pending) && !answer && acks === 'all' && offset >= p.s.highWatermark && offset >= 0;
  const at = !s.pending ? names.length : isOpen ? 1 : answer || offset >= 0 ? names.length - 1 : 0;
  const isStuck = !p.leader || (acks === 'all' && p.isBelowMinimum) || (!at && isAstray(moment, p, request));
  const need = p.counted.length;
  const count = isOpen ? {have: need - p.awaited(offset).length, need} : {};
  return {
    ...{key, client, serial, at},
    title: moment.i18n.t('board.kafka.write', {value: op.value, acks}),
    steps: stepsOf(moment, names, at, {client, ...count}),
    failed: Boolean(error) || (at < names.length - 1 && isStuck),
    about: {lit: offset, offset: offset < 0 && (s.pending || error || acks === '0') ? (p.s.log?.length ?? 0) : offset},
  };
}

/** @param {Moment} moment @param {Partition} p @param {Request} request @returns {Operation} */
function read(moment, p, request) {
  const {key, client, serial, s} = request;
  const steps = stepsOf(moment, ['request', 'below', 'answer'], -1, {client});
  const at = !s.pending ? steps.length : answerTo(moment, request) ? 2 : 0;
  const failed = !at && (!p.leader || isAstray(moment, p, request));
  return {
    key,
    client,
    serial,
    steps,
    at,
    failed,
    title: moment.i18n.t('board.kafka.read'),
    about: {offset: s.position - 1},
  };
}

/** Nothing is decided until there is a controller again. @param {Moment} moment @param {Partition} p @returns {Operation[]} */
function controllerElection(moment, p) {
  if (!p.decided || !p.canDecide || p.reachesZooKeeper(p.controller)) return [];
  const owner = p.ownerOf('/controller');
  const hasWon = (/** @type {string} */ id) => p.reachesZooKeeper(id) && moment.state(id).session.id === owner;
  const at = owner === 0 ? 1 : p.brokers.some(hasWon) ? 2 : 0;
  const steps = stepsOf(moment, [at ? 'old-gone' : 'old-session', 'race', 'takes-over'], -1, {});
  return [{key: 'controller', title: moment.i18n.t('board.kafka.new-controller'), steps, at, election: true}];
}

/** Whether a request is on its way to a broker that will never answer it. @param {Moment} moment @param {Partition} p
 * @param {Request} request */
const isAstray = (moment, p, {client, s}) => !p.runs(s.server) || !moment.talk(client, s.server);

/** The one that is under way, or else the outcome of the last. @param {Moment} moment @param {Partition} p @returns {Operation} */
function election(moment, p) {
  const {t} = moment.i18n;
  const {leader: node = '', epoch = 0} = p.decided ?? {};
  const operation = {key: 'election', title: t('board.kafka.election'), election: true, about: {offset: Infinity}};
  if (!p.decided) {
    const steps = stepsOf(moment, ['register', 'controller-elected', 'create'], -1, {});
    const isRegistered = p.brokers.every(id => moment.state(id).brokerEpoch);
    return {...operation, title: t('board.kafka.start'), steps, at: !isRegistered ? 0 : p.controller ? 2 : 1};
  }
  const isFailing = node && (!p.runs(node) || (p.canDecide && !p.reachesZooKeeper(node)));
  if (p.leader && !isFailing) {
    const steps = stepsOf(moment, ['chosen', 'leads'], -1, {node});
    const title = t('board.kafka.epoch', {epoch});
    return {...operation, title, steps, at: steps.length, about: {offset: p.s.epochStart - 0.5}};
  }
  if (!p.leader && limits(moment)) {
    const why = !p.brokers.some(id => p.runs(id)) ? 'no-broker' : p.canDecide ? 'nobody' : 'no-zookeeper';
    return {...operation, at: 0, steps: stepsOf(moment, [why, 'new-leader'], -1, {}), failed: true};
  }
  const {brokers = {}, failed = [], writing} = moment.state(p.controller);
  const isNoticed = !node || p.isExpired(node) || Boolean(p.controller && (!brokers[node] || failed.includes(node)));
  const at = node && !isFailing && !isNoticed && !writing ? 2 : isNoticed || !isFailing ? 1 : 0;
  const names = [at ? 'noticed' : 'session', 'choose', at === 2 ? 'tell' : 'new-leader'];
  return {...operation, at, steps: stepsOf(moment, names, -1, {node})};
}

/** A follower that is about to leave the in-sync replicas, or to join them. @param {Moment} moment @param {Partition} p
 * @returns {Operation[]} */
function isrChange(moment, p) {
  if (!p.leader) return [];
  const {isr, proposal} = p.s;
  const stored = moment.state(p.controller).writing?.isr ?? p.isr;
  const isAsked = (/** @type {string} */ id) =>
    [proposal?.isr ?? isr, stored].some(wanted => wanted.includes(id) !== isr.includes(id));
  const isDue = (/** @type {string} */ id) =>
    isr.includes(id)
      ? ['down', 'cut'].includes(p.hindrance(id)) || p.stalling.includes(id)
      : !p.hindrance(id) && p.reachesZooKeeper(id);
  const followers = p.brokers.filter(id => id !== p.leader);
  const node = followers.find(isAsked) ?? followers.find(isDue);
  if (!node) return [];
  const isLeaving = isr.includes(node);
  const isInTouch = moment.state(node).leaderEpoch === p.s.leaderEpoch && !p.isExpired(node);
  const names = isLeaving
    ? [p.hindrance(node) === 'slow' ? 'lags' : 'silent', 'store', 'leaves']
    : [isInTouch ? 'catches-up' : 'reconnects', 'store', 'joins'];
  return [
    {
      key: `isr ${node} ${isLeaving}`,
      title: moment.i18n.t('board.kafka.isr'),
      steps: stepsOf(moment, names, -1, {node}),
      at: isAsked(node) ? 1 : 0,
      failed: !p.canDecide,
      about: {lit: p.stalling.length ? p.s.highWatermark : -1},
    },
  ];
}
