import assert from 'node:assert/strict';
import {test} from 'node:test';
import {I18n} from '../../static/js/core/i18n.js';

test('a key without a text is reported and not shown', async t => {
  const i18n = new I18n('en', {load: async () => ({})});
  await i18n.ready();
  const {mock} = t.mock.method(console, 'error', () => {});
  assert.equal(i18n.t('class.screen.lead-up'), 'lead up');
  assert.deepEqual(
    mock.calls.map(call => call.arguments),
    [['No text for the key class.screen.lead-up']],
  );
});

test("a law of the workbench's run before keeps its name while that run is on screen", async t => {
  const i18n = new I18n('en', {load: async () => ({})});
  await i18n.ready();
  const {mock} = t.mock.method(console, 'error', () => {});
  Object.assign(i18n, {formerOwn: {'law.a': 'old a', 'law.b': 'old b'}, own: {'law.b': 'new b'}});
  assert.deepEqual([i18n.t('law.a'), i18n.t('law.b'), i18n.has('law.a')], ['old a', 'new b', false]);
  assert.equal(mock.callCount(), 0);
});
