/** How pictures and controls show time: a server's timer, a client's bars, and the scrubber. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';

import {layOut} from '../../static/js/figure/history/bars.js';
import {timerShapes} from '../../static/js/figure/ring/timers.js';
import {Scrubber} from '../../static/js/room/views/transport-scrubber.js';

/** Where the arc of a timer begins, as the signs of x and y. It always ends at the top. */
function beginningOf(server) {
  const servers = [{id: 'n1', status: 'up', shelf: {}, ...server}];
  const [shape] = timerShapes({servers}, {seats: {n1: {x: 0, y: 0, r: 40}}});
  const path = shape?.[3]?.[1].d;
  return path
    ?.slice(1, path.indexOf('A'))
    .split(' ')
    .map(it => Math.sign(Number(it)) || 0);
}

test("a timer's arc is the time that is left", () => {
  assert.deepEqual(beginningOf({timer: 0.75}), [1, 0]);
  assert.deepEqual(beginningOf({timer: 0.25}), [-1, 0]);
});

test('a server has no arc without a timer, when it has crashed, or while it counts votes', () => {
  for (const server of [{timer: null}, {timer: 0}, {timer: 0.5, status: 'crashed'}, {timer: 0.5, shelf: {votes: {}}}])
    assert.equal(beginningOf(server), undefined);
});

test('a bar shows nothing that happens after the moment on screen', () => {
  const history = [
    {process: 'c2', called: 1, returned: 5, begun: 10, ended: 50},
    {process: 'c1', called: 3, returned: 9, begun: 30, ended: 90},
  ];
  const at = seq => layOut(history, {seq, time: 10 * seq}).bars.map(it => `${it.lane}: ${it.from}-${it.to} ${it.open}`);
  assert.deepEqual(at(2), ['1: 10-20 true']);
  assert.deepEqual(at(5), ['1: 10-50 false', '0: 30-50 true']);
  assert.deepEqual(at(12), ['1: 10-50 false', '0: 30-90 false']);
});

test('the scrubber begins at the oldest moment that is kept', () => {
  const sought = [];
  const scrubber = {span: [4000, 9000], range: {value: '0'}, ctx: {playhead: {seek: to => sought.push(to)}}};
  Scrubber.prototype.seek.call(scrubber);
  assert.deepEqual(sought, [{time: 4000}]);
});
