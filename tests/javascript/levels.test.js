/** W and R are at most N in every control that sets them. tests/quorum/test_levels_within_n.py has the server's side. */

import assert from 'node:assert/strict';
import test from 'node:test';

import '../judge/page.js';
import {settingsAfter} from '../../static/js/room/playground/commands.js';
import {Controls} from '../../static/js/room/playground/controls.js';
import {START, fromLink} from '../../static/js/room/quorum/settings.js';

document.documentElement.lang = 'en'; // which these two read as they load
const {Apples} = await import('../../static/js/learn/foundations/holes.js');
const {Calculator} = await import('../../static/js/room/quorum/calculator.js');

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const levels = ({n, w, r}) => [n, w, r];
/** An object of that class without its page. */
const bare = (kind, fields) => Object.assign(Object.create(kind.prototype), fields);

test('in the playground, W and R shrink with N, and do not grow beyond it', () => {
  const facts = {settings: {n: 3, w: 3, r: 3}, options: {n: 3}, scene: {members: SERVERS}};
  assert.deepEqual(levels(settingsAfter(facts, {n: 2})), [2, 2, 2]);
  assert.deepEqual(levels(settingsAfter(facts, {w: 4, r: 4})), [3, 3, 3]);
  assert.deepEqual(levels(settingsAfter(facts, {n: 5, w: 4})), [5, 4, 3]);
});

test("the playground refuses a link's impossible setting", () => {
  const follow = setting => {
    let outcome;
    Object.assign(globalThis, {location: {href: `http://room/?nwr=${setting}`}, history: {replaceState() {}}});
    document.body.classList = {contains: () => true};
    const factsAt = () => ({settings: {n: 3, w: 2, r: 2}});
    const ctx = {playhead: {shown: {view: {}}}, store: {room: {config: {nodes: SERVERS}}}};
    const play = move => (outcome = levels(move().settings));
    bare(Controls, {playground: {ctx, play, factsAt, refuse: reason => (outcome = reason)}}).followLink();
    return outcome;
  };
  assert.deepEqual(['3,3,3', '3,4,3', '3,3,4', '6,1,1'].map(follow), [[3, 3, 3], 'link', 'link', 'link']);
  assert.equal(follow('3,2,2'), undefined, 'the room has that setting');
});

test('in the calculator, W and R of both settings shrink with N', () => {
  const settings = {...START, w: 3, r: 3, vs: [5, 4, 5]};
  const calculator = bare(Calculator, {settings, wrong: new Map(), draw() {}, count() {}, keep() {}});
  calculator.change({n: 2});
  calculator.changeSecond({n: 3});
  assert.deepEqual(calculator.shown.flatMap(levels), [2, 2, 2, 3, 3, 3]);
});

test("the calculator names a link's impossible levels", () => {
  const wrong = query => [...fromLink(new URLSearchParams(query)).wrong.keys()];
  assert.deepEqual(wrong('n=4&w=4&r=4&vs=2,2,2'), []);
  assert.deepEqual(wrong('n=4&w=5&r=5&vs=2,3,2'), ['w', 'r', 'vs']);
});

test('the apples of a write and a read fit into the row', () => {
  const sliders = {};
  const slider = (name, _value, {max}, move) => (sliders[name] = {max, move});
  const apples = bare(Apples, {t: () => '', slider, set: change => Object.assign(apples, change)});
  apples.settle(5, 4, 5);
  apples.template();
  assert.deepEqual([sliders['apples.w'].max, sliders['apples.r'].max], [5, 5]);
  sliders['apples.n'].move(3);
  assert.deepEqual(levels(apples), [3, 3, 3]);
});
