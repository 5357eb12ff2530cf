/** What a claim offers after its last sentence. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {BASE} from '../../static/js/core/base.js';
import {claimEnd, wayBack} from '../../static/js/room/claims/ending.js';

const LIVE = '/live?show=zab';
const NEXT = {title: {en: 'Observers', zh: '观察者'}, path: '/show/zab-observers'};

const page = (waysOn, store = {}) => ({
  store: {room: {config: {interruptible: true, scenario: 'zab-epoch'}}, people: {}, actions: [], ...store},
  showing: {picture: ''},
  lens: {service: 'zab'},
  i18n: {lang: () => 'zh'},
  waysOn,
});

test('a claim offers the next one in the language of the page, and the live cluster', () => {
  assert.deepEqual(claimEnd(page({next: NEXT, live: LIVE})), {
    next: {title: '观察者', href: BASE + NEXT.path},
    live: {href: BASE + LIVE},
  });
});

test('the last claim of a tab, and a claim on the page of an ordinary room, offer only the live cluster', () => {
  for (const waysOn of [{live: LIVE}, undefined]) assert.deepEqual(claimEnd(page(waysOn)), {live: {href: BASE + LIVE}});
});

test('a changed claim has no such end, but still a way back', () => {
  const changed = page({next: NEXT, live: LIVE}, {actions: [{}]});
  assert.equal(claimEnd(changed), undefined);
  assert.equal(wayBack(changed), BASE + LIVE);
});

test('a class and an ordinary room have neither', () => {
  for (const store of [{people: {inClass: true}}, {room: {config: {scenario: '60-figure-8'}}}]) {
    assert.equal(claimEnd(page(undefined, store)), undefined);
    assert.equal(wayBack(page(undefined, store)), '');
  }
});
