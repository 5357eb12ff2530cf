/** A followed request dims all other messages, but only while its journey is in sight. */

import '../judge/page.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {makeJourney} from '../../static/js/room/around.js';

for (const [what, isOpen, tab, service] of [
  ['the panel is closed', false, 'journey', 'zookeeper'],
  ['the panel shows another tab', true, 'znodes', 'zookeeper'],
  ['another protocol is shown', true, 'journey', 'raft'],
])
  test(`no messages stand out once ${what}`, () => {
    const ctx = {
      layers: {has: () => true},
      selection: {get: () => ({tab: 'journey'})},
      showing: {names: ['zookeeper']},
    };
    const journey = makeJourney(ctx);
    journey.messages = new Set([7]);
    assert.ok(journey.messages.has(7));
    Object.assign(ctx, {layers: {has: () => isOpen}, selection: {get: () => ({tab})}, showing: {names: [service]}});
    assert.equal(journey.messages, null);
  });
