/**
 * The cluster whose leader crashes, as `POST /api/outage` takes it, and what the sliders say of it. Nothing here is
 * changed in place: each change gives a new cluster.
 */

/** @typedef {{services: string[], nodes: string[], options: Record<string, Record<string, any>>, network: {delay: string},
 *   disk?: {latency: string}, script?: {at: string, do: string[]}[]}} Cluster */
/** @typedef {'servers'|'trip'|'timeout'|'longest'|'heartbeat'|'tick'|'limit'|'disk'} Name */
/** @typedef {{name: Name, value: number, steps: number[], time: boolean}} Field */

const TIMES = [1, 1.5, 2, 3, 5, 7.5]
  .flatMap(of => [0.1, 1, 10, 100, 1000, 10_000].map(size => Number((of * size).toPrecision(3))))
  .sort((a, b) => a - b);
const SERVERS = [3, 4, 5, 7, 9];
const SYNC_LIMITS = [1, 2, 3, 4, 5, 7, 10, 15, 20];
/** Round trips differ by a fifth, up and down. */
const JITTER = 0.2;

/** How many milliseconds a unit has. @type {Record<string, number>} */
const MILLIS = {us: 0.001, ms: 1, s: 1000, min: 60_000};

/** `1500us..2ms` in milliseconds. @param {string} span @returns {[number, number]} */
export function millis(span) {
  const [low, high = low] = span.split('..').map(text => {
    const unit = text.replace(/[\d.]/g, '');
    return parseFloat(text) * (MILLIS[unit] ?? 1);
  });
  return [low, high];
}

/** @param {number} low @param {number} [high] */
const delayText = (low, high = low) => (low === high ? `${round(low)}ms` : `${round(low)}ms..${round(high)}ms`);

/** To the microsecond. @param {number} ms */
const round = ms => Number(ms.toFixed(3));

/** @param {number} value @param {number[]} usual steps of a slider */
const including = (value, usual) => [...new Set([...usual, value])].sort((a, b) => a - b);

/** The steps of a slider between two ends, with the value where it stands. @param {number} least @param {number} most @param {number} value */
const steps = (least, most, value) =>
  including(
    round(value),
    TIMES.filter(t => t >= least && t <= most),
  );

/** What can be moved: where round trips come from a table, or some servers have no vote, these stay. @param {Cluster} cluster @returns {Field[]} */
export function fieldsOf(cluster) {
  const [service] = cluster.services;
  const options = cluster.options[service];
  const drawn = cluster.script?.length;
  /** @param {Name} name @param {number} value @param {number} least @param {number} most @returns {Field} */
  const time = (name, value, least, most) => ({
    name,
    value: round(value),
    steps: steps(least, most, value),
    time: true,
  });
  /** @param {Name} name @param {number} value @param {number[]} usual @returns {Field} */
  const count = (name, value, usual) => ({name, value, steps: including(value, usual), time: false});
  /** @type {Field[]} */
  const fields = [];
  if (!drawn && !options.observers && !options.learners) fields.push(count('servers', cluster.nodes.length, SERVERS));
  if (!drawn) {
    const [low, high] = millis(cluster.network.delay);
    fields.push(time('trip', low + high, 0.1, 1000));
  }
  if (service === 'raft') {
    const [low, high] = millis(options.electionTimeout);
    fields.push(
      time('timeout', low, 10, 50_000),
      time('longest', high, low, Math.max(high, 3 * low)),
      time('heartbeat', millis(options.heartbeat)[1], 1, 10_000),
    );
  } else {
    fields.push(time('tick', millis(options.tick)[1], 50, 10_000), count('limit', options.syncLimit, SYNC_LIMITS));
  }
  const disk = time('disk', cluster.disk ? millis(cluster.disk.latency)[1] : 0, 0.5, 5000);
  return [...fields, {...disk, steps: including(0, disk.steps)}];
}

/** @param {Cluster} cluster @param {Name} name @param {number} value @returns {Cluster} */
export function withValue(cluster, name, value) {
  const [service] = cluster.services;
  if (name === 'servers')
    return {...cluster, nodes: Array.from({length: value}, (_, i) => cluster.nodes[i] ?? `n${i + 1}`)};
  if (name === 'trip')
    return {...cluster, network: {delay: delayText((value / 2) * (1 - JITTER), (value / 2) * (1 + JITTER))}};
  if (name === 'disk') {
    const {disk: _, ...rest} = cluster;
    return value ? {...rest, disk: {latency: delayText(value / 2, value)}} : rest;
  }
  return patient({
    ...cluster,
    options: {
      ...cluster.options,
      [service]: {...cluster.options[service], ...withOption(cluster.options[service], name, value)},
    },
  });
}

/** @param {Record<string, any>} options @param {Name} name @param {number} value @returns {Record<string, any>} */
function withOption(options, name, value) {
  if (name === 'heartbeat') return {heartbeat: delayText(value)};
  if (name === 'tick') return {tick: delayText(value)};
  if (name === 'limit') return {syncLimit: value};
  const [low, high] = millis(options.electionTimeout);
  if (name === 'longest') return {electionTimeout: delayText(Math.min(low, value), value)};
  const times = {electionTimeout: delayText(value, (high / low) * value)};
  return options.quorumTimeout
    ? {...times, quorumTimeout: delayText((millis(options.quorumTimeout)[1] / low) * value)}
    : times;
}

/** With a client that asks again often enough to notice soon that somebody leads. @param {Cluster} cluster @returns {Cluster} */
function patient(cluster) {
  const patience = Math.max(20, Math.round(detection(cluster) / 10));
  return {
    ...cluster,
    options: {
      ...cluster.options,
      client: {timeout: delayText(patience / 2, patience), backoff: delayText(patience / 4, patience / 2)},
    },
  };
}

/** In milliseconds: after so long at the latest, a follower notices that its leader is gone. @param {Cluster} cluster */
export function detection(cluster) {
  const [service] = cluster.services;
  const options = cluster.options[service];
  if (service !== 'raft') return millis(options.tick)[1] * options.syncLimit;
  const [low, high] = millis(options.electionTimeout);
  return options.timerRunsOn ? low + high : high;
}

/** Whether the others are a majority when one server with a vote is gone. @param {Cluster} cluster */
export function survivesOneLoss(cluster) {
  const options = cluster.options[cluster.services[0]];
  const silent = options.observers ?? options.learners ?? [];
  const voters = cluster.nodes.length - silent.length;
  return voters - 1 > voters / 2;
}
