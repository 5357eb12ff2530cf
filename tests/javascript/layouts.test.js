/** The stage's layouts, without a page. */

import assert from 'node:assert/strict';
import test from 'node:test';

import '../judge/page.js';
import {needsOf} from '../../static/js/figure/board/needs.js';
import {readFrame} from '../../static/js/figure/stage/frame.js';
import {layOutStage} from '../../static/js/figure/stage/layouts.js';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const STORY = {hidden: [], seated: []};
const STEP = {...STORY, since: 0};

const product = (...lists) => lists.reduce((rows, list) => rows.flatMap(row => list.map(it => [...row, it])), [[]]);

function staging({size = [1366, 480], asked = {}, shot = STORY, board = {kind: 'logs'}, chosen = ''} = {}) {
  const frame = readFrame({getPropertyValue: name => asked[name.replace('--stage-', '')] ?? ''}, ...size);
  const cast = {nodes: NODES, clients: ['c1'], asker: '', groups: []};
  return {frame, shot, cast, board: needsOf(board), chosen};
}

test('the board stands beside or under the ring, unless a panel takes its place', () => {
  const partsOf = how => layOutStage(staging(how)).parts;
  const [wide, tall] = [partsOf({}), partsOf({size: [390, 700]})];
  assert.ok(wide.board.left >= wide.ring.w && tall.board.top >= tall.ring.h);
  assert.deepEqual(partsOf({shot: STEP, asked: {panel: '0'}}), {...wide, board: null});
});

test('in every frame, each server is on the stage, and within the ring’s part', () => {
  const sizes = product([320, 390, 664, 800, 1366, 1920], [260, 340, 460, 600, 900]);
  for (const [size, shot, kind, chosen] of product(sizes, [STORY, STEP], ['logs', 'ballots'], ['', 'board'])) {
    const given = staging({size, shot, board: {kind}, chosen});
    const laidOut = layOutStage(given);
    const {box, parts} = laidOut;
    const what = JSON.stringify({size, shot, kind, chosen});
    assert.deepEqual(laidOut, layOutStage(structuredClone(given)), what);
    for (const {x, y} of NODES.map(id => box.nodes[id])) {
      assert.ok(x > 0 && x < size[0] && y > 0 && y < size[1], what);
      if (parts.ring) assert.ok(x < parts.ring.w && y < parts.ring.h, what);
    }
  }
});
