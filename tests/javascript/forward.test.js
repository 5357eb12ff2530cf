import assert from 'node:assert/strict';
import {test} from 'node:test';
import {DoubleTap} from '../../static/js/core/double-tap.js';
import {offerOf} from '../../static/js/figure/story/offer.js';
import {factsOf, modeOf} from '../../static/js/room/hands/mode.js';

const [atRest, followUp] = [{action: 'invitation.raft.write'}, {action: 'story.again'}];
const otherEnding = {key: 'hands.unheard', params: {node: 'n2'}};
const live = {href: '/live'};
const claim = {next: {title: 'Split brain', href: '/show/split-brain'}, live};
const [question, prediction] = [{action: 'lecture'}, {action: 'class.predict.ask'}];

for (const [state, facts, action, turn = action] of [
  ['opening', {story: 'none'}, atRest.action],
  ['resting', {story: 'none'}, atRest.action],
  ['following', {story: 'none'}, atRest.action],
  ['resting', {story: 'over'}, followUp.action],
  ['opening', {story: 'over'}, followUp.action],
  ['telling', {story: 'open'}, 'story.go', 'next'],
  ['offline', {story: 'open'}, 'story.go', 'next'],
  ['telling', {story: 'over', followUp: undefined}, 'story.go', 'next'],
  ['waiting', {story: 'none'}, 'story.go', 'next'],
  ['waiting', {story: 'over', resume: 'time.go', otherEnding, claim, prediction}, 'story.go', 'next'],
  ['telling', {story: 'over', otherEnding}, 'hands.other-ending'],
  ['telling', {story: 'open', otherEnding}, 'hands.other-ending'],
  ['telling', {story: 'over', otherEnding, resume: 'time.go'}, 'time.go', 'next'],
  ['opening', {story: 'none', claim}, 'story.go', 'next'],
  ['telling', {story: 'open', claim}, 'story.go', 'next'],
  ['telling', {story: 'over', claim}, 'claim.next'],
  ['resting', {story: 'none', claim}, 'claim.next'],
  ['resting', {story: 'over', claim: {live}}, 'claim.live'],
  ['telling', {story: 'open', prediction, resume: 'time.go'}, prediction.action],
  ['waiting', {story: 'open', question, prediction}, question.action],
])
  test(`${state}, story ${facts.story}, with ${Object.keys(facts).slice(1)}: ${action}`, () => {
    const offer = offerOf(state, {atRest, followUp, ...facts});
    assert.deepEqual([offer.action, offer.turn], [action, turn]);
  });

for (const [name, taps, counted] of [
  ['Next counts just after the button has become Next', {0: 'write', 50: 'next', 100: 'next'}, [0, 50, 100]],
  ['a button that stays the same counts twice', {0: 'write', 50: 'write'}, [0, 50]],
  ['quick clicking stops at the result', {0: 'next', 600: 'write', 1200: 'write', 2200: 'write'}, [0, 2200]],
])
  test(name, t => {
    const [now, said] = [t.mock.method(performance, 'now'), []];
    const guard = new DoubleTap(key => said.push(key));
    const admitted = Object.keys(taps).filter(ms => {
      now.mock.mockImplementation(() => Number(ms));
      return guard.admits(taps[ms]);
    });
    assert.deepEqual(admitted.map(Number), counted);
    assert.equal(said.length + counted.length, Object.keys(taps).length);
  });

test('after Back a touch makes a mark, but nothing is being arranged until Pause', () => {
  const player = {
    hasOwnStory: true,
    beat: {narrations: {}},
    isLast: true,
    hasMoved: true,
    state: {name: 'waiting', isBack: true},
  };
  const modeWith = more =>
    modeOf(
      factsOf(
        {playhead: {pending: [], player, roomPlayer: player, playing: true, ...more}, layers: {isFolded: true}},
        true,
      ),
    );
  assert.equal(modeWith({}), 'stepping');
  assert.equal(modeWith({roomPlayer: null, playing: false}), 'stepping'); // the replay of an earlier action
  assert.equal(modeWith({arrangement: []}), 'arranging');
});
