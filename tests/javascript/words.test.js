/** A protocol's own words inside of sentences. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

import {I18n} from '../../static/js/core/i18n.js';
import {baseLens} from '../../static/js/lenses/base.js';
import raft from '../../static/js/lenses/raft.js';
import {teachWords} from '../../static/js/core/words.js';
import {partsOf} from '../../static/js/figure/stage/wording.js';

test('phases and outcomes are said in the reader’s language, and what people write stays as it is', async () => {
  const read = file => JSON.parse(readFileSync(new URL(`../../static/i18n/zh/${file}.json`, import.meta.url), 'utf8'));
  const i18n = new I18n('zh', {load: async () => ({...read('zab'), ...read('2pc'), ...read('client')})});
  await i18n.ready();
  const lens = {say: (_name, value) => String(value), reference: () => ''};
  teachWords({i18n, lens, lenses: {all: new Map()}, store: {services: {}}, playhead: {shown: {}}});
  assert.match(i18n.t('rule.zab.not-serving', {node: 'n1', phase: 'discovery', client: 'c1'}), /“发现”阶段/);
  assert.match(
    i18n.t('rule.2pc.tell-decision', {node: 'n1', txn: 't1', outcome: 'commit', peer: 'n2'}),
    /结果是提交，/,
  );
  assert.match(
    i18n.t('rule.client.answered', {node: 'c1', server: 'n1', op: 'get x', result: 'commit'}),
    /结果是 commit。/,
  );
});

test('a request is said in the reader’s language, and a record that is called ok stays as it is', async () => {
  const read = file => JSON.parse(readFileSync(new URL(`../../static/i18n/zh/${file}.json`, import.meta.url), 'utf8'));
  const i18n = new I18n('zh', {load: async () => read('kafka')});
  await i18n.ready();
  const lens = baseLens('client-kafka', {server: 'kafka'});
  teachWords({i18n, lens, lenses: {all: new Map()}, store: {services: {}}, playhead: {shown: {}}});
  const answered = op => i18n.t('rule.client-kafka.answered', {node: 'c1', op, result: 'ok'});
  assert.equal(answered({op: 'produce', key: 'all', value: 'x'}), 'c1 写入 x 成功。');
  assert.equal(answered({op: 'consume'}), 'c1 的请求（消费）有了结果：ok。');
});

test('a key that is named after a client does not refer to that client', () => {
  const i18n = new I18n('en', {load: async () => ({})});
  teachWords({i18n, lens: {reference: () => ''}, playhead: {shown: {view: {nodes: {bob: {client: true}}}}}});
  assert.deepEqual([i18n.classify('client', 'bob'), i18n.classify('key', 'bob')], ['client', '']);
});

/** A page with the server n1 and the customers of the lessons. */
async function withCustomers(more = {}) {
  const read = file => JSON.parse(readFileSync(new URL(`../../static/i18n/en/${file}.json`, import.meta.url), 'utf8'));
  const i18n = new I18n('en', {
    load: async () => ({...read('client'), ...read('panels'), ...read('actions'), ...more}),
  });
  await i18n.ready();
  const lens = {say: (_name, value) => String(value), reference: () => ''};
  const view = {nodes: {n1: {}, c1: {client: true}, anna: {client: true}, bob: {client: true}}};
  const ctx = {i18n, lens, lenses: {all: new Map()}, store: {services: {}}, playhead: {shown: {view}}};
  teachWords(ctx);
  return ctx;
}

const textOf = parts => parts.map(part => part.text).join('');

test('every sentence calls a customer by name, alone or in a list', async () => {
  const {i18n} = await withCustomers({wait: '{clients} wait for {node}.'});
  assert.equal(i18n.t('actions.no-answer', {client: 'bob'}), 'Bob is still waiting for an answer.');
  const params = {clients: ['anna', 'bob', 'c1'], node: 'n1'};
  assert.equal(i18n.t('wait', params), 'Anna, Bob, c1 wait for n1.');
  assert.equal(textOf(i18n.parts('wait', params)), 'Anna, Bob, c1 wait for n1.');
});

test('stored text that equals the id of a customer stays as it is', async () => {
  const {i18n} = await withCustomers({put: '{client} writes {key} = {value}.'});
  const params = {client: 'bob', key: 'bob', value: 'anna'};
  assert.equal(i18n.t('put', params), 'Bob writes bob = anna.');
  assert.equal(textOf(i18n.parts('put', params)), 'Bob writes bob = anna.');
});

test('the sentence of an event names a customer, and still refers to that client', async () => {
  const ctx = await withCustomers({'rule.raft.reply': '{node} replies to {client}.'});
  const network = state => ({kind: 'network', body: [{groups: [], cut: [], rules: [], ...state}]});
  const sentences = [
    partsOf(ctx, {node: 'n1', service: 'raft'}, [['reply', {client: 'bob'}]]),
    partsOf(ctx, {kind: 'restart', node: 'bob'}, []),
    partsOf(ctx, network({groups: [['n1', 'bob'], ['c1']]}), []),
    partsOf(ctx, network({cut: [['bob', 'n1']]}), []),
    partsOf(ctx, network({rules: ['hold every * n1 -> bob']}), []),
  ];
  for (const parts of sentences) {
    assert.equal(parts.find(part => part.ref?.value === 'bob')?.text, 'Bob', textOf(parts));
  }
});

test('a word suits its number', async () => {
  const i18n = new I18n('en', {load: async () => ({missed: '{node} lacks {count} {count:entry|entries}.'})});
  await i18n.ready();
  assert.equal(i18n.t('missed', {node: 'n1', count: 1}), 'n1 lacks 1 entry.');
  assert.equal(i18n.t('missed', {node: 'n1', count: 0}), 'n1 lacks 0 entries.');
  assert.deepEqual(
    i18n
      .parts('missed', {node: 'n1', count: 2})
      .map(part => part.text)
      .join(''),
    'n1 lacks 2 entries.',
  );
});

test('a word suits how many are named', async () => {
  const i18n = new I18n('en', {load: async () => ({kept: '{nodes} {nodes:has|have} it.'})});
  await i18n.ready();
  assert.equal(i18n.t('kept', {nodes: ['n1']}), 'n1 has it.');
  assert.equal(i18n.t('kept', {nodes: ['n1', 'n2']}), 'n1, n2 have it.');
});

test('an empty log is called empty', async () => {
  const texts = JSON.parse(readFileSync(new URL('../../static/i18n/en/raft.json', import.meta.url), 'utf8'));
  const i18n = new I18n('en', {load: async () => texts});
  await i18n.ready();
  const described = {words: 'raft', client: 'client', groups: [], landmarks: {}, families: {}, timers: []};
  const lens = raft(baseLens('raft', described, {families: {}}));
  const asks = (/** @type {Record<string, number>} */ fields) =>
    lens.describeMessage({type: 'RequestVote', src: 'n1', dst: 'n2', fields: {term: 1, ...fields}}, i18n);
  assert.equal(asks({lastLogIndex: 0, lastLogTerm: 0}), 'Vote for me in term 1; my log is empty');
  assert.equal(asks({lastLogIndex: 3, lastLogTerm: 1}), 'Vote for me in term 1; my log ends at 3@1');
});
