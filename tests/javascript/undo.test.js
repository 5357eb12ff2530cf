/** What a page takes back, and when it asks first. tests/rooms/test_going_back.py has the server's side. */

import assert from 'node:assert/strict';
import {registerHooks} from 'node:module';
import test from 'node:test';

import '../judge/page.js';
import {logAction, loggedActions} from '../../static/js/room/actions/action-log.js';
import {command} from '../../static/js/room/actions/common.js';
import {Hands} from '../../static/js/room/hands/hands.js';
import {mayTakeBack} from '../../static/js/room/hands/undo.js';

/** In place of the dialog, `ctx.answer` says yes, or throws for no. */
const QUESTION = 'data:text/javascript,export const confirmRewind = async ctx => ctx.answer();';
registerHooks({resolve: (name, context, next) => next(name.endsWith('rewind-question.js') ? QUESTION : name, context)});

let rooms = 0;

/** A page whose actions followed the events 10, 20 and 30. `sent` is what the room has carried out for it. */
function page({hasSessions = false} = {}) {
  const store = {room: {id: `room${++rooms}`, life: 'first'}, branch: 'b1', oldest: 0, transport: {}};
  const sent = [];
  const send = async request => {
    if (hasSessions && request.careful) throw {code: 'ends-sessions'};
    sent.push(request);
    store.branch = `b${sent.length + 1}`;
    return {branch: store.branch, seq: request.at?.seq};
  };
  const ctx = {
    store: Object.assign(store, {subscribe() {}, event() {}, range: () => []}),
    connection: {send, command: (text, at, more) => send({text, at, ...more})},
    playhead: {changed() {}, transport() {}, cutTo() {}, shown: {view: {nodes: {}}}, addPending: () => () => {}},
    lens: {service: 'raft'},
    showing: {names: ['raft'], picture: ''},
    selection: {set() {}},
  };
  for (const seq of [10, 20, 30]) logAction(ctx, {branch: 'b1', seq, time: seq}, 'b1', []);
  const hands = new Hands(ctx);
  const actAt = seq => {
    ctx.playhead.meant = {live: false, branch: store.branch, seq, time: seq};
    return command(ctx, 'clock n1 2');
  };
  return {ctx, hands, sent, actAt, log: () => loggedActions(store).map(({seq}) => seq)};
}

test('each Undo returns to the moment before one more action', async () => {
  const {hands, sent, log} = page();
  await Promise.all([hands.undo(), hands.undo()]);
  assert.deepEqual([sent.map(({at}) => at.seq), log()], [[30, 20], [10]]);
});

test('an action in the past is given there, and replaces those from that moment on', async () => {
  for (const seq of [15, 20]) {
    const {actAt, sent, log} = page();
    await actAt(seq);
    assert.deepEqual([sent[0].at.seq, log()], [seq, [10, seq]]);
  }
});

for (const [way, goBack] of Object.entries({Undo: it => it.hands.undo(), 'an action in the past': it => it.actAt(15)}))
  test(`${way} ends real sessions only if the driver agrees`, async () => {
    const it = page({hasSessions: true});
    it.ctx.answer = () => Promise.reject(new Error('no'));
    await assert.rejects(goBack(it), {message: 'no'});
    assert.deepEqual([it.sent, it.log()], [[], [10, 20, 30]]);
    it.ctx.answer = () => {};
    await goBack(it);
    assert.equal(it.sent.length, 1);
  });

test("Undo is not offered for what lies before another's action, has been trimmed, or was in an earlier room", () => {
  const after = change => {
    const {ctx} = page();
    change(ctx.store);
    return mayTakeBack(ctx.store);
  };
  assert.deepEqual(
    [
      after(store => (store.transport.undoFloor = 30)),
      after(store => (store.transport.undoFloor = 31)),
      after(store => (store.oldest = 31)),
      after(store => (store.room.life = 'second')),
    ],
    [true, 'errors.not-yours-to-undo', 'stage.trimmed', 'hands.why.nothing'],
  );
});
