/** The page's share of a press: the queue, and the story of a detour. */

import assert from 'node:assert/strict';
import test, {mock} from 'node:test';
import {PressQueue} from '../../static/js/teach/class/press-queue.js';
import {storyPress} from '../../static/js/teach/class/story-press.js';

/** @param {...string} outcomes of the presses that reach the socket */
function queueWith(...outcomes) {
  const [turns, dropped] = [[], []];
  const model = {
    lead: {lecture: {turn: 0, working: []}},
    everybody: {turn: 0},
    subscribe(listener) {
      const timer = setTimeout(listener, 0, 'lead');
      return () => clearTimeout(timer);
    },
  };
  const press = async ({turn}) => {
    const outcome = outcomes[turns.push(turn) - 1];
    await null;
    model.lead = {lecture: {turn: turn + 1, working: [], lacksAnswers: outcome === 'asks'}};
    Object.assign(model.everybody, {turn: turn + 1, warning: outcome === 'warns' ? 'class.ask.few' : ''});
    if (outcome === 'returns') model.everybody = {question: {phase: 'open'}};
    if (outcome === 'slow') mock.timers.tick(6000);
    if (outcome === 'offline') throw {code: 'offline'};
    return {stale: outcome === 'stale'};
  };
  const queue = new PressQueue(
    {model, press},
    () => undefined,
    () => dropped.push(true),
  );
  return {model, turns, dropped, press: count => Promise.all(Array.from({length: count}, () => queue.press('next')))};
}

test('quick presses each name the turn that the one before has led to', async () => {
  const {turns, press} = queueWith();
  await press(3);
  assert.deepEqual(turns, [0, 1, 2]);
});

for (const outcome of ['warns', 'stale', 'asks'])
  test(`a press at a new turn counts, also before the press that led there is acknowledged: ${outcome}`, async () => {
    const {model, turns, dropped, press} = queueWith(outcome);
    const early = press(2);
    model.everybody.turn = 1;
    await Promise.all([early, press(1)]);
    assert.deepEqual(turns, [0, 1]);
    assert.equal(dropped.length, 1);
  });

test('a press whose answer was lost is sent again with its old turn', async () => {
  const {turns, press} = queueWith('offline', 'stale');
  await press(1);
  assert.deepEqual(turns, [0, 0]);
});

test('no press is lost behind slow ones, or behind one that was sent again', async () => {
  mock.timers.enable({apis: ['Date']});
  const {press} = queueWith('slow', 'slow', 'offline', 'stale', 'slow');
  assert.deepEqual(await press(5), Array(5).fill(true));
  mock.timers.reset();
});

for (const away of [{isLive: true}, {detour: {}}])
  test(`a double press on the way back does not reveal the vote: ${Object.keys(away)}`, async t => {
    const now = t.mock.method(performance, 'now', () => 1000);
    const {model, press} = queueWith('returns');
    model.everybody = away;
    assert.deepEqual(await press(2), [true, false]);
    now.mock.mockImplementation(() => 2000);
    assert.deepEqual(await press(1), [true]);
  });

for (const outcome of ['warns', 'stale', 'asks'])
  test(`presses that wait are dropped, and later ones are not: ${outcome}`, async () => {
    const {turns, dropped, press} = queueWith(outcome);
    assert.deepEqual(await press(3), [false, false, false]);
    assert.equal(dropped.length, 2);
    await new Promise(setImmediate);
    assert.deepEqual(await press(1), [true]);
    assert.deepEqual(turns, [0, 1]);
  });

test('a story takes the presses between its ends, unless a question covers it', () => {
  const both = story => ['back', 'next'].map(way => storyPress({index: 0, count: 3, ...story}, way));
  assert.deepEqual(both({}), [null, 'story.go']);
  assert.deepEqual(both({offersPrediction: true}), [null, 'class.predict.ask']);
  assert.deepEqual(both({isArranging: true}), [null, 'time.go']);
  assert.deepEqual(both({isArranging: true, offersMarks: true}), [null, 'class.predict.ask']);
  assert.deepEqual(both({index: 2}), ['story.back', null]);
  assert.deepEqual(both({index: 1, isCovered: true}), [null, null]);
  assert.deepEqual(both({index: 2, isCovered: true, offersOtherEnding: true}), [null, 'hands.other-ending']);
  assert.deepEqual(both({hasFirstEnding: true}), ['first-ending', 'story.go']);
  assert.deepEqual(both({index: 2, isNearAnswer: true}), ['story.back', 'class.story.coming']);
  assert.deepEqual(both({count: 0}), [null, null]);
  assert.deepEqual(both({isComing: true}), ['class.story.coming', 'class.story.coming']);
});
