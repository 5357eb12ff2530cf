/**
 * Reads the text of a backup. It may be in one of three formats:
 *
 *     ours       {"zookeeper": {"root": "/app"}, "znodes": [{"path": "/app", "text": "…", "acl": […], "kind": "…"}]}
 *     zk-shell   {"/app": {"content": "BASE64", "acls": [{"perms": 31, "id": {"scheme": "world", "id": "anyone"}}]}}
 *     zkui       lines: `/parent=name=value`, `-/path` to delete, and `# comment`
 *
 * The other two follow `JSONProxy` in zk-shell's copy_util.py, and zkui's `Export`, `Import` and `ZooKeeperUtil`.
 */

import {Unreadable} from '../../core/unreadable.js';
import {bytesOf, join, parentOf, textOf} from '../../figure/zookeeper-values.js';
import {FLAGS, MAX_TTL_MS} from './creating.js';
import {mistakeAt, parseJson} from './import-json.js';
import {commonRoot, isPath, isWithin} from './import-paths.js';

/** @import {AclEntry} from './creating.js' */

/** A znode of a file, whose entry begins at the index `at`. Data that is UTF-8 is `text`, and other data is `data`, in
 * base64 or null. The file lacks the data of a `withheld` znode. `acl` and `kind` are absent if the file does not say.
 * @typedef {{path: string, at: number, text?: string, data?: string|null, withheld?: boolean, acl?: AclEntry[],
 *   kind?: string, ttl?: number, isDeletion?: boolean}} Entry */

/** `root` is the subtree that the file is a copy of.
 * @typedef {{format: 'own'|'zk-shell'|'zkui', root: string, entries: Entry[], text: string}} Backup */

export const MAX_FILE_BYTES = 50_000_000;
export const MAX_ENTRIES = 100_000;

const ZKUI_HEADER = '#App Config Dashboard (ACD) dump';
/** zkui writes this in place of a password, unless an administrator exports. */
const ZKUI_HIDDEN = 'SOPA/PIPA BLACKLISTED VALUE';
const MAX_QUOTED_CHARS = 100;

/** @param {string} given @returns {Backup} Throws Unreadable. */
export function readBackup(given) {
  if (given.length > MAX_FILE_BYTES) throw new Unreadable('import-file-size', {most: MAX_FILE_BYTES / 1e6});
  const text = given.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  return /^\s*[{[]/.test(text) ? readJson(text) : readZkui(text);
}

/** @param {number} count of a file's entries */
function checkCount(count) {
  if (!count) throw new Unreadable('import-empty', {});
  if (count > MAX_ENTRIES) throw new Unreadable('import-too-many-entries', {most: MAX_ENTRIES});
}

/** @param {unknown} value */
const quoted = value => (typeof value === 'string' ? value : (JSON.stringify(value) ?? '')).slice(0, MAX_QUOTED_CHARS);

// --- JSON ----------------------------------------------------------------------------------------------------

/** @param {string} text @returns {Backup} */
function readJson(text) {
  const {value, starts} = parseJson(text);
  if (Array.isArray(value.znodes)) return readOwn(text, value, starts);
  const paths = Object.keys(value);
  if (paths.length && !paths.some(path => path.startsWith('/'))) throw new Unreadable('import-format', {});
  checkCount(paths.length);
  const entries = paths.map(path => {
    const at = starts.get(value[path]) ?? Math.max(0, text.indexOf(JSON.stringify(path)));
    return zkShellEntry(text, at, path, value[path]);
  });
  return {format: 'zk-shell', root: commonRoot(paths), entries, text};
}

/** @param {string} text @param {any} value @param {Map<unknown, number>} starts @returns {Backup} */
function readOwn(text, {zookeeper, znodes}, starts) {
  const root = zookeeper?.root;
  if (!isPath(root)) throw new Unreadable('import-format', {});
  checkCount(znodes.length);
  /** @type {Map<string, Entry>} */ const entries = new Map();
  for (const row of znodes) {
    const entry = ownEntry(text, starts.get(row) ?? starts.get(znodes) ?? 0, row);
    const {path, at} = entry;
    if (!isWithin(path, root)) throw mistakeAt(text, at, 'import-outside', {path, root});
    if (entries.has(path)) throw mistakeAt(text, at, 'import-twice', {path});
    entries.set(path, entry);
  }
  return {format: 'own', root, entries: [...entries.values()], text};
}

/** @param {string} file @param {number} at @param {any} row @returns {Entry} */
function ownEntry(file, at, row) {
  const {path, text, data = null, withheld = false, acl, kind, ttl} = row ?? {};
  if (!isPath(path)) throw mistakeAt(file, at, 'import-path', {path: quoted(path ?? row)});
  if (text === undefined && row.data === undefined) throw mistakeAt(file, at, 'import-no-data', {path});
  const contents = text === undefined ? decoded(data) : {text};
  const isTtl = Number.isInteger(ttl) && ttl > 0 && ttl <= MAX_TTL_MS;
  checkFields(file, at, path, {
    text: text === undefined || (typeof text === 'string' && !/\p{Surrogate}/u.test(text)),
    data: Boolean(contents) && (text === undefined || data === null),
    withheld: typeof withheld === 'boolean',
    acl: acl === undefined || isAcl(acl),
    kind: kind === undefined || Object.keys(FLAGS).includes(kind),
    ttl: kind === 'ttl' ? isTtl : ttl === undefined,
  });
  return {path, at, ...contents, withheld, acl: acl?.map(plainAclEntry), kind, ttl};
}

/** @param {string} file @param {number} at @param {string} path @param {any} value @returns {Entry} */
function zkShellEntry(file, at, path, value) {
  if (!isPath(path)) throw mistakeAt(file, at, 'import-path', {path: quoted(path)});
  const {content, acls = []} = value ?? {};
  const contents = decoded(content);
  const acl = Array.isArray(acls) ? acls.map(zkShellAclEntry) : null;
  checkFields(file, at, path, {content: Boolean(contents), acls: acl?.length === 0 || isAcl(acl)});
  return {path, at, ...contents, ...(acl?.length ? {acl} : {})};
}

/** The defaults are zk-shell's. Anything but an object gives an entry that `isAcl` refuses. @param {any} given @returns {AclEntry} */
function zkShellAclEntry(given) {
  const {perms = 31, id = {}} = given ?? {};
  const isObject = [given, id].every(it => it && typeof it === 'object');
  return {perms: isObject ? perms : -1, scheme: id?.scheme ?? 'world', id: id?.id ?? 'anyone'};
}

/** @param {AclEntry} entry */
const plainAclEntry = ({perms, scheme, id}) => ({perms, scheme, id});

/** @param {any} acl */
const isAcl = acl =>
  Array.isArray(acl) &&
  acl.length > 0 &&
  acl.every(
    it =>
      Number.isInteger(it?.perms) &&
      it.perms >= 0 &&
      it.perms < 2 ** 31 &&
      typeof it.scheme === 'string' &&
      typeof it.id === 'string',
  );

/** @param {string} file @param {number} at @param {string} path @param {Record<string, boolean>} areValid by field */
function checkFields(file, at, path, areValid) {
  const field = Object.keys(areValid).find(name => !areValid[name]);
  if (field)
    throw mistakeAt(file, at, field === 'data' || field === 'content' ? 'import-base64' : 'import-field', {
      path,
      field,
    });
}

/** Data in the form of an `Entry`, or undefined if this is neither base64 nor null. @param {unknown} base64 */
function decoded(base64) {
  if (base64 === null) return {data: null};
  if (typeof base64 !== 'string') return undefined;
  try {
    const text = textOf(/** @type {Uint8Array} */ (bytesOf(base64)));
    return text === null ? {data: btoa(atob(base64))} : {text};
  } catch {
    return undefined;
  }
}

// --- zkui ----------------------------------------------------------------------------------------------------

/** As in zkui, the later line counts if a znode is both deleted and set. @param {string} text @returns {Backup} */
function readZkui(text) {
  /** @type {Map<string, Entry>} */ const entries = new Map();
  const isExported = text.startsWith(ZKUI_HEADER);
  for (const {0: line, index = 0} of zkuiLines(text)) {
    const entry = line.startsWith('-') ? zkuiDeletion(text, index, line) : zkuiValue(text, index, line, isExported);
    const earlier = entries.get(entry.path);
    if (earlier && !earlier.isDeletion && !entry.isDeletion && earlier.text !== entry.text)
      throw mistakeAt(text, index, 'import-twice', {path: entry.path});
    entries.set(entry.path, entry);
  }
  return {format: 'zkui', root: commonRoot([...entries.keys()].map(parentOf)), entries: [...entries.values()], text};
}

/** The lines that are neither empty nor comments. @param {string} text */
function zkuiLines(text) {
  const lines = [];
  for (const line of text.matchAll(/\S[^\n]*/g)) if (!line[0].startsWith('#')) checkCount(lines.push(line));
  checkCount(lines.length);
  return lines;
}

/** @param {string} file @param {number} at @param {string} line @returns {Entry} */
function zkuiDeletion(file, at, line) {
  const path = line.slice(1).trim();
  if (!isPath(path) || path === '/') throw mistakeAt(file, at, 'import-path', {path: quoted(path)});
  return {path, at, isDeletion: true};
}

/** Spaces around `=` would become part of a name, so only a file that zkui has written may have them. zkui writes
 * U+FFFD for bytes that are not text, so such a value is lost.
 * @param {string} file @param {number} at @param {string} line @param {boolean} isExported @returns {Entry} */
function zkuiValue(file, at, line, isExported) {
  const [, parent, name, value] = /^(\/[^=]*)=([^=]+)=(.*)$/s.exec(line) ?? [];
  if (!parent) throw mistakeAt(file, at, 'import-line', {text: quoted(line)});
  if (!isExported && (parent !== parent.trim() || name !== name.trim()))
    throw mistakeAt(file, at, 'import-spaces', {text: quoted(line)});
  const path = join(parent.replace(/(.)\/$/, '$1'), name);
  if (!isPath(path)) throw mistakeAt(file, at, 'import-path', {path: quoted(path)});
  return {path, at, text: zkuiText(value), withheld: value === ZKUI_HIDDEN || value.includes('\ufffd')};
}

/** What comes back from a zkui file of this text: it has no carriage returns, and `\n` is a line break. @param {string} text */
export const zkuiText = text => text.replaceAll('\r', '').replaceAll('\\n', '\n');
