/** A socket that dies without a close event is replaced. A class's line stands for all: it never owes a message. */

import './document.js';
import assert from 'node:assert/strict';
import test from 'node:test';

document.addEventListener = globalThis.addEventListener = () => {};
document.visibilityState = 'visible';
globalThis.location = {protocol: 'http:', host: 'here'};
globalThis.WebSocket = class {
  static CONNECTING = 0;
  static OPEN = 1;
  readyState = 1;
  send(text) {
    const {type, id} = JSON.parse(text);
    if (type === 'ping' && !this.isDead) this.onmessage({data: JSON.stringify({type: 'ok', id})});
  }
  close() {}
};
const {ClassLine} = await import('../../static/js/teach/class/line.js');

function connected(t, isDead) {
  const clock = {awake: 0, slept: 0};
  t.mock.timers.enable({apis: ['setTimeout']});
  t.mock.method(performance, 'now', () => clock.awake);
  t.mock.method(Date, 'now', () => clock.awake + clock.slept);
  const line = new ClassLine({id: 'a', role: 'student', lang: () => 'en'});
  line.open();
  const socket = Object.assign(line.socket, {isDead});
  socket.onopen();
  line.become('open');
  const isReplacedWithin = ms => {
    for (const end = clock.awake + ms; clock.awake < end; t.mock.timers.tick(100)) clock.awake += 100;
    return line.socket !== socket;
  };
  return {line, clock, isReplacedWithin};
}

test('a quiet socket that answers is kept, and its answers say nothing about the disk', t => {
  const {line, isReplacedWithin} = connected(t, false);
  line.kept = false;
  line.wakeUp();
  assert.deepEqual([isReplacedWithin(120_000), line.kept], [false, false]);
});

test('silence is noticed', t => {
  const {isReplacedWithin} = connected(t, true);
  assert.deepEqual([isReplacedWithin(19_000), isReplacedWithin(2000)], [false, true]);
});

test('a page that wakes is not deceived by a message from before its sleep', t => {
  const {line, isReplacedWithin} = connected(t, true);
  line.wakeUp();
  line.receive({type: 'ok', id: '1'});
  assert.ok(isReplacedWithin(2000));
});

test('a sleep without any event is noticed by the clock', t => {
  const {clock, isReplacedWithin} = connected(t, true);
  clock.slept = 60_000;
  assert.ok(isReplacedWithin(2500));
});
