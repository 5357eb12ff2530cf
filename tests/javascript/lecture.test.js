/** The page's share of a press: the queue, and the story of a detour. */

import assert from 'node:assert/strict';
import test, {mock} from 'node:test';
import '../judge/page.js';
import {PressQueue} from '../../static/js/teach/class/press-queue.js';
import {deskOffer, inStory} from '../../static/js/teach/class/story-press.js';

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
    const {model, dropped, press} = queueWith('returns');
    model.everybody = away;
    assert.deepEqual(await press(2), [true, false]);
    assert.equal(dropped.length, 1);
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

/** A desk in a detour, at a sentence of a story of three. `done` lists what its presses have done. */
function deskAt(
  index,
  {state = 'telling', arrangement = null, isPredicting = false, endings = {}, ...predicting} = {},
) {
  const done = [];
  const player = {index, isLast: index === 2, beat: {narrations: {}}, state: {name: 'waiting'}};
  const activity = {name: state, isWaiting: state === 'waiting'};
  const playhead = {player, roomPlayer: player, activity, arrangement};
  const ctx = {playhead, hands: {isOffered: true}, actions: {run: id => done.push(id)}};
  const model = {everybody: {detour: {}}, screen: {}, lead: {lecture: {label: 'class.detour.plan'}}, isPredicting};
  const view = {
    desk: {ctx, model, stage: {}},
    predicting: {marks: [], marksHaveQuestion: false, endings, ...predicting},
    presses: {say: key => done.push(key), carryOut: way => inStory(view, way)?.() ?? done.push('server')},
  };
  return {view, done, answer: () => Object.assign(activity, {name: 'telling', isWaiting: false})};
}

test('a story takes the presses between its ends, unless a question covers it', () => {
  const offered = {key: 'hands.unheard'};
  for (const [index, facts, isBackInStory, action] of [
    [0, {}, false, 'story.go'],
    [0, {isOffered: true}, false, 'class.predict.ask'],
    [0, {arrangement: [], isOffered: true}, false, 'time.go'],
    [0, {arrangement: [], marksHaveQuestion: true}, false, 'class.predict.ask'],
    [2, {}, true, 'lecture'],
    [1, {isAtFate: true}, true, 'lecture'],
    [1, {isPredicting: true, state: 'waiting'}, false, 'lecture'],
    [2, {isPredicting: true, endings: {offered}}, false, 'hands.other-ending'],
    [0, {endings: {hasFirst: true}}, true, 'story.go'],
    [2, {state: 'waiting'}, true, 'story.go'],
  ]) {
    const {view} = deskAt(index, facts);
    assert.deepEqual([Boolean(inStory(view, 'back')), deskOffer(view).action], [isBackInStory, action]);
  }
});

for (const [index, outcome] of [
  [0, 'story.go'],
  [2, 'class.clicker.dropped'],
])
  test(`a Next that comes while the desk waits takes its turn, and never leaves the story: ${outcome}`, async () => {
    const {view, done, answer} = deskAt(index, {state: 'waiting'});
    const press = view.presses.carryOut('next');
    assert.deepEqual(done, []);
    answer();
    await press;
    assert.deepEqual(done, [outcome]);
  });
