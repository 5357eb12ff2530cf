/** Two tabs of the workbench write into one browser's storage. */

import './document.js';
import assert from 'node:assert/strict';
import test from 'node:test';

for (const name of ['localStorage', 'sessionStorage']) {
  const kept = {};
  const methods = {
    getItem: key => kept[key] ?? null,
    setItem: (key, value) => Object.assign(kept, {[key]: value}),
    removeItem: key => delete kept[key],
  };
  Object.defineProperty(globalThis, name, {value: Object.setPrototypeOf(kept, methods), configurable: true});
}
globalThis.addEventListener ??= () => {};
Object.assign(document, {documentElement: {style: {}}, addEventListener() {}}); // for the editor and its frame
const {Bench} = await import('../../static/js/learn/workbench/bench.js');
const {drafts} = await import('../../static/js/learn/workbench/drafts.js');

const tab = (source, task) => ({name: 'p', scenario: '', task, lastKept: {source, scenario: ''}});
const type = (it, ...all) => all.map(source => Bench.prototype.keep.call(Object.assign(it, {source})));

test('the workbench keeps what another tab has written', () => {
  type(tab(''), 'old', 'first');
  type(tab('old'), 'sec', 'second');
  const task = {ownRecord: {}, keep: change => Object.assign(task.ownRecord, change)};
  type(tab('', task), 'lab', 'lab: first');
  type(tab('', task), 'lab: second');
  assert.equal(task.ownRecord.source, 'lab: second');
  const sources = drafts().map(it => it.source);
  assert.deepEqual(sources.sort(), ['first', 'lab: first', 'second']);
});
