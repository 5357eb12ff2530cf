/** When a class is asked how a story ends, and when it gets the answer. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {changed, settled} from './changed.js';
import './document.js';

const {Predicting} = await import('../../static/js/teach/class/predicting.js');

const COMMANDS = ['crash n1', 'cut n2 n3'];
const command = text => ({kind: 'command', body: [text]});

/** The story of two commands waits at its first sentence, and has a question. */
function predictingWith(changes) {
  const said = [];
  const origin = {since: 7, began: 70, after: 9, actions: [[8, 9]]};
  const roomPlayer = {origin, untoldOrigin: origin, count: 3, beat: {}, state: {beats: []}};
  const ctx = {
    story: {},
    lens: {service: 'raft'},
    lenses: {names: ['raft']},
    showing: {names: ['raft']},
    i18n: {async more() {}},
    playhead: {roomPlayer, shown: {seq: 7, time: 70}, activity: {}, addView() {}, changed() {}},
    store: {
      branch: 'b1',
      actions: [],
      branches: [],
      services: {},
      range: () => COMMANDS.map(command),
      event: () => command(COMMANDS[0]),
    },
  };
  const model = {subscribe() {}, guides: true, everybody: {}, lead: {questions: []}, screen: {id: 's1', visit: 3}};
  const line = {state: 'open', say: async (...words) => said.push(words)};
  const desk = {ctx, model, line, said, during: work => work()};
  const predicting = new Predicting(desk);
  predicting.cached = {story: 'b1 9', prediction: {key: 'commits'}};
  predicting.watched = {record: {link: '#run'}};
  changed(desk, changes);
  return predicting;
}

const {key: KEY} = predictingWith();
const asked = (phase, key = KEY) => ({'model.lead.questions': [{id: 'q1', key, phase}]});
const PLANNED = {
  'model.screen.experiment': {seq: 7, commands: COMMANDS},
  'model.lead.lecture.question': {text: 'Who?'},
};

test("a question belongs to what was done, when, and on which visit; a plan's experiment keeps it", () => {
  const keyOf = changes => predictingWith(changes).key;
  assert.equal(keyOf({'ctx.store.range': () => COMMANDS.toReversed().map(command)}), KEY);
  for (const changes of [
    {'ctx.store.range': () => [command('crash n2')]},
    {'ctx.playhead.roomPlayer.origin.began': 71},
    {'ctx.playhead.roomPlayer.origin.since': 6},
    {'model.screen.visit': 4},
  ])
    assert.notEqual(keyOf(changes), KEY);
  assert.equal(keyOf({...PLANNED, 'model.screen.visit': 4}), keyOf(PLANNED));
});

test('a question is offered until its answer is known', () => {
  const single = {'ctx.playhead.roomPlayer.count': 1};
  for (const [changes, isOffered, hasNone] of [
    [{}, true, false],
    [asked('open'), true, false],
    [asked('revealed'), false, false],
    [asked('revealed', 'of another story'), true, false],
    [asked('revealed', '3\nanother story\ncrash n1'), false, false],
    [asked('revealed', '2\nanother story\ncrash n1'), true, false],
    [{'model.question.predicts': true}, false, false],
    [{'model.everybody.plays': true}, false, false],
    [{'ctx.store.isPrivate': true}, false, false],
    [{'ctx.playhead.roomPlayer.untoldOrigin': null}, false, false],
    [single, false, true],
    [{...single, ...PLANNED}, true, false],
    [{...PLANNED, 'model.lead.lecture': {predicts: false}}, false, false],
  ]) {
    const predicting = predictingWith(changes);
    assert.deepEqual([predicting.isOffered, predicting.hasNone], [isOffered, hasNone], JSON.stringify(changes));
  }
});

test('marks keep the vote that was revealed about them', () => {
  const hands = {'ctx.hands': {isOffered: true, marks: COMMANDS.toReversed().map(it => ({commands: [it]}))}};
  const rows = [asked('revealed'), asked('closed'), {...asked('revealed'), 'ctx.playhead.shown.time': 7}];
  assert.deepEqual(
    rows.map(it => predictingWith({...hands, ...it}).hasVoted),
    [true, false, false],
  );
});

test('a question comes back with its votes, and is not asked if the story has changed meanwhile', async () => {
  const about = {predicts: true, link: '#run'};
  for (const [changes, expected] of [
    [asked('closed'), [['reopen', {question: 'q1', votes: true}]]],
    [asked('revealed'), [['reopen', {question: 'q1', votes: false}]]],
    [PLANNED, [['ask', {...about, text: 'Who?', outcome: undefined, key: predictingWith(PLANNED).key}]]],
    [{'ctx.playhead.roomPlayer.untoldOrigin': null}, []],
  ]) {
    const predicting = predictingWith(changes);
    assert.deepEqual([await predicting.ask(), predicting.desk.said], [expected.length > 0, expected]);
  }
  const overtaken = predictingWith(PLANNED);
  const asking = overtaken.ask();
  overtaken.origin.began = 80;
  assert.deepEqual([await asking, overtaken.desk.said], [false, []]);
});

test("the lead's own question is a prediction only during a story", async () => {
  const told = {'ctx.playhead.roomPlayer.untoldOrigin': null};
  for (const [changes, predicts] of [
    [{}, true],
    [told, undefined],
    [{...told, 'stage.isStoryRunning': true}, true],
  ]) {
    const predicting = predictingWith(changes);
    await predicting.askOwn({text: 'Who?'});
    assert.equal(predicting.desk.said[0][1].predicts, predicts);
  }
});

test('the answer is revealed once, when the last sentence has been played', async () => {
  const ended = {
    'model.everybody.question': {id: 'q1'},
    'model.everybody.question.awaitsRun': true,
    'ctx.playhead.roomPlayer.isLast': true,
    'ctx.playhead.roomPlayer.hasMoved': true,
  };
  for (const [changes, refusal, count] of [
    [{}, '', 1],
    [{}, 'offline', 2],
    [{}, 'class-phase', 1],
    [{'ctx.playhead.roomPlayer.isLast': false}, '', 0],
    [{'ctx.playhead.roomPlayer.hasMoved': false}, '', 0],
    [{'ctx.playhead.roomPlayer.hasMoved': false, 'ctx.playhead.roomPlayer.isFinished': true}, '', 1],
    [{'model.everybody.question.awaitsRun': false}, '', 0],
    [{'ctx.store.isPrivate': true}, '', 0],
    [{'line.state': 'closed'}, '', 0],
  ]) {
    const said = [];
    const say = async event => said.push(event) && refusal && Promise.reject({code: refusal});
    const predicting = predictingWith({...ended, 'line.say': say, ...changes});
    predicting.answerAtEnd();
    await settled();
    predicting.answerAtEnd();
    assert.deepEqual(said, Array(count).fill('reveal'), JSON.stringify(changes));
  }
});

test("a prediction leaves with its protocol and with Undo, but not with the lead's private branch", () => {
  const undone = {'ctx.store.branch': 'b2', 'ctx.playhead.arrangement': []};
  for (const [changes, count] of [
    [{}, 0],
    [{'ctx.showing.names': ['zab']}, 1],
    [undone, 1],
    [{'ctx.playhead.arrangement': []}, 0],
    [{...undone, 'ctx.store.isPrivate': true}, 0],
    [{...undone, 'model.question.predicts': false}, 0],
  ]) {
    const predicting = predictingWith({'model.question.predicts': true, ...changes});
    predicting.dismissIfLeft();
    predicting.dismissIfLeft();
    assert.deepEqual(predicting.desk.said, Array(count).fill(['dismiss']));
  }
});

test('a command shows the answer only after the reveal, on the page that guides', () => {
  const commandOf = changes => {
    const predicting = predictingWith({'model.question': {predicts: true, phase: 'revealed'}, ...changes});
    predicting.cached.prediction.demonstration = 'request c1 get x';
    return predicting.demonstration;
  };
  assert.deepEqual([{}, {'model.question.phase': 'closed'}, {'model.guides': false}, PLANNED].map(commandOf), [
    'request c1 get x',
    '',
    '',
    '',
  ]);
});
