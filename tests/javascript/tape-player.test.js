/** A run that tells its own story: how quickly it goes on while its sentences are read. */

import './document.js';
import assert from 'node:assert/strict';
import test from 'node:test';
import {Playhead} from '../../static/js/core/playhead.js';
import {readingTime} from '../../static/js/core/reading.js';
import {Store} from '../../static/js/core/store.js';
import {FilmClock} from '../../static/js/figure/player/film.js';
import {steadyBeats} from '../../static/js/figure/player/lines.js';
import {TapePlayer} from '../../static/js/figure/player/tape-player.js';

const SENTENCE = 'A client asks the coordinator to move 1000 from one account to another.';
const READ = readingTime(SENTENCE);

/** A run in which something is said after each of these times, in ms. @param {number[]} times @param {number} end */
async function played(times, end, sentence = SENTENCE) {
  const clock = new FilmClock(),
    store = new Store({fetchJson: async () => []});
  const playhead = new Playhead(store, clock);
  const view = {seq: 0, time: 0, nodes: {}, messages: {}, network: {}, laws: {}};
  const events = times.map((ms, i) => [i + 1, 1000 * ms, 'say', '', '', 0, [{en: sentence, zh: sentence}], [], []]);
  store.openRecording('', {services: {}, view, events, now: 1000 * end, speed: 0.02});
  const words = {en: [sentence], zh: [sentence]};
  const lines = times.map((ms, i) => ({seq: i + 1, time: 1000 * ms, speed: 0.02, words, focus: [], show: []}));
  const ctx = {playhead, store, i18n: {lang: () => 'en'}};
  const show = new TapePlayer(ctx, false, () => {});
  const last = {seq: times.length, time: 1000 * end};
  show.open(steadyBeats(ctx, lines, last), last);
  const wait = async (/** @type {number} */ ms) => {
    for (let i = 0; i < ms / 20; i++) await clock.advance(20);
  };
  await wait(100);
  return {show, playhead, clock, wait};
}

test('a short sentence stays longer than its words take to read', async () => {
  const {show, wait} = await played([0, 4, 8], 12, 'n1 asks n2.');
  show.start();
  await wait(2600);
  assert.equal(show.index, 0);
  await wait(300);
  assert.equal(show.index, 1);
});

test('the picture moves while a sentence is read, and the next one waits for it', async () => {
  const {show, playhead, wait} = await played([0, 40, 80], 120);
  show.start();
  await wait(0.5 * READ);
  assert.ok(playhead.time > 15_000 && playhead.time < 25_000, `half of the way: ${playhead.time}`);
  assert.equal(show.index, 0);
  await wait(0.4 * READ);
  assert.equal(show.index, 0);
  await wait(0.3 * READ);
  assert.equal(show.index, 1);
  await wait(3 * READ);
  assert.ok(show.isOver);
});

test('sentences of one moment are read one after the other, and a stop keeps what was read', async () => {
  const {show, wait} = await played([0, 0], 40);
  show.start();
  await wait(0.7 * READ);
  show.hold();
  await wait(2 * READ);
  assert.equal(show.index, 0);
  assert.ok(Math.abs(show.reachedMs - 0.7 * READ) < 100);
  show.start();
  await wait(0.4 * READ);
  assert.equal(show.index, 1);
});

test('where one goes to in the bar is where it stands', async () => {
  const {show, playhead} = await played([0, 40], 2000);
  show.seek(0.5 * READ);
  assert.equal(Math.round(playhead.time / 1000), 20);
  assert.ok(Math.abs(show.reachedMs - 0.5 * READ) < 2);
  show.seek(show.durationMs);
  assert.equal(playhead.time, 2_000_000);
});

test('a sentence ends on every clock, however its parts of a millisecond add up', async () => {
  for (let i = 1; i < 60; i++) {
    const {show, clock} = await played([0, 0], 40);
    await clock.advance(i * 1234.567);
    show.start();
    for (let turns = 0; turns < 200 && !show.isOver; turns++) await clock.advance(99.7);
    assert.ok(show.isOver);
  }
});

test('the end of the slider is the end of the run, and play starts it again', async () => {
  const {show, playhead, wait} = await played([0, 40], 120);
  show.seek(show.durationMs);
  await wait(100);
  assert.deepEqual([show.isOver, show.index, playhead.shown.time], [true, 1, 120_000]);
  show.toggle();
  await wait(100);
  assert.deepEqual([show.isGoing, show.index], [true, 0]);
});
