/** What a learner has done belongs in the progress store: only there do the file, *Forget it* and *Continue* cover it. */

import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {test} from 'node:test';

const LEARN = new URL('../../static/js/learn/', import.meta.url);
const WRITES =
  /\b(?:inBrowser|inTab)\.write\([^,]+|\bsession\([^,]+,[^,)]+(?=,)|new StoredRecords\([^)]+|\b(?:localStorage|sessionStorage|indexedDB)\b(?!\.removeItem|\))|\b(?:setItem|guarded(?=,|\})|document\.cookie)|\b(?:inBrowser|inTab) as\b|\bstorage\(\)/g;

/** Every write to the browser's storage, with the reason why it is no progress. */
const ALLOWED = {
  'progress/records.js': ['inBrowser.write(this.prefix + id'],
  'progress/store.js': ["new StoredRecords('quorumscope.progress.'", 'inTab.write(SITTING_KEY'],
  // Submissions on their way to a course.
  'progress/assigned.js': ["new StoredRecords('quorumscope.outbox.'"],
  // An author's lessons are on the server. These are their keys.
  'lesson/own.js': ['inBrowser.write(KNOWN'],
  // What one tab shows, for a reload.
  'exam/sitting.js': ['inTab.write(SITTING_KEY'],
  'lesson/main.js': ['inTab.write(LEFT'],
  'lesson/path.js': ["session('path', 'course'"],
  'practice/kept.js': ['inTab.write(KEY'],
  'review/onward.js': ['inTab.write(AFTER_PRACTICE_KEY'],
  'workbench/drafts.js': ['inTab.write(MINE', 'inTab.write(CHOSEN'],
};

test("a learner's page writes nothing beside the progress store", () => {
  const writes = readdirSync(LEARN, {recursive: true})
    .filter(name => name.endsWith('.js'))
    .map(name => [name, [...new Set(readFileSync(new URL(name, LEARN), 'utf8').match(WRITES))]]);
  assert.deepEqual(Object.fromEntries(writes.filter(([, found]) => found.length)), ALLOWED);
});
