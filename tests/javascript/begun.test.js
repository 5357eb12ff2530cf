import assert from 'node:assert/strict';
import {afterEach, test} from 'node:test';

import {BegunLine} from '../../static/js/core/program/begun.js';
import {lessonMoment} from '../../static/js/core/program/lesson-moment.js';

const RUN = {view: {seq: 0, time: 0}, events: [], now: 1e9};
const HELLO = {type: 'hello', version: 1};
/** @type {BegunLine} */ let line;
afterEach(() => line.close());

/** A room that is played: whether its page is told that time goes on. @param {Promise<any>} reached when the program has come */
async function played(reached, run = RUN, hello = HELLO) {
  const told = [];
  line = new BegunLine(Promise.resolve({run: 'run', speed: 0.02, news: []}), {
    file: async () => run,
    reach: () => reached,
    open: () => {},
  });
  line.onmessage = ({data}) => {
    const {transport} = JSON.parse(data);
    if (transport) told.push(transport.playing);
  };
  await line.begin({...hello});
  return told;
}

test('time stands still while the program comes, and goes on if it does not', async () => {
  let fail = _ => {};
  const told = await played(
    new Promise((_, reject) => {
      fail = reject;
    }),
  );
  assert.deepEqual(told, [true]);
  line.send(JSON.stringify({type: 'command', id: 1, text: 'crash n2'}));
  assert.deepEqual(told, [true, false]);
  fail(new Error('no memory'));
  await assert.rejects(line.taking);
  assert.deepEqual(told, [true, false, true]);
});

test('the silence before the first event passes in a second, unless somebody has chosen a speed', async t => {
  let wall = 0;
  t.mock.method(performance, 'now', () => wall);
  const after = async (ms, speed) => {
    await played(null, {...RUN, silentUntil: 180_000});
    if (speed) line.turn({speed});
    let skipped = 0;
    line.onmessage = ({data}) => {
      skipped += JSON.parse(data).skipped;
    };
    for (const end = wall + ms; wall < end; line.tick()) wall += 50;
    line.close();
    return [line.now, skipped];
  };
  assert.deepEqual(await after(1000), [182_000, 162_000]);
  assert.deepEqual(await after(1000, 0.01), [10_000, 0]);
});

test('a recording stands still for a page that leads, until that moves it or gives up the lead', async t => {
  let wall = 0;
  t.mock.method(performance, 'now', () => wall);
  const after = ms => {
    for (const end = wall + ms; wall < end; line.tick()) wall += 50;
    return line.now;
  };
  await played(null, RUN, {...HELLO, leads: true});
  assert.equal(after(5000), 0);
  line.send(JSON.stringify({type: 'tell', steps: [], count: 0, seconds: 1, keep: true, until: 5000}));
  assert.equal(after(1000), 5000);
  line.send(JSON.stringify({type: 'lead', leads: false}));
  assert.equal(after(1000), 25_000);
});

test('a story is told from the recording, and a command takes over at the moment on screen', async () => {
  const event = (seq, service) => [seq, seq * 100, 'timeout', 'n1', service, 0, ['timer'], [], []];
  const run = {...RUN, events: ['raft', 'zab', 'client', 'raft', 'raft'].map((it, n) => event(n + 1, it))};
  const [reached, heard] = [[], []];
  const begun = {run: 'run', speed: 1000, news: [1, 2], room: {services: {raft: {client: 'client'}}}};
  line = new BegunLine(Promise.resolve(begun), {
    file: async () => run,
    reach: (_, ...moment) => new Promise(() => reached.push(moment)),
  });
  line.onmessage = ({data}) => heard.push(JSON.parse(data));
  await line.begin(HELLO);
  const send = message => line.send(JSON.stringify(message)) ?? heard.at(-1);
  const ahead = () => send({type: 'ahead', services: ['raft'], span: 400});

  assert.deepEqual([ahead().events.map(([seq]) => seq), ahead().newsUntil], [[1, 3, 4], 100]);
  send({type: 'tell', steps: [{}], count: 2, seconds: 1, until: 150});
  line.tick();
  assert.deepEqual([line.now, line.transport().story.holds, ahead().newsUntil, reached], [150, true, 0, []]);
  send({type: 'command', text: 'crash n1', seen: {seq: 3, time: 320}});
  assert.deepEqual(reached, [[3, 320]]);
});

test("a lesson's room waits at the moment that was left, or at the end of its step", async () => {
  const lesson = {steps: [{id: 'one', end: {seq: 2, time: 250}}]};
  const recording = {...RUN, events: [1, 2, 3].map(seq => [seq, seq * 100, 'command', '', '', 0, ['heal'], [], []])};
  const reached = [];
  for (const at of [{step: 'one'}, {step: 'one', seq: 1, time: 130}, {step: 'one', seq: 0, time: 0}]) {
    line = new BegunLine(Promise.resolve(lessonMoment(lesson, recording, at)), {
      file: async run => run,
      reach: ({history}, seq, time) => new Promise(() => reached.push(`${seq} ${time} ${history.events.length}`)),
    });
    await line.begin(HELLO);
  }
  assert.deepEqual(reached, ['2 250 2', '1 130 1', '0 0 0']);
});
