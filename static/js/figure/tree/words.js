/** The words beside the picture's shapes, and those that a screen reader says of them. */

import {textWidth} from '../../core/widths.js';
import {hex, serversOf} from '../zookeeper-values.js';
import {leaderIn, servingIn, timeLeft, knowledgeOf} from './ensemble.js';
import {clientIn} from './facts.js';
import {copyOf, nameOfSession} from './model.js';
import {indexOf} from './rows.js';
import {dataText, shortPath, elided} from './spelling.js';
import {isServersOwn, shownData, znodesOf} from './znodes.js';

/** @import {I18n} from '../../types.js' */
/** @import {Client} from './clients.js' */
/** @import {Model} from './model.js' */
/** @import {Row} from './rows.js' */

/** The width that a client's label has in the narrowest picture. */
const LABEL_EM = 8.5;

/** As zkCli names them. @type {Record<string, (row: Row) => string|number>} */
const FIELDS = {
  dataVersion: row => row.version,
  cversion: row => 2 * row.creates - row.children,
  numChildren: row => row.children,
  cZxid: row => hex(row.czxid),
  mZxid: row => hex(row.mzxid),
  pZxid: row => hex(row.pzxid),
};

/** What is noted under a znode: how a server's copy differs, and the fields that are spoken of.
 * @param {Model} model @param {I18n} i18n @param {{server?: string, fields?: string[], comparesAll?: boolean}} wanted
 * @returns {(row: Row) => string[]} */
export function notesIn(model, {t}, {server, fields = [], comparesAll}) {
  const {view, recent, tree} = model;
  const stale = recent.flatMap(({kind, params}) => (kind === 'stale' ? params.server : []));
  const copies = serversOf(view)
    .filter(id => !server && view.nodes[id].status !== 'crashed' && (comparesAll || stale.includes(id)))
    .map(id => ({id, znodes: znodesOf(copyOf(model, id))}));
  return row => {
    const {path, state} = row;
    if (state === 'coming') return [];
    if (state && state !== 'deleted') return [t(`tree.znode.${state}`, {who: [server]})];
    const hasVersion = recent.some(({kind, paths}) => kind === 'refused.version' && paths[0] === path);
    const versions = hasVersion || fields.includes('version') ? ['dataVersion', row.creates && 'cversion'] : [];
    const names = Object.keys(FIELDS).filter(name => [...versions, ...fields].includes(name));
    /** @type {Map<string, string[]>} */ const apart = new Map();
    for (const {id, znodes} of copies) {
      const theirs = znodes.get(path);
      const text = theirs ? dataText(theirs.data) : '';
      if (theirs?.mzxid !== znodesOf(tree).get(path)?.mzxid) apart.set(text, [...(apart.get(text) ?? []), id]);
    }
    return [
      ...(row.czxid && !state ? names.map(name => `${name} ${FIELDS[name](row)}`) : []),
      ...[...apart].map(([text, who]) => t(`tree.znode.${state ? 'extra' : text ? 'has' : 'lacks'}`, {who, text})),
    ];
  };
}

/** The latest setting is always whole. The one before it is added if both fit.
 * @param {import('../../types.js').Fields} state of a client @param {I18n['t']} t */
function knownBy(state, t) {
  const {settings, online} = knowledgeOf(state);
  if (online)
    return online === 'nobody' ? t('tree.belief.online.none') : t('tree.belief.online', {names: elided(online, 24)});
  const values = settings.map(it => elided(it, 12));
  if (!values.length) return '';
  const change = values.length > 1 ? [values.join(' → ')] : [];
  const value = values[values.length - 1];
  return [...change, t('tree.belief.setting', {value})].find(it => textWidth(it, 1) <= LABEL_EM) ?? value;
}

/** The owner of a znode that a session watches, or ''. @param {Model} model @param {number} session */
function ownerAhead(model, session) {
  const znodes = znodesOf(model.tree);
  const owners = model.watches.flatMap(it => (it.session === session && znodes.get(it.path)?.owner) || []);
  return owners.length ? nameOfSession(model, owners[0]) : '';
}

/** What a client believes, and how its session stands. @param {Model} model @param {Client} client @param {number} time
 * @param {I18n} i18n @param {boolean} namesServer @returns {[belief: string, session: string]} */
export function labelsOf(
  model,
  {name, machine, status, session, phase, belief, server, place},
  time,
  {t},
  namesServer,
) {
  const {view, tree, partialSince} = model;
  const known = machine && status !== 'crashed' ? knownBy(clientIn(model, machine), t) : '';
  const where = place && {...place, parent: place.parent.replace(/^.+\//s, '…/')};
  const hasNoZnode = () => !partialSince && !indexOf(znodesOf(tree)).bySession.has(session);
  const isMistaken = ['lock', 'master'].includes(belief) && (phase === 'expired' || hasNoZnode());
  const ahead = belief === 'waits' && ownerAhead(model, session);
  const claim = () => t(`tree.belief.${belief}${isMistaken ? '.wrongly' : ''}`, where);
  const believed = ahead ? t('tree.belief.waits.for', {who: ahead}) : belief ? claim() : known;
  if (!phase && view.network.slow?.some(link => link.includes(name) && link.includes(server)))
    return [believed, t('tree.session.slow')];
  if (!phase) return [believed, namesServer ? t('tree.session.at', {server}) : ''];
  if (phase !== 'silent') return [believed, phase === 'idle' ? '' : t(`tree.session.${phase}`)];
  if (view.nodes[name]?.since === time) return [believed, '']; // a class may be predicting what comes of this crash
  const left = timeLeft(view, session, time);
  return [
    believed,
    left === null ? t('tree.session.stopped') : t('tree.session.left', {seconds: (left / 1e6).toFixed(1)}),
  ];
}

/** @param {Model} model @param {Row & {client: string, notes: string[]}} row @param {I18n} i18n */
export function describeZnode(model, row, {t, comma}) {
  const {path, client, state, folded, notes} = row;
  const data = shownData(row);
  const watches = model.watches.filter(it => it.path === path).slice(0, 8);
  return [
    shortPath(path),
    state === 'deleted' && t('tree.znode.deleted'),
    row.protected && t('tree.znode.protected'),
    data && !isServersOwn(path) && dataText(data),
    client && t('tree.znode.owner', {who: client}),
    ...watches.map(it => `${nameOfSession(model, it.session)} ${t(`tree.watch.${it.kind}`)}`),
    folded && t('tree.znode.folded', {count: folded}),
    ...notes,
  ]
    .filter(Boolean)
    .join(comma);
}

/** Without the running timer, which would be read out again and again. @param {Model} model @param {Client} client @param {I18n} i18n */
export function describeClient(model, client, i18n) {
  const {t, comma} = i18n;
  const [belief, session] = labelsOf(model, client, 0, i18n, true);
  return [
    t('tree.client', {who: client.name}),
    client.status !== 'up' && t(`tree.server.${client.status}`),
    belief,
    isCutOff(model, client.machine) && t('tree.session.cut'),
    client.phase === 'silent' ? t('tree.session.silent') : session,
  ]
    .filter(Boolean)
    .join(comma);
}

/** Whether a client can talk to no server that serves, because of cuts. @param {Model} model @param {string} machine */
export function isCutOff({view}, machine) {
  const ends = view.network.cut.filter(link => link.includes(machine)).flat();
  return ends.length > 0 && servingIn(view).every(id => ends.includes(id));
}

/** @type {Record<string, string|undefined>} */
const PENDING_STATUS = {crash: 'crashed', restart: 'up'};

/** The status that a command will give a machine, if one is on its way. @param {import('./types.js').Scene} scene @param {string} id */
export const statusOf = ({pendingOf}, id) => PENDING_STATUS[pendingOf?.(id) ?? ''];

/** One of crashed, paused, leads, serves and looks. @param {Model} model @param {string} id */
export function standingOf({view}, id) {
  const {status} = view.nodes[id];
  return status !== 'up' ? status : leaderIn(view) === id ? 'leads' : servingIn(view).includes(id) ? 'serves' : 'looks';
}
