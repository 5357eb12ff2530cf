/** The classes of a course: holding one, those that were held, and adding one that was held without the course. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {dateText} from '../../core/dates.js';
import {loadLoosePlans} from '../plans/storage.js';
import {classChoices, liveChoice, loadOffers} from './holding.js';
import {onSubmit} from './page.js';
import {startClass} from './weeks.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {HeldClass} from './wire.js' */

/** @param {CoursePage} page */
export function chooseClass(page) {
  const {t} = page;
  return page.run(async () => {
    const [offers, loose] = await Promise.all([loadOffers(), loadLoosePlans()]);
    const plans = [...page.teacher.plans, ...loose];
    const week = page.datedWeeks.find(it => it.isNow && page.weeks.plans[it.plan]);
    const thisWeek = week
      ? html`<div><h3 class="tc-label">${t('teach.week.now')}</h3><button type="button" class="tc-choice" @click=${() => startClass(page, week)}>${week.name}</button></div>`
      : nothing;
    page.open({
      title: t('teach.hold'),
      body: () =>
        html`<p class="tc-note">${t('teach.hold.text')} <a href="${BASE}/plans">${t('teach.hold.plan')}</a></p>${thisWeek}${liveChoice(page, page.id)}${classChoices(page, offers, plans, page.id)}`,
    });
  });
}

/** @param {CoursePage} page */
export function classesView(page) {
  const {t, course} = page;
  const item = (/** @type {HeldClass} */ {url, title, opened, ended, present}) =>
    html`<li><a class="tc-choice" href=${url}><span><b>${page.say(title)}</b>
      <small>${dateText(opened, page.i18n)} · ${ended && !present ? t('teach.class.rehearsal') : t('teach.class.present', {count: present, of: page.headcount})}</small></span>
      ${ended ? nothing : html`<span class="tc-tag tc-good">${t('teach.class.open')}</span>`}</a></li>`;
  const latestFirst = course.classes.toSorted((a, b) => b.opened - a.opened);
  return html`<section class="card tc-card" id="classes"><div class="tc-row tc-apart"><h2>${t('teach.view.classes')}</h2>
      ${page.button('teach.class.new', () => chooseClass(page))}</div>
    ${latestFirst.length ? html`<ul class="tc-list" role="list">${latestFirst.map(item)}</ul>` : html`<p class="tc-note">${t('teach.begin.class.text')}</p>`}</section>
    ${singleClasses(page)}`;
}

/** @param {CoursePage} page */
function singleClasses(page) {
  const {t} = page;
  const single = page.teacher.classes.filter(it => !it.course);
  if (!single.length || !page.isTeacher) return nothing;
  const add = onSubmit(fields => page.change(() => page.post('classes', fields), t('teach.added'), 'single'));
  return html`<section class="card tc-card"><h2>${t('teach.class.add')}</h2><p class="tc-note">${t('teach.class.add.text')}</p>
    <form class="tc-row tc-fields" @submit=${add}><label class="tc-field tc-grow">${t('teach.class')}<select name="id">
        ${single.map(({id, title, opened}) => html`<option value=${id}>${page.say(title)} · ${dateText(opened, page.i18n)}</option>`)}</select></label>
      <button class="button">${t('teach.class.add.do')}</button></form>${page.problemAt('single')}</section>`;
}
