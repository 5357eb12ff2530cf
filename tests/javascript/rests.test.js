/** Where a lesson's beat rests, and what its terminals show. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {beatsOfStep, directionOf} from '../../static/js/figure/beats.js';
import {beatsOfLines} from '../../static/js/figure/player/lines.js';
import {lessonTape} from '../../static/js/figure/player/tape.js';
import {endOf} from '../../static/js/figure/story/motion.js';
import {linesOfStep} from '../../static/js/learn/lesson/printed.js';

const at = seq => ({seq, time: 10 * seq});
const stepOf = after => ({start: at(0), end: at(4), after: {en: after}, beats: []});
const stale = {
  ...stepOf(['It is stale.']),
  ...{id: 'stale', speed: 0.02, focus: [], hide: [], show: [], caption: {en: ['It answers.']}},
  predict: {question: {en: ['What does it get?']}, reveal: {en: ['The old value.']}},
  planned: ['restart n5'],
  stretches: [
    {start: at(0), rest: {seq: 1, time: 19}},
    {start: {seq: 1, time: 19}, rest: {seq: 2, time: 29}},
  ],
};
const restOf = beat => ({seq: beat.lastSeq, time: endOf(beat)});

test('a lesson and a frame rest where the step says, and an explanation stays at the last rest', () => {
  const [first, last] = stale.stretches.map(it => it.rest);
  assert.deepEqual(beatsOfStep(stale).map(restOf), [first, last]);
  const {lines, run} = lessonTape('zab', {}, {events: [], view: {}}, [stale]);
  const framed = beatsOfLines(lines, last, (_, to) => [[to, 1]]);
  assert.deepEqual([framed.map(restOf), run.now], [[at(0), first, last, last], last.time]);
});

test('only an open question has the marks of its faults', () => {
  const planned = isAsked => directionOf(stale, stale, [], false, isAsked).planned;
  assert.deepEqual([planned(true), planned(false)], [['restart n5'], undefined]);
});

test('timers are bold during the sentence that stresses them, in each language', () => {
  const said = () => ({en: ['It waits.'], zh: ['等待。']});
  const texts = {question: said(), caption: said(), after: said(), reveal: said()};
  const {question, caption, after, reveal} = texts;
  for (const [key, lang] of Object.keys(texts).flatMap(key => ['en', 'zh'].map(lang => [key, lang]))) {
    const step = {...stepOf([]), focus: [], caption, after, predict: {question, reveal}, stress: {[key]: ['timers']}};
    const bold = Object.keys(texts).filter(it => directionOf(step, step, texts[it][lang], false).namesTimers);
    assert.deepEqual(bold, [key]);
  }
});

test('a terminal shows what this step has printed, or else the last command', () => {
  const texts = ['[zk: 0] ls /', '[a]', '[zk: 1] stat /a', 'mZxid = 0x2', 'dataVersion = 1', 'waits', 'waits'];
  const lines = texts.map((text, number) => ({text, number}));
  const shown = (last, direction) => linesOfStep(lines, last, direction).map(({text}) => text);
  assert.deepEqual(shown(lines[1], {fields: ['version']}), [texts[2], texts[4], 'waits (×2)']);
  assert.deepEqual(shown(lines[6], {topics: ['stat']}), [...texts.slice(2, 5), 'waits (×2)']);
  assert.equal(shown({number: 1, text: 'before a restart'}, {})[0], texts[0]);
  assert.deepEqual(linesOfStep([], undefined, {}), []);
});
