/** The controls of the plan's history: two buttons, the keys, and which typed letters make one step. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {keyOf} from '../../core/keys.js';

/** @import {Direction} from './history.js' */

/** The kinds of input that go on with a step. Any other, such as pasting, is a step of its own. */
const KEYSTROKES = ['insertText', 'deleteContentBackward', 'deleteContentForward'];
/** The browser's own commands, from a menu or a gesture. @type {Record<string, Direction>} */
const COMMANDS = {historyUndo: 'undo', historyRedo: 'redo'};
/** Paths in a square of 24. */
const ARROWS = {
  undo: 'M9 14L4 9l5-5M4 9h10a5.5 5.5 0 0 1 0 11h-3',
  redo: 'M15 14l5-5-5-5M20 9H10a5.5 5.5 0 0 0 0 11h3',
};

/** Ctrl+Z undoes, and Ctrl+Shift+Z or Ctrl+Y redoes; on a Mac, ⌘Z and ⇧⌘Z. @param {KeyboardEvent} e @returns {Direction|undefined} */
function directionOf(e) {
  if (!(e.ctrlKey || e.metaKey) || e.altKey || e.isComposing) return undefined;
  const key = keyOf(e).toLowerCase();
  if (key === 'z') return e.shiftKey ? 'redo' : 'undo';
  return key === 'y' && e.ctrlKey ? 'redo' : undefined;
}

/** Text that is not in the plan has the browser's own undo. @param {Event} e */
const isOutsidePlan = ({target}) =>
  target instanceof Element && Boolean(target.closest('dialog, .pl-search:not(:placeholder-shown)'));

/** Where the difference between two texts ends in the second. @param {string} before @param {string} after */
function endOfChange(before, after) {
  let same = 0;
  while (same < Math.min(before.length, after.length) && before.at(-1 - same) === after.at(-1 - same)) same++;
  return after.length - same;
}

export class UndoControls {
  /** The word that is being typed or deleted. @type {{field?: EventTarget|null, inputType?: string}} */ word = {};
  /** The history's group for an edit that is made now: `word` while an `input` event is handled. @type {object|undefined} */
  group = undefined;

  /** @param {import('./edit-main.js').Editor} editor */
  constructor(editor) {
    const {root} = editor;
    this.editor = editor;
    addEventListener('keydown', e => this.onCommand(e, directionOf(e)));
    root.addEventListener('beforeinput', e => this.onCommand(e, COMMANDS[e.inputType]));
    root.addEventListener(
      'beforeinput',
      e => this.continuesWord(e) || (this.word = {field: e.target, inputType: e.inputType}),
    );
    root.addEventListener('compositionstart', e => (this.word = {field: e.target}));
    root.addEventListener('pointerdown', () => (this.word = {}));
    root.addEventListener('input', e => (this.group = e.target === this.word.field ? this.word : undefined), true);
    root.addEventListener('input', () => (this.group = undefined));
  }

  /** An input method's whole composition is one word. @param {InputEvent} e */
  continuesWord({target, inputType, data}) {
    if (inputType.includes('Composition')) return true;
    const {selectionStart, selectionEnd} = /** @type {HTMLInputElement} */ (target);
    const isSame = target === this.word.field && inputType === this.word.inputType;
    return isSame && KEYSTROKES.includes(inputType) && selectionStart === selectionEnd && data !== ' ';
  }

  /** @param {Event} e @param {Direction|undefined} direction */
  onCommand(e, direction) {
    if (!direction || isOutsidePlan(e)) return;
    e.preventDefault();
    const field = /** @type {HTMLInputElement} */ (e.target);
    const before = field.value;
    this.editor.travel(direction);
    if (typeof field.selectionEnd === 'number' && field.value !== before)
      field.selectionStart = field.selectionEnd = endOfChange(before, field.value);
  }

  template() {
    const {editor} = this;
    const button = (/** @type {Direction} */ direction) => {
      const label = editor.i18n.t(`plan.${direction}`);
      return html`<button type="button" class="button" aria-label=${label} title=${label} data-repeats
        aria-disabled=${editor.draft?.history.steps[direction].length ? nothing : 'true'} @click=${() => editor.travel(direction)}>
        <svg class="fs-sign" viewBox="0 0 24 24" aria-hidden="true"><path d=${ARROWS[direction]}/></svg></button>`;
    };
    return html`<span class="pl-history">${button('undo')}${button('redo')}</span>`;
  }
}
