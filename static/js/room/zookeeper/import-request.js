/** Turns the steps of an import into one multi, which ZooKeeper executes whole or not at all. */

import {Unreadable} from '../../core/unreadable.js';
import {join, parentOf} from '../../figure/zookeeper-values.js';
import {quoteWord} from '../actions/common.js';
import {OPEN, createRequest, dataOf} from './creating.js';
import {CREATE, DELETE, WRITE, allowsAnyone} from './import-acl.js';

/** @import {AclEntry} from './creating.js' */
/** @import {Step, Wanted, Znode} from './import-plan.js' */

/** What the preview says besides its steps: the text `zk.import.note.KEY`. @typedef {{key: string, path: string, next?: number}} Note */
/** @typedef {{operations: Record<string, any>[], notes: Note[]}} ImportRequest */

const MAX_CHANGES = 10_000;
/** A socket's message may have 2 MiB, and has other fields too. */
const MAX_COMMAND_BYTES = 2_000_000;
/** Sequence numbers that one import may use up. Each takes two operations. */
const MAX_SKIPPED_NUMBERS = 1000;

/** @param {Step} step */
export const isChange = ({action}) => action !== 'skip' && action !== 'same';
/** @param {Step} step */
const creates = ({action}) => action === 'create' || action === 'replace';
/** @param {Step} step */
const deletes = ({action}) => action === 'delete' || action === 'replace';
/** @param {string} text */
const utf8Length = text => new TextEncoder().encode(text).length;
/** @param {{text?: string, data?: string|null}} znode */
export const dataLength = ({text, data}) => (text === undefined ? atob(data ?? '').length : utf8Length(text));
/** A znode that is replaced keeps what the file does not say. @param {Step} step */
const aclAfter = ({wanted, now}) => wanted?.acl ?? now?.acl ?? OPEN;

/** Deletions and writes name the version that the preview has seen. Throws Unreadable beyond a limit.
 * @param {Step[]} steps parents first @param {Map<string, Znode>} tree @param {number} maxDataBytes @returns {ImportRequest} */
export function importRequest(steps, tree, maxDataBytes) {
  const changes = steps.filter(isChange);
  const writes = changes.filter(it => it.action !== 'delete');
  if (changes.length > MAX_CHANGES)
    throw new Unreadable('import-too-many-changes', {count: changes.length, most: MAX_CHANGES});
  const size = writes.reduce((sum, it) => sum + dataLength(it.wanted ?? {}), 0);
  if (size > maxDataBytes) throw new Unreadable('import-data-size', {size, most: maxDataBytes});

  const created = new Map(changes.filter(creates).map(it => [it.path, it]));
  /** @param {string} path */
  const aclOf = path => {
    const step = created.get(path);
    return step ? aclAfter(step) : (tree.get(path)?.acl ?? OPEN);
  };
  const counters = advanceCounters(created, tree, aclOf);
  const deletions = changes.filter(deletes).map(({path, now}) => ({op: 'delete', path, version: now?.version}));
  const operations = [...deletions.reverse(), ...writes.map(writeRequest), ...counters.operations];
  const length = utf8Length(JSON.stringify(quoteWord(JSON.stringify(operations))));
  if (length > MAX_COMMAND_BYTES) throw new Unreadable('import-request-size', {size: length, most: MAX_COMMAND_BYTES});

  const firsts = {
    login: changes.find(it => needsLogin(it, tree, aclOf)),
    ttl: [...created.values()].find(it => it.wanted?.kind === 'ttl'),
  };
  const notes = Object.entries(firsts).flatMap(([key, step]) => (step ? [{key, path: step.path}] : []));
  return {operations, notes: [...notes, ...counters.notes]};
}

/** @param {Step} step */
function writeRequest(step) {
  const {path, now} = step;
  const wanted = /** @type {Wanted} */ (step.wanted);
  if (step.action === 'set') return {op: 'setData', path, data: dataOf(wanted), version: now?.version};
  const {kind = 'persistent', ttl} = wanted.kind || !now ? wanted : now;
  return createRequest(path, dataOf(wanted), kind, false, aclAfter(step), ttl);
}

/** @param {Step} step @param {Map<string, Znode>} tree @param {(path: string) => AclEntry[]} aclOf after the import */
function needsLogin(step, tree, aclOf) {
  const parent = parentOf(step.path);
  if (step.action === 'set') return !allowsAnyone(aclOf(step.path), WRITE);
  if (deletes(step) && !allowsAnyone(tree.get(parent)?.acl ?? OPEN, DELETE)) return true;
  return creates(step) && !allowsAnyone(aclOf(parent), CREATE);
}

/** A parent numbers its sequential children by counting creates. If `job-0000000007` came back to a parent that has
 * counted less, later jobs would sort before it, and one would fail with NodeExists for ever. So the multi creates and
 * deletes a spare child until the count has passed the highest number.
 * @param {Map<string, Step>} created @param {Map<string, Znode>} tree @param {(path: string) => AclEntry[]} aclOf
 * @returns {ImportRequest} */
function advanceCounters(created, tree, aclOf) {
  /** @type {ImportRequest} */ const request = {operations: [], notes: []};
  for (const [path, {count, next}] of countersOf(created, tree)) {
    const gap = next - count;
    if (gap <= 0) continue;
    const isPossible = request.operations.length / 2 + gap <= MAX_SKIPPED_NUMBERS && allowsAnyone(aclOf(path), DELETE);
    request.notes.push(isPossible ? {key: 'counter', path, next} : {key: 'counter-behind', path, next: count});
    let spare = join(path, 'import-counter');
    while (tree.has(spare) || created.has(spare)) spare += '-';
    const pair = [createRequest(spare, null, 'persistent', false, OPEN), {op: 'delete', path: spare, version: 0}];
    for (let i = 0; isPossible && i < gap; i++) request.operations.push(...pair);
  }
  return request;
}

/** For each parent of a created znode: its `count` of creates afterwards, and the `next` number that is free.
 * @param {Map<string, Step>} created @param {Map<string, Znode>} tree */
function countersOf(created, tree) {
  /** @type {Map<string, {count: number, next: number}>} */ const counters = new Map();
  for (const path of created.keys()) {
    const parent = parentOf(path);
    const before = created.has(parent) ? 0 : (tree.get(parent)?.creates ?? 0);
    const {count, next} = counters.get(parent) ?? {count: before, next: 0};
    const number = /0\d{9}$/.exec(path); // ten digits without a leading zero are rather a time
    counters.set(parent, {count: count + 1, next: Math.max(next, number ? Number(number[0]) + 1 : 0)});
  }
  return counters;
}

/** The first znode that two plans treat differently, or that was written or created again between them; '' if none.
 * @param {Step[]} seen @param {Step[]} fresh */
export function firstConflict(seen, fresh) {
  /** @param {Step} step */
  const key = ({path, action, note, now}) => JSON.stringify([path, action, note, now?.czxid, now?.version, now?.acl]);
  /** @param {Step[]} steps @param {Step[]} others */
  const onlyIn = (steps, others) => {
    const known = new Set(others.map(key));
    return steps.find(it => isChange(it) && !known.has(key(it)))?.path;
  };
  return onlyIn(fresh, seen) ?? onlyIn(seen, fresh) ?? '';
}
