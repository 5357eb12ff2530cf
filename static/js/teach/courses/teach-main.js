/** The teacher's home: courses, classes and plans, on any device that has opened the private link. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson, postJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {dateText} from '../../core/dates.js';
import {Unreadable} from '../../core/unreadable.js';
import {enterWithLink} from '../entering.js';
import {addressOf, knownPlans, loadLoosePlans, remember} from '../plans/storage.js';
import {dayText} from './days.js';
import {classChoices, liveChoice, loadOffers, openOwnPlan} from './holding.js';
import {askForCourse} from './new-course.js';
import {TeacherPage, onSubmit, startTeacherPage, takeToken} from './page.js';
import {readPasted} from './pasted.js';
import {showPrivateLink, unsavedWarning} from './private-link.js';

/** @import {LedClass, ListedCourse, ListedPlan, Teacher} from './wire.js' */

const FIRST_CLASSES = 6;
/** A browser keeps its cookies and plans apart for these two names of one computer. @type {Record<string, string>} */
const OTHER_NAME = {localhost: '127.0.0.1', '127.0.0.1': 'localhost'};

class TeachPage extends TeacherPage {
  /** @type {Teacher|null} */ teacher = null;
  /** @type {import('./holding.js').Offers|null} */ offers = null;
  /** Plans that this browser has opened, and that the private link does not. @type {ListedPlan[]} */ loosePlans = [];

  /** @type {import('./wire.js').Outline[]} */ readyCourses = [];

  async start() {
    const token = takeToken('key');
    const offering = loadOffers();
    try {
      if (token) await enterWithLink('/api/teacher/enter', {token}, this.i18n);
    } finally {
      [this.offers, this.readyCourses] = await Promise.all([offering, fetchJson('/api/course-files'), this.load()]);
    }
  }

  async load() {
    [this.teacher, this.loosePlans] = await Promise.all([fetchJson('/api/teacher'), loadLoosePlans()]);
  }

  template() {
    const {t, teacher} = this;
    if (!teacher) return this.problemAt('page');
    const plans = [...teacher.plans, ...this.loosePlans];
    const isEmpty = !teacher.known && !teacher.courses.length && !teacher.classes.length && !plans.length;
    return html`${this.problemAt('page')}<section class="card tc-card" id="live">${liveChoice(this, '', 'live')}${this.problemAt('live')}</section>
      ${unsavedWarning(this, teacher)}${this.looseItems(teacher)}
      <div class="tc-columns"><div class="tc-stack">${this.courses(teacher)}
          ${isEmpty ? this.whyEmpty() : html`${this.classes(teacher)}${this.plans(plans)}${this.privateLink(teacher)}`}</div>
        <section class="card tc-card" id="single"><h2>${t('teach.single')}</h2><p class="tc-note">${t('teach.single.text')}</p>
          ${this.offers ? classChoices(this, this.offers, [], '', 'single') : nothing}${this.problemAt('single')}</section></div>`;
  }

  /** @param {Teacher} teacher */
  courses({courses, course_days}) {
    const {t} = this;
    const item = (/** @type {ListedCourse} */ {id, title, ends, code, students, role}) => {
      const facts = [
        t('teach.students', {count: students}),
        t('teach.course.ends', {day: dayText(ends, this.i18n)}),
        code,
      ];
      return html`<li><a class="tc-choice" href="${BASE}/course/${id}/lead"><span><b>${title}</b>
        <small>${[...(role === 'assistant' ? [t('teach.assistant')] : []), ...facts].join(' · ')}</small></span></a></li>`;
    };
    return html`<section class="card tc-card" id="courses"><div class="tc-row tc-apart"><h2>${t('teach.courses')}</h2>
        ${this.button('teach.course.new', () => askForCourse(this, this.readyCourses))}</div>
      ${courses.length ? html`<ul class="tc-list" role="list">${courses.map(item)}</ul>` : html`<p class="tc-note">${t('teach.courses.text')}</p>`}
      ${this.period('teach.courses.kept', course_days)}</section>`;
  }

  /** Says when the server deletes something by age, if its operator has set that. @param {string} key @param {number|null} [days] */
  period(key, days) {
    return days ? html`<p class="tc-note">${this.t(key, {days})}</p>` : nothing;
  }

  /** @param {Teacher} teacher */
  classes({classes, courses}) {
    const {t} = this;
    if (!classes.length) return nothing;
    const item = (/** @type {LedClass} */ {url, title, opened, students, code, ended, course}) => {
      const within = courses.find(({id}) => id === course)?.title ?? code;
      return html`<li><a class="tc-choice" href=${url}><span><b>${this.say(title)}</b>
        <small>${dateText(opened, this.i18n)} · ${t('teach.students', {count: students})} · ${within}</small></span>
        ${ended ? nothing : html`<span class="tc-tag tc-good">${t('teach.class.open')}</span>`}</a></li>`;
    };
    const list = (/** @type {LedClass[]} */ some) => html`<ul class="tc-list" role="list">${some.map(item)}</ul>`;
    const earlier = classes.slice(FIRST_CLASSES);
    return html`<section class="card tc-card" id="classes"><h2>${t('teach.classes')}</h2>${list(classes.slice(0, FIRST_CLASSES))}
      ${earlier.length ? html`<details><summary>${t('teach.more', {count: earlier.length})}</summary>${list(earlier)}</details>` : nothing}</section>`;
  }

  /** @param {ListedPlan[]} plans */
  plans(plans) {
    const {t} = this;
    const item = (/** @type {ListedPlan} */ {key, title}) =>
      html`<li class="tc-item"><a href=${addressOf(key)}>${this.say(title)}</a>
        ${this.button('teach.plan.hold', () => this.run(() => openOwnPlan(key, ''), 'plans'), 'small', this.say(title))}</li>`;
    return html`<section class="card tc-card" id="plans"><div class="tc-row tc-apart"><h2>${t('teach.plans')}</h2>
        <a class="button" href="${BASE}/plans">${t('teach.plan.new')}</a></div>
      ${plans.length ? html`<ul class="tc-list" role="list">${plans.map(item)}</ul>` : html`<p class="tc-note">${t('teach.plans.text')}</p>${this.otherName()}`}
      ${this.period('teach.plans.kept', this.teacher?.plan_days)}${this.problemAt('plans')}</section>`;
  }

  /** What would be lost with this browser. @param {Teacher} teacher */
  looseItems({classes, known}) {
    const {t} = this;
    const loose = classes.filter(it => !it.added && !it.course);
    const count = loose.length + this.loosePlans.length;
    if (!count) return nothing;
    const add = async () => {
      const items = {classes: loose.map(({id}) => ({id})), plans: this.loosePlans.map(({key}) => key)};
      const request = () => postJson('/api/teacher/items', items);
      if ((await this.change(request, t('teach.added'))) && !known) await showPrivateLink(this);
    };
    return html`<div class="tc-notice tc-calm" id="loose"><p>${t('teach.loose', {count})}</p>
      ${this.button(known ? 'teach.loose.add' : 'teach.loose.link', add, 'primary')}</div>`;
  }

  /** Most who see an empty page are new, so the way back to earlier work is folded. */
  whyEmpty() {
    return html`<details id="empty"><summary>${this.t('teach.empty')}</summary>
      <div class="card tc-card"><p>${this.t('teach.empty.text')}</p>${this.pasteForm('teach.link', 'teach.paste.open')}
        ${this.otherName()}<p class="tc-note">${this.t('teach.empty.lost')}</p></div></details>`;
  }

  /** On the server's own computer: a link to this page under its other name. */
  otherName() {
    const there = new URL(location.pathname, location.href);
    if (!Object.hasOwn(OTHER_NAME, there.hostname)) return nothing;
    there.hostname = OTHER_NAME[there.hostname];
    return html`<p id="other-name"><a href=${there.href}>${this.t('teach.other-name', {host: there.host})}</a></p>`;
  }

  /** @param {Teacher} teacher */
  privateLink(teacher) {
    const {t} = this;
    const own = html`<p class="tc-note">${t('teach.link.text')}</p><div class="tc-row">${this.button('teach.link.show', () => showPrivateLink(this))}
      ${this.button('teach.leave', () => this.askToLeave(teacher))}</div>`;
    return html`<section class="card tc-card" id="link"><h2>${t('teach.link')}</h2>${teacher.known ? own : html`<p class="tc-note">${t('teach.empty.text')}</p>`}
      ${this.pasteForm('teach.paste', 'teach.paste.add')}</section>`;
  }

  /** @param {string} label @param {string} action */
  pasteForm(label, action) {
    const submit = onSubmit(async ({links}, form) => {
      if (await this.change(() => this.openPasted(links), this.t('teach.paste.done'), 'paste')) form.reset();
    });
    return html`<form class="tc-row tc-fields" @submit=${submit}>
      <label class="tc-field tc-grow">${this.t(label)}<input name="links" required autocomplete="off" spellcheck="false" placeholder="https://…"></label>
      <button class="button">${this.t(action)}</button></form>${this.outcomeAt('paste')}`;
  }

  /** @param {string} text */
  async openPasted(text) {
    const pasted = readPasted(text);
    if (!pasted) throw new Unreadable('teach-no-link', {});
    const {key, classes, plans, assisted} = pasted;
    if (key && !(await enterWithLink('/api/teacher/enter', {token: key}, this.i18n)))
      throw new Unreadable('teach-link-kept', {});
    for (const {id, token} of assisted) await postJson(`/api/courses/${id}/enter`, {token});
    if (classes.length || plans.length) await postJson('/api/teacher/items', {classes, plans});
  }

  /** @param {Teacher} teacher */
  askToLeave({saved}) {
    const leave = async () => {
      await postJson('/api/teacher/leave', {});
      for (const {key} of knownPlans()) if (!this.loosePlans.some(it => it.key === key)) remember(key, null);
    };
    this.confirm({
      title: this.t('teach.leave.title'),
      text: this.t(saved ? 'teach.leave.text' : 'teach.leave.unsaved'),
      label: 'teach.leave',
      action: () => this.change(leave, this.t('teach.leave.done')),
    });
  }
}

startTeacherPage(TeachPage);
