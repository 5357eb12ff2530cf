/** Plans for a class: the ready ones, a new one, or one from a file. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {pickedFile, readTextFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {attempt, byId, mountPage, queryAll} from '../../pages/page.js';
import {offerPlansForLink} from './adding.js';
import {storePlanFile} from './images.js';
import {changeCopy, copyOf, currentPlan, returnToOriginal} from './ready.js';
import {addressOf, emptyPlan, storePlan, openClassWithPlan} from './storage.js';
import {mountShares} from '../../pages/share/buttons.js';

/** @type {any} */ let i18n;

/** A copy under a link of its own, to be changed. @param {any} plan */
const copyPlan = plan =>
  attempt(async () => {
    location.href = addressOf(await storePlan(plan));
  }, i18n);

/** @param {File|undefined} file */
const openFile = file =>
  file &&
  attempt(async () => {
    if (/^image\/|^application\/pdf$/.test(file.type)) throw new Unreadable('plan-is-slide', {path: file.name});
    location.href = addressOf(await storePlanFile(await readTextFile(file)));
  }, i18n);

/** Says on a ready plan's card that its buttons use the teacher's copy. @param {HTMLElement} card @param {any} ready */
function drawCopy(card, ready) {
  const leave = () => {
    returnToOriginal(ready);
    drawCopy(card, ready);
    card.querySelector('button')?.focus();
  };
  const note = html`<p class="pl-said pl-copied">${i18n.t('plans.copied')}
    <button type="button" class="button small" @click=${leave}>${i18n.t('plans.original')}</button></p>`;
  render(copyOf(ready) ? note : nothing, card);
}

/** @param {HTMLElement} card of a ready plan */
function offerPlan(card) {
  const ready = JSON.parse(card.dataset.plan ?? '');
  const draw = () => drawCopy(card, ready);
  /** @type {Record<string, (current: {plan: any, key: string}) => unknown>} */
  const actions = {
    teach: ({plan, key}) => openClassWithPlan(plan, key),
    async storyboard({plan}) {
      const {openStoryboard, planSource} = await import('../storyboard/storyboard.js');
      await openStoryboard(
        i18n,
        planSource(plan, 'copy', (changed, base) => changeCopy(ready, changed, base).finally(draw)),
      );
    },
    change: async ({plan, key}) => location.assign(addressOf(key || (await storePlan(plan)))),
  };
  for (const [name, run] of Object.entries(actions))
    card
      .querySelector(`[data-do="${name}"]`)
      ?.addEventListener('click', () => attempt(() => currentPlan(ready).finally(draw).then(run), i18n));
  i18n.subscribe(draw);
  draw();
}

function listen() {
  byId('new').addEventListener('click', () => copyPlan(emptyPlan()));
  byId('file').addEventListener('change', e => openFile(pickedFile(e)));
  for (const card of queryAll('article[data-plan]')) offerPlan(card);
  for (const el of queryAll('main [disabled]')) el.removeAttribute('disabled'); // from now on they answer
}

mountPage(ctx => {
  ({i18n} = ctx);
  listen();
  mountShares(i18n);
  attempt(() => offerPlansForLink(i18n), i18n);
});
