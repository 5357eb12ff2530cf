/** Dragging, Undo's keys and steps, and the other small rules of the editors of plans and weeks. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';

document.documentElement = {lang: 'en', dataset: {}};
const {aroundHolidays} = await import('../../static/js/teach/courses/week-changes.js');
const {isCutOff} = await import('../../static/js/teach/plans/cut-off.js');
const {Dragging} = await import('../../static/js/teach/plans/dragging.js');
const {Languages} = await import('../../static/js/teach/plans/languages.js');
const {UndoControls} = await import('../../static/js/teach/plans/undo.js');

globalThis.Element = class {
  constructor(within, more) {
    Object.assign(this, {closest: selector => within && selector.includes(within), ...more});
  }
};

/** Returns what gives an event to the listeners that the owner gets. */
function listenersOf(owner) {
  const all = [];
  owner.addEventListener = (type, listener) => all.push([type, listener]);
  return (type, event, count) => {
    for (const [, listener] of all.filter(([own]) => own === type).slice(0, count))
      listener({preventDefault() {}, ...event});
  };
}

test('a card lands before the first card whose middle is right of the pointer, in the row under it', () => {
  const boxes = [0, 1, 2, 3, 4].map(i => ({left: (i % 3) * 100, top: i < 3 ? 10 : 110, width: 100}));
  const root = {querySelectorAll: () => boxes.map(box => ({getBoundingClientRect: () => box}))};
  for (const [from, x, y, within, done] of [
    [0, 149, 50, '.fs-strip', [0, 0]],
    [0, 151, 50, '.fs-strip', [0, 1]],
    [1, 149, 50, '.fs-strip', [1, 1]],
    [1, 151, 50, '.fs-strip', [1, 1]],
    [4, 49, 0, '.fs-strip', [4, 0]],
    [4, 290, 109, '.fs-strip', [4, 3]],
    [0, 51, 110, '.fs-strip', [0, 3]],
    [0, 290, 150, '.fs-strip', [0, 4]],
    [0, 290, 150, '', undefined],
    ['Files', 151, 50, '.fs-strip', [['a.png'], 2]],
    ['Files', 0, 0, '', [['a.png'], 5]],
    ['text/plain', 151, 50, '.fs-strip', undefined],
  ]) {
    let got;
    const note = (...args) => (got = args);
    const fire = listenersOf(document);
    const dragging = new Dragging(root, {draw() {}, move: note, addFiles: note});
    if (typeof from === 'number') dragging.start({}, from);
    fire('drop', {x, y, target: new Element(within), dataTransfer: {types: [from], files: ['a.png']}});
    assert.deepEqual(got, done, `${from} at ${x}, ${y}`);
    if (done) assert.deepEqual([dragging.from, dragging.slot], [-1, -1]);
  }
});

test("the keys of Undo and Redo, except in a dialog's fields", () => {
  for (const [keys, done] of [
    [{key: 'z', ctrlKey: true}, 'undo'],
    [{key: 'z', metaKey: true}, 'undo'],
    [{key: 'Z', metaKey: true, shiftKey: true}, 'redo'],
    [{key: 'y', ctrlKey: true}, 'redo'],
    [{key: 'y', metaKey: true}],
    [{key: 'z'}],
    [{key: 'z', ctrlKey: true, altKey: true}],
    [{key: 'z', ctrlKey: true, isComposing: true}],
    [{key: 'z', ctrlKey: true, target: new Element('dialog')}],
  ]) {
    let got;
    const fire = listenersOf(globalThis);
    new UndoControls({root: {addEventListener() {}}, travel: direction => (got = direction)});
    fire('keydown', {target: new Element(), ...keys});
    assert.equal(got, done, JSON.stringify(keys));
  }
});

test('the letters of one word in one field are one step, and Undo leaves the caret at the change', () => {
  const root = {};
  const fire = listenersOf(root);
  listenersOf(globalThis);
  const [field, other] = [0, 1].map(() => new Element('', {value: 'a c', selectionStart: 0, selectionEnd: 0}));
  const controls = new UndoControls({root, travel: () => (field.value = 'a bb c')});
  const groups = [];
  const type = (data, inputType = 'insertText', target = field) => {
    fire('beforeinput', {target, inputType, data});
    fire('input', {target}, 1);
    if (!groups.includes(controls.group)) groups.push(controls.group);
    return groups.indexOf(controls.group);
  };
  const [erase, paste] = ['deleteContentBackward', 'insertFromPaste'].map(kind => () => type(null, kind));
  assert.deepEqual(
    [
      type('a'),
      type('b'),
      type(' '),
      type('c'),
      erase(),
      erase(),
      paste(),
      paste(),
      type('d'),
      type('e', undefined, other),
    ],
    [0, 0, 1, 1, 2, 2, 3, 4, 5, 6],
  );
  fire('beforeinput', {target: field, inputType: 'historyUndo'});
  assert.deepEqual([field.selectionStart, field.selectionEnd], [4, 4]);
});

test("a part has fields in the page's language, unless it is written only in the other", () => {
  const languages = new Languages({lang: () => 'en'});
  const parts = [{}, {title: {zh: '甲'}}, {title: {zh: '甲'}, choices: [{en: 'a'}]}, {explanation: {zh: '甲'}}];
  assert.deepEqual(
    parts.flatMap(it => languages.of(it).langs),
    ['en', 'zh', 'en', 'zh'],
  );
});

test('an image is cut off if its last byte is missing', () => {
  for (const whole of [
    '\x89PNG\r\n\x1a\n\0\0\0\x04IDATIEND0000\0\0\0\0IEND0000',
    '\xff\xd8\xff\xe1\0\x06\xff\xda\xff\xd9\xff\xda\0\x02ab\xff\xd9', // a thumbnail has an end of its own
    'GIF89a..\0;',
    'RIFF\x06\0\0\0WEBP..',
    'BM\x08\0\0\0..',
  ]) {
    const bytes = text => Uint8Array.from(text, it => it.charCodeAt(0)).buffer;
    const verdicts = [whole, `${whole}\n`, whole.slice(0, -1)].map(it => isCutOff(bytes(it)));
    assert.deepEqual(verdicts, [false, false, true], whole);
  }
});

test('holidays stay on their dates, and none is left after the last week', () => {
  const weeks = text => [...text].map(id => ({id, holiday: id === '-'}));
  for (const [before, teaching, after] of [
    ['a-bc', 'cab', 'c-ab'],
    ['a-bc', 'bc', 'b-c'],
    ['a-b', 'a', 'a'],
    ['a-b', 'xyab', 'x-yab'],
  ])
    assert.deepEqual(aroundHolidays(weeks(before), weeks(teaching)), weeks(after));
});
