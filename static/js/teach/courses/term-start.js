/** The first day of a new term, for a ready course, a course file and a copy. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {timeZone} from './days.js';

/** Deadlines keep their time of day in this zone. */
export const ownZone = () => ({zone: timeZone(), ahead: -new Date().getTimezoneOffset()});

/** @param {import('./page.js').TeacherPage} page @param {string} day as a `date` field holds it */
export const firstDayField = ({t}, day) =>
  html`<label class="tc-field">${t('teach.course.first-day')}<input type="date" name="first_day" required value=${day}></label>`;

/** Local noon, some days after a day. @param {string} day as a `date` field holds it @param {number} days */
export function daysAfter(day, days) {
  const noon = new Date(`${day}T12:00`);
  return noon.setDate(noon.getDate() + days);
}
