/** A presenter's remote control, at the desk and at the wall. */

import assert from 'node:assert/strict';
import {beforeEach, mock, test} from 'node:test';

import {changed} from './changed.js';
import './document.js';
import './storages.js';

const {DeskClicker, WallClicker} = await import('../../static/js/teach/class/clicker.js');

mock.timers.enable({apis: ['setTimeout', 'setInterval']});
const [channels, log] = [[], []];
class Field {
  closest = selector => selector.startsWith('input');
}
globalThis.BroadcastChannel = class {
  constructor() {
    channels.push(this);
  }
  postMessage(data) {
    for (const other of channels) if (other !== this) queueMicrotask(() => other.onmessage({data}));
  }
};
Object.assign(globalThis, {addEventListener() {}, HTMLInputElement: Field, innerHeight: 500});
const body = {closest() {}, matches() {}, classList: {toggle() {}}};
Object.assign(document, {
  body,
  querySelector() {},
  createElement: () => ({dataset: {}, remove() {}}),
  documentElement: {scrollHeight: 500, dataset: {}},
});
beforeEach(() => {
  channels.length = log.length = 0;
});

function deskWith(changes) {
  const ctx = {
    store: {people: {driving: 1}, transport: {}},
    i18n: {t: key => key},
    actions: {notice: it => log.push(it)},
  };
  const model = {role: 'lead', everybody: {cluster: true}, screen: {}};
  return changed(
    {ctx, model, line: {state: 'open', subscribe() {}}, view: {press: way => log.push(way)}, reportErrors() {}},
    changes,
  );
}
const hit = (clicker, key, more) => clicker.onKey({key, target: body, preventDefault() {}, ...more});

test('the keys of the room move the class only on a slide or the wall', () => {
  const all = 'next back next next back next blank blank';
  for (const [changes, expected] of [
    [{}, 'next back next - - - - -'],
    [{'model.everybody.plan': {}}, 'next back next - - - blank blank'],
    [{'model.everybody.plan': {}, 'model.everybody.detour': true}, 'next back next - - - - -'],
    [{'model.everybody.cluster': false}, all],
    [{'model.role': 'projector'}, all],
  ]) {
    const done = ['PageDown', 'PageUp', 'x', 'ArrowRight', 'ArrowLeft', ' ', '.', 'b'].map(key => {
      channels.length = 0;
      const clicker = new DeskClicker(deskWith(changes));
      hit(clicker, key);
      return clicker.isBlank ? 'blank' : (log.pop() ?? '-');
    });
    assert.equal(done.join(' '), expected);
  }
});

test('a held key counts once, and in a field only the page keys count', () => {
  const [clicker, target] = [new DeskClicker(deskWith()), new Field()];
  hit(clicker, 'PageDown', {repeat: true});
  hit(clicker, 'x', {target});
  hit(clicker, 'PageDown', {target, ctrlKey: true});
  hit(clicker, 'PageDown', {target: Object.assign(new Field(), {closest: () => true})});
  hit(clicker, 'PageUp', {target});
  assert.deepEqual(log, ['back']);
});

/** Until a signal and its answer have arrived. */
async function exchanged() {
  await null;
  await null;
}

test('both windows go blank, and the next key only brings them back', async () => {
  const [desk, wall] = [new DeskClicker(deskWith()), new WallClicker(deskWith({'model.role': 'projector'}))];
  hit(wall, 'b');
  await exchanged();
  assert.deepEqual([desk.isBlank, wall.isBlank], [true, true]);
  hit(desk, 'PageDown');
  await exchanged();
  assert.deepEqual([desk.isBlank, wall.isBlank, log], [false, false, []]);
});

test('the wall hands a press to the desk, until that has left one unconfirmed for two seconds', async () => {
  const [desk, wall] = [new DeskClicker(deskWith()), new WallClicker(deskWith())];
  await exchanged();
  for (const [state, hasDesk] of [
    ['open', true],
    ['closed', false],
  ]) {
    desk.desk.line.state = state;
    wall.press('next');
    await exchanged();
    mock.timers.tick(1999);
    assert.equal(wall.hasDesk, true);
    mock.timers.tick(1);
    assert.deepEqual([wall.hasDesk, log.splice(0)], [hasDesk, ['next']]);
  }
});

test("without a desk the wall presses by itself, but not into a driver's story or an experiment", () => {
  const story = {'ctx.store.transport.story.holds': true};
  for (const [changes, hasDesk, expected] of [
    [{}, false, 'own next'],
    [{'model.everybody.lead': false}, true, 'own next'],
    [story, false, 'class.clicker.no-desk'],
    [{'model.screen.experiment': {}}, false, 'class.clicker.no-desk'],
    [{...story, 'ctx.store.people.driving': 0}, false, 'own next'],
  ]) {
    const presses = {press: async way => log.push(`own ${way}`)};
    Object.assign(new WallClicker(deskWith(changes)), {hasDesk, presses}).press('next');
    assert.deepEqual(log.splice(0), [expected]);
  }
});
