/** Whatever has `data-share` shares the scenario, the lesson or the plan of that name. */

import {sentenceOf} from '../../core/api.js';
import {queryAll} from '../page.js';

/** @param {import('../../types.js').Ctx['i18n']} i18n */
export function mountShares(i18n) {
  /** @type {Promise<import('./dialog.js').ShareDialog>|null} */ let made = null;
  const open = async (/** @type {HTMLElement} */ button) => {
    const {share = '', lesson, plan} = button.dataset,
      title = button.closest('li, article')?.querySelector('b, h3')?.textContent ?? share;
    const [{makeDialog}, {agendaSource, lessonSource, scenarioSource}] = await Promise.all([
      import('./dialog.js'),
      import('./sources.js'),
    ]);
    const dialog = await (made ??= makeDialog(i18n));
    if (plan !== undefined) return dialog.open(agendaSource('plan', share, title, `/plans#plan-${share}`));
    return dialog.open(
      lesson === undefined
        ? await scenarioSource(share, title)
        : await lessonSource(share, location.hash.slice(1), i18n),
    );
  };
  for (const button of queryAll('[data-share]')) {
    button.removeAttribute('disabled');
    button.addEventListener('click', () =>
      open(button).catch(error => {
        made = null;
        const said = document.getElementById('problem');
        if (said) said.textContent = sentenceOf(error, i18n);
      }),
    );
  }
}
