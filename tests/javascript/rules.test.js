/** Rules for messages, as the stage says them. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {catalogue} from '../judge/theatre.js';
import {I18n} from '../../static/js/core/i18n.js';
import {ruleInWords} from '../../static/js/figure/stage/overlay.js';

test('whoever looks at a rule reads the words of its pills, and no command', async () => {
  for (const [lang, rule, words] of [
    ['en', 'hold every StoreRequest * -> n3 on quorum', 'Held: “store …” to n3'],
    ['en', 'hold every RequestVote n1 -> n3', 'Held: “vote for me, term …” from n1 to n3'],
    ['en', 'drop every AppendEntries * -> *', 'Lost: “store … / heartbeat”'],
    ['en', 'drop every * n2 -> * on raft', 'Lost: messages from n2'],
    ['en', 'hold every Custom n1 -> *', 'Held: Custom from n1'],
    ['zh', 'drop every * n1 -> n3', '丢弃：n1 发给 n3 的消息'],
    ['en', 'allow every * n2 -> *', 'allow every * n2 -> *'],
  ]) {
    const i18n = new I18n(lang, {load: async () => catalogue(lang)});
    await i18n.ready();
    assert.equal(ruleInWords(rule, {i18n, lens: {service: 'raft'}}), words);
  }
});
