/** The room in which the calculator's numbers are tried out: a store of N replicas, and a node beside them that coordinates. */

import {FITS, addDelay} from './distributions.js';
import {START, fitOf} from './settings.js';
import {preference} from '../../lenses/versions.js';

/** @typedef {import('./settings.js').Settings} Settings */
/** @typedef {import('./distributions.js').Fit} Fit */

export const MOST_CLIENTS = 6;
/** How much slower a replica becomes each way, in milliseconds. */
export const SLOW = 20;

/** The legs as they are in the room: where replicas are far apart, the coordinator is far from all. @param {Settings} settings @returns {Fit} */
function legsOf(settings) {
  const {w, a, r, s, far} = fitOf(settings);
  const [W, A, R, S] = [w, a, r, s].map(text => addDelay(text, far));
  return {w: W, a: A, r: R, s: S, far: 0};
}

/** What cannot be tried out is the rest of the fit: every site its own coordinator. @param {Settings} settings */
export const isFar = ({fit}) => Boolean(FITS[fit]?.far);

/** @param {Settings} settings @param {number} seed */
export function roomOf(settings, seed) {
  const {n, w, r} = settings;
  const legs = legsOf(settings);
  return {
    services: ['quorum'],
    nodes: n + 1,
    clients: MOST_CLIENTS,
    seed,
    speed: 1,
    options: {quorum: {n, w, r, readRepair: false, timeout: '5s'}, 'client-quorum': {timeout: '6s'}},
    network: {delay: legs.a, delays: {...kindsOf(legs), QuorumRequest: '0us', QuorumReply: '0us'}},
  };
}

/** Key after key whose first replica is the first member. @param {string} stem @param {number} count @param {number} members */
function keysAtFirst(stem, count, members) {
  const places = Array.from({length: members}, (_, i) => String(i));
  const found = [];
  for (let i = 1; found.length < count; i++)
    if (preference(`${stem}${i}`, places)[0] === '0') found.push(`${stem}${i}`);
  return found;
}

/** Each client has a key of its own, on the same replicas as the others: the first N members. @param {number} members */
export const keysOf = members => keysAtFirst('k', MOST_CLIENTS, members);

/** The key that is written and read by hand lives there, too; whoever comes later has another. @param {number} members @param {string} client */
export const keyByHand = (members, client) => keysAtFirst(`${client}-`, 1, members)[0];

/** @param {string} client @param {string} node the one that it asks */
export const routeOf = (client, node) => `tell ${client} route ${node}`;

/** @param {string} client @param {{w: number, r: number}} levels */
export const levelsOf = (client, {w, r}) => `tell ${client} levels ${w} ${r}`;

/** It writes and reads its key again and again, or so many times. @param {string} client @param {string} key @param {number} span milliseconds; 0: it rests
 * @param {number} [times] @param {number} [every] milliseconds from one write to the next, at least */
export const probeOf = (client, key, span, times, every) =>
  `tell ${client} probe ${key} ${span ? `0us..${micros(span)}${every ? `@${micros(every)}` : ''}${times ? `*${times}` : ''}` : 'off'}`;

/** @param {number} ms */
const micros = ms => `${Math.max(1, Math.round(ms * 1000))}us`;

/** @typedef {{delay: string, delays?: Record<string, string>}} Delays of all messages, and of some kinds */

/** A node far away, or as near as the others. @param {Delays} network @param {string} node @param {number} more milliseconds each way */
export function withFarNode({delay, delays = {}}, node, more) {
  const kinds = Object.entries(delays).map(
    ([kind, text]) => `delay:${kind} ${CLIENTS.includes(kind) ? text : addDelay(text, more)}`,
  );
  return [`link ${node} -- * delay ${addDelay(delay, more)}`, ...kinds].join(' ');
}

/** The legs by the messages that take them. @param {Fit} legs */
const kindsOf = ({w, a, r, s}) => ({StoreRequest: w, Stored: a, FetchRequest: r, Fetched: s});

/** The store's own messages take so long from now on; whatever else is on the lines goes as before.
 * @param {Delays} network @param {Settings} [settings] as in the calculator; without, as the room is made @returns {Delays} */
export function fittedDelays({delay, delays = {}}, settings) {
  const kinds = Object.keys(kindsOf(legsOf(START)));
  return {
    delay,
    delays: {
      ...delays,
      ...(settings ? kindsOf(legsOf(settings)) : Object.fromEntries(kinds.map(kind => [kind, delays[kind] ?? delay]))),
    },
  };
}

/** @param {Delays} network */
export const fitting = ({delays = {}}) =>
  ['link * -- *', ...Object.entries(delays).map(([kind, text]) => `delay:${kind} ${text}`)].join(' ');

/** A client sits beside whom it asks: what its requests take on the way is no part of the trials. @param {string} client */
export const withoutClientDelay = client => `link ${client} -- * delay 0us`;

const CLIENTS = ['QuorumRequest', 'QuorumReply'];

/** @typedef {{src: string, dst: string, delay: string, delays: Record<string, string>}} Line */
/** @typedef {{nodes: Record<string, {status: string}>, network: {cut: [string, string][]}}} View */

/** Who coordinates: a node that is up and no replica, for then each answer has a way to go; a replica where there is none.
 * @param {View} view @param {string[]} members @param {number} n */
export function coordinatorOf(view, members, n) {
  const able = [...members.slice(n), ...members.slice(0, n)].filter(name => view.nodes[name]?.status === 'up');
  return able[0] ?? members[members.length - 1];
}

/** Which replicas answer this coordinator. @param {View} view @param {string[]} replicas @param {string} coordinator */
export function answering(view, replicas, coordinator) {
  const cut = new Set(view.network.cut.map(String));
  return replicas.filter(
    name =>
      view.nodes[name]?.status === 'up' &&
      (name === coordinator || !(cut.has(`${coordinator},${name}`) || cut.has(`${name},${coordinator}`))),
  );
}

/** How long the legs of a request to a replica take, as the lines are now; the coordinator's own copy is reached without a message.
 * @param {Line[]} lines @param {string} coordinator @param {string} replica @returns {Fit} */
export function legsTo(lines, coordinator, replica) {
  const leg = (/** @type {string} */ src, /** @type {string} */ dst, /** @type {string} */ kind) => {
    const line = lines.find(one => one.src === src && one.dst === dst);
    return line?.delays[kind] ?? line?.delay ?? '0ms';
  };
  return {
    w: leg(coordinator, replica, 'StoreRequest'),
    a: leg(replica, coordinator, 'Stored'),
    r: leg(coordinator, replica, 'FetchRequest'),
    s: leg(replica, coordinator, 'Fetched'),
    far: 0,
  };
}
