/** The question whether a link is to replace the student or teacher of this browser. */

import {html, nothing, render} from '../../vendor/lit-html/lit-html.js';
import {addDialog, openDialog} from '../core/dialog.js';
import {tryStyles} from '../core/styles.js';

/** @param {import('../core/api.js').Problem} refusal has both names @param {import('../core/i18n.js').I18n} i18n
 * @returns {Promise<boolean>} whether to switch. Escape means no */
export async function askToSwitch({code, message, params}, i18n) {
  await Promise.all([i18n.more('switching'), tryStyles('switching')]);
  const role = code === 'other-teacher' ? 'teacher' : 'student';
  const text = (/** @type {string} */ name) => i18n.t(`switching.${role}.${name}`, params);
  const dialog = addDialog('card switching');
  dialog.setAttribute('aria-labelledby', 'switching-title');
  dialog.setAttribute('aria-describedby', 'switching-text');
  render(
    html`<form method="dialog"><h2 id="switching-title">${text('title')}</h2>
      <p id="switching-text">${message}${i18n.gap}${text('text')}</p>
      ${params.saved === false ? html`<p><b>${i18n.t('switching.teacher.unsaved')}</b></p>` : nothing}
      <div><button class="button primary" data-focus>${text('stay')}</button>
        <button class="button" value="switch">${text('switch')}</button></div></form>`,
    dialog,
  );
  openDialog(dialog);
  await new Promise(resolve => dialog.addEventListener('close', resolve));
  dialog.remove();
  return dialog.returnValue === 'switch';
}
