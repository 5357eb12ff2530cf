/**
 * Compares a backup with the tree, and decides what an import does with each znode. It is pure, and knows of the tree
 * only what the export route has given this reader.
 *
 *     add         creates what is missing
 *     overwrite   also sets data that differs, and follows zkui's lines that delete
 *     restore     also deletes what the file lacks, and replaces a znode whose ACL or kind differs, because a multi
 *                 cannot set an ACL
 */

import {Unreadable} from '../../core/unreadable.js';
import {parentOf} from '../../figure/zookeeper-values.js';
import {OPEN} from './creating.js';
import {READ, allowsAnyone, isMasked, isSameAcl, isSupported} from './import-acl.js';
import {MAX_ENTRIES, zkuiText} from './import-formats.js';
import {mistakeAt} from './import-json.js';
import {ancestorsOf, isPath, isSystem, isWithin, movedPath, withAncestors} from './import-paths.js';

/** @import {AclEntry} from './creating.js' */
/** @import {Backup, Entry} from './import-formats.js' */

/** The file's subtree `source` goes to `target`.
 * @typedef {{mode: string, source: string, target: string, hasEphemerals: boolean}} Choices */

/** A znode as the export route gives it. @typedef {{path: string, text?: string, data?: string|null, withheld?: boolean,
 *   acl: AclEntry[], kind: string, ttl?: number, version: number, czxid: number, creates: number}} Znode */

/** An entry at its place in the tree. The file only implies a parent that it has no entry for.
 * @typedef {Entry & {isImplied?: boolean}} Wanted */

/** `note` names the text `zk.import.why.NOTE`.
 * @typedef {{action: 'create'|'set'|'replace'|'delete'|'skip'|'same', note?: string}} Verdict */

/** @typedef {Verdict & {path: string, wanted?: Wanted, now?: Znode}} Step */

export const MODES = ['add', 'overwrite', 'restore'];

/** @param {string} note @returns {Verdict} */
const skip = note => ({action: 'skip', note});

/** The chosen part of a file by its paths in the tree, with all parents. Throws Unreadable.
 * @param {Backup} backup @param {Choices} choices */
export function wantedZnodes({entries, text}, {source, target}) {
  for (const path of [source, target]) if (!isPath(path)) throw new Unreadable('import-place', {path});
  if (isSystem(source) || isSystem(target)) throw new Unreadable('import-system', {});
  /** @type {Map<string, Wanted>} */ const wanted = new Map();
  for (const entry of entries) {
    if (!isWithin(entry.path, source) || isSystem(entry.path)) continue;
    const path = movedPath(entry.path, source, target);
    if (!isPath(path)) throw mistakeAt(text, entry.at, 'import-path', {path: path.slice(0, 100)});
    if (!isSystem(path)) wanted.set(path, {...entry, path});
  }
  if (!wanted.size) throw new Unreadable('import-no-part', {path: source});
  for (const entry of [...wanted.values()]) if (!entry.isDeletion) addParents(wanted, entry);
  return wanted;
}

/** @param {Map<string, Wanted>} wanted @param {Wanted} entry */
function addParents(wanted, entry) {
  for (const path of ancestorsOf(entry.path)) {
    if (wanted.has(path) && !wanted.get(path)?.isDeletion) return;
    wanted.set(path, {path, at: entry.at, text: '', isImplied: true});
    if (wanted.size > MAX_ENTRIES) throw new Unreadable('import-too-many-entries', {most: MAX_ENTRIES});
  }
}

/** Returns a step for each znode that the import concerns, parents first. Throws Unreadable.
 * @param {Backup} backup @param {Choices} choices @param {Map<string, Wanted>} wanted @param {Map<string, Znode>} tree */
export function planImport(backup, choices, wanted, tree) {
  const planner = new Planner(backup, choices, wanted, tree);
  for (const path of [...new Set([...wanted.keys(), ...tree.keys()])].sort()) if (!isSystem(path)) planner.plan(path);
  return [...planner.steps.values()];
}

/** @param {Wanted} wanted */
const isWhole = ({withheld, acl = OPEN}) => !withheld && !acl.some(isMasked);

class Planner {
  /** @param {Backup} backup @param {Choices} choices @param {Map<string, Wanted>} wanted @param {Map<string, Znode>} tree */
  constructor(backup, choices, wanted, tree) {
    this.backup = backup;
    this.choices = choices;
    this.wanted = wanted;
    this.tree = tree;
    /** @type {Map<string, Step>} */ this.steps = new Map();
    const {source, target} = choices;
    /** The subtree of which the file is a whole copy. A restore deletes nothing beside it. */
    this.copied = isWithin(backup.root, source) ? movedPath(backup.root, source, target) : target;
    const znodes = [...tree.values()];
    /** The ephemeral znodes of the tree, which belong to their sessions, and their ancestors. */
    this.inUse = withAncestors(znodes.filter(it => it.kind === 'ephemeral').map(it => it.path));
    /** The znodes that the file could not create again, and their ancestors. */
    this.irreplaceable = withAncestors(['/', ...znodes.filter(it => !this.isReplaceable(it)).map(it => it.path)]);
  }

  /** @param {Znode} now */
  isReplaceable(now) {
    const wanted = this.wanted.get(now.path);
    if (now.kind === 'ephemeral' || wanted?.kind === 'ephemeral' || wanted?.isImplied) return false;
    return !wanted || isWhole({...wanted, acl: wanted.acl ?? now.acl});
  }

  /** @param {string} path */
  plan(path) {
    const [wanted, now] = [this.wanted.get(path), this.tree.get(path)];
    const parent = this.steps.get(parentOf(path));
    /** @type {Verdict|null} */ let verdict = null;
    if (wanted && !wanted.isDeletion) verdict = now ? this.existing(wanted, now, parent) : this.missing(wanted, parent);
    else if (now) verdict = this.surplus(now, Boolean(wanted));
    if (parent?.action === 'delete' && verdict?.action !== 'delete' && now)
      throw this.mistake(/** @type {Wanted} */ (parent.wanted), 'import-not-empty');
    if (wanted && (verdict?.action === 'create' || verdict?.action === 'replace')) this.checkSchemes(wanted);
    if (verdict) this.steps.set(path, {...verdict, path, wanted, now});
  }

  /** @param {Wanted} wanted @param {string} code @param {Record<string, string>} [params] */
  mistake({at, path}, code, params) {
    return mistakeAt(this.backup.text, at, code, {path, ...params});
  }

  /** @param {Wanted} wanted */
  checkSchemes(wanted) {
    const entry = wanted.acl?.find(it => !isSupported(it));
    if (entry) throw this.mistake(wanted, 'import-scheme', {scheme: entry.scheme.slice(0, 40)});
  }

  /** @param {Wanted} wanted @param {Step} [parent] @returns {Verdict} */
  missing(wanted, parent) {
    const above = parentOf(wanted.path);
    if ((this.tree.get(above) ?? this.wanted.get(above))?.kind === 'ephemeral')
      throw this.mistake(wanted, 'import-below-ephemeral');
    if (parent?.action === 'skip' && !parent.now) return skip('parent');
    if (wanted.kind === 'ephemeral' && !this.choices.hasEphemerals) return skip('ephemeral');
    if (!isWhole(wanted)) return skip(wanted.withheld ? 'withheld' : 'masked');
    return {action: 'create'};
  }

  /** @param {Wanted} wanted @param {Znode} now @param {Step} [parent] @returns {Verdict|null} */
  existing(wanted, now, parent) {
    if (wanted.isImplied) return null;
    if (parent?.action === 'replace') return {action: 'replace', note: 'with-parent'};
    if (wanted.withheld) return skip('withheld');
    const {mode} = this.choices;
    const [hasData, hasShape] = [this.hasSameData(wanted, now), hasSameShape(wanted, now)];
    if (hasData && hasShape) return {action: 'same'};
    if (now.kind === 'ephemeral') return skip('session');
    if (wanted.kind === 'ephemeral') return skip('ephemeral');
    const isReplaceable = !this.irreplaceable.has(now.path);
    if (!hasShape && mode === 'restore' && isReplaceable) return {action: 'replace', note: 'replaced'};
    if (hasData) return skip(isReplaceable ? 'shape' : 'irreplaceable');
    if (mode === 'add') return skip(now.withheld ? 'unread' : 'differs');
    if (wanted.acl && !allowsAnyone(wanted.acl, READ) && allowsAnyone(now.acl, READ)) return skip('exposed');
    return {action: 'set', ...(!hasShape && {note: 'shape-stays'})};
  }

  /** A znode that the file lacks, or asks to delete. @param {Znode} now @param {boolean} isAsked @returns {Verdict|null} */
  surplus({path, kind}, isAsked) {
    const {mode} = this.choices;
    if (!isAsked && (mode !== 'restore' || path === this.copied || !isWithin(path, this.copied))) return null;
    if (mode === 'add') return skip('only-adds');
    if (this.inUse.has(path)) return skip(kind === 'ephemeral' ? 'session' : 'in-use');
    return {action: 'delete'};
  }

  /** Data that was withheld from this reader counts as different. zkui writes null as an empty text.
   * @param {Wanted} wanted @param {Znode} now */
  hasSameData(wanted, now) {
    if (now.withheld) return false;
    if (this.backup.format === 'zkui') return !now.data && wanted.text === zkuiText(now.text ?? '');
    return wanted.text === now.text && wanted.data === now.data;
  }
}

/** Whether the ACL and the kind agree, as far as the file has them. @param {Wanted} wanted @param {Znode} now */
const hasSameShape = ({acl, kind, ttl}, now) =>
  (!acl || isSameAcl(acl, now.acl)) && (!kind || (kind === now.kind && ttl === now.ttl));
