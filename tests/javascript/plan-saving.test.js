/** What a plan's editor sends to the server, and what the tab and the browser keep. */

import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';

import {lend} from '../../static/js/core/server.js';
import {mergeFields, mergeNames} from '../../static/js/teach/courses/merge-fields.js';
import {emptyStorages} from './storages.js';

import './document.js';

const {PlanDraft} = await import('../../static/js/teach/plans/draft.js');
const {changeCopy, currentPlan, returnToOriginal} = await import('../../static/js/teach/plans/ready.js');
const {knownPlans, remember} = await import('../../static/js/teach/plans/storage.js');

/** The bodies of the requests so far, and the functions that answer the next ones. */
let sent, answers;
document.documentElement = {lang: 'en'};
lend({
  has: () => true,
  async ask(_, {body = 'null'}) {
    sent.push(JSON.parse(body));
    return answers.shift()?.() ?? Response.json({});
  },
});
beforeEach(() => {
  emptyStorages();
  [sent, answers] = [[], []];
});
const lost = () => Promise.reject(new TypeError('offline'));
const refused = code => () => Response.json({code}, {status: 409});

const planOf = (name, ...parts) => ({title: {en: name}, parts: parts.map(text => ({text, minutes: 5}))});
const saves = () => sent.map(({plan, base}) => `${base.title.en} to ${plan.title.en}`);
function edited(name) {
  const draft = new PlanDraft('key', planOf('old'));
  draft.plan.title.en = name;
  draft.keep();
  return draft;
}

test('after a reload, changes are still those to the plan that was opened, whatever is stored now', async () => {
  edited('mine');
  assert.deepEqual(new PlanDraft('other', planOf('other')).plan, planOf('other'));
  const draft = new PlanDraft('key', planOf('theirs'));
  assert.equal(draft.isUnsaved, true);
  await draft.save();
  assert.deepEqual([saves(), draft.isUnsaved], [['old to mine'], false]);
  assert.deepEqual(new PlanDraft('key', planOf('later')).plan, planOf('later'));
});

test('a version whose answer was lost is sent again first, also after a reload; a refused one is not', async () => {
  for (const [answer, expected] of [
    [lost, ['old to first', 'old to first', 'first to second']],
    [refused('plan-conflict'), ['old to first', 'old to second']],
  ]) {
    [sent, answers] = [[], [answer]];
    await assert.rejects(edited('first').save());
    const draft = new PlanDraft('key', planOf('stored'));
    draft.plan.title.en = 'second';
    await draft.save();
    assert.deepEqual(saves(), expected);
  }
});

test('a change that was taken back is unsaved if the server may have it, until it is discarded', async () => {
  const draft = edited('first');
  answers = [lost];
  await assert.rejects(draft.save());
  draft.plan.title.en = 'old';
  assert.equal(draft.isUnsaved, true);
  draft.discard();
  assert.deepEqual([draft.isUnsaved, new PlanDraft('key', planOf('stored')).plan], [false, planOf('stored')]);
});

test("another window's changes come in with a save, and parts stay the same objects", async () => {
  const draft = new PlanDraft('key', planOf('old', 'a', 'b'));
  const [a, b] = draft.plan.parts;
  const merged = planOf('theirs', 'b2', 'new', 'a');
  answers = [() => Response.json({plan: merged, origins: [1, null, 0], lacks: 'text', part: 3})];
  const {lacks, lacking} = await draft.save();
  assert.deepEqual([draft.plan, draft.isUnsaved, lacks], [merged, false, 'text']);
  assert.ok(draft.plan.parts[0] === b && draft.plan.parts[2] === a && lacking === a);
  assert.deepEqual(draft.history.steps.undo, []);
});

test('what is typed during a save stays, and saves take turns', async () => {
  const draft = edited('first');
  answers = [
    () => {
      draft.plan.title.en = 'second';
      return Response.json({plan: planOf('theirs'), origins: []});
    },
  ];
  await Promise.all([draft.save(), draft.save('mine')]);
  assert.deepEqual([saves(), sent[1].prefer], [['old to first', 'first to second'], 'mine']);
});

test("the browser lists the fifty plans that were opened last, but none of a teacher's private link", () => {
  const keys = () => knownPlans().map(({key}) => key);
  for (const key of ['a', 'b', '~c', 'd', 'a']) remember(key, {en: key});
  remember('d', null);
  assert.deepEqual(keys(), ['a', 'b']);
  for (let i = 0; i < 49; i++) remember(`k${i}`, {en: 'k'});
  assert.deepEqual([keys().length, keys().at(-1)], [50, 'a']);
});

test("a ready plan's first edit makes a copy, which stands for it until it is deleted or given up", async () => {
  const ready = planOf('ready');
  for (const end of [() => returnToOriginal(ready), () => answers.push(refused('unknown-plan'))]) {
    [sent, answers] = [[], [() => Response.json({key: 'copy'})]];
    await changeCopy(ready, planOf('first'), ready);
    remember('copy', {en: 'renamed'});
    await changeCopy(ready, planOf('second'), planOf('first'));
    assert.deepEqual(sent, [{plan: planOf('first')}, {plan: planOf('second'), base: planOf('first')}]);
    assert.equal((await currentPlan(ready)).key, 'copy');
    end();
    assert.deepEqual(await currentPlan(ready), {plan: ready, key: ''});
  }
  assert.deepEqual(knownPlans(), []);
});

test("a course's form saves only what it has changed, and replaces another's change at the second try", () => {
  const seen = {a: 0, b: 0, c: 0, d: 0};
  assert.deepEqual(mergeFields(seen, {a: 1, b: 0, c: 1}, {a: 0, b: 2, c: 1, d: 2}), {a: 1, b: 2, c: 1, d: 2});
  assert.throws(() => mergeFields(seen, {a: 1}, {a: 2}), {code: 'teach-changed'});
  assert.deepEqual(mergeFields(seen, {a: 1}, {a: 2}), {a: 1});
  const names = (...lists) => mergeNames(...lists.map(it => [...it])).join('');
  assert.deepEqual(
    [names('ab', 'ab', 'bca'), names('abc', 'xca', 'bcy'), names('ab', 'ba', 'ab')],
    ['bca', 'xcy', 'ba'],
  );
});
