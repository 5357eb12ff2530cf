/** Shortcuts on keyboards with other letters. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Actions} from '../../static/js/core/actions.js';
import {isUndo, keyOf} from '../../static/js/core/keys.js';
import {roomActions} from '../../static/js/room/actions/all.js';

const press = (key, code, more = {}) => ({key, code, shiftKey: false, target: {closest: () => null}, ...more});

test('a letter of another alphabet counts as what a US keyboard has there', () => {
  const russian = [press('я', 'KeyZ'), press('С', 'KeyC', {shiftKey: true}), press('Ю', 'Period', {shiftKey: true})];
  assert.deepEqual(russian.map(keyOf), ['z', 'C', '>']);
  const others = [
    press('ζ', 'KeyZ'),
    press('ל', 'KeyK'),
    press('لا', 'KeyB'),
    press('ㅋ', 'KeyZ'),
    press('ุ', 'Digit6'),
  ];
  assert.deepEqual(others.map(keyOf), ['z', 'k', 'b', 'z', '6']);
});

test('Latin layouts, signs and named keys keep their meaning', () => {
  const keys = [
    press('z', 'KeyY'),
    press('é', 'Digit2'),
    press('.', 'Slash'),
    press('§', 'Digit3'),
    press('Enter', 'Enter'),
  ];
  for (const e of keys) assert.equal(keyOf(e), e.key);
  assert.equal(keyOf({}), ''); // a browser's autofill
});

test('Undo and the actions of a room are found on a Russian keyboard', () => {
  assert.ok(isUndo(press('я', 'KeyZ', {ctrlKey: true})));
  assert.ok(!isUndo(press('Я', 'KeyZ', {ctrlKey: true, shiftKey: true})));
  assert.ok(!isUndo(press('y', 'KeyZ', {ctrlKey: true})));
  assert.equal(new Actions({}, roomActions).forKey(press('р', 'KeyH'))?.id, 'network.heal');
});

test('Ctrl+Z in a field is left to the field', () => {
  assert.equal(isUndo(press('z', 'KeyZ', {ctrlKey: true})), true);
  assert.equal(isUndo(press('z', 'KeyZ', {ctrlKey: true, target: {closest: () => ({})}})), false);
});
