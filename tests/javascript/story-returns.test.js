/** When an interrupted story is lost, whose turn it is, which sentences a teacher rewords, and when a page offers to lead. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {turnToBeat} from '../../static/js/figure/story/by-turns.js';
import {reworded} from '../../static/js/figure/story/rewording.js';
import {SOURCES} from '../../static/js/figure/story/sources.js';
import {offerToLead} from '../../static/js/room/leading.js';
import {changed} from './changed.js';

test('a story is looked for only in its own place and life, and near the present; after its last beat nothing is lost', async () => {
  const ended = {'bookmark.interrupted.hasEnded': true, 'bookmark.interrupted.index': 2};
  for (const [changes, expected] of [
    [{}, ['lost', 400]],
    [{'bookmark.interrupted': null}, ['nothing']],
    [{'bookmark.place': 'there'}, ['lost']],
    [{'ctx.store.room.life': 'second'}, ['lost']],
    [{'ctx.store.now': 35_000_500}, ['lost', 0]],
    [{'ctx.store.now': 35_000_501}, ['lost']],
    [{...ended, 'ctx.store.now': 1_000_500}, ['nothing', 2_000_000]],
    [{...ended, 'ctx.store.now': 1_000_501}, ['nothing']],
  ]) {
    const spans = [];
    const send = ({span}) => spans.push(span) && Promise.reject({code: 'no-look-ahead'});
    const store = {now: 100, oldest: 1, room: {life: 'first'}, transport: {}, ensureRange() {}};
    const origin = {since: 5, actions: [], horizon: 500};
    const player = {
      ctx: {store, connection: {send}, showing: {names: [], fetch() {}}},
      lookout: {},
      bookmark: {place: 'here', interrupted: {origin, shown: [], count: 3, index: 1, place: 'here', life: 'first'}},
    };
    const {outcome} = await SOURCES.resume(changed(player, changes), null, () => true);
    assert.deepEqual([outcome, ...spans], expected, JSON.stringify(changes));
  }
});

test("on a phone the stage turns to its beat, and the second turn is in the room's past", () => {
  for (const [narrations, changes, expected] of [
    [{raft: {}}, {}, ['raft', false]],
    [{zab: {}}, {}, ['zab', true]],
    [{zab: {}}, {'session.name': 'behind'}, ['zab', false]],
    [{zab: {}, raft: {}}, {}, ['', false]],
    [{zab: {}}, {'ctx.showing.isByTurns': false}, ['', false]],
  ]) {
    let focused = '';
    const ctx = {showing: {isByTurns: true, focus: name => (focused = name)}};
    const state = {beats: [{narrations: {raft: {}}}]};
    const player = changed({ctx, state, beat: {narrations}, session: {name: 'telling'}, hasGoneBack: false}, changes);
    turnToBeat(player);
    assert.deepEqual([focused, player.hasGoneBack], expected);
  }
});

test("a teacher's words replace the sentence of that key and number, in each beat that shows it", () => {
  const [first, other, second] = [{key: 'vote'}, {key: 'win'}, {key: 'vote'}];
  const beats = [first, first, other, second].map(raft => ({narrations: {raft, zab: {key: 'vote'}}}));
  const words = reworded(beats, 'raft', {'vote#1': 'One', 'vote#2': 'Two', 'win#2': 'None'});
  assert.deepEqual(
    words.map(({narrations}) => narrations.raft.words),
    ['One', 'One', undefined, 'Two'],
  );
  assert.deepEqual(words[0].narrations.zab, {key: 'vote'});
});

test('a page that is hidden or reads the past leads only if it holds nobody up', () => {
  const [hidden, watched] = [{'document.hidden': true}, {'store.people.viewers': 2}];
  for (const [changes, wantsLead] of [
    [watched, true],
    [hidden, true],
    [{...hidden, ...watched}, false],
    [{...hidden, ...watched, 'document.body.dataset.seat': 'lead'}, true],
    [{...hidden, ...watched, 'store.isPrivate': true}, true],
    [{...watched, 'playhead.following': false}, false],
    [{'story.waits': true}, false],
    [{'narrator.lacksPlayer': true}, false],
    [{'playhead.wantsPace': false}, false],
    [{'playhead.wantsPace': false, 'story.led': true}, true],
  ]) {
    globalThis.document = {body: {dataset: {}}, addEventListener() {}};
    const playhead = {following: true, wantsPace: true, activity: {}, addView() {}};
    const ctx = changed({document, playhead, store: {people: {viewers: 1}, subscribe() {}}}, changes);
    offerToLead(ctx);
    assert.equal(ctx.store.wantsLead, wantsLead, JSON.stringify(changes));
  }
});
