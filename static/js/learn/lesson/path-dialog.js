/** What a path says between its lessons: the problem before each lesson, and the rules after each topic. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {openDialog} from '../../core/dialog.js';
import {plainText} from '../../core/reading.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Closing, Stop} from './path.js' */

/** @param {I18n} i18n @param {Stop} stop */
export function showOpening(i18n, stop) {
  const [question, ...paragraphs] = stop.opening[i18n.lang()];
  const body = paragraphs.map(
    parts => html`<p>${parts.map(it => (typeof it === 'string' ? it : html`<b>${it[0]}</b>`))}</p>`,
  );
  const buttons = html`<button class="button primary" data-focus>${i18n.t('lesson.path.begin')} <span aria-hidden="true">→</span></button>`;
  const {chapter} = stop;
  const path = chapter ? `${chapter.number} ${chapter.title[i18n.lang()]}` : i18n.t(`lessons.path.${stop.path}`);
  const place = i18n.t(stop.follows ? 'lesson.path.place.optional' : 'lesson.path.place', {
    path,
    at: stop.number,
    of: stop.of,
  });
  show(place, plainText(question), body, buttons);
}

/** @param {I18n} i18n @param {Stop} stop @param {Closing} closing */
export function showClosing(i18n, stop, {title, address, rules}) {
  const {t} = i18n;
  const lang = i18n.lang();
  const body = html`${rules.map(({name, text}) => html`<details><summary>${name[lang]}</summary>${text[lang]}</details>`)}
    <p><a href="${BASE}${address}#rules">${t('lesson.path.topic')}</a></p>
    ${stop.ending && html`<p id="path-ending">${stop.ending[lang]}</p>`}`;
  const buttons = html`<button class="button">${t('lesson.path.back')}</button>
    <a class="button primary" href="${BASE}${address}#predict" data-focus>${t('lesson.path.predict')} <span aria-hidden="true">→</span></a>`;
  show(t('lesson.path.rules'), title[lang], body, buttons);
}

/** @param {string} kind @param {string} title @param {unknown} body @param {unknown} buttons */
function show(kind, title, body, buttons) {
  const root = document.body.appendChild(document.createElement('div'));
  render(
    html`<dialog class="card l-path" aria-labelledby="path-title" aria-describedby="path-text" @close=${() => root.remove()}>
      <p class="l-kind">${kind}</p><h2 id="path-title">${title}</h2>
      <div id="path-text">${body}</div><form method="dialog">${buttons}</form></dialog>`,
    root,
  );
  const dialog = /** @type {HTMLDialogElement} */ (root.querySelector('dialog'));
  dialog.addEventListener('keydown', event => {
    if (event.key !== 'ArrowRight' || event.altKey || event.repeat) return;
    event.preventDefault(); // or the lesson would move on, too
    /** @type {HTMLElement} */ (dialog.querySelector('.primary')).click();
  });
  openDialog(dialog);
  dialog.scrollTop = 0; // in a low window, the focus has scrolled past the text
}
