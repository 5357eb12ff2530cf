/** Arrived from a learning platform: on to the class. Where there is none yet, the teacher says what it is about. */

import {mountFields, readNewHomework} from '../assign/fields.js';
import {postJson} from '../../core/api.js';
import {load} from '../../learn/lesson/own.js';
import {enterWithLink} from '../entering.js';
import {mountCourses} from './courses.js';
import {mountOffer, offerOwn} from './offer.js';
import {attempt, byId, complain, mountPage, queryAll} from '../../pages/page.js';
import {load as loadPlan} from '../plans/storage.js';

const MAX_NAMES = 5;
const form = /** @type {HTMLFormElement} */ (byId('choose'));
/** @type {any} */ let i18n;
let ticket = '';

async function enter() {
  const arrived = await postJson('/api/lti/enter', JSON.parse(form.dataset.posted ?? '{}')).catch(error => {
    byId('waiting').hidden = true; // there is nothing to wait for
    throw error;
  });
  if (arrived.refused?.length) return warn(arrived);
  if (arrived.url) return location.replace(arrived.url);
  ({ticket} = arrived);
  offer(arrived);
  await mountCourses(ticket, bind, i18n);
  await offerHomework(arrived.custom.skills?.split(',') ?? []);
}

/** @param {import('./courses.js').Chosen} chosen */
async function bind(chosen) {
  const bound = await enterWithLink('/api/lti/bind', chosen, i18n);
  if (bound) location.replace(bound.url);
}

/** @param {{url: string, refused: {name: string, status: number}[]}} arrived */
function warn({url, refused}) {
  byId('waiting').hidden = true;
  const names = refused.slice(0, MAX_NAMES).map(it => it.name);
  complain(i18n.t('lti.refused', {count: refused.length, names: names.join(i18n.comma), status: refused[0].status}));
  Object.assign(byId('onward'), {href: url, hidden: false});
}

/** @param {string[]} chosen the skills that the link names */
async function offerHomework(chosen) {
  await mountFields(byId('fields'), i18n, {chosen});
  Object.assign(byId('practice'), {hidden: false, open: chosen.length > 0});
  const fields = /** @type {HTMLFormElement} */ (byId('assign'));
  fields.addEventListener('submit', e => {
    e.preventDefault();
    const body = {ticket, homework: readNewHomework(fields), names: new FormData(fields).has('names')};
    attempt(async () => location.replace((await postJson('/api/lti/open', body)).url), i18n);
  });
}

/** @param {{custom: Record<string, string>, own: any, last: string}} arrived the link's own settings may name the lesson or the plan */
function offer({custom, own, last}) {
  byId('waiting').hidden = true;
  form.hidden = false;
  Object.assign(byId('last'), {href: last, hidden: !last});
  mountOffer(i18n);
  const named = own
    ? offerOwn(own.title, {plan: JSON.stringify(own)}, i18n.lang())
    : queryAll('[data-lesson], [data-name]').find(
        ({dataset}) =>
          (dataset.lesson && dataset.lesson === custom.lesson) || (dataset.name && dataset.name === custom.plan),
      );
  if (named) propose(named);
  else if (custom.lesson)
    load(custom.lesson).then(
      ({title}) => propose(offerOwn(title, {lesson: custom.lesson, title: JSON.stringify(title)}, i18n.lang())),
      () => {},
    ); // there is none
}

/** @param {HTMLElement} button */
function propose(button) {
  button.classList.add('primary');
  byId('proposed').append(/** @type {HTMLElement} */ (button.closest('li')));
}

/** @param {DOMStringMap} chosen */
async function planOf({key, lesson, plan, title}) {
  if (key) return loadPlan(key);
  return plan
    ? JSON.parse(plan)
    : {version: 1, title: JSON.parse(title ?? '{}'), parts: [{kind: 'lesson', minutes: 10, lesson}]};
}

/** @param {SubmitEvent} e */
async function openClass(e) {
  const how = new FormData(form);
  const plan = {...(await planOf(/** @type {HTMLElement} */ (e.submitter).dataset)), home: Number(how.get('home'))};
  location.replace(
    (await postJson('/api/lti/open', {ticket, plan, names: how.has('names'), alone: Boolean(how.get('alone'))})).url,
  );
}

mountPage(ctx => {
  ({i18n} = ctx);
  form.addEventListener('submit', e => {
    e.preventDefault();
    attempt(() => openClass(e), i18n);
  });
  attempt(enter, i18n);
});
