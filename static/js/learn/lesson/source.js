/** Fetches a lesson and its run, and builds what the stage needs to play it without a server. */

import {Actions} from '../../core/actions.js';
import {Refused} from '../../core/refused.js';
import {keepToken} from '../../core/rooms.js';
import {Lenses} from '../../figure/lenses.js';
import {onThisDevice, placeFor} from '../../core/server.js';
import {Showing, WITH_TREE} from '../../core/showing.js';
import {makeContext} from '../../figure/recording.js';
import {teachWords} from '../../core/words.js';
import {fetchJson} from '../../core/api.js';
import {withWaitNotice} from '../../core/loading.js';
import {assigned} from '../progress/assigned.js';
import {shopAddress} from './address.js';

/** @import {Step} from '../../types.js' */
/** @typedef {{name: string, version: string, own: boolean, title: {en: string, zh: string}, services: string[], speed: number, plain: boolean, breaks: string[], terms: import('./assumed-terms.js').Assumed[], after: string, steps: Step[],
 *   shop?: boolean}} Lesson */

/** @param {string} name */
export const addressOf = name => `/api/lessons/${encodeURIComponent(name)}`;

/** @param {string} name @returns {Promise<Lesson>} */
export const fetchLesson = name => fetchJson(addressOf(name));

/** @param {string} name @param {import('../../types.js').Ctx['i18n']} i18n @param {Lenses} lenses @param {import('../../core/page.js').Page} page */
export async function fetchWorld(name, i18n, lenses, page) {
  const run = await fetchJson(`${addressOf(name)}/recording`);
  const ctx = /** @type {import('../../types.js').LessonCtx} */ (makeContext(i18n, lenses));
  const {store} = ctx;
  ctx.page = page;
  const refuse = () => Promise.reject(new Refused({code: 'lesson', message: i18n.t('lesson.watching')}));
  /** @type {Partial<typeof ctx.connection>} */
  const closed = {state: 'open', error: null, send: refuse, command: refuse};
  ctx.connection = /** @type {typeof ctx.connection} */ (closed);
  ctx.actions = new Actions(ctx, []);
  ctx.showing = new Showing(ctx);
  store.openRecording(`lesson.${name}`, run);
  ctx.away = new Away(store, name, run);
  if (WITH_TREE in run.services) await lenses.loadTree(ctx); // or its first step would begin with the ring
  lenses.describe(run.services);
  ctx.showing.settle();
  teachWords(ctx);
  return ctx;
}

/** The stage may play another run for a while. */
export class Away {
  /** @param {import('../../core/store.js').Store} store @param {string} name @param {import('../../core/wire.js').Recording} run the lesson's */
  constructor(store, name, run) {
    this.store = store;
    this.name = name;
    this.run = run;
    this.isAway = false;
  }

  /** @param {import('../../core/wire.js').Recording} run */
  visit(run) {
    this.isAway = true;
    this.store.openRecording(`lesson.${this.name}`, {...run, config: run.room});
  }

  /** Back to the lesson's. */
  end() {
    if (this.isAway) this.store.openRecording(`lesson.${this.name}`, this.run);
    this.isAway = false;
  }
}

/** Whether it offers nothing but its own clicks, buttons and shells. @param {import('../../types.js').Challenge} challenge */
export const hasMoves = ({click, moves, shell}) => click.length + moves.length + shell.length > 0;

/** The address at which a step's challenge is played: a new room, or the shop. @param {Lesson} lesson @param {string} id
 * @param {{group?: string}} [more] */
export function openChallenge({name, own, services, steps, shop}, id, more = {}) {
  if (shop) return Promise.resolve(shopAddress(name, id, more.group));
  const {challenge, show = []} = steps.find(step => step.id === id) ?? {};
  const kind = challenge && hasMoves(challenge) ? 'moves' : true;
  return openRoom(name, {step: id}, {challenge: kind, own, show: services.length > 1 ? show : [], ...more});
}

/** The address at which a class's challenge is done at home. @param {string} name @param {string} step @param {string} group */
export async function openHomework(name, step, group) {
  return openChallenge(await withWaitNotice(fetchLesson(name)), step, {group});
}

/** A room of one's own, where a step ends or at another moment; its maker drives it. Gives its address.
 * @param {string} name @param {{step: string, seq?: number, time?: number}} at @param {{challenge?: boolean|'moves', show?: string[], picture?: string, group?: string, own?: boolean, isTouched?: boolean}} [how] `group` is the class for which it is done;
 * the challenge of an `own` lesson is judged by its server alone */
export async function openRoom(
  name,
  at,
  {challenge = false, show = [], picture = '', group = '', own = false, isTouched = false} = {},
) {
  const query = new URLSearchParams({
    lesson: name,
    step: at.step,
    ...(challenge ? {challenge: challenge === true ? '1' : challenge} : {}),
    ...(group ? {class: group} : {}),
    ...assigned,
    ...(show.length ? {show: show.join()} : {}),
    ...(picture ? {picture} : {}),
    ...(isTouched ? {touched: '1'} : {}),
  });
  const place = await placeFor(at, `${addressOf(name)}/rooms`);
  if (place) return place.replace('#', `?${query}#`);
  const making = fetchJson(`${addressOf(name)}/rooms${group ? `?class=${encodeURIComponent(group)}` : ''}`, {
    method: 'POST',
    body: JSON.stringify(at),
  });
  const made = await withWaitNotice(making).catch(refused => refused);
  if (made instanceof Error && own && challenge) throw made;
  if (made instanceof Error)
    return onThisDevice(
      made,
      {begin: `${addressOf(name).slice(1)}/moment?${new URLSearchParams(/** @type {any} */ (at))}`},
      `?${query}`,
    );
  return keepToken({...made, url: `${made.url}?${query}`}).url;
}
