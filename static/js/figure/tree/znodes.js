/**
 * The tree of znodes as a value. A version is the one before plus a transaction, and its znodes are computed only when
 * somebody asks, so that a client with thousands of writes costs no copy for each.
 */

import {parentOf} from '../zookeeper-values.js';

/** @import {Fields} from '../../types.js' */
/** `data` is base64, and may be only the beginning. `children` counts them, and `creates` all that there have been.
 * It is `protected` if its ACL keeps anybody from reading it.
 * @typedef {{path: string, data: string, owner: number, version: number, creates: number, children: number, czxid: number,
 *   mzxid: number, pzxid: number, protected?: boolean}} Znode */
/** @typedef {Map<string, Znode>} Znodes */
/** @typedef {{zxid: number, znodes?: Znodes, previous?: Version, body?: Fields, session?: number}} Version */

const BLANK = {data: '', owner: 0, version: 0, creates: 0, children: 0, czxid: 0, mzxid: 0, pzxid: 0};
/** The znodes that servers create themselves, with the numbers of their children. */
const BUILT_IN = {'/': 1, '/zookeeper': 2, '/zookeeper/config': 0, '/zookeeper/quota': 0};
const CACHED_VERSIONS = 12;
const READ = 1;

/** @param {string} path @param {Partial<Znode>} [fields] @returns {Znode} */
export const znodeAt = (path, fields) => ({...BLANK, path, ...fields});

/** @param {number} zxid @param {Znode[]} znodes @returns {Version} */
export const versionOf = (zxid, znodes) => ({zxid, znodes: new Map(znodes.map(it => [it.path, it]))});

export const EMPTY = versionOf(
  0,
  Object.entries(BUILT_IN).map(([path, children]) => znodeAt(path, {children})),
);

/** The most recently used last. @type {Map<Version, Znodes>} */
const cache = new Map();

/** @param {Version} version @returns {Znodes} */
export function znodesOf(version) {
  const missing = [];
  let known = version;
  for (; known.previous && !cache.has(known); known = known.previous) missing.push(known);
  const before = /** @type {Znodes} */ (known.znodes ?? cache.get(known));
  const znodes = missing.length ? new Map(before) : before;
  for (const {zxid, body = {}} of missing.reverse()) apply(znodes, zxid, body);
  cache.delete(version);
  cache.set(version, znodes);
  if (cache.size > CACHED_VERSIONS) cache.delete([...cache.keys()][0]);
  return znodes;
}

/** The latest version that is not after a zxid, if the chain reaches back so far. @param {Version|undefined} version @param {number} zxid */
export function versionAt(version, zxid) {
  while (version && version.zxid > zxid) version = version.previous;
  return version;
}

/** The entries of a log after a version, up to a zxid. @param {Version} version @param {Fields[]} log @param {number} last */
export const entriesAfter = (version, log, last) => log.filter(({zxid}) => zxid > version.zxid && zxid <= last);

/** @param {Version} previous @param {Fields} entry of a log @returns {Version} */
export const withEntry = (previous, {zxid, command}) => ({
  zxid,
  previous,
  body: command.body,
  session: command.session,
});

/** A log has only the outline of a large transaction (docs/api.md). @param {Fields} entry */
export const isOutline = ({command}) => !('zxid' in command);

/** The paths that a transaction changes. @param {Fields} body @returns {string[]} */
export function pathsOf({txn, path, paths = [], bodies = []}) {
  return ['create', 'delete', 'setData', 'setACL'].includes(txn) ? [path] : [...paths, ...bodies.flatMap(pathsOf)];
}

/** @param {string|null|undefined|{begins: string}} data as the trace has it */
export const beginningOf = data => (typeof data === 'string' ? data : (data?.begins ?? '')).slice(0, 128);

/** As protocols/zookeeper/apply.py does. @param {Znodes} znodes @param {number} zxid @param {Fields} body */
function apply(znodes, zxid, body) {
  const {txn, path, owner, version, creates} = body;
  const data = beginningOf(body.data);
  if (txn === 'create') {
    change(znodes, parentOf(path), ({children}) => ({creates, children: children + 1, pzxid: zxid}));
    znodes.set(path, znodeAt(path, {data, owner, czxid: zxid, mzxid: zxid, pzxid: zxid, ...protectionBy(body.acl)}));
  } else if (txn === 'setData') change(znodes, path, () => ({data, version, mzxid: zxid}));
  else if (txn === 'setACL') change(znodes, path, () => ({protected: undefined, ...protectionBy(body.acl)}));
  else if (txn === 'multi') for (const part of body.bodies ?? []) apply(znodes, zxid, part);
  else if (txn === 'delete' || txn === 'closeSession')
    for (const gone of pathsOf(body)) {
      znodes.delete(gone);
      change(znodes, parentOf(gone), ({children}) => ({children: Math.max(0, children - 1), pzxid: zxid}));
    }
}

/** @param {{perms: number, scheme: string}[]} acl */
const protectionBy = acl =>
  acl.some(({perms, scheme}) => scheme === 'world' && perms & READ) ? {} : {protected: true};

/** The data that a picture shows: none of a protected znode. @param {Znode} znode */
export const shownData = znode => (znode.protected ? '' : znode.data);

/** A znode that is older than all known transactions exists all the same.
 * @param {Znodes} znodes @param {string} path @param {(znode: Znode) => Partial<Znode>} how */
function change(znodes, path, how) {
  const znode = znodes.get(path) ?? znodeAt(path);
  znodes.set(path, {...znode, ...how(znode)});
}

/** Servers change such data without a transaction, as a quota's usage, so the model does not know it. @param {string} path */
export const isServersOwn = path => path.startsWith('/zookeeper/');

/** The sequence number at the end of a name, or ''. @param {string} path */
export const numberOf = path => /\d{10}$/.exec(path)?.[0] ?? '';

/** The ephemeral sequential children of a znode, the lowest number first. @param {Znodes} znodes @param {string} parent */
export const queueAt = (znodes, parent) =>
  [...znodes.values()]
    .filter(({path, owner}) => owner && numberOf(path) && parentOf(path) === parent)
    .sort((a, b) => Number(numberOf(a.path)) - Number(numberOf(b.path)));
