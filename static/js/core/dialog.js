/** Opens modal dialogs. A browser would focus the first control, which is the close button, so Enter would close the dialog. */

/** A dialog of the page that closes at a click on its backdrop. @param {string} className */
export function addDialog(className) {
  const dialog = Object.assign(document.createElement('dialog'), {className});
  dialog.addEventListener('click', e => e.target === dialog && dialog.close());
  return document.body.appendChild(dialog);
}

/** @param {HTMLDialogElement} dialog */
export function openDialog(dialog) {
  if (!dialog.open) dialog.showModal();
  focusDialog(dialog);
}

/** Focuses the control marked `data-focus` and selects the text of an input; without one, the dialog itself.
 * @param {HTMLDialogElement} dialog */
export function focusDialog(dialog) {
  dialog.tabIndex = -1;
  const control = /** @type {HTMLElement} */ (dialog.querySelector('[data-focus]:not(:disabled)') ?? dialog);
  control.focus({preventScroll: true});
  if (control instanceof HTMLInputElement && control.type === 'text') control.select();
}
