/** From the facts to what the row shows, in words and tones, without any geometry. */

import {clientName} from '../../core/words.js';
import {FIRST_VALUE, policyOf, versionNumber} from '../../lenses/quorum/policies.js';
import {replaces, valuesOf} from '../../lenses/quorum/versions.js';
import {READER, WRITER, roleOf} from '../../core/roles.js';

/** @import {I18n} from '../../types.js' */
/** @import {Request} from '../../lenses/quorum/requests.js' */
/** @import {Version} from '../../lenses/quorum/versions.js' */
/** @import {Facts} from './facts.js' */
/** Writers stand above the servers, and readers below. @typedef {'w'|'r'} Side */
/** @typedef {{id: string, value: string, version: string, tone: string, isDown: boolean, side?: string}} Server */
/**
 * @typedef {object} Client
 * @property {string} id
 * @property {Side} side
 * @property {number} at where it stands, as an index of the servers that need not be whole
 * @property {string} title
 * @property {string} sub
 * @property {string} tone
 * @property {{server: string, asked: string[], quorum: string[], tone: string}} [request] its coordinator, whom that has asked,
 *   and who answered first
 * @property {string[]} [aim] who is to answer its next request first, if the visitor can choose that
 * @property {boolean} [isMoved] whether the visitor has moved it since its last request
 */
/** @typedef {{servers: Server[], clients: Client[], overlap: string[], late: {id: string, side: Side, text: string}[],
 *   formula?: {n: number, w: number, r: number, note: string}, hasApples?: boolean}} Model */
/** Where the visitor has put a client. @typedef {{ids: string[], at: number, isMoved?: boolean}} Aim */

/** More than these do not fit side by side on a phone. */
const MOST_ON_A_SIDE = 2;

/** @param {I18n} i18n @param {string} key @param {import('../../types.js').Fields} [params] */
export const say = (i18n, key, params) => i18n.t(`board.quorum.row.${key}`, params);

/** @param {Facts} facts @param {I18n} i18n @param {Record<Side, Aim>} [aims] in the playground @returns {Model} */
export function modelOf(facts, i18n, aims) {
  const {scene, read} = facts;
  const clients = clientsOf(facts, i18n, aims);
  const written = clients.flatMap(({side, request}) => (side === 'w' && request?.quorum) || []);
  return {
    servers: scene.members.map(id => serverOf(facts, id, i18n)),
    clients,
    overlap: read && !facts.isOvertaken(read) ? read.quorum.filter(id => written.includes(id)) : [],
    late: lateOf(facts, i18n),
    formula: scene.lens.hidesCounts ? undefined : formulaOf(facts, i18n),
  };
}

/** Of two concurrent versions, the later one is the rival. @param {Facts} facts @param {Version|Request} made a version, or its write */
function toneOf({newest, policy, requests}, {client, serial, value}) {
  const place = newest.findIndex(it => it.client === client && it.serial === serial);
  if (place < 0 || !client || !requests.length || (policy && value === FIRST_VALUE)) return 'old';
  return place ? 'rival' : 'new';
}

/** @param {Facts} facts @param {string} id @param {I18n} i18n @returns {Server} */
function serverOf(facts, id, i18n) {
  const [versions, homes] = [facts.versionsAt(id), facts.homesAt(id)];
  const server = {id, isDown: !facts.scene.up.includes(id), side: sideOf(facts, id, i18n)};
  const value = versions.map(it => it.value).join('|');
  if (!facts.replicas.includes(id) && !homes.length)
    return {...server, value, version: say(i18n, versions.length ? 'left-over' : 'spare'), tone: 'spare'};
  if (!versions.length) return {...server, value: '∅', version: '', tone: 'old'};
  return {
    ...server,
    value,
    version: homes.length ? say(i18n, 'hint', {homes: homes.join()}) : versionOf(facts, versions, i18n),
    tone: toneOf(facts, versions[versions.length - 1]),
  };
}

/** @param {Facts} facts @param {Version[]} versions @param {I18n} i18n */
function versionOf({options, newest, settings}, [first, second], i18n) {
  const isConcurrent = newest.length > 1 && !replaces(options, newest, first); // numbers would suggest an order
  if (second || isConcurrent) return say(i18n, 'sibling');
  return options.versions === 'last-write-wins'
    ? `${Math.round(first.stamp.at / 1000)} ms`
    : `v${versionNumber(settings.key, first)}`;
}

/** Walls cannot show that servers on both sides of another one belong together. @param {Facts} facts @param {string} id @param {I18n} i18n */
function sideOf({scene: {sides, members}}, id, i18n) {
  const isPlain = !sides || sides.flat().join() === members.join();
  return isPlain ? '' : say(i18n, 'side', {side: 1 + sides.findIndex(side => side.includes(id))});
}

/** @param {Facts} facts @param {I18n} i18n @param {Record<Side, Aim>} [aims] @returns {Client[]} */
function clientsOf(facts, i18n, aims) {
  const {scene, requests, write, read, policy} = facts;
  const isLatest = (/** @type {Request} */ it) => requests.findLast(({client}) => client === it.client) === it;
  const isRival = (/** @type {Request} */ it) => it.op === 'put' && (!it.outcome || toneOf(facts, it) !== 'old');
  const writes = [
    ...requests.filter(it => isRival(it) && it.client !== (write ?? facts.lastWrite)?.client),
    ...(write ? [write] : []),
  ];
  const reads = requests.filter(it => it.op === 'get' && (policy ? it === read : read && isLatest(it)));
  const idle = scene.clients.filter(id => ![...writes, ...reads].some(({client}) => client === id));
  return /** @type {Side[]} */ (['w', 'r']).flatMap(side => {
    const role = side === 'w' ? WRITER : READER;
    const latest = new Map((side === 'w' ? writes : reads).map(it => [it.client, it]));
    const clients = [...latest.values()].slice(-MOST_ON_A_SIDE).map(it => clientOf(facts, it, side, i18n));
    const waiting = clients.length ? undefined : aims || facts.isInPlayground ? role : idle.shift();
    if (waiting) clients.push(idleClient(facts, waiting, side, i18n));
    const moved = clients.find(({id}) => roleOf(id) === role) ?? clients[0];
    return clients.map(it =>
      aims && it === moved ? {...it, at: aims[side].at, aim: aims[side].ids, isMoved: aims[side].isMoved} : it,
    );
  });
}

/** A client's own W or R. @param {Facts} facts @param {string} id @param {Side} side @returns {number} */
const levelOf = ({scene, settings, policy}, id, side) =>
  (!policy && scene.view.nodes[id]?.services[scene.lens.client].state[side]) || settings[side];

/** @param {Facts} facts @param {string} id @param {Side} side @param {I18n} i18n @returns {Client} */
const idleClient = (facts, id, side, i18n) => ({
  ...{id, side, at: (facts.scene.members.length - 1) / 2},
  title:
    side === 'w' && facts.startingValue !== undefined
      ? say(i18n, 'put.ok', {client: clientName(id, i18n), value: facts.startingValue})
      : clientName(id, i18n),
  sub: facts.scene.lens.isUnconcluded ? '' : say(i18n, 'first', {need: levelOf(facts, id, side)}),
  tone: side === 'w' ? 'new' : 'read',
});

/** @param {Facts} facts @param {Request} request @param {Side} side @param {I18n} i18n @returns {Client} */
function clientOf(facts, request, side, i18n) {
  const {client, op, key, outcome, server, quorum, phase} = request;
  const value = op === 'put' ? request.value : (request.result ?? '∅');
  const need = request.level || facts.settings[side];
  const params = {client: clientName(client, i18n), key, value, need, have: quorum.length};
  const isStale = request === facts.read && facts.missed;
  const isOlder = request === facts.read && !isStale && facts.isOlder;
  const tone = side === 'r' ? 'read' : toneOf(facts, request) === 'rival' ? 'rival' : 'new';
  const ending = isStale ? '.stale' : outcome ? `.${outcome}` : '';
  const asksAll = phase !== 'ask' && outcome !== 'time-out' && (side === 'w' || facts.options.ask === 'all');
  const title = say(i18n, outcome === 'time-out' ? outcome : op + ending, params);
  const named = {id: client, side, at: facts.scene.members.indexOf(server), title};
  if (facts.isOvertaken(request)) return {...named, sub: say(i18n, 'get.overtaken'), tone: isStale ? 'bad' : tone};
  return {
    ...named,
    sub: say(i18n, isOlder ? 'get.older' : outcome === 'failed' ? 'few' : 'first', params),
    tone: isStale || isOlder ? 'bad' : outcome && outcome !== 'ok' ? 'failed' : tone,
    request: {server, quorum, tone, asked: [...new Set([...(asksAll ? facts.replicasOf(request) : []), ...quorum])]},
  };
}

/** One label for each server that a held message is for or from. @param {Facts} facts @param {I18n} i18n @returns {Model['late']} */
function lateOf(facts, i18n) {
  const labels = facts.late
    .filter(m => isDrawn(facts, m))
    .map(({type, src, dst, fields}) => ({
      id: isAnswer(type) ? src : dst,
      side: sideOfMessage({type, fields}),
      text: fields.versions?.length ? say(i18n, 'late', {value: valuesOf(fields.versions)}) : say(i18n, 'late.bare'),
    }));
  return [...new Map(labels.map(it => [it.side + it.id, it])).values()];
}

/** @param {string} type */
export const isAnswer = type => ['Stored', 'Fetched', 'HandoffAck', 'QuorumReply'].includes(type);

/** Of a message between servers. @param {Pick<import('../../types.js').Message, 'type'|'fields'>} m @returns {Side} */
export const sideOfMessage = ({type, fields}) => (type.startsWith('Fetch') || fields.purpose ? 'r' : 'w');

/** A held message is left out once it can change nothing on the screen: its read is not drawn, or the playground has
 * cleared it away for a new write. @param {Facts} facts @param {import('../../types.js').Message} m */
export function isDrawn({read, all, scene, policy}, {id, type, held, sent, fields}) {
  if (!held) return true;
  if (type.startsWith('Fetch')) return fields.operation === `${read?.client}/${read?.serial}`;
  return !policy || id in scene.view.messages || sent >= (all.at(-1)?.asked ?? 0);
}

/** The formula is about the write that is drawn. If that would promise an overlap while a read can miss another write, such
 * as one from before N was raised, it is about that write. @param {Facts} facts @param {I18n} i18n */
function formulaOf(facts, i18n) {
  const {write, policy} = facts;
  const own = formulaAbout(facts, write);
  const isSettled = policy && (!write || write.outcome);
  const missable = isSettled && own.promises && facts.missable;
  const {n, w, r, note} = missable ? formulaAbout(facts, missable) : own;
  return {n, w, r, note: note && say(i18n, `note.${note}`)};
}

/** @param {Facts} facts @param {Request|undefined} write */
function formulaAbout(facts, write) {
  const {settings, read, scene, options} = facts;
  const reader = scene.view.nodes[scene.clients.at(-1) ?? '']?.services[scene.lens.client].state;
  const n = facts.widestN(write);
  const w = write?.level || settings.w;
  const r = read?.level || (!reader?.policy && reader?.r) || settings.r;
  const isSloppy = settings.sloppy || (write && policyOf(options, write).sloppy);
  if (w + r > n && write?.outcome === 'failed') return {n, w, r, note: 'failed', promises: false};
  if (w + r > n && isSloppy) return {n, w, r, note: 'sloppy', promises: false};
  return {n, w, r, note: originOf(facts, write, {n, w}), promises: w + r > n};
}

/** The note that says where the formula's numbers come from, or '' if they are the present ones.
 * @param {Facts} facts @param {Request|undefined} write @param {{n: number, w: number}} numbers */
function originOf({settings, policy, all}, write, {n, w}) {
  if (n === settings.n && w === settings.w) return '';
  if (policy && write !== all.findLast(({op}) => op === 'put')) return 'older';
  if (n === settings.n) return 'earlier';
  return w === settings.w ? 'earlier.n' : 'earlier.w.n';
}
