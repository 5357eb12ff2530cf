/** Which large buttons a room shows, and what those of two protocols side by side give. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {buttonOf} from '../../static/js/room/actions/action-log.js';
import {together} from '../../static/js/room/actions/both.js';
import {isBroken} from '../../static/js/room/actions/last-presses.js';
import {withWhatIf} from '../../static/js/room/actions/places.js';
import {bestOf, usualThree, withUrgent} from '../../static/js/room/actions/row-places.js';

/** A fault with `@` is timed to hit a request. */
const invitations = names => names.split(' ').map(it => ({name: it.replace('@', ''), after: it.includes('@')}));

test('the main button has the best experiment, and the request and the partition are the last to leave the row', () => {
  for (const [names, whatIf, best, three] of [
    ['write crash-a@ cut-a@ read', 'read', 'read', [0, 1, 2]],
    ['write crash-a@ cut-a@ read', '', 'cut-a', [0, 1, 3]],
    ['write crash-a pause-a@ cut', '', 'pause-a', [0, 1, 3]],
    ['write crash-a read pause-a cut', '', 'crash-a', [0, 3, 4]],
    ['write read', '', 'write', [0, 1, 2]],
  ]) {
    const [usual, all] = [invitations(names), {ask: {name: 'write'}, whatIf: {name: whatIf}}];
    assert.deepEqual([bestOf(usual, all).name, usualThree(usual, all)], [best, three], names);
  }
});

test('only a what-if takes a fifth place', () => {
  const calm = name => withWhatIf({calm: invitations('a b c d e'), whatIf: {name}}).calm.map(it => it.name);
  assert.deepEqual([calm('x').join(''), calm('b').join('')], ['abcdx', 'acdeb']);
});

test('an urgent button replaces a disabled one but the first, or else the last that may give way', () => {
  for (const [names, places] of [
    ['a b c d', [0, 1, 2]],
    ['a b c heal', [0, 1, 3]],
    ['a -b c heal', [0, 3, 2]],
    ['-a b c retry', [0, 1, 3]],
    ['a b restart old-leader', [0, 3, 2]],
    ['a b c! d!', [0, 3, 2]],
    ['a b c heal task-x', [0, 4, 3]],
    ['heal restart resume retry', [0, 1, 2]],
  ]) {
    const buttons = names.split(' ').map(name => ({name, isPossible: name[0] !== '-', isAimed: name.endsWith('!')}));
    assert.deepEqual(withUrgent([0, 1, 2], buttons), places, names);
  }
});

test('side by side, both write the same, a fault is given once, and a timed one stays last', () => {
  const [first, second] = ['request k1 put x 1 on a', 'request k1 put y 2 on b'];
  const same = 'request k1 put x 1 on b';
  for (const [own, other, {after, isStore}, commands] of [
    [[first, 'crash n1'], [second, 'crash n2'], {}, [first, 'crash n1', same]],
    [[first, 'crash n1'], [second, 'crash n2'], {after: {}}, [first, same, 'crash n1']],
    [[first], [second], {isStore: true}, ['request k1 put y 2 on a', second]],
    [['crash n1 before save on a'], ['crash n1 before save on b'], {}, ['crash n1 before save on a,b']],
    [['crash n1 before save on a'], ['crash n2 before save on b'], {}, ['crash n1 before save on a']],
    [[first], 'why', {}, 'why'],
    ['why', [second], {}, 'why'],
  ]) {
    const sides = [{}, {isStore}].map(lens => ({lens, sees() {}}));
    assert.deepEqual(together([{after, run: () => own}, {run: () => other}], sides).run({}), commands);
  }
});

test('a cluster is broken by any fault of a machine or the network, but not by a client that has joined', () => {
  const broken = (network, node) =>
    isBroken({network: {cut: [], groups: [], rules: [], ...network}, nodes: {n1: {status: 'up', ...node}}});
  assert.deepEqual([broken(), broken({}, {joined: true, status: 'crashed'})], [false, false]);
  for (const name of ['cut', 'groups', 'rules', 'slow', 'manual']) assert.ok(broken({[name]: [1]}), name);
  for (const name of ['status', 'trap', 'byzantine']) assert.ok(broken({}, {[name]: 'some'}), name);
});

test("an action's button is in its id, or else its last pressed mark", () => {
  const marks = ['press', 'request', 'cut'].map(kind => ({kind, target: kind}));
  assert.deepEqual(
    [
      {id: '1/write', marks},
      {id: '1', marks},
      {id: '1', marks: []},
    ].map(buttonOf),
    ['write', 'request', ''],
  );
});
