import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {loadShipped, shippedFor} from '../../static/js/figure/story/library.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {SHIPPED as CONCLUSIONS} from '../../static/js/lenses/conclusions/all.js';
import {SHIPPED as STORIES} from '../../static/js/lenses/stories/all.js';

/** Stories that only return their names. */
const NAMES = Object.fromEntries(Object.keys(STORIES).map(name => [name, () => name]));

test('a tab loads what its lens asks for, and any other lens loads all', async () => {
  for (const service of ['raft', 'multi-paxos', 'zab', 'zookeeper', 'paxos', '2pc', '3pc', 'quorum']) {
    assert.equal(shippedFor(service), undefined, service);
    await loadShipped([service]);
    const {stories, conclusions} = shippedFor(service);
    const {default: make} = await import(`../../static/js/lenses/${service}.js`);
    const lens = make(baseLens(service, {options: {}}));
    const asked = lens.story({}, NAMES);
    assert.equal(stories[asked], STORIES[asked] ?? 'none', service);
    assert.equal(lens.conclusions(conclusions), lens.conclusions(CONCLUSIONS) ?? 'none', service);
  }
  await loadShipped(['mine']);
  assert.deepEqual({...shippedFor('mine')}, {stories: STORIES, conclusions: CONCLUSIONS});
});
