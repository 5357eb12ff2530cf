/** The line of ZooKeeper's shell, the client that runs it, and data in the explorer's text box. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import './storages.js';

const {Hand} = await import('../../static/js/room/actions/hand.js');
const {originalWithChanges, textInBox} = await import('../../static/js/room/zookeeper/editing.js');
const {expiryOf} = await import('../../static/js/room/zookeeper/expiry.js');
const {mount} = await import('../../static/js/room/zookeeper/shell.js');
const {Watching} = await import('../../static/js/room/zookeeper/watching.js');
const {VIEWER, roomWith} = await import('./pressing.js');

const ZOOKEEPER = {'store.services.zookeeper.client': 'session'};
const clientWith = (state, status = 'up') => ({client: true, status, services: {session: {state}}});

/** A shell that is not drawn. Its server refuses the line `bad`. */
function shellWith() {
  const field = {value: '', focus() {}, setSelectionRange() {}};
  const run = [];
  const line = async text => (text === 'bad' ? Promise.reject({code: 'x', message: 'No.'}) : run.push(text));
  const {ctx} = roomWith({
    ...ZOOKEEPER,
    hand: {name: 'z1', line},
    'playhead.playing': true,
    'selection.subscribe': () => {},
  });
  const shell = mount({classList: {add() {}}, querySelector: () => field}, ctx);
  const press = key => {
    shell.key({key, stopPropagation() {}, preventDefault() {}});
    return field.value;
  };
  return {shell, field, run, up: () => press('ArrowUp'), down: () => press('ArrowDown')};
}

test('the arrows go through the history and back to what was being typed', async () => {
  const {shell, field, up, down} = shellWith();
  for (const line of ['a', 'b']) await shell.enter(line);
  field.value = 'dra';
  assert.deepEqual([up(), up(), up(), down(), down(), down()], ['b', 'a', 'a', 'b', 'dra', 'dra']);
});

test('after a recalled line has run, the history begins at its end again', async () => {
  const {shell, field, run, up, down} = shellWith();
  for (const line of ['a', 'b', 'c']) await shell.enter(line);
  field.value = 'dra';
  up();
  await shell.enter(up());
  assert.deepEqual([run.join(''), field.value], ['abcb', '']);
  assert.deepEqual([up(), up(), down(), down()], ['b', 'c', 'b', '']);
});

test("a client's own history comes before the page's", async () => {
  const {shell, up} = shellWith();
  await shell.enter('a');
  shell.shown = {view: {nodes: {z1: clientWith({shell: {history: ['x', 'y']}})}}};
  assert.deepEqual([up(), up(), up()], ['y', 'x', 'x']);
});

test('a refused line returns to the field and stops those after it, and one that is too long is not sent', async () => {
  const {shell, field, run} = shellWith();
  await shell.enter('a\nbad\nc');
  assert.deepEqual([run, field.value, shell.unsent], [['a'], 'bad', []]);
  for (const length of [12_001, 12_000]) await shell.enter('x'.repeat(length));
  assert.deepEqual(
    run.map(it => it.length),
    [1, 12_000],
  );
});

test('a completed command gets a space and a path none, and what follows the caret stays', () => {
  for (const [typed, word, isWhole, completed] of [
    ['cre|', 'create', true, 'create '],
    ['de|', 'del', false, 'del'],
    ['set /a| 5', '/app', true, 'set /app 5'],
  ]) {
    const {shell, field} = shellWith();
    Object.assign(field, {value: typed.replace('|', ''), selectionStart: typed.indexOf('|')});
    shell.complete(word, isWhole);
    assert.equal(field.value, completed);
  }
});

test("when the page is gone, its clients leave and their sessions end; a visitor's line needs the quiet view", () => {
  const nodes = {z1: clientWith({session: 255}), z2: clientWith({}, 'paused'), k1: clientWith({outside: true})};
  const handIn = changes => {
    const quiet = {'store.subscribe': () => {}, 'connection.subscribe': () => {}};
    const {ctx, log} = roomWith({
      ...ZOOKEEPER,
      ...quiet,
      'view.nodes': nodes,
      'store.viewAt': () => ({nodes}),
      ...changes,
    });
    return [Object.assign(new Hand(ctx), {joined: ['z1', 'z2']}), log];
  };
  const [hand, log] = handIn();
  hand.will();
  hand.will();
  assert.deepEqual(log, ['will {"after":60,"commands":["leave z1","tell leader expire 0xff","leave z2"]}']);
  assert.deepEqual(
    hand.candidates().map(it => it.name),
    ['z1'],
  );
  assert.deepEqual(
    [false, true].map(it => handIn({...VIEWER, 'layers.isFolded': it})[0].mayTry()),
    ['actions.why.viewer', true],
  );
});

test("only the own client's watches have fired, up to the moment shown", () => {
  const events = ['z1', 'z2', 'z1'].map((node, i) => ({seq: i + 1, node, why: [['event', {event: 'e', path: '/a'}]]}));
  const {ctx} = roomWith({...ZOOKEEPER, 'store.range': (from, to) => events.slice(from - 1, to)});
  const view = {nodes: {z1: clientWith({watched: {exist: ['/a'], child: ['/a', '/b']}})}};
  const watching = new Watching({ctx, view, hand: {name: 'z1'}});
  const firedAt = seq => {
    watching.update(seq);
    return watching.firings.map(it => it.seq);
  };
  assert.deepEqual([1, 3, 2, 1, 3, 0].map(firedAt), [[1], [1, 3], [1], [1], [1, 3], []]);
  assert.deepEqual(
    ['/a', '/b', '/c'].map(path => watching.kindsAt(path)),
    [['data', 'child'], ['child'], []],
  );
});

test('a znode expires its TTL after its last change, unless it has children', () => {
  const stat = {mtime: Date.UTC(2026, 0, 1) + 200};
  assert.deepEqual(
    [{ttl: 50}, {ttl: 50, numChildren: 1}, {}].map(it => expiryOf({stat, ...it})),
    [250_000, undefined, undefined],
  );
});

test('an edit keeps the line ends and the byte-order mark that a text box cannot show', () => {
  const original = '\ufeffa\r\nb\nc\r';
  assert.equal(textInBox(original), 'a\nb\nc\n');
  for (const [typed, saved] of [
    ['a\nb\nc\n', original],
    ['xa\nb\nc\n', '\ufeffxa\r\nb\nc\r'],
    ['a\nbb\nc\n', '\ufeffa\r\nbb\nc\r'],
    ['a\nb\nx\nc\n', '\ufeffa\r\nb\nx\r\nc\r'],
    ['ab\nc\n', '\ufeffab\nc\r'],
  ])
    assert.equal(originalWithChanges(original, typed), saved);
});
