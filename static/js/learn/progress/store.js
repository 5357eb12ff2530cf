/** All that a learner has done, as records with ids such as `level:NAME`. A task has the id that the server has for it. */

import {inBrowser, inTab} from '../../core/keeping.js';
import {keepForGood} from '../../core/lasting.js';
import {handIn} from './assigned.js';
import {KINDS} from './kinds.js';
import {StoredRecords, storedKeys} from './records.js';
import {RELEASED_KEY, fromReleasedKey} from './released.js';

/** @import {Records} from './kinds.js' */
/** @typedef {keyof Records} Kind */

/** The exam that this tab shows. Once it is over, only its score is progress. */
export const SITTING_KEY = 'quorumscope.exam.sitting';
const TASK_ID = /^([a-z]+):([a-z0-9-]{1,60}(?:\/.{1,60})?)$/;

const records = new StoredRecords('quorumscope.progress.');

/** @template {Kind} K @param {K} kind @param {string} name @param {object} data */
function merge(kind, name, data) {
  const added = KINDS[kind].clean(data, name);
  records.write(
    `${kind}:${name}`,
    progress.has(kind, name) ? KINDS[kind].merge(progress.of(kind, name), added) : added,
  );
}

export const newDraftId = () => crypto.getRandomValues(new Uint32Array(1))[0].toString(36);

/** Two versions of a program cannot be merged, so the added one becomes a draft, unless it is one already.
 * @param {'lab'|'draft'} kind @param {string} name @param {object} data */
function keepOtherVersion(kind, name, data) {
  const added = KINDS.draft.clean({name, at: Date.now(), ...data}, name);
  const isSame = (/** @type {{source?: string, scenario?: string}} */ {source, scenario = ''}) =>
    source === added.source && scenario === added.scenario;
  if (!added.source || isSame(progress.of(kind, name))) return false;
  if (progress.names('draft').some(id => isSame(progress.of('draft', id)))) return false;
  records.write(`draft:${newDraftId()}`, added);
  return true;
}

/** Adds records from a file or from an earlier release. Returns the kind of each record that was added, and the number
 * of those that make no sense. @param {import('./released.js').Entries} entries */
function add(entries) {
  /** @type {string[]} */ const kinds = [];
  let skipped = 0;
  for (const [id, data] of entries) {
    const [, kind, name] = TASK_ID.exec(id) ?? [];
    if (!Object.hasOwn(KINDS, kind) || !data || typeof data !== 'object') {
      skipped++;
      continue;
    }
    merge(/** @type {Kind} */ (kind), name, data);
    kinds.push(kind);
    if (kind === 'draft') keepOtherVersion(kind, name, data);
    if (kind === 'lab' && keepOtherVersion(kind, name, data)) kinds.push('draft');
  }
  return {kinds, skipped};
}

export const progress = {
  /** Whether the task was begun. @param {Kind} kind @param {string} name */
  has: (kind, name) => records.read(`${kind}:${name}`) !== null,

  /** @template {Kind} K @param {K} kind @param {string} name @returns {Records[K]} */
  of: (kind, name) => KINDS[kind].clean(records.read(`${kind}:${name}`) ?? {}, name),

  /** The names of the tasks of that kind that were begun. @param {Kind} kind */
  names: kind => records.ids().flatMap(id => (id.startsWith(`${kind}:`) ? [id.slice(kind.length + 1)] : [])),

  /** Stores work in progress, and returns whether the browser has taken it.
   * @template {Kind} K @param {K} kind @param {string} name @param {Partial<Records[K]>} change @returns {boolean} */
  note: (kind, name, change) => records.write(`${kind}:${name}`, {...progress.of(kind, name), ...change}),

  /** Records a graded attempt. It cannot undo what was achieved before. On the page of an assignment, the course gets
   * the `submission`; null says that the attempt cannot count.
   * @template {Kind} K @param {K} kind @param {string} name @param {Partial<Records[K]>} result @param {object|null} [submission] */
  attempt(kind, name, result, submission) {
    merge(kind, name, result);
    if (submission !== undefined) handIn(`${kind}:${name}`, submission);
    // Firefox would cover the verdict with a prompt, and deletes nothing unless the disk is full.
    if (!globalThis.navigator?.userAgent?.includes('Firefox/')) keepForGood();
  },

  /** @param {string[]} [tasks] their ids; without them, everything */
  forget(tasks) {
    for (const id of tasks ?? records.ids()) records.remove(id);
    if (!tasks) inTab.write(SITTING_KEY, null);
  },

  isEmpty: () => !records.ids().length,

  /** @returns {import('./released.js').Entries} */
  entries: () => records.ids().map(id => [id, records.read(id)]),

  add,

  /** How many records the browser has refused to store. They last as long as the page. */
  countUnsaved: () => records.unsaved.size,
};

// A page of an earlier release may still be open, and write these keys again. Adding them twice does no harm.
for (const key of storedKeys().filter(it => RELEASED_KEY.test(it))) {
  add(fromReleasedKey(key, inBrowser.read(key)));
  if (!records.unsaved.size) localStorage.removeItem(key);
}
