/** A browser is asked not to throw away what it keeps, once there is something to lose. */

import './document.js';
import assert from 'node:assert/strict';
import test from 'node:test';

const asked = [];
Object.defineProperty(globalThis, 'navigator', {value: {storage: {persist: async () => asked.push('persist')}}});
const kept = {};
const storage = {
  getItem: key => kept[key] ?? null,
  setItem: (key, value) => {
    kept[key] = value;
  },
  removeItem: key => {
    delete kept[key];
  },
};
for (const name of ['localStorage', 'sessionStorage'])
  Object.defineProperty(globalThis, name, {value: storage, configurable: true});
globalThis.addEventListener ??= () => {};
const {begin, drafts, keepDraft} = await import('../../static/js/learn/workbench/drafts.js');

test('a page that keeps nothing asks for nothing, and one that keeps a draft asks once', () => {
  drafts();
  begin();
  assert.deepEqual(asked, []);
  const draft = {name: 'mine', source: 'class A: ...', scenario: ''};
  assert.ok(keepDraft(draft, draft) && keepDraft(draft, draft));
  assert.deepEqual(asked, ['persist']);
});
