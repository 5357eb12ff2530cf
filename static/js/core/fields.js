/** What holds for every text field of a page: the keys of an input method are no commands, no text is cut in silence,
 * and Enter publishes nothing. */

import {announce} from './announcer.js';

/** The `keyCode` of a key that an input method has handled. */
const IME_KEY = 229;
const NOTICE_MS = 8000;

/** @typedef {HTMLInputElement|HTMLTextAreaElement} Field */

/** @param {Event} e @returns {Field|null} */
const fieldOf = ({target}) =>
  target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement ? target : null;

/** Safari ends a composition before it reports the key that ended it, so `isComposing` is false by then.
 * @param {KeyboardEvent} e */
function hideComposingKey(e) {
  if (!fieldOf(e) || !(e.isComposing || e.keyCode === IME_KEY)) return;
  e.stopImmediatePropagation();
  if (e.key === 'Enter' && !e.isComposing) e.preventDefault(); // it would submit the form
}

/** A form with `data-publishes` is submitted by its button alone. @param {KeyboardEvent} e */
function keepUnpublished(e) {
  const isField = e.target instanceof Element && e.target.matches('[data-publishes] :is(input, select)');
  if (e.key === 'Enter' && isField) e.preventDefault();
}

/** The text that a `paste`, `drop` or `beforeinput` is about to insert.
 * @param {Event & {data?: string|null, clipboardData?: DataTransfer|null, dataTransfer?: DataTransfer|null}} e */
export const insertedText = e =>
  (e.data ?? (e.clipboardData ?? e.dataTransfer)?.getData('text/plain') ?? '').replace(/\r\n?/g, '\n');

/** How many characters can replace the selection. @param {Field|null} field */
function roomIn(field) {
  if (!field || field.maxLength < 0) return Infinity;
  return Math.max(0, field.maxLength - field.value.length + (field.selectionEnd ?? 0) - (field.selectionStart ?? 0));
}

/** @param {Field} field @param {string} textContent */
function showNotice(field, textContent) {
  document.querySelector('.field-notice')?.remove();
  const notice = Object.assign(document.createElement('p'), {className: 'page-notice field-notice', textContent});
  notice.style.top = `${visualViewport?.offsetTop ?? 0}px`; // a phone's keyboard covers the bottom, and may shift the top
  (field.closest('dialog') ?? document.body).append(notice);
  announce(textContent);
  setTimeout(() => notice.remove(), NOTICE_MS);
}

/** A browser cuts text to a field's `maxlength` without a word. Here it is refused whole, with a sentence. A composition
 * can't be refused, so it only gets the sentence. @param {import('../types.js').I18n} i18n */
export function guardFields(i18n) {
  /** @param {Event} e @param {number} room */
  const check = (e, room) => {
    const field = fieldOf(e);
    if (!field || e.defaultPrevented || insertedText(e).trimEnd().length <= room) return;
    e.preventDefault();
    showNotice(field, i18n.t('server.field.full', {most: field.maxLength}));
  };
  let roomToCompose = Infinity;
  addEventListener('keydown', hideComposingKey, {capture: true});
  addEventListener('keydown', keepUnpublished);
  addEventListener('paste', e => check(e, roomIn(fieldOf(e))));
  addEventListener('drop', e => check(e, roomIn(fieldOf(e))));
  addEventListener('beforeinput', e => e.inputType === 'insertText' && check(e, roomIn(fieldOf(e))));
  addEventListener('compositionstart', e => (roomToCompose = roomIn(fieldOf(e))));
  addEventListener('compositionend', e => check(e, roomToCompose));
}

/** Keeps what is typed while a field is on its way, which would otherwise run the page's own shortcuts.
 * @param {string} [lineEnd] what Enter types */
export function holdKeys(lineEnd = '') {
  let typed = '';
  const hold = (/** @type {KeyboardEvent} */ e) => {
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    e.stopImmediatePropagation();
    if (e.key === 'Enter') typed += lineEnd;
    else typed = e.key === 'Backspace' ? typed.slice(0, -1) : typed + (e.key.length === 1 ? e.key : '');
  };
  addEventListener('keydown', hold, true);
  return () => {
    removeEventListener('keydown', hold, true);
    return typed;
  };
}
