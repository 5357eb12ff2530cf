/** A situation is chosen from one view and by a few facts. Its words may not claim more than those. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';

import {catalogue} from '../judge/theatre.js';

const texts = key => ['en', 'zh'].map(lang => catalogue(lang)[`situation.${key}`]);

test('a leader may have just been elected', () => {
  for (const text of ['leader.without', 'leader.remains'].flatMap(texts)) assert.doesNotMatch(text, /remains|仍/);
});

test('a participant that knows the outcome can end a blocked transaction too', () => {
  for (const text of ['commit.blocked', 'commit.blocked.cut'].flatMap(texts)) assert.doesNotMatch(text, /only|唯一/);
});

test('with pre-vote, a leader that cannot commit may still prevent an election', () => {
  for (const text of texts('leader.left')) assert.doesNotMatch(text, /elect|选/);
});

test('a standby NameNode may have no failover controller', () => {
  for (const text of texts('hdfs.steady')) assert.match(text, /controller|控制器/);
});

test('the histories in an election may be equal', () => {
  for (const text of texts('zab.agreed')) assert.match(text, /ID|myid/);
});

test('other keys may have other replicas, so what fails names its key', () => {
  for (const text of ['nothing', 'reads', 'writes'].flatMap(left => texts(`quorum.left.${left}`)))
    assert.equal(text.match(/\{key\}/g).length, 2, text);
});

test('a participant that decides alone tells nobody', () => {
  for (const text of ['commit.telling', 'commit.undoing'].flatMap(texts)) assert.doesNotMatch(text, /announces|通知/);
});

test('a client that is told of an expiry may have come back at once, to a cluster that was reset', () => {
  for (const lang of ['en', 'zh']) {
    const later = name =>
      JSON.parse(readFileSync(new URL(`../../static/i18n/${lang}/later/${name}.json`, import.meta.url)));
    assert.doesNotMatch(later('tree')['beat.tree.learns'], /late|晚/);
    assert.doesNotMatch(later('stories')['beat.zookeeper.returns-late'], /late|晚/);
  }
});

test('a side without a majority still commits what a majority has acknowledged', () => {
  for (const lang of ['en', 'zh']) assert.doesNotMatch(catalogue(lang)['stage.side.few'], /commit|提交/);
});
