/** A course's title and end, its assistants, and what becomes of its data. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson, postJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {courseFields, readCourseFields} from './course-fields.js';
import {dayText, localDay} from './days.js';
import {onSubmit} from './page.js';
import {copyButton, fileButton} from './reuse.js';

/** @import {CoursePage} from './lead-main.js' */

/** @param {CoursePage} page */
export const exportLink = page =>
  html`<a class="button" href="${BASE}${page.address}/export" download>${page.t('teach.data.export')}</a>`;

/** @param {CoursePage} page */
export function settingsView(page) {
  const {t, course} = page;
  const kept = html`<p>${course.kept ? t('teach.data.kept', {day: dayText(course.kept, page.i18n)}) : t('teach.data.stays')}</p>`;
  if (!page.isTeacher)
    return html`<section class="card tc-card"><h2>${t('teach.assistant')}</h2><p>${t('teach.assistants.text')}</p>${kept}</section>`;
  const stored = () => ({title: page.course.title, ends: localDay(page.course.ends)});
  const save = onSubmit(async (fields, form) => {
    const send = async () => postJson(page.address, readCourseFields(await page.merged(fields, stored)));
    if (await page.change(send, t('teach.saved'), 'course')) form.reset(); // its fields follow the course again
  });
  return html`<div class="tc-halves"><section class="card tc-card"><h2>${t('teach.course')}</h2>
      <form class="tc-stack" @submit=${save}>${courseFields(page, course)}<p><button class="button">${t('teach.save')}</button></p></form>${page.outcomeAt('course')}</section>
    ${assistants(page)}
    <section class="card tc-card" id="reuse"><h2>${t('teach.reuse')}</h2><p class="tc-note">${t('teach.reuse.text')}${page.i18n.gap}${t('teach.reuse.file.text')}</p>
      <div class="tc-row">${copyButton(page)}${fileButton(page)}</div></section>
    <section class="card tc-card" id="data"><h2>${t('teach.data')}</h2>${kept}<p class="tc-note">${t('teach.data.text')}</p>
      <div class="tc-row">${exportLink(page)}${page.button('teach.data.delete', () => askToDelete(page), 'tc-danger')}</div></section></div>`;
}

/** @param {CoursePage} page */
function assistants(page) {
  const {t} = page;
  const makeLink = () =>
    page.run(async () => {
      const link = await page.post('assistants');
      await page.load();
      const note = html`<p class="tc-note">${t('teach.assistants.once')}</p>`;
      page.open({title: t('teach.assistants.link'), body: () => page.linkBox(link, t('teach.assistants.link'), note)});
    });
  const end = () => page.change(() => page.delete('assistants'), t('teach.assistants.ended'));
  const asking = (/** @type {string} */ label, /** @type {() => Promise<boolean>} */ action) =>
    page.button(label, () => page.confirm({title: t(label), text: t('teach.assistants.sure'), label, action}));
  const exists = page.course.has_assistants;
  return html`<section class="card tc-card" id="assistants"><h2>${t('teach.assistants')}</h2><p class="tc-note">${t('teach.assistants.text')}</p>
    <div class="tc-row">${exists ? asking('teach.assistants.replace', makeLink) : page.button('teach.assistants.make', makeLink)}
      ${exists ? asking('teach.assistants.end', end) : nothing}</div></section>`;
}

/** @param {CoursePage} page */
function askToDelete(page) {
  const {t, course, marks} = page;
  const remove = async () => {
    await fetchJson(page.address, {method: 'DELETE'});
    page.editor = null;
    location.replace(`${BASE}/teach`);
  };
  page.confirm({
    title: t('teach.delete.title', {name: course.title}),
    text: t('teach.data.delete.text', {count: marks.students.length}),
    more: fileButton(page),
    label: 'teach.data.delete',
    action: () => page.run(remove),
  });
}
