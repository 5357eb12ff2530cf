/** What a custom lens can import and is handed, and what a page loads for a lens. */

import './document.js';
import assert from 'node:assert/strict';
import {existsSync, readdirSync} from 'node:fs';
import {test} from 'node:test';
import {loadShipped, shippedFor} from '../../static/js/figure/story/library.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {plainStory, storyFrom} from '../../static/js/lenses/shared/stories/any.js';

const LENSES = new URL('../../static/js/lenses/', import.meta.url);
const load = file => import(new URL(file, LENSES).href);
const shipped = {...(await load('shipped/later.js'))};

/** What the guide to lenses has promised. Add to these, and take nothing away. */
const EXPORTS = {
  'values.js': 'commandText shortText pair eraNumber eraLook candidateHue orderHue',
  'invitations.js':
    'invitations ordinary invitation requestInvitation asking crashLeader crashOne pauseOne cut write duringFaults',
  'situations/telling.js': 'tell tellOn atRest stuckIn CALM WORK TURN TROUBLE',
  'stories/cues.js': 'cue flying',
  'conclusions/saying.js': 'say',
  'base.js': 'baseLens',
};
const STORIES = 'commit hdfs multiPaxos paxos quorum raft zab zookeeper';
const CONCLUSIONS = `${STORIES} generals mutex pbft proofOfWork saga snapshot tcc`;

test('the documented exports exist', async () => {
  for (const [file, names] of Object.entries(EXPORTS))
    for (const name of names.split(' ')) assert.ok(name in (await load(file)), `${name} of ${file}`);
});

test("every protocol's later.js is shipped", async () => {
  const files = readdirSync(LENSES).map(folder => `${folder}/later.js`);
  const modules = await Promise.all(files.filter(file => existsSync(new URL(file, LENSES))).map(load));
  assert.deepEqual(Object.assign({}, ...modules), shipped);
});

test('a tab loads only what its lens asks for', async () => {
  const names = Object.fromEntries(Object.keys(shipped).map(name => [name, () => name]));
  for (const service of ['raft', 'multi-paxos', 'zab', 'zookeeper', 'paxos', '2pc', '3pc', 'quorum']) {
    assert.equal(shippedFor(service, 'story'), undefined, service);
    await loadShipped([service]);
    const lens = (await load(`${service}.js`)).default(baseLens(service, {options: {}}));
    const asked = {
      story: lens.story({}, names),
      conclusions: lens.conclusions(names)(),
      prediction: lens.prediction({}, names),
    };
    for (const [member, name] of Object.entries(asked))
      assert.deepEqual(shippedFor(service, member), {[name]: shipped[name][member] ?? 'missing'}, service);
  }
});

test('a custom lens is handed all documented stories and conclusions', async () => {
  await loadShipped(['constructor']);
  let stories;
  storyFrom({lens: {story: (_, handed) => void (stories = handed)}}, shippedFor('constructor', 'story'));
  for (const name of STORIES.split(' ')) assert.equal(typeof stories[name], 'function', name);
  assert.equal(stories.plain, plainStory);
  for (const name of CONCLUSIONS.split(' ')) assert.ok(shippedFor('constructor', 'conclusions')[name].question, name);
});
