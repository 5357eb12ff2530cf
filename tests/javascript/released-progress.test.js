import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {gunzipSync} from 'node:zlib';

class Storage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, value) {
    this[key] = value;
  }
  removeItem(key) {
    delete this[key];
  }
}
Object.defineProperty(globalThis, 'localStorage', {value: new Storage()});
const {loadProgress, progressAsFile} = await import('../../static/js/learn/progress/file.js');

test('a progress file of 1.5.0, which has every kind of record, loads whole', () => {
  const file = String(gunzipSync(readFileSync(new URL('../released/files-1.5.0/progress.json.gz', import.meta.url))));
  assert.equal(loadProgress(file).skipped, 0);
  assert.partialDeepStrictEqual(JSON.parse(progressAsFile()).tasks, JSON.parse(file).tasks);
});
