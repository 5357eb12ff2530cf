/** A class's page: in which order people and answers stand there. */

import './document.js';
import assert from 'node:assert/strict';
import test from 'node:test';

const {Trial} = await import('../../static/js/teach/class/challenge.js');
const {Guide} = await import('../../static/js/teach/class/follow.js');
const {answersWithBars} = await import('../../static/js/teach/class/question.js');
const {lend} = await import('../../static/js/core/server.js');
const {descriptionOf} = await import('../../static/js/teach/description.js');
const {ClassModel} = await import('../../static/js/teach/class/model.js');
const {Roster} = await import('../../static/js/teach/class/roster.js');

test('hands stand first, in the order in which they were raised', () => {
  const model = {question: null},
    trial = {step: null},
    ctx = {i18n: {lang: () => 'en'}};
  const roster = new Roster(/** @type {any} */ ({model, trial, ctx}), /** @type {any} */ ({}));
  const people = [
    ['Ada', 0],
    ['Ben', 900],
    ['Cy', 300],
    ['Di', 0],
  ].map(([name, hand], number) => ({name, hand, number, here: true}));
  assert.deepEqual(
    roster.sortPeople(people).map(p => p.name),
    ['Cy', 'Ben', 'Ada', 'Di'],
  );
});

test('the others hear that a step that is played has begun anew', () => {
  const told = {from: 0, at: performance.now() - 2000};
  const isAway = time => Guide.prototype.isAway.call(told, {playing: true, speed: 0.02, direction: 1, time});
  assert.deepEqual([40_000, 0].map(isAway), [false, true]);
});

test('words stand by how many said them, numbers by their size', () => {
  const asked = (kind, tally) => ({kind, truth: null, tallies: [tally]});
  assert.deepEqual(answersWithBars(asked('text', {'a guess': 1, 'split brain': 9, 'lost writes': 4}), ''), [
    'split brain',
    'lost writes',
    'a guess',
  ]);
  assert.deepEqual(answersWithBars(asked('number', {10: 1, 3: 9, 2: 4}), ''), ['2', '3', '10']);
});

test('a challenge is judged on this device only once its own cluster is shown', async () => {
  const asked = [];
  const tried = async ({room}) => {
    asked.push(room.id);
    return {problem: '', back: null, again: {}, journal: ''};
  };
  const store = {room: {id: 'class'}};
  const trial = new Trial(
    {ctx: {store}, follower: {isAlone: true, device: {tried}}, model: {everybody: {}, screen: {}}},
    'c',
  );
  lend(/** @type {any} */ ({has: url => url === '/rooms/own'}));
  await trial.ask('majority');
  assert.deepEqual(asked, []);
  store.room = {id: 'own'};
  await trial.ask('majority');
  assert.deepEqual(asked, ['own']);
});

test('a file name that an earlier version stored is no description of an image', () => {
  for (const label of [
    'Slide3',
    'Slide 12',
    '幻灯片3',
    'IMG_2041',
    'raft-log.v2',
    'Screenshot 2026-03-01 at 10.15',
    ' ',
  ])
    assert.equal(descriptionOf({label}), '', label);
  for (const label of ['Three logs', 'n1 leads term 2', '领导者是n1']) assert.equal(descriptionOf({label}), label);
});

test('a lead whose page is loading again is not away', () => {
  const model = new ClassModel('student');
  const isAway = (/** @type {boolean} */ lead, /** @type {number} */ ms) => {
    model.receive(/** @type {any} */ ({type: 'class', now: 1e9, lead, led: 1e9 - ms}));
    return model.isLeadAway;
  };
  assert.deepEqual([isAway(false, 500), isAway(false, 60_000), isAway(true, 60_000)], [false, true, false]);
});

test('a desk waits for the words of Next at a new turn, and a student for nothing', () => {
  const [desk, phone] = [new ClassModel('lead'), new ClassModel('student')];
  desk.receive({type: 'class', turn: 3});
  desk.receive({type: 'lead', lecture: {turn: 3}});
  assert.equal(desk.awaitsLecture, false);
  for (const model of [desk, phone]) model.receive({type: 'class', turn: 4});
  assert.deepEqual([desk.awaitsLecture, phone.awaitsLecture], [true, false]);
  desk.receive({type: 'lead', lecture: {turn: 4}});
  assert.equal(desk.awaitsLecture, false);
});
