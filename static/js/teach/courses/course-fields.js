/** A course's title and last day, when it is made and when it is changed. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {endOfDayIn, localDay, timeOf} from './days.js';

const TERM_DAYS = 18 * 7;

/** @param {import('./page.js').TeacherPage} page @param {{title: string, ends?: number}} course */
export const courseFields = ({t}, {title, ends = endOfDayIn(TERM_DAYS)}) =>
  html`<div class="tc-row tc-fields">
    <label class="tc-field tc-grow">${t('teach.course.name')}
      <input name="title" required maxlength="80" autocomplete="off" value=${title} placeholder=${t('teach.course.example')} data-focus></label>
    <label class="tc-field">${t('teach.course.last-day')}<input type="date" name="ends" required value=${localDay(ends)}></label></div>`;

/** @param {Record<string, string>} fields */
export const readCourseFields = ({title, ends}) => ({title, ends: timeOf(ends)});
