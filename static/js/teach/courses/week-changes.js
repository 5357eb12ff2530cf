/** Moving, dropping, adding and changing weeks. The server moves their assignments with them. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {Problem} from '../../core/api.js';
import {addressOf, change as changePlan, load, needsTeacher, storePlan} from '../plans/storage.js';
import {localDay} from './days.js';
import {onSubmit} from './page.js';
import {daysAfter, firstDayField, ownZone} from './term-start.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {DatedWeek} from './weeks.js' */
/** @import {Texts, Week} from './wire.js' */
/** @typedef {{weeks?: Partial<Week>[], first_day?: string, confirm?: boolean}} Change */

/** @param {CoursePage} page */
const weeksOf = page => page.weeks.term?.weeks ?? [];

/** @param {CoursePage} page @param {Change} change */
function post(page, change) {
  const {first_day, weeks, revision} = page.weeks.term ?? {first_day: localDay(Date.now()), weeks: [], revision: 0};
  return page.post('weeks', {first_day, weeks, revision, ...ownZone(), ...change});
}

/** Saves a change. The server refuses one that moves work which students have begun, until it is confirmed.
 * @param {CoursePage} page @param {Change} change @param {string} [focus] the id of a week @returns {Promise<boolean>} */
async function save(page, change, focus) {
  let warning = '';
  const send = async () => {
    try {
      await post(page, change);
    } catch (error) {
      if (error instanceof Problem && error.code === 'course-weeks-stale') await page.load();
      if (error instanceof Problem && error.code === 'course-weeks-begun') warning = error.message;
      throw error;
    }
  };
  const isSaved = await page.change(send, page.t('teach.saved'));
  if (isSaved && page.sheet) page.close();
  if (isSaved) page.drawAndFocus(focus ? `[id="week-${focus}"]` : '#weeks h2');
  if (warning)
    page.confirm({
      title: page.t('teach.week.begun'),
      text: warning,
      label: 'teach.week.begun.confirm',
      action: () => save(page, {...change, confirm: true}, focus),
    });
  return isSaved;
}

/** Holidays stay on their dates when the weeks of teaching change.
 * @param {Week[]} weeks as they are @param {Partial<Week>[]} teaching the new weeks of teaching */
export function aroundHolidays(weeks, teaching) {
  const left = [...teaching];
  const placed = weeks.flatMap(week => (left.length ? (week.holiday ? [week] : left.splice(0, 1)) : []));
  return [...placed, ...left];
}

/** @param {CoursePage} page */
const teachingWeeks = page => weeksOf(page).filter(it => !it.holiday);

/** @param {CoursePage} page @param {DatedWeek} week */
export function dropWeek(page, {id, holiday}) {
  const others = (/** @type {Week[]} */ weeks) => weeks.filter(it => it.id !== id);
  return save(page, {
    weeks: holiday ? others(weeksOf(page)) : aroundHolidays(weeksOf(page), others(teachingWeeks(page))),
  });
}

/** @param {CoursePage} page @param {string} title @param {() => unknown} fields @param {(fields: Record<string, string>) => unknown} submit
 * @param {() => unknown} [more] */
function openForm(page, title, fields, submit, more = () => nothing) {
  page.open({
    title,
    body: () => html`<form class="tc-stack" @submit=${onSubmit(submit)}>${fields()}
      <p><button class="button primary">${page.t('teach.save')}</button></p></form>${more()}`,
  });
}

/** @param {CoursePage} page */
export function askForFirstDay(page) {
  const fields = () =>
    html`<p>${page.t('teach.week.first-day.text')}</p><div class="tc-row">${firstDayField(page, page.weeks.term?.first_day ?? '')}</div>`;
  openForm(page, page.t('teach.week.first-day'), fields, ({first_day}) => save(page, {first_day}));
}

/** @param {CoursePage} page */
export function askForHoliday(page) {
  const weeks = page.datedWeeks.filter(it => !it.holiday);
  const next = weeks.find(it => it.begins > Date.now() && !it.isNow);
  const fields =
    () => html`<p>${page.t('teach.week.skip.text')}</p><label class="tc-field">${page.t('teach.week.skip.which')}
    <select name="id" data-focus>${weeks.map(it => html`<option value=${it.id} ?selected=${it === next}>${it.days}</option>`)}</select></label>`;
  const skip = (/** @type {Record<string, string>} */ {id}) => {
    const holiday = {id: '', title: '', plan: '', holiday: true};
    const slots = weeksOf(page).map(it => (it.id === id ? holiday : it));
    return save(page, {weeks: aroundHolidays(slots, teachingWeeks(page))}, id);
  };
  openForm(page, page.t('teach.week.skip'), fields, skip);
}

/** @param {CoursePage} page @param {Partial<Week>} week @param {number} place among the weeks of teaching @param {number} places */
function weekFields(page, {title = '', plan = '', reading = ''}, place, places) {
  const {t} = page;
  const option = (/** @type {string} */ value, /** @type {Texts} */ texts) =>
    html`<option value=${value} ?selected=${value === plan}>${page.say(texts)}</option>`;
  const own = page.teacher.plans.map(it => option(it.key, it.title));
  const ready = Object.entries(page.weeks.ready).map(([name, it]) => option(name, it.title));
  const numbers = [...Array(places).keys()].map(
    i => html`<option value=${i} ?selected=${i === place}>${t('teach.week.number', {number: i + 1})}</option>`,
  );
  return html`<label class="tc-field">${t('teach.week.plan')}<select name="plan" data-focus><option value="">${t('teach.week.plan.none')}</option>
      ${own.length ? html`<optgroup label=${t('teach.plans')}>${own}</optgroup>` : nothing}<optgroup label=${t('teach.hold.ready')}>${ready}</optgroup></select></label>
    <div class="tc-row tc-fields"><label class="tc-field tc-grow">${t('teach.course.name')}
        <input name="title" maxlength="80" autocomplete="off" value=${title} placeholder=${t('teach.week.title.plan')}></label>
      ${places > 1 ? html`<label class="tc-field">${t('teach.week.place')}<select name="place">${numbers}</select></label>` : nothing}</div>
    <label class="tc-field">${t('teach.week.reading.field')}<textarea name="reading" rows="2" maxlength="400" .defaultValue=${reading}></textarea></label>`;
}

/** @param {CoursePage} page @param {string} id of the week, or '' for a new one @param {Record<string, string>} fields */
function saveWeek(page, id, {title, plan, reading, place = '0', first_day}) {
  const teaching = teachingWeeks(page).filter(it => it.id !== id);
  const weeks = aroundHolidays(
    weeksOf(page),
    teaching.toSpliced(Number(place), 0, {id, title, plan, reading, holiday: false}),
  );
  return save(page, {weeks, ...(first_day && {first_day})}, id);
}

/** @param {CoursePage} page */
export function addWeek(page) {
  const count = teachingWeeks(page).length;
  const fields = () => html`${weekFields(page, {}, count, count + 1)}
    ${count ? nothing : html`<div class="tc-row">${firstDayField(page, localDay(Date.now()))}</div>`}`;
  openForm(page, page.t('teach.week.add'), fields, it => saveWeek(page, '', it));
}

/** The week as it is stored now: another window may have changed it. @param {CoursePage} page @param {Week} week */
async function reloaded(page, week) {
  await page.load();
  return weeksOf(page).find(it => it.id === week.id) ?? week;
}

/** Makes a week's ready plan the teacher's own. @param {CoursePage} page @param {Week} week @returns {Promise<string>} its key */
async function ownPlan(page, week) {
  const {id, plan} = await reloaded(page, week);
  const key = needsTeacher(plan) ? plan : await storePlan(page.weeks.ready[plan]);
  if (key !== plan) await post(page, {weeks: weeksOf(page).map(it => (it.id === id ? {...it, plan: key} : it))});
  return key;
}

/** @param {CoursePage} page @param {Week} week */
export async function showStoryboard(page, week) {
  const {openStoryboard, planSource} = await import('../storyboard/storyboard.js');
  let key = '';
  const store = async (/** @type {object} */ changed, /** @type {object} */ base) => {
    key ||= await ownPlan(page, week);
    const stored = await changePlan(key, changed, base);
    await page.refresh();
    return stored;
  };
  const {plan: name} = await reloaded(page, week);
  const plan = page.weeks.ready[name] ?? (await load(name));
  await openStoryboard(page.i18n, planSource(plan, 'plan', store));
}

/** @param {CoursePage} page @param {Week} week */
async function editPlan(page, week) {
  location.href = addressOf(await ownPlan(page, week));
  page.close();
}

/** A stored week as the fields of its form. @param {CoursePage} page @param {string} id @returns {Record<string, string>} */
function formOf(page, id) {
  const weeks = teachingWeeks(page);
  const place = weeks.findIndex(it => it.id === id);
  const {title = '', plan = '', reading = ''} = weeks[place] ?? {};
  return {title, plan, reading, place: String(place)};
}

/** @param {CoursePage} page @param {DatedWeek} week */
export function askToChange(page, week) {
  const {t} = page;
  const {id, name, number, begins} = week;
  const dates = {
    opens: new Date(begins).setHours(0, 0, 0, 0),
    due: new Date(daysAfter(localDay(begins), 6)).setHours(23, 59, 0, 0),
  };
  const askToDrop = () =>
    page.confirm({
      title: t('teach.week.drop.title', {name}),
      text: t('teach.week.drop.text'),
      label: 'teach.week.drop',
      action: () => dropWeek(page, week),
    });
  const more = () => html`<div class="tc-row tc-others">
    ${page.weeks.plans[week.plan] ? page.button('teach.week.plan.edit', () => page.run(() => editPlan(page, week))) : nothing}
    ${page.button('teach.week.assign', () => page.editAssignment(null, {title: name, week: id, ...dates}))}
    ${page.button('teach.week.drop', askToDrop, 'tc-danger')}</div>`;
  const seen = formOf(page, id);
  const submit = async (/** @type {Record<string, string>} */ typed) => {
    let merged = typed;
    const merge = async () => {
      merged = await page.merged(typed, () => formOf(page, id), seen);
    };
    if (await page.run(merge)) await saveWeek(page, id, merged);
  };
  const fields = () => weekFields(page, week, number - 1, teachingWeeks(page).length);
  openForm(page, `${t('teach.week.number', {number})} · ${week.days}`, fields, submit, more);
}
