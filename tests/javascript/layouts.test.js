/** The stage's layouts, without a page. */

import assert from 'node:assert/strict';
import test from 'node:test';

import '../judge/page.js';
import {needsOf} from '../../static/js/figure/board/needs.js';
import {readFrame} from '../../static/js/figure/stage/frame.js';
import {layOutStage} from '../../static/js/figure/stage/layouts.js';
import {chooser} from './chooser.js';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const STORY = {hidden: [], seated: []};
const STEP = {...STORY, since: 0};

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
  for (let seed = 1; seed <= 500; seed++) {
    const choose = chooser(seed);
    const size = [choose([320, 390, 664, 800, 1366, 1920]), choose([260, 340, 460, 600, 900])];
    const shot = choose([STORY, STEP]);
    const given = staging({size, shot, board: {kind: choose(['logs', 'ballots'])}, chosen: choose(['', 'board'])});
    const {box, parts} = layOutStage(given);
    assert.deepEqual(layOutStage(given), layOutStage(structuredClone(given)));
    for (const {x, y} of NODES.map(id => box.nodes[id])) {
      assert.ok(x > 0 && x < size[0] && y > 0 && y < size[1], `seed ${seed}`);
      if (parts.ring) assert.ok(x < parts.ring.w && y < parts.ring.h, `seed ${seed}`);
    }
  }
});
