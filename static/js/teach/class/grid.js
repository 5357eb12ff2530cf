/** Who understood what, and who is stuck: a row for each student, a column for each question and challenge. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {MINUTE, inLanguage} from './agenda.js';
import {inOwnLanguage} from './model.js';
import {label} from './practice/results.js';
import {sheetButton} from './practice/students.js';
import {raised} from './question.js';

/** @import {Person, Question} from './wire.js' */
/** @import {ClassModel} from './model.js' */
/** @import {Desk} from './desk.js' */

/** Minutes of trying after which somebody may want help. */
const LONG = 3;
const SIGNS = {right: '✓', wrong: '✕', said: '•', solved: '★', home: '☆'};

/** @typedef {keyof typeof SIGNS} Mark */
/** @typedef {{name: string, about: string, now: boolean, mark: (p: Person) => Mark|'', minutes: (p: Person) => number, total: string, round?: any}} Column
 * `minutes` is how long a student has been trying; -1 for one who is not. `total` is the key of the count in its heading,
 * and `round` the question, if it is a practice round */

/** Each question that has been asked, once. @param {Desk} desk @returns {Column[]} */
function questionColumns({ctx: {i18n}, model}) {
  return model.lead.questions.map((/** @type {Question} */ q, /** @type {number} */ i) => ({
    name: `${i18n.t('class.grid.question')}${i + 1}`,
    about: inOwnLanguage(q, i18n.lang()).text,
    now: !model.everybody.ended && model.question?.id === q.id,
    mark: (/** @type {Person} */ p) => p.marks[i] ?? '',
    minutes: () => -1,
    total: q.truth === null ? 'class.grid.total.said' : 'class.grid.total.right',
    round: q.practice && q,
  }));
}

/** The challenges of the lessons that the class has come to; after its end, all. @param {Desk} desk @param {any[]} challenges
 * @returns {Column[]} */
function challengeColumns({agenda, ctx: {i18n}, model, trial}, challenges) {
  const {ended} = model.everybody;
  const current = model.lead.lecture?.lesson;
  const reached = challenges.filter(({part}) => ended || part <= (agenda.plan?.at ?? 0));
  return reached.map(({lesson, step, title, task}, i) => {
    const isIn = (/** @type {string[]} */ names) => names.includes(step) || names.includes(`${lesson}/${step}`);
    const isTried = (/** @type {Person} */ p) => !ended && lesson === current && p.tries === step && !isIn(p.done);
    return {
      name: `${i18n.t('class.grid.challenge')}${i + 1}`,
      about: `${inLanguage(title, i18n)} · ${inLanguage(task, i18n)}`,
      now: lesson === current && trial.step?.id === step,
      mark: p => (isIn(p.home) ? 'home' : isIn(p.done) ? 'solved' : ''),
      minutes: p => (isTried(p) ? Math.floor((model.serverTime - p.tried) / MINUTE) : -1),
      total: 'class.grid.total.solved',
    };
  });
}

/** @param {Mark} mark @param {import('../../types.js').Ctx['i18n']} i18n */
const sign = (mark, {t}) =>
  html`<span class="k-mark ${mark}" role="img" aria-label=${t(`class.grid.${mark}`)}>${SIGNS[mark]}</span>`;

/** In a practice round, a mark names the wrong rule and opens the student's answer.
 * @param {Person} p @param {Mark} mark @param {Column} column @param {Desk} desk */
function markOf(p, mark, {round}, desk) {
  const {i18n} = desk.ctx;
  if (!round) return sign(mark, i18n);
  const diagnosis = p.diagnoses[round.id];
  return sheetButton(desk, round, p, [
    sign(mark, i18n),
    diagnosis ? html`<small>${label(round, diagnosis, i18n)}</small>` : nothing,
  ]);
}

/** @param {Person} p @param {Column} column @param {Desk} desk */
function cell(p, column, desk) {
  const {i18n} = desk.ctx;
  const [mark, minutes] = [column.mark(p), column.minutes(p)];
  return html`<td class=${column.now ? 'now' : ''}>${mark ? markOf(p, mark, column, desk) : nothing}
    ${minutes < 0 ? nothing : html`<span class="k-mark trying ${minutes >= LONG ? 'long' : ''}">${i18n.t('class.plan.minutes', {minutes})}</span>`}</td>`;
}

/** @param {Person} p @param {Column[]} columns @param {Desk} desk */
function row(p, columns, desk) {
  const {i18n} = desk.ctx;
  const {ended} = desk.model.everybody;
  const state = ended ? p.absent && 'absent' : p.here ? !p.follows && 'explores' : 'away';
  return html`<tr class=${p.here || ended ? '' : 'away'}><th scope="row">${p.name} ${p.hand ? html`<span role="img" aria-label=${i18n.t('class.roster.hand')}>${raised}</span>` : nothing}<small>${state ? i18n.t(`class.roster.${state}`) : ''}</small></th>
    ${columns.map(column => cell(p, column, desk))}</tr>`;
}

/** Students who have no mark in the column are not counted. @param {Column} column @param {Person[]} people
 * @param {import('../../types.js').Ctx['i18n']} i18n */
function heading({name, about, now, mark, total}, people, {t}) {
  const marks = people.map(mark).filter(Boolean);
  const counts = {count: marks.length, right: marks.filter(it => it === 'right').length};
  return html`<th scope="col" class=${now ? 'now' : ''} title=${about}>${name}<span class="hidden">${about}</span><small>${t(marks.length ? total : 'class.grid.total.none', counts)}</small></th>`;
}

/** During the class, students who may want help come first. @param {ClassModel} model @param {Column[]} columns @returns {Person[]} */
function sortedPeople({everybody, lead}, columns) {
  if (everybody.ended) return lead.roster;
  const longest = (/** @type {Person} */ p) => Math.max(-1, ...columns.map(column => column.minutes(p)));
  return [...lead.roster].sort(
    (a, b) =>
      Number(b.here) - Number(a.here) ||
      (a.hand || Infinity) - (b.hand || Infinity) ||
      longest(b) - longest(a) ||
      a.number - b.number,
  );
}

/** @param {import('./lead.js').LeadView} view */
export function grid(view) {
  const {desk} = view;
  const {i18n} = desk.ctx;
  const {t} = i18n;
  const columns = [...questionColumns(desk), ...challengeColumns(desk, view.challenges)];
  const people = sortedPeople(desk.model, columns);
  const legend = /** @type {Mark[]} */ (Object.keys(SIGNS)).map(
    mark =>
      html`<span><span class="k-mark ${mark}" aria-hidden="true">${SIGNS[mark]}</span> ${t(`class.grid.${mark}`)}</span>`,
  );
  return html`<section class="k-grid" aria-labelledby="k-grid"><div class="k-head"><h2 id="k-grid">${t('class.grid')}</h2>${view.button('class.grid.close', () => view.showGrid(false))}</div>
    <p class="k-note k-legend">${legend}</p>
    <div class="k-cells" tabindex="0" role="region" aria-labelledby="k-grid"><table><thead><tr><th scope="col">${t('class.roster')}</th>${columns.map(column => heading(column, people, i18n))}</tr></thead>
      <tbody>${people.map(p => row(p, columns, desk))}</tbody></table>
      <dl>${columns.map(({name, about}) => html`<dt>${name}</dt><dd>${about}</dd>`)}</dl></div></section>`;
}
