/** The connection: where a network lets no WebSocket through, it goes another way, but not to a cluster on the device itself. */

import './document.js';
import assert from 'node:assert/strict';
import test from 'node:test';

document.addEventListener = globalThis.addEventListener = () => {};
globalThis.WebSocket = Object.assign(class {}, {CONNECTING: 0, OPEN: 1, CLOSED: 3});
globalThis.fetch = async () => new Response();
const {Connection} = await import('../../static/js/core/connection.js');
const {lend} = await import('../../static/js/core/server.js');

const asked = [];
const nameIn = url => new URL(url).pathname.split('/').pop();
globalThis.EventSource = class {
  constructor(address) {
    asked.push(`http ${nameIn(address)}`);
  }
  addEventListener() {}
  close() {}
};
const to = room => new Connection({url: `ws://here/ws/rooms/${room}`, store: {}, token: () => '', lang: () => 'en'});

async function failToOpen(line) {
  line.open();
  line.socket.onclose();
  clearTimeout(line.timer);
  await new Promise(setImmediate);
}

test('sockets that fail while the server is away do not lead to plain HTTP', async t => {
  await import('../../static/js/core/pipe.js');
  t.mock.timers.enable({apis: ['setTimeout']});
  t.mock.method(globalThis, 'fetch', async () => new Response('', {status: 502}));
  const line = to('far');
  for (let n = 0; n < 6; n++) {
    await failToOpen(line);
    assert.equal(line.usesHttp, false);
  }
});

test('three sockets that do not open lead to plain HTTP, for rooms on a server', async () => {
  lend({
    has: url => url.includes('own'),
    ask: async () => new Response(),
    connect: url => {
      asked.push(`device ${nameIn(url)}`);
      return {};
    },
  });
  const far = to('far'),
    own = to('own');
  for (let n = 0; n < 3; n++) await failToOpen(far);
  while (!far.usesHttp) await new Promise(setImmediate);
  far.open();
  own.open();
  assert.deepEqual(asked, ['http far', 'device own']);
  assert.deepEqual([far.lacksSockets, own.usesHttp], [true, false]);
  far.socket.close();
  clearTimeout(far.timer);
  while (far.usesHttp) await new Promise(setImmediate);
});

/** Connections whose sockets have had no answer for 4 seconds. */
async function waiting(t, ...names) {
  t.mock.timers.enable({apis: ['setTimeout']});
  Object.assign(WebSocket.prototype, {
    readyState: WebSocket.CONNECTING,
    close() {
      this.readyState = WebSocket.CLOSED;
    },
  });
  const lines = names.map(to);
  for (const line of lines) {
    line.hello = socket => (line.greeted = socket);
    line.open();
  }
  t.mock.timers.tick(4000);
  while (!lines.every(line => line.rival)) await new Promise(setImmediate);
  return lines;
}

test('a socket that opens late is kept, and plain HTTP is tried until then', async t => {
  const [line] = await waiting(t, 'room');
  const {socket, rival: first} = line;
  first.close();
  t.mock.timers.tick(4000);
  while (line.rival === first) await new Promise(setImmediate);
  const {rival} = line;
  socket.readyState = WebSocket.OPEN;
  socket.onopen();
  assert.equal(line.greeted, socket);
  assert.deepEqual([line.usesHttp, rival.readyState], [false, WebSocket.CLOSED]);
});

test('sockets without an answer give way to plain HTTP, until one opens', async t => {
  const lines = await waiting(t, 'room', 'class');
  for (const line of lines) {
    const {socket, rival} = line;
    rival.onopen();
    assert.equal(line.greeted, rival);
    assert.deepEqual([line.usesHttp, socket.readyState], [true, WebSocket.CLOSED]);
    assert.equal(line.lacksSockets, false, 'this page has had a socket');
  }
  for (const line of lines) {
    const {socket: pipe, rival: socket} = line;
    socket.onopen();
    assert.equal(line.greeted, socket);
    assert.deepEqual([line.usesHttp, pipe.readyState], [false, WebSocket.CLOSED]);
  }
});

test('a page whose hello came too late tries again; one that asks for what is not there does not', () => {
  const line = to('far');
  line.fail({code: 'no-hello'});
  assert.equal(line.state, 'connecting');
  line.fail({code: 'unknown-room'});
  assert.equal(line.state, 'failed');
});

test('a page whose hello an older server cannot read says it again', t => {
  t.mock.timers.enable({apis: ['setTimeout']});
  const line = to('far');
  const open = t.mock.method(line, 'open', () => {});
  line.receive({type: 'error', code: 'bad-message'});
  line.onLost();
  t.mock.timers.tick(1000);
  assert.deepEqual([line.state, open.mock.callCount()], ['connecting', 1]);
});
