/** A story belongs to its lens, and what follows from a sentence belongs to the sentence. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {decodeEvent} from '../../static/js/core/reduce.js';
import {guarded} from '../../static/js/figure/guarded.js';
import {direct} from '../../static/js/figure/story/director.js';
import {Experiment} from '../../static/js/figure/story/experiment.js';
import {beatsOf} from '../../static/js/figure/story/timing.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {say} from '../../static/js/lenses/conclusions/saying.js';
import raft from '../../static/js/lenses/raft.js';
import {cue} from '../../static/js/lenses/stories/cues.js';
import {told} from './told.js';

/** Directs the run after a command, with the lens that `make` returns. */
function directed(command, make, {isProvoked = true} = {}) {
  const {view: before, given, later, end} = told.runs[command];
  const errors = [];
  const lens = guarded(make, baseLens('raft', told.services.raft, told.services.client), it => errors.push(it));
  const stretch = {before, events: [...given, ...later].map(decodeEvent), began: before.time, end};
  const story = direct(lens, stretch, isProvoked ? new Experiment(lens, before, given.map(decodeEvent)) : undefined);
  return {...story, keys: story.beats.map(({key}) => key), errors};
}

const broken = () => {
  throw new Error('broken');
};

test('the lens chooses the story and the conclusion, and the name of the protocol does not', () => {
  assert.ok(directed('crash leader', raft).keys.includes('beat.raft.asks'));
  assert.deepEqual(directed('crash leader', base => base).keys, ['conclusion.ask.crash', 'conclusion.absent']);
  const story = run => cue(run.all('become-leader')[0], 'story', 'mine', {});
  const {keys} = directed('crash leader', base => ({...raft(base), story}));
  assert.deepEqual(keys, ['conclusion.ask.leader', 'beat.mine', 'conclusion.elected.raft']);
});

test('a standing rule is told neither as a cut nor as healing', () => {
  const commands = ['hold every RequestVote * -> *', 'drop every RequestVote n1 -> n2', 'cut n1 -- n2'];
  assert.deepEqual(
    commands.map(command => directed(command, raft).keys[0]),
    ['conclusion.ask.network', 'conclusion.ask.network', 'conclusion.ask.cut.link'],
  );
});

test('a story or a conclusion that fails is reported once, and the action still has a result', () => {
  const faulty = [{story: broken}, {story: () => 7}, {story: () => [{key: 'a'}]}, {conclusions: {fault: broken}}];
  for (const members of faulty) {
    const {errors, conclusion} = directed('crash leader', base => ({...raft(base), ...members}));
    assert.deepEqual([errors.length, conclusion.length], [1, 1]);
  }
});

test('a story of any length fits into the message that tells it to the room', () => {
  const story = run => run.events.flatMap(event => cue(event, 'story', 'mine', {}));
  const {keys} = directed('crash leader', base => ({...raft(base), story}));
  assert.ok(keys.length > 8 && keys.length <= 24, keys.length);
  assert.equal(keys.at(-1), 'conclusion.elected.raft');
});

test('the flags of a conclusion count, and its key does not', () => {
  const ending = sentence => directed('crash leader', base => ({...base, conclusions: {fault: () => sentence}}));
  assert.equal(ending(say('majority.mine')).isStuck, false);
  assert.equal(ending(say('mine', {}, '', {needsRepair: true})).isStuck, true);
  const startOf = sentence => {
    const [, last] = ending(sentence).beats;
    return beatsOf({raft: [{...last, from: 900, to: 900}]}, 0, [], 1)[0].start;
  };
  assert.deepEqual([say('paxos.stalled'), say('mine', {}, '', {isSummary: true})].map(startOf), [0, 900]);
});

test('a pause that nobody has just caused is told, as a crash is', () => {
  for (const command of ['crash leader', 'pause leader'])
    assert.equal(directed(command, raft, {isProvoked: false}).beats[0].phase, 'beat.phase.fault');
});
