/** Opening a class on the live cluster, a plan or a lesson, alone or in a course. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {knownLessons} from '../../learn/lesson/own.js';
import {openClass} from '../open-class.js';
import {copyOf, currentPlan} from '../plans/ready.js';
import {load as loadPlan} from '../plans/storage.js';
import {onSubmit} from './page.js';

/** @import {TeacherPage} from './page.js' */
/** @import {ListedPlan, Texts} from './wire.js' */
/** @typedef {{ready: {title: Texts}[][], lessons: {name: string, title: Texts}[]}} Offers */

/** The ready plans come in these groups. */
const GROUPS = ['zookeeper', 'topics', 'further'];

/** @returns {Promise<Offers>} */
export async function loadOffers() {
  const groups = GROUPS.map(group => fetchJson(`/api/plans/ready?group=${group}`));
  const [lessons, ...ready] = await Promise.all([fetchJson('/api/classes/lessons'), ...groups]);
  return {ready, lessons: [...knownLessons(), ...lessons]};
}

/** @param {string} key @param {string} course */
export const openOwnPlan = async (key, course) => openClass({plan: await loadPlan(key), plan_key: key}, course);

/** @param {{title: Texts}} ready @param {string} course */
async function openReadyPlan(ready, course) {
  const {plan, key} = await currentPlan(ready);
  await openClass({plan, plan_key: key}, course);
}

/** The simplest class. @param {TeacherPage} page @param {string} course @param {string} [place] of a refusal */
export const liveChoice = (page, course, place) =>
  html`<div class="tc-row">${page.button('teach.hold.live', () => page.run(() => openClass({fresh: true}, course), place), course ? '' : 'primary')}
    <p class="tc-note tc-grow">${page.t('teach.hold.live.text')}</p></div>`;

/** @param {TeacherPage} page @param {Offers} offers @param {ListedPlan[]} own @param {string} course @param {string} [place] of a refusal */
export function classChoices(page, {ready, lessons}, own, course, place) {
  const {t} = page;
  const choice = (/** @type {Texts} */ title, /** @type {() => Promise<void>} */ open, isCopy = false) =>
    html`<li><button type="button" class="tc-choice" @click=${() => page.run(open, place)}>${page.say(title)}${isCopy ? html` <span class="tc-tag">${t('teach.hold.copy')}</span>` : nothing}</button></li>`;
  const list = (/** @type {string} */ heading, /** @type {unknown[]} */ items) =>
    items.length
      ? html`<div><h3 class="tc-label">${t(heading)}</h3><ul class="tc-list" role="list">${items}</ul></div>`
      : nothing;
  const ownPlans = own.map(({key, title}) => choice(title, () => openOwnPlan(key, course)));
  const [zookeeper, topics, further] = ready.map(plans =>
    plans.map(plan => choice(plan.title, () => openReadyPlan(plan, course), Boolean(copyOf(plan)))),
  );
  return html`${list('teach.plans', ownPlans)}${list('teach.hold.zookeeper', zookeeper)}${list('teach.hold.topics', topics)}
    <details><summary>${t('teach.hold.further')}</summary><ul class="tc-list" role="list">${further}</ul></details>
    <form class="tc-row tc-fields" @submit=${onSubmit(({lesson}) => page.run(() => openClass({lesson}, course), place))}>
      <label class="tc-field tc-grow">${t('teach.hold.lesson')}
        <select name="lesson">${lessons.map(({name, title}) => html`<option value=${name}>${page.say(title)}</option>`)}</select></label>
      <button class="button">${t('teach.hold.open')}</button></form>`;
}
