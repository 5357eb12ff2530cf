import assert from 'node:assert/strict';
import {test} from 'node:test';
import {forwardOf} from '../../static/js/figure/story/forward.js';
import {factsOf, modeOf} from '../../static/js/room/hands/mode.js';

const otherEnding = {key: 'hands.other-ending', params: {node: 'n2'}};
const story = {resume: '', hasStory: true, isAtEnd: false};

test('the forward button offers the other ending unless time has been stopped', () => {
  assert.equal(forwardOf(story).action, 'story.go');
  assert.equal(forwardOf({...story, otherEnding, isAtEnd: true, resume: 'time.go'}).action, 'time.go');
  assert.deepEqual(forwardOf({...story, otherEnding, isAtEnd: true}), {
    ...otherEnding,
    action: 'hands.other-ending',
    isMain: true,
  });
});

test('without another ending it stays Next, and leaves the colour to a large button', () => {
  assert.deepEqual(forwardOf({...story, isAtEnd: true}), {action: 'story.go', key: 'story.next', isMain: false});
  assert.equal(forwardOf({...story, hasStory: false}), undefined);
});

test('in a row, it offers the best experiment when Next would do nothing', () => {
  const row = {atRest: {action: 'invitation.raft.write', isMain: true}};
  assert.equal(forwardOf({...story, row}).action, 'story.go');
  assert.equal(forwardOf({...story, row, isAtEnd: true, hasNoNext: true}), row.atRest);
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
    modeOf(factsOf({playhead: {pending: [], player, roomPlayer: player, playing: true, ...more}, layers: {isFolded: true}}, true));
  assert.equal(modeWith({}), 'stepping');
  assert.equal(modeWith({roomPlayer: null, playing: false}), 'stepping'); // the replay of an earlier action
  assert.equal(modeWith({arrangement: []}), 'arranging');
});
