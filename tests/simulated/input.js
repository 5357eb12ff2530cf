/** What a mouse and a keyboard do to a page, with the default actions that happy-dom lacks. */

import {find, isEnabled} from './find.js';
import {matcher, pointer} from './selectors.js';
import {forgetStyles, isVisible} from './styles.js';

const BUTTONS = 'button, summary, a[href], input:is([type=checkbox], [type=radio], [type=submit])';
const FOCUSABLE = `${BUTTONS}, input, select, textarea, [tabindex]`;
const FIELDS = 'textarea, input:not([type=checkbox], [type=radio], [type=submit], [type=range], [type=file])';

function fire(el, kind, type, how = {}) {
  const event = new kind(type, {bubbles: true, cancelable: true, composed: true, ...how});
  Object.defineProperty(event, 'timeStamp', {value: performance.now()});
  forgetStyles();
  return el.dispatchEvent(event);
}

const modal = () => [...document.querySelectorAll('dialog')].findLast(matcher(':modal'));
const isInert = el => Boolean(el.closest('[inert]')) || modal()?.contains(el) === false;

/** What Tab goes through. */
export function tabStops(within = modal() ?? document) {
  const isStop = el => el.getAttribute('tabindex') !== '-1' && !el.disabled && isVisible(el) && !el.closest('[inert]');
  return within.querySelectorAll(FOCUSABLE).filter(isStop);
}

/** Where in its picture a shape is drawn. A picture finds the server that was touched by these coordinates. */
function centreOf(shape) {
  const centre = ['cx', 'cy'].map(name => Number(shape.getAttribute(name)));
  for (let el = shape; el.closest('svg') && !el.matches('svg'); el = el.parentElement) {
    const moved = /translate[(:]\s*([-\d.]+)(?:px)?[ ,]+([-\d.]+)/.exec(
      `${el.getAttribute('transform')} ${el.getAttribute('style')}`,
    );
    for (const axis of moved ? [0, 1] : []) centre[axis] += Number(moved[axis + 1]);
  }
  return centre;
}

function hover(el) {
  const before = pointer.over;
  pointer.over = el;
  if (before === el) return;
  if (before?.isConnected) fire(before, PointerEvent, 'pointerout', {pointerType: 'mouse', relatedTarget: el});
  for (let it = before; it?.isConnected && !it.contains(el); it = it.parentElement)
    fire(it, PointerEvent, 'pointerleave', {pointerType: 'mouse', bubbles: false});
  fire(el, PointerEvent, 'pointerover', {pointerType: 'mouse'});
  for (let it = el; it && !it.contains(before); it = it.parentElement)
    fire(it, PointerEvent, 'pointerenter', {pointerType: 'mouse', bubbles: false});
}

/** @param {Element} aimed in a picture, its disc gets the click */
export function click(aimed, {count = 1, isRight = false, pointerType = 'mouse', successor, ...keys} = {}) {
  let el = (aimed.closest('svg') && aimed.querySelector('.body')) || aimed;
  const [clientX, clientY] = centreOf(el);
  for (let detail = 1; detail <= count; detail++) {
    if (!el.isConnected) el = successor?.() ?? document.body; // what has come under the pointer
    const how = {clientX, clientY, detail, button: isRight ? 2 : 0, isPrimary: true, pointerType, ...keys};
    fire(el, PointerEvent, 'pointerdown', how);
    if (fire(el, MouseEvent, 'mousedown', how)) focusNear(el);
    if (isRight) fire(el, PointerEvent, 'contextmenu', how);
    fire(el, PointerEvent, 'pointerup', how);
    if (!isRight && !el.disabled) fire(el, PointerEvent, 'click', how);
    if (detail === 2) fire(el, MouseEvent, 'dblclick', how);
  }
}

function focusNear(el) {
  while (el && !matcher(FOCUSABLE)(el)) el = el.parentElement;
  pointer.focused = el && !matcher(FIELDS)(el) ? el : null;
  if (el) el.focus();
  else document.activeElement?.blur();
}

/** A field says `change` when it is left, or on Enter. */
const edited = new WeakSet();
const commit = field => edited.delete(field) && fire(field, Event, 'change');

function edit(field, value, inputType, caret = value.length, data = '') {
  if (field.readOnly || !fire(field, InputEvent, 'beforeinput', {inputType, data})) return;
  field.value = field.maxLength > 0 ? value.slice(0, field.maxLength) : value;
  if (field.selectionStart !== null) field.setSelectionRange(caret, caret);
  edited.add(field);
  field.addEventListener('blur', () => commit(field), {once: true});
  fire(field, InputEvent, 'input', {inputType});
}

/** Replaces the selection, or without one `erased` characters before the caret. */
function insert(field, text, inputType = 'insertText', erased = 0) {
  const {value} = field;
  const [start, end] = [field.selectionStart ?? value.length, field.selectionEnd ?? value.length];
  const before = value.slice(0, start === end ? Math.max(0, start - erased) : start) + text;
  if (before + value.slice(end) !== value) edit(field, before + value.slice(end), inputType, before.length, text);
}

function choose(control, changes) {
  Object.assign(control, changes);
  for (const type of ['input', 'change']) fire(control, Event, type);
}

function moveFocus(from, backwards) {
  const stops = tabStops().filter(it => it !== from);
  const follows = el => from.compareDocumentPosition(el) & Node.DOCUMENT_POSITION_FOLLOWING;
  ((backwards ? stops.findLast(el => !follows(el)) : stops.find(follows)) ?? stops.at(backwards ? -1 : 0))?.focus();
}

function submit(field) {
  commit(field);
  const button = field.form?.querySelector('button:not([type=button]), [type=submit]');
  if (button) button.click();
  else field.form?.requestSubmit();
}

const moveCaret = (field, at) => field.selectionStart !== null && field.setSelectionRange(at, at);

function keyInField(field, {key, ctrlKey, altKey}) {
  if (key === 'Enter') return field.localName === 'textarea' ? insert(field, '\n', 'insertLineBreak') : submit(field);
  if (key === 'Backspace') return insert(field, '', 'deleteContentBackward', 1);
  if (key === 'Home' || key === 'End') return moveCaret(field, key === 'End' ? field.value.length : 0);
  if (ctrlKey) return key.toLowerCase() === 'a' && field.select();
  if (key.length === 1 && !altKey) return insert(field, key);
}

const SLIDES = {ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -1e9, End: 1e9};

function slide(range, steps) {
  const wanted = Number(range.value) + steps * (Number(range.step) || 1);
  choose(range, {value: String(Math.min(Math.max(wanted, Number(range.min)), Number(range.max || 100)))});
}

function leaveToBrowser(el, how) {
  const {key} = how;
  if (key === 'Tab') moveFocus(el, how.shiftKey);
  else if (key === 'Escape') modal() && fire(modal(), Event, 'cancel', {bubbles: false}) && modal()?.close();
  else if (matcher(FIELDS)(el)) keyInField(el, how);
  else if (el.type === 'range' && key in SLIDES) slide(el, SLIDES[key]);
  else if (key === 'Enter' && /radio|checkbox/.test(el.type)) submit(el);
  else if (key === 'Enter' && matcher(BUTTONS)(el)) el.click();
}

/** A browser takes the focus from an element that has gone out of sight. */
function focused() {
  const el = document.activeElement;
  if (el && !isVisible(el)) el.blur();
  return document.activeElement ?? document.body;
}

/** @param {string} chord such as `Control+z`, `Space` or `?` */
export function pressKey(chord, repeat = false) {
  pointer.focused = null;
  const [name, ...held] = chord.split(/\+(?=.)/).reverse();
  const key = name === 'Space' ? ' ' : name;
  const code = /^[a-z]$/i.test(key) ? `Key${key.toUpperCase()}` : /^\d$/.test(key) ? `Digit${key}` : name;
  const [ctrlKey, shiftKey, altKey] = ['Control', 'Shift', 'Alt'].map(it => held.some(one => one.startsWith(it)));
  const how = {key, code, ctrlKey, shiftKey, altKey, repeat};
  const el = focused();
  const isLeft = fire(el, KeyboardEvent, 'keydown', how);
  if (isLeft) leaveToBrowser(focused(), how);
  if (fire(focused(), KeyboardEvent, 'keyup', how) && isLeft && key === ' ' && matcher(BUTTONS)(el)) el.click();
}

export const insertText = text => insert(focused(), text);

function withFiles(files) {
  const made = files.map(({name, type, base64}) => new File([Uint8Array.fromBase64(base64)], name, {type}));
  return Object.assign(made, {item: at => made[at]});
}

const ACTIONS = {
  click(el, how) {
    hover(el);
    click(el, how);
  },
  hover,
  focus: el => el.focus(),
  blur: el => el.blur(),
  press(el, chord) {
    el.focus();
    pressKey(chord);
  },
  fill(el, value) {
    el.focus();
    if (!matcher(FIELDS)(el) || /date|time/.test(el.type)) return choose(el, {value});
    el.select();
    edit(el, value, 'insertText');
  },
  select(el, wanted) {
    const option = [...el.options].find(it => it.value === wanted || it.textContent.trim() === wanted);
    if (!option) return 'it has no such option';
    choose(el, {value: option.value});
  },
  upload: (el, files) => choose(Object.defineProperty(el, 'files', {value: withFiles(files), configurable: true}), {}),
  dispatch: (el, type, how) => void fire(el, Event, type, how),
};

/** @returns {string} why a person could not use it now */
function obstacleOf(el) {
  if (!isVisible(el)) return 'it is hidden';
  if (!isEnabled(el)) return 'it is disabled';
  return isInert(el) ? 'it is inert, or behind a dialog' : '';
}

/** @param {keyof ACTIONS} action @returns {string} why it has not been done, if so */
export function act(steps, action, isForced, ...given) {
  const found = find(steps);
  if (found.length !== 1) return `${found.length} elements match`;
  if (action === 'click') given[0].successor = () => find(steps)[0];
  const refusal = (!isForced && obstacleOf(found[0])) || ACTIONS[action](found[0], ...given);
  return typeof refusal === 'string' ? refusal : '';
}
