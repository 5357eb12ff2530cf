/** An experiment's link as a part of a plan. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {BASE} from '../../core/base.js';
import {experimentUrl, linkIn, packExperiment, unpackExperiment} from '../../core/experiment-link.js';
import {packJournal, unpackJournal} from '../../core/link.js';
import {choiceFields} from './choices.js';

/** @import {PartForm} from './part.js' */

export const PACKED = /^\d+\.[\w-]*$/;
/** After this time, the next drawing asks again for a question that could not be fetched. */
const RETRY_MS = 5000;

/** The experiment in a pasted text, in today's format. Anything else stays as it is, and the server says what is wrong with it.
 * @param {string} text */
async function packedIn(text) {
  const link = linkIn(text);
  if (link?.kind !== 'j') return link?.packed ?? text.trim();
  try {
    const actions = link.actions ? JSON.parse(await unpackJournal(link.actions)) : [];
    const journal = await unpackJournal(link.packed);
    return await packExperiment({journal, actions, pose: null, title: '', isReworded: false});
  } catch {
    return text.trim();
  }
}

/** The last moment of any link, for a part that only shows a picture. @param {string} text */
export async function momentIn(text) {
  const link = linkIn(text);
  const experiment = link?.kind === 'e' && (await unpackExperiment(link.packed).catch(() => null));
  return experiment ? packJournal(experiment.journal) : (link?.packed ?? text.trim());
}

/** Gives a part a link's experiment, and its title. @param {any} part @param {string} text */
export async function takeLink(part, text) {
  const moment = await packedIn(text);
  const experiment = await unpackExperiment(moment).catch(() => null);
  if (moment === part.moment) return;
  part.moment = moment;
  delete part.sentences; // they were about another run
  if (!experiment) return;
  const {title} = experiment;
  part.title = title ? {[/\p{sc=Han}/u.test(title) ? 'zh' : 'en']: title} : {};
}

/** @param {PartForm} form @param {any} part */
export function experimentFields(form, part) {
  const {t} = form.i18n;
  const set = async (/** @type {{target: HTMLInputElement}} */ e) => {
    await takeLink(part, e.target.value);
    form.languages.states.delete(part); // its title may be in the other language
    form.changed();
  };
  const link = PACKED.test(part.moment ?? '') ? experimentUrl(location.origin + BASE, part.moment, '') : '';
  return html`<label class="fs-field">${t('plan.experiment.link')}<input type="text" placeholder=${t('plan.experiment.how')} .value=${live(link || part.moment || '')} @input=${set}></label>
    ${link ? html`<a class="quiet" href=${link} target="_blank" rel="noopener">${t('plan.moment.look')}</a>` : nothing}
    ${form.words(part, 'title', 'plan.experiment.title')}${predicts(form, part)}
    ${part.predicts === false ? nothing : ownQuestion(form, part)}${story(form, part)}${form.languages.template(part)}`;
}

/** By link: what words its question and story, or undefined while that is unknown.
 * @type {Map<string, (() => import('./rehearsal.js').Rehearsal)|undefined>} */
const rehearsals = new Map();

/** @param {PartForm} form @param {string} moment */
async function loadRehearsal(form, moment) {
  rehearsals.set(moment, undefined);
  try {
    const {rehearse} = await import('./rehearsal.js');
    rehearsals.set(moment, await rehearse(moment, form.i18n));
    form.editor.draw();
  } catch (/** @type {any} */ error) {
    if (!error?.code || error.code === 'too-busy') setTimeout(() => rehearsals.delete(moment), RETRY_MS); // saving says what is wrong with a link
  }
}

/** @param {PartForm} form @param {string} [moment] */
function rehearsalOf(form, moment = '') {
  if (PACKED.test(moment) && !rehearsals.has(moment)) loadRehearsal(form, moment);
  return rehearsals.get(moment)?.();
}

/** @param {PartForm} form @param {any} part */
function predicts(form, part) {
  const set = (/** @type {{target: HTMLInputElement}} */ {target}) => {
    if (target.checked) delete part.predicts;
    else part.predicts = false;
    form.changed();
  };
  return html`<label class="fs-tick"><input type="checkbox" .checked=${live(part.predicts !== false)} @change=${set}> ${form.i18n.t('plan.experiment.predicts')}</label>`;
}

/** A field for each sentence of the story, in the page's language. One that is emptied gets our words again.
 * @param {PartForm} form @param {any} part */
function story(form, part) {
  const {t} = form.i18n;
  const lang = form.i18n.lang();
  const field = (/** @type {{name: string, text: string}} */ {name, text}, /** @type {number} */ i) => {
    const reword = form.editor.edits(typed => setSentence(part, name, lang, typed === text ? undefined : typed));
    return html`<li class="fs-field"><textarea rows="2" maxlength="300" lang=${lang} aria-label=${t('plan.experiment.sentence', {number: i + 1})}
      placeholder=${text} .value=${live(part.sentences?.[name]?.[lang] ?? text)} @input=${reword}></textarea></li>`;
  };
  const sentences = rehearsalOf(form, part.moment)?.sentences ?? [];
  if (!sentences.length) return nothing;
  return html`<p class="fs-help">${t('plan.experiment.story')}</p><ol class="pl-story" role="list">${sentences.map(field)}</ol>`;
}

/** @param {any} part @param {string} name @param {string} lang @param {string} [words] none for the generated ones */
function setSentence(part, name, lang, words) {
  const own = ((part.sentences ??= {})[name] ??= {});
  if (words === undefined) delete own[lang];
  else own[lang] = words;
  if (!Object.keys(own).length) delete part.sentences[name];
}

/** What the class will be asked, with the right choice marked. @param {PartForm} form @param {string} [moment] */
function readyQuestion(form, moment) {
  const {t} = form.i18n;
  const rehearsal = rehearsalOf(form, moment);
  if (!rehearsal?.question) return rehearsal ? html`<p class="fs-help">${t('plan.experiment.text')}</p>` : nothing;
  const {text, choices, truth, reason} = rehearsal.question;
  const item = (/** @type {string} */ choice, /** @type {number} */ i) =>
    i === truth
      ? html`<li class="right">${choice} <span role="img" aria-label=${t('class.question.right')}>✓</span></li>`
      : html`<li>${choice}</li>`;
  return html`<div class="pl-ready"><p>${text}</p><ul>${choices.map(item)}</ul><p class="fs-help">${reason}</p></div>`;
}

/** @param {PartForm} form @param {any} part */
function ownQuestion(form, part) {
  const {t} = form.i18n;
  const turn = () => {
    if (part.choices) for (const key of ['text', 'choices', 'truth', 'explanation']) delete part[key];
    else part.choices = [{}, {}];
    form.changed();
  };
  const toggle = html`<button type="button" class="quiet" @click=${turn}>${t(part.choices ? 'plan.experiment.ours' : 'plan.experiment.own')}</button>`;
  if (!part.choices) return html`${readyQuestion(form, part.moment)}<div class="pl-tools">${toggle}</div>`;
  return html`${form.words(part, 'text', 'class.ask.text')}${choiceFields(form, part)}
    ${form.words(part, 'explanation', 'plan.explanation')}<div class="pl-tools">${toggle}</div>`;
}
