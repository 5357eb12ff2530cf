/** How a challenge is met: played over the room, which stays as it is, with the commands that do it. */

import {BASE} from '../../core/base.js';
import {addDialog, openDialog} from '../../core/dialog.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';

/** @import {I18n} from '../../types.js' */

/** @param {import('../../types.js').Ctx['i18n']} i18n @param {string} lesson @param {import('../../types.js').Step} step with a challenge */
export function showSolution(i18n, lesson, step) {
  const {t} = i18n;
  const dialog = addDialog('p-export la-solution');
  dialog.addEventListener('close', () => dialog.remove());
  const query = new URLSearchParams({lesson, solution: step.id, lang: i18n.lang(), act: '0'});
  const {solution} = /** @type {import('../../types.js').Challenge} */ (step.challenge);
  render(
    html`<header><h2>${t('lesson.challenge.film')}</h2>
        <button type="button" class="button small" @click=${() => dialog.close()} aria-label=${t('panels.close')}>✕</button></header>
      <iframe src=${`${BASE}/embed/?${query}`} title=${t('lesson.challenge.film')}></iframe>
      <details><summary>${t('lesson.challenge.commands')}</summary>
        ${solution.map(part => html`<p>${moment(part, t)} <code>${part.do.join('; ')}</code></p>`)}</details>`,
    dialog,
  );
  openDialog(dialog);
}

/** When these commands are given. @param {{when: string|null, after: string|null}} part @param {I18n['t']} t */
function moment({when, after}, t) {
  if (when) return t('lesson.challenge.when', {when});
  return after && after !== '0ms' ? t('lesson.challenge.after', {after}) : nothing;
}
