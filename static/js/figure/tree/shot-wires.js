/** Chooses the messages of a frame. Those of the sentence are arrows with words, and the others only fly. */

import {EVENTS, errorName} from '../../lenses/shared/znode-requests.js';
import {SERVICE, serversOf} from '../zookeeper-values.js';
import {clientsIn} from './clients.js';
import {isCut} from './ensemble.js';
import {clientIn} from './facts.js';
import {dataText} from './spelling.js';
import {statusOf} from './words.js';
import {beginningOf} from './znodes.js';

/** @import {Trip} from './trips.js' */
/** @import {Scene, Shot, Subject, Wire} from './types.js' */

/** More arrows of one kind would hide each other. */
const MOST_ARROWS = 4;
const MOST_DOTS = 24;
/** The facts that are a server's answer. */
const ANSWERS = /^(read|listed|stale|synced|refused|watches\.(value|stale|again))/;
/** The servers' work on a write. */
const WORK = ['Proposal', 'Ack', 'Commit', 'Inform'];

/** @param {Wire['kind']} kind @param {string} from @param {string} to @param {Partial<Wire>} [more] @returns {Wire} */
const wire = (kind, from, to, more) => ({kind, from, to, message: 0, words: '', tone: 'muted', isTold: true, ...more});

/** As the shell spells an operation. @param {string} op */
const verbOf = op =>
  op
    .replace(/^create.*/, 'create')
    .replace(/^(get|set)Data$/, '$1')
    .replace(/^getChildren.*/, 'ls');

/** @param {Trip} trip @param {Subject} subject @returns {Wire[]} */
function wiresOfTrip(trip, {kind, who, fact, isFresh}) {
  const {name, server, leader = '', operation, call, hop, reply, answer, xid, zxid} = trip;
  const isOwn = isFresh && who.slice(0, MOST_ARROWS).includes(name);
  const isAsking = isOwn && ((kind === 'asks' && !reply) || (Boolean(zxid) && zxid === fact?.write?.zxid));
  const isAnswered = isOwn && xid > 0 && ANSWERS.test(kind) && trip.time <= (fact?.time ?? 0);
  const {error, result} = answer ?? {};
  const said = error ? (errorName(error) ?? '') : result?.data ? dataText(beginningOf(result.data)) : '';
  const tone = xid ? 'stake' : 'node';
  return [
    wire(xid ? 'request' : 'connect', name, server, {
      message: call,
      words: verbOf(operation.op),
      tone,
      isTold: isAsking,
    }),
    ...(hop ? [wire('hop', server, leader, {message: hop, tone, isTold: isAsking})] : []),
    ...(reply
      ? [wire('reply', server, name, {message: reply, words: said, tone: error ? 'bad' : 'muted', isTold: isAnswered})]
      : []),
  ];
}

/** The links of running clients to servers that they cannot reach, and the way of those that have moved.
 * @param {Scene} scene @param {Subject} subject @returns {Wire[]} */
function connectionsOf(scene, {kind, who, isFresh}) {
  const {model, i18n, network = model.view.network} = scene;
  const {nodes} = model.view;
  const isOutOfReach = (/** @type {string} */ machine, /** @type {string} */ id) =>
    id in nodes && ((statusOf(scene, id) ?? nodes[id].status) !== 'up' || isCut({...model.view, network}, machine, id));
  const all = clientsIn(model).flatMap(({name, machine, status, server, session}) => {
    const state = clientIn(model, machine);
    if (status !== 'up' || !(session || state.session)) return [];
    const hasMoved = isFresh && kind === 'moved' && who.includes(name) && server;
    const lost = hasMoved || state.phase !== 'connected' ? model.lostServers[name] : state.server;
    const broken = isOutOfReach(machine, lost) && lost !== server ? [wire('broken', name, lost, {tone: 'bad'})] : [];
    const moved = hasMoved ? [wire('connect', name, server, {tone: 'node', words: i18n.t('tree.wire.moves')})] : [];
    return broken.length + moved.length ? [[...broken, ...moved]] : [];
  });
  return all.slice(0, MOST_ARROWS).flat();
}

/** The links between servers that are cut apart from a partition. @param {Scene} scene @param {Shot['parted']} parted */
function cutLinks({model: {view}, network = view.network}, parted) {
  const ids = serversOf(view);
  const links = network.cut.filter(
    link => link.every(id => ids.includes(id)) && !parted.some(it => `${it}` === `${link}`),
  );
  const once = new Map(links.map(link => [`${link.toSorted()}`, link]));
  return [...once.values()].map(([from, to]) => wire('broken', from, to, {tone: 'bad'}));
}

/** @param {Scene} scene */
function slowLinks({model: {view}, i18n, network = view.network}) {
  const ids = serversOf(view);
  const links = (network.slow ?? []).filter(([from, to]) => ids.includes(from) && ids.includes(to));
  const once = [...new Map(links.map(([from, to]) => [`${[from, to].sort()}`, [from, to]])).values()];
  return once.slice(0, MOST_ARROWS).map(([from, to]) => wire('slow', from, to, {words: i18n.t('tree.wire.slow')}));
}

/** @param {Scene} scene @param {Subject} subject @param {import('./watchers.js').ShownWatch[]} watches
 * @param {Shot['parted']} parted @returns {Wire[]} */
export function wiresOf(scene, subject, watches, parted) {
  const {model, hidden = []} = scene;
  const {messages} = model.view;
  const links = [...cutLinks(scene, parted), ...slowLinks(scene), ...connectionsOf(scene, subject)];
  if (hidden.includes('messages')) return links;
  const notices = watches.flatMap(({name, fired}) => (fired?.notice ? {name, ...fired.notice} : []));
  const isNotifying = subject.isFresh && /notified|^closed|^deleted/.test(subject.kind);
  const all = [
    ...notices.map(({server, name, id, event}, i) =>
      wire('notice', server, name, {
        message: id,
        words: EVENTS[event],
        tone: 'purple',
        isTold: isNotifying && i < MOST_ARROWS,
      }),
    ),
    ...model.trips.flatMap(trip => wiresOfTrip(trip, subject)),
    ...Object.values(messages)
      .filter(({service, type}) => service === SERVICE && WORK.includes(type))
      .map(({id, src, dst, type}) =>
        wire('work', src, dst, {message: id, tone: type === 'Proposal' ? 'stake' : 'good', isTold: false}),
      ),
  ];
  const flying = all.filter(({isTold, message}) => !isTold && message in messages).slice(0, MOST_DOTS);
  return [...links, ...all.filter(({isTold}) => isTold), ...flying];
}
