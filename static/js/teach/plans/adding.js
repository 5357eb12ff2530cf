/** *Add to my plan*: `/plans#e=…` asks to which plan, and that plan's page adds the experiment as if its link were pasted. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {linkIn, unpackExperiment} from '../../core/experiment-link.js';
import {inTab} from '../../core/keeping.js';
import {attempt, byId} from '../../pages/page.js';
import {addressOf, emptyPlan, loadLoosePlans, storePlan} from './storage.js';

/** @import {Known} from './storage.js' */

const HANDOVER = 'quorumscope.for-plan';

/** The link that was chosen for this plan, or ''. It counts once. @param {string} key @returns {string} */
export function takeLinkFor(key) {
  const left = inTab.readJson(HANDOVER);
  if (left?.key !== key) return '';
  inTab.write(HANDOVER, null);
  return left.link;
}

/** The choice leaves the history, so that Back does not add the experiment again. @param {string} key */
function addTo(key) {
  inTab.write(HANDOVER, {key, link: location.hash});
  location.replace(addressOf(key));
}

/** @param {import('../../types.js').I18n} i18n */
export async function offerPlansForLink(i18n) {
  const link = linkIn(location.href);
  if (!link) return;
  const [teacher, loose, experiment] = await Promise.all([
    fetchJson('/api/teacher'),
    loadLoosePlans(),
    unpackExperiment(link.packed).catch(() => null), // the plan's page says what is wrong with it
  ]);
  const root = byId('adding');
  const choice = (/** @type {Known} */ {key, title}) =>
    html`<button type="button" class="button" @click=${() => addTo(key)}>${title[i18n.lang()] || title.en || title.zh}</button>`;
  const addToNew = () => attempt(async () => addTo(await storePlan(emptyPlan())), i18n);
  const draw = () =>
    render(
      html`<h2 id="adding-title">${i18n.t('plans.adding')}</h2><p dir="auto">${experiment?.title}</p>
        <div class="pl-tools">${[...teacher.plans, ...loose].map(choice)}
          <button type="button" class="button primary" @click=${addToNew}>${i18n.t('plans.new')}</button></div>`,
      root,
    );
  draw();
  i18n.subscribe(draw);
  root.hidden = false;
  root.querySelector('button')?.focus();
}
