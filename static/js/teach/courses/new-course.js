/** Making a course: a ready one, one from a file, or an empty one. */

import {live} from '../../../vendor/lit-html/directives/live.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson, postJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {orElse} from '../../core/keeping.js';
import {pickedFile, readTextFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {addImage, forget, needsTeacher} from '../plans/storage.js';
import {courseFields, readCourseFields} from './course-fields.js';
import {localDay} from './days.js';
import {onSubmit, onValue} from './page.js';
import {firstDayField, ownZone} from './term-start.js';

/** @import {TeacherPage} from './page.js' */
/** @import {Outline} from './wire.js' */
/** @typedef {Outline & {name?: string, text?: string}} Offer a ready course by its name, or the text of a file */

/** As in app/teach/courses/course_file.py. */
const MAX_TEXT_MEGABYTES = 1.5;
const MAX_FILE_MEGABYTES = 100;
/** An entry of `images`: a SHA-256 and its text. */
const IMAGE = /("[0-9a-f]{64}"\s*:\s*")[^"\n]*"/g;

/** The images would not fit one request, so only a damaged one is sent. Lines keep their numbers, which a refusal names.
 * @param {string} text */
const withoutImages = text =>
  text.replace(IMAGE, (entry, key) => orElse(() => JSON.parse(`{${entry}}`) && `${key}"`, entry));

/** @param {TeacherPage} page @param {Offer[]} ready */
export function askForCourse(page, ready) {
  const form = new NewCourse(page, ready);
  page.open({title: page.t('teach.course.new'), body: () => form.template(), isWide: true});
}

class NewCourse {
  /** What the teacher has typed as the title. Without it, the course has that of the chosen one. */
  typed = '';

  /** @param {TeacherPage} page @param {Offer[]} offers */
  constructor(page, offers) {
    this.page = page;
    this.offers = offers;
    /** Null is an empty course. @type {Offer|null} */ this.chosen = offers[0];
  }

  /** @param {File} file */
  async read(file) {
    if (file.size > MAX_FILE_MEGABYTES * 1e6) throw new Unreadable('course-file-size', {limit: MAX_FILE_MEGABYTES});
    const text = await readTextFile(file);
    const short = withoutImages(text);
    if (new Blob([short]).size > MAX_TEXT_MEGABYTES * 1e6)
      throw new Unreadable('course-file-text', {limit: MAX_TEXT_MEGABYTES});
    const offer = {...(await postJson('/api/course-files/outline', {file: short})), text};
    this.offers = [...this.offers.filter(it => it.name), offer];
    this.chosen = offer;
  }

  /** @param {Record<string, string>} fields */
  async create(fields) {
    const {id} = await (this.chosen ? open(this.chosen, fields) : postJson('/api/courses', readCourseFields(fields)));
    location.href = `${BASE}/course/${id}/lead`;
    this.page.close();
  }

  template() {
    const {page, chosen} = this;
    const {t} = page;
    const openFile = (/** @type {Event} */ e) => {
      const file = pickedFile(e);
      if (file) page.run(() => this.read(file), 'file');
    };
    const title = this.typed;
    const fields = html`<div class="tc-row tc-fields"><label class="tc-field tc-grow">${t('teach.course.name')}
        <input name="title" maxlength="80" autocomplete="off" data-focus placeholder=${chosen?.title} .value=${title} @input=${onValue(it => (this.typed = it))}></label>
      ${firstDayField(page, localDay(Date.now()))}</div>`;
    return html`<form class="tc-stack" @submit=${onSubmit(it => page.run(() => this.create(it), 'create'))}>
      <div class="tc-offers" role="radiogroup" aria-label=${t('teach.course.start-from')}>${[...this.offers, null].map(it => this.option(it))}</div>
      ${chosen ? fields : courseFields(page, {title})}${page.problemAt('create')}
      <div class="tc-row tc-apart"><button class="button primary">${t('teach.course.create')}</button>
        <label class="button h-file tc-file">${t('teach.course.file')}<input type="file" accept=".json,application/json" @change=${openFile}></label></div>
      ${page.problemAt('file')}<p class="tc-note">${t('teach.course.new.text')}</p>${chosen?.weeks.length ? preview(page, chosen) : nothing}</form>`;
  }

  /** @param {Offer|null} offer */
  option(offer) {
    const {t} = this.page;
    const choose = () => {
      this.chosen = offer;
      this.page.draw();
    };
    const about = offer
      ? t(offer.name ? `teach.ready.${offer.name}` : 'teach.ready.file', {
          count: offer.weeks.length,
          of: offer.assignments,
        })
      : t('teach.course.empty.text');
    return html`<label class="tc-offered"><input type="radio" name="offer" .checked=${live(offer === this.chosen)} @change=${choose}>
      <span><b>${offer?.title ?? t('teach.course.empty')}</b><small>${about}</small></span></label>`;
  }
}

/** Makes the course with the images of its slides, or nothing of it.
 * @param {Offer} offer @param {Record<string, string>} fields @returns {Promise<{id: string}>} */
async function open({name, text, title: own}, {title: typed, first_day}) {
  const title = typed.trim() || own;
  const source = text ? {file: withoutImages(text)} : {ready: name};
  const made = await postJson('/api/course-files/open', {title, first_day, ...ownZone(), ...source});
  try {
    const images = text && made.uploads.length ? JSON.parse(text.trim()).images : {};
    for (const {plan, image} of made.uploads)
      if ((await addImage(plan, images[image])) !== image) throw new Unreadable('course-file-image', {});
  } catch (error) {
    const {term} = await fetchJson(`/api/courses/${made.id}/weeks`);
    await fetchJson(`/api/courses/${made.id}`, {method: 'DELETE'});
    for (const {plan} of term.weeks) if (needsTeacher(plan)) await forget(plan);
    throw error;
  }
  return made;
}

/** @param {TeacherPage} page @param {Outline} outline */
function preview(page, {weeks}) {
  const {t} = page;
  const line = (/** @type {string} */ label, /** @type {string[]} */ titles) =>
    html`<p class="tc-note"><b>${label}</b> ${[...new Set(titles)].join(' · ')}</p>`;
  const week = (/** @type {Outline['weeks'][number]} */ {title, plan, tasks, minutes, reading}) => {
    const parts = plan?.parts.map(it => page.say(it)) ?? [];
    const work = tasks.map(it => page.say(it.title));
    return html`<li><b>${title || page.say(plan?.title ?? {})}</b>${plan ? line(t('teach.week.class', plan), parts) : nothing}
      ${reading ? line(t('teach.week.reading'), [reading]) : nothing}${work.length ? line(t('teach.week.homework', {minutes}), work) : nothing}</li>`;
  };
  return html`<section class="tc-preview" id="preview"><h3>${t('teach.course.preview')}</h3><ol>${weeks.map(week)}</ol></section>`;
}
