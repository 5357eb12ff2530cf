/** A lens that fails is replaced by the standard one. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {guarded} from '../../static/js/figure/guarded.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {cut, invitation, invitations} from '../../static/js/lenses/invitations.js';

const STATE = {role: 'leader', value: 'x', turn: 3};
const base = baseLens('mine', /** @type {any} */ ({groups: [['volatile', Object.keys(STATE)]]}));

/** @param {any} make @returns {[any, string[]]} the lens, and the errors that it has reported */
function guard(make) {
  /** @type {string[]} */ const errors = [];
  return [guarded(make, base, error => errors.push(String(error))), errors];
}

const broken = () => {
  throw new Error('broken');
};

test('a sound lens answers, also through `this`', () => {
  const [lens, errors] = guard(() => ({...base, role: () => 'candidate'}));
  assert.equal(lens.standing(STATE), 'looks');
  assert.equal({...lens, role: () => 'observer'}.standing(STATE), 'observes');
  assert.deepEqual(errors, []);
});

for (const [make, reason] of /** @type {[any, RegExp][]} */ ([
  [broken, /broken/],
  [undefined, /default export is not a function/],
  [() => {}, /returned undefined/],
  [() => ({...base, centre: 'x'}), /centre is not a function/],
]))
  test(`a lens that cannot be made: ${reason}`, () => {
    const [lens, errors] = guard(make);
    assert.equal(lens.centre(STATE), 'x');
    assert.match(errors.join(), reason);
  });

test('after one answer has thrown, all are the standard ones, also in copies of the lens', () => {
  const [lens, errors] = guard(() => ({...base, centre: () => 'own', role: broken, apples: () => ({})}));
  const copy = {...lens};
  assert.equal(lens.centre(STATE), 'own');
  assert.equal(lens.standing(STATE), 'leads');
  assert.deepEqual([lens.centre(STATE), copy.centre(STATE)], ['x', 'x']);
  assert.deepEqual([lens.apples, copy.apples(STATE)], [undefined, undefined]);
  assert.deepEqual(errors, ['Error: broken']);
});

test('an answer that forgets to return its list is a failure', () => {
  const [lens, errors] = guard(() => ({...base, lines() {}}));
  assert.deepEqual(lens.lines(STATE), [{label: 'turn', value: '3'}]);
  assert.deepEqual(errors, ['TypeError: lines() returned undefined']);
});

test('an invitation that throws sends nothing', () => {
  const [lens, errors] = guard(() => ({...base, invitations: invitations([cut, invitation('mine', 'ask', broken)])}));
  const [ours, mine] = lens.invitations.calm;
  assert.equal(ours, cut);
  assert.deepEqual(mine.run({}), []);
  assert.equal(lens.invitations, base.invitations);
  assert.deepEqual(errors, ['Error: broken']);
});

test('what a lens leaves out comes from the base', () => {
  const [lens, errors] = guard(() => ({centre: () => 'own', invitations: {calm: [cut]}}));
  assert.deepEqual([lens.centre(STATE), lens.role(STATE)], ['own', 'leader']);
  assert.deepEqual(lens.invitations, {...base.invitations, calm: [cut]});
  assert.deepEqual(errors, []);
});

const CELL = {key: 'turn', text: '3', look: 'solid'};
const withShelf = shelf => guard(() => ({shelves: () => ({servers: {n1: shelf}})}));

for (const [shelf, sentence] of [
  [{role: 'backup', cells: []}, 'n1.role must be a list, but is "backup"'],
  [{role: ['backup'], cells: []}, 'n1.role[0].text must be a string'],
  [{role: [], cels: []}, 'n1.cells must be a list'],
  [{role: [], cells: [CELL, {...CELL, text: 3}]}, 'n1.cells[1].text must be a string, but is 3'],
  [{role: [], cells: [{...CELL, look: 'soild'}]}, 'n1.cells[0].look must be one of solid,'],
  [{role: [], cells: [{...CELL, tone: 'green'}]}, 'n1.cells[0].tone must be one of ink,'],
])
  test(`a wrong shelf is named: ${sentence}`, () => {
    const [lens, errors] = withShelf(shelf);
    lens.shelves();
    assert.ok(errors.join().includes(sentence), errors.join());
    assert.equal(lens.shelves, undefined);
  });

test('a message carries a whole cell, or nothing', () => {
  const errorsOf = cargo => {
    const [lens, errors] = guard(() => ({cargo: () => cargo}));
    lens.cargo();
    return errors.length;
  };
  assert.deepEqual([{cell: CELL}, null, {cell: 'turn'}].map(errorsOf), [0, 0, 1]);
});

test('the board of a lens with shelves has their cells', () => {
  const [lens] = withShelf({role: [], cells: [{...CELL, label: 'last turn'}]});
  const {columns, rows} = lens.board({lens, members: ['n1']});
  assert.deepEqual([columns, rows[0].cells.turn.text], [[{key: 'turn', title: 'last turn'}], '3']);
});

test('a lens that says nothing about its nodes shows their fields, as without a lens', () => {
  assert.deepEqual(guard(it => it)[0].lines(STATE), [{label: 'turn', value: '3'}]);
  assert.deepEqual(guard(it => ({...it, centre: () => 'own'}))[0].lines(STATE), []);
});
