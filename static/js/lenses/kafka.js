/** How Kafka is drawn: one leader, followers that are in sync or not, and ZooKeeper beside them. */

import {board, eraOf, placeOf, watermarkOf} from './kafka/board.js';
import {operations} from './kafka/phases.js';
import {conclusions} from './kafka/conclusions.js';
import {crashLeader, duringFaults, invitation, invitations, requestInvitation} from './invitations.js';
import {decodeState, isErrorCode, listed, partitionOf, stateWrite} from './kafka/partition.js';
import {limits, situation} from './kafka/situations.js';
import {Scene} from './shared/scene.js';
import {story} from './kafka/story.js';

/** @import {ClusterNow, Fields} from '../types.js' */

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  situation,
  limits,
  board,
  operations,
  conclusions,
  story,
  takesLong: true,
  majority: () => 0,
  facts(_count, seed, i18n, view) {
    const {brokers, min, options} = partitionOf(new Scene(view, this));
    const key = options.uncleanLeaderElection ? 'board.kafka.facts.unclean' : 'board.kafka.facts';
    return i18n.t(key, {replicas: brokers.length, min, seed});
  },

  roleAmong(s, {view, id, i18n}) {
    const p = partitionOf(new Scene(view, this));
    const office = id === p.controller ? 'controller' : 'old-controller';
    const roles = [placeOf(p, id), ...(s.controls && p.runs(id) ? [office] : [])];
    return roles.map(role => i18n.t(`role.kafka.${role}`)).join(' · ');
  },
  standing: s => (s.role === 'leader' ? 'leads' : s.role === 'zookeeper' ? 'observes' : 'follows'),
  era: s => eraOf(s.leaderEpoch ?? -1),
  eraShort: s => (s.leaderEpoch >= 0 ? String(s.leaderEpoch) : ''),
  eraText: (s, i18n) => (s.leaderEpoch >= 0 ? i18n.t('stage.era.epoch', {era: s.leaderEpoch}) : ''),
  rings: () => false,
  reference: name => (name === 'epoch' ? '' : base.reference(name)),

  entries: s => (s.role === 'zookeeper' ? null : (s.log ?? null)),
  cell: ({epoch, value}, i, s) => ({
    index: i,
    era: eraOf(epoch),
    name: String(epoch),
    label: value,
    committed: i < watermarkOf(s),
    durable: i < s.flushed,
  }),

  hears: 'zookeeper',
  message(m) {
    const {type, fields} = m;
    const isEmpty = type === 'FetchResponse' && !fields.records.length && !fields.diverging && !fields.error;
    const isSession = m.service === 'zookeeper' || 'connection' in fields;
    const isQuiet = isSession ? !SESSION_NEWS.has(type) : type === 'LeaderAndIsrResponse' && !fields.error;
    return {
      ...base.message(m),
      ...(isSession ? {color: 'discover', tag: 'Z'} : {}),
      reply: type.endsWith('Response') || ['Reply', 'Connected', 'Alive'].includes(type),
      ok: !fields.error && !fields.diverging,
      small: isEmpty || isQuiet,
      aside: isSession,
      idle: true,
    };
  },
  isIdle: (m, cause) => m.type === 'Fetch' && cause.why.length > 0 && cause.why.every(([rule]) => IDLE_RULES.has(rule)),
  messageKey(m) {
    const variant = m.fields.error ? 'error' : VARIANTS[m.type]?.(m.fields);
    return variant ? `${m.type}.${variant}` : m.type;
  },
  messageParams: ({fields}) => ({
    ...fields.request,
    ...fields.partition,
    ...fields.diverging,
    ...fields,
    ...(fields.records ? {values: listed(fields.records.map((/** @type {Fields} */ record) => record.value))} : {}),
  }),
  describeMessage(m, i18n) {
    return m.fields.error ? i18n.t('message.kafka.error', m.fields) : base.describeMessage.call(this, m, i18n);
  },
  pill(m, i18n) {
    const {error, operation} = m.fields;
    if (i18n.has(`pill.kafka.error.${error}`)) return i18n.t(`pill.kafka.error.${error}`);
    const write = stateWrite(operation?.operations);
    const stored = write && decodeState(write.data);
    if (stored)
      return i18n.t(`pill.kafka.store${stored.leader < 0 ? '.none' : ''}`, {
        ...stored,
        isr: stored.isr.map(id => `#${id}`).join(' '),
      });
    const key = [this.messageKey(m), m.type].map(name => `pill.kafka.${name}`).find(one => i18n.has(one));
    return key ? i18n.t(key, this.messageParams(m)) : base.pill(m, i18n);
  },
  wordPattern: /((?!))/,

  told({pending, answers}, {i18n}) {
    const {op, value, result} = pending ?? answers?.at(-1) ?? {};
    if (!op) return null;
    const isError = !pending && isErrorCode(result);
    const outcome = pending ? 'waits' : isError ? (result === 'NOT_ENOUGH_REPLICAS' ? 'refused' : 'error') : result;
    const key = op === 'produce' || isError || pending ? outcome : result ? 'some' : 'nothing';
    const note = i18n.t(`board.kafka.client.${op}.${key}`, {value, values: listed(result?.split(' ') ?? [])});
    return {kind: outcome === 'refused' ? 'undone' : '', label: '', note};
  },
  refuses: result => result === 'NOT_ENOUGH_REPLICAS',

  weight: rule => WEIGHTS[rule] ?? 0,
  startOrder: s => (s.role === 'stopped' ? 'start-broker' : ''),
  invitations: INVITATIONS,
});

/** Of all that goes to ZooKeeper, from it and between its servers, only these have words. */
const SESSION_NEWS = new Set(['Call', 'Reply', 'WatchedEvent']);
/** A broker writes at most this many znodes at once, and reads more. */
const MOST_WRITTEN = 7;
/** A fetch that follows only these says what the one before it has said. */
const IDLE_RULES = new Set(['up-to-date', 'learn-watermark', 'fetch-again']);

/** Which of a type's sentences says a message. @type {Record<string, (fields: Fields) => string>} */
const VARIANTS = {
  Fetch: ({offset}) => (offset ? '' : 'first'),
  FetchResponse: ({records, diverging}) => (diverging ? 'diverging' : records.length ? '' : 'nothing'),
  ConsumeResponse: ({records}) => (records.length ? '' : 'nothing'),
  LeaderAndIsr: ({partition}) => (partition.leader ? '' : 'none'),
  MetadataResponse: ({leader}) => (leader ? '' : 'none'),
  WatchedEvent: ({path}) => (path.startsWith('/controller') ? 'controller' : ''),
  Reply({result}) {
    const results = /** @type {Fields[]} */ (result?.results ?? []);
    return results.length > MOST_WRITTEN ? 'read' : results.some(({error}) => error) ? 'error' : '';
  },
  Call: ({operation: {op, operations}}) =>
    op === 'multi'
      ? operations[0]?.path === '/controller'
        ? 'stand'
        : ''
      : ({multiRead: 'read', create: 'register', setWatches2: 'watch', closeSession: 'close'}[
          /** @type {'create'} */ (op)
        ] ?? ''),
};

/** @type {Record<string, number>} */
const WEIGHTS = Object.fromEntries(
  Object.entries({
    5: 'leads offline truncate elect elect-unclean elect-wanted elect-eligible elect-last',
    4: 'commit not-enough-replicas propose-shrink remove isr-changed broker-failed controls controller-fenced stop timed-out',
    3: 'append acknowledge acknowledge-alone too-few-after-append diverged propose-expand distrust deposed read recover issue answered create out-of-range session-expired',
    2: 'replicate follows no-leader alter alter-refused proposal-refused flush duplicate stale-controller resign stand redirected new-leader retry leads-on announce broker-started queued',
    1: 'progress learn-watermark written registered fetch-refused nothing-to-cut znode-changed not-leader',
  }).flatMap(([weight, rules]) => rules.split(' ').map(rule => [rule, Number(weight)])),
);

/** Longer than a follower may lag, whatever the room's setting. @param {ClusterNow} now */
const slowDelay = ({options}) =>
  `${2 * Number.parseFloat(options.replicaLagTime)}${/[a-zµ]+/.exec(options.replicaLagTime)?.[0]}`;

const produce = requestInvitation('produce', ({clients, client}) => {
  const {serial = 0, waiting = []} = clients[client] ?? {};
  return `produce x${serial + waiting.length + 1}`;
});
const ask = requestInvitation('consume', () => 'consume');
/** The last client consumes. */
const consume = {
  ...ask,
  run: (/** @type {ClusterNow} */ now) => ask.run({...now, client: Object.keys(now.clients).at(-1) ?? ''}),
};

/** The controller stays in touch with the leader, or the follower could not be removed. */
const slow = invitation('slow-follower', 'split', now => {
  if (!now.leader) return 'actions.why.no-leader';
  const isr = /** @type {string[]} */ (now.state(now.leader).isr);
  const follower = isr.findLast(id => id !== now.leader && !now.state(id).controls);
  const asked = produce.run(now);
  if (!follower || typeof asked === 'string') return follower ? asked : 'actions.why.no-follower';
  return [`link ${now.leader} -> ${follower} delay ${slowDelay(now)}`, ...asked];
});
const speedUp = invitation('speed-up', 'heal', now =>
  now.slow.map(([a, b]) => `link ${a} -> ${b} delay ${now.usualDelay}`),
);
const powerLoss = invitation('power-loss', 'close', now =>
  unflushed(now) ? [`powerloss ${unflushed(now)}`] : 'actions.why.all-flushed',
);

/** A crashed broker that a power loss would take records from, or else one that runs. @param {ClusterNow} now */
const unflushed = now =>
  [...now.crashed, now.leader, ...now.up].find(id => now.state(id).flushed < now.state(id).log?.length);

const USUAL = invitations([crashLeader, slow, produce, duringFaults(consume)], produce);
const INVITATIONS = {
  ...USUAL,
  crashed: [...USUAL.crashed, powerLoss],
  slowed: [crashLeader, duringFaults(speedUp), produce, duringFaults(consume)],
};
