/** What the pages that the server has filled share: their words and switches, and rooms one click away. */

import {skipShown} from '../core/announcer.js';
import {Page} from '../core/page.js';
import {sentenceOf} from '../core/api.js';
import {whenReachable} from '../core/reachable.js';
import {makeRoom} from '../core/rooms.js';
import {byId, enable, keepLabels, mountSwitches, queryAll, wordsOf} from './words.js';

export * from './words.js';

/** @typedef {import('../core/i18n.js').I18n} I18n */

/** @param {string} sentence */
export function complain(sentence) {
  byId('problem').textContent = sentence;
  byId('problem').scrollIntoView({block: 'center'});
}

/** Says why a request has failed. If the server could not be reached, it also says when that is over.
 * @param {unknown} error @param {I18n} i18n */
async function complainOf(error, i18n) {
  const sentence = sentenceOf(error, i18n);
  const problem = byId('problem');
  complain(sentence);
  const isBack = sentence === i18n.t('home.unreachable') && (await whenReachable());
  if (isBack && problem.textContent === sentence) problem.textContent = i18n.t('home.reachable');
}

/** Does what somebody asks for, or says in #problem why not. @param {() => Promise<any>} work @param {I18n} i18n */
export async function attempt(work, i18n) {
  byId('problem').textContent = '';
  try {
    await work();
  } catch (error) {
    complainOf(error, i18n);
  }
}

/** Whatever has data-open makes that room and goes there; a refusal is said in #problem. @param {I18n} i18n */
export function mountOpeners(i18n) {
  let busy = false;
  queryAll('[data-open]').forEach(enable);
  document.addEventListener('click', async e => {
    const button = /** @type {HTMLElement|null} */ (/** @type {Element} */ (e.target).closest('[data-open]'));
    if (!button || busy) return;
    busy = true;
    button.setAttribute('aria-busy', 'true');
    try {
      location.href = await roomAddress(JSON.parse(button.dataset.open ?? ''));
    } catch (error) {
      complainOf(error, i18n);
    }
    busy = false;
    button.removeAttribute('aria-busy');
  });
}

/** The address of the new room; of several protocols, the first two are seen side by side. @param {Record<string, any>} what with
 *  `show`, which of them, and with `picture`, whether as the tree */
async function roomAddress({show, picture, ...what}) {
  const url = new URL(await makeRoom(what), location.href);
  const services = show ?? what.config?.services ?? [];
  if (services.length > 1) url.searchParams.set('show', services.slice(0, 2).join());
  if (picture) url.searchParams.set('picture', picture);
  return url.href;
}

/** @typedef {import('../core/page.js').Speaking & {page: Page}} PageCtx */

/** A page without a room: what the server wrote is there already; this gives it its switches.
 * @param {(ctx: PageCtx) => void} [said] called when there are words, and whenever they have changed */
export async function startPage(said = () => {}) {
  const page = new Page('');
  const i18n = wordsOf(page);
  const ctx = {page, i18n, playhead: {changed() {}}};
  page.attach(ctx);
  const title = document.body.dataset.title ?? '';
  mountOpeners(i18n);
  await i18n.ready().catch(() => whenReachable().then(() => i18n.ready()));
  keepLabels(i18n, title);
  i18n.subscribe(() => said(ctx));
  mountSwitches(ctx);
  said(ctx);
  skipShown();
}

/** The same for a page that is set up once.
 * @param {(ctx: PageCtx) => unknown} begin may give a function that draws it: at once, and whenever the words have changed */
export function mountPage(begin) {
  /** @type {{draw: unknown}|undefined} */ let begun;
  return startPage(ctx => {
    begun ??= {draw: begin(ctx)};
    if (typeof begun.draw === 'function') begun.draw();
  });
}
