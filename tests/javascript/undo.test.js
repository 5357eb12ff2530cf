/** What a page takes back, and when it asks first. tests/rooms/test_going_back.py has the server's side. */

import assert from 'node:assert/strict';
import {registerHooks} from 'node:module';
import test from 'node:test';

import '../judge/page.js';
import {fatesOf, loggedActions} from '../../static/js/room/actions/action-log.js';
import {command} from '../../static/js/room/actions/common.js';
import {Activity} from '../../static/js/core/activity.js';
import {Hands} from '../../static/js/room/hands/hands.js';
import {mayTakeBack} from '../../static/js/room/hands/undo.js';

/** In place of the dialog, `ctx.answer` says yes, or throws for no. */
const QUESTION = 'data:text/javascript,export const confirmRewind = async ctx => ctx.answer();';
registerHooks({resolve: (name, context, next) => next(name.endsWith('rewind-question.js') ? QUESTION : name, context)});

/** A page whose actions followed the events 10, 20 and 30. `sent` is what the room has carried out for it. */
function page({hasSessions = false} = {}) {
  const actions = [10, 20, 30].map(seq => ({id: `a${seq}`, seq, time: seq, marks: [], tab: ['raft', '']}));
  const store = {room: {id: 'room'}, branch: 'b1', oldest: 0, transport: {}, actions};
  const sent = [];
  const send = async request => {
    if (hasSessions && request.careful) throw {code: 'ends-sessions'};
    sent.push(request);
    store.actions = store.actions.filter(({id}) => id !== request.action);
    store.branch = `b${sent.length + 1}`;
    return {branch: store.branch, seq: request.at?.seq};
  };
  const ctx = {
    store: Object.assign(store, {subscribe() {}, event() {}, range: () => []}),
    connection: {send, presses: new Map(), command: (text, at, more) => send({text, at, ...more})},
    playhead: {changed() {}, transport() {}, cutTo() {}, shown: {view: {nodes: {}}}, addPending: () => () => {}},
    lens: {service: 'raft'},
    showing: {names: ['raft'], picture: ''},
    selection: {set() {}},
  };
  Object.assign(ctx.playhead, {pending: [], activity: new Activity(ctx.playhead)});
  const hands = new Hands(ctx);
  const actAt = seq => {
    ctx.playhead.meant = {live: false, branch: store.branch, seq, time: seq};
    return command(ctx, 'clock n1 2');
  };
  return {ctx, hands, sent, actAt, log: () => loggedActions(store).map(({seq}) => seq)};
}

test('each Undo takes back one more action', async () => {
  const {hands, sent, log} = page();
  await hands.undo();
  await hands.undo();
  assert.deepEqual([sent.map(({action}) => action), log()], [['a30', 'a20'], [10]]);
});

test('an action in the past is given there', async () => {
  const {actAt, sent} = page();
  await actAt(15);
  assert.deepEqual([sent[0].at.seq, sent[0].action.tab], [15, ['raft', '']]);
});

test("the room's record says what has become of a press whose answer was lost", () => {
  const fate = (message, branch = 'b1') => fatesOf([{message, branch}], page().ctx.store)[0];
  for (const type of ['command', 'start-over'])
    assert.deepEqual([fate({type, action: {id: 'a30'}}), fate({type, action: {id: 'new'}}, 'b0')], ['arrived', 'lost']);
  assert.deepEqual([fate({type: 'undo', action: 'a30'}), fate({type: 'undo', action: 'a40'})], ['lost', 'arrived']);
  assert.deepEqual(
    [fate({type: 'fork'}), fate({type: 'fork'}, 'b0'), fate({type: 'command'})],
    ['lost', 'unknown', 'unknown'],
  );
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

test("Undo is not offered for what lies before another's action, or has been trimmed", () => {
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
      after(store => (store.actions = [])),
    ],
    [true, 'errors.not-yours-to-undo', 'stage.trimmed', 'hands.why.nothing'],
  );
});
