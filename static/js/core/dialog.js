/** Opens modal dialogs. A browser would focus the first control, which is the close button, so Enter would close the dialog. */

const FIELD_DELAY_MS = 500;

/** A dialog of the page that closes at a click on its backdrop. @param {string} className */
export function addDialog(className) {
  const dialog = Object.assign(document.createElement('dialog'), {className});
  dialog.addEventListener('click', e => e.target === dialog && dialog.close());
  return document.body.appendChild(dialog);
}

/** Orca says nothing, and takes letters for its commands, if a field gets the caret just as the page behind it goes inert.
 * So for a keyboard the dialog has the focus first, for a moment or until a key is pressed. @param {HTMLDialogElement} dialog */
export function openDialog(dialog) {
  const isByKeyboard = !dialog.open && document.activeElement?.matches(':focus-visible:not(input, textarea)');
  if (!dialog.open) dialog.showModal();
  const control = prepareFocus(dialog);
  if (!isByKeyboard || !control.matches('input[type=text], input:not([type]), textarea')) return focus(control);
  dialog.focus();
  const toField = () => document.activeElement === dialog && focus(control);
  dialog.addEventListener('keydown', toField, {once: true});
  setTimeout(toField, FIELD_DELAY_MS);
}

/** Focuses the control marked `data-focus` and selects the text of an input; without one, the dialog itself.
 * @param {HTMLDialogElement} dialog */
export const focusDialog = dialog => focus(prepareFocus(dialog));

/** @param {HTMLElement} control */
const focus = control => control.focus({preventScroll: true});

/** @param {HTMLDialogElement} dialog @returns {HTMLElement} what is to get the focus */
function prepareFocus(dialog) {
  dialog.tabIndex = -1;
  const control = /** @type {HTMLElement} */ (dialog.querySelector('[data-focus]:not(:disabled)') ?? dialog);
  if (control instanceof HTMLInputElement && control.type === 'text')
    control.setSelectionRange(0, control.value.length);
  return control;
}
