/** From the facts to what the row shows of the store, in words and tones, without any geometry. */

import {clientName} from '../../core/words.js';
import {FIRST_VALUE, policyOf, versionNumber} from '../../lenses/quorum/policies.js';
import {replaces, valuesOf} from '../../lenses/quorum/versions.js';
import {READER, WRITER, roleOf} from '../../core/roles.js';

/** @import {I18n} from '../../types.js' */
/** @import {Request} from '../../lenses/quorum/requests.js' */
/** @import {Version} from '../../lenses/quorum/versions.js' */
/** @import {Facts} from './facts.js' */
/** Writers stand above the servers, and readers below. @typedef {'w'|'r'} Side */
/**
 * @typedef {object} Replica
 * @property {string} id
 * @property {import('../../lenses/shared/shelf-types.js').Cell[]} cells one for each sibling
 * @property {string} value of all its cells
 * @property {string} version
 * @property {string} tone `new`, `rival`, `old` or `spare`
 * @property {string} note such as “no copy”
 * @property {boolean} isDown
 * @property {boolean} isStandIn
 * @property {string} [side] of a partition, where the walls cannot show it
 */
/**
 * A request as a rail.
 * @typedef {object} Rail
 * @property {string} server its coordinator
 * @property {string[]} asked
 * @property {string[]} quorum those that have answered in time
 * @property {string[]} missing as many of the others as it still needs
 * @property {'open'|'answered'|'failed'} state
 * @property {string} tone
 */
/**
 * @typedef {object} Client
 * @property {string} id
 * @property {Side} side
 * @property {number} at where it stands, as an index of the servers that need not be whole
 * @property {string} title
 * @property {string} sub
 * @property {string} tone
 * @property {import('../faces.js').Mood} mood
 * @property {string} [value] in its title
 * @property {string} [valueTone]
 * @property {Rail} [request]
 * @property {string[]} [aim] who is to answer its next request first, if the visitor can choose that
 * @property {boolean} [isMoved] whether the visitor has moved it since its last request
 * @property {boolean} [isPresent] whether it has joined the cluster
 * @property {boolean} [isLatest] false if the same client has made a later request on the other side
 * @property {boolean} [isSubject]
 * @property {boolean} [isPointedAt]
 */
/** A held message beside its replica. `mark` is what the visitor has arranged for it.
 * @typedef {{id: string, side: Side, text: string, short: string, message: number, isRival: boolean, mark?: string}} Late */
/** `unreached` has the replicas that a crash or a cut keeps from a request.
 * @typedef {{servers: Replica[], clients: Client[], overlap: string[], late: Late[], unreached: {id: string, side: Side}[],
 *   formula?: {n: number, w: number, r: number, note: string}}} Model */
/** The side on which each client waits, and those that the sentence names. @typedef {{homes: Record<string, Side>, named: string[]}} Roles */
/** Where the visitor has put a client. @typedef {{ids: string[], at: number, isMoved?: boolean}} Aim */

/** More than these do not fit side by side on a phone. */
const MOST_ON_A_SIDE = 2;

/** @param {I18n} i18n @param {string} key @param {import('../../types.js').Fields} [params] */
export const say = (i18n, key, params) => i18n.t(`board.quorum.row.${key}`, params);

/** @param {Facts} facts @param {I18n} i18n @param {Record<Side, Aim>} [aims] in the playground @param {Roles} [roles]
 * @returns {Model} */
export function modelOf(facts, i18n, aims, roles = {homes: {}, named: []}) {
  const {scene, read} = facts;
  const clients = clientsOf(facts, i18n, roles, aims).map(it => ({...it, isPresent: it.id in scene.view.nodes}));
  const written = clients.flatMap(({side, request}) => (side === 'w' && request?.quorum) || []);
  const isMeeting = read && !facts.isOvertaken(read) && !scene.lens.isUnconcluded && !scene.lens.isValuesOnly;
  const late = lateOf(facts, i18n);
  return {
    servers: scene.members.map(id => replicaOf(facts, id, i18n)),
    clients,
    overlap: isMeeting ? read.quorum.filter(id => written.includes(id)) : [],
    late,
    unreached: clients
      .flatMap(it => unreachedBy(facts, it).map(id => ({id, side: it.side})))
      .filter(({id, side}) => side === 'r' || !written.includes(id)) // in a rival's tab, it would pass for the rival's
      .filter((it, i, all) => ![...late, ...all.slice(0, i)].some(({id, side}) => id === it.id && side === it.side)),
    formula: scene.lens.hidesCounts || scene.lens.isValuesOnly ? undefined : formulaOf(facts, i18n),
  };
}

/** The replicas that lack a write, or whose answer a failed read lacks, and that its coordinator cannot reach.
 * @param {Facts} facts @param {Client} client */
function unreachedBy(facts, {side, request, value}) {
  if (!request || request.state === 'open' || (side === 'r' && request.state !== 'failed')) return [];
  const {scene} = facts;
  const lacks = (/** @type {string} */ id) =>
    side === 'r' || !facts.versionsAt(id).some(it => facts.named(it.value) === value);
  const isAway = (/** @type {string} */ id) => !scene.up.includes(id) || !scene.talk(request.server, id);
  return request.asked.filter(id => !request.quorum.includes(id) && lacks(id) && isAway(id));
}

/** Of two concurrent versions, the later one is the rival. @param {Facts} facts @param {Version|Request} made a version, or its write */
function toneOf({newest, policy, requests}, {client, serial, value}) {
  const place = newest.findIndex(it => it.client === client && it.serial === serial);
  if (place < 0 || !client || !requests.length || (policy && value === FIRST_VALUE)) return 'old';
  return place ? 'rival' : 'new';
}

/** A copy is dashed until its write is confirmed. @param {Facts} facts @param {Version} version @returns {Replica['cells'][0]} */
export function cellOf(facts, version) {
  const tone = toneOf(facts, version);
  const cell = {key: 'copy', text: facts.named(version.value)};
  if (tone === 'old') return {...cell, look: 'pale'};
  const write = facts.all.find(({client, serial}) => client === version.client && serial === version.serial);
  return {
    ...cell,
    tone: tone === 'rival' ? 'blue' : 'stake',
    look: write && write.outcome !== 'ok' ? 'dashed' : 'solid',
  };
}

/** @param {Facts} facts @param {string} id @param {I18n} i18n @returns {Replica} */
function replicaOf(facts, id, i18n) {
  const [versions, homes] = [facts.versionsAt(id), facts.homesAt(id)];
  const replica = {
    ...{id, isDown: !facts.scene.up.includes(id), side: sideOf(facts, id, i18n), isStandIn: homes.length > 0},
    ...{value: versions.map(it => it.value).join('|'), version: '', note: ''},
    cells: versions.map(it => cellOf(facts, it)),
  };
  if (!facts.replicas.includes(id) && !homes.length)
    return {...replica, note: say(i18n, versions.length ? 'left-over' : 'spare'), tone: 'spare'};
  if (!versions.length)
    return {...replica, value: '∅', cells: [{key: 'copy', text: facts.named('∅'), look: 'pale'}], tone: 'old'};
  const isSibling =
    versions.length > 1 || (facts.newest.length > 1 && !replaces(facts.options, facts.newest, versions[0]));
  return {
    ...replica,
    version: isSibling || facts.scene.lens.isValuesOnly ? '' : versionOf(facts, versions[0]), // numbers would suggest an order
    note: homes.length ? say(i18n, 'hint', {homes: homes.join()}) : isSibling ? say(i18n, 'sibling') : '',
    tone: toneOf(facts, versions[versions.length - 1]),
  };
}

/** @param {Facts} facts @param {Version} version */
const versionOf = ({options, settings}, version) =>
  options.versions === 'last-write-wins'
    ? `@${Math.round(version.stamp.at / 1000)} ms`
    : `v${versionNumber(settings.key, version)}`;

/** Walls cannot show that servers on both sides of another one belong together. @param {Facts} facts @param {string} id @param {I18n} i18n */
function sideOf({scene: {sides, members}}, id, i18n) {
  const isPlain = !sides || sides.flat().join() === members.join();
  return isPlain ? '' : say(i18n, 'side', {side: 1 + sides.findIndex(side => side.includes(id))});
}

/** @param {Facts} facts @param {I18n} i18n @param {Roles} roles @param {Record<Side, Aim>} [aims] @returns {Client[]} */
function clientsOf(facts, i18n, {homes, named}, aims) {
  const {scene, requests, write, read, policy} = facts;
  const isLatest = (/** @type {Request} */ it) => requests.findLast(({client}) => client === it.client) === it;
  const isRival = (/** @type {Request} */ it) => it.op === 'put' && (!it.outcome || toneOf(facts, it) !== 'old');
  const writes = [
    ...requests.filter(it => isRival(it) && it.client !== (write ?? facts.lastWrite)?.client),
    ...(write ? [write] : []),
  ];
  const reads = requests.filter(it => it.op === 'get' && (policy ? it === read : read && isLatest(it)));
  const idle = scene.clients.filter(id => ![...writes, ...reads].some(({client}) => client === id));
  const homeOf = (/** @type {string} */ id) => homes[id] ?? (scene.clients.indexOf(id) % 2 ? 'r' : 'w');
  return /** @type {Side[]} */ (['w', 'r']).flatMap(side => {
    const role = side === 'w' ? WRITER : READER;
    const latest = new Map((side === 'w' ? writes : reads).map(it => [it.client, it]));
    const clients = [...latest.values()].slice(-MOST_ON_A_SIDE).map(it => clientOf(facts, it, side, i18n));
    const isPlayed = aims || facts.isInPlayground;
    const atHome = idle
      .filter(id => homeOf(id) === side)
      .sort((a, b) => Number(named.includes(b)) - Number(named.includes(a)));
    const waiting = isPlayed ? (clients.length ? [] : [role]) : atHome.slice(0, MOST_ON_A_SIDE - clients.length);
    const at = waitingPlace(scene.members.length, clients);
    clients.push(...waiting.map(id => idleClient(facts, id, side, at, i18n)));
    const moved = clients.find(({id}) => roleOf(id) === role) ?? clients[0];
    return clients.map(it =>
      aims && it === moved ? {...it, at: aims[side].at, aim: aims[side].ids, isMoved: aims[side].isMoved} : it,
    );
  });
}

/** A client's own W or R. @param {Facts} facts @param {string} id @param {Side} side @returns {number} */
const levelOf = ({scene, settings, policy}, id, side) =>
  (!policy && scene.view.nodes[id]?.services[scene.lens.client].state[side]) || settings[side];

/** A client without a request waits in the middle, or at the edge that is farther from one that has one.
 * @param {number} servers @param {Client[]} others on its side */
function waitingPlace(servers, [other]) {
  const middle = (servers - 1) / 2;
  return !other ? middle : other.at > middle ? -1 : servers;
}

/** @param {Facts} facts @param {string} id @param {Side} side @param {number} at @param {I18n} i18n @returns {Client} */
const idleClient = (facts, id, side, at, i18n) => ({
  ...{id, side, at, mood: 'calm', isLatest: true},
  title:
    side === 'w' && facts.startingValue !== undefined
      ? say(i18n, 'put.ok', {client: clientName(id, i18n), value: facts.startingValue})
      : clientName(id, i18n),
  sub: facts.scene.lens.isUnconcluded ? '' : say(i18n, 'waits', {need: levelOf(facts, id, side), n: facts.settings.n}),
  tone: side === 'w' ? 'new' : 'read',
});

/** @param {Facts} facts @param {Request} request @param {Side} side @param {number} need @param {string} tone @returns {Rail} */
function railOf(facts, request, side, need, tone) {
  const {server, quorum, phase, outcome} = request;
  const {members} = facts.scene;
  const asksAll = phase !== 'ask' && outcome !== 'time-out' && (side === 'w' || facts.options.ask === 'all');
  const asked = [...new Set([...(asksAll ? facts.replicasOf(request) : []), ...quorum])];
  const distance = (/** @type {string} */ id) => Math.abs(members.indexOf(id) - members.indexOf(server));
  const silent = asked.filter(id => !quorum.includes(id)).sort((a, b) => distance(a) - distance(b));
  const missing = silent.slice(0, Math.max(0, need - quorum.length));
  return {server, quorum, asked, missing, tone, state: !outcome ? 'open' : outcome === 'ok' ? 'answered' : 'failed'};
}

/** The key of the line that says how many have answered a request. @param {Facts} facts @param {Request} request */
function countOf({options}, {op, outcome, phase}) {
  if (phase === 'write-back') return 'written-back';
  if (outcome !== 'ok') return outcome === 'failed' ? 'few' : outcome ? 'unknown' : 'so-far';
  return op === 'put' ? 'confirmed' : options.ask === 'all' ? 'first' : 'asked';
}

/** @param {Facts} facts @param {Request} request @param {Side} side @param {I18n} i18n @returns {Client} */
function clientOf(facts, request, side, i18n) {
  const {client, op, key, outcome, server, quorum, copies} = request;
  const bare = op === 'put' ? request.value : (request.result ?? '∅');
  const value = outcome ? facts.named(bare) : bare; // the title of an open request has its key anyway
  const need = request.level || facts.settings[side];
  const {n} = policyOf(facts.options, request);
  const params = {client: clientName(client, i18n), key, value, need, n, copies, have: quorum.length};
  const isJudged = request === facts.read && !facts.scene.lens.isUnconcluded;
  const isStale = isJudged && facts.missed;
  const isOlder = isJudged && !isStale && facts.isOlder;
  const tone = side === 'r' ? 'read' : toneOf(facts, request) === 'rival' ? 'rival' : 'new';
  const ending = isStale ? '.stale' : outcome ? `.${outcome}` : '';
  const hasFailed = outcome && outcome !== 'ok';
  /** @type {Client} */ const drawn = {
    ...{id: client, side, value, at: facts.scene.members.indexOf(server)},
    title: say(i18n, outcome === 'time-out' ? outcome : op + ending, params),
    sub: say(i18n, isOlder ? 'get.older' : countOf(facts, request), params),
    tone: isStale || isOlder ? 'bad' : hasFailed ? 'failed' : tone,
    valueTone: side === 'w' ? tone : request.versions?.length === 1 ? toneOf(facts, request.versions[0]) : 'old',
    mood: !outcome ? 'waiting' : isStale || isOlder || hasFailed ? 'sad' : 'glad',
    isLatest: facts.requests.findLast(it => it.client === client) === request,
  };
  if (facts.isOvertaken(request)) return {...drawn, sub: say(i18n, 'get.overtaken')};
  return {...drawn, request: railOf(facts, request, side, need, tone)};
}

/** One label for each server that a held message is for or from. @param {Facts} facts @param {I18n} i18n @returns {Late[]} */
function lateOf(facts, i18n) {
  const {view, members} = facts.scene;
  const labels = facts.late
    .filter(m => isDrawn(facts, m) && !view.network.manual)
    .map(({id: message, type, src, dst, fields}) => {
      const value = isAnswer(type) ? '' : valuesOf(fields.versions ?? []);
      return {
        ...{id: isAnswer(type) ? src : dst, side: sideOfMessage({type, fields}), message},
        isRival: Boolean(value) && toneOf(facts, fields.versions.at(-1)) === 'rival',
        text: value ? say(i18n, 'late', {value}) : say(i18n, isAnswer(type) ? 'late.reply' : 'late.bare'),
        short: value ? say(i18n, 'late.short', {value}) : say(i18n, 'late.bare'),
      };
    });
  return [...new Map(labels.map(it => [it.side + it.id, it])).values()].filter(({id}) => members.includes(id));
}

/** Whether a partition has put these nodes on different sides. @param {string[][]} sides @param {string[]} ids */
export const areApart = (sides, ids) =>
  ids.every(id => sides.flat().includes(id)) && !sides.some(side => ids.every(id => side.includes(id)));

/** @param {string} type */
export const isAnswer = type => ['Stored', 'Fetched', 'HandoffAck', 'QuorumReply'].includes(type);

/** Of a message between servers. @param {Pick<import('../../types.js').Message, 'type'|'fields'>} m @returns {Side} */
export const sideOfMessage = ({type, fields}) => (type.startsWith('Fetch') || fields.purpose ? 'r' : 'w');

/** A held message is left out once it can change nothing on the screen: its read is not drawn, or the playground has
 * cleared it away for a new write. @param {Facts} facts @param {import('../../types.js').Message} m */
function isDrawn({read, all, scene, policy}, {id, type, held, sent, fields}) {
  if (!held) return true;
  if (type.startsWith('Fetch')) return fields.operation === `${read?.client}/${read?.serial}`;
  return !policy || id in scene.view.messages || sent >= (all.at(-1)?.asked ?? 0);
}

/** The formula is about the write that is drawn. If that would promise an overlap while a read can miss another write, such
 * as one from before N was raised, it is about that write. @param {Facts} facts */
export function subjectOfFormula(facts) {
  const {write, policy} = facts;
  const isSettled = policy && (!write || write.outcome);
  return (isSettled && formulaAbout(facts, write).promises && facts.missable) || write;
}

/** @param {Facts} facts @param {I18n} i18n */
function formulaOf(facts, i18n) {
  const {n, w, r, note} = formulaAbout(facts, subjectOfFormula(facts));
  return {n, w, r, note: note && say(i18n, `note.${note}`)};
}

/** @param {Facts} facts @param {Request|undefined} write */
export function formulaAbout(facts, write) {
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
