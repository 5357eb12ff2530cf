/** The NWR playground's steppers, sets of replicas and commands, and the calculator's address. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Scene} from '../../static/js/lenses/shared/scene.js';
import {commandsFor, deliveries, settingsAfter} from '../../static/js/room/playground/commands.js';
import {allSets, coordinatorOf, nearestSet} from '../../static/js/figure/row/sets.js';
import {Formula, survivalOf} from '../../static/js/room/playground/formula.js';
import {START, fromLink, parseValue, toLink} from '../../static/js/room/quorum/settings.js';

const createElement = () => ({
  append() {},
  addEventListener(type, listener) {
    this[type] = listener;
  },
  setAttribute(name, value) {
    this[name] = value;
  },
  getAttribute(name) {
    return this[name];
  },
});
globalThis.document = {createElement};

/** The steps that the six buttons take among five servers, and how many may be down for a write and a read. */
function stepping(settings) {
  const steps = [];
  const {steppers} = new Formula((name, by) => steps.push(`${name}${by > 0 ? '+' : '-'}`));
  for (const stepper of steppers) {
    stepper.draw(settings, 5, (_, {count}) => count);
    for (const button of stepper.buttons) button.click();
  }
  return [
    steps.toSorted((a, b) => 'nwr'.indexOf(a[0]) - 'nwr'.indexOf(b[0])).join(' '),
    ...survivalOf(settings, 5, (_, {count}) => count),
  ];
}

test('N goes from 1 to the number of servers, and W and R from 1 to N; stand-ins allow more crashes', () => {
  for (const [settings, expected] of [
    [{n: 3, w: 2, r: 2}, ['n- n+ w- w+ r- r+', 1, 1]],
    [{n: 3, w: 3, r: 1}, ['n- n+ w- r+', 0, 2]],
    [{n: 3, w: 1, r: 3}, ['n- n+ w+ r-', 2, 0]],
    [{n: 5, w: 4, r: 5}, ['n- w- w+ r-', 1, 0]],
    [{n: 1, w: 1, r: 1}, ['n+', 0, 0]],
    [{n: 3, w: 3, r: 1, sloppy: true}, ['n- n+ w- r+', 1, 4]],
  ])
    assert.deepEqual(stepping(settings), expected);
});

const SERVERS = ['n1', 'n2', 'n3'];
const SETTINGS = {key: 'x', n: 3, w: 2, r: 2, sloppy: false, readRepair: false};

/** Three replicas, and the playground's two clients with these settings. */
function factsOf({down = '', cut = [], rules = [], messages = [], clients = ['Writer', 'Reader'], lastWrite} = {}) {
  const server = id => [id, {status: id === down ? 'crashed' : 'up', services: {quorum: {state: {store: {}}}}}];
  const state = {policy: SETTINGS, w: 2, r: 2, seen: {}};
  const client = id => [id, {client: true, status: 'up', services: {side: {state}}}];
  const nodes = Object.fromEntries([...SERVERS.map(server), ...clients.map(client)]);
  const view = {nodes, messages: messages.map(it => ({service: 'quorum', ...it})), network: {cut, rules}};
  const scene = new Scene(view, {service: 'quorum', client: 'side'});
  return {scene, settings: SETTINGS, policy: SETTINGS, options: {}, stored: [], replicas: SERVERS, lastWrite};
}
const commands = (...args) => [commandsFor(...args)].flat().map(it => it.replace(' on quorum', ''));

test('a set of replicas has a coordinator only if one of them reaches all', () => {
  const [whole, down, cut] = [{}, {down: 'n2'}, {cut: [['n2', 'n3']]}].map(it => factsOf(it).scene);
  assert.deepEqual(allSets(whole, SERVERS, 2).map(String), ['n1,n2', 'n1,n3', 'n2,n3']);
  assert.deepEqual(
    [whole, down, cut].map(it => coordinatorOf(it, SERVERS)),
    ['n2', undefined, 'n1'],
  );
  assert.deepEqual(
    [whole, down, cut].map(it => String(nearestSet(it, SERVERS, 2, 2))),
    ['n2,n3', 'n1,n3', 'n1,n3'],
  );
});

test('a write holds its copies to the late replicas, and a read holds their answers', () => {
  const old = 'hold every StoreRequest n1 -> n3 on quorum';
  const messages = [
    {id: 4, type: 'StoreRequest', held: true},
    {id: 5, type: 'Fetched', held: true},
    {id: 6, type: 'Fetched'},
  ];
  const write = {write: ['n1', 'n2']};
  for (const [facts, move, expected] of [
    [{}, write, ['hold every StoreRequest n1 -> n3', 'request Writer put x 42 at n1']],
    [{down: 'n3', lastWrite: {value: '42'}}, write, ['request Writer put x 17 at n1']],
    [
      {rules: [old], messages},
      write,
      ['drop StoreRequest * -> * if any', 'drop #5 if any', 'request Writer put x 42 at n1'],
    ],
    [
      {rules: [old], messages},
      {read: ['n2', 'n3']},
      [
        'drop #5 if any',
        'allow every StoreRequest n1 -> n3',
        'hold every Fetched n1 -> n2',
        'request Reader get x at n2',
      ],
    ],
    [{}, {...write, sides: [['n1', 'n2'], ['n3']]}, ['partition n1 n2 | n3', 'request Writer put x 42 at n1']],
    [{cut: [['n1', 'n3']]}, {sides: []}, ['heal']],
    [
      {},
      {write: SERVERS, resets: true},
      ['tell Writer route n2', 'tell Writer write x 0 3', 'request Writer put x 42 at n2'],
    ],
    [{}, {settings: {r: 1}}, ['tell Writer levels 2 1', 'tell Reader levels 2 1']],
    [{}, {settings: {readRepair: true}}, ['tell Writer policy x 3 strict on', 'tell Reader policy x 3 strict on']],
    [{}, {}, ['playground.why.same']],
  ])
    assert.deepEqual(commands(factsOf(facts), move), expected);
});

test('a client that has left does not get its name back, and a quorum is sloppy only with a spare server', () => {
  assert.deepEqual(commands(factsOf({clients: ['Writer']}), {}, ['Reader']), [
    'join Reader2',
    'tell Reader2 policy x 3 strict off',
    'tell Reader2 levels 2 2',
  ]);
  assert.deepEqual(
    [2, 3].map(n => settingsAfter(factsOf(), {n, sloppy: true}).sloppy),
    [true, false],
  );
});

test('late copies go on only over open links to running servers', () => {
  const {scene} = factsOf({down: 'n3', cut: [['n1', 'n2']]});
  const late = ['n3 n1', 'n1 n3', 'n2 n1', 'n3 n2 Fetched'].map((text, id) => {
    const [src, dst, type = 'StoreRequest'] = text.split(' ');
    return {id, src, dst, type};
  });
  assert.deepEqual(deliveries({scene, late}), ['delay #0 20ms']);
  assert.equal(deliveries({scene, late: late.slice(1)}), 'playground.why.none-late');
});

test('the calculator takes each setting up to its ends, and no further', () => {
  for (const [name, taken, refused] of [
    ['n', {1: 1, 9: 9}, ['0', '10', '2.5', '']],
    ['w', {1: 1, 3: 3}, ['0', '4']],
    ['r', {3: 3}, ['4']],
    ['k', {1: 1, 10: 10}, ['0', '11']],
    ['p', {0: 0, 1: 1}, ['-0.1', '1.1', ' ']],
    ['t', {0: 0, 1.5: 1.5}, ['-1', 'x']],
    ['fit', {own: 'own'}, ['other']],
    ['down', {'3,1,3': [1, 3], '': []}, ['4']],
    ['vs', {'5,4,5': [5, 4, 5]}, ['2,3,1', '2,1,3', '2,1', '2,1,1,1']],
  ]) {
    for (const [text, value] of Object.entries(taken)) assert.deepEqual(parseValue(name, text, START), value);
    for (const text of refused) assert.throws(() => parseValue(name, text, START), {code: /^nwr-/}, `${name}=${text}`);
  }
});

test("the calculator's address has the levels, and whatever else has changed", () => {
  for (const query of [
    'n=3&w=2&r=2',
    'n=2&w=1&r=2&p=0.5&k=2&t=3&vs=5,1,1&down=5',
    'n=3&w=2&r=2&fit=own&ownW=2ms&ownArs=1ms..5ms',
  ])
    assert.equal(decodeURIComponent(toLink(fromLink(new URLSearchParams(query)).settings)), query);
});
