/** A lost message reads as a lost message, and an arrow cuts no tag. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {route} from '../../static/js/figure/stage/glyphs.js';
import {clearCrosses} from '../../static/js/figure/stage/lost.js';
import {toldOfLosses} from '../../static/js/figure/stage/said.js';
import {covers} from '../../static/js/figure/stage/tracks.js';

const l = {x1: 0, y1: 0, x2: 200, y2: 0, ux: 1, uy: 0};
const words = x => ({x, y: 0, w: 40, h: 20, r: 0});
const lost = () => ({l, x: 100, y: 0, r: 6, stop: 0.5, dead: true});

test('a cross makes way for words, and stands behind a pill that would hide it', () => {
  const [beside, behind] = [lost(), lost()];
  clearCrosses([beside], [words(100)]);
  assert.ok(!covers([words(100)], beside, 5));
  clearCrosses([behind, {pill: {w: 60, h: 20}, centre: {x: 110, y: 0}}], []);
  assert.ok(behind.x > 145, `${behind.x}`);
});

test('the words are on the messages that the sentence names', () => {
  const named = (...links) =>
    toldOfLosses(links.map(([src, dst, dead]) => ({m: {src, dst}, words: 'yes', dead}))).map(({m}) => m.src + m.dst);
  assert.deepEqual(named(['n2', 'n1'], ['n4', 'n1', true]), ['n4n1']);
  assert.deepEqual(named(['n1', 'n2'], ['n1', 'n3', true], ['n1', 'n4', true]), ['n1n2']);
});

test('an arrow ends before the words at its receiver', () => {
  const centre = {x: 100, y: 0};
  const pill = {l, m: {}, a: centre, b: centre, stop: 1, type: 16, written: [words(195)]};
  const points = route({color: 'message'}, pill)[0][1].points.split(' ');
  assert.deepEqual([points[0], points.at(-2)].map(Math.round), [0, 173]);
});
